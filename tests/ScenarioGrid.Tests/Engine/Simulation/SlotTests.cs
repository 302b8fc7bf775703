using ScenarioGrid.Engine.Diagnostics;
using ScenarioGrid.Engine.Loading;
using ScenarioGrid.Engine.Simulation;
using ScenarioGrid.Engine.Statistics;
using ScenarioGrid.Models;

namespace ScenarioGrid.Tests.Engine.Simulation;

/// <summary>Who is in a slot is a setting like others, and names that follow the slot go with it.</summary>
public class SlotTests
{
    private const string Swept = "sweep: {vaults.oracle: [twap, feed]}";

    [Fact]
    public void A_cell_is_the_scenario_that_names_its_oracle()
    {
        var swept = Run(Text(sweep: Swept));
        Assert.Equal(2, swept.Length);
        Assert.NotEqual(swept[0], swept[1]);
        Assert.Equal(Run(Text(oracle: "twap")).Single(), swept[0]);
        Assert.Equal(Run(Text(oracle: "feed")).Single(), swept[1]);
    }

    [Fact]
    public void Measures_shocks_and_slots_that_name_a_slot_mean_whoever_is_there()
    {
        var followed = Run(Text(sweep: "sweep: {vaults.chain: [l1, l2]}", host: "vaults.chain"));
        Assert.Equal(Run(Text(chain: "l1", host: "l1")).Single(), followed[0]);
        Assert.Equal(Run(Text(chain: "l2", host: "l2")).Single(), followed[1]);
        Assert.NotEqual(followed[0], followed[1]);
    }

    [Fact]
    public void A_setting_of_a_slot_is_that_of_whoever_is_there()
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
        var campaign = Written.Campaign(Text());
        var values = PathTrace.Values(new ScenarioPlan(campaign), 0);
        double[] Of(string name) => values[campaign.Measures.ToList().FindIndex(m => m.Name == name)];
        var (debt, lost) = (Of("vaults.badDebt"), Of("pool.lossVersusRebalancing"));
        Assert.Contains(debt, d => d > 0);
        Assert.Equal(debt.Zip(lost, (a, b) => a + b), Of("loss"));
    }

    [Theory]
    [InlineData("sweep: {vaults.oracle: [twap, pool]}", "with vaults.oracle = pool: vaults.oracle: 'pool' is a "
        + "constant-product-venue, which has no output 'age' that a cdp-lending needs; oracle takes ")]
    [InlineData("sweep: {vaults.oracle: [twap, nobody]}", "nobody")]
    [InlineData("packages: {other: {vaults.oracle: pool}}", "with vaults.oracle = pool: ")]
    [InlineData("current: {vaults.oracle: eth}", "with vaults.oracle = eth: ")]
    [InlineData("across: {vaults.oracle: [eth]}", "with vaults.oracle = eth: ")]
    [InlineData("sweep: {vaults.oracle: [feed, eth], vaults.chain: [l1, l2]}", "with vaults.oracle = eth: ")]
    [InlineData("sweep: {vaults.oracle: [twap, feed], vaults.oracle.window: [10m]}", "with vaults.oracle = feed: "
        + "vaults.oracle.window needs 'window', which a push-feed has not")]
    [InlineData("sweep: {vaults.chain.blobMax: [9, 3]}", "in some cells blobMax is 3; it must be above blobTarget")]
    [InlineData("sweep: {vaults.oracle.windw: [10m]}", "a twap-oracle has no parameter 'windw' (did you mean ")]
    [InlineData("sweep: {vaults.orcle: [twap]}", "did you mean 'oracle'?")]
    [InlineData("sweep: {twap.venue: [pool, feed]}", "; venue takes concentrated-liquidity-venue, constant-product-")]
    public void Who_does_not_fit_a_slot_is_told_once_with_those_that_do(string sweep, string told) =>
        Assert.Contains(told, Problem(Text(sweep: sweep)), StringComparison.Ordinal);

    [Theory]
    [InlineData("[l1]", 0)]
    [InlineData("[l1, l2]", 1)]
    public void Who_trades_on_another_chain_is_told(string chains, int warnings)
    {
        var text = Text(sweep: $"sweep: {{vaults.chain: {chains}}}").Replace(
            "{kind: constant-product-venue,", "{kind: constant-product-venue, chain: l1,", StringComparison.Ordinal);
        Assert.Equal(warnings, Written.Campaign(text).Warnings.Count(w => w.Message.StartsWith(
            "vaults is on l2, but trades at pool on l1 as if both were one chain", StringComparison.Ordinal)));
    }

    [Theory]
    [InlineData("current")]
    [InlineData("across")]
    public void A_slot_that_follows_another_is_not_set_apart(string key) => Assert.Contains(
        "feed.chain follows vaults.chain in the scenario; name an instance there to set it apart",
        Problem(Text(sweep: $"{key}: {{feed.chain: l2}}", host: "vaults.chain")), StringComparison.Ordinal);

    [Theory]
    [InlineData("vaults.badDebt + pool.tvl + twap.lag", "vaults.badDebt is an amount of money, but twap.lag is a ")]
    [InlineData("vaults.badDebt + pool.lossVersusRebalancin", "did you mean 'lossVersusRebalancing'?")]
    [InlineData("vaults.badDebt + ", "'' is no measure; write instance.measure.statistic")]
    [InlineData("pool.slippage + twap.lag", "pool.slippage has no value on paths where nothing happened")]
    [InlineData("vaults.orcle.lag", "did you mean 'vaults.oracle'?")]
    public void A_sum_that_cannot_be_is_told_once(string sum, string told) =>
        Assert.Contains(told, Problem(Text(sum: sum)), StringComparison.Ordinal);

    [Theory]
    [InlineData("vaults")]
    [InlineData("vaults_badDebt")]
    [InlineData("Path")]
    public void A_sum_has_a_column_of_its_own(string name) => Assert.Contains("is the name of", Problem(
        Text().Replace("{loss", "{" + name, StringComparison.Ordinal).Replace("loss.es95", name + ".es95",
            StringComparison.Ordinal)), StringComparison.Ordinal);

    [Fact]
    public void Mistakes_elsewhere_hide_nobody_who_does_not_fit()
    {
        var problems = new Problems();
        CampaignFile.Read(
            Text(sweep: "sweep: {vaults.oracle: [pool]}\nseed: many"), BuiltInComponents.Catalog, problems);
        Assert.Equal(2, problems.Count);
    }

    [Fact]
    public void A_sum_may_hold_another_and_is_judged_in_every_world()
    {
        var text = Text(sum: "vaults.badDebt + vaults.badDebt, all: loss + vaults.badDebt")
            .Replace("minimise loss", "minimise all", StringComparison.Ordinal) + "across: {l1: [l2]}\n";
        var campaign = Written.Campaign(text);
        var values = PathTrace.Values(new ScenarioPlan(campaign), 0);
        double[] Of(string name) => values[campaign.Measures.ToList().FindIndex(m => m.Name == name)];
        Assert.Contains(Of("all"), a => a > 0);
        Assert.Equal(Of("vaults.badDebt").Select(d => d + d + d), Of("all"));
    }

    private static string Problem(string text)
    {
        var problems = new Problems();
        CampaignFile.Read(text, BuiltInComponents.Catalog, problems);
        return Assert.Single(problems.Sorted()).Message;
    }

    /// <summary>What is judged, for each cell.</summary>
    private static Estimate[][] Run(string text)
    {
        var campaign = Written.Campaign(text);
        var plan = new ScenarioPlan(campaign);
        var runner = new CellRunner(
            plan, ScenarioFactory.Instances(plan),
                [.. Enumerable.Range(0, (int)plan.Cells.Count).Select(c => (long)c)]);
        while (!runner.IsDone)
        {
            runner.Advance(10_000);
        }

        return [.. runner.TakeResults().Select(cell => campaign.Judged()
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
            - {at: 1h, shock: price-jump, market: eth, size: -40 %}
            - {at: 1h, shock: chain-halt, chain: {{host}}, for: 1h}
        measures: {loss: {{sum}}}
        objectives:
          robustness: minimise loss.es95
          speed: maximise {{host}}.isUp.mean
        {{sweep}}
        """;
}
