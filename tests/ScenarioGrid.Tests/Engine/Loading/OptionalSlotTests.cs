using ScenarioGrid.Engine.Diagnostics;
using ScenarioGrid.Engine.Loading;
using ScenarioGrid.Models;
using ScenarioGrid.Tests.Engine.Simulation;

namespace ScenarioGrid.Tests.Engine.Loading;

/// <summary>Tests that an omitted slot is either rejected or replaced by a value that the campaign states.</summary>
public class OptionalSlotTests
{
    private const string Fund = "insurance-fund, covered: vaults";
    private const string Guard = "pause-guard, targets: vaults";

    [Theory]
    [InlineData($"{Fund}, tokenShare: 50 %", "market: eth")]
    [InlineData($"{Guard}, oracle: feed, fall: 20 %", "market: eth")]
    [InlineData($"{Guard}, market: eth, deviation: 0.05", "oracle: feed")]
    [InlineData("multisig-bridge, confirmations: 2 blocks", "chain: chain")]
    [InlineData("light-client-bridge, stake: stake, confirmations: 2 blocks", "chain: chain")]
    [InlineData("liquidity-network-bridge, confirmations: 2 blocks", "chain: chain")]
    public void A_parameter_is_accepted_only_with_the_slot_that_it_needs(string instance, string slot)
    {
        Assert.Equal(["CONTRADICTION"], FindErrors(Create(instance)));
        Assert.Empty(FindErrors(Create($"{instance}, {slot}")));
    }

    [Theory]
    [InlineData(Fund)]
    [InlineData($"{Fund}, tokenShare: 0 %")]
    [InlineData($"{Guard}, oracle: feed")]
    [InlineData($"{Guard}, oracle: feed, fall: 100 %")]
    [InlineData($"{Guard}, market: eth, deviation: 10")]
    [InlineData("multisig-bridge")]
    [InlineData("multisig-bridge, confirmations: 100000 blocks")]
    public void A_parameter_that_is_omitted_or_off_needs_no_slot(string instance) =>
        Assert.Empty(FindErrors(Create(instance)));

    [Theory]
    [InlineData("sweep: {it.tokenShare: [0 %, 50 %]}")]
    [InlineData("presets: {proposal: {it.tokenShare: 50 %}}")]
    [InlineData("uncertainties: {it.tokenShare: [50 %]}")]
    public void A_varied_parameter_needs_its_slot(string section) =>
        Assert.Equal(["CONTRADICTION"], FindErrors(Create(Fund) + section));

    [Theory]
    [InlineData("proof-of-work-chain")]
    [InlineData("proof-of-stake-chain")]
    [InlineData("sharded-chain")]
    public void A_chain_has_either_a_market_or_a_constant_price(string kind)
    {
        Assert.Equal(["CONTRADICTION"], FindErrors(Create($"{kind}, market: eth, nativePrice: 20 USD")));
        Assert.Empty(FindErrors(Create($"{kind}, market: eth")));
        Assert.Empty(FindErrors(Create($"{kind}, nativePrice: 20 USD")));
    }

    [Theory]
    [InlineData("proof-of-work-chain", 60_000)]
    [InlineData("proof-of-stake-chain", 2000)]
    [InlineData("sharded-chain", 2000)]
    public void Gas_costs_are_proportional_to_the_constant_price(string kind, int defaultPrice)
    {
        static double GetCost(string chain) => CampaignRun.Means(
            Create("validity-rollup, chain: other, prover: prover", $"other: {{kind: {chain}}}"))("it.batchCost");

        var usual = GetCost(kind);

        Assert.True(usual > 0);
        Assert.Equal(usual, GetCost($"{kind}, nativePrice: {defaultPrice} USD"));
        Assert.Equal(0.1, GetCost($"{kind}, nativePrice: {defaultPrice / 10} USD") / usual, 1e-12);
    }

    [Fact]
    public void A_rollup_pays_the_blob_fee_of_its_parent_unless_it_names_a_data_layer()
    {
        const string Busy = "busy: {kind: proof-of-stake-chain, blobDemand: 5}";
        static double GetCost(string slots) =>
            CampaignRun.Means(Create($"optimistic-rollup, {slots}", Busy))("it.batchCost");

        var onParent = GetCost("chain: busy");

        Assert.Equal(GetCost("chain: busy, dataLayer: busy"), onParent);
        Assert.True(onParent > 2 * GetCost("chain: busy, dataLayer: chain"));
    }

    [Fact]
    public void Vote_buying_needs_the_market_of_the_token()
    {
        const string Attack = "  stress:\n    - {at: 10m, attack: vote-buying, governance: it, venue: pool";
        var system = Create("token-governance");

        Assert.Equal(["MISSING_KEY"], FindErrors(system + Attack + "}"));
        Assert.Empty(FindErrors(system + Attack + ", market: eth}"));
    }

    private static string Create(string instance, string other = "") => $$"""
        version: 1
        campaign: optional-slots
        paths: 16
        scenario:
          horizon: 1h
          tick: 5m
          instances:
            eth: {kind: gbm-market}
            chain: {kind: proof-of-stake-chain}
            stake: {kind: validator-stake, market: eth, securedValue: 1B USD}
            prover: {kind: prover-fleet, chain: chain}
            feed: {kind: push-feed, market: eth}
            pool: {kind: constant-product-venue, market: eth}
            vaults: {kind: cdp-lending, oracle: feed, router: pool, policy: top-up}
            it: {kind: {{instance}}}
            {{other}}

        """;

    private static string[] FindErrors(string text)
    {
        var problems = new DiagnosticBag();
        CampaignFile.Read(text, BuiltInComponents.Catalog, problems);
        return [.. problems.Sorted().Select(error => error.Code)];
    }
}
