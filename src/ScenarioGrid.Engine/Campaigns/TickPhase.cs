using System.Collections.Immutable;

namespace ScenarioGrid.Engine.Campaigns;

/// <summary>What the instances of a <see cref="TickPhase"/> do.</summary>
public enum PhaseAction
{
    /// <summary>They advance by one tick.</summary>
    Step,

    /// <summary>They publish the prices at which this tick's orders will execute.</summary>
    Quote,

    /// <summary>They publish the prices after this tick's orders.</summary>
    QuoteClose,

    /// <summary>They claim depth for the orders of the step that follows.</summary>
    ClaimDepth,

    /// <summary>They pass their senders' claims on to their venues.</summary>
    PassClaims,

    /// <summary>They publish the total claims on their depth.</summary>
    PublishClaims,

    /// <summary>They update their measures with the payments that insurers have made in this tick.</summary>
    SettleCover,
}

/// <summary>A part of a tick. Its instances do not read each other's new values, so they have no order.</summary>
/// <param name="Action">What the instances do.</param>
/// <param name="Instances">The indices of the instances, in ascending order.</param>
public sealed record TickPhase(PhaseAction Action, ImmutableArray<int> Instances);
