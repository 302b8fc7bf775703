using ScenarioGrid.Engine.Campaigns;
using ScenarioGrid.Engine.Diagnostics;
using ScenarioGrid.Engine.Loading;
using ScenarioGrid.Engine.Simulation;
using ScenarioGrid.Models;
using ScenarioGrid.Tests.Bands;

namespace ScenarioGrid.Tests.Engine.Campaigns;

public class StressTimesTests
{
    private const string ChainedShocks = """
        - {name: first, at: 1h, shock: price-jump, market: eth, severity: 2, scale: 3,
           with: [{name: inner, at: 10m, shock: volatility, market: eth, severity: 0.5, scale: 2}]}
        - {name: second, after: first, at: 30m, shock: price-jump, market: eth}
        - {name: third, after: inner, shock: price-jump, market: eth}
        """;

    [Fact]
    public void An_entry_can_follow_another_and_a_nested_entry_inherits_severity_and_scale()
    {
        var times = StressTimes.Of(Read(ChainedShocks));

        Assert.Equal((3600.0, 2.0, 3.0), GetOnsetSeverityAndScale(times, "first"));
        Assert.Equal((3600 + 3 * 600.0, 1.0, 6.0), GetOnsetSeverityAndScale(times, "inner"));
        Assert.Equal((5400.0, 1.0, 1.0), GetOnsetSeverityAndScale(times, "second"));
        Assert.Equal((5400.0, 1.0, 1.0), GetOnsetSeverityAndScale(times, "third"));
    }

    [Fact]
    public void A_later_onset_delays_all_following_entries()
    {
        var plan = new ScenarioPlan(Read(ChainedShocks, "uncertainties: {first.at: [1h, 5h], first.severity: [0, 2]}"));

        var delayed = plan.GetShocks([18_000, 2]);
        Assert.Equal([18_000, 19_800, 19_800, 19_800], delayed.Select(s => s.Timing.Onset));
        var firstDisabled = plan.GetShocks([3600, 0]);
        Assert.Equal([0, 0, 1, 1], firstDisabled.Select(s => s.Timing.Severity));
    }

    [Fact]
    public void Jitter_delays_all_following_entries_by_the_same_amount()
    {
        var plan = new ScenarioPlan(Read("""
            - {name: first, at: 1h, jitter: 1h, shock: price-jump, market: eth, scale: 2}
            - {name: second, after: first, jitter: 1m, shock: price-jump, market: eth}
            """));

        var shocks = plan.GetShocks([]);
        Assert.Equal([3600.0], shocks[0].Jitters.Select(j => j.Seconds));
        Assert.Equal([3600.0, 60.0], shocks[1].Jitters.Select(j => j.Seconds));
        Assert.Equal(shocks[0].Jitters[0].Key, shocks[1].Jitters[0].Key);
    }

    /// <summary>
    /// With a mean wait of ten days and a horizon of five, the shock and its nested shock occur with a probability of
    /// about 1 - exp(-1/2).
    /// </summary>
    [Fact]
    [Trait("Length", "Long")]
    [Trait("Run", "Nightly")]
    public void A_shock_with_an_exponential_wait_occurs_on_the_expected_share_of_paths()
    {
        var campaign = TestCampaigns.Parse("""
            version: 1
            campaign: waits
            seed: 1
            paths: 4096
            scenario:
              horizon: 5d
              tick: 1h
              instances:
                eth: {kind: gbm-market, volatility: 0 %/yr}
                btc: {kind: gbm-market, volatility: 0 %/yr}
              stress:
                - {wait: 10d, shock: price-jump, market: eth, size: -50 %, fall: 0s, recovery: 0s,
                   with: [{shock: price-jump, market: btc, size: -50 %, fall: 0s, recovery: 0s}]}
            """);
        var prices = CampaignRuns.RecordSeries(campaign, ["eth.price", "btc.price"]);
        bool[] shocked = [.. prices[0][^1].Select(p => p < 1500)];
        // The last tick starts after 119 hours, and the mean wait is 240 hours.
        var expected = 1 - Math.Exp(-119.0 / 240);
        Assert.Equal(expected, shocked.Average(s => s ? 1.0 : 0), 4 * Math.Sqrt(expected * (1 - expected) / 4096));
        Assert.Equal(shocked, prices[1][^1].Select(p => p < 1500));
    }

    [Fact]
    public void Severity_scales_the_resources_of_an_attack_and_0_disables_it()
    {
        var plan = new ScenarioPlan(Read(
            "- {name: theft, at: 1h, attack: validator-bribery, target: stake, ownStake: 20 tokens, budget: 3M USD}",
            "uncertainties: {theft.severity: [0, 1, 2.5, 100], theft.ownStake: [40 tokens, 6e14 tokens]}"));
        var kind = plan.Campaign.Instances[^1].Kind;
        var attacks = new[] { 0, 1, 2.5, 100 }.SelectMany(s => new[] { [s, 40.0], new[] { s, 6e14 } })
            .Select(s => plan.GetAttackParameters(plan.Campaign.Instances.Count - 1, s, plan.GetSchedule(s))).ToList();

        Assert.Equal([double.PositiveInfinity, 3600, 3600, 3600],
            attacks.Where((_, c) => c % 2 == 0).Select(a => a.Onset));
        Assert.Equal([0, 3e6, 7.5e6, 3e8],
            attacks.Where((_, c) => c % 2 == 0).Select(a => a.Values[kind.IndexOf("budget")]));
        var stakes = attacks.Select(a => a.Values[kind.IndexOf("ownStake")]);
        // The stake is multiplied by the severity, up to its upper bound of 1e15 tokens.
        Assert.Equal([0, 0, 40, 6e14, 100, 1e15, 4000, 1e15], stakes);
        Assert.Single(attacks.Select(a => a.Values[kind.IndexOf("margin")]).Distinct());
    }

    [Theory]
    [InlineData("jitter: 1h", "", "the attack theft follows fall, whose onset is random")]
    [InlineData("jitter: 0s", "uncertainties: {fall.jitter: [0s, 1h]}", "the attack theft follows fall, whose onset")]
    [InlineData("jitter: 0s", "uncertainties: {theft.jitter: [0s, 1h]}", "has no parameter 'jitter'")]
    [InlineData("jitter: 0s", "uncertainties: {fall.at: [0s, 1h], theft.at: [0s, 1h]}", "")]
    public void An_attack_cannot_follow_an_entry_with_jitter_in_any_stress_case(
        string jitter, string sweep, string message)
    {
        var problems = new DiagnosticBag();
        CampaignFile.Read(Text($$"""
            - {name: fall, at: 1h, {{jitter}}, shock: price-jump, market: eth}
            - {name: theft, after: fall, attack: validator-bribery, target: stake}
            """, sweep), BuiltInComponents.Catalog, problems);
        Assert.Equal(message.Length > 0, problems.HasErrors);
        Assert.Contains(message, problems.ToString(), StringComparison.Ordinal);
    }

    [Theory]
    [InlineData("- {at: 1d, shock: price-jump, market: eth}", "", "HORIZON: this stress starts after 24 h")]
    [InlineData("- {at: 23h, shock: price-jump, market: eth, with: [{at: 1h, shock: volatility, market: eth}]}", "",
        "this stress starts after 24 h, too late for the horizon of 24 h")]
    [InlineData("- {at: 1h, crisis: steth-2022, eth: eth}", "", "this stress starts after 29.04 d")]
    [InlineData("- {name: a, at: 1h, shock: price-jump, market: eth}\n- {after: a, at: 20h, shock: price-jump, "
        + "market: eth}", "uncertainties: {a.at: [1h, 4h]}", "this stress starts after 24 h")]
    [InlineData("- {at: 1430m, shock: price-jump, market: eth}", "", "")]
    public void A_stress_that_starts_after_the_horizon_in_any_stress_case_is_an_error(
        string stress, string uncertainties, string message)
    {
        var problems = new DiagnosticBag();
        CampaignFile.Read(Text(stress, uncertainties), BuiltInComponents.Catalog, problems);
        Assert.Equal(message.Length > 0, problems.HasErrors);
        Assert.Contains(message, problems.ToString(), StringComparison.Ordinal);
    }

    [Theory]
    [InlineData("- {name: a, after: a, attack: validator-bribery, target: stake}",
        "after 'a': no entry above has that name")]
    [InlineData("- {name: a, after: a, crisis: black-thursday-2020, eth: eth}",
        "after 'a': no entry above has that name")]
    [InlineData("- {after: late, shock: price-jump, market: eth}\n- {name: late, shock: price-jump, market: eth}",
        "after 'late': no entry above has that name")]
    [InlineData("- {name: a, shock: price-jump, market: eth, with: [{after: a, shock: price-jump, market: eth}]}",
        "is under 'with', so it already follows a; remove 'after'")]
    [InlineData("- {name: a, shock: price-jump, market: eth, scale: 0}", "scale")]
    [InlineData("- {crisis: black-thursday-2021, eth: eth}", "there is no crisis 'black-thursday-2021' (did you mean "
        + "'black-thursday-2020'?)")]
    [InlineData("- {crisis: black-thursday-2020}", "crisis black-thursday-2020 has no target; name an instance for")]
    [InlineData("- {crisis: black-thursday-2020, eth: oth}", "eth 'oth' is not defined (did you mean 'eth'?)")]
    [InlineData("- {crisis: black-thursday-2020, chain: eth}",
        "'eth' is a merton-jump-market, which gas-demand cannot")]
    [InlineData("- {with: []}", "needs the key shock, attack or crisis")]
    public void An_invalid_stress_entry_is_reported(string stress, string message)
    {
        var problems = new DiagnosticBag();
        Assert.Null(CampaignFile.Read(Text(stress, ""), BuiltInComponents.Catalog, problems));
        Assert.Contains(message, problems.ToString(), StringComparison.Ordinal);
    }

    private static (double, double, double) GetOnsetSeverityAndScale(StressTimes times, string name) =>
        (times.Of(name).Onset, times.Of(name).Severity, times.Of(name).Scale);

    private static Campaign Read(string stress, string sweep = "") =>
        TestCampaigns.Parse(Text(stress, sweep));

    private static string Text(string stress, string sweep) => $"""
        version: 1
        campaign: falls
        seed: 1
        paths: 8
        scenario:
          horizon: 1d
          tick: 10m
          instances:
            eth: {"{kind: merton-jump-market}"}
            ethereum: {"{kind: proof-of-stake-chain, market: eth}"}
            stake: {"{kind: validator-stake, market: eth}"}
          stress:
        {string.Concat(stress.Split('\n').Select(l => $"    {l}\n"))}
        {sweep}
        """;
}
