using ScenarioGrid.Tests.Engine.Simulation;

namespace ScenarioGrid.Tests.Models.Security;

/// <summary>The cost that a TWAP attacker expects, against that of the same push when it is forced.</summary>
public class PushEstimateTests
{
    private const string Proposer = "proposer-control, proposerShare: 100 %";

    public static TheoryData<string, string, double, string> Pushes
    {
        get
        {
            string[] venues =
            [
                "constant-product-venue, refillTime: 12s", "constant-product-venue, refillTime: 1m",
                "weighted-venue, refillTime: 12s", "concentrated-liquidity-venue, refillTime: 12s",
            ];
            var pushes =
                from venue in venues
                from regime in new[] { "open-market", Proposer, "bribe" }
                from multiple in new[] { 1.02, 0.98 }
                from hold in new[] { "12s", "5m" }
                select (venue, regime, multiple, hold);
            TheoryData<string, string, double, string> data = [];
            pushes.ToList().ForEach(push => data.Add(push.venue, push.regime, push.multiple, push.hold));
            return data;
        }
    }

    [Theory]
    [MemberData(nameof(Pushes))]
    public void The_estimate_is_close_to_the_cost(string venue, string regime, double multiple, string hold)
    {
        var mean = Push(venue, regime, multiple, hold);

        // A low estimate hides nothing, because the attacker then acts and pays the simulated cost.
        Assert.InRange(mean("it.expectedCost") / mean("it.cost"), regime == "bribe" ? 0.3 : 0.5, 1.1);
    }

    /// <summary>
    /// One block at 1.02^150 times the price. With 8M USD a side and a fee of 0.3 % that stays in the reserves, buying
    /// up to that price and selling everything back loses 37,260 USD.
    /// </summary>
    [Fact]
    public void A_proposer_takes_most_of_its_first_fee_back_out_of_the_reserves()
    {
        var mean = Push("constant-product-venue, refillTime: 12s", Proposer, 1.02, "12s");

        Assert.Equal(37_260, mean("it.expectedCost"), tolerance: 1000);
        Assert.Equal(37_260, mean("it.cost"), tolerance: 1000);
    }

    private static Func<string, double> Push(string venue, string regime, double multiple, string hold) =>
        CampaignRun.Means(FormattableString.Invariant($$"""
            version: 1
            campaign: push
            paths: 8
            scenario:
              horizon: 2h
              tick: 12s
              instances:
                eth: {kind: gbm-market, spot: 2000 USD, volatility: 0.01 %/yr}
                pool: {kind: {{venue}}, market: eth, liquidity: 16M USD, fee: 30 bps, arbitrageTiming: next-tick}
                twap: {kind: twap-oracle, venue: pool, window: 30m, cadence: 12s}
              stress:
                - {name: it, at: 10m, attack: twap-manipulation, target: twap, budget: 5B USD, regime: {{regime}},
                   holdTime: {{hold}}, targetMultiple: {{multiple}}, sizing: fixed, rational: false, repeat: false}
            objectives: {cost: {report: it.cost.mean} }
            """));
}
