using MathNet.Numerics.LinearAlgebra;
using MathNet.Numerics.Optimization;
using MathNet.Numerics.RootFinding;
using MathNet.Numerics.Statistics;
using ScenarioGrid.Kernel.MarketSnapshots;
using ScenarioGrid.Kernel.Numerics;

namespace ScenarioGrid.Engine.Inputs.MarketData;

/// <summary>The implied volatility of one option.</summary>
/// <param name="Years">The time to expiry.</param>
/// <param name="LogStrike">ln(strike / forward).</param>
/// <param name="Volatility">The annual implied volatility.</param>
internal readonly record struct VolatilityQuote(double Years, double LogStrike, double Volatility);

/// <summary>The least-squares fit of an SSVI surface without butterfly arbitrage to implied volatilities.</summary>
/// <remarks>
/// Levenberg-Marquardt works on six unbounded coordinates, which logistic functions map to the ranges of the
/// parameters. A weak penalty on the distance from the starting point fixes the parameters that the quotes do not
/// determine, such as the term structure if all options have one expiry.
/// </remarks>
internal static class SurfaceFit
{
    /// <summary>The number of fitted parameters.</summary>
    public const int ParameterCount = 6;

    /// <summary>The lowest accepted implied volatility.</summary>
    public const double MinVolatility = 0.001;

    /// <summary>The highest accepted implied volatility.</summary>
    public const double MaxVolatility = 10;

    private const double MinSpeed = 0.1;
    private const double MaxSpeed = 1000;

    /// <summary>The error in one quote that costs as much as moving a coordinate by 1.</summary>
    private const double Penalty = 0.002;

    /// <summary>The decimals to which parameters are rounded, so that they do not depend on the processor.</summary>
    private const int Decimals = 4;

    /// <summary>Fits a surface to at least one quote.</summary>
    public static FittedSurface Fit(IReadOnlyList<VolatilityQuote> quotes)
    {
        var level = quotes.Select(quote => quote.Volatility).Median();
        var logitLevel = LaneMath.Log(Math.Max(level - MinVolatility, MinVolatility) / (1.01 * MaxVolatility - level));
        double[] start = [logitLevel, logitLevel, -4, -0.5, 0, 2];

        // Slower reversion would fit a straight term structure with a long-run level far from every quote.
        var minSpeed = Math.Clamp(2 / quotes.Max(quote => quote.Years), MinSpeed, MaxSpeed / 2);

        Vector<double> ComputeResiduals(Vector<double> point, Vector<double> _)
        {
            var surface = ToSurface(point, minSpeed);
            var penalties = start.Select((initial, k) => Penalty * (point[k] - initial));
            return Vector<double>.Build.DenseOfEnumerable(quotes.Select(q => Error(surface, q)).Concat(penalties));
        }

        // The solver's difference steps are proportional to the coordinates, so it works on them plus a constant.
        const double Shift = 20;
        var zeros = Vector<double>.Build.Dense(quotes.Count + ParameterCount);
        var model = ObjectiveFunction.NonlinearModel((point, x) => ComputeResiduals(point - Shift, x), zeros, zeros);
        var solver = new LevenbergMarquardtMinimizer(stepTolerance: 1e-11, maximumIterations: 200);
        var result = solver.FindMinimum(model, Vector<double>.Build.Dense(start) + Shift);
        var best = ToSurface(result.MinimizingPoint - Shift, minSpeed);
        return new FittedSurface(
            Math.Round(best.ShortVolatility, Decimals), Math.Round(best.LongVolatility, Decimals),
            Math.Round(best.ReversionSpeed, 1), Math.Round(best.Skew, Decimals - 1),
            Math.Round(best.Curvature, Decimals - 1), Math.Round(best.Decay, Decimals - 1));
    }

    /// <summary>Returns the surface's volatility less that of a quote.</summary>
    public static double Error(FittedSurface surface, VolatilityQuote quote) =>
        surface.VolatilityAt(quote.Years, quote.LogStrike) - quote.Volatility;

    /// <summary>Returns whether all parameters of a surface lie within the ranges of a fit.</summary>
    public static bool IsInRange(FittedSurface surface) => surface is
    {
        ShortVolatility: >= MinVolatility and <= MaxVolatility,
        LongVolatility: >= MinVolatility and <= MaxVolatility,
        ReversionSpeed: >= MinSpeed and <= MaxSpeed,
        Skew: >= -0.99 and <= 0.99,
        Curvature: >= 0 and <= 2,
        Decay: >= 0.01 and <= 0.5,
    };

    /// <summary>Returns the Black-76 volatility of a price, or null if no accepted volatility gives it.</summary>
    /// <param name="price">The undiscounted price divided by the forward.</param>
    /// <param name="strike">The strike divided by the forward.</param>
    /// <param name="years">The time to expiry.</param>
    /// <param name="isCall">True for a call and false for a put.</param>
    public static double? ImplyVolatility(double price, double strike, double years, bool isCall)
    {
        var timeValue = price - Math.Max(isCall ? 1 - strike : strike - 1, 0);
        double Excess(double volatility) => GetTimeValue(strike, volatility * Math.Sqrt(years)) - timeValue;

        var isBracketed = Excess(MinVolatility) < 0 && Excess(MaxVolatility) > 0;
        return isBracketed && Brent.TryFindRoot(Excess, MinVolatility, MaxVolatility, 1e-10, 200, out var root)
            ? root
            : null;
    }

    /// <summary>Returns the Black-76 price of the option that is out of the money, divided by the forward.</summary>
    /// <param name="strike">The strike divided by the forward.</param>
    /// <param name="stdDev">The standard deviation of the log price at expiry, which is positive.</param>
    public static double GetTimeValue(double strike, double stdDev)
    {
        double sign = strike >= 1 ? 1 : -1;
        var d1 = 0.5 * stdDev - LaneMath.Log(strike) / stdDev;
        return sign * (Gaussian.Cdf(sign * d1) - strike * Gaussian.Cdf(sign * (d1 - stdDev)));
    }

    private static FittedSurface ToSurface(Vector<double> point, double minSpeed)
    {
        double Within(int k, double low, double high) => low + (high - low) / (1 + LaneMath.Exp(-point[k]));

        // There is no butterfly arbitrage if curvature * (1 + |skew|) is at most 2. The margin allows for rounding.
        var skew = Within(3, -0.99, 0.99);
        return new FittedSurface(
            Within(0, MinVolatility, MaxVolatility), Within(1, MinVolatility, MaxVolatility),
            Within(2, minSpeed, MaxSpeed), skew, Within(4, 0, 1.99 / (1 + Math.Abs(skew))), Within(5, 0.01, 0.5));
    }
}
