using ScenarioGrid.Engine.Diagnostics;
using ScenarioGrid.Engine.Inputs.MarketData;
using ScenarioGrid.Engine.Loading;
using ScenarioGrid.Kernel.MarketData;
using ScenarioGrid.Models;

namespace ScenarioGrid.Tests.Engine.Loading;

public class ScenarioBinderTests
{
    [Fact]
    public void Bootstrap_markets_with_matching_bars_share_their_sampling_order()
    {
        var series = Read("""
                eth: {kind: bootstrap-market, series: luna-2022}
                btc: {kind: bootstrap-market, series: luna-2022-btc}
                own: {kind: bootstrap-market, series: june-2022}
                default: {kind: bootstrap-market}
                replayed: {kind: replay-market, series: luna-2022}
            """);

        // The default series has twelve four-hour bars. The Luna series have twelve bars of a different length.
        Assert.Same(series["eth"]!.VolatilityRanking, series["btc"]!.VolatilityRanking);
        Assert.NotSame(series["eth"]!.VolatilityRanking, series["own"]!.VolatilityRanking);
        Assert.NotSame(series["eth"]!.VolatilityRanking, series["replayed"]!.VolatilityRanking);
        Assert.Null(series["default"]);
        Assert.Equal(GetHashes("luna-2022", "luna-2022-btc"), [Hash(series["eth"]!), Hash(series["btc"]!)]);
    }

    [Fact]
    public void A_market_without_a_series_is_linked_using_the_default_series()
    {
        var series = Read("""
                eth: {kind: bootstrap-market}
                btc: {kind: bootstrap-market, series: black-thursday-2020-btc}
            """);
        Assert.Same(series["eth"]!.VolatilityRanking, series["btc"]!.VolatilityRanking);
        Assert.Equal(GetHashes("black-thursday-2020"), [Hash(series["eth"]!)]);
    }

    [Fact]
    public void A_slot_with_too_many_instances_is_rejected()
    {
        var problems = new DiagnosticBag();
        var venues = Enumerable.Range(0, 33).Select(v => $"v{v}").ToArray();
        var system = string.Concat(venues.Select(v => $"\n    {v}: {{kind: constant-product-venue, market: eth}}"))
            + $"\n    fund: {{kind: risk-parity-portfolio, venues: [{string.Join(", ", venues)}]}}";
        Assert.Null(CampaignFile.Read(UncertaintyBinderTests.Text("", system), BuiltInComponents.Catalog, problems));
        Assert.Contains("venues names 33 instances; a risk-parity-portfolio takes at most 32", problems.ToString(),
            StringComparison.Ordinal);
    }

    [Fact]
    public void Instances_with_the_same_column_names_are_rejected()
    {
        var problems = new DiagnosticBag();
        Assert.Null(CampaignFile.Read(UncertaintyBinderTests.Text("", "\n    ETH: {kind: gbm-market}"),
            BuiltInComponents.Catalog, problems));
        Assert.Contains("ETH and eth would have the same column names", problems.ToString(), StringComparison.Ordinal);
    }

    [Theory]
    [InlineData("1h", null)]
    [InlineData("[1h, 20h]",
        "twap.window is 20 h, longer than the horizon of 12 h, so the window never completes during the run")]
    public void A_window_longer_than_the_horizon_causes_a_warning(string window, string? warning)
    {
        var isSwept = window[0] == '[';
        var campaign = TestCampaigns.Parse($$"""
            version: 1
            campaign: short
            paths: 8
            scenario:
              horizon: 12h
              tick: 1h
              instances:
                eth: {kind: gbm-market}
                ethereum: {kind: proof-of-stake-chain, market: eth}
                pool: {kind: constant-product-venue, chain: ethereum, market: eth}
                twap: {kind: twap-oracle, venue: pool, window: {{(isSwept ? "1h" : window)}}}
            sweep: {{(isSwept ? $"{{twap.window: {window}}}" : "{}")}}
            """);
        Assert.Equal(warning is null ? [] : [warning], campaign.Warnings.Select(w => w.Message));
    }

    private static IEnumerable<string> GetHashes(params string[] names) =>
        names.Select(n => Hash(RecordedSeries.Find(n)!));

    private static string Hash(PriceSeries series) => new SeriesTable(series, null).Encode().Hash;

    private static Dictionary<string, PriceSeries?> Read(string instances)
    {
        var campaign = TestCampaigns.Parse($$"""
            version: 1
            campaign: together
            paths: 8
            scenario:
              horizon: 24h
              tick: 1h
              instances:
            {{instances}}
            """);
        return campaign.Instances.ToDictionary(i => i.Name, i => i.Series);
    }
}
