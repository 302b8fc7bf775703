using ScenarioGrid.Analysis.Pareto;
using ScenarioGrid.Engine.Campaigns;
using ScenarioGrid.Engine.Cases;
using ScenarioGrid.Models;

namespace ScenarioGrid.Tests.Engine.Loading;

/// <summary>Ether halves while its oracles are stopped. Whatever holds ether loses, whichever name gives its price.
/// </summary>
public sealed class MarketSlotTests
{
    private const string Token = "{kind: peg-market, underlying: PRICE, spot: 2000 USD, par: 2000 USD}";

    [Theory]
    [InlineData(Token, "price", "feed")]
    [InlineData(Token, "price", "twap")]
    [InlineData(Token, "price", "median")]
    [InlineData("{kind: principal-token-market, underlying: PRICE}", "price", "feed")]
    [InlineData("{kind: insurance-fund, market: PRICE, capital: 1M USD, tokenShare: 100 %, covered: [lender]}",
        "funds", "feed")]
    public void An_oracle_in_the_slot_of_a_market_hides_no_fall(string holder, string measure, string oracle)
    {
        var calm = Measure(Load(holder.Replace("PRICE", "eth"), measure, fall: 0));
        var byMarket = Measure(Load(holder.Replace("PRICE", "eth"), measure));

        var byOracle = Measure(Load(holder.Replace("PRICE", oracle), measure));

        Assert.InRange(byMarket / calm, 0, 0.55);
        Assert.Equal(byMarket, byOracle);
    }

    [Fact]
    public void A_swept_oracle_stands_for_its_market_too()
    {
        var campaign = Load(Token.Replace("PRICE", "eth"), "price", more: "sweep: {holder.underlying: [feed, eth]}");

        Assert.Equal(1000, Measure(campaign, campaign.Sweep.Axes[0].Value(0)), tolerance: 20);
    }

    [Fact]
    public void An_oracle_that_reads_an_oracle_keeps_its_stale_price()
    {
        var campaign = Load("{kind: exchange-rate-oracle, market: eth, underlying: feed}", "price");

        Assert.Equal(2000, Measure(campaign), tolerance: 20);
    }

    [Fact]
    public void Every_slot_that_quotes_or_owes_in_a_token_takes_its_market()
    {
        var slots = BuiltInComponents.Catalog.Components.Values
            .SelectMany(kind => kind.Slots.Where(slot => slot.Name is "quoteMarket" or "borrowed")
                .Select(slot => (Kind: kind, slot.Name))).ToList();

        Assert.NotEmpty(slots);
        Assert.All(slots, slot => Assert.True(slot.Kind.IsMarketSlot(slot.Name), $"{slot.Kind.Name}.{slot.Name}"));
    }

    private static double Measure(Campaign campaign, params double[] settings) =>
        CaseSimulator.Run(campaign, new CaseRequest(settings, 8)).GetBaseCriteria(campaign)[0].Value;

    private static Campaign Load(string holder, string measure, int fall = 50, string more = "") =>
        TestCampaigns.Parse($$"""
        version: 1
        campaign: market-slots
        paths: 8
        scenario:
          horizon: 1h
          tick: 5m
          instances:
            eth: {kind: gbm-market, spot: 2000 USD, volatility: 1 %/yr}
            pool: {kind: constant-product-venue, market: eth}
            feed: {kind: push-feed, market: eth}
            twap: {kind: twap-oracle, venue: pool, window: 1d}
            median: {kind: composite-oracle, sources: [feed, twap]}
            lender: {kind: cdp-lending, oracle: feed, router: pool, debt: 1k USD}
            holder: {{holder}}
          stress:
            - {at: 0s, shock: pause, target: feed, for: 1h}
            - {at: 10m, shock: price-jump, market: eth, size: -{{fall}} %}
        objectives: {value: maximise holder.{{measure}}.mean}
        {{more}}
        """);
}
