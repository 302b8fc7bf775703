using static ScenarioGrid.Tests.Models.Security.RouteScenario;

namespace ScenarioGrid.Tests.Models.Security;

/// <summary>The routes against token governance, compared with simulations of vote-buying.</summary>
public class VoteRouteTests
{
    private const string Attack = "attack: vote-buying, governance: dao, market: token, venue: pool";

    [Theory]
    [InlineData("bought", "")]
    [InlineData("bought", ", maxWait: 0s, fixed: [maxWait]")]
    [InlineData("bribed", "")]
    [InlineData("bribed", ", bribe: 20 %")]
    public void Votes_take_the_stated_amount_with_just_over_the_capital_and_nothing_with_less(
        string source, string settings)
    {
        var system = Create("votingDelay: 1d");
        var route = system.GetRoute("dao", $"{source} votes", Attack + settings);

        var attack = $"{Attack}{settings}, source: {source}, budget: ";
        var above = system.Simulate(attack + Dollars(1.01 * route.Capital));
        var below = system.Simulate(attack + Dollars(0.99 * route.Capital));

        Assert.Equal(90e6, above("dao.stolen"), tolerance: 1.0);
        AssertClose(above("dao.stolen"), route.Takes, 1e-9);
        AssertClose(above("thief.expectedCost"), route.Cost, 0.02);
        Assert.Equal(0, below("dao.stolen"));
        Assert.Null(route.AnnualRate);
    }

    [Fact]
    public void Borrowed_votes_need_no_capital_and_are_a_route_only_without_a_voting_delay()
    {
        const string Borrow = Attack + ", source: borrowed, budget: 0 USD";
        var immediate = Create("votingDelay: 0s");
        var delayed = Create("votingDelay: 1d");

        var route = immediate.GetRoute("dao", "borrowed votes");
        var simulated = immediate.Simulate(Borrow);

        Assert.Equal(0, route.Capital);
        AssertClose(600_000 * 50 * 0.0005, route.Cost, 1e-9);
        AssertClose(simulated("dao.stolen"), route.Takes, 1e-9);
        Assert.DoesNotContain(delayed.GetRoutes("dao"), other => other.Name == route.Name);
        Assert.Equal(0, delayed.Simulate(Borrow)("dao.stolen"));
    }

    [Fact]
    public void Votes_have_the_same_price_without_an_attack_as_with_a_default_one()
    {
        var system = Create("votingDelay: 0s");
        var staged = system.GetRoutes("dao", Attack).Select(route => (route.Needs, route.Capital, route.Cost));
        Assert.Equal(staged, system.GetRoutes("dao").Select(route => (route.Needs, route.Capital, route.Cost)));
    }

    [Theory]
    [InlineData("other: {kind: gbm-market}", null)]
    [InlineData("feed: {kind: push-feed, market: token}", null)]
    [InlineData("", Attack + ", maxWait: 0s, fixed: all")]
    public void The_price_is_unknown_if_the_token_is_in_doubt_or_cannot_be_bought(string instance, string? attack)
    {
        var route = Create("quorum: 5M tokens", instance).GetRoute("dao", "bought votes", attack);

        Assert.True(route is { Capital: null, Cost: null, IsEconomic: true, Takes: > 0, Note: not null }, $"{route}");
    }

    private static RouteScenario Create(string settings, string instance = "") => new(
        "10d",
        "1h",
        "token: {kind: gbm-market, spot: 50 USD, volatility: 1 %/yr}",
        "pool: {kind: constant-product-venue, market: token, liquidity: 200M USD, liquiditySpeed: 0 /yr}",
        "dao: {kind: token-governance, treasury: 100M USD, honestVotes: 600k tokens, turnoutSpread: 0, timelock: 1d, "
            + $"exitLimit: 10M USD/d, {settings}}}",
        instance);
}
