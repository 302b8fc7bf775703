using ScenarioGrid.Engine.Campaigns;
using ScenarioGrid.Engine.Inputs.MarketData;
using ScenarioGrid.Engine.Statistics;
using ScenarioGrid.Kernel.Numerics;
using ScenarioGrid.Kernel.Units;

namespace ScenarioGrid.Analysis.Calibration;

/// <summary>The conversion of prices to returns, with checks that a random walk can be fitted to them.</summary>
/// <remarks>The thresholds are assumed.</remarks>
/// <param name="warnings">The collector of warnings.</param>
/// <param name="allowsPeg">Whether a pegged price is a warning instead of an error.</param>
internal sealed class PriceHistoryChecks(List<CalibrationWarning> warnings, bool allowsPeg)
{
    /// <summary>The minimum number of returns of a market, and of returns that two markets have in common.</summary>
    public const int MinReturns = 100;

    private const int MaxBars = 1_000_000;
    private const int MaxBarDays = 30;
    private const double MinVolatility = 1e-6;
    private const int VarianceRatioBars = 10;

    /// <summary>Returns the first bar of the test period, which holds the last 30 % of the common returns.</summary>
    /// <exception cref="PriceFileException">The markets have too few returns in common, or one of them is constant in
    /// the earlier part.</exception>
    public static int FindFirstTestBar(IReadOnlyList<MarketHistory> markets, IReadOnlyList<ReturnSample> samples)
    {
        var common = Enumerable.Range(0, samples[0].Returns.Length)
            .Where(bar => samples.All(sample => double.IsFinite(sample.Returns[bar])))
            .ToList();
        Require(common.Count >= MinReturns, markets[^1].Bars,
            $"the files have {common.Count} returns in common and a fit needs {MinReturns}; use files with fewer gaps");
        var earlier = common[..(common.Count * 7 / 10)];
        foreach (var (market, sample) in markets.Zip(samples))
        {
            var deviation = Math.Sqrt(Moments.Compute([.. earlier.Select(bar => sample.Returns[bar])]).Variance);
            Require(deviation > MinVolatility * Math.Sqrt(sample.BarYears), market.Bars,
                "the return is constant in the first 70 % of the period; select a period in which the asset traded");
        }

        return common[earlier.Count];
    }

    /// <summary>Converts prices to returns, and adds warnings about them.</summary>
    /// <exception cref="PriceFileException">No model can be fitted to the prices.</exception>
    public ReturnSample Convert(MarketHistory market)
    {
        var bars = market.Bars;
        var count = bars.Rows.Count + bars.MissingBarCount - 1;
        Require(count <= MaxBars, bars,
            $"{count} bars exceed the limit of {MaxBars}; shorten the period with --from and --to, or use longer bars");
        Require(bars.Step <= MaxBarDays * TimeSpan.SecondsPerDay, bars,
            $"the bars are longer than {MaxBarDays} days; use shorter bars");
        Require(bars.Rows[^1].Close is >= 1e-9 and <= 1e9, bars,
            "the last price is outside the range of a market, 1e-9 to 1e9 USD; give prices in dollars per token");

        var returns = ComputeReturns(market, (int)count);
        var known = Array.FindAll(returns, double.IsFinite);
        Require(known.Length >= MinReturns, bars,
            $"{known.Length} returns are too few; a fit needs {MinReturns}, so use a longer period or shorter bars");
        CheckUnchangedPrices(market, known);

        var sample = new ReturnSample(returns, bars.Step);
        CheckMeanReversion(market, sample);
        CheckOutliers(market, sample);
        return sample;
    }

    /// <summary>Adds warnings about the period and about pairs of markets.</summary>
    public void CheckWindow(IReadOnlyList<MarketHistory> markets, IReadOnlyList<ReturnSample> samples)
    {
        var seconds = samples.Min(sample => sample.Count) * samples[0].BarSeconds;
        if (seconds < 360 * TimeSpan.SecondsPerDay)
        {
            Warn("SHORT_WINDOW", $"the data cover only {QuantityFormat.Text(seconds, Second.Info)}, so the fit "
                + "describes that period and not the long run; use a year or more that includes a crisis");
        }

        if (samples[0].GetBarsPerDay() is not { } barsPerDay)
        {
            return;
        }

        var daily = samples.Select(sample => sample.Aggregate(barsPerDay)).ToList();
        var pairs = Enumerable.Range(0, samples.Count).SelectMany(j => Enumerable.Range(0, j).Select(i => (i, j)));
        foreach (var (i, j) in pairs.Where(pair => daily[pair.i].Count(double.IsFinite) >= MinReturns))
        {
            var overBars = CorrelationMatcher.Correlate(samples[i].Returns, samples[j].Returns).Value;
            var (overDays, error) = CorrelationMatcher.Correlate(daily[i], daily[j]);
            if (overDays - overBars > Math.Max(0.1, 3 * error))
            {
                Warn("EPPS_EFFECT", $"{markets[i].Name} and {markets[j].Name} have a correlation of {overBars:0.00} "
                    + $"over one bar but {overDays:0.00} over a day; for a horizon of days, use longer bars");
            }
        }
    }

    private static void Require(bool condition, PriceBars bars, string message)
    {
        if (!condition)
        {
            throw new PriceFileException($"{bars.File}: {message}");
        }
    }

    private static string Percent(double share) => $"{100 * share:0.#} %";

    private double[] ComputeReturns(MarketHistory market, int count)
    {
        var bars = market.Bars;
        var returns = Enumerable.Repeat(double.NaN, count).ToArray();
        var overGaps = new List<double>();
        foreach (var (previous, row) in bars.Rows.Zip(bars.Rows.Skip(1)))
        {
            if (Math.Round((row.Time - previous.Time) / bars.Step) == 1)
            {
                var bar = (int)Math.Round((previous.Time - bars.Rows[0].Time) / bars.Step);
                returns[bar] = LaneMath.Log(row.Close / previous.Close);
            }
            else
            {
                overGaps.Add(row.Close / previous.Close - 1);
            }
        }

        if (overGaps.Count > 0)
        {
            Warn("GAPS", $"{market.Name}: {bars.MissingBarCount} bars are missing; the moves over gaps are left out "
                + $"(number: {overGaps.Count}, largest: {Percent(overGaps.MaxBy(Math.Abs))})");
        }

        return returns;
    }

    private void CheckUnchangedPrices(MarketHistory market, double[] returns)
    {
        var share = (double)returns.Count(logReturn => logReturn == 0) / returns.Length;
        var finding = $"the price is unchanged in {Percent(share)} of the bars";
        Require(share <= 0.5, market.Bars,
            $"{finding}; use longer bars, or model a pegged token with peg-market instead of fitting it");
        if (share > 0.05)
        {
            Warn("STALE_PRICES", $"{market.Name}: {finding}, which a fit mistakes for calm periods; use longer bars");
        }
    }

    /// <summary>Detects pegs and noise by the variance ratio of Lo and MacKinlay (1988).</summary>
    private void CheckMeanReversion(MarketHistory market, ReturnSample sample)
    {
        var sums = Enumerable.Range(0, VarianceRatioBars)
            .SelectMany(first => sample.Aggregate(VarianceRatioBars, first))
            .Where(double.IsFinite)
            .ToArray();
        var ratio = Moments.Compute(sums).Variance / (VarianceRatioBars * sample.Deviation * sample.Deviation);
        var rows = market.Bars.Rows;
        if (rows.Count(row => Math.Abs(row.Close - 1) < 0.03) >= 0.9 * rows.Count)
        {
            const string Finding = "the price stays within 3 % of 1, like that of a pegged token, and a random walk "
                + "represents neither the peg nor its failure; use peg-market for it";
            Require(allowsPeg, market.Bars, $"{Finding}, or fit it regardless with --model");
            Warn("PEGGED", $"{market.Name}: {Finding}");
        }
        else if (sums.Length >= MinReturns && ratio < 0.5)
        {
            Warn("MEAN_REVERSION", $"{market.Name}: returns over {VarianceRatioBars} bars have only {Percent(ratio)} "
                + "of the variance of a random walk, so the fit overstates longer moves; use longer bars if the "
                + "prices are noisy, or peg-market if they are pegged");
        }
    }

    /// <summary>Reports the first move that looks like a wrong price or a change of denomination.</summary>
    private void CheckOutliers(MarketHistory market, ReturnSample sample)
    {
        var returns = sample.Returns;
        var typical = returns.Where(double.IsFinite).Select(Math.Abs).Order().ElementAt(sample.Count * 9 / 10);
        bool IsReversed(int bar) => bar + 1 < returns.Length
            && Math.Abs(returns[bar] + returns[bar + 1]) < 0.2 * Math.Abs(returns[bar]);
        bool IsSuspect(int bar) => Math.Abs(returns[bar]) > 8 * typical
            && (Math.Abs(returns[bar]) > 0.6 || IsReversed(bar));
        foreach (var bar in Enumerable.Range(0, returns.Length).Where(IsSuspect).Take(1))
        {
            var time = PriceBars.FormatTime(market.Bars.Rows[0].Time + (bar + 1) * sample.BarSeconds);
            Warn("OUTLIER", $"{market.Name}: the price moves by {Percent(LaneMath.Expm1(returns[bar]))} at {time} in "
                + $"{market.Bars.File}; the fit includes this move, so check that it is real");
        }
    }

    private void Warn(string code, string message) => warnings.Add(new CalibrationWarning(code, message));
}
