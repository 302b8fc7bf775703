using System.Runtime.CompilerServices;

namespace ScenarioGrid.Cli.Tests;

/// <summary>Keeps the commands of the tests, and their processes, out of the user's cache.</summary>
internal static class TestCache
{
    [ModuleInitializer]
    public static void Redirect()
    {
        Environment.SetEnvironmentVariable("XDG_CACHE_HOME", Path.Combine(AppContext.BaseDirectory, "cache"));
        Environment.SetEnvironmentVariable(UserCache.ReuseVariable, "0");
    }
}
