using ScenarioGrid.Models.Defences;

namespace ScenarioGrid.Models.Tests.Defences;

public class RiskStewardTests
{
    private const double Day = 86_400;

    /// <summary>Index of the depth that a venue reports for a price move of 10 %.</summary>
    private const int TenPercentIndex = 4;

    [Fact]
    public void Caps_follow_the_depth_by_one_step_every_three_days()
    {
        var (steward, harness) = StartSteward();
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
    public void With_governance_the_caps_change_only_after_the_decision_time()
    {
        var (steward, harness) = StartSteward();
        harness.Set(steward.DecisionTime, 5 * Day).Set(steward.Reserve, 40).Step(5);
        Assert.Equal(1, steward.SupplyCaps[0].Span[0]);
        harness.Step();
        Assert.Equal(0.7, steward.SupplyCaps[0].Span[0], 1e-12);
    }

    [Fact]
    public void A_dip_of_less_than_a_step_changes_nothing()
    {
        var (steward, harness) = StartSteward();
        harness.Set(steward.Reserve, 75).Step(30);
        Assert.Equal((1, 0), (Share(steward), steward.Changes.Span[0]));
    }

    [Fact]
    public void Caps_recover_in_steps_up_to_their_initial_value()
    {
        var (steward, harness) = StartSteward();
        harness.Set(steward.Reserve, 1).Step(20);

        // Three cuts of 30 % leave 0.343, and each later step adds 30 %.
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
        var (steward, harness) = StartSteward();
        harness.Set(steward.Spot, 1000).Step();
        Assert.Equal(0.7, Share(steward), 1e-12);
    }

    [Fact]
    public void Depth_is_read_from_the_ten_percent_point_of_a_ladder()
    {
        var (steward, harness) = StartSteward(hasLadder: true);
        harness.Set(steward.Reserve, 1).Step(5);
        Assert.Equal(1, Share(steward));
        harness.Set(steward.Depths, TenPercentIndex, 60).Step(5);
        Assert.Equal(0.7, Share(steward), 1e-12);
    }

    private static double Share(RiskSteward steward) => steward.Share.Span[0];

    /// <summary>Starts a steward that checks a venue with 100 tokens once per day.</summary>
    private static (RiskSteward Steward, Harness Harness) StartSteward(bool hasLadder = false)
    {
        var steward = new RiskSteward(new());
        var harness = new Harness(steward, seconds: Day);
        harness.Set(steward.Spot, 2000).Set(steward.Reserve, 100).Set(steward.HasLadder, hasLadder ? 1 : 0)
            .Set(steward.Depths, TenPercentIndex, 100).Start();
        return (steward, harness);
    }
}
