using System.Reflection;
using ScenarioGrid.Client.Contracts;
using ScenarioGrid.Engine.Campaigns;
using ScenarioGrid.Models;

namespace ScenarioGrid.Hosting.Tests.Client.Contracts;

public sealed class ClusterVersionTests
{
    private static readonly string[] EngineAssemblies =
        ["ScenarioGrid.Engine", "ScenarioGrid.Kernel", "ScenarioGrid.Models"];

    private static readonly string[] ExtraAssemblies = ["ScenarioGrid.Analysis"];

    [Fact]
    public void The_cluster_version_is_the_engine_version_plus_a_hash_of_the_analysis_code()
    {
        var engine = EngineVersion.Compute(BuiltInComponents.Catalog);
        var extraHash = EngineVersion.Hash(ExtraAssemblies.Select(Assembly.Load));

        Assert.EndsWith($"+{EngineVersion.Hash(EngineAssemblies.Select(Assembly.Load))}", engine);
        Assert.Equal($"{engine}.{extraHash}", ClusterVersion.Compute(BuiltInComponents.Catalog));
    }

    /// <summary>A module id also depends on the assemblies that the module was compiled against.</summary>
    [Fact]
    public void Neither_version_depends_on_reporting_or_web_code()
    {
        var engine = EngineVersion.GetAssemblies(BuiltInComponents.Catalog);
        var cluster = ClusterVersion.GetAssemblies(BuiltInComponents.Catalog);

        Assert.Equal(EngineAssemblies, GetNamesWithReferences(engine));
        Assert.Equal(EngineAssemblies.Concat(ExtraAssemblies).Order(), GetNamesWithReferences(cluster));
    }

    [Fact]
    public void A_run_from_a_cluster_matches_the_local_engine_regardless_of_the_analysis_code()
    {
        var catalog = BuiltInComponents.Catalog;
        var engine = EngineVersion.Compute(catalog);

        Assert.True(EngineVersion.Matches(ClusterVersion.Compute(catalog), catalog));
        Assert.True(EngineVersion.Matches($"{engine}.00000000", catalog));
        Assert.False(EngineVersion.Matches($"{engine}0", catalog));
        Assert.False(EngineVersion.Matches("0.0.1+00000000.00000000", catalog));
    }

    [Theory]
    [InlineData("0.1.0+1a2b3c4d")]
    [InlineData("0.1.0+1a2b3c4d,Acme.Vaults@9f86d081884c")]
    public void The_engine_version_can_be_extracted_from_both_kinds_of_version(string engine)
    {
        Assert.Equal(engine, EngineVersion.Extract(engine));
        Assert.Equal(engine, EngineVersion.Extract($"{engine}.00000000"));
    }

    private static IEnumerable<string> GetNamesWithReferences(IEnumerable<Assembly> assemblies) => assemblies
        .SelectMany(assembly => assembly.GetReferencedAssemblies().Append(assembly.GetName()))
        .Select(name => name.Name!)
        .Where(name => name.StartsWith("ScenarioGrid", StringComparison.Ordinal))
        .Distinct()
        .Order();
}
