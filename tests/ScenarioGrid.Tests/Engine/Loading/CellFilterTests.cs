using ScenarioGrid.Engine.Campaigns;
using ScenarioGrid.Engine.Diagnostics;
using ScenarioGrid.Engine.Loading;
using ScenarioGrid.Engine.Yaml;
using ScenarioGrid.Models;

namespace ScenarioGrid.Tests.Engine.Loading;

public class CellFilterTests
{
    private const string Lines = """
        sweep: {pool.fee: [5 bps, 30 bps], vaults.liquidationThreshold: {from: 70 %, to: 80 %, steps: 4}}
        presets: {a: {pool.fee: 5 bps, vaults.gasPolicy: static}, b: {pool.fee: 10 bps}}
        current: {pool.fee: 30 bps}
        """;

    [Theory]
    [InlineData("pool.fee=5 bps", 6, "preset a")]
    [InlineData("pool.fee=30 bps", 5, "current")]
    [InlineData("vaults.gasPolicy=dynamic", 10, "preset b")]
    [InlineData("vaults.liquidationThreshold=80%", 3, "current")]
    public void The_current_configuration_and_matching_presets_remain(string filter, int cells, string? name)
    {
        var whole = UncertaintyBinderTests.Read(Lines);
        var problems = new DiagnosticBag();
        var overrides = CellFilter.CreateOverrides(whole, [filter], problems);
        var root = (SpecMap)SpecReader.Read("campaign", System.Text.Encoding.UTF8.GetBytes(whole.Text), problems)!;
        var filtered = CampaignOverrides.Read("campaign", root, overrides, BuiltInComponents.Catalog, problems);
        Assert.Equal("", problems.ToString());

        // Workers read the campaign from its text, so the filter must survive a round trip.
        var reparsed = CampaignFile.Read(filtered!.Text, BuiltInComponents.Catalog, problems)!;
        var fullGrid = new CellGrid(whole.Sweep, whole.Seed);
        var filteredGrid = new CellGrid(reparsed.Sweep, reparsed.Seed);
        Assert.Equal(cells, filteredGrid.Count);
        Assert.Equal(fullGrid.Settings(whole.Current!.Value)[..2], filteredGrid.Settings(reparsed.Current!.Value)[..2]);
        Assert.Equal(name, reparsed.GetCellName(filteredGrid.SweptCount));
        Assert.All(Enumerable.Range(0, cells), cell => Assert.Contains(
            Enumerable.Range(0, (int)fullGrid.Count),
            original => fullGrid.Settings(original)[..2].SequenceEqual(filteredGrid.Settings(cell)[..2])));
    }
}
