namespace ScenarioGrid.Grains.Contracts;

/// <summary>The services of Orleans that scheduling uses. The simulated cluster of the tests replaces them.</summary>
internal interface IClusterRuntime
{
    /// <summary>The names of the active members of the cluster.</summary>
    IReadOnlyList<string> ActiveSilos { get; }

    /// <summary>Returns true if a silo was evicted or has left.</summary>
    bool IsDead(string silo);

    /// <summary>Asks a silo for its state.</summary>
    Task<SiloReport> GetReportAsync(string silo);

    /// <summary>Calls the coordinator of a campaign. If it is not active, it is activated on this silo.</summary>
    TResult CallCoordinator<TResult>(string key, Func<ICampaignGrain, TResult> call)
        where TResult : Task;

    /// <summary>Returns a scenario grain on this silo.</summary>
    IScenarioGrain GetScenario(string key);

    /// <summary>Runs work outside the turns of the calling grain.</summary>
    Task<T> RunOutsideGrainAsync<T>(Func<Task<T>> work);
}
