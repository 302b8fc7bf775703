using ScenarioGrid.Engine.Campaigns;
using ScenarioGrid.Engine.Diagnostics;
using ScenarioGrid.Engine.Loading;
using ScenarioGrid.Engine.Simulation;
using ScenarioGrid.Models;

namespace ScenarioGrid.Tests.Engine.Campaigns;

public class WiringTests
{
    [Fact]
    public void A_list_port_skips_instances_without_an_optional_route_and_keeps_their_indices()
    {
        var (campaign, problems) = Read("[bare, chained]");
        Assert.Equal("", problems);
        Assert.Equal([(1, "delay")], GetWires(campaign!, "venues/chain.delay"));
        Assert.Equal([(0, "hasLadder"), (1, "hasLadder")], GetWires(campaign!, "venues.hasLadder"));
        Assert.Equal([(0, "price"), (1, "price")], GetWires(campaign!, "venues/market.price"));
    }

    [Fact]
    public void Each_listed_instance_that_lacks_a_required_port_is_reported()
    {
        var errors = Read("[bare, oracle, eth]").Problems.Split('\n');
        Assert.Equal(2, errors.Length);
        Assert.Contains("'oracle' is a twap-oracle, which has no output 'averageBuyPrice'", errors[0],
            StringComparison.Ordinal);
        Assert.Contains("'eth' is a merton-jump-market, which has no output 'averageBuyPrice'", errors[1],
            StringComparison.Ordinal);
    }

    /// <summary>A lender that reads a chain of oracles starts with the same collateral value as any other.</summary>
    [Fact]
    public void Initial_values_propagate_through_all_inputs_before_the_first_tick()
    {
        var campaign = TestCampaigns.Parse("""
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
                far: {kind: cdp-lending, oracle: d, router: pool, policy: top-up}
                near: {kind: cdp-lending, oracle: a, router: pool, policy: top-up}
            objectives: {loss: minimise far.badDebt.mean}
            """);
        Assert.Equal(2, new Wiring(campaign.Instances).InitialisationPasses);
        double far = 0;
        double near = 0;
        PathTrace.Replay(new ScenarioPlan(campaign), 0, 0, (instances, lane, tick) =>
        {
            double Value(string name) => instances.Single(i => i.Name == name).Port("collateralValue")[0].Span[lane];
            (far, near) = tick == 0 ? (Value("far"), Value("near")) : (far, near);
        });
        Assert.InRange(far / near, 0.99, 1.01);
    }

    /// <summary>Returns the list indices of the router that are wired by a route, and the ports they read.</summary>
    private static (int Item, string Port)[] GetWires(Campaign campaign, string route)
    {
        var router = Enumerable.Range(0, campaign.Instances.Count).Single(i => campaign.Instances[i].Name == "router");
        var inputs = new Wiring(campaign.Instances).Inputs
            .Where(w => w.To.Instance == router)
            .Where(w => campaign.Instances[router].Kind.Ports[w.To.Port].Route!.ToString() == route);
        return [.. inputs.Select(w => (w.To.Item, campaign.Instances[w.From.Instance].Kind.Ports[w.From.Port].Name))];
    }

    private static (Campaign? Campaign, string Problems) Read(string venues)
    {
        var problems = new DiagnosticBag();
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
