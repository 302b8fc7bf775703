using ScenarioGrid.Analysis.Pareto;
using ScenarioGrid.Engine.Statistics;
using static ScenarioGrid.Analysis.Pareto.Direction;

namespace ScenarioGrid.Tests.Analysis.Pareto;

public class FrontierProbabilityTests
{
    [Fact]
    public void With_one_objective_the_result_is_the_probability_of_being_the_minimum()
    {
        // The difference of the two estimates has mean 1 and variance 2. It is positive with probability 0.760250.
        var shares = FrontierProbability.Compute([[Normal(0, 1)], [Normal(1, 1)]], [Minimise], draws: 20_000, seed: 1);
        Assert.Equal(0.760250, shares[0], 0.01);
        Assert.Equal(1, shares[0] + shares[1], 1e-12);
    }

    [Fact]
    public void Without_sampling_error_every_probability_is_0_or_1() =>
        Assert.Equal([1, 0, 1], FrontierProbability.Compute(
            [[Normal(0, 0), Normal(1, 0)], [Normal(1, 0), Normal(1, 0)], [Normal(1, 0), Normal(0, 0)]],
            [Minimise, Minimise], draws: 50, seed: 1));

    [Fact]
    public void The_seed_determines_the_result()
    {
        Estimate[][] cells = [.. Enumerable.Range(0, 12).Select(i => new[] { Normal(i, 3), Normal(12 - i % 5, 3) })];
        var first = FrontierProbability.Compute(cells, [Minimise, Minimise], 200, seed: 1);
        Assert.Equal(first, FrontierProbability.Compute(cells, [Minimise, Minimise], 200, seed: 1));
        Assert.NotEqual(first, FrontierProbability.Compute(cells, [Minimise, Minimise], 200, seed: 2));
    }

    private static Estimate Normal(double value, double error) =>
        new(value, value - 2 * error, value + 2 * error, error, 1000);
}
