using ScenarioGrid.Engine.Diagnostics;
using ScenarioGrid.Engine.Loading;
using ScenarioGrid.Engine.Simulation;
using ScenarioGrid.Engine.Statistics;
using ScenarioGrid.Models;

namespace ScenarioGrid.Tests.Engine.Simulation;

/// <summary>
/// A slot's occupant can be swept like any parameter, and references to the slot follow the occupant.
/// </summary>
public class SlotTests
{
    private const string Swept = "sweep: {vaults.oracle: [twap, feed]}";

    [Fact]
    public void A_cell_of_a_slot_sweep_matches_the_scenario_written_with_that_occupant()
    {
        var swept = Run(Text(sweep: Swept));
        Assert.Equal(2, swept.Length);
        Assert.NotEqual(swept[0], swept[1]);
        Assert.Equal(Run(Text(oracle: "twap")).Single(), swept[0]);
        Assert.Equal(Run(Text(oracle: "feed")).Single(), swept[1]);
    }

    [Fact]
    public void Measures_shocks_and_slots_that_refer_to_a_slot_follow_its_occupant()
    {
        var followed = Run(Text(sweep: "sweep: {vaults.chain: [l1, l2]}", host: "vaults.chain"));
        Assert.Equal(Run(Text(chain: "l1", host: "l1")).Single(), followed[0]);
        Assert.Equal(Run(Text(chain: "l2", host: "l2")).Single(), followed[1]);
        Assert.NotEqual(followed[0], followed[1]);
    }

    [Fact]
    [Trait("Length", "Long")]
    public void A_parameter_addressed_through_a_slot_is_set_on_its_occupant()
    {
        var swept = Run(Text(sweep: "sweep: {vaults.chain: [l1, l2], vaults.chain.participation: [99 %, 1 %]}"));
        var first = Run(Text(sweep: "sweep: {l1.participation: [99 %, 1 %]}"));
        var second = Run(Text(chain: "l2", sweep: "sweep: {l2.participation: [99 %, 1 %]}"));
        Assert.Equal([.. first, .. second], swept);
        Assert.NotEqual(first[0], first[1]);
    }

    [Fact]
    public void A_sum_adds_measures_path_by_path()
    {
        var campaign = TestCampaigns.Parse(Text());
        var values = PathTrace.ComputeValues(new ScenarioPlan(campaign), 0);
        double[] Values(string name) => values[campaign.Measures.ToList().FindIndex(m => m.Name == name)];
        var debt = Values("vaults.badDebt");
        var lost = Values("pool.lossVersusRebalancing");
        Assert.Contains(debt, d => d > 0);
        Assert.Equal(debt.Zip(lost, (a, b) => a + b), Values("loss"));
    }

    [Theory]
    [InlineData("sweep: {vaults.oracle: [twap, pool]}", "with vaults.oracle = pool: vaults.oracle: 'pool' is a "
        + "constant-product-venue, which has no output that a cdp-lending reads; oracle takes ")]
    [InlineData("sweep: {vaults.oracle: [twap, nobody]}", "nobody")]
    [InlineData("presets: {other: {vaults.oracle: pool}}", "with vaults.oracle = pool: ")]
    [InlineData("current: {vaults.oracle: eth}", "with vaults.oracle = eth: ")]
    [InlineData("uncertainties: {vaults.oracle: [eth]}", "with vaults.oracle = eth: ")]
    [InlineData("sweep: {vaults.oracle: [feed, eth], vaults.chain: [l1, l2]}", "with vaults.oracle = eth: ")]
    [InlineData("sweep: {vaults.oracle: [twap, feed], vaults.oracle.window: [10m]}", "with vaults.oracle = feed: "
        + "vaults.oracle.window needs 'window', which a push-feed lacks")]
    [InlineData("sweep: {vaults.chain.maxBlobs: [9, 3]}",
        "in some configurations maxBlobs is 3; it must be above blobTarget")]
    [InlineData("sweep: {vaults.oracle.windw: [10m]}", "a twap-oracle has no parameter 'windw' (did you mean ")]
    [InlineData("sweep: {vaults.orcle: [twap]}", "did you mean 'oracle'?")]
    [InlineData("sweep: {twap.venue: [pool, feed]}", "; venue takes aggregator-venue, concentrated-liquidity-")]
    public void An_incompatible_occupant_gives_one_error_that_lists_the_alternatives(string sweep, string expected) =>
        Assert.Contains(expected, GetOnlyError(Text(sweep: sweep)), StringComparison.Ordinal);

    [Theory]
    [InlineData("[l1]", 0)]
    [InlineData("[l1, l2]", 1)]
    public void Trading_on_a_different_chain_gives_a_warning(string chains, int warnings)
    {
        var text = Text(sweep: $"sweep: {{vaults.chain: {chains}}}").Replace(
            "{kind: constant-product-venue,", "{kind: constant-product-venue, chain: l1,", StringComparison.Ordinal);
        Assert.Equal(warnings, TestCampaigns.Parse(text).Warnings.Count(w => w.Message.StartsWith(
            "vaults is on l2 but trades at pool on l1, with no bridge between them", StringComparison.Ordinal)));
    }

    [Theory]
    [InlineData("current")]
    [InlineData("uncertainties")]
    public void A_slot_that_follows_another_slot_cannot_be_overridden(string key) => Assert.Contains(
        "feed.chain refers to vaults.chain in the scenario; to vary it, name an instance there",
        GetOnlyError(Text(sweep: $"{key}: {{feed.chain: l2}}", host: "vaults.chain")), StringComparison.Ordinal);

    [Theory]
    [InlineData("vaults.badDebt + pool.tvl + twap.lag", "vaults.badDebt is an amount of money, but twap.lag is a ")]
    [InlineData("vaults.badDebt + pool.lossVersusRebalancin", "did you mean 'lossVersusRebalancing'?")]
    [InlineData("vaults.badDebt + ", "'' is not a measure; write instance.measure.statistic")]
    [InlineData("pool.slippage + twap.lag", "pool.slippage is undefined on paths where its event does not occur")]
    [InlineData("vaults.orcle.lag", "did you mean 'vaults.oracle'?")]
    public void An_invalid_sum_gives_one_error(string sum, string expected) =>
        Assert.Contains(expected, GetOnlyError(Text(sum: sum)), StringComparison.Ordinal);

    [Theory]
    [InlineData("vaults")]
    [InlineData("vaults_badDebt")]
    [InlineData("Path")]
    public void A_sum_cannot_reuse_an_existing_name(string name) => Assert.Contains("already the name of", GetOnlyError(
        Text().Replace("{loss", "{" + name, StringComparison.Ordinal).Replace("loss.es95", name + ".es95",
            StringComparison.Ordinal)), StringComparison.Ordinal);

    [Fact]
    public void Other_errors_do_not_hide_an_incompatible_occupant()
    {
        var problems = new DiagnosticBag();
        CampaignFile.Read(
            Text(sweep: "sweep: {vaults.oracle: [pool]}\nseed: many"), BuiltInComponents.Catalog, problems);
        Assert.Equal(2, problems.Count);
    }

    [Fact]
    public void A_sum_can_contain_another_sum_in_a_campaign_with_stress_cases()
    {
        var text = Text(sum: "vaults.badDebt + vaults.badDebt, all: loss + vaults.badDebt")
            .Replace("minimise loss", "minimise all", StringComparison.Ordinal) + "uncertainties: {l1: [l2]}\n";
        var campaign = TestCampaigns.Parse(text);
        var values = PathTrace.ComputeValues(new ScenarioPlan(campaign), 0);
        double[] Values(string name) => values[campaign.Measures.ToList().FindIndex(m => m.Name == name)];
        Assert.Contains(Values("all"), a => a > 0);
        Assert.Equal(Values("vaults.badDebt").Select(d => d + d + d), Values("all"));
    }

    private static string GetOnlyError(string text)
    {
        var problems = new DiagnosticBag();
        CampaignFile.Read(text, BuiltInComponents.Catalog, problems);
        return Assert.Single(problems.Sorted()).Message;
    }

    /// <summary>Returns the estimates of the objectives and limits for each cell.</summary>
    private static Estimate[][] Run(string text)
    {
        var campaign = TestCampaigns.Parse(text);
        var plan = new ScenarioPlan(campaign);
        return [.. CellRunner.Run(plan).Select(cell => campaign.CriterionStatistics()
            .Select(j => cell.At(j.Measure, j.Statistic, campaign.Statistics.Count)).ToArray())];
    }

    private static string Text(
        string oracle = "twap", string chain = "l1", string host = "l1", string sweep = "",
        string sum = "vaults.badDebt + pool.lossVersusRebalancing") => $$"""
        version: 1
        campaign: slots
        paths: 72
        scenario:
          horizon: 4h
          tick: 10m
          instances:
            eth: {kind: gbm-market, volatility: 200 %/yr}
            l1: {kind: proof-of-stake-chain, market: eth}
            pool: {kind: constant-product-venue, market: eth, liquidity: 20M USD, fee: 30 bps}
            twap: {kind: twap-oracle, venue: pool, window: 30m}
            l2: {kind: proof-of-stake-chain, market: eth, slot: 4s}
            feed: {kind: push-feed, market: eth, chain: {{host}}}
            vaults: {kind: cdp-lending, chain: {{chain}}, oracle: {{oracle}}, router: pool, debt: 60M USD}
          stress:
            - {at: 1h, shock: price-jump, market: eth, size: -40 %, fall: 40m, recovery: 24h}
            - {at: 1h, shock: chain-halt, chain: {{host}}, for: 1h}
        measures: {loss: {{sum}}}
        objectives:
          robustness: minimise loss.es95
          speed: maximise {{host}}.isUp.mean
        {{sweep}}
        """;
}
