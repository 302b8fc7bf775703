using System.Reflection;
using ScenarioGrid.Client.Contracts;
using ScenarioGrid.Engine.Campaigns;
using ScenarioGrid.Models;
using ScenarioGrid.Runs;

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
        Assert.Equal($"{engine}.{extraHash}", RunVersion.Compute(BuiltInComponents.Catalog));
    }

    /// <summary>A module id also depends on the assemblies that the module was compiled against.</summary>
    [Fact]
    public void Neither_version_depends_on_reporting_or_web_code()
    {
        var engine = EngineVersion.GetAssemblies(BuiltInComponents.Catalog);
        var cluster = RunVersion.GetAssemblies(BuiltInComponents.Catalog);

        Assert.Equal(EngineAssemblies, GetNamesWithReferences(engine));
        Assert.Equal(EngineAssemblies.Concat(ExtraAssemblies).Order(), GetNamesWithReferences(cluster));
    }

    [Fact]
    public void Only_the_same_engine_and_analysis_may_compute_for_a_run_whatever_other_plug_ins_it_had()
    {
        var catalog = BuiltInComponents.Catalog;
        var engine = EngineVersion.Compute(catalog);
        var version = RunVersion.Compute(catalog);

        Assert.True(RunCompatibility.HasSameCode(version, catalog));
        Assert.True(RunCompatibility.HasSameCode(version.Insert(engine.Length, ",Acme.Vaults@9f86d081884c"), catalog));
        Assert.False(RunCompatibility.HasSameCode($"{engine}.00000000", catalog));
        Assert.False(RunCompatibility.HasSameCode(engine, catalog));
        Assert.False(RunCompatibility.HasSameCode("0.0.1+00000000.00000000", catalog));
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
