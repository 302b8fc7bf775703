using ScenarioGrid.Engine.Campaigns;
using ScenarioGrid.Engine.Loading;
using ScenarioGrid.Models;

namespace ScenarioGrid.Tests.Engine.Campaigns;

public class CampaignInputsTests
{
    private static readonly CampaignInputs Inputs = new(TestCampaigns.Parse("""
        version: 1
        campaign: origins
        paths: 8
        scenario:
          horizon: 1h
          tick: 1m
          instances:
            eth: {kind: gbm-market, drift: 0 /yr}
            pool: {kind: constant-product-venue, market: eth}
            feed: {kind: push-feed, market: eth}
            spare: {kind: push-feed, market: eth}
            lending: {kind: cdp-lending, oracle: feed, router: pool, policy: top-up}
          stress:
            - {name: crash, shock: price-jump, market: eth, size: -10 %, fall: 40m}
            - {name: floor, crisis: oracle-floor-2022, luna: eth, venues: pool}
        sweep:
          lending.liquidationThreshold: [70 %, 80 %]
          lending.oracle: [feed, spare]
          lending.oracle.latency: [10s, 20s]
        presets:
          generous: {lending.liquidationBonus: 8 %}
        objectives: {loss: minimise lending.badDebt.mean}
        """));

    [Theory]
    [InlineData("eth", "drift", InputOrigin.File)]
    [InlineData("crash", "size", InputOrigin.File)]
    [InlineData("lending", "liquidationThreshold", InputOrigin.File)]
    [InlineData("lending", "bookThreshold", InputOrigin.File)]
    [InlineData("lending", "liquidationBonus", InputOrigin.File)]
    [InlineData("feed", "latency", InputOrigin.File)]
    [InlineData("spare", "latency", InputOrigin.File)]
    [InlineData("eth", "volatility", InputOrigin.SourcedDefault)]
    [InlineData("lending", "closeFactor", InputOrigin.SourcedDefault)]
    [InlineData("floor-price-jump", "size", InputOrigin.SourcedDefault)]
    [InlineData("floor-liquidity-flight", "fraction", InputOrigin.AssumedDefault)]
    [InlineData("lending", "ratioDecay", InputOrigin.AssumedDefault)]
    [InlineData("crash", "recovery", InputOrigin.AssumedDefault)]
    public void An_input_has_the_origin_of_its_value(string owner, string parameter, InputOrigin origin)
    {
        var input = Inputs.Find(owner, parameter)!;
        Assert.Equal(origin, input.Origin);
        Assert.Equal(origin == InputOrigin.SourcedDefault, input.Source is not null);
    }

    [Fact]
    public void A_numerical_setting_at_its_default_is_not_an_input() => Assert.Null(Inputs.Find("lending", "cohorts"));

    [Fact]
    public void A_book_of_positions_supplies_some_inputs_and_replaces_others()
    {
        var file = ExampleFiles.Paths["multi-asset-lending"];
        var inputs = new CampaignInputs(CampaignLoader.Load(file, BuiltInComponents.Catalog));
        Assert.Equal(InputOrigin.Data, inputs.Find("lending", "debt")!.Origin);
        Assert.Equal(InputOrigin.Data, inputs.Find("lending", "assets.wstETH.liquidationBonus")!.Origin);
        Assert.Null(inputs.Find("lending", "ratioDecay"));
    }
}
