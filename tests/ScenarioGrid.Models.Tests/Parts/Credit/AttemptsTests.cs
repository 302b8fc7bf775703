using ScenarioGrid.Models.Parts.Credit;

namespace ScenarioGrid.Models.Tests.Parts.Credit;

public class AttemptsTests
{
    [Theory]
    [InlineData(0.6, 1)]
    [InlineData(0.02, 5)]
    [InlineData(0.4, 25)]
    [InlineData(1, 25)]
    public void The_number_of_rounds_has_the_moments_of_the_binomial_distribution(double perBlock, int blocks)
    {
        const int Points = 10_000;
        var attempts = Create(perBlock, blocks);

        var rounds = Enumerable.Range(0, Points).Select(k => attempts.DrawRounds((k + 0.5) / Points)[0]).ToList();

        var mean = blocks * perBlock;
        Assert.Equal(Math.Pow(1 - perBlock, blocks), rounds.Count(count => count == 0) / (double)Points, 1e-3);
        Assert.Equal(mean, rounds.Average(), 0.02 * mean);
        Assert.Equal(mean * (1 - perBlock), rounds.Average(count => (count - mean) * (count - mean)), 0.05 * mean);
        Assert.InRange(rounds.Max(), 1, blocks);
    }

    [Theory]
    [InlineData(0.02, 0.6, 25)]
    [InlineData(0.5, 0.01, 10)]
    [InlineData(0.3, 0.6, 1)]
    [InlineData(0.3, 0, 4)]
    public void The_probability_of_winning_a_race_is_the_sum_over_the_blocks(double own, double rival, int blocks)
    {
        var expected = Enumerable.Range(0, blocks).Sum(block => own * Math.Pow((1 - own) * (1 - rival), block));

        Assert.Equal(expected, Create(own, blocks).GetProbabilityBefore(Create(rival, blocks))[0], 1e-12);
    }

    [Theory]
    [InlineData(0.1)]
    [InlineData(0.9)]
    public void A_part_of_a_tick_has_the_attempts_of_its_blocks(double perBlock)
    {
        var part = Create(perBlock, blocks: 300).Divide(100);

        Assert.Equal(1 - Math.Pow(1 - perBlock, 3), part.Probability[0], 1e-3);
        Assert.Equal(3 * perBlock, part.MeanRounds[0], 1e-12);
    }

    private static Attempts Create(double perBlock, int blocks) =>
        new(perBlock, 1 - Math.Pow(1 - perBlock, blocks), blocks * perBlock);
}
