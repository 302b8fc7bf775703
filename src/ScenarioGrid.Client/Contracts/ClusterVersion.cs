using ScenarioGrid.Analysis.Assessment;
using ScenarioGrid.Engine.Campaigns;
using ScenarioGrid.Kernel.Components;
using ScenarioGrid.ModelChecking;

namespace ScenarioGrid.Client.Contracts;

/// <summary>The version that silos must share in order to work on the same campaign or model check.</summary>
/// <remarks>
/// It is the <see cref="EngineVersion"/>, a dot, and a hash of the analysis and model checking code. Silos use the
/// first to audit a finished campaign and the second to explore states together.
/// </remarks>
public static class ClusterVersion
{
    private static readonly string AnalysisHash =
        EngineVersion.Hash([typeof(RunAssessor).Assembly, typeof(CheckModel).Assembly]);

    /// <summary>Returns the version of a silo that uses a catalog.</summary>
    public static string Compute(ComponentCatalog catalog) => $"{EngineVersion.Compute(catalog)}.{AnalysisHash}";
}
