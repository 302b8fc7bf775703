using ScenarioGrid.Analysis.Sensitivity;
using ScenarioGrid.Engine.Campaigns;
using ScenarioGrid.Engine.Diagnostics;
using ScenarioGrid.Engine.Loading;
using ScenarioGrid.Engine.Statistics;
using ScenarioGrid.Models;
using ScenarioGrid.Reporting.Charts;
using ScenarioGrid.Reporting.Summary;
using ScenarioGrid.Tests.Bands;

namespace ScenarioGrid.Tests.Analysis.Sensitivity;

public class SobolIndicesTests
{
    /// <summary>
    /// Exact first-order indices (0.3139, 0.4424, 0) and total-effect indices (0.5576, 0.4424, 0.2437), from Saltelli
    /// et al. (2008).
    /// </summary>
    private static readonly double[] Exact = [.. Ishigami.First, .. Ishigami.Total];

    private const string SaltelliCampaign = """
        version: 1
        campaign: pairs
        seed: 5
        paths: 64
        scenario:
          horizon: 5d
          tick: 1h
          instances:
            bridge: {kind: multisig-bridge, limit: token-bucket, bucketRate: 200 USD/s, keyCompromise: 50 /yr,
              immutable: true}
        sweep:
          sample: {design: saltelli, points: 40}
          bridge.bucketCapacity: {from: 1M USD, to: 50M USD, steps: 50}
          bridge.detectionTime: {from: 1h, to: 48h, steps: 48}
        objectives:
          robustness: minimise bridge.stolen.mean
        """;

    [Fact]
    public void The_indices_of_Ishigami_lie_within_their_intervals()
    {
        var found = Estimates(Sampled(seed: 7, rows: 2048));
        Assert.All(found.Zip(Exact), p => Assert.InRange(p.Second, p.First.Low, p.First.High));
        Assert.All(found.Zip(Exact), p => Assert.Equal(p.Second, p.First.Value, 0.02));
        Assert.All(found, e => Assert.InRange(e.High - e.Low, 0, 0.13));
    }

    /// <summary>Coverage is close to 95 % with random points and higher with Sobol points.</summary>
    [Fact]
    [Trait("Length", "Long")]
    public void The_intervals_have_their_nominal_coverage()
    {
        double Covered(Func<int, double[]> values) => Enumerable.Range(1, 300).SelectMany(seed =>
            Estimates(values(seed)).Zip(Exact, (e, exact) => e.Low <= exact && exact <= e.High ? 1.0 : 0)).Average();

        Assert.InRange(Covered(seed => RandomlySampled(seed, rows: 256)), 0.92, 0.97);
        Assert.InRange(Covered(seed => Sampled((ulong)seed, rows: 256)), 0.97, 1);
    }

    [Fact]
    public void A_row_with_a_failed_cell_is_left_out()
    {
        var values = Sampled(seed: 7, rows: 64);

        // With three parameters a row has five cells, so cell 12 is in the row of cells 10 to 14.
        double[] incomplete = [.. values.Select((v, cell) => cell == 12 ? double.NaN : v)];
        Assert.Equal(Estimates([.. values[..10], .. values[15..]]), Estimates(incomplete));
        Assert.Empty(SobolIndices.Compute(values[..9], 3));
        Assert.Empty(SobolIndices.Compute(new double[50], 3));
    }

    [Theory]
    [InlineData("sweep", 7, "saltelli needs at least two groups of 4 points, but points is 7")]
    [InlineData("uncertainties", 8, "design is 'saltelli'; it must be one of sobol, latin-hypercube")]
    public void A_Saltelli_design_requires_a_sweep_with_at_least_two_rows(string where, int points, string message)
    {
        var problems = new DiagnosticBag();
        var text = SaltelliCampaign.Replace("points: 40", $"points: {points}", StringComparison.Ordinal)
            .Replace("sweep:", where + ":", StringComparison.Ordinal);
        CampaignFile.Read(text, BuiltInComponents.Catalog, problems);
        Assert.Contains(problems.Sorted(), p => p.Message.StartsWith(message, StringComparison.Ordinal));
    }

    [Fact]
    public void A_report_shows_the_indices_with_their_intervals()
    {
        var outcome = CampaignRuns.RunAllCells(TestCampaigns.Parse(SaltelliCampaign));
        var effect = Assert.Single(outcome.Frontier.Effects)!;
        Assert.All(effect.Axes, a => Assert.Equal((a.Share, a.TotalShare, 10),
            (a.Indices!.Value.First.Value, a.Indices.Value.Total.Value, a.Indices.Value.Total.Paths)));
        Assert.True(effect.Axes[0].Share > effect.Axes[1].TotalShare);
        var plot = Assert.IsType<CartesianPlot>(SensitivityChart.Create(new ReportData(outcome))!.Plots[0]);
        Assert.Equal(2, plot.Series.Count);
        Assert.All(plot.Series.SelectMany(series => series.Points), point => Assert.True(point.Low <= point.High));
    }

    private static Estimate[] Estimates(IReadOnlyList<double> values)
    {
        var indices = SobolIndices.Compute(values, 3);
        return [.. indices.Select(i => i.First), .. indices.Select(i => i.Total)];
    }

    private static double[] Sampled(ulong seed, int rows)
    {
        var design = new DesignPoints(Design.Saltelli, seed, 5 * rows, axes: 3);
        return [.. Enumerable.Range(0, 5 * rows).Select(cell =>
            Ishigami.Value(Ishigami.Point(d => design.Coordinate(cell, d))))];
    }

    private static double[] RandomlySampled(int seed, int rows)
    {
        var random = new Random(seed);
        return [.. Enumerable.Range(0, rows).SelectMany(_ =>
        {
            double[] a = [random.NextDouble(), random.NextDouble(), random.NextDouble()];
            double[] b = [random.NextDouble(), random.NextDouble(), random.NextDouble()];
            return Enumerable.Range(0, 5).Select(cell =>
                Ishigami.Value(Ishigami.Point(d => cell == 1 || cell == d + 2 ? b[d] : a[d])));
        })];
    }
}
