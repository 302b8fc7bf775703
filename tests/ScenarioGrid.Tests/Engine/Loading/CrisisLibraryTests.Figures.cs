using ScenarioGrid.Engine.Campaigns;
using ScenarioGrid.Engine.Loading;
using ScenarioGrid.Engine.Yaml;
using ScenarioGrid.Tests.Bands;

namespace ScenarioGrid.Tests.Engine.Loading;

/// <content>Whole crises on a whole system, against what was published: markets, a chain and a book that answer to
/// their volatility by themselves, so that nothing may be told twice.</content>
public partial class CrisisLibraryTests
{
    /// <summary>What a crisis did to gas (times the calm price, in the mean), to ether and to the depth of books; 0
    /// where nothing is published.</summary>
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
    public void A_crisis_on_a_whole_system_does_what_was_published(string name)
    {
        var (hours, gas, drawdown, depth) = Published.GetValueOrDefault(name, (24, 0, 0, 0));
        var crisis = CrisisLibrary.Find(name)!;
        var calm = Band.Means(WholeSystem(crisis, hours, 0));
        var struck = Band.Means(WholeSystem(crisis, hours, 1));
        var rush = struck("ethereum.gasPrice") / calm("ethereum.gasPrice");
        var (fall, left) = (struck("eth.drawdown"), struck("book.depthMultiple"));
        var told = $"gas {rush:0.##}, drawdown {fall:0.###}, depth {left:0.###}";
        Assert.True(gas == 0 || Math.Abs(Math.Log(rush / gas)) < 0.2, told);
        Assert.True(drawdown == 0 || Math.Abs(fall - drawdown) < 0.08, told);
        Assert.True(depth == 0 || Math.Abs(left - depth) < 0.05, told);
    }

    /// <summary>At severity 1 the price passes through the record: it strays no further than in calm times.</summary>
    [Fact]
    public void After_black_thursday_ether_stands_where_it_stood()
    {
        var campaign = WholeSystem(CrisisLibrary.Find("black-thursday-2020")!, 48, 1);
        var ends = Band.Series(campaign, ["eth.price"])[0][^1].Select(p => Math.Log(p / 2000)).ToArray();
        var mean = ends.Average();
        Assert.Equal(0.7242, Math.Exp(mean), 0.03);
        Assert.InRange(Math.Sqrt(ends.Average(x => (x - mean) * (x - mean))), 0.05, 0.10);
    }

    private static Campaign WholeSystem(Crisis crisis, double hours, double severity)
    {
        var markets = crisis.Roles.Select(r => r.Name).Where(r => Slot(crisis, r) == "market" && r != "eth");
        var cast = crisis.Roles.Select(r => Slot(crisis, r.Name) switch
        {
            "market" => $"{r.Name}: {r.Name}",
            "venue" => r.Name == "pools" && crisis.Roles.Any(other => other.Name == "books") ? "pools: pool"
                : $"{r.Name}: book",
            _ => $"{r.Name}: {Player(crisis, r.Name)}",
        });
        return Written.Campaign($$"""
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
                vaults: {kind: cdp-lending, oracle: twap, router: pool, chain: ethereum}
                bridge: {kind: multisig-bridge, chain: ethereum}
              stress:
                - {crisis: {{crisis.Name}}, severity: {{severity}}, {{string.Join(", ", cast)}}}
            """);
    }

    private static string Slot(Crisis crisis, string role) => crisis.Parts.First(p => p.Roles.Contains(role)).Entry
        .Entries.First(e => e.Value is SpecScalar s && s.Text == role).Key;
}
