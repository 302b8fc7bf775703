using ScenarioGrid.Models.Formulas.Security;

namespace ScenarioGrid.Models.Tests.Formulas.Security;

public class PushSizesTests
{
    [Fact]
    public void The_multiples_cover_small_and_large_pushes_in_both_directions_without_a_gap()
    {
        var upward = PushSizes.Get(isUpward: true).ToArray();

        Assert.Equal(1.002, upward[0], 1e-12);
        Assert.InRange(upward[^1], 19, 21);
        Assert.All(upward.Zip(upward.Skip(1)), pair => Assert.InRange((pair.Second - 1) / (pair.First - 1), 1, 1.071));
        Assert.Equal(upward.Select(multiple => 1 / multiple), PushSizes.Get(isUpward: false).ToArray());
    }

    [Theory]
    [InlineData(30, true, true, 3)]
    [InlineData(15, true, true, 2)]
    [InlineData(30, false, true, 2)]
    [InlineData(30, true, false, 2)]
    public void Only_a_feasible_and_more_profitable_push_replaces_another(
        double gain, bool isReachable, bool isAffordable, double expectedMultiple)
    {
        var known = new PushEstimate(Multiple: 2, SpotMultiple: 2, Cost: 10, Gain: 20, ToMask(true), ToMask(true));
        var other = new PushEstimate(
            Multiple: 3, SpotMultiple: 3, Cost: 10, gain, ToMask(isReachable), ToMask(isAffordable));

        Assert.True(Vec.Equal(known.OrMoreProfitable(other).Multiple, expectedMultiple).Any);
    }

    private static Mask ToMask(bool value) => new Vec(value ? 1 : 0) > 0;
}
