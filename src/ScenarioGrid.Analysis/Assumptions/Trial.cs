using ScenarioGrid.Engine.Cases;
using ScenarioGrid.Kernel.Units;

namespace ScenarioGrid.Analysis.Assumptions;

/// <summary>One plausible value of one assumption.</summary>
/// <param name="Assumption">The assumption.</param>
/// <param name="Value">The value in base units.</param>
internal sealed record Trial(Assumption Assumption, double Value)
{
    /// <summary>True if the value is above the default.</summary>
    public bool IsIncrease => Value > Assumption.Value;

    /// <summary>True if the model declares a range for the parameter, or this direction as adverse.</summary>
    public bool IsLikelyInfluential => Assumption.Parameter.Uncertainty is { } uncertainty
        ? IsIncrease == (uncertainty.Direction == AdverseDirection.Higher)
        : Assumption.Parameter.Plausible is not null;

    /// <summary>The replacements that apply the value.</summary>
    public IEnumerable<InputOverride> Overrides =>
        Assumption.Inputs.Select(input => new InputOverride(input.Owner, input.Parameter.Name, Value));
}
