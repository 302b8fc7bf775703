using ScenarioGrid.Engine.Campaigns;
using ScenarioGrid.Kernel.Components;
using ScenarioGrid.Models;

namespace ScenarioGrid.Tests.Engine.Simulation;

/// <summary>Every kind that sends value over a bridge tries to move 40M USD over every kind that carries it.</summary>
[Trait("Covers", "EveryKind")]
public class BridgeSenderScenarioTests
{
    private const string Still = "fee: 0 bps, turnover: 0 /yr, liquiditySpeed: 0 /yr";
    private const string Sound = "immutable: true, bugRate: 0 /yr, inflow: 0 USD/s, outflow: 0 USD/s";
    private const string Bucket = "limit: token-bucket, bucketCapacity: 1M USD, bucketRate: 60 USD/s";
    private const string Multisig =
        $"kind: multisig-bridge, {Sound}, commonCause: 0 /yr, keyCompromise: 0 /yr, availability: 100 %";

    private const string Surroundings = $$"""
        eth: {kind: gbm-market, volatility: 0 %/yr}
        chain: {kind: proof-of-stake-chain, demandDeviation: 0}
        stake: {kind: validator-stake, market: eth, attackRate: 0 /yr, faultRate: 0 /yr}
        sea: {kind: constant-product-venue, market: eth, liquidity: 100B USD, {{Still}}}
        """;

    /// <summary>The senders by kind. A hash sign stands for the sender's number.</summary>
    private static readonly Dictionary<string, (string Instances, Func<Func<string, double>, double> Arrived)> Senders =
        new()
        {
            ["liquidity-rebalancer"] = (
                $$"""
                deep#: {kind: constant-product-venue, market: eth, liquidity: 90M USD, {{Still}}}
                thin#: {kind: constant-product-venue, market: eth, liquidity: 10M USD, {{Still}}}
                sender#: {kind: liquidity-rebalancer, venues: [deep#, thin#], bridge: bridge, target: equal, band: 0 %,
                  delay: 0s, cost: 0 bps, speed: 1000 /d}
                """,
                mean => mean("deposited")),

            // All that arrives goes towards a bill of 100M USD, which falls due after a day.
            ["treasury"] = (
                """
                sender#: {kind: treasury, router: sea, ownRouter: sea, bridge: bridge, ownTokens: 40M USD,
                  saleShare: 100 %, saleTime: 10m, expenses: 100M USD/d, paymentInterval: 1d}
                """,
                mean => 100e6 - mean("unpaid")),
        };

    /// <summary>The bridges by kind. Each releases 1M USD at once, and 60 USD a second from then on.</summary>
    private static readonly Dictionary<string, string> Bridges = new()
    {
        ["multisig-bridge"] = $"{Multisig}, {Bucket}",
        ["optimistic-bridge"] =
            $"kind: optimistic-bridge, chain: chain, window: 30m, fraudRate: 0 /yr, {Sound}, {Bucket}",
        ["light-client-bridge"] = $"kind: light-client-bridge, stake: stake, executionDelay: 0s, {Sound}, {Bucket}",
        ["liquidity-network-bridge"] = "kind: liquidity-network-bridge, liquidity: 1M USD, settlementTime: 15707s, "
            + "outflow: 0 USD/s, failureRate: 0 /yr, fee: 0 bps",
    };

    public static TheoryData<string, string> Pairs
    {
        get
        {
            var pairs = new TheoryData<string, string>();
            Senders.Keys.ToList().ForEach(sender => Bridges.Keys.ToList().ForEach(bridge => pairs.Add(sender, bridge)));
            return pairs;
        }
    }

    [Fact]
    public void The_tests_cover_every_sender_and_every_bridge()
    {
        var kinds = BuiltInComponents.Catalog.Components.Values;
        var slots = kinds.SelectMany(kind => kind.Slots.Where(s => s.Name == "bridge").Select(slot => (kind, slot)));

        // The campaigns in tests/cases/connections cover redemptions, rollups and custodians.
        var sending = slots.Where(entry => entry.kind.Name != "peg-market").ToList();
        var carrying = kinds.Where(kind => sending.Exists(entry => Wiring.FitsSlot(kind, entry.slot)))
            .Where(kind => kind is { Family: Family.Bridges, Name: not "custodian" });

        Assert.Equal(Senders.Keys.Order(), sending.Select(entry => entry.kind.Name).Order());
        Assert.Equal(Bridges.Keys.Order(), carrying.Select(kind => kind.Name).Order());
    }

    [Theory]
    [MemberData(nameof(Pairs))]
    public void Nothing_crosses_faster_than_the_bridge_releases_it(string sender, string bridge)
    {
        var (arrived, mean) = Run(sender, Bridges[bridge]);

        // At most the last two hours of the refill are still in transit.
        Assert.InRange(arrived, 1e6 + 60 * 23 * 3600, 1e6 + 60 * 25 * 3600);
        Assert.InRange(mean("bridge.queue"), 38e6, 39.1e6);
    }

    [Theory]
    [InlineData("liquidity-rebalancer")]
    [InlineData("treasury")]
    public void Everything_crosses_a_bridge_without_a_limit(string sender) =>
        Assert.InRange(Run(sender, Multisig).Arrived, 39.9e6, 40e6 + 1);

    [Fact]
    public void A_hundred_senders_share_one_limit()
    {
        var (arrived, _) = Run("liquidity-rebalancer", $"{Multisig}, {Bucket}, tvl: 10B USD", count: 100);

        Assert.InRange(arrived, 1e6 + 60 * 23 * 3600, 1e6 + 60 * 25 * 3600);
    }

    [Fact]
    public void A_sender_waits_behind_earlier_requests()
    {
        // A run has queued 10M USD before the sender's pool opens, which is more than a day of the refill.
        var bridge = $"{Multisig.Replace("outflow: 0 USD/s", "outflow: 1 USD/s, transferSize: 100 USD")}, {Bucket}";
        var (arrived, _) = Run("liquidity-rebalancer", bridge, count: 1,
            "{at: 0s, shock: bridge-run, bridge: bridge, multiple: 3000, for: 1h}",
            "{at: 0s, shock: pause, target: deep0, for: 2h}");

        Assert.Equal(0, arrived);
    }

    [Fact]
    public void Nothing_crosses_a_paused_bridge()
    {
        var (arrived, _) = Run("treasury", Multisig, count: 1, "{at: 0s, shock: pause, target: bridge, for: 25h}");

        Assert.Equal(0, arrived, 1.0);
    }

    [Fact]
    public void No_more_crosses_than_the_bridge_has_locked()
    {
        var (arrived, mean) = Run("liquidity-rebalancer", $"{Multisig}, tvl: 5M USD");

        Assert.Equal(5e6, arrived, 1.0);
        Assert.InRange(mean("bridge.queue"), 34.9e6, 35e6);
        Assert.InRange(mean("bridge.delayMax"), 24 * 3600, 26 * 3600);
    }

    /// <summary>A theft that a bucket limits closes the bridge. The treasury has ether, but no dollars.</summary>
    [Theory]
    [InlineData("none", 1)]
    [InlineData("1h", 0)]
    public void A_treasury_cannot_pay_with_ether_behind_a_closed_bridge(string pauseTime, double isInsolvent)
    {
        var instances = $$"""
            {{Surroundings}}
            bridge: { {{Multisig}}, {{Bucket}}, pauseTime: {{pauseTime}}, detectionTime: 0s, responseTime: 1h}
            fund: {kind: treasury, router: sea, ownRouter: sea, bridge: bridge, ether: 20M USD, paymentInterval: 1d}
            service: {kind: service-level, parts: [fund]}
            """;

        var mean = InlineScenario.Run("3d", "1h", instances, "{at: 0s, shock: key-compromise, target: bridge}");

        Assert.Equal(isInsolvent, mean("fund.isInsolvent"));
        Assert.True(isInsolvent == 0 || mean("service.lost") > 86_400);
    }

    [Theory]
    [InlineData("kind: liquidity-network-bridge, liquidity: 1B USD, failureRate: 0 /yr, fee: 1 %", 0.4e6)]
    [InlineData($"{Multisig}, initialBacking: 99 %, lossAllocation: pro-rata", 0.4e6)]
    [InlineData(Multisig, 0)]
    public void A_sender_pays_the_fee_and_its_share_of_a_shortfall(string bridge, double cost)
    {
        var (arrived, mean) = Run("treasury", bridge);

        // The sale itself costs at most 32k USD in the pool of 100B.
        Assert.InRange(arrived, 40e6 - cost - 32e3, 40e6 - cost);
        Assert.InRange(mean("sender0.saleCost"), cost, cost + 32e3);
    }

    private static (double Arrived, Func<string, double> Mean) Run(
        string sender, string bridge, int count = 1, params string[] shocks)
    {
        var (instances, getArrived) = Senders[sender];
        var numbers = Enumerable.Range(0, count).Select(number => $"{number}").ToList();
        var senders = string.Join('\n', numbers.Select(number => instances.Replace("#", number)));
        var mean = InlineScenario.Run("25h", "5m", $"{Surroundings}\nbridge: {{{bridge}}}\n{senders}", shocks);
        return (numbers.Sum(number => getArrived(measure => mean($"sender{number}.{measure}"))), mean);
    }
}
