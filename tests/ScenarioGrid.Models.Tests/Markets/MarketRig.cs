using ScenarioGrid.Models.Markets;

namespace ScenarioGrid.Models.Tests.Markets;

/// <summary>Runs a market in isolation and compares samples with their expected values.</summary>
internal static class MarketRig
{
    /// <summary>Runs a market for a number of ticks, driven by an independent normal factor.</summary>
    public static (TMarket Market, Harness Harness) Run<TMarket>(
        TMarket market, int ticks, int paths, double seconds, Action<TMarket, Harness>? set = null)
        where TMarket : Market
    {
        var harness = new Harness(market, paths, seconds).Start();
        set?.Invoke(market, harness);
        harness.Step(ticks, t => Draw(market.MarketPrice.Normal, harness, t));
        return (market, harness);
    }

    /// <summary>Fills a factor with standard normal variates for one tick, as the engine does.</summary>
    public static void Draw(Lane factor, Harness harness, int tick, int stream = 1)
    {
        var key = PhiloxKey.Create((ulong)stream, "factor");
        var factorTick = new Tick(tick, int.MaxValue, 1, harness.Tick.FirstPath, harness.Paths, key, key);
        for (var row = 0; row < factor.Rows; row++)
        {
            for (var i = 0; i < factorTick.Vectors; i++)
            {
                factor[row, i] = factorTick.Normal(row, i);
            }
        }
    }

    /// <summary>Asserts that the sample mean is within 4 standard errors of the expected value.</summary>
    public static void AssertMean(double expected, double[] values)
    {
        var mean = values.Average();
        var error = Math.Sqrt(values.Sum(v => (v - mean) * (v - mean)) / values.Length / (values.Length - 1.0));
        Assert.True(Math.Abs(mean - expected) <= 4 * error + 1e-12,
            $"mean {mean}, expected {expected}, standard error {error}");
    }

    /// <summary>
    /// Asserts that the log returns have the expected cumulants. The standard errors are estimated from the
    /// k-statistics of 50 batches.
    /// </summary>
    public static void AssertCumulants(Market market, double spot, double[] expected)
    {
        const int batches = 50;
        double[] returns = [.. market.MarketPrice.Price.Span.ToArray().Select(x => Math.Log(x / spot))];
        var size = returns.Length / batches;
        var statistics = Enumerable.Range(0, batches)
            .Select(b => KStatistics(returns.AsSpan(b * size, size))).ToArray();
        for (var order = 0; order < 4; order++)
        {
            AssertMean(expected[order], [.. statistics.Select(k => k[order])]);
        }
    }

    /// <summary>Returns unbiased estimates of the first four cumulants (Fisher's k-statistics).</summary>
    private static double[] KStatistics(ReadOnlySpan<double> values)
    {
        double n = values.Length;
        double mean = 0;
        double m2 = 0;
        double m3 = 0;
        double m4 = 0;
        foreach (var v in values)
        {
            mean += v / n;
        }

        foreach (var v in values)
        {
            var d = v - mean;
            m2 += d * d / n;
            m3 += d * d * d / n;
            m4 += d * d * d * d / n;
        }

        return
        [
            mean,
            n / (n - 1) * m2,
            n * n / ((n - 1) * (n - 2)) * m3,
            n * n * ((n + 1) * m4 - 3 * (n - 1) * m2 * m2) / ((n - 1) * (n - 2) * (n - 3)),
        ];
    }
}
