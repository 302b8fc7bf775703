using ScenarioGrid.Models.Formulas.Probability;

namespace ScenarioGrid.Models.Tests.Formulas.Probability;

public class OwnRunsTests
{
    /// <summary>A run of at least k blocks begins at a given slot with probability share^k.</summary>
    [Theory]
    [InlineData(0.1, 1)]
    [InlineData(0.3, 3)]
    [InlineData(0.9, 12)]
    public void A_run_begins_with_the_power_of_the_share(double share, int length)
    {
        var chance = Math.Pow(share, length);
        Vec none = 0;
        Assert.True(OwnRuns.Begin(share, length, 1, chance * 0.999, ref none).All);
        Assert.True(OwnRuns.Begin(share, length, 1, chance * 1.001, ref none).None);
    }

    [Fact]
    public void Blocks_of_a_run_that_was_too_short_are_passed_over()
    {
        // A uniform of 0.3 says that at least one block in a row is his (0.5), but not two (0.25).
        Vec passedOver = 0;
        Assert.True(OwnRuns.Begin(0.5, 2, 1, 0.3, ref passedOver).None);
        Assert.Equal(1, passedOver[0]);
        Assert.True(OwnRuns.Begin(0.5, 2, 1, 1e-9, ref passedOver).None);
        Assert.Equal(0, passedOver[0]);
    }

    [Fact]
    public void Who_has_all_blocks_always_begins_and_who_has_none_never()
    {
        Vec none = 0;
        Assert.True(OwnRuns.Begin(1, 100, 5, 0.999, ref none).All);
        Assert.True(OwnRuns.Begin(0, 1, 5, 1e-9, ref none).None);
    }
}
