using ScenarioGrid.Engine.Campaigns;
using ScenarioGrid.Engine.Loading;
using ScenarioGrid.Engine.Yaml;
using ScenarioGrid.Tests.Bands;

namespace ScenarioGrid.Tests.Engine.Loading;

/// <content>Comparisons of complete crises with published figures. The chain and the order book already react to
/// volatility, so these tests also check that a crisis does not count an effect twice.</content>
public partial class CrisisLibraryTests
{
    /// <summary>
    /// The published mean gas price multiple, ETH drawdown and remaining order-book depth of each crisis. A value of 0
    /// means that no figure is published.
    /// </summary>
    private static readonly Dictionary<string, (double Hours, double Gas, double Drawdown, double Depth)> Published =
        new()
        {
            ["black-thursday-2020"] = (48, 6, 0.573, 0),
            ["may-2021"] = (24, 3.4, 0.447, 0),
            ["ust-luna-2022"] = (144, 0, 0.4245, 0),
            ["steth-2022"] = (36 * 24, 0, 0, 0.135),
            ["ftx-2022"] = (120, 0, 0.356, 0.43),
            ["usdc-2023"] = (72, 0, 0.128, 0),
            ["october-2025"] = (12, 0, 0.16, 0.02),
            ["liquidity-flight-2022"] = (72, 0, 0, 0.43),
        };

    [Theory]
    [MemberData(nameof(Names))]
    [Trait("Length", "Long")]
    [Trait("Run", "Nightly")]
    public void A_crisis_applied_to_a_full_scenario_matches_the_published_figures(string name)
    {
        var (hours, gas, drawdown, depth) = Published.GetValueOrDefault(name, (24, 0, 0, 0));
        var crisis = CrisisLibrary.Find(name)!;
        double SimulateCalmGasPrice() =>
            CampaignRuns.RunMeans(CreateFullScenario(crisis, hours, severity: 0))("ethereum.gasPrice");
        var stressed = CampaignRuns.RunMeans(CreateFullScenario(crisis, hours, severity: 1));
        var gasMultiple = gas == 0 ? double.NaN : stressed("ethereum.gasPrice") / SimulateCalmGasPrice();
        var fall = stressed("eth.drawdown");
        var depthLeft = stressed("book.depthMultiple");
        var message = $"gas {gasMultiple:0.##}, drawdown {fall:0.###}, depth {depthLeft:0.###}";
        Assert.True(gas == 0 || Math.Abs(Math.Log(gasMultiple / gas)) < 0.2, message);
        Assert.True(drawdown == 0 || Math.Abs(fall - drawdown) < 0.08, message);
        Assert.True(depth == 0 || Math.Abs(depthLeft - depth) < 0.05, message);
    }

    /// <summary>At severity 1, the price follows the historical path with no more dispersion than usual.</summary>
    [Fact]
    [Trait("Length", "Long")]
    public void The_ETH_price_after_Black_Thursday_matches_the_historical_price()
    {
        const double InitialPrice = 2000;
        const double HistoricalPriceRatio = 0.7242;
        var campaign = CreateFullScenario(CrisisLibrary.Find("black-thursday-2020")!, hours: 48, severity: 1);
        var finalPrices = CampaignRuns.RecordSeries(campaign, ["eth.price"])[0][^1];
        var logReturns = finalPrices.Select(price => Math.Log(price / InitialPrice)).ToArray();
        var mean = logReturns.Average();
        Assert.Equal(HistoricalPriceRatio, Math.Exp(mean), 0.03);
        Assert.InRange(Math.Sqrt(logReturns.Average(r => (r - mean) * (r - mean))), 0.05, 0.10);
    }

    private static Campaign CreateFullScenario(Crisis crisis, double hours, double severity)
    {
        var markets = crisis.Roles.Select(r => r.Name).Where(r => Slot(crisis, r) == "market" && r != "eth");
        var roles = crisis.Roles.Select(r => Slot(crisis, r.Name) switch
        {
            "market" => $"{r.Name}: {r.Name}",
            "venue" when r.Name == "pools" && crisis.Roles.Any(other => other.Name == "books") => "pools: pool",
            "venue" => $"{r.Name}: book",
            _ => $"{r.Name}: {GetInstanceFor(crisis, r.Name)}",
        });
        return TestCampaigns.Parse($$"""
            version: 1
            campaign: whole
            seed: 1
            paths: 128
            scenario:
              horizon: {{hours}}h
              tick: 10m
              instances:
                eth: {kind: gbm-market}
                {{string.Join("\n    ", markets.Select(m => m + ": {kind: gbm-market}"))}}
                ethereum: {kind: proof-of-stake-chain, market: eth, demandDeviation: 0}
                pool: {kind: constant-product-venue, market: eth, chain: ethereum}
                book: {kind: order-book-venue, market: eth, chain: ethereum}
                twap: {kind: twap-oracle, venue: pool}
                vaults: {kind: cdp-lending, oracle: twap, router: pool, chain: ethereum, policy: top-up}
                bridge: {kind: multisig-bridge, chain: ethereum, limit: both,
                  dailyLimit: 10M USD, bucketCapacity: 5M USD, bucketRate: 200 USD/s}
              stress:
                - {crisis: {{crisis.Name}}, severity: {{severity}}, {{string.Join(", ", roles)}}}
            """);
    }

    private static string Slot(Crisis crisis, string role) =>
        crisis.Events.First(p => p.Roles.Contains(role)).Entry.Entries
            .First(e => e.Value is SpecScalar s && s.Text == role).Key;
}
