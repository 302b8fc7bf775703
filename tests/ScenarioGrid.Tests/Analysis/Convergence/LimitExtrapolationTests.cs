using ScenarioGrid.Analysis.Convergence;
using ScenarioGrid.Engine.Campaigns;
using ScenarioGrid.Engine.Statistics;

namespace ScenarioGrid.Tests.Analysis.Convergence;

/// <summary>Tests the verdict on a finer grid with generated losses, whose true statistics are known.</summary>
public class LimitExtrapolationTests
{
    private const int Trials = 100;
    private const int RunPaths = 1024;

    [Theory]
    [InlineData("mean")]
    [InlineData("p95")]
    [InlineData("p99")]
    [InlineData("es99")]
    [InlineData("sd")]
    public void Independent_noise_rarely_changes_a_verdict(string statistic)
    {
        var changes = CountChangedPasses(statistic, headroom: 1.3, (_, random) => DrawLoss(random));

        Assert.InRange(changes, 0, Trials / 25);
    }

    [Theory]
    [InlineData("mean")]
    [InlineData("p95")]
    [InlineData("p99")]
    [InlineData("es99")]
    [InlineData("sd")]
    public void Doubled_losses_overturn_a_pass(string statistic)
    {
        var changes = CountChangedPasses(statistic, headroom: 1.3, (loss, _) => 2 * loss);

        Assert.InRange(changes, Trials * 95 / 100, Trials);
    }

    [Theory]
    [InlineData(1.1, true)]
    [InlineData(1.3, false)]
    public void Enough_paths_on_the_finer_grid_settle_a_doubt_about_a_percentile(double growth, bool passes)
    {
        var random = new Random(5);
        var run = StatisticCatalog.Find("p95")!.Evaluate(new Sample(DrawLosses(random, 384)));
        var limit = new LimitSpec(0, "p95", Comparison.Less, 1.01 * run.High, "limit");
        var scale = 0.8 * limit.Limit / -Math.Log(0.05);
        double[] coarse = [.. DrawLosses(random, 4096).Select(loss => scale * loss)];
        var values = new PairedValues(coarse, [.. coarse.Select(loss => growth * loss)]);
        var extrapolation = new LimitExtrapolation(limit, run, values);

        Assert.NotEqual(Verdict.Pass, extrapolation.Compare().FineVerdict);
        Assert.Equal(passes, extrapolation.CompareDirectly().FineVerdict == Verdict.Pass);
    }

    [Fact]
    public void A_small_change_far_from_the_limit_keeps_a_pass() =>
        Assert.Equal(0, CountChangedPasses("p99", headroom: 2, (loss, _) => 1.1 * loss));

    [Theory]
    [InlineData("prob", 0.02, 5, Verdict.Fail)]
    [InlineData("prob", 0.02, 1, Verdict.Pass)]
    [InlineData("p99", 50, 4, Verdict.Fail)]
    [InlineData("mean", 2, 3, Verdict.Fail)]
    [InlineData("mean", 1, 1, Verdict.Pass)]
    public void Losses_that_only_the_finer_grid_has_are_never_ignored(
        string statistic, double limit, int lossPaths, Verdict expected)
    {
        var fine = new double[64];
        Array.Fill(fine, 100, 0, lossPaths);

        var comparison = Compare(statistic, limit, new double[RunPaths], new PairedValues(new double[64], fine));

        Assert.Equal(Verdict.Pass, comparison.Verdict);
        Assert.Equal(expected, comparison.FineVerdict);
        Assert.Equal(expected == Verdict.Pass && statistic == "mean", comparison.IsUnresolved);
    }

    [Fact]
    public void A_loss_that_vanishes_on_the_finer_grid_overturns_a_failure()
    {
        var random = new Random(1);
        var values = new PairedValues(DrawLosses(random, 64), new double[64]);

        var comparison = Compare("p99", 0.01, DrawLosses(random, RunPaths), values);

        Assert.Equal((Verdict.Fail, Verdict.Pass), (comparison.Verdict, comparison.FineVerdict));
    }

    [Theory]
    [InlineData(0, true)]
    [InlineData(-100, false)]
    public void A_floor_of_zero_is_in_doubt_only_if_the_finer_grid_goes_below_it(double fineValue, bool confirms)
    {
        var run = StatisticCatalog.Find("mean")!.Evaluate(new Sample(new double[RunPaths]));
        var values = new PairedValues([100, .. new double[63]], [fineValue, .. new double[63]]);
        var floor = new LimitSpec(0, "mean", Comparison.GreaterOrEqual, 0, "limit");

        var comparison = new LimitExtrapolation(floor, run, values).Compare();

        Assert.Equal((Verdict.Pass, confirms), (comparison.Verdict, comparison.Confirms()));
    }

    [Theory]
    [InlineData(1.6, Verdict.Undecided)]
    [InlineData(3, Verdict.Pass)]
    public void An_error_that_both_coupled_simulations_avoid_is_found_by_comparing_with_the_run(
        double limit, Verdict expected)
    {
        var run = DrawLosses(new Random(3), RunPaths);
        double[] fine = [.. Enumerable.Range(0, 64).Select(path => 0.6 + 2 * (path % 2))];

        var comparison = Compare("mean", limit, run, new PairedValues(fine, fine));

        Assert.Equal((Verdict.Pass, expected), (comparison.Verdict, comparison.FineVerdict));
    }

    [Fact]
    public void The_standard_error_without_missing_values_is_that_of_the_paired_differences()
    {
        var random = new Random(2);
        var values = new PairedValues(DrawLosses(random, 64), DrawLosses(random, 64));

        var expected = PairedDifference.Compute(values.Fine, values.Coarse).StandardError;

        Assert.Equal(expected, values.CompareMeans(value => value).StandardError, 12);
    }

    [Theory]
    [InlineData(111, 0, 0, true)]
    [InlineData(109, 0, 0, false)]
    [InlineData(111, 4, 0, false)]
    [InlineData(111, 0, 12_000, false)]
    public void A_material_difference_exceeds_all_three_tolerances(
        double coarse, double standardError, double exposure, bool isMaterial) =>
        Assert.Equal(isMaterial, new MeanComparison("loss", coarse, 100, standardError, exposure).IsMaterial);

    private static double DrawLoss(Random random) => -Math.Log(1 - random.NextDouble());

    private static double[] DrawLosses(Random random, int count) =>
        [.. Enumerable.Range(0, count).Select(_ => DrawLoss(random))];

    /// <summary>Counts the trials in which a limit that lies above the run's estimate by a factor stops passing.
    /// </summary>
    private static int CountChangedPasses(string statistic, double headroom, Func<double, Random, double> getFineLoss)
    {
        var random = new Random(31);
        return Enumerable.Range(0, Trials).Count(_ =>
        {
            var run = DrawLosses(random, RunPaths);
            var estimate = StatisticCatalog.Find(statistic)!.Evaluate(new Sample(run));
            var limit = Math.Max(headroom * estimate.Value, 1.01 * estimate.High);
            var coarse = DrawLosses(random, 64);
            var values = new PairedValues(coarse, [.. coarse.Select(loss => getFineLoss(loss, random))]);
            return Compare(statistic, limit, run, values).FineVerdict != Verdict.Pass;
        });
    }

    private static LimitComparison Compare(string statistic, double limit, double[] run, PairedValues values)
    {
        var estimate = StatisticCatalog.Find(statistic)!.Evaluate(new Sample(run));
        var spec = new LimitSpec(0, statistic, Comparison.Less, limit, "limit");
        return new LimitExtrapolation(spec, estimate, values).Compare();
    }
}
