namespace ScenarioGrid.Kernel.Components;

/// <summary>The role of a lane in its component.</summary>
public enum LaneKind
{
    /// <summary>A value read from an output of the instance that a slot names.</summary>
    Input,

    /// <summary>A value that persists between ticks and is private to the component.</summary>
    State,

    /// <summary>A value that persists between ticks and can be read by other instances.</summary>
    Output,

    /// <summary>An output that is added to an inbox of the instance that a slot names.</summary>
    Push,

    /// <summary>The sum of all values pushed to this lane since the previous step.</summary>
    Inbox,

    /// <summary>A value that shocks change. It stays at its neutral value if no shock applies.</summary>
    StressInput,

    /// <summary>
    /// One standard normal variate per tick, correlated with the factors of other instances as the scenario specifies.
    /// </summary>
    Factor,
}
