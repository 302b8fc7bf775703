using ScenarioGrid.Engine.Statistics;
using ScenarioGrid.Kernel.Numerics;
using Xunit.Abstractions;

namespace ScenarioGrid.Tests.Engine.Statistics;

public sealed class TailMeanTests(ITestOutputHelper output)
{
    private const double Exposure = 60e6;
    private const int PopulationSize = 100_000;

    /// <remarks>The upper Poisson limits at 97.5 % are from Garwood (Biometrika 28, 1936).</remarks>
    [Theory]
    [InlineData(0, 3.689)]
    [InlineData(1, 5.572)]
    [InlineData(10, 18.39)]
    public void Total_losses_have_the_Poisson_bound_in_single_and_repeated_tests(int losses, double count)
    {
        var values = new double[PopulationSize];
        Array.Fill(values, Exposure, 0, losses);

        var mean = Evaluate("mean", values);
        var repeatedCount = TailMean.WidenForRepeatedTest(mean).High * PopulationSize / Exposure;

        Assert.Equal(count, mean.High * PopulationSize / Exposure, tolerance: 0.002);
        Assert.Equal(100 * mean.High, Evaluate("es99", values).High, tolerance: 0.01);
        Assert.InRange(IncompleteGamma.Lower(losses + 1, repeatedCount), Estimate.RepeatedTestLevel, 0.9995);
        Assert.Equal(new Mean().Evaluate(new Sample(values, 0)), mean with { High = GetPlainBound(values) });
    }

    [Fact]
    public void A_share_that_was_always_full_allows_for_a_path_at_zero()
    {
        var sample = new Sample([.. Enumerable.Repeat(1.0, 100)], 0, 1) { Lowest = new WorstPath(0) };

        Assert.Equal(1 - 0.03689, new Mean().Evaluate(sample).Low, tolerance: 1e-5);
        Assert.Equal(0, new Minimum().Evaluate(sample).Low);
    }

    [Fact]
    public void An_exposure_that_a_path_exceeds_bounds_nothing()
    {
        double[] values = [0, 2 * Exposure];

        Assert.Equal(double.PositiveInfinity, Evaluate("max", values).High);
        Assert.True(Evaluate("mean", values).High > 2 * Exposure);
    }

    /// <remarks>The third distribution resembles the bad debt of a lender in a crash.</remarks>
    [Theory]
    [Trait("Length", "Long")]
    [InlineData(1, 1e6, 0.3, 0)]
    [InlineData(0.05, 1e6, 1.5, 0)]
    [InlineData(0.0042, 3e5, 1, 0)]
    [InlineData(0.002, 1e6, 0, 0)]
    [InlineData(1, 1e4, 0.3, 0.002)]
    public void A_limit_that_is_just_breached_passes_on_at_most_4_percent_of_the_seeds(
        double lossShare, double median, double sigma, double totalLossShare)
    {
        const int Seeds = 400;
        var population = new double[PopulationSize];
        var losses = (int)(lossShare * PopulationSize);
        for (var i = 0; i < losses; i++)
        {
            population[i] = Math.Min(Exposure, median * Math.Exp(sigma * Gaussian.Inverse((i + 0.5) / losses)));
        }

        Array.Fill(population, Exposure, 0, (int)(totalLossShare * PopulationSize));
        string[] names = ["mean", "es95", "es99", "p99", "prob", "max"];
        var limits = names.ToDictionary(name => name, name => Evaluate(name, population).Value);
        var passes = names.ToDictionary(name => name, _ => 0);
        var stages = new SequentialTest([384, 768, 1536, 3072], Limits: []);
        for (var seed = 0; seed < Seeds; seed++)
        {
            var values = new Random(seed).GetItems(population, 3072);
            Sample[] tests = [.. Enumerable.Range(0, 4).Select(doubling => CreateSample(values[..(384 << doubling)]))];
            foreach (var name in names)
            {
                var statistic = StatisticCatalog.Find(name)!;
                var repeated = tests.Skip(1).Select(test => statistic.WidenForLaterStage(
                    statistic.Evaluate(test), test, stages.GetCompletedStages(values.AsSpan(0, test.Paths)),
                    limits[name]));
                passes[name] += repeated.Append(statistic.Evaluate(tests[0])).Any(e => e.High < limits[name]) ? 1 : 0;
            }
        }

        output.WriteLine($"False passes in {Seeds} seeds: {string.Join(' ', passes)}");
        Assert.All(passes, count => Assert.InRange(count.Value, 0, 0.04 * Seeds));
    }

    private static double GetPlainBound(double[] values) => new Mean().Evaluate(new Sample(values, 0)).High;

    private static Sample CreateSample(double[] values) => new(values, 0) { Highest = new WorstPath(Exposure) };

    private static Estimate Evaluate(string statistic, double[] values) =>
        StatisticCatalog.Find(statistic)!.Evaluate(CreateSample(values));
}
