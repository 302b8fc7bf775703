using ScenarioGrid.Reports;
using ScenarioGrid.Tests.Bands;

namespace ScenarioGrid.Tests.Reports;

public class VerdictsTests
{
    [Theory]
    [InlineData("5 %", false, "\u2717 Today's settings fail; 2 of 3 cells keep the threshold.")]
    [InlineData("1 bps", true, "\u2713 Pass: 2 of 3 cells keep the threshold.")]
    [InlineData("2 bps", true, "\u2713 Pass: 2 of 3 cells keep the threshold; today's settings do too.")]
    public void The_first_line_is_that_of_todays_settings(string today, bool passed, string line)
    {
        var data = new ReportData(Band.Outcome(Written.Campaign($$"""
            version: 1
            campaign: today
            paths: 64
            scenario:
              horizon: 1d
              tick: 1h
              instances:
                eth: {kind: gbm-market}
                pool: {kind: constant-product-venue, market: eth}
            sweep: {pool.fee: [1 bps, 2 bps, 5 %]}
            current: {pool.fee: {{today}}}
            objectives: {near: minimise pool.mispricing.mean}
            thresholds: [pool.mispricing.mean < 0.005]
            """)));
        Assert.Equal((passed, line), (Verdicts.Passed(data), Verdicts.Line(data)));
    }

    [Fact]
    public void An_attack_that_cannot_work_earns_no_pass()
    {
        var data = new ReportData(Band.Outcome(Band.Read("disarmed-venue")));
        Assert.Null(Verdicts.Passed(data));
        Assert.Matches(@"^\? Not tested: .*, but pump cannot work in this scenario\.$", Verdicts.Line(data));
    }
}
