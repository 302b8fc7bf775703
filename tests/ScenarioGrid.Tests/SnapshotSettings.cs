using System.Runtime.CompilerServices;
using DiffEngine;

namespace ScenarioGrid.Tests;

/// <summary>Configures snapshot tests for every test in the assembly.</summary>
internal static class SnapshotSettings
{
    /// <summary>Accepts new results as the snapshots if SCENARIOGRID_UPDATE_SNAPSHOTS is 1.</summary>
    [ModuleInitializer]
    public static void Initialize()
    {
        // A failing test prints the difference. It must not open a diff tool.
        DiffRunner.Disabled = true;
        VerifierSettings.UseUtf8NoBom();
        if (Environment.GetEnvironmentVariable("SCENARIOGRID_UPDATE_SNAPSHOTS") == "1")
        {
            VerifierSettings.AutoVerify(includeBuildServer: true);
        }
    }
}
