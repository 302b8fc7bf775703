using ScenarioGrid.Models.Formulas.Options;

namespace ScenarioGrid.Models.Parts.Options;

/// <summary>Parameters of <see cref="OptionBook"/>.</summary>
public sealed record OptionBookParameters : PartParameters, IChecked
{
    /// <summary>Expiries listed at a time; each lives twice as long as the one before.</summary>
    [Bounds(1, 8, Whole = true)] public Quantity<Count> Expiries { get; init; } = new(4);

    /// <summary>Strikes of each expiry: the lower half are puts, the upper half calls.</summary>
    [Bounds(2, 40, Whole = true)] public Quantity<Count> Strikes { get; init; } = new(10);

    /// <summary>Life of the shortest expiry.</summary>
    [Bounds(3600, 31_536_000)] public Quantity<Second> Tenor { get; init; } = new(7 * 86_400);

    /// <summary>Distance in ln between strikes 30 days from expiry; it grows with the root of time.</summary>
    [Bounds(0, 1)] public Quantity<Number> StrikeSpacing { get; init; } = new(0.08);

    /// <summary>Time to expiry at which options are bought back and listed anew; 0 holds them until they
    /// expire.</summary>
    [Bounds(0, 31_536_000)] public Quantity<Second> RollTime { get; init; } = new(0);

    /// <inheritdoc/>
    public IEnumerable<(string Parameter, string Message)> Check()
    {
        if (RollTime >= Tenor)
        {
            yield return ("rollTime", "rollTime is not below tenor: what is listed would be bought back at once");
        }
    }

    /// <summary>Number of contracts.</summary>
    internal int Contracts => (int)(Expiries * Strikes);
}

/// <summary>Options listed around the price of each path, settled in cash, and listed anew when they end.</summary>
/// <remarks>
/// <code>
/// strike = P exp(z spacing sqrt(life / 30 d)),   z = -(n-1)/2 ... (n-1)/2              P: price at the listing
/// mark   = Black-76 on the smile;  at the end what the option pays, or what it costs to buy it back
/// </code>
/// <para>No interest, so that the forward is the price.</para>
/// </remarks>
public sealed class OptionBook(OptionBookParameters p) : Part
{
    private const double Month = 30 * 86_400;

    private readonly double[] _years = new double[(int)p.Expiries];
    private readonly bool[] _ends = new bool[(int)p.Expiries];
    private double _tick;

    /// <summary>Implied volatility.</summary>
    public Smile Smile { get; } = new();

    /// <summary>Strike of each contract, expiry after expiry.</summary>
    public Lane<UsdPerToken> Strike { get; } = Lane.State<UsdPerToken>(1, p.Contracts);

    /// <summary>ln(price / strike) at the last mark.</summary>
    public Lane<Number> Moneyness { get; } = Lane.State<Number>(0, p.Contracts);

    /// <summary>Standard deviation of the log of the price at expiry, by the smile of the last mark.</summary>
    public Lane<Number> Deviation { get; } = Lane.State<Number>(1, p.Contracts);

    /// <summary>Value of each contract.</summary>
    public Lane<UsdPerToken> Mark { get; } = Lane.State<UsdPerToken>(0, p.Contracts);

    /// <summary>Tokens that hedge each contract.</summary>
    public Lane<Number> Delta { get; } = Lane.State<Number>(0, p.Contracts);

    public int Contracts { get; } = p.Contracts;

    public int Expiries { get; } = (int)p.Expiries;

    /// <summary>Contracts of an expiry.</summary>
    public int Strikes { get; } = (int)p.Strikes;

    /// <summary>1 for a call, -1 for a put.</summary>
    public double Sign(int contract) => contract % Strikes * 2 < Strikes ? -1 : 1;

    /// <summary>Expiry of a contract.</summary>
    public int ExpiryOf(int contract) => contract / Strikes;

    /// <summary>Steps from the money of a contract when it is listed.</summary>
    public double Distance(int contract) => contract % Strikes - (Strikes - 1) / 2.0;

    /// <summary>Years until an expiry, at the end of the tick.</summary>
    public double Years(int expiry) => _years[expiry];

    /// <summary>Whether the contracts of an expiry end in this tick.</summary>
    public bool Ends(int expiry) => _ends[expiry];

    /// <summary>Sets the time until each expiry: the same on all paths.</summary>
    public void Begin(in Tick tick)
    {
        _tick = tick.Seconds;
        for (var e = 0; e < Expiries; e++)
        {
            var held = Life(e) - p.RollTime;
            var end = (tick.Index + 1) * tick.Seconds;
            _ends[e] = tick.Ends(held);
            _years[e] = Math.Max(Math.Floor(end / held) * held + Life(e) - end, 1) / Tick.YearSeconds;
        }
    }

    /// <summary>Lists everything at the start.</summary>
    public void Open(in Tick tick, int i, Vec price)
    {
        _tick = tick.Seconds;
        for (var e = 0; e < Expiries; e++)
        {
            _years[e] = Life(e) / Tick.YearSeconds;
            List(i, e, price);
            Value(i, e, price);
        }
    }

    /// <summary>Lists an expiry around the price.</summary>
    public void List(int i, int expiry, Vec price)
    {
        for (var c = expiry * Strikes; c < (expiry + 1) * Strikes; c++)
        {
            Strike[c, i] = price * LaneMath.Exp(Distance(c) * p.StrikeSpacing * Math.Sqrt(Life(expiry) / Month));
        }
    }

    /// <summary>Values an expiry by the smile.</summary>
    public void Value(int i, int expiry, Vec price) => Value(i, expiry, price, _years[expiry]);

    /// <summary>Values every expiry at a price of the underlying.</summary>
    public void ValueAll(int i, Vec price)
    {
        for (var expiry = 0; expiry < Expiries; expiry++)
        {
            Value(i, expiry, price);
        }
    }

    /// <summary>Values an expiry that ends: at what its options pay, or at what buying them back costs.</summary>
    public void Settle(int i, int expiry, Vec price)
    {
        if (p.RollTime > 0)
        {
            Value(i, expiry, price, p.RollTime / Tick.YearSeconds);
            return;
        }

        for (var c = expiry * Strikes; c < (expiry + 1) * Strikes; c++)
        {
            Mark[c, i] = Vec.Max(Sign(c) * (price - Strike[c, i]), 0);
        }
    }

    /// <summary>Value of a contract at another price, moved in ln from that of the last mark, and another positive <see
    /// cref="Deviation"/>.</summary>
    public Vec ValueAt(int contract, int i, Vec price, double moved, Vec deviation) => Black76.Price(
        price, Strike[contract, i], Moneyness[contract, i] + moved, deviation, Sign(contract), out _);

    private void Value(int i, int expiry, Vec price, double years)
    {
        var slice = Smile.At(i, years);
        for (var c = expiry * Strikes; c < (expiry + 1) * Strikes; c++)
        {
            var log = Moneyness[c, i] = LaneMath.Log(price / Strike[c, i]);
            Deviation[c, i] = Vec.Sqrt(slice.Variance(-log));
            Mark[c, i] = Black76.Price(price, Strike[c, i], log, Deviation[c, i], Sign(c), out Delta[c, i]);
        }
    }

    /// <summary>Nothing is listed for less than a tick, or it would carry more risk than it is priced for.</summary>
    private double Life(int expiry) => Math.Max(p.Tenor * LaneMath.Pow(2, expiry), p.RollTime + _tick);
}
