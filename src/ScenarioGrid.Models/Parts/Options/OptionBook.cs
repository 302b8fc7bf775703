using System.Runtime.CompilerServices;
using ScenarioGrid.Models.Formulas.Options;

namespace ScenarioGrid.Models.Parts.Options;

/// <summary>Parameters of <see cref="OptionBook"/>.</summary>
public sealed record OptionBookParameters : PartParameters, IConstrainedParameters
{
    /// <summary>Number of expiries listed at a time. Each has twice the tenor of the previous one.</summary>
    [Bounds(1, 8, IsInteger = true)] public Quantity<Count> Expiries { get; init; } = new(4);

    /// <summary>Number of strikes per expiry. The lower half are puts and the upper half are calls.</summary>
    [Bounds(2, 40, IsInteger = true)] public Quantity<Count> Strikes { get; init; } = new(10);

    /// <summary>Tenor of the shortest expiry.</summary>
    [DelaysNoLosses]
    [Bounds(3600, 31_536_000)] public Quantity<Second> Tenor { get; init; } = new(7 * 86_400);

    /// <summary>Log distance between strikes for a 30-day expiry. It scales with the square root of time.</summary>
    [Bounds(0, 1)] public Quantity<Number> StrikeSpacing { get; init; } = new(0.08);

    /// <summary>
    /// Time before expiry at which options are bought back and relisted. With 0 they are held to expiry.
    /// </summary>
    [DelaysNoLosses]
    [Bounds(0, 31_536_000)] public Quantity<Second> RollTime { get; init; } = new(0);

    /// <inheritdoc/>
    public IEnumerable<(string Parameter, string Message)> Check()
    {
        if (RollTime >= Tenor)
        {
            yield return ("rollTime", "rollTime must be below tenor, or options would be bought back immediately");
        }
    }

    /// <summary>Number of contracts.</summary>
    internal int Contracts => (int)(Expiries * Strikes);
}

/// <summary>Cash-settled options, listed around the price on each path and relisted when they expire or roll.</summary>
/// <remarks>
/// <para>The offset of a strike runs from -(strikes - 1) / 2 to (strikes - 1) / 2 in steps of 1:</para>
/// <code>
/// strike = price at listing * exp(offset * strikeSpacing * sqrt(tenor / 30 days))
/// mark   = Black-76 price at the implied volatility of the strike
/// </code>
/// <para>
/// The final mark is the payoff at expiry, or the buy-back price at a roll. The interest rate is zero, so the forward
/// equals the spot price.
/// </para>
/// <para>
/// The contracts of a file start at their own quotes and forwards, as in <see cref="DeskPositions"/>. They are held
/// until they expire, and are not relisted.
/// </para>
/// </remarks>
/// <param name="p">Parameters.</param>
/// <param name="chain">The contracts of a file, which replace the generated ones, or null.</param>
public sealed class OptionBook(OptionBookParameters p, ListedChain? chain = null) : Part
{
    private const double SecondsPerMonth = 30 * 86_400;

    private readonly double[] _yearsToExpiry = new double[CountExpiries(p, chain)];
    private readonly bool[] _endsInThisTick = new bool[CountExpiries(p, chain)];

    /// <summary>Ratio of each expiry's forward to the spot price.</summary>
    private readonly double[] _bases = [.. Enumerable.Repeat(1.0, CountExpiries(p, chain))];

    /// <summary>Index of the first contract of each expiry, followed by the number of contracts.</summary>
    private readonly int[] _firsts = chain is null
        ? [.. Enumerable.Range(0, (int)p.Expiries + 1).Select(expiry => expiry * (int)p.Strikes)]
        : [.. chain.Expiries.Select(expiry => expiry.First), chain.Contracts.Count];

    private readonly double[] _callPutSigns = chain is null
        ? [.. Enumerable.Range(0, p.Contracts).Select(contract => contract % p.Strikes * 2 < p.Strikes ? -1.0 : 1.0)]
        : [.. chain.Contracts.Select(option => option.CallPutSign)];

    /// <summary>Implied volatility.</summary>
    public Smile Smile { get; } = new();

    /// <summary>Strike of each contract, grouped by expiry.</summary>
    public Lane<UsdPerToken> Strike { get; } = Lane.State<UsdPerToken>(1, CountContracts(p, chain));

    /// <summary>ln(price / strike) at the last mark.</summary>
    public Lane<Number> LogMoneyness { get; } = Lane.State<Number>(0, CountContracts(p, chain));

    /// <summary>Standard deviation of the log price at expiry, from the smile at the last mark.</summary>
    public Lane<Number> StdDev { get; } = Lane.State<Number>(1, CountContracts(p, chain));

    /// <summary>Value of each contract.</summary>
    public Lane<UsdPerToken> Mark { get; } = Lane.State<UsdPerToken>(0, CountContracts(p, chain));

    /// <summary>Delta of each contract.</summary>
    public Lane<Number> Delta { get; } = Lane.State<Number>(0, CountContracts(p, chain));

    /// <summary>Quoted volatility of each contract of a file, divided by that of the surface at the start.</summary>
    public Lane<Number> QuoteRatio { get; } = Lane.State<Number>(1, chain?.Contracts.Count ?? 1);

    public int Contracts => _firsts[^1];

    public int Expiries => _bases.Length;

    /// <summary>Number of generated contracts per expiry.</summary>
    public int Strikes { get; } = (int)p.Strikes;

    /// <summary>The limit that keeps the error in the time for which options are held below 5 %.</summary>
    public TickLimit TickLimit =>
        new(0.05 * (p.Tenor - p.RollTime), "its options expire or roll only at the end of a tick");

    /// <summary>Returns 1 for a call and -1 for a put.</summary>
    public double CallPutSign(int contract) => _callPutSigns[contract];

    /// <summary>Returns the index of an expiry's first contract, or the number of contracts after the last.</summary>
    public int First(int expiry) => _firsts[expiry];

    /// <summary>Returns the ratio of an expiry's forward to the spot price.</summary>
    public double GetBasis(int expiry) => _bases[expiry];

    /// <summary>Returns the index of a generated contract's expiry.</summary>
    public int ExpiryOf(int contract) => contract / Strikes;

    /// <summary>
    /// Returns the signed number of strike steps between a contract's strike and the price at listing.
    /// </summary>
    public double StrikeOffset(int contract) => contract % Strikes - (Strikes - 1) / 2.0;

    /// <summary>Returns the time to an expiry in years at the end of the tick, or 0 once it has passed.</summary>
    public double YearsToExpiry(int expiry) => _yearsToExpiry[expiry];

    /// <summary>Returns true if the contracts of an expiry expire or roll in this tick.</summary>
    public bool Ends(int expiry) => _endsInThisTick[expiry];

    /// <summary>Updates the time to each expiry, which is the same on all paths.</summary>
    public void Begin(in Tick tick)
    {
        if (chain is not null)
        {
            Age(chain, tick.Start, tick.End, tick.NextSeconds);
            return;
        }

        for (var e = 0; e < Expiries; e++)
        {
            var holdingPeriod = TenorSeconds(e) - p.RollTime;
            _endsInThisTick[e] = tick.CompletesInterval(holdingPeriod);
            var listedAt = Math.Floor(tick.End / holdingPeriod) * holdingPeriod;
            _yearsToExpiry[e] = GetYearsHeld(listedAt + TenorSeconds(e) - tick.End, tick.NextSeconds);
        }
    }

    /// <summary>Lists and values all contracts at the start of a run.</summary>
    public void Open(in Tick tick, int i, Vec price)
    {
        if (chain is not null)
        {
            Open(chain, tick, i);
            ValueAll(i, price);
            return;
        }

        for (var e = 0; e < Expiries; e++)
        {
            _yearsToExpiry[e] = GetYearsHeld(TenorSeconds(e), tick.Seconds);
            List(i, e, price);
            Value(i, e, price);
        }
    }

    /// <summary>Lists an expiry around the price, unless the contracts are those of a file.</summary>
    public void List(int i, int expiry, Vec price)
    {
        for (var c = First(expiry); chain is null && c < First(expiry + 1); c++)
        {
            var logDistance = StrikeOffset(c) * p.StrikeSpacing * Math.Sqrt(TenorSeconds(expiry) / SecondsPerMonth);
            Strike[c, i] = price * LaneMath.Exp(logDistance);
        }
    }

    /// <summary>Values the contracts of an expiry on the smile.</summary>
    public void Value(int i, int expiry, Vec price, Volatilities volatilities = Volatilities.Present) =>
        Value(i, expiry, price, _yearsToExpiry[expiry], volatilities);

    /// <summary>Values every expiry at a price of the underlying.</summary>
    public void ValueAll(int i, Vec price, Volatilities volatilities = Volatilities.Present)
    {
        for (var expiry = 0; expiry < Expiries; expiry++)
        {
            Value(i, expiry, price, volatilities);
        }
    }

    /// <summary>Marks an ending expiry at its payoff, or at its buy-back price if it is rolled early.</summary>
    public void Settle(int i, int expiry, Vec price, Volatilities volatilities = Volatilities.Present)
    {
        if (p.RollTime > 0)
        {
            Value(i, expiry, price, p.RollTime / Tick.SecondsPerYear, volatilities);
            return;
        }

        for (var c = First(expiry); c < First(expiry + 1); c++)
        {
            Mark[c, i] = Vec.Max(CallPutSign(c) * (price - Strike[c, i]), 0);
        }
    }

    private static int CountExpiries(OptionBookParameters p, ListedChain? chain) =>
        chain?.Expiries.Count ?? (int)p.Expiries;

    private static int CountContracts(OptionBookParameters p, ListedChain? chain) =>
        chain?.Contracts.Count ?? p.Contracts;

    [MethodImpl(MethodImplOptions.NoInlining)]
    private void Value(int i, int expiry, Vec price, double years, Volatilities volatilities)
    {
        var first = First(expiry);
        var end = First(expiry + 1);
        if (years == 0)
        {
            for (var c = first; c < end; c++)
            {
                Mark[c, i] = 0;
                Delta[c, i] = 0;
            }

            return;
        }

        // The processor overlaps the contracts of a short loop, so several passes are faster than one.
        var forward = price * _bases[expiry];
        for (var c = first; c < end; c++)
        {
            LogMoneyness[c, i] = LaneMath.Log(forward / Strike[c, i]);
        }

        var slice = Smile.At(i, years, volatilities);
        for (var c = first; c < end; c++)
        {
            StdDev[c, i] = Vec.Sqrt(slice.Variance(-LogMoneyness[c, i]));
        }

        for (var c = first; chain is not null && c < end; c++)
        {
            StdDev[c, i] *= QuoteRatio[c, i];
        }

        for (var c = first; c < end; c++)
        {
            Mark[c, i] = Black76.Price(
                forward, Strike[c, i], LogMoneyness[c, i], StdDev[c, i], CallPutSign(c), out var forwardDelta);
            Delta[c, i] = forwardDelta * _bases[expiry];
        }
    }

    /// <summary>Lists the contracts of a file, so that each starts at its own quote.</summary>
    private void Open(ListedChain listed, in Tick tick, int i)
    {
        Age(listed, start: 0, end: 0, tick.Seconds);
        for (var e = 0; e < Expiries; e++)
        {
            var slice = Smile.At(i, _yearsToExpiry[e]);
            for (var c = First(e); c < First(e + 1); c++)
            {
                var option = listed.Contracts[c];
                var variance = slice.Variance(LaneMath.Log(option.Strike / listed.Expiries[e].Forward));
                QuoteRatio[c, i] = option.Volatility / Vec.Sqrt(variance / _yearsToExpiry[e]);
                Strike[c, i] = option.Strike;
            }
        }
    }

    /// <summary>Sets the times to expiry and the forwards of a file's contracts for a tick.</summary>
    private void Age(ListedChain listed, double start, double end, double nextTick)
    {
        for (var e = 0; e < Expiries; e++)
        {
            var expiry = listed.Expiries[e];
            var seconds = expiry.Years * Tick.SecondsPerYear;
            _endsInThisTick[e] = seconds > start && seconds <= end;
            _yearsToExpiry[e] = seconds > end ? GetYearsHeld(seconds - end, nextTick) : 0;
            _bases[e] = LaneMath.Pow(expiry.Forward / listed.Spot, Math.Max(1 - end / seconds, 0));
        }
    }

    /// <summary>
    /// Returns the time to expiry in years. It covers at least the next tick, for which the contract will be held,
    /// because the contract would otherwise carry more risk than its price reflects.
    /// </summary>
    private double GetYearsHeld(double secondsToExpiry, double nextTick) =>
        Math.Max(secondsToExpiry, p.RollTime + nextTick) / Tick.SecondsPerYear;

    private double TenorSeconds(int expiry) => p.Tenor * LaneMath.Pow(2, expiry);
}
