using System.Reflection;
using ScenarioGrid.Analysis.Assessment;
using ScenarioGrid.Engine.Campaigns;
using ScenarioGrid.Kernel.Components;

namespace ScenarioGrid.Runs;

/// <summary>The version of the code that determines the figures and the verdict of a run.</summary>
/// <remarks>
/// It consists of the <see cref="EngineVersion"/>, a dot, and a hash of the analysis code. Reporting and web code are
/// not part of it. Silos must share it to work on the same campaign, and only this version computes more for a run.
/// </remarks>
public static class RunVersion
{
    private static readonly Assembly AnalysisAssembly = typeof(RunAssessor).Assembly;
    private static readonly string AnalysisHash = EngineVersion.Hash([AnalysisAssembly]);

    /// <summary>Returns the version of a process that uses a catalog.</summary>
    public static string Compute(ComponentCatalog catalog) => $"{EngineVersion.Compute(catalog)}.{AnalysisHash}";

    /// <summary>Returns the assemblies that the version covers.</summary>
    public static IReadOnlyList<Assembly> GetAssemblies(ComponentCatalog catalog) =>
        [.. EngineVersion.GetAssemblies(catalog), AnalysisAssembly];
}
