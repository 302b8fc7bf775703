namespace ScenarioGrid.Grains.Hosting;

/// <summary>The state of a silo that health checks read.</summary>
public interface ISiloHealth
{
    /// <summary>Time since the silo last began to check the job store, whether or not it succeeded.</summary>
    TimeSpan SinceStoreCheck { get; }

    /// <summary>Time since the job store last responded.</summary>
    TimeSpan SinceStoreResponse { get; }

    /// <summary>
    /// Time since a busy worker last finished a time slice, or for which all cores have been occupied by stuck threads,
    /// whichever is longer. It is zero if the silo is idle.
    /// </summary>
    TimeSpan SinceProgress { get; }

    /// <summary>True once the silo has been asked to shut down.</summary>
    bool IsDraining { get; }

    /// <summary>True once the warm-up has finished, so that the code runs at full speed.</summary>
    bool IsWarm => true;

    /// <summary>Returns true if the silo holds up campaigns because it alone cannot reach the job store.</summary>
    Task<bool> IsCutOffFromStoreAsync();
}
