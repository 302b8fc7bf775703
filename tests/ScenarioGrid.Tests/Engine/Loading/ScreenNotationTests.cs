using ScenarioGrid.Engine.Diagnostics;
using ScenarioGrid.Engine.Loading;
using ScenarioGrid.Engine.Simulation;
using ScenarioGrid.Engine.Statistics;
using ScenarioGrid.Models;

namespace ScenarioGrid.Tests.Engine.Loading;

/// <summary>Tests that a campaign file accepts amounts and durations as screens print them.</summary>
public sealed class ScreenNotationTests
{
    private const string Printed = """
        version: 1
        campaign: notation
        paths: 8
        scenario:
          horizon: 8 hours
          tick: 20 minutes
          instances:
            bridge: {kind: multisig-bridge, tvl: $60M, outflow: $1M/day, limit: token-bucket, bucketRate: $200/s,
                     detectionTime: 1 hour, bugRate: 2 %/year}
            fund: {kind: rule, every: 30 minutes, cap: $5M, exposure: cap,
                   losses: {paid: "min(bridge.stolen, cap - $1k)"}}
          stress: [{at: 1 hour, shock: key-compromise, target: bridge}]
        sweep: {bridge.bucketCapacity: [$6M, $12.5M]}
        measures: {beyond: bridge.stolen - $2M}
        limits: [beyond.p50 < $16M, bridge.delayMax.p50 < 7 hours]
        """;

    [Fact]
    public void The_printed_forms_give_the_same_results_as_the_symbols()
    {
        (string Printed, string Symbols)[] forms =
        [
            ("$1M/day", "1M USD/d"), ("$200/s", "200 USD/s"), ("$60M", "60M USD"), ("$5M", "5M USD"), ("$1k", "1k USD"),
            ("$6M", "6M USD"), ("$12.5M", "12.5M USD"), ("$2M", "2M USD"), ("$16M", "16M USD"), (" hours", "h"),
            (" hour", "h"), (" minutes", "m"), ("/year", "/yr"),
        ];
        var symbols = forms.Aggregate(Printed, (text, form) => text.Replace(form.Printed, form.Symbols));
        static string Run(string text) => CellResult.Hash(CellRunner.Run(new ScenarioPlan(TestCampaigns.Parse(text))));

        Assert.Equal(Run(symbols), Run(Printed));
        Assert.Equal([16e6, 25_200], TestCampaigns.Parse(Printed).Limits.Select(limit => limit.Limit));
    }

    [Theory]
    [InlineData("tvl: $60M", "tvl: $60M USD", "tvl needs an amount of money")]
    [InlineData("detectionTime: 1 hour", "detectionTime: $5", "needs a duration")]
    [InlineData("detectionTime: 1 hour", "detectionTime: 2 months", "'months' is not a unit")]
    [InlineData("detectionTime: 1 hour", "detectionTime: 2 years", "'years' is not a unit")]
    public void Any_other_form_is_refused(string valid, string wrong, string message)
    {
        var problems = new DiagnosticBag();

        CampaignFile.Read(Printed.Replace(valid, wrong), BuiltInComponents.Catalog, problems);

        Assert.Contains(message, Assert.Single(problems.Sorted()).Message, StringComparison.Ordinal);
    }
}
