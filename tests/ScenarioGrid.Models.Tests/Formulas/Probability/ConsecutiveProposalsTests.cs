using ScenarioGrid.Models.Formulas.Probability;

namespace ScenarioGrid.Models.Tests.Formulas.Probability;

public class ConsecutiveProposalsTests
{
    /// <summary>A run of at least k blocks begins at a given slot with probability share^k.</summary>
    [Theory]
    [InlineData(0.1, 1)]
    [InlineData(0.3, 3)]
    [InlineData(0.9, 12)]
    public void A_run_starts_with_the_probability_share_to_the_power_of_its_length(double share, int length)
    {
        var probability = Math.Pow(share, length);
        Vec slotsToSkip = 0;
        Assert.True(ConsecutiveProposals.DrawRunStart(share, length, 1, probability * 0.999, ref slotsToSkip).All);
        Assert.True(ConsecutiveProposals.DrawRunStart(share, length, 1, probability * 1.001, ref slotsToSkip).None);
    }

    [Fact]
    public void The_slots_of_a_run_that_was_too_short_are_skipped()
    {
        // A uniform variate of 0.3 gives the proposer one block (below 0.5) but not two in a row (above 0.25).
        Vec slotsToSkip = 0;
        Assert.True(ConsecutiveProposals.DrawRunStart(share: 0.5, length: 2, slots: 1, u: 0.3, ref slotsToSkip).None);
        Assert.Equal(1, slotsToSkip[0]);
        Assert.True(ConsecutiveProposals.DrawRunStart(share: 0.5, length: 2, slots: 1, u: 1e-9, ref slotsToSkip).None);
        Assert.Equal(0, slotsToSkip[0]);
    }

    [Fact]
    public void A_share_of_1_always_starts_a_run_and_a_share_of_0_never_does()
    {
        Vec slotsToSkip = 0;
        Assert.True(ConsecutiveProposals.DrawRunStart(share: 1, length: 100, slots: 5, u: 0.999, ref slotsToSkip).All);
        Assert.True(ConsecutiveProposals.DrawRunStart(share: 0, length: 1, slots: 5, u: 1e-9, ref slotsToSkip).None);
    }
}
