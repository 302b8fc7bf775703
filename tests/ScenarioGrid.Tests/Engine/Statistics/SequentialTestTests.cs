using ScenarioGrid.Engine.Statistics;
using ScenarioGrid.Kernel.Numerics;

namespace ScenarioGrid.Tests.Engine.Statistics;

/// <summary>The operating characteristics are computed exactly, from the verdicts of the reported intervals.</summary>
public sealed class SequentialTestTests
{
    private const int MaxBreaches = 160;

    [Theory]
    [InlineData(0, 384)]
    [InlineData(1, 832)]
    [InlineData(2, 1088)]
    [InlineData(3, 1344)]
    public void Each_breach_of_p99_postpones_the_pass(int breaches, int paths)
    {
        var test = CreateTest(384);

        Assert.Equal(paths, test.Stages.First(stage => Judge(test, "p99", 0.01, stage, breaches) == Verdict.Pass));
        Assert.Equal(Math.Max(paths, 832), test.FindPassingStage(0.01, paths: 384, breaches));
    }

    [Theory]
    [InlineData("p99", 0.01, 384)]
    [InlineData("p99", 0.01, 100)]
    [InlineData("p95", 0.05, 96)]
    [InlineData("p1", 0.01, 384)]
    [InlineData("prob", 0.01, 384)]
    [InlineData("prob", 0.037, 128)]
    public void A_limit_that_is_just_reached_passes_or_fails_in_at_most_2_5_percent_of_runs(
        string statistic, double share, int firstPaths)
    {
        var outcome = Characterise(statistic, share, firstPaths, breachRate: share);

        Assert.InRange(outcome.Pass, 0.023, 0.025);
        Assert.InRange(outcome.Fail, 0.023, 0.025);
    }

    [Theory]
    [InlineData(0.0025, 0.999, 0, 1150)]
    [InlineData(0.02, 0, 0.995, 1150)]
    public void A_limit_with_a_clear_margin_is_decided_on_few_paths(
        double breachRate, double minPass, double minFail, double maxMeanPaths)
    {
        var outcome = Characterise("p99", 0.01, 384, breachRate);

        Assert.InRange(outcome.Pass, minPass, 1.000001);
        Assert.InRange(outcome.Fail, minFail, 1.000001);
        Assert.InRange(outcome.MeanPaths, 384, maxMeanPaths);
    }

    [Fact]
    public void The_next_stage_is_found_without_computing_those_of_a_large_budget()
    {
        var test = new SequentialTest(SequentialTest.CreateStages(512, 100_000_000), Limits: []);

        Assert.InRange(test.FindPassingStage(0.5, paths: 512, breaches: 250)!.Value, 576, 704);
    }

    [Fact]
    public void Paths_without_a_value_are_no_trials()
    {
        double[] values = [.. Enumerable.Range(0, 256).Select(path => path % 4 == 0 ? 0 : double.NaN)];

        Assert.Equal([16, 32, 48, 64], CreateTest(64).GetCompletedStages(values).Select(stage => stage.Trials));
    }

    [Fact]
    public void The_boundary_of_a_large_sample_lies_between_the_ordinary_test_and_five_standard_errors()
    {
        var test = new SequentialTest(SequentialTest.CreateStages(4096, 400_000), Limits: []);

        var boundary = BinomialBoundary.Compute(test.GetCompletedStages(new double[400_000]), 0.5).Last();

        Assert.InRange((200_000 - boundary) / Math.Sqrt(100_000), 1.96, 5);
    }

    private static SequentialTest CreateTest(int firstPaths) =>
        new(SequentialTest.CreateStages(firstPaths, 16 * firstPaths), Limits: []);

    private static Verdict Judge(SequentialTest test, string name, double share, int paths, int breaches)
    {
        var isLower = name == "p1";
        var values = new double[paths];
        var breach = isLower ? -1 : 1;
        Array.Fill(values, breach, 0, breaches);
        var limit = name == "prob" ? share : 0.5 * breach;
        var sample = new Sample(values);
        var statistic = StatisticCatalog.Find(name)!;
        var estimate = statistic.WidenForLaterStage(
            statistic.Evaluate(sample), sample, test.GetCompletedStages(values), limit);
        return LimitVerdict.Evaluate("", estimate, isLower ? Comparison.Greater : Comparison.Less, limit).Verdict;
    }

    /// <summary>Follows the distribution of the number of breaches through all stages.</summary>
    private static Outcome Characterise(string statistic, double share, int firstPaths, double breachRate)
    {
        var test = CreateTest(firstPaths);
        var open = new double[MaxBreaches];
        open[0] = 1;
        var outcome = new Outcome(0, 0, 0);
        var passing = 0;
        var failing = 0;
        foreach (var (earlier, paths) in test.Stages.Prepend(0).Zip(test.Stages))
        {
            var meanPaths = outcome.MeanPaths + (paths - earlier) * open.Sum();
            open = AddPaths(open, paths - earlier, breachRate);
            while (Judge(test, statistic, share, paths, passing) == Verdict.Pass)
            {
                passing++;
            }

            while (Judge(test, statistic, share, paths, failing) != Verdict.Fail)
            {
                failing++;
            }

            var pass = outcome.Pass + open[..passing].Sum();
            outcome = new Outcome(pass, outcome.Fail + open[failing..].Sum(), meanPaths);
            open.AsSpan(..passing).Clear();
            open.AsSpan(failing..).Clear();
        }

        return outcome;
    }

    private static double[] AddPaths(double[] open, int paths, double rate)
    {
        double GetTerm(int k) => BinomialTail.AtLeast(paths, k, rate) - BinomialTail.AtLeast(paths, k + 1, rate);
        double[] terms = [.. Enumerable.Range(0, MaxBreaches).Select(GetTerm)];
        return [.. open.Select((_, total) => Enumerable.Range(0, total + 1).Sum(k => open[k] * terms[total - k]))];
    }

    private sealed record Outcome(double Pass, double Fail, double MeanPaths);
}
