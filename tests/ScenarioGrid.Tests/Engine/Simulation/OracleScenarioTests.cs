using System.Text;
using ScenarioGrid.Engine.Campaigns;
using ScenarioGrid.Engine.Diagnostics;
using ScenarioGrid.Engine.Loading;
using ScenarioGrid.Engine.Simulation;
using ScenarioGrid.Models;

namespace ScenarioGrid.Tests.Engine.Simulation;

/// <summary>End-to-end scenarios with oracles, a lender that reads them and attackers who manipulate them.</summary>
public class OracleScenarioTests
{
    private const string Head = """
        version: 1
        campaign: oracles
        description: Test.
        seed: 7
        paths: 32

        """;

    private const string Markets = """
            token: {kind: merton-jump-market, spot: 380 USD, volatility: 90 %/yr}
            pool: {kind: constant-product-venue, market: token, liquidity: 8M USD, arbitrageTiming: next-tick}
            book: {kind: constant-product-venue, market: token, liquidity: 50M USD, fee: 5 bps}
            router: {kind: optimal-router, venues: [pool, book]}

        """;

    [Fact]
    public void Lag_and_bad_debt_grow_with_the_window_in_a_crash()
    {
        var campaign = Read(Head + """
            scenario:
              horizon: 4h
              tick: 12s
              instances:

            """ + Markets + """
                twap: {kind: twap-oracle, venue: pool}
                vaults: {kind: cdp-lending, oracle: twap, router: router, debt: 15M USD, positionSize: 20k USD,
                         initialUtilisation: 60 %, cohorts: 16, liquidationThreshold: 78 %, policy: top-up}
              stress:
                - {at: 1h, shock: price-jump, market: token, size: -45 %, fall: 2h, recovery: 0s}
            sweep:
              twap.window: [5m, 15m, 30m]
            objectives:
              robustness: minimise vaults.badDebt.mean
              efficiency: maximise vaults.capitalEfficiency.mean
            """);
        var lags = Means(campaign, "twap.lag");
        var debts = Means(campaign, "vaults.badDebt");
        Assert.Equal(lags.Order(), lags);
        Assert.Equal(debts.Order(), debts);
        Assert.True(lags[^1] > 2 * lags[0] && debts[^1] > debts[0] + 1e5, string.Join(' ', debts));
    }

    [Fact]
    public void A_median_of_three_oracles_protects_the_lender_from_manipulation()
    {
        double AttackerProfit(string oracle)
        {
            var campaign = Read(Head + """
                scenario:
                  horizon: 20m
                  tick: 12s
                  instances:

                """ + Markets + $$"""
                    twap: {kind: twap-oracle, venue: pool, window: 1m, cadence: 12s}
                    ema: {kind: ema-oracle, venue: book, halfLife: 2m}
                    feed: {kind: push-feed, market: token}
                    safe: {kind: composite-oracle, market: token, sources: [twap, ema, feed]}
                    vaults: {kind: cdp-lending, oracle: {{oracle}}, router: router, debt: 15M USD,
                             initialUtilisation: 60 %, cohorts: 16, liquidationThreshold: 78 %, policy: top-up}
                  stress:
                    - {name: push, at: 2m, attack: twap-manipulation, target: twap, lending: vaults, budget: 60M USD,
                       collateral: 8M USD, targetMultiple: 1.7, holdTime: 1m}
                objectives:
                  robustness: maximise push.profit.mean
                  efficiency: maximise vaults.capitalEfficiency.mean
                """);
            return Means(campaign, "push.profit").Single();
        }

        Assert.True(AttackerProfit("twap") > 1e5);
        Assert.True(AttackerProfit("safe") < 0);
    }

    [Theory]
    [InlineData("{kind: twap-oracle}", "a twap-oracle needs venue: the name of an instance")]
    [InlineData("{kind: ema-oracle}", "an ema-oracle needs venue: the name of an instance")]
    [InlineData("{kind: push-feed}", "a push-feed needs market: the name of an instance")]
    [InlineData("{kind: composite-oracle}", "a composite-oracle needs sources: the name of one or more instances")]
    public void An_oracle_without_a_source_gives_a_single_error(string oracle, string expected)
    {
        var problems = new DiagnosticBag();
        var text = Head + "scenario:\n  horizon: 1h\n  tick: 12s\n  instances:\n" + Markets
            + $"    oracle: {oracle}\nobjectives:\n  robustness: minimise pool.mispricing.mean\n"
            + "  efficiency: minimise pool.fees.mean\n";
        Assert.Null(CampaignFile.Read("f", Encoding.UTF8.GetBytes(text), BuiltInComponents.Catalog, problems));
        Assert.Contains(expected, Assert.Single(problems.Sorted()).ToString(), StringComparison.Ordinal);
    }

    private static double[] Means(Campaign campaign, string measure)
    {
        var plan = new ScenarioPlan(campaign);
        long[] cells = [.. Enumerable.Range(0, (int)plan.Cells.Count)];
        var results = CellRunner.Run(plan, cells).OrderBy(r => r.Cell).ToArray();
        Assert.All(results, r => Assert.Null(r.Error));
        var mean = campaign.Statistics.ToList().IndexOf("mean");
        return [.. results.Select(r =>
            r.At(campaign.IndexOfMeasure(measure), mean, campaign.Statistics.Count).Value)];
    }

    private static Campaign Read(string text) =>
        TestCampaigns.Parse(text);
}
