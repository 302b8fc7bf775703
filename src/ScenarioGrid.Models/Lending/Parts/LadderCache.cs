using ScenarioGrid.Models.Formulas.Routing;

namespace ScenarioGrid.Models.Lending.Parts;

/// <summary>Keeps the ladder of one <see cref="ExpectedBids"/>, which a large book evaluates for every loan.</summary>
/// <remarks>It is scratch memory, valid for one vector of paths in one step, and is not checkpointed.</remarks>
internal sealed class LadderCache
{
    public Vec[] Memory { get; } = new Vec[LiquidityLadder.ExtendedMemorySize];

    public bool IsFilled { get; set; }
}
