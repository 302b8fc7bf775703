using ScenarioGrid.Testing;
using ScenarioGrid.Testing.Relations;

namespace ScenarioGrid.Tests.Testing.Relations;

/// <summary>Tests that the relations detect defects, and reject campaigns with which they could not.</summary>
[Trait("Length", "Long")]
public class RelationCheckerTests
{
    private static readonly SmallSystem PlugIn = SmallSystem.Get("plug-in");

    [Theory]
    [InlineData(Relation.EndWithinStress)]
    [InlineData(Relation.EndBeforeLoss)]
    [InlineData(Relation.MoveIntoStressCase)]
    public async Task An_undeclared_delay_violates_a_relation(Relation relation)
    {
        var checker = PlugIn.CreateChecker(
            "scenario.horizon=200d", "guarantee.waitingPeriod=0s", "guarantee.hiddenWait=15M");

        var result = await checker.CheckAsync(relation);

        Assert.Equal(RelationOutcome.Violated, result.Outcome);
        Assert.Contains("kind: deferred-guarantee", result.Details, StringComparison.Ordinal);
    }

    [Theory]
    [InlineData(Relation.ScaleMoney)]
    [InlineData(Relation.Split)]
    public async Task An_amount_without_a_unit_violates_a_relation(Relation relation)
    {
        var result = await PlugIn.CreateChecker("guarantee.hiddenDeductible=50k").CheckAsync(relation);
        Assert.Equal(RelationOutcome.Violated, result.Outcome);
    }

    [Fact]
    public async Task A_control_that_does_not_pass_is_rejected()
    {
        var checker = new RelationChecker(PlugIn.Load(), PlugIn.Load());
        await Assert.ThrowsAsync<ComponentAssertionException>(() => checker.CheckAsync(Relation.Reorder));
    }

    [Fact]
    public async Task A_limit_that_is_not_breached_is_rejected()
    {
        var checker = PlugIn.CreateChecker(PlugIn.ControlSetting);
        await Assert.ThrowsAsync<ComponentAssertionException>(() => checker.CheckAsync(Relation.Reorder));
    }

    [Theory]
    [InlineData("sweep={guarantee.floor: [1000 USD, 1500 USD]}")]
    [InlineData("uncertainties={crash.severity: [1.2]}")]
    [InlineData("limits=[]")]
    public void A_campaign_with_several_cases_or_no_limit_is_rejected(string setting) =>
        Assert.Throws<ArgumentException>(() => PlugIn.CreateChecker(setting));
}
