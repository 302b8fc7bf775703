using ScenarioGrid.Models.Formulas.Amm;

namespace ScenarioGrid.Models.Parts.Trading;

/// <summary>How uninformed users trade.</summary>
public sealed record UserParameters : PartParameters
{
    /// <summary>Median size of a user's trade (own choice).</summary>
    [Bounds(1, 1e7)] public Quantity<Usd> TradeSize { get; init; } = new(1000);

    /// <summary>Power of volatility over calm volatility that the number of trades follows.</summary>
    [Bounds(0, 3)] public Quantity<Number> VolumeElasticity { get; init; } = new(1);

    /// <summary>Trades that one trade calls forth in the mean (self-excitation); 0 is none, 0.6 usual.</summary>
    [Bounds(0, 0.95)] public Quantity<Number> Excitation { get; init; } = new(0);

    /// <summary>Mean time until they come (own choice).</summary>
    [Bounds(1, 86_400)] public Quantity<Second> ExcitationTime { get; init; } = new(60);

    /// <summary>How much more users trade at the busiest time of the day than in the mean, and less half a day
    /// later.</summary>
    [Bounds(0, 1)] public Quantity<Fraction> DaySwing { get; init; } = new(0);

    /// <summary>Busiest time of the day; scenarios begin at 0:00. Default: 16:00, when Europe and America are up
    /// (own choice).</summary>
    [Bounds(0, 86_400)] public Quantity<Second> BusiestTime { get; init; } = new(57_600);

    /// <summary>Volatility of a calm day, at which the usual volume is traded, and the makers of a book quote their
    /// usual spread and depth (ETH 2020 to 2023, hourly: 93 %/yr; 2 %/yr at a peg).</summary>
    [Bounds(0.01, 10)] public Quantity<Volatility> CalmVolatility { get; init; } = new(0.93);
}

/// <summary>Uninformed users: buys and sells, each a Poisson number of the log-normal trades of <see cref="UserFlow"/>;
/// more when prices move, at some hours of the day, and after other trades.</summary>
/// <remarks>
/// <para>Per side, over a tick of h seconds, N the mean number on a calm day, s and s0 the volatility and the calm
/// one, E the trades that one trade calls forth, T the mean time until they come, X the excess rate of both
/// sides:</para>
/// <code>
/// mean = N (1 - E) season (s/s0)^elasticity + X T (1 - exp(-h/T))/2
/// X'   = X exp(-h/T) + (E/T) trades of both sides
/// season = mean over the tick of 1 + swing cos(2 pi (time of day - busiest time)/day)
/// </code>
/// <para>In the long run the mean is N, whatever E and the swing. What trades of a tick call forth comes in later
/// ones. A trade is log-normal with a log-deviation of 1.5, cut at 5 % of the depth at 100 bps; the sum of a side's is
/// drawn log-normal with the mean and variance of the cut trades.</para>
/// <para>Source: A. G. Hawkes, "Spectra of some self-exciting and mutually exciting point processes", Biometrika 58
/// (1971), with an exponential kernel.</para>
/// </remarks>
public sealed class Users(UserParameters p) : Part
{
    private const int Draw = 0;
    private const double TwoPi = 6.283185307179586, DaySeconds = 86_400;

    private double _value = -1, _own, _called, _kept, _perTrade;
    private UserFlow _flow;

    /// <summary>Users' trades per second above the base rate.</summary>
    public Lane<Number> Excess { get; } = Lane.State<Number>();

    /// <summary>Sets the mean value of a side's trades in a tick; they are cut by a constant product of so much quote,
    /// as deep as their place in calm times.</summary>
    public void Begin(in Tick tick, double quote, double value)
    {
        if (value != _value)
        {
            // All ticks are of one length, and the sizes of trades take longer to work out than the trades.
            (_value, _flow) = (value, new UserFlow(quote, p.TradeSize, value));
        }

        _kept = LaneMath.Exp(-tick.Seconds / p.ExcitationTime);
        _own = (1 - p.Excitation) * Season(tick);
        _called = p.ExcitationTime * (1 - _kept);
        _perTrade = p.Excitation / p.ExcitationTime;
    }

    /// <summary>Draws what users want to buy and sell, in quote, where the place is as deep as in calm times; returns
    /// the number of trades. Sells exceed the mean by the share that they lean, and buys fall short of it.</summary>
    public Vec Ask(in Tick tick, int i, Mask open, Vec volatility, out Vec buy, out Vec sell, Vec lean = default)
    {
        buy = sell = 0;
        if (_flow.IsOff)
        {
            return 0;
        }

        var mean = Vec.Where(open, Mean(_flow.Trades, volatility, Excess[i]));
        var trades = _flow.Draw(tick.Words(Draw, i), mean * (1 - lean), mean * (1 + lean), out buy, out sell);
        Excess[i] = Next(Excess[i], trades);
        return trades;
    }

    /// <summary>Mean number of trades of a side, from N, s and X.</summary>
    public Vec Mean(double trades, Vec volatility, Vec excess)
    {
        var relative = volatility / p.CalmVolatility;
        var activity = p.VolumeElasticity == 1 ? relative : LaneMath.Pow(relative, p.VolumeElasticity);
        return trades * _own * activity + 0.5 * excess * _called;
    }

    /// <summary>X after a tick with so many trades of both sides.</summary>
    public Vec Next(Vec excess, Vec trades) => excess * _kept + _perTrade * trades;

    private double Season(in Tick tick)
    {
        if (p.DaySwing == 0)
        {
            return 1;
        }

        const double PerSecond = TwoPi / DaySeconds;
        double begin = PerSecond * (tick.Start - p.BusiestTime), length = PerSecond * tick.Seconds;
        return 1 + p.DaySwing * (Trigonometry.Sin(begin + length) - Trigonometry.Sin(begin)) / length;
    }
}
