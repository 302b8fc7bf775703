namespace ScenarioGrid.Models.Tests.References;

/// <summary>
/// The reference cases, identified by their ids, are in src/ScenarioGrid.Models/References/oracles.txt.
/// </summary>
public class SuccessRunsTests
{
    [Fact]
    public void The_run_probability_and_mean_time_match_the_reference_values()
    {
        double Run(double share, int length) => SuccessRuns.Probability(share, length, 32);
        ReferenceCases.Check(
            "T15", Run(0.1, 2), Run(0.1, 3), Run(0.1, 5), SuccessRuns.MeanTrials(0.1, 2));
        ReferenceCases.Check(
            "T16", Run(0.3, 2), Run(0.3, 3), SuccessRuns.MeanTrials(0.3, 2), SuccessRuns.MeanTrials(0.3, 3));
    }

    [Fact]
    [Trait("Length", "Long")]
    public void The_mean_time_is_the_sum_of_the_survival_probabilities() =>
        Gen.Select(Gen.Double[0.2, 0.8], Gen.Int[1, 3]).Sample((share, length) =>
        {
            var mean = Enumerable.Range(0, 5000).Sum(n => 1 - SuccessRuns.Probability(share, length, n));
            Assert.Equal(SuccessRuns.MeanTrials(share, length), mean, 1e-5);
        }, iter: 5);
}
