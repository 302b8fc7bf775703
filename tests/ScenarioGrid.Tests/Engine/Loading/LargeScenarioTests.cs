using ScenarioGrid.Engine.Campaigns;
using ScenarioGrid.Engine.Diagnostics;
using ScenarioGrid.Engine.Loading;
using ScenarioGrid.Models;

namespace ScenarioGrid.Tests.Engine.Loading;

/// <summary>Tests of scenarios with many instances, and of the limits on their size.</summary>
public sealed class LargeScenarioTests
{
    private const string Header = """
        version: 1
        campaign: large
        paths: 8
        scenario:
          horizon: 4h
          instances:
            eth: {kind: gbm-market}
            feed: {kind: push-feed, market: eth}
            pool: {kind: constant-product-venue, market: eth}

        """;

    private const string Lender = "    lend-#: {kind: cdp-lending, oracle: feed, router: pool}\n";
    private const string Feed = "    feed-#: {kind: push-feed, market: eth}\n";
    private const string Market = "    m#: {kind: gbm-market}\n";

    /// <summary>The text after the header, and a figure that the error must state.</summary>
    private static readonly Dictionary<string, (Func<string> Text, string Size)> Excesses = new()
    {
        ["instances"] = (() => Repeat(Feed, 4998), "5001 instances"),
        ["markets"] = (() => Repeat(Market, 1000), "1001 markets"),
        ["correlated markets"] = (() => Repeat(Market, 257) + Correlate(257, 0.5), "257 markets"),
        ["uncertain correlations"] = (
            () => $"{Repeat(Market, 200)}  correlations: [{{between: [eth, {Repeat("m#, ", 200)}], correlation: 0}}]\n"
                + $"uncertainties:\n{Repeat("  correlation.eth.m#: [0.1]\n", 4)}",
            "maximum is 3"),
        ["other values"] = (() => $"limits:\n{Repeat("  - pool.volume.mean < # USD\n", 20_000)}", "20007 values"),
        ["levels"] = (() => $"{Repeat(Feed, 997)}sweep: {{pool.fee: [{Repeat("#e-2 bps, ", 1001)}]}}", "1001 checks"),
        ["presets"] = (
            () => $"{Repeat(Feed, 997)}presets:\n{Repeat("  p#: {pool.fee: 1 bps}\n", 1001)}", "1001 presets"),
        ["nested sums"] = (
            () => "measures:\n  s0: pool.volume\n"
                + string.Concat(Enumerable.Range(0, 60).Select(i => $"  s{i + 1}: s{i} + s{i}\n")),
            "2000000 terms"),
        ["members"] = (() => Repeat(Feed, 1000) + ShareWithFeeds(41), "40000 names"),
        ["patterns"] = (() => Repeat(Feed, 2000) + Repeat("    \"*-#\": {}\n", 1000), "2000000 comparisons"),
    };

    public static TheoryData<string> Limits => [.. Excesses.Keys];

    [Fact]
    [Trait("Length", "Long")]
    [Trait("Run", "Nightly")]
    public void Three_thousand_instances_can_share_their_settings()
    {
        var text = Header + Repeat("    lend-#: {}\n", 3000) + """
                lend-*: {kind: cdp-lending, oracle: feed, router: pool, initialUtilisation: 40 %, supplyCap: 30M USD,
                         cohorts: 8, debt: 7M USD, ratioDecay: 2, ratioHigh: 3, liquidationBonus: 2 %}
            measures: {loss: lend-*.badDebt}
            limits: [loss.p50 < 1M USD]
            """;

        var stored = TestCampaigns.Parse(TestCampaigns.Parse(text).Text);

        Assert.Equal(3003, stored.Instances.Count);
        Assert.Equal(3000, stored.Measures[stored.IndexOfMeasure("loss")].Terms.Count);
    }

    [Theory]
    [MemberData(nameof(Limits))]
    public void A_campaign_above_a_limit_is_refused_with_its_size(string limit)
    {
        var (text, size) = Excesses[limit];

        var error = Assert.Single(ReadErrors(Header + text()));

        Assert.Matches("^(SPEC_SIZE|SPEC_NODES|GRID_SIZE)$", error.Code);
        Assert.Contains(size, error.Message, StringComparison.Ordinal);
    }

    [Fact]
    public void Loading_stops_after_many_errors()
    {
        var problems = new DiagnosticBag();

        var campaign = CampaignFile.Read(
            Header + Repeat("    feed-#: {kind: push-feed, market: x#}\n", 1000), BuiltInComponents.Catalog, problems);

        Assert.Null(campaign);
        Assert.Equal(DiagnosticBag.MaxErrors, problems.Count);
        Assert.StartsWith("at least ", problems.Sorted()[^1].Message, StringComparison.Ordinal);
    }

    [Theory]
    [InlineData(1, "set stressTick to 5 min")]
    [InlineData(2, "(likewise lend-1)")]
    [InlineData(3, "(likewise lend-1 and lend-2)")]
    [InlineData(20, "(likewise lend-1, lend-10 and 17 more)")]
    public void One_tick_that_is_too_long_for_many_lenders_gives_one_warning(int lenders, string end)
    {
        var campaign = TestCampaigns.Parse(Header + Repeat(Lender, lenders) + """
              tick: 30m
              stressTick: 30m
              stress: [{name: crash, at: 30m, shock: price-jump, market: eth, size: -15 %, fall: 40m}]
            """);

        var warning = Assert.Single(campaign.Warnings, w => w.Message.StartsWith("lend-", StringComparison.Ordinal));
        Assert.Equal("TICK", warning.Code);
        Assert.EndsWith(end, warning.Message, StringComparison.Ordinal);
    }

    [Fact]
    public void Warnings_with_different_causes_stay_apart()
    {
        var campaign = TestCampaigns.Parse(Header + """
                a: {kind: twap-oracle, venue: pool, window: 5h}
                b: {kind: twap-oracle, venue: pool, window: 6h}
                c: {kind: twap-oracle, venue: pool, window: 6h}
            """);

        Assert.Equal(2, campaign.Warnings.Count(warning => warning.Code == "WINDOW"));
    }

    [Fact]
    public void A_list_of_markets_correlates_each_pair_that_has_no_entry_of_its_own()
    {
        var campaign = TestCampaigns.Parse(
            Header + Repeat(Market, 3) + Correlate(3, 0.7) + "    - {between: [m2, m0], correlation: 0.5}");

        double[][] expected = [[1, 0.7, 0.5, 0], [0.7, 1, 0.7, 0], [0.5, 0.7, 1, 0], [0, 0, 0, 1]];
        Assert.Equal(expected, Correlation.BuildMatrix(["m0", "m1", "m2", "eth"], campaign.Correlations));
        Assert.Equal(3, campaign.Correlations.Count);
    }

    [Theory]
    [InlineData("[eth, m0, m1]", "DUPLICATE")]
    [InlineData("[eth, m0, eth]", "SHAPE")]
    [InlineData("[eth]", "SHAPE")]
    public void A_list_must_not_repeat_a_market_or_a_pair_of_another_list(string markets, string code)
    {
        var text = $"{Header}{Repeat(Market, 3)}{Correlate(3, 0.7)}    - {{between: {markets}, correlation: 0.5}}";

        Assert.Equal(code, Assert.Single(ReadErrors(text)).Code);
    }

    /// <summary>Repeats a text with the numbers from 0 in place of each #.</summary>
    private static string Repeat(string text, int count) => string.Concat(
        Enumerable.Range(0, count).Select(number => text.Replace("#", $"{number}", StringComparison.Ordinal)));

    /// <summary>Returns entries of shared settings whose different patterns all match every feed.</summary>
    private static string ShareWithFeeds(int count) =>
        string.Concat(Enumerable.Range(1, count).Select(stars => $"    feed-{new string('*', stars)}: {{}}\n"));

    private static string Correlate(int markets, double value) => FormattableString.Invariant(
        $"  correlations:\n    - {{between: [{Repeat("m#, ", markets)}], correlation: {value}}}\n");

    private static IReadOnlyList<Diagnostic> ReadErrors(string text)
    {
        var problems = new DiagnosticBag();
        Assert.Null(CampaignFile.Read(text, BuiltInComponents.Catalog, problems));
        return problems.Sorted();
    }
}
