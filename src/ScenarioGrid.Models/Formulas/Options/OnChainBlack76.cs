using System.Numerics;

namespace ScenarioGrid.Models.Formulas.Options;

/// <summary>By which functions a contract prices options.</summary>
public enum OnChainLibrary
{
    /// <summary>Those of lyra-utils, on which Derive rests.</summary>
    LyraUtils,

    /// <summary>Those of Solady, with a normal distribution that is cheap and approximate (own composition).</summary>
    Solady,

    /// <summary>Those of Premia v2: binary fractions, and the same approximate distribution.</summary>
    Premia,
}

/// <summary>Options on a forward, priced in whole numbers as a contract does it; what that costs, and how far off it
/// is.</summary>
/// <remarks>
/// <code>
/// s = volatility sqrt(T),  m = K/F,  d = (s^2/2 - ln m) / s
/// call = D F (N(d) - m N(d - s)),   put = D F (call/(D F) + m - 1),   each at least 0 and at most D F and D K
/// </code>
/// <para>Prices are those of Black76.sol of lyra-utils, to the last digit. Gas for one call and put, in the median of
/// 432 options: measured on the bytecode (lyra-utils 4746, Premia v2 20,400); for the own composition the sum of its
/// functions (Solady: exp 403, ln 520, sqrt 381) and 800 for the rest (own assumption).</para>
/// <para>Source: F. Black, "The pricing of commodity contracts", Journal of Financial Economics 3 (1976); lyra-utils,
/// Black76.sol.</para>
/// </remarks>
public static class OnChainBlack76
{
    private const long YearSeconds = 31_536_000;

    private static readonly BigInteger Unit = OnChainMath.Unit;

    private static readonly Dictionary<OnChainLibrary, Lazy<double>> Errors =
        Enum.GetValues<OnChainLibrary>().ToDictionary(l => l, l => new Lazy<double>(() => Worst(l)));

    /// <summary>Gas for one call and put.</summary>
    public static double Gas(OnChainLibrary library) => library switch
    {
        OnChainLibrary.LyraUtils => 4746,
        OnChainLibrary.Solady => (2 * (403 + 381)) + 520 + 381 + 800,
        _ => 20_400,
    };

    /// <summary>Largest error of a price over the forward, of 432 options from an hour to a year, at volatilities of 20
    /// to 200 % and strikes from half to twice the forward. What is below 1e-15 cannot be told from 0.</summary>
    public static double WorstError(OnChainLibrary library) => Errors[library].Value;

    /// <summary>Prices of a call and a put, and the forwards that hedge the call; all in 18 decimals.</summary>
    /// <param name="library">Functions used.</param>
    /// <param name="seconds">Time to expiry.</param>
    /// <param name="discount">Value of one at expiry.</param>
    /// <param name="volatility">Volatility per root of a year.</param>
    /// <param name="forward">Forward, positive.</param>
    /// <param name="strike">Strike, positive.</param>
    public static (BigInteger Call, BigInteger Put, BigInteger Delta) Price(OnChainLibrary library, long seconds,
        BigInteger discount, BigInteger volatility, BigInteger forward, BigInteger strike)
    {
        var deviation = volatility * OnChainMath.Sqrt(seconds * Unit / YearSeconds) / Unit;
        deviation = BigInteger.Max(deviation, 1);
        var ratio = BigInteger.Max(strike * Unit / forward, 1);
        var (most, mostPut) = (forward * discount / Unit, strike * discount / Unit);
        var (call, delta) = (Unit, Unit);
        if (deviation < 24 * Unit)
        {
            var d = ((((deviation >> 1) * deviation / Unit) - OnChainMath.Log(ratio)) * Unit) / deviation;
            delta = Normal(library, d);
            call = BigInteger.Max(delta - (ratio * Normal(library, d - deviation) / Unit), 0);
        }

        var put = BigInteger.Max(call + ratio - Unit, 0);
        return (BigInteger.Min(call * most / Unit, most), BigInteger.Min(put * most / Unit, mostPut), delta);
    }

    private static BigInteger Normal(OnChainLibrary library, BigInteger x) =>
        library == OnChainLibrary.LyraUtils ? OnChainMath.Normal(x) : OnChainMath.NormalApproximate(x);

    private static double Worst(OnChainLibrary library)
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
                    var (call, _, _) = Price(
                        library, seconds, Unit, percent * Unit / 100, Unit, (BigInteger)(strike * 1e18));
                    worst = Math.Max(worst, Math.Abs(((double)call * 1e-18) - exact));
                }
            }
        }

        return worst < 1e-15 ? 0 : worst;
    }
}
