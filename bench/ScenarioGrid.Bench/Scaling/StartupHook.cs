using ScenarioGrid.Bench.Scaling;

/// <summary>The entry through which <c>bench/replay.mjs</c> loads this assembly into any build of the tool.</summary>
/// <remarks>The runtime looks for this name, outside any namespace, in each of <c>DOTNET_STARTUP_HOOKS</c>.</remarks>
internal static class StartupHook
{
    public static void Initialize() => ReplayHost.Install(Environment.GetEnvironmentVariable("REPLAY_TAPE"));
}
