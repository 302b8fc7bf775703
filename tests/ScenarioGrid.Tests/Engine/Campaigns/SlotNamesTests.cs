using ScenarioGrid.Engine.Diagnostics;
using ScenarioGrid.Engine.Loading;
using ScenarioGrid.Models;

namespace ScenarioGrid.Tests.Engine.Campaigns;

/// <summary>
/// Tests that a reference to a slot, such as <c>vaults.oracle</c>, resolves to exactly one instance in every
/// configuration.
/// </summary>
public class SlotNamesTests
{
    private const string Ambiguous = "router.venues refers to 2 instances; name them directly: pool, deep";

    [Theory]
    [InlineData("stress: [{at: 0h, shock: liquidity-flight, venue: router.venues}]", "venue: " + Ambiguous)]
    [InlineData("stress: [{at: 0h, shock: price-jump, market: router.venues.market}]", "market: " + Ambiguous)]
    [InlineData("stress: [{at: 0h, crisis: black-thursday-2020, venues: [router.venues]}]", "venues: " + Ambiguous)]
    [InlineData("stress: [{at: 0h, crisis: mango-2022, oracle: [twap, deepTwap], lending: vaults, chain: l1}]",
        "oracle: the twap-manipulation of mango-2022 takes one target; add the crisis once for each target")]
    public void A_reference_to_several_instances_is_rejected(string rest, string expected) =>
        Assert.Equal(expected, GetErrors("", "  " + rest));

    [Fact]
    public void Slots_and_measures_reject_a_reference_to_several_instances()
    {
        Assert.Equal("venue: " + Ambiguous, GetErrors("more: {kind: twap-oracle, venue: router.venues}", ""));
        Assert.Equal(Ambiguous, GetErrors("", "limits: [router.venues.tvl.mean > 1 USD]"));
    }

    [Fact]
    public void A_reference_to_a_list_with_one_instance_is_resolved() => Assert.Equal("", GetErrors(
        "one: {kind: optimal-router, venues: [pool]}", "limits: [one.venues.tvl.mean > 1 USD]"));

    [Fact]
    public void A_reference_that_is_unresolved_in_some_configurations_is_rejected() => Assert.Equal(
        "with vaults.oracle = feed: liquidity-flight refers to vaults.oracle.venue, which is not set", GetErrors("",
            "  stress: [{at: 0h, shock: liquidity-flight, venue: vaults.oracle.venue}]\n"
            + "sweep: {vaults.oracle: [twap, feed]}"));

    [Theory]
    [InlineData("more: {kind: optimal-router, venues: [twap.venue, pool]}", "",
        "more.venues names pool twice, as twap.venue and pool; remove one")]
    [InlineData("more: {kind: optimal-router, venues: [twap.venue, deep]}", "sweep: {twap.venue: [pool, deep]}",
        "with twap.venue = deep: more.venues names deep twice, as twap.venue and deep; remove one")]
    [InlineData("", "  stress: [{at: 0h, crisis: black-thursday-2020, venues: [pool, pool]}]",
        "venues names pool twice; remove one")]
    [InlineData("", "  stress: [{at: 0h, crisis: black-thursday-2020, venues: [pool, twap.venue]}]",
        "venues names pool twice; remove one")]
    [InlineData("", "  stress: [{at: 0h, crisis: black-thursday-2020, venues: [deep, twap.venue]}]\n"
        + "sweep: {twap.venue: [pool, deep]}",
        "with twap.venue = deep: deep and twap.venue are both deep, which would be shocked twice")]
    public void An_instance_cannot_be_listed_twice(string instance, string rest, string expected) =>
        Assert.Equal(expected, GetErrors(instance, rest));

    [Theory]
    [InlineData("g: {kind: pause-guard, targets: vaults}", "",
        "a pause-guard needs market or oracle: the name of an instance")]
    [InlineData("g: {kind: pause-guard, market: eth}", "",
        "a pause-guard needs targets or freezes: the name of an instance")]
    [InlineData("g: {kind: pause-guard, oracle: feed, targets: vaults}", "", "")]
    [InlineData("g: {kind: risk-steward, venue: pool}", "",
        "a risk-steward needs lenders: the name of one or more instances")]
    [InlineData("g: {kind: optimal-router, venues: []}", "", "venues is empty; name at least one instance")]
    [InlineData("g: {kind: pause-guard, market: eth, targets: []}", "",
        "targets is empty; name at least one instance, or leave it out")]
    [InlineData("", "  stress: [{crisis: mango-2022, oracle: twap}]",
        "crisis mango-2022 has no effect with these roles alone; also set lending and chain")]
    [InlineData("", "  stress: [{crisis: black-thursday-2020, eth: eth, venues: []}]",
        "venues is empty; name at least one instance, or leave it out")]
    public void Missing_or_empty_required_slots_are_reported(string instance, string rest, string expected) =>
        Assert.Equal(expected, GetErrors(instance, rest));

    /// <summary>The router is unused in the base case, but the lender uses it in one configuration.</summary>
    [Fact]
    public void A_substitute_must_be_compatible_in_every_configuration() => Assert.StartsWith(
        "with vaults.router = router: more cannot replace router: vaults.router: 'more' is a liquidity-",
        GetErrors("more: {kind: liquidity-rebalancer, venues: [pool, deep]}",
            "sweep: {vaults.router: [pool, router]}\nuncertainties: {router: [more]}\n"
            + "limits: [vaults.badDebt.mean < 1 USD]"),
        StringComparison.Ordinal);

    [Theory]
    [InlineData("vaults-oracle: {kind: push-feed, market: eth}",
        "vaults-oracle.lag and vaults.oracle.lag would have the same column name in the results; rename vaults-oracle")]
    [InlineData("price: {kind: constant-product-venue, market: eth}\n    r: {kind: optimal-router, venues: price}\n"
        + "    r-cost: {kind: gbm-market}",
        "r.cost.price and r-cost.price would have the same column name in the results; rename r")]
    public void Measures_with_the_same_column_name_are_rejected(string instances, string expected) =>
        Assert.Equal(
            expected, GetErrors(instances, "limits: [vaults.oracle.lag.mean < 0.1, vaults.oracle.lag.p95 < 1]"));

    /// <summary>Returns the error messages of a campaign, or an empty string if it is valid.</summary>
    internal static string GetErrors(string instance, string rest)
    {
        var problems = new DiagnosticBag();
        CampaignFile.Read($$"""
            version: 1
            campaign: names
            paths: 8
            scenario:
              horizon: 4h
              tick: 10m
              instances:
                eth: {kind: gbm-market}
                pool: {kind: constant-product-venue, market: eth}
                deep: {kind: constant-product-venue, market: eth}
                twap: {kind: twap-oracle, venue: pool}
                deepTwap: {kind: twap-oracle, venue: deep}
                feed: {kind: push-feed, market: eth}
                router: {kind: optimal-router, venues: [pool, deep]}
                vaults: {kind: cdp-lending, oracle: twap, router: pool, policy: top-up}
                l1: {kind: proof-of-stake-chain}
                {{instance}}
            {{rest}}
            """, BuiltInComponents.Catalog, problems);
        return string.Join('\n', problems.Sorted().Select(p => p.Message));
    }
}
