using ScenarioGrid.Engine.Campaigns;
using ScenarioGrid.Kernel.Components;
using ScenarioGrid.Kernel.Numerics;

namespace ScenarioGrid.Engine.Simulation;

/// <summary>The action of one instance in one phase of a tick.</summary>
/// <param name="Phase">The index of the phase.</param>
/// <param name="Action">The action of the phase.</param>
/// <param name="Instance">The index of the instance.</param>
/// <param name="Component">Its component.</param>
/// <param name="Key">The key of its random numbers.</param>
internal readonly record struct TickStep(
    int Phase, PhaseAction Action, int Instance, Component Component, PhiloxKey Key)
{
    /// <summary>The index of the first of the <see cref="InboxSums"/> that precede the action.</summary>
    public int FirstSum { get; init; }

    /// <summary>The index after the last of these sums.</summary>
    public int EndOfSums { get; init; }

    /// <summary>The component if it quotes, or else null.</summary>
    public QuotingComponent? Quoter { get; init; }

    /// <summary>The component if it claims depth in another phase, or else null.</summary>
    public IDepthClaimant? Claimant { get; init; }
}
