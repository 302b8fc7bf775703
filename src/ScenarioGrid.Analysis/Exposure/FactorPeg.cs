using ScenarioGrid.Kernel.Positions;

namespace ScenarioGrid.Analysis.Exposure;

/// <summary>The assumed peg of a price factor, or the lack of one.</summary>
/// <param name="Target">The factor to which it is pegged, which may be USD. It is null for a volatile factor.</param>
/// <param name="Reason">The evidence, as a clause that can follow "because".</param>
/// <param name="IsWeak">True if the evidence is thin or contradictory, so that the user should decide.</param>
public sealed record FactorPeg(string? Target, string Reason, bool IsWeak = false)
{
    /// <summary>The target, unless that is the dollar.</summary>
    public string? Underlying => Target == BookAsset.DollarFactor ? null : Target;

    /// <summary>The assumption with its reason, as in "volatile, because ...".</summary>
    public string Description => Target is null
        ? $"volatile, because {Reason}"
        : $"pegged to {Underlying ?? "the dollar"}, because {Reason}";
}
