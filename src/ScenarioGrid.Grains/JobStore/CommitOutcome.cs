namespace ScenarioGrid.Grains.JobStore;

/// <summary>The outcome of committing one result.</summary>
public enum CommitOutcome
{
    /// <summary>The result was stored.</summary>
    Stored,

    /// <summary>An identical result was already stored.</summary>
    Repeated,

    /// <summary>The result confirmed an identical result from another silo that was awaiting verification.</summary>
    Confirmed,

    /// <summary>The result replaced a different stored result, because two silos agree on the new one.</summary>
    Corrected,

    /// <summary>The task is quarantined, so the result was ignored.</summary>
    Stale,

    /// <summary>
    /// A different result is stored and was kept. Either the engine is not deterministic or a silo is faulty.
    /// </summary>
    Conflict,
}
