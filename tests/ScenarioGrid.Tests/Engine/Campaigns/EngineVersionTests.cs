using System.Reflection.PortableExecutable;
using ScenarioGrid.Engine.Campaigns;
using ScenarioGrid.Kernel.Components;
using ScenarioGrid.Models;
using ScenarioGrid.Runs;

namespace ScenarioGrid.Tests.Engine.Campaigns;

public class EngineVersionTests
{
    [Fact]
    public void The_engine_version_consists_of_the_release_and_a_code_hash() =>
        Assert.Matches(@"^\d+\.\d+\.\d+\+[0-9a-f]{8}$", EngineVersion.Compute(BuiltInComponents.Catalog));

    [Theory]
    [InlineData(typeof(RunFolder))]
    [InlineData(typeof(Component))]
    public void Assemblies_do_not_depend_on_the_build_folder(Type typeInAssembly)
    {
        using var file = File.OpenRead(typeInAssembly.Assembly.Location);
        using var image = new PEReader(file);
        var debug = image.ReadDebugDirectory();
        Assert.Contains(debug, d => d.Type == DebugDirectoryEntryType.Reproducible);
        var symbols = image.ReadCodeViewDebugDirectoryData(
            debug.Single(d => d.Type == DebugDirectoryEntryType.CodeView));
        Assert.StartsWith("/_/", symbols.Path, StringComparison.Ordinal);
    }
}
