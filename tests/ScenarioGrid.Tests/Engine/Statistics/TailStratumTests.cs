using ScenarioGrid.Engine.Statistics;

namespace ScenarioGrid.Tests.Engine.Statistics;

public sealed class TailStratumTests
{
    private const double TailShare = 0.05;

    /// <summary>Evenly spaced quantiles of an exponential loss with a mean of 1, in ascending order.</summary>
    private static readonly double[] Losses =
        [.. Enumerable.Range(0, 4000).Select(path => -Math.Log(1 - (path + 0.5) / 4000))];

    [Fact]
    public void The_shortfall_of_an_exponential_loss_exceeds_its_quantile_by_the_mean() =>
        Assert.Equal(-Math.Log(TailShare) + 1, EstimateShortfall(Losses[..100]).Value, 0.005);

    [Fact]
    public void The_upper_bound_covers_one_large_loss_that_the_score_missed()
    {
        var estimate = EstimateShortfall(Losses[..100]);

        var withMissedLoss = EstimateShortfall([Losses[^1], .. Losses[1..100]]);

        Assert.True(estimate.HasInterval);
        Assert.InRange(withMissedLoss.Value, estimate.Value, estimate.High);
    }

    private static Estimate EstimateShortfall(double[] ordinary)
    {
        var stratum = new TailStratum(Losses, size: 400);
        var selected = Array.ConvertAll(stratum.Paths, path => Losses[path]);
        return stratum.EstimateShortfall(TailShare, ordinary, selected).Estimate;
    }
}
