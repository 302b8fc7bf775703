using ScenarioGrid.Engine.Campaigns;
using ScenarioGrid.Engine.Simulation;
using ScenarioGrid.Engine.Statistics;

namespace ScenarioGrid.Tests.Engine.Simulation;

public class StressCaseSequenceTests
{
    [Fact]
    public void A_stress_case_matches_a_scenario_written_with_its_values()
    {
        var (campaign, cell) = Run(
            "20M USD", "1", "uncertainties: {pool.liquidity: [5M USD], price-jump.severity: [1.4]}");
        Assert.Equal(GetCriteria(Run("5M USD", "1", "uncertainties: {}")), cell.StressCases[0]);
        Assert.Equal(GetCriteria(Run("20M USD", "1.4", "uncertainties: {}")), cell.StressCases[1]);

        // Here a thinner pool absorbs fewer forced sales and leaves less bad debt, so the base liquidity is the worst
        // level. The combined worst case therefore equals the second stress case, whose result is reused.
        Assert.Equal(3, cell.StressCases.Count);
        Assert.Equal(cell.StressCases[1], cell.StressCases[2]);
        Assert.Equal(2, campaign.CriterionStatistics().Count);
    }

    [Fact]
    public void A_cell_that_fails_the_base_case_skips_the_stress_cases()
    {
        var (_, cell) = Run("20M USD", "1", "uncertainties: {pool.liquidity: [5M USD]}", limit: "-1 USD");
        Assert.Empty(cell.StressCases);
    }

    [Fact]
    public void Results_do_not_depend_on_the_block_size_and_survive_serialisation()
    {
        var bytes = Run("20M USD", severity: "1", lines: "").Cell.ToBytes();
        Assert.Equal(bytes, Run("20M USD", severity: "1", lines: "", block: 8).Cell.ToBytes());
        Assert.Equal(bytes, CellResult.Read(bytes).ToBytes());
    }

    [Fact]
    public void Without_limits_all_cases_run_and_the_combined_case_uses_the_last_levels()
    {
        const string Lines = "uncertainties: {pool.liquidity: [10M USD, 5M USD], price-jump.severity: [1.4]}";
        var (_, cell) = Run("20M USD", "1", Lines, limit: null);
        Assert.Equal(4, cell.StressCases.Count);
        Assert.Equal(GetCriteria(Run("5M USD", "1.4", "uncertainties: {}", limit: null)), cell.StressCases[3]);
    }

    private static Estimate[] GetCriteria((Campaign Campaign, CellResult Cell) run) =>
        [.. run.Campaign.CriterionStatistics()
        .Select(j => run.Cell.At(j.Measure, j.Statistic, run.Campaign.Statistics.Count))];

    private static (Campaign Campaign, CellResult Cell) Run(
        string liquidity, string severity, string lines, string? limit = "1B USD", int block = 64)
    {
        var campaign = TestCampaigns.Parse($$"""
            version: 1
            campaign: stress-cases
            paths: 72
            scenario:
              horizon: 4h
              tick: 10m
              stressTick: 10m
              instances:
                eth: {kind: gbm-market}
                pool: {kind: constant-product-venue, market: eth, liquidity: {{liquidity}}, fee: 30 bps}
                twap: {kind: twap-oracle, venue: pool, window: 30m}
                vaults: {kind: cdp-lending, oracle: twap, router: pool, debt: 60M USD, policy: top-up}
              stress:
                - {at: 1h, shock: price-jump, fall: 40m, recovery: 24h, market: eth, size: -40 %,
                   severity: {{severity}}}
            objectives:
              robustness: minimise vaults.badDebt.es95
            limits: [{{(limit is null ? "" : $"vaults.badDebt.mean < {limit}")}}]
            {{lines}}
            """);
        var plan = new ScenarioPlan(campaign, block);
        return (campaign, Assert.Single(CellRunner.Run(plan, [0])));
    }
}
