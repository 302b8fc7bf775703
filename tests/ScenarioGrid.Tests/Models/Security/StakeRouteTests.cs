using static ScenarioGrid.Tests.Models.Security.RouteScenario;

namespace ScenarioGrid.Tests.Models.Security;

/// <summary>The routes against validators and restaked services, compared with simulations.</summary>
public class StakeRouteTests
{
    private const string Attack = "attack: validator-bribery, target: stake";

    [Theory]
    [InlineData("bribed validators", "bribed", null)]
    [InlineData("bribed validators", "bribed", Attack + ", margin: 50 %")]
    [InlineData("bought stake", "bought", null)]
    [InlineData("bought stake", "bought", Attack + ", venue: pool, maxWait: 0s, fixed: [maxWait]")]
    public void Stake_takes_the_stated_amount_with_just_over_the_capital_and_nothing_with_less(
        string name, string source, string? staged)
    {
        var system = Create("value: 1M USD");
        var route = system.GetRoute("stake", name, staged);

        var attack = $"{staged ?? Attack}, source: {source}, budget: ";
        var above = system.Simulate(attack + Dollars(1.01 * route.Capital));
        var below = system.Simulate(attack + Dollars(0.99 * route.Capital));

        Assert.Equal(501e6, above("stake.stolen"));
        AssertClose(above("stake.stolen"), route.Takes, 1e-9);
        AssertClose(above("thief.expectedCost"), route.Cost, 0.001);
        Assert.Equal(0, below("stake.stolen"));
        Assert.Null(route.AnnualRate);
    }

    /// <summary>Ten operators restake 1M USD each. Each pair of neighbours controls two of the five services.</summary>
    [Fact]
    public void The_cheapest_coalition_has_the_buffer_of_the_simulation()
    {
        var system = Create("value: 4M USD");

        var cheapest = system.GetRoute("services", "cheapest coalition");
        var all = system.GetRoute("services", "coalition against all services");

        AssertClose(2e6, cheapest.Capital, 1e-9);
        AssertClose(1.6e6, cheapest.Takes, 1e-9);
        AssertClose(5e6, all.Capital, 1e-9);
        AssertClose(4e6, all.Takes, 1e-9);
        AssertClose(1 + system.Simulate()("services.buffer"), cheapest.Cost / cheapest.Takes, 0.01);
    }

    /// <summary>
    /// Coalitions attack in the simulation only after a fault. The path has one tick and so one fault, after which
    /// half of the remaining stake is still five operators.
    /// </summary>
    [Theory]
    [InlineData(1.01, true)]
    [InlineData(0.99, false)]
    public void A_coalition_attacks_only_if_the_value_exceeds_its_capital(double valuePerCapital, bool attacks)
    {
        const string Network = "services: 1, operatorsPerService: 10, operatorFaults: 1000 /yr";
        var capital = Assert.Single(Create(Network).GetRoutes("services")).Capital;
        var system = Create($"{Network}, value: {Dollars(valuePerCapital * capital)}");

        var stolen = (system with { Horizon = "12h", Tick = "12h" }).Simulate()("services.stolen");

        AssertClose(stolen, attacks ? system.GetRoutes("services")[0].Takes : 0, 1e-9);
    }

    private static RouteScenario Create(string network) => new(
        "4d",
        "1h",
        "token: {kind: gbm-market, spot: 100 USD, volatility: 1 %/yr}",
        "pool: {kind: constant-product-venue, market: token, liquidity: 400M USD, liquiditySpeed: 0 /yr}",
        "stake: {kind: validator-stake, market: token, restaking: services, initialStake: 1M tokens, "
            + "securedValue: 500M USD, faultRate: 0 /yr, attackRate: 0 /yr}",
        $"services: {{kind: restaking-network, stake: stake, {network}}}");
}
