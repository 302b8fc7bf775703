namespace ScenarioGrid.Grains.Hosting;

/// <summary>What a health check asks of a silo.</summary>
public interface ISiloHealth
{
    /// <summary>Time since the silo last tried to speak with the store, whether it was answered or not.</summary>
    TimeSpan SinceRound { get; }

    /// <summary>Time since a busy worker last finished a window, or since all cores are taken by work that does not
    /// end; zero when no worker is busy.</summary>
    TimeSpan SinceProgress { get; }

    /// <summary>True once the silo is asked to end.</summary>
    bool IsDraining { get; }

    /// <summary>True when its code runs at full speed.</summary>
    bool IsWarm => true;
}
