using ScenarioGrid.Models.Formulas.Pricing;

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

    /// <summary>Volatility at which the turnover holds, and at which the makers of a book quote their usual spread and
    /// depth (ETH 2020 to 2023, hourly: 93 %/yr; 2 %/yr at a peg).</summary>
    [Bounds(0.01, 10)] public Quantity<Volatility> CalmVolatility { get; init; } = new(0.93);
}

/// <summary>Uninformed users who trade at one place: buys and sells, each a Poisson number of log-normal trades.
/// </summary>
/// <remarks>See <see cref="UserFlow"/> for the trades and <see cref="TradeRate"/> for their number.</remarks>
public sealed class Users(UserParameters p) : Part
{
    private const int Draw = 0;

    private double _value = -1;
    private UserFlow _flow;
    private TradeRate _rate;

    /// <summary>Users' trades per second above the base rate.</summary>
    public Lane<Number> Excess { get; } = Lane.State<Number>();

    /// <summary>Sets the mean of a tick.</summary>
    /// <param name="tick">The tick.</param>
    /// <param name="quote">Quote of a constant product as deep as the place in calm times: it cuts the trades.</param>
    /// <param name="value">Mean value of a side's trades.</param>
    public void Begin(in Tick tick, double quote, double value)
    {
        if (value != _value)
        {
            // All ticks are of one length, and the sizes of trades take longer to work out than the trades.
            (_value, _flow) = (value, new UserFlow(quote, p.TradeSize, value));
        }

        _rate = new TradeRate(tick, p.CalmVolatility, p.VolumeElasticity, p.Excitation, p.ExcitationTime, p.DaySwing,
            p.BusiestTime);
    }

    /// <summary>Draws what users want to buy and sell, in quote, where the place is as deep as in calm times; false
    /// where nobody trades.</summary>
    public bool Ask(in Tick tick, int i, Mask open, Vec volatility, out Vec buy, out Vec sell)
    {
        buy = sell = 0;
        if (_flow.IsOff)
        {
            return false;
        }

        var perSide = Vec.Where(open, _rate.Mean(_flow.Trades, volatility, Excess[i]));
        var trades = _flow.Draw(tick.Words(Draw, i), perSide, perSide, out buy, out sell);
        Excess[i] = _rate.Next(Excess[i], trades);
        return (trades > 0).Any;
    }
}
