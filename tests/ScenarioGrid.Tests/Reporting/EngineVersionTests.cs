using System.Reflection.PortableExecutable;
using ScenarioGrid.Engine.Campaigns;
using ScenarioGrid.Kernel.Components;
using ScenarioGrid.Models;
using ScenarioGrid.Storage;

namespace ScenarioGrid.Tests.Reporting;

/// <summary>What tells one engine from another.</summary>
public class EngineVersionTests
{
    [Fact]
    public void An_engine_is_named_by_its_version_and_its_code() =>
        Assert.Matches(@"^\d+\.\d+\.\d+\+[0-9a-f]{8}$", EngineVersion.Compute(BuiltInComponents.Catalog));

    [Theory]
    [InlineData(typeof(RunFolder))]
    [InlineData(typeof(Component))]
    public void The_folder_of_a_build_is_not_part_of_it(Type part)
    {
        using var file = File.OpenRead(part.Assembly.Location);
        using var image = new PEReader(file);
        var debug = image.ReadDebugDirectory();
        Assert.Contains(debug, d => d.Type == DebugDirectoryEntryType.Reproducible);
        var symbols = image.ReadCodeViewDebugDirectoryData(
            debug.Single(d => d.Type == DebugDirectoryEntryType.CodeView));
        Assert.StartsWith("/_/", symbols.Path, StringComparison.Ordinal);
    }
}
