namespace ScenarioGrid.Hosting.Settings;

/// <summary>The exit codes of a silo.</summary>
internal static class SiloExitCode
{
    public const int Ok = 0;

    /// <summary>A health check failed.</summary>
    public const int Unhealthy = 1;

    /// <summary>Redis was unavailable or full at start-up.</summary>
    public const int StoreDown = 3;

    /// <summary>The silo is no longer a member of its cluster, or could not become one.</summary>
    public const int LostMembership = 70;

    /// <summary>A setting is not valid (EX_CONFIG).</summary>
    public const int Settings = 78;
}
