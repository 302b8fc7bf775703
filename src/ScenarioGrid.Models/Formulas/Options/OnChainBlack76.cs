using System.Numerics;

namespace ScenarioGrid.Models.Formulas.Options;

/// <summary>Black-76 pricing in the integer arithmetic of a smart contract, with its numerical error.</summary>
/// <remarks>
/// <para>F is the forward, K the strike, D the discount factor and N the standard normal distribution function.</para>
/// <code>
/// s    = volatility * sqrt(years to expiry)
/// d    = (s^2 / 2 - ln(K / F)) / s
/// call = D * (F * N(d) - K * N(d - s))
/// put  = call + D * (K - F)
/// </code>
/// <para>The call is clamped to [0, D * F], and the put to [0, D * K].</para>
/// <para>Prices match Black76.sol of lyra-utils, which Derive uses, to the last digit.</para>
/// <para>Source: F. Black, "The pricing of commodity contracts", Journal of Financial Economics 3 (1976); lyra-utils,
/// Black76.sol.</para>
/// </remarks>
internal static class OnChainBlack76
{
    private const long YearSeconds = 31_536_000;

    private static readonly BigInteger Unit = OnChainMath.Unit;

    private static readonly Lazy<double> Error = new(MeasureMaxError);

    /// <summary>
    /// The largest pricing error, as a share of the forward, over 432 options. They have expiries from an hour to a
    /// year, volatilities from 20 to 200 % and strikes from half to twice the forward.
    /// </summary>
    public static double MaxError => Error.Value;

    /// <summary>
    /// Computes the prices of a call and a put, and the delta of the call. Apart from the time, all numbers have 18
    /// decimals.
    /// </summary>
    /// <param name="seconds">Time to expiry.</param>
    /// <param name="discount">Discount factor to expiry.</param>
    /// <param name="volatility">Annualised volatility.</param>
    /// <param name="forward">Forward, positive.</param>
    /// <param name="strike">Strike, positive.</param>
    public static OnChainOptionPrices Price(
        long seconds, BigInteger discount, BigInteger volatility, BigInteger forward, BigInteger strike)
    {
        var deviation = volatility * OnChainMath.Sqrt(seconds * Unit / YearSeconds) / Unit;
        deviation = BigInteger.Max(deviation, 1);
        var ratio = BigInteger.Max(strike * Unit / forward, 1);
        var maxCall = forward * discount / Unit;
        var maxPut = strike * discount / Unit;
        var call = Unit;
        var delta = Unit;
        if (deviation < 24 * Unit)
        {
            var d = ((((deviation >> 1) * deviation / Unit) - OnChainMath.Log(ratio)) * Unit) / deviation;
            delta = OnChainMath.Normal(d);
            call = BigInteger.Max(delta - (ratio * OnChainMath.Normal(d - deviation) / Unit), 0);
        }

        var put = BigInteger.Max(call + ratio - Unit, 0);
        return new OnChainOptionPrices(
            BigInteger.Min(call * maxCall / Unit, maxCall), BigInteger.Min(put * maxCall / Unit, maxPut), delta);
    }

    private static double MeasureMaxError()
    {
        long[] times = [3600, 86_400, 604_800, 2_592_000, 7_776_000, YearSeconds];
        double[] strikes = [0.5, 0.6, 0.7, 0.8, 0.9, 1, 1.1, 1.2, 1.3, 1.5, 1.75, 2];
        var worst = 0.0;
        foreach (var seconds in times)
        {
            foreach (var percent in new[] { 20, 40, 60, 80, 120, 200 })
            {
                var deviation = 0.01 * percent * Math.Sqrt(seconds / (double)YearSeconds);
                foreach (var strike in strikes)
                {
                    var exact = Black76.Price(1, strike, -LaneMath.Log(strike), deviation, 1, out _)[0];
                    var (call, _, _) = Price(seconds, Unit, percent * Unit / 100, Unit, (BigInteger)(strike * 1e18));
                    worst = Math.Max(worst, Math.Abs(((double)call * 1e-18) - exact));
                }
            }
        }

        return worst;
    }
}

/// <summary>The result of <see cref="OnChainBlack76.Price"/>, in fixed point with 18 decimals.</summary>
/// <param name="Call">Price of the call.</param>
/// <param name="Put">Price of the put.</param>
/// <param name="Delta">Forward delta of the call.</param>
internal readonly record struct OnChainOptionPrices(BigInteger Call, BigInteger Put, BigInteger Delta);
