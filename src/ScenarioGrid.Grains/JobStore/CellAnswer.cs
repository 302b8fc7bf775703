namespace ScenarioGrid.Grains.JobStore;

/// <summary>What became of one result.</summary>
public enum CellAnswer
{
    /// <summary>It is in.</summary>
    Stored,

    /// <summary>An equal result was there already.</summary>
    Repeated,

    /// <summary>An equal result of another silo was there, and waited for this one.</summary>
    Confirmed,

    /// <summary>Another result was there, and is replaced: this one is what two silos say.</summary>
    Corrected,

    /// <summary>The cell is not the worker's any more: nothing changed.</summary>
    Stale,

    /// <summary>Another result is there and stays: the engine is not deterministic, or a silo computes
    /// wrong.</summary>
    Conflict,
}
