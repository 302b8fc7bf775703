using ScenarioGrid.Engine.Statistics;
using ScenarioGrid.Kernel.Numerics;

namespace ScenarioGrid.Tests.Engine.Statistics;

/// <summary>The empirical coverage of a statistic's confidence interval over repeated samples.</summary>
internal static class Coverage
{
    public static double Measure(
        string statistic, int paths, int repetitions, Func<double, double> inverse, double truth)
    {
        var covered = 0;
        for (var repetition = 0u; repetition < repetitions; repetition++)
        {
            var values = Values(repetition, paths, inverse);
            var estimate = StatisticCatalog.Find(statistic)!.Evaluate(new Sample(values));
            covered += estimate.Low <= truth && truth <= estimate.High ? 1 : 0;
        }

        return (double)covered / repetitions;
    }

    /// <summary>Draws a reproducible sample by applying an inverse distribution function to uniform variates.</summary>
    public static double[] Values(uint repetition, int paths, Func<double, double> inverse) =>
    [
        .. Enumerable.Range(0, paths).Select(path =>
            inverse((Philox.Generate(new((uint)path, repetition, 0, 0), new(20200312, 7)).W0 + 0.5) / 4294967296.0)),
    ];
}
