namespace ScenarioGrid.Models.Parts.Prices;

/// <summary>Parameters of <see cref="OracleAnswer"/>.</summary>
public sealed record OracleAnswerParameters : PartParameters
{
    /// <summary>
    /// Absolute log deviation from the market price above which a valid price counts as false. The default of 5 % is
    /// Liquity's limit on the difference between two oracles.
    /// </summary>
    [NumericalSetting]
    [Bounds(0.0001, 10)] public Quantity<Number> FalseLimit { get; init; } = new(0.05);

    /// <summary>
    /// Rate limit of the published price. In an hour, the price can be multiplied or divided by at most 1 plus this
    /// value, and the limit compounds over shorter and longer times. Use none for no limit, as in Chainlink's feeds.
    /// </summary>
    [Bounds(0.0001, 1e6, AllowsNone = true)] [RiskTerm(Looser.Neither)]
    public Quantity<Fraction> MaxHourlyChange { get; init; } = new(Quantity.None);

    /// <summary>Time in seconds that the rate limit needs to follow a halving of the price.</summary>
    internal double CatchUpTime => MaxHourlyChange.Value is > 0 and < Quantity.None
        ? TimeSpan.SecondsPerHour * LaneMath.Log(2) / LaneMath.Log(1 + MaxHourlyChange.Value)
        : 0;
}

/// <summary>The state of an oracle in one tick, as masks over the paths.</summary>
public readonly record struct OracleStatus
{
    /// <summary>Paths on which the new price replaces the previous one.</summary>
    public Mask Updates { get; init; }

    /// <summary>Paths on which the price is up to date. Only measures use this.</summary>
    public Mask IsFresh { get; init; }

    /// <summary>
    /// Paths on which a guard rejects the new price. A guard is a safety check of the oracle itself, such as a limit on
    /// the deviation from the spot price.
    /// </summary>
    public Mask IsFrozen { get; init; }

    /// <summary>Paths on which a call to the oracle reverts, so that no contract can use it.</summary>
    public Mask Reverts { get; init; }
}

/// <summary>The outputs of every oracle: a price, its validity, its age and its distance from the market.</summary>
/// <remarks>
/// <para>An old price is still valid. Each contract decides which age it accepts (<see cref="PriceCheck"/>).</para>
/// <code>
/// target     = last price from the oracle's source * priceMultiple, which is 1 without an oracle-error shock
/// step       = (1 + maxHourlyChange)^(hours since the previous update)
/// price      = clamp(target, previous price / step, previous price * step), at each update
/// error      = ln(price / market)                  without a market, the venue's spot price is the reference
/// valid      = a call to the oracle returns a price and does not revert
/// stale      = not up to date, for any reason: no new price, a chain that is down, a halt, a guard
/// frozen     = the part of that time in which a guard of the oracle rejected the price or the rate limit held it
/// false      = valid, and |error| above falseLimit
/// </code>
/// <para>The start and the end of an oracle-error shock count as updates, even while the oracle is halted.</para>
/// <para>Source: the rate limit and the measures are defined for ScenarioGrid.</para>
/// </remarks>
public sealed class OracleAnswer(OracleAnswerParameters p) : Part
{
    private const double SecondsPerHour = 3600;
    private const double MaxTimeOffMarket = 24;

    /// <summary>Bound on the log of the change that the rate limit allows, which keeps it finite.</summary>
    private const double MaxLogChange = 100;

    /// <summary>Bound on the effect of shocks, which keeps the price positive and finite.</summary>
    private const double MaxMultiple = 1e20;

    private readonly double _maxLogChangePerSecond =
        p.MaxHourlyChange.IsNone ? 0 : LaneMath.Log1p(p.MaxHourlyChange) / SecondsPerHour;

    /// <summary>Multiplier that shocks apply to the price, after the guards and before the rate limit.</summary>
    public Lane<Number> PriceMultiple { get; } = Lane.StressInput<Number>(1);

    /// <summary>Multiplier that shocks applied to the price in the previous tick.</summary>
    public Lane<Number> PreviousPriceMultiple { get; } = Lane.State<Number>(1);

    /// <summary>Last price from the oracle's source, before shocks and the rate limit.</summary>
    public Lane<UsdPerToken> UnadjustedPrice { get; } = Lane.State<UsdPerToken>(1);

    /// <summary>Time since the last update. It is kept only if there is a rate limit.</summary>
    public Lane<Second> TimeSinceUpdate { get; } = Lane.State<Second>();

    /// <summary>Switch that halts the oracle. While it is on, the oracle keeps returning its last price.</summary>
    public Lane<Fraction> Halted { get; } = Lane.StressInput<Fraction>(0);

    /// <summary>Price that the oracle reports.</summary>
    [Bounds(0)] public Lane<UsdPerToken> Price { get; } = Lane.Output<UsdPerToken>(1, Aggregation.Final);

    /// <summary>True while the oracle returns a price of any age, and false while a call to it reverts.</summary>
    public FlagLane IsValid { get; } = FlagLane.Output(true);

    /// <summary>
    /// True while the price is up to date, and false while it is stale or frozen. It does not stop any contract.
    /// </summary>
    public FlagLane IsFresh { get; } = FlagLane.Output(true);

    /// <summary>Time for which the price has been further than falseLimit from the market.</summary>
    public Lane<Second> TimeOffMarket { get; } = Lane.State<Second>();

    /// <summary>
    /// False once the price has been further than falseLimit from the market for more than 24 s, which allows
    /// two blocks for an update (assumed).
    /// </summary>
    public FlagLane IsAccurate { get; } = FlagLane.Output(true);

    /// <summary>Condition that other instances read.</summary>
    public Condition Condition { get; } = new();

    /// <summary>True while a shock or a guardian has halted the oracle.</summary>
    public FlagLane IsHalted { get; } = FlagLane.Output();

    /// <summary>
    /// Largest change of the log price in an hour, published for attack models. It is 0 without a rate limit.
    /// </summary>
    [Bounds(0)] public Lane<Number> HourlyLogLimit { get; } =
        Lane.Output<Number>(p.MaxHourlyChange.IsNone ? 0 : LaneMath.Log1p(p.MaxHourlyChange));

    /// <summary>Age of the data on which the price is based.</summary>
    [Bounds(0)] public Lane<Second> Age { get; } = Lane.Output<Second>(0, Aggregation.Max);

    /// <summary>
    /// Log of the oracle price divided by the market price, or by the venue's spot price if there is no market.
    /// </summary>
    public Lane<Number> Error { get; } = Lane.Output<Number>();

    /// <summary>Absolute log deviation from the market price, averaged over time.</summary>
    [DisplayName("oracle lag")]
    [Goal(MeasureGoal.Security)]
    [Bounds(0)] public Lane<Fraction> Lag { get; } = Lane.Output<Fraction>(0, Aggregation.Mean);

    /// <summary>Largest absolute log deviation from the market price.</summary>
    [DisplayName("largest oracle lag")]
    [Goal(MeasureGoal.Security)]
    [Bounds(0)] public Lane<Fraction> LagMax { get; } = Lane.Output<Fraction>(0, Aggregation.Max);

    /// <summary>
    /// Time in which the price is older than staleAge, or a halt, a chain outage or a guard keeps it from updating.
    /// </summary>
    [Bounds(0)] public Lane<Second> StaleTime { get; } = Lane.Output<Second>(0, Aggregation.Total);

    /// <summary>Time during which a guard of the oracle rejected the price, or its rate limit held it back.</summary>
    [Bounds(0)] public Lane<Second> FrozenTime { get; } = Lane.Output<Second>(0, Aggregation.Total);

    /// <summary>Share of time with a valid price that is further from the market than falseLimit.</summary>
    [DisplayName("share of time with a false price")]
    [Bounds(0, 1)] public Lane<Fraction> FalseShare { get; } = Lane.Output<Fraction>(0, Aggregation.Mean);

    /// <summary>Sets the initial price of an oracle that does not have to start at the reference price.</summary>
    public void Start(int i, Vec price, Vec fair)
    {
        Price[i] = price;
        Error[i] = LaneMath.Log(price / fair);
    }

    /// <summary>Returns the paths on which the oracle is not halted.</summary>
    public Mask IsOpen(int i) => !Halted.IsOn(i);

    /// <summary>Publishes the new price where the oracle updates, and keeps the previous one elsewhere.</summary>
    /// <param name="tick">The tick.</param>
    /// <param name="i">Vector of paths.</param>
    /// <param name="price">The price.</param>
    /// <param name="age">Age of the data on which the price is based.</param>
    /// <param name="status">State of the oracle in this tick.</param>
    /// <param name="fair">Reference price, positive.</param>
    public void Publish(in Tick tick, int i, Vec price, Vec age, in OracleStatus status, Vec fair)
    {
        var isActive = IsOpen(i);
        var updates = status.Updates & isActive;
        UnadjustedPrice[i] = Vec.Select(updates, price, tick.IsFirst ? Price[i] : UnadjustedPrice[i]);
        var target = UnadjustedPrice[i] * Vec.Clamp(PriceMultiple[i], 1 / MaxMultiple, MaxMultiple);
        Price[i] = p.MaxHourlyChange.IsNone ? target : ApplyRateLimit(tick, i, target, updates);
        var isLimited = !Vec.Equal(Price[i], target);
        Age[i] = Vec.Select(updates, age, Age[i] + tick.Seconds);
        IsValid[i] = !status.Reverts;
        IsFresh[i] = status.IsFresh & isActive & !isLimited;
        IsHalted[i] = !isActive;
        Error[i] = LaneMath.Log(Price[i] / fair);
        Lag[i] = Vec.Abs(Error[i]);
        LagMax[i] = Lag[i];
        StaleTime[i] = Vec.Where(!IsFresh[i], tick.Seconds);
        FrozenTime[i] = Vec.Where(status.IsFrozen | isLimited, tick.Seconds);
        var isOffMarket = Lag[i] > p.FalseLimit;
        TimeOffMarket[i] = Vec.Where(isOffMarket, TimeOffMarket[i] + tick.Seconds);
        IsAccurate[i] = TimeOffMarket[i] <= MaxTimeOffMarket;
        Condition.IsOperating[i] = IsFresh[i] & IsValid[i];
        Condition.ServedShare[i] = IsAccurate[i].ToIndicator();
        FalseShare[i] = (isOffMarket & IsValid[i]).ToIndicator();
    }

    /// <summary>Returns the price that is as close to the target as the rate limit allows.</summary>
    private Vec ApplyRateLimit(in Tick tick, int i, Vec target, Mask updates)
    {
        var moves = updates | !Vec.Equal(PriceMultiple[i], PreviousPriceMultiple[i]);
        var elapsed = TimeSinceUpdate[i] + tick.Seconds;
        var step = LaneMath.Exp(Vec.Min(_maxLogChangePerSecond * elapsed, MaxLogChange));
        PreviousPriceMultiple[i] = PriceMultiple[i];
        TimeSinceUpdate[i] = Vec.Where(!moves, elapsed);
        return Vec.Select(moves, Vec.Clamp(target, Price[i] / step, Price[i] * step), Price[i]);
    }
}
