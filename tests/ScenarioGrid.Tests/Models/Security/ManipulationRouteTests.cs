using static ScenarioGrid.Tests.Models.Security.RouteScenario;

namespace ScenarioGrid.Tests.Models.Security;

/// <summary>The routes through averaging oracles, compared with simulations of twap-manipulation.</summary>
public class ManipulationRouteTests
{
    private const string Attack = "attack: twap-manipulation, target: oracle, repeat: false";
    private const string Staged = "false price by thief";
    private const string Pool = "constant-product-venue, liquidity: 1M USD, arbitrageTiming: next-tick";
    private const string Twap = "twap-oracle, window: 5m, cadence: 12s";
    private const string Exchange = "victim: {kind: pool-perpetuals, oracle: oracle, market: token, pool: 20M USD, "
        + "openInterestCap: 10M USD}";

    /// <summary>The cash of <see cref="Lender"/>.</summary>
    private const double Cash = 30e6;

    private const string Lender = "victim: {kind: cdp-lending, oracle: oracle, router: venue, debt: 10M USD, "
        + "initialUtilisation: 25 %, liquidationThreshold: 80 %, policy: passive, cohorts: 8}";

    [Theory]
    [InlineData(Pool, Twap)]
    [InlineData(Pool, Twap + ", mean: median")]
    [InlineData(Pool, "ema-oracle, halfLife: 2m")]
    [InlineData("concentrated-liquidity-venue, liquidity: 200k USD, arbitrageTiming: next-tick", Twap)]
    public void A_loan_takes_the_stated_amount_with_just_over_the_capital_and_nothing_with_less(
        string venue, string oracle)
    {
        const string Pinned = Attack + ", lending: victim, targetMultiple: 2, holdTime: 5m, fixed: all";
        var system = Create(venue, oracle, Lender);
        var route = Assert.Single(system.GetRoutes("oracle", Pinned));

        // The attacker borrows all cash, and the lender loses what the collateral does not cover.
        var collateral = Cash - route.Takes;
        var attack = $"{Pinned}, collateral: {Dollars(collateral)}, budget: ";
        var above = system.Simulate(attack + Dollars(1.01 * (route.Capital - collateral)));
        var below = system.Simulate(attack + Dollars(0.99 * (route.Capital - collateral)));

        AssertClose(above("thief.victimLoss"), route.Takes, 0.02);
        AssertClose(above("thief.cost"), route.Cost, 0.05);
        Assert.Equal(0, below("thief.victimLoss"));
        Assert.Null(route.AnnualRate);
    }

    [Theory]
    [InlineData("1.2")]
    [InlineData("0.8")]
    public void A_position_takes_the_stated_amount_with_just_over_the_capital_and_nothing_with_less(string multiple)
    {
        var attack = $"{Attack}, perpetuals: victim, targetMultiple: {multiple}, holdTime: 5m, fixed: all";
        var system = Create(Pool, Twap, Exchange);
        var route = Assert.Single(system.GetRoutes("oracle", attack));

        var above = system.Simulate($"{attack}, budget: {Dollars(1.01 * route.Capital)}");
        var below = system.Simulate($"{attack}, budget: {Dollars(0.99 * route.Capital)}");

        AssertClose(above("thief.victimLoss"), route.Takes, 0.02);
        Assert.Equal(0, below("thief.victimLoss"));
    }

    [Theory]
    [InlineData(Lender, "lending")]
    [InlineData(Exchange, "perpetuals")]
    public void Without_an_attack_the_route_is_the_round_that_a_rich_attacker_chooses(string victim, string slot)
    {
        var system = Create(Pool, Twap, victim);
        var route = Assert.Single(system.GetRoutes("oracle"));

        var rich = system.Simulate($"{Attack}, {slot}: victim, holdTime: 5m, budget: 1B USD, collateral: 1B USD");

        AssertClose(rich("thief.victimLoss"), route.Takes, 0.02);
        AssertClose(rich("thief.capital"), route.Capital, 0.05);
        AssertClose(rich("thief.cost"), route.Cost, 0.05);
    }

    [Theory]
    [InlineData("order-book-venue", true)]
    [InlineData("hybrid-venue, ammCapital: 0 %", true)]
    [InlineData("concentrated-liquidity-venue, liquidity: 1M USD, arbitrageTiming: next-tick", false)]
    [InlineData("stableswap-venue, liquidity: 100k USD, arbitrageTiming: next-tick", false)]
    [InlineData("weighted-venue, liquidity: 100k USD, arbitrageTiming: next-tick", false)]
    public void A_push_beyond_the_quoted_depth_takes_the_stated_amount(string venue, bool isExtrapolated)
    {
        const string Rich = Attack + ", lending: victim, holdTime: 156s, fixed: [holdTime], collateral: 1B USD";
        var system = Create(venue, Twap, Lender);
        var route = Assert.Single(system.GetRoutes("oracle", Rich));

        var simulated = system.Simulate($"{Rich}, budget: {Dollars(1.01 * route.Capital)}");

        AssertClose(simulated("thief.expectedCost"), route.Cost, 0.02);
        AssertClose(simulated("thief.victimLoss"), route.Takes, 0.02);
        Assert.Equal(isExtrapolated, route.Note!.Contains("extrapolated", StringComparison.Ordinal));
    }

    [Fact]
    public void A_deep_pool_costs_more_than_the_route_takes_and_is_not_attacked()
    {
        var system = Create("constant-product-venue, liquidity: 100M USD, arbitrageTiming: next-tick", Twap, Lender);
        var route = Assert.Single(system.GetRoutes("oracle"));

        var rich = system.Simulate($"{Attack}, lending: victim, holdTime: 5m, budget: 10B USD, collateral: 1B USD");

        Assert.Equal(0, rich("thief.attempted"));
        AssertClose(rich("thief.securityMargin"), route.Cost / route.Takes, 0.01);
    }

    [Fact]
    public void A_weak_attack_in_the_file_does_not_hide_the_route()
    {
        const string Weak = Attack + ", lending: victim, holdTime: 1m, budget: 1 USD, collateral: 1 USD";
        var system = Create(Pool, Twap + ", mean: median", Lender);
        var unstaged = Assert.Single(system.GetRoutes("oracle"));

        Assert.True(unstaged.Takes > unstaged.Cost);
        Assert.Equal(unstaged.Takes, system.GetRoute("oracle", Staged, Weak).Takes);
        Assert.Equal(unstaged.Takes, system.GetRoute("oracle", unstaged.Name, Weak + ", targetMultiple: 0.5").Takes);
        Assert.Null(system.GetRoute("oracle", Staged, Weak + ", fixed: all").Takes);
    }

    [Theory]
    [InlineData(Pool, "victim: {kind: perpetual-margin, oracle: oracle, router: venue}", true)]
    [InlineData("aggregator-venue", Lender, false)]
    public void A_loss_that_the_attack_cannot_estimate_is_unknown(string venue, string reader, bool hasPrice)
    {
        var route = Assert.Single(Create(venue, Twap, reader).GetRoutes("oracle"));

        Assert.Null(route.Takes);
        Assert.Equal(hasPrice, route.Cost is not null);
    }

    [Fact]
    public void An_oracle_that_nobody_reads_takes_nothing() =>
        Assert.True(Create(Pool, Twap, reader: "").GetRoutes("oracle") is [{ Takes: 0, Cost: > 0, IsClosed: true }]);

    private static RouteScenario Create(string venue, string oracle, string reader) => new(
        "15m",
        "12s",
        "token: {kind: gbm-market, spot: 2000 USD, volatility: 1 %/yr, assetClass: major}",
        $"venue: {{kind: {venue}, market: token}}",
        $"oracle: {{kind: {oracle}, venue: venue}}",
        reader);
}
