using ScenarioGrid.Analysis;
using ScenarioGrid.Analysis.Assessment;
using ScenarioGrid.Analysis.Checks;
using ScenarioGrid.Engine.Statistics;
using ScenarioGrid.Reporting.Findings;
using ScenarioGrid.Reporting.Summary;

namespace ScenarioGrid.Tests.Rules;

/// <summary>
/// Tests of whole campaigns with rules. The header of each file in tests/cases/rules derives its answer.
/// </summary>
public sealed class RuleCaseTests
{
    [Theory]
    [InlineData("adaptive-curve", 0, "irm.rate.mean", 0.1042544, 0.1042545)]
    [InlineData("adaptive-curve", 0, "irm.interest.mean", 80438.43, 80438.48)]
    [InlineData("liquity-base-rate", 0, "troves.baseRate.mean", 0.024987277128, 0.024987277130)]
    [InlineData("liquity-base-rate", 0, "troves.fees.mean", 1207038.296, 1207038.298)]
    [InlineData("amount-per-step", 0, "r.loss.mean", 239.999e6, 240.001e6)]
    [InlineData("peg-keeper", 1, "keeper.unbacked.p95", 590e3, 620e3)]
    [InlineData("peg-keeper", 2, "keeper.unbacked.p95", 2.9e6, 3.1e6)]
    [InlineData("peg-keeper", 0, "keeper.premium.mean", 0.017, 0.02)]
    [InlineData("peg-keeper", 2, "keeper.premium.mean", 0, 0.003)]
    [InlineData("signals-within-one-step", 0, "fund.loss.mean", 14.999e6, 15.001e6)]
    [InlineData("pi-controller", 0, "pi.target.mean", 3.13085, 3.13089)]
    [InlineData("reserve-enough", 1, "fund.cost.mean", 29.88e6, 29.91e6)]
    [InlineData("reserve-too-small", 1, "fund.unbacked.mean", 9.88e6, 9.91e6)]
    [InlineData("stability-module-below-peg", 0, "gsm.held.mean", 0, 1)]
    [InlineData("stability-module-fills", 0, "gsm.shortfall.mean", 351e3, 415e3)]
    [InlineData("swap-pool", 0, "market.burned.mean", 1453.1e6, 1453.3e6)]
    public void A_rule_gives_the_figure_of_its_mechanism(
        string name, int cell, string figure, double low, double high) =>
        Assert.InRange(RuleCampaigns.Estimate(TestCampaigns.Parse(Read(name)), figure, cell), low, high);

    [Theory]
    [InlineData("reserve-enough", StatusReason.Checked)]
    [InlineData("slow-drain-ends", StatusReason.Checked)]
    [InlineData("peg-keeper", StatusReason.Checked)]
    [InlineData("reserve-too-small", StatusReason.Breach)]
    [InlineData("amount-per-step", StatusReason.Breach)]
    [InlineData("stability-module-fills", StatusReason.Breach)]
    [InlineData("reserve-short-horizon", StatusReason.HiddenLoss)]
    [InlineData("duration-in-a-formula", StatusReason.HiddenLoss)]
    [InlineData("slow-drain", StatusReason.HiddenLoss)]
    [InlineData("loss-peaks", StatusReason.Condition)]
    [InlineData("hidden-nan", StatusReason.Error)]
    public async Task A_rule_passes_only_if_it_is_sound(string name, StatusReason expected) =>
        Assert.Equal(expected, (await RunAsync(Read(name))).Assessment.Reason);

    [Theory]
    [InlineData("peak-under-assumption", StatusReason.Condition, "[50M USD]", "[9M USD]")]
    [InlineData("maturity-without-limit", StatusReason.LimitMissing, "cash: 30M", "cash: 80M")]
    [InlineData("signals-within-one-step", StatusReason.Breach, "reserve: 15M", "reserve: 30M")]
    [InlineData("later-loss-in-the-tail", StatusReason.HiddenLoss, "chance: 8 %", "chance: 0.2 %")]
    public async Task A_hidden_loss_withholds_the_pass_that_a_sound_twin_gets(
        string name, StatusReason expected, string unsound, string sound)
    {
        Assert.Equal(expected, (await RunAsync(Read(name))).Assessment.Reason);
        Assert.Equal(StatusReason.Checked, (await RunAsync(Read(name).Replace(unsound, sound))).Assessment.Reason);
    }

    [Theory]
    [InlineData("30d", RunStatus.Open)]
    [InlineData("2d", RunStatus.Pass)]
    public async Task A_term_that_meets_a_price_must_end_within_the_horizon(string expiry, RunStatus expected)
    {
        var text = Read("expiry-after-horizon").Replace("expiry: 30d", $"expiry: {expiry}");

        Assert.Equal(expected, (await RunAsync(text)).Assessment.Status);
    }

    [Fact]
    public async Task An_exposure_that_is_too_small_gives_no_pass() =>
        Assert.NotEqual(RunStatus.Pass, (await RunAsync(Read("exposure-too-small"))).Assessment.Status);

    [Theory]
    [InlineData("amount-is-no-loss", "must name a loss")]
    [InlineData("drives-a-price", "cannot drive")]
    [InlineData("flow-without-dt", "USD and USD per time")]
    [InlineData("threshold-on-noise", "can miss a rare event")]
    [InlineData("event-in-another-rule", "can miss a rare event")]
    [InlineData("event-through-a-market", "can miss a rare event")]
    [InlineData("chance-through-a-router", "can miss a rare event")]
    [InlineData("misspelt-state", "costs (did you mean 'cost'?)")]
    public void A_slip_that_would_hide_a_loss_is_refused(string name, string message) =>
        Assert.Contains(message, RuleCampaigns.GetError(Read(name)).Message, StringComparison.Ordinal);

    [Fact]
    public async Task The_advice_after_a_late_loss_names_the_time_of_the_breach()
    {
        // 61M USD drain at 1.2B a year in 18.55 days, from the second hour on.
        var findings = (await RunAsync(Read("slow-drain"))).Assessment.Findings;

        var horizon = findings.Single(finding => finding.Code == FindingCode.HorizonTooShort).GetFigure("horizon");

        Assert.InRange(horizon!.Value / TimeSpan.SecondsPerDay, 18.59, 19.6);
    }

    [Theory]
    [Trait("Length", "Long")]
    [Trait("Run", "Nightly")]
    [InlineData("slow-drain", StatusReason.HiddenLoss, false)]
    [InlineData("slow-drain-ends", StatusReason.Checked, true)]
    public async Task A_short_step_hides_no_slow_drain(string name, StatusReason expected, bool statesWait)
    {
        var result = await RunAsync(Read(name).Replace("every: 1h", "every: 1s"));

        Assert.Equal(expected, result.Assessment.Reason);
        Assert.Equal(statesWait, ListRow(result, "Not tested").Contains("Later losses after 229 days"));
    }

    [Theory]
    [InlineData("max(cost - reserve, 0)", "1M", StatusReason.HiddenLoss)]
    [InlineData("cost / 1M + max(cost - 10 * reserve, 0)", "1M", StatusReason.HiddenLoss)]
    [InlineData("min(cost, 50 * reserve)", "20M", StatusReason.Checked)]
    public async Task A_reserve_that_runs_out_without_stress_is_no_running_cost(
        string loss, string limit, StatusReason expected)
    {
        var text = Read("slow-drain").Replace("signal * ", "").Replace("max(cost - reserve, 0)", loss)
            .Replace("  stress:\n    - {name: go, at: 1h, shock: signal, rule: r}\n", "").Replace("< 1M", $"< {limit}");

        Assert.Equal(expected, (await RunAsync(text)).Assessment.Reason);
    }

    [Theory]
    [InlineData("50 %", StatusReason.HiddenLoss)]
    [InlineData("0.5 %", StatusReason.Checked)]
    public async Task A_short_event_long_after_the_horizon_passes_from_rule_to_rule(string gap, StatusReason expected)
    {
        const string Source = "every: 1h, start: {t: 0 s}, measures: {gap: max}";
        var text = RuleCampaigns.Create(
            $$"""{{Source}}, step: {t: t + dt, gap: "if(t > 90d and t < 90d + 3h, {{gap}}, 0)"}""",
            """
                fund: {kind: rule, every: 1h, exposure: 100M USD, start: {x: 0 USD}, losses: {lost: x},
                       step: {x: "max(x, 100M USD * r.gap)"}}
            limits: [fund.lost.p50 < 1M USD]
            """);

        Assert.Equal(expected, (await RunAsync(text)).Assessment.Reason);
    }

    [Fact]
    public async Task A_loss_of_a_rule_needs_a_limit()
    {
        var text = Read("reserve-too-small").Replace("  - fund.unbacked.p95 < 1M USD\n", "")
            .Replace("fund.left.p5 > 10M USD", "usde.pegRatio.p5 > 0.5");

        var findings = (await RunAsync(text)).Assessment.Findings;

        Assert.Contains("fund.unbacked.p95", findings.Select(finding => finding.Missing?.Figure));
    }

    [Fact]
    public async Task A_loss_above_the_exposure_after_the_horizon_is_reported_with_its_formula()
    {
        var text = Read("slow-drain").Replace("exposure: hedged", "exposure: 100k USD");

        var findings = (await RunAsync(text)).Assessment.Findings;

        var error = findings.Single(finding => finding.Code == FindingCode.LaterError).Subject;
        Assert.Matches(@"'max\(cost - reserve, 0\)' under losses is .* above the exposure of 100,000 USD", error);
    }

    [Fact]
    public async Task The_first_screen_names_a_rule_on_which_a_pass_rests()
    {
        var result = await RunAsync(Read("screen-names-the-rule"));

        Assert.Equal(RunStatus.Pass, result.Assessment.Status);
        Assert.StartsWith("r drives bridge.halted; tested for", Assert.Single(ListRow(result, "Own formulas")));
    }

    private static string Read(string name) => TestCampaigns.ReadCase($"rules/{name}");

    private static Task<CampaignResult> RunAsync(string text) =>
        CampaignRunner.RunAsync(TestCampaigns.Parse(text), new CampaignRunOptions { Workers = 1 });

    private static IEnumerable<string> ListRow(CampaignResult result, string label)
    {
        var outcome = new RunOutcome(
            result.Campaign, result.Grid, result.Results, result.Frontier, result.Assessment, new("", "", "", "", ""));
        var rows = new SummaryScreen(new ReportData(outcome with { Evidence = result.Evidence }).Summarise()).Findings;
        return rows.Where(row => row.Label == label).SelectMany(row => row.Items, (_, item) => item.Text);
    }
}
