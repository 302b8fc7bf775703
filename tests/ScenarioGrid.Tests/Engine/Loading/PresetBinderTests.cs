using ScenarioGrid.Engine.Campaigns;
using ScenarioGrid.Engine.Diagnostics;
using ScenarioGrid.Engine.Loading;
using ScenarioGrid.Models;

namespace ScenarioGrid.Tests.Engine.Loading;

public class PresetBinderTests
{
    private const string Sweep =
        "sweep: {pool.fee: [5 bps, 30 bps], vaults.liquidationThreshold: [70 %, 80 %, 85 %]}\n";

    [Fact]
    public void A_preset_becomes_an_extra_cell_after_the_grid()
    {
        var (campaign, grid) = Read(Sweep
            + "presets: {gauntlet-2024: {pool.fee: 10 bps, vaults.closeFactor: 40 %}, other: {pool.fee: 7 bps}}");
        Assert.Equal((6, 8), (grid.SweptCount, grid.Count));
        Assert.Equal(["pool.fee", "vaults.liquidationThreshold", "vaults.closeFactor"], grid.Axes.Select(a => a.Name));
        Assert.Equal([5e-4, 0.7, 0.5], grid.Settings(0));
        Assert.Equal([1e-3, 0.83, 0.4], grid.Settings(6));
        Assert.Equal([7e-4, 0.83, 0.5], grid.Settings(7));
        Assert.Equal("preset gauntlet-2024", campaign.GetCellName(6));
        Assert.Null(campaign.GetCellName(5));
    }

    [Fact]
    public void Preset_values_are_labelled_as_they_were_written()
    {
        var grid = Read(Sweep + "presets: {a: {pool.fee: 0.1 %, vaults.gasPolicy: static}}").Grid;
        Assert.Equal(["0.1 %", "83 %", "static"], grid.Axes.Zip(grid.Settings(6), (a, v) => a.FormatValue(v)));
        Assert.Equal("dynamic", grid.Axes[2].FormatValue(grid.Settings(0)[2]));
    }

    [Fact]
    public void Presets_do_not_change_the_numbers_or_settings_of_grid_cells()
    {
        var alone = Read(Sweep).Grid;
        var extended = Read(Sweep + "presets: {a: {vaults.closeFactor: 40 %}}").Grid;
        for (var cell = 0; cell < alone.Count; cell++)
        {
            Assert.Equal(alone.Settings(cell), extended.Settings(cell)[..2]);
        }
    }

    [Fact]
    public void A_preset_that_matches_a_grid_cell_reuses_that_cell()
    {
        var (campaign, grid) = Read(Sweep + """
            presets:
              known: {pool.fee: 30 bps, vaults.liquidationThreshold: 80 %}
              same: {pool.fee: 30 bps, vaults.liquidationThreshold: 80 %}
            current: {pool.fee: 30 bps, vaults.liquidationThreshold: 80 %}
            """);
        Assert.Equal(6, grid.Count);
        Assert.Equal("preset known, preset same, current", campaign.GetCellName(4));
    }

    [Theory]
    [InlineData(Sweep, 6)]
    [InlineData("sweep: {pool.fee: {from: 5 bps, to: 30 bps, steps: 2}, sample: {design: sobol, points: 16}}\n", 16)]
    [InlineData("sweep: {pool.fee: {from: 30 bps, to: 5 bps, steps: 1001}}\n", 1001)]
    [InlineData("", 0)]
    public void A_current_configuration_outside_the_sweep_is_the_last_cell(string sweep, long cell)
    {
        var (campaign, grid) = Read(sweep + "current: {pool.fee: 10.01 bps}");
        Assert.Equal((cell, cell + 1), (campaign.Current, grid.Count));
        Assert.Equal("current", campaign.GetCellName(cell));
        Assert.Equal(1.001e-3, grid.Settings(cell)[0], 1e-12);
    }

    [Fact]
    public void A_level_is_found_in_both_ascending_and_descending_ranges()
    {
        Assert.Equal(900, Read("sweep: {pool.fee: {from: 0 bps, to: 100 bps, steps: 1001}}\n"
            + "current: {pool.fee: 90 bps}").Campaign.Current);
        Assert.Equal(100, Read("sweep: {pool.fee: {from: 100 bps, to: 0 bps, steps: 1001}}\n"
            + "current: {pool.fee: 90 bps}").Campaign.Current);
    }

    [Fact]
    public void The_grid_cell_nearest_to_a_preset_has_the_nearest_level_on_each_axis()
    {
        var grid = Read(Sweep + "presets: {a: {pool.fee: 25 bps, vaults.liquidationThreshold: 72 %}}").Grid;
        Assert.Equal((3, 2), (grid.Nearest(6), grid.Nearest(2)));
    }

    [Theory]
    [InlineData("presets: {a: {pool.fe: 5 bps}}", ":15:15: UNKNOWN_PARAMETER", "did you mean 'fee'?")]
    [InlineData("presets: {a: {poool.fee: 5 bps}}", ":15:15: UNKNOWN_REF", "did you mean 'pool'?")]
    [InlineData("presets: {a: {pool.fee: 500 %}}", ":15:25: RANGE", "fee is 500 %; it must be between")]
    [InlineData("presets: {a: {pool.fee: 5 USD}}", ":15:27: UNIT", "fee needs a fraction like 83 %, not 'USD'")]
    [InlineData("presets: {a: {pool.fee: [5 bps]}}", ":15:25: SHAPE", "fee takes one value")]
    [InlineData("presets: {a: 5}", ":15:14: SHAPE", "a takes a map of settings")]
    [InlineData("presets: {a: {}}", ":15:14: EMPTY", "a has no settings")]
    [InlineData("presets: {2024: {pool.fee: 5 bps}}", ":15:11: NAME", "'2024' is not a valid name")]
    [InlineData("presets: {a: {vaults.ratioHigh: 1.1}}", ":15:33: RANGE", "with these settings ratioHigh is 1.1")]
    [InlineData("current: {vaults.closeFactr: 5 %}", ":15:11: UNKNOWN_PARAMETER", "did you mean 'closeFactor'?")]
    [InlineData("objectives: {a: minimise vaults.badDebt.mean}\npresets: {a: {eth.volatility: 9 %/yr}}",
        ":16:15: CHOICE_OR_CHANCE", "eth.volatility is an uncertainty")]
    [InlineData("uncertainties: {pool.fee: [5 bps]}\npresets: {a: {pool.fee: 9 bps}}", ":16:15: CHOICE_OR_CHANCE",
        "pool.fee is also listed under uncertainties")]
    [InlineData("sweep: {pool.fee: {from: 5 bps, to: 9 bps, steps: 5000000}}\npresets: {a: {pool.fee: 1 bps}}",
        ":16:14: GRID_SIZE", "5,000,001 configurations with presets; the limit is 5,000,000")]
    public void An_invalid_preset_is_reported_once_with_its_location(string lines, string location, string message)
    {
        var problems = new DiagnosticBag();
        Assert.Null(CampaignFile.Read(UncertaintyBinderTests.Text(lines), BuiltInComponents.Catalog, problems));
        Assert.Contains(location, problems.ToString(), StringComparison.Ordinal);
        Assert.Contains(message, problems.ToString(), StringComparison.Ordinal);
        Assert.Equal(1, problems.Count);
    }

    private static (Campaign Campaign, CellGrid Grid) Read(string lines)
    {
        var campaign = UncertaintyBinderTests.Read(lines);
        return (campaign, new CellGrid(campaign.Sweep, campaign.Seed));
    }
}
