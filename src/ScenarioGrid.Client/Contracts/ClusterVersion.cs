using System.Reflection;
using ScenarioGrid.Analysis.Assessment;
using ScenarioGrid.Engine.Campaigns;
using ScenarioGrid.Kernel.Components;

namespace ScenarioGrid.Client.Contracts;

/// <summary>The version that silos must share in order to work on the same campaign.</summary>
/// <remarks>
/// It consists of the <see cref="EngineVersion"/>, a dot, and a hash of the analysis code, which silos need to audit a
/// finished campaign. Reporting and web code are not part of it.
/// </remarks>
public static class ClusterVersion
{
    private static readonly Assembly AnalysisAssembly = typeof(RunAssessor).Assembly;
    private static readonly string AnalysisHash = EngineVersion.Hash([AnalysisAssembly]);

    /// <summary>Returns the version of a silo that uses a catalog.</summary>
    public static string Compute(ComponentCatalog catalog) => $"{EngineVersion.Compute(catalog)}.{AnalysisHash}";

    /// <summary>Returns the assemblies that the cluster version covers.</summary>
    public static IReadOnlyList<Assembly> GetAssemblies(ComponentCatalog catalog) =>
        [.. EngineVersion.GetAssemblies(catalog), AnalysisAssembly];
}
