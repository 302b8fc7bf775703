using ScenarioGrid.Models.Defences;
using ScenarioGrid.Models.Tests.Kernel;

namespace ScenarioGrid.Models.Tests.Defences;

public class RiskStewardTests
{
    private const double Day = 86_400;

    [Fact]
    public void Caps_follow_the_depth_by_one_step_in_three_days()
    {
        var (steward, harness) = Watch();
        harness.Set(steward.Reserve, 40).Step();
        Assert.Equal(0.7, Share(steward), 1e-12);
        harness.Step(2);
        Assert.Equal(0.7, Share(steward), 1e-12);
        harness.Step();
        Assert.Equal(0.49, Share(steward), 1e-12);
        harness.Step(30);
        Assert.Equal(0.49, Share(steward), 1e-12);
        Assert.Equal(Share(steward), steward.SupplyCaps[1].Span[0]);
        Assert.Equal(Share(steward), steward.BorrowCaps[0].Span[0]);
    }

    [Fact]
    public void A_vote_changes_them_only_after_its_timelock()
    {
        var (steward, harness) = Watch();
        harness.Set(steward.DecisionTime, 5 * Day).Set(steward.Reserve, 40).Step(5);
        Assert.Equal(1, steward.SupplyCaps[0].Span[0]);
        harness.Step();
        Assert.Equal(0.7, steward.SupplyCaps[0].Span[0], 1e-12);
    }

    [Fact]
    public void A_dip_of_less_than_a_step_changes_nothing()
    {
        var (steward, harness) = Watch();
        harness.Set(steward.Reserve, 75).Step(30);
        Assert.Equal((1, 0), (Share(steward), steward.Changes.Span[0]));
    }

    [Fact]
    public void Caps_return_in_steps_and_stop_where_they_were()
    {
        var (steward, harness) = Watch();
        harness.Set(steward.Reserve, 1).Step(20);
        Assert.Equal(0.343, Share(steward), 1e-12);
        harness.Set(steward.Reserve, 500);
        double[] expected = [0.4459, 0.57967, 0.753571, 0.9796423, 1, 1];
        foreach (var share in expected)
        {
            harness.Step(3);
            Assert.Equal(share, Share(steward), 1e-12);
        }
    }

    [Fact]
    public void A_cheaper_token_supports_less_debt()
    {
        var (steward, harness) = Watch();
        harness.Set(steward.Spot, 1000).Step();
        Assert.Equal(0.7, Share(steward), 1e-12);
    }

    [Fact]
    public void A_ladder_is_read_at_ten_percent()
    {
        var (steward, harness) = Watch(curve: 1);
        harness.Set(steward.Reserve, 1).Step(5);
        Assert.Equal(1, Share(steward));
        harness.Set(steward.Depths, 4, 60).Step(5);
        Assert.Equal(0.7, Share(steward), 1e-12);
    }

    private static double Share(RiskSteward steward) => steward.Share.Span[0];

    /// <summary>A venue of 100 tokens, watched once a day.</summary>
    private static (RiskSteward Steward, Harness Harness) Watch(double curve = 0)
    {
        var steward = new RiskSteward(new());
        var harness = new Harness(steward, seconds: Day);
        harness.Set(steward.Spot, 2000).Set(steward.Reserve, 100).Set(steward.Curve, curve)
            .Set(steward.Depths, 4, 100).Start();
        return (steward, harness);
    }
}
