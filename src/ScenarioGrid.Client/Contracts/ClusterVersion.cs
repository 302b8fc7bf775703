using System.Reflection;
using ScenarioGrid.Analysis.Assessment;
using ScenarioGrid.Engine.Campaigns;
using ScenarioGrid.Kernel.Components;
using ScenarioGrid.ModelChecking;

namespace ScenarioGrid.Client.Contracts;

/// <summary>The version that silos must share in order to work on the same campaign or model check.</summary>
/// <remarks>
/// It consists of the <see cref="EngineVersion"/>, a dot, and a hash of the analysis and model checking code. Silos
/// need the same analysis code to audit a finished campaign, and the same model checker to explore states together.
/// Reporting and web code are not part of it.
/// </remarks>
public static class ClusterVersion
{
    private static readonly Assembly[] ExtraAssemblies = [typeof(RunAssessor).Assembly, typeof(CheckModel).Assembly];
    private static readonly string ExtraHash = EngineVersion.Hash(ExtraAssemblies);

    /// <summary>Returns the version of a silo that uses a catalog.</summary>
    public static string Compute(ComponentCatalog catalog) => $"{EngineVersion.Compute(catalog)}.{ExtraHash}";

    /// <summary>Returns the assemblies that the cluster version covers.</summary>
    public static IReadOnlyList<Assembly> GetAssemblies(ComponentCatalog catalog) =>
        [.. EngineVersion.GetAssemblies(catalog), .. ExtraAssemblies];
}
