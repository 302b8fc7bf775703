using ScenarioGrid.Analysis.Evidence;
using ScenarioGrid.Analysis.Refinement;
using ScenarioGrid.Engine.Campaigns;

namespace ScenarioGrid.Tests.Analysis.Refinement;

/// <summary>Tests on a price of 1,000 USD that only a shock moves, so that the break-even fall is known.</summary>
public sealed class BreakEvenStepTests
{
    [Theory]
    [InlineData(600, "", true)]
    [InlineData(350, "", true)]
    [InlineData(800, "", false)]
    [InlineData(600, "uncertainties: {price-jump.severity: [1.2]}", true)]
    [InlineData(600, "uncertainties: {price-jump.severity: [2]}", false)]
    public void The_break_even_fall_takes_the_price_to_its_limit(int limit, string rest, bool holds)
    {
        var found = Find(new StepRig(Create($"eth.price.p50 > {limit} USD", rest)));

        Assert.Equal((holds, true), (found.Holds, found.Values[0].IsFound));
        Assert.Equal(limit / 1000.0 - 1, found.Values[0].Amount!.Value, 0.02);
        Assert.Equal(rest.Length > 0 && !holds, found.StressCase is not null);
    }

    [Fact]
    public void A_quantity_without_effect_ends_at_the_end_of_its_range_after_two_rounds()
    {
        var rig = new StepRig(Create("eth.price.p50 > 600 USD", "sweep: {pool.liquidity: [32M USD]}"));

        Assert.Equal(new BreakEvenValue(StressQuantity.Liquidity, 1.0 / 16, false, 2e6), Find(rig).Values[1]);
        Assert.Equal(2, rig.Requests.Count(request => request.Overrides[0].Owner == "pool"));
    }

    [Fact]
    public void An_error_is_neither_a_breach_nor_a_pass() =>
        Assert.Empty(Find(new StepRig(Create("eth.price.p50 > 600 USD")) { Error = "numeric-fault" }).Values);

    [Fact]
    public void A_tail_that_few_paths_cannot_show_gets_no_value()
    {
        var rig = new StepRig(Create("eth.price.p99.9 < 2000 USD"));

        Assert.Empty(Find(rig).Values);
        Assert.Empty(rig.Requests);
    }

    private static BreakEven Find(StepRig rig) => rig.Apply(new BreakEvenStep()).Evidence.BreakEven!;

    private static Campaign Create(string limit, string rest = "") => TestCampaigns.Parse($$"""
        version: 1
        campaign: break-even
        paths: 64
        scenario:
          horizon: 2h
          instances:
            eth: {kind: gbm-market, spot: 1000 USD, volatility: 0 %/yr, drift: 0 /yr}
            pool: {kind: constant-product-venue, market: eth}
          stress:
            - {at: 1h, shock: price-jump, market: eth, size: -30 %, fall: 0s, recovery: 0s}
        limits: [{{limit}}]
        {{rest}}
        """);
}
