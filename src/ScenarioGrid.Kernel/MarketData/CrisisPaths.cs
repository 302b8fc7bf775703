using ScenarioGrid.Kernel.Numerics;

namespace ScenarioGrid.Kernel.MarketData;

/// <summary>A historical crisis with a built-in price path.</summary>
public enum CrisisShape
{
    /// <summary>
    /// The 48 hours from 12 March 2020 06:00 UTC. ETH falls to 48 % of its initial price and recovers to 72 %.
    /// </summary>
    BlackThursday2020,

    /// <summary>
    /// The 32 hours from 19 May 2021 00:00 UTC. ETH falls to 58 % of its initial price and recovers to 80 %.
    /// </summary>
    May2021,

    /// <summary>
    /// The collapse of UST and LUNA, 6 days from 7 May 2022 00:00 UTC. ETH falls to 63 % of its initial price and
    /// recovers to 73 %.
    /// </summary>
    Luna2022,

    /// <summary>
    /// The failures of Celsius and Three Arrows Capital, 9 days from 10 June 2022 00:00 UTC. ETH falls to 49 % of its
    /// initial price and recovers to 56 %.
    /// </summary>
    June2022,

    /// <summary>
    /// The collapse of FTX, 5 days from 6 November 2022 00:00 UTC. ETH falls to 66 % of its initial price and recovers
    /// to 80 %.
    /// </summary>
    Ftx2022,

    /// <summary>
    /// The failure of Silicon Valley Bank, 3 days from 10 March 2023 00:00 UTC. ETH falls to 96 % of its initial price
    /// and then rises to 111 %.
    /// </summary>
    Svb2023,
}

/// <summary>An asset with built-in crisis price paths.</summary>
public enum CrisisAsset
{
    /// <summary>Ether.</summary>
    Eth,

    /// <summary>Bitcoin.</summary>
    Btc,
}

/// <summary>
/// Historical price paths of crises. Each consists of the closes of equal time intervals, relative to the initial
/// price, and optionally the low within one interval.
/// </summary>
/// <remarks>
/// <para>
/// Source: recomputed from hourly closes of ETH/USD on Gemini and BTC/USD on Bitfinex, 2020-01 to 2023-06. If the
/// lowest price falls between two closes, it is stored with the one-based number of its interval.
/// </para>
/// </remarks>
public static class CrisisPaths
{
    private const double Hour = 3600;

    private sealed record Path(double IntervalSeconds, double[] Closes, double Low = 0, int LowInterval = 0);

    /// <summary>Returns true if there is a path for the asset in the crisis.</summary>
    public static bool Has(CrisisShape shape, CrisisAsset asset) =>
        (shape, asset) != (CrisisShape.Svb2023, CrisisAsset.Btc);

    /// <summary>
    /// Returns the path as pairs of elapsed seconds and ln(price / initial price). It contains the start, every close,
    /// and the low, which is placed in the middle of its interval.
    /// </summary>
    /// <exception cref="ArgumentOutOfRangeException">There is no such crisis.</exception>
    public static (double Seconds, double Log)[] Points(CrisisShape shape, CrisisAsset asset)
    {
        var path = GetPath(shape, asset);
        var points = new List<(double, double)> { (0, 0) };
        for (var interval = 1; interval <= path.Closes.Length; interval++)
        {
            if (interval == path.LowInterval)
            {
                points.Add(((interval - 0.5) * path.IntervalSeconds, LaneMath.Log(path.Low)));
            }

            points.Add((interval * path.IntervalSeconds, LaneMath.Log(path.Closes[interval - 1])));
        }

        return [.. points];
    }

    /// <summary>
    /// Returns the path as price bars. Each bar opens at the previous close, and its range includes the low if one is
    /// stored for it.
    /// </summary>
    /// <exception cref="ArgumentOutOfRangeException">There is no such crisis.</exception>
    public static PriceSeries Bars(CrisisShape shape, CrisisAsset asset)
    {
        var path = GetPath(shape, asset);
        var count = path.Closes.Length;
        var open = 0.0;
        var returns = new double[count];
        var highs = new double[count];
        var lows = new double[count];
        for (var bar = 0; bar < count; bar++)
        {
            var close = LaneMath.Log(path.Closes[bar]);
            returns[bar] = close - open;
            highs[bar] = Math.Max(0, returns[bar]);
            lows[bar] = Math.Min(0, returns[bar]);
            if (bar + 1 == path.LowInterval)
            {
                lows[bar] = Math.Min(lows[bar], LaneMath.Log(path.Low) - open);
            }

            open = close;
        }

        return new PriceSeries(path.IntervalSeconds, returns, highs, lows);
    }

    private static Path GetPath(CrisisShape shape, CrisisAsset asset) =>
        asset == CrisisAsset.Btc ? Btc(shape) : Eth(shape);

    private static Path Eth(CrisisShape shape) => shape switch
    {
        CrisisShape.BlackThursday2020 => new(4 * Hour,
            [.9248, .7360, .7800, .7193, .5373, .6567, .7484, .7400, .6847, .7210, .7398, .7242], .4767, 6),
        CrisisShape.May2021 => new(4 * Hour, [.9155, .8838, .8049, .8163, .7709, .7231, .7338, .8047], .5797, 4),
        CrisisShape.Luna2022 => new(12 * Hour,
            [.9988, .9794, .9544, .9361, .8938, .8288, .8926, .8701, .8948, .7694, .7177, .7258], .6316, 11),
        CrisisShape.June2022 => new(24 * Hour,
            [.9289, .8562, .8015, .6766, .6745, .6916, .5966, .6070, .5563], .4921, 9),
        CrisisShape.Ftx2022 => new(12 * Hour,
            [.9960, .9643, .9708, .9619, .9078, .8180, .7490, .6763, .7213, .7958], .6590, 8),
        CrisisShape.Svb2023 => new(6 * Hour,
            [.9865, .9630, .9794, .9945, 1.0442, 1.0198, 1.0329, 1.0570, 1.0533, 1.0606, 1.0964, 1.1141]),
        _ => throw new ArgumentOutOfRangeException(nameof(shape), shape, "no path is recorded"),
    };

    private static Path Btc(CrisisShape shape) => shape switch
    {
        CrisisShape.BlackThursday2020 => new(4 * Hour,
            [.9609, .7841, .7992, .7607, .5603, .6568, .7413, .7387, .6760, .7197, .7182, .7108], .5207, 6),
        CrisisShape.May2021 => new(4 * Hour, [.9478, .9459, .9045, .8737, .9185, .8563, .8947, .9329], .6891, 4),
        CrisisShape.Luna2022 => new(12 * Hour,
            [1.0010, .9852, .9663, .9451, .9193, .8363, .8785, .8621, .8761, .8088, .7914, .8068]),
        CrisisShape.June2022 => new(24 * Hour, [.9665, .9442, .8846, .7472, .7354, .7503, .6774, .6779, .6298]),
        CrisisShape.Ftx2022 => new(12 * Hour,
            [.9980, .9820, .9737, .9668, .9250, .8707, .8369, .7470, .7679, .8250]),

        // There is no BTC path for this crisis. Parameter validation rejects the combination before a run starts.
        CrisisShape.Svb2023 => Eth(shape),
        _ => throw new ArgumentOutOfRangeException(nameof(shape), shape, "no path is recorded"),
    };
}
