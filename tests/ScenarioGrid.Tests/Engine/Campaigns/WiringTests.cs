using ScenarioGrid.Engine.Campaigns;
using ScenarioGrid.Engine.Diagnostics;
using ScenarioGrid.Engine.Loading;
using ScenarioGrid.Engine.Simulation;
using ScenarioGrid.Models;

namespace ScenarioGrid.Tests.Engine.Campaigns;

public class WiringTests
{
    [Fact]
    public void A_list_skips_what_an_instance_does_not_have_and_keeps_its_places()
    {
        var (campaign, problems) = Read("[bare, chained]");
        Assert.Equal("", problems);
        Assert.Equal([(1, "delay")], WiresOf(campaign!, "venues/chain.delay"));
        Assert.Equal([(0, "curve"), (1, "curve")], WiresOf(campaign!, "venues.curve"));
        Assert.Equal([(0, "price"), (1, "price")], WiresOf(campaign!, "venues/market.price"));
    }

    [Fact]
    public void A_list_that_needs_its_port_says_who_lacks_it()
    {
        var told = Read("[bare, oracle, eth]").Problems.Split('\n');
        Assert.Equal(2, told.Length);
        Assert.Contains("'oracle' is a twap-oracle, which has no output 'averageBuyPrice'", told[0],
            StringComparison.Ordinal);
        Assert.Contains("'eth' is a merton-jump-market, which has no output 'averageBuyPrice'", told[1],
            StringComparison.Ordinal);
    }

    /// <summary>A lender whose oracle reads oracles of oracles begins with as much collateral as any.</summary>
    [Fact]
    public void Everybody_has_seen_the_start_of_all_he_reads_when_a_scenario_begins()
    {
        var campaign = Written.Campaign("""
            version: 1
            campaign: nested
            paths: 8
            scenario:
              horizon: 1h
              tick: 5m
              instances:
                eth: {kind: gbm-market, spot: 3000 USD}
                pool: {kind: constant-product-venue, market: eth}
                a: {kind: twap-oracle, venue: pool}
                b: {kind: composite-oracle, market: eth, sources: [a]}
                c: {kind: composite-oracle, market: eth, sources: [b]}
                d: {kind: composite-oracle, market: eth, sources: [c]}
                far: {kind: cdp-lending, oracle: d, router: pool}
                near: {kind: cdp-lending, oracle: a, router: pool}
            objectives: {loss: minimise far.badDebt.mean}
            """);
        Assert.Equal(5, new Wiring(campaign.Instances).Starts);
        double far = 0, near = 0;
        PathTrace.Replay(new ScenarioPlan(campaign), 0, 0, (instances, lane, tick) =>
        {
            double Value(string name) => instances.Single(i => i.Name == name).Port("collateralValue")[0].Span[lane];
            (far, near) = tick == 0 ? (Value("far"), Value("near")) : (far, near);
        });
        Assert.InRange(far / near, 0.99, 1.01);
    }

    /// <summary>Places in the list that read by this route, and what they read.</summary>
    private static (int Item, string Port)[] WiresOf(Campaign campaign, string route)
    {
        var router = Enumerable.Range(0, campaign.Instances.Count).Single(i => campaign.Instances[i].Name == "router");
        return
        [
            .. new Wiring(campaign.Instances).Inputs
                .Where(w => w.To.Instance == router)
                .Where(w => campaign.Instances[router].Kind.Ports[w.To.Port].Route!.ToString() == route)
                .Select(w => (w.To.Item, campaign.Instances[w.From.Instance].Kind.Ports[w.From.Port].Name)),
        ];
    }

    private static (Campaign? Campaign, string Problems) Read(string venues)
    {
        var problems = new Problems();
        var campaign = CampaignFile.Read($$"""
            version: 1
            campaign: wiring
            seed: 1
            paths: 8
            scenario:
              horizon: 10m
              tick: 1m
              instances:
                eth: {kind: merton-jump-market}
                ethereum: {kind: proof-of-stake-chain, market: eth}
                bare: {kind: constant-product-venue, market: eth}
                chained: {kind: constant-product-venue, market: eth, chain: ethereum}
                oracle: {kind: twap-oracle, venue: bare}
                router: {kind: optimal-router, venues: {{venues}}}
            objectives:
              robustness: minimise router.slippage.mean
            """, BuiltInComponents.Catalog, problems);
        return (campaign, problems.ToString()!);
    }
}
