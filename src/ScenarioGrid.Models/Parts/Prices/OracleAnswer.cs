namespace ScenarioGrid.Models.Parts.Prices;

/// <summary>Parameters of <see cref="OracleAnswer"/>.</summary>
public sealed record OracleAnswerParameters : PartParameters
{
    /// <summary>Distance in ln price from the market above which a fresh price counts as false, 5 % (Liquity's limit
    /// between two oracles).</summary>
    [Bounds(0.0001, 10)] public Quantity<Number> FalseLimit { get; init; } = new(0.05);
}

/// <summary>What every oracle tells: a price, whether it may be used, how old it is and how far off.</summary>
/// <remarks>
/// <code>
/// error      = ln(price / market)                  market is the reference price, the venue's spot without one
/// stale      = not fresh, for whatever reason: no new price, a chain that is down, a halt, a guard
/// frozen     = the part of it in which a guard of the oracle itself refused the price
/// false      = fresh, and |error| above falseLimit: what liquidates the wrong, or misses those it should
/// </code>
/// <para>Source: own choice of the measures.</para>
/// </remarks>
public sealed class OracleAnswer(OracleAnswerParameters p) : Part
{
    /// <summary>From 0.5 on the oracle stands still: it answers its last price, which nobody should use.</summary>
    public Lane<Fraction> Halted { get; } = Lane.Dial<Fraction>(0);

    /// <summary>Price that the oracle answers.</summary>
    [Bounds(0)] public Lane<UsdPerToken> Price { get; } = Lane.Output<UsdPerToken>(1, Over.Final);

    /// <summary>1 while the price may be used, 0 while it is stale or frozen.</summary>
    [Bounds(0, 1)] public Lane<Fraction> IsFresh { get; } = Lane.Output<Fraction>(1);

    /// <summary>Age of what the price rests on.</summary>
    [Bounds(0)] public Lane<Second> Age { get; } = Lane.Output<Second>(0, Over.Max);

    /// <summary>ln of the price over the market price (over the spot where no market is named).</summary>
    public Lane<Number> Error { get; } = Lane.Output<Number>();

    /// <summary>Distance of ln price from the market, mean over time.</summary>
    [Called("oracle lag")]
    public Lane<Fraction> Lag { get; } = Lane.Output<Fraction>(0, Over.Mean);

    /// <summary>Largest distance of ln price from the market.</summary>
    [Called("largest oracle lag")]
    public Lane<Fraction> LagMax { get; } = Lane.Output<Fraction>(0, Over.Max);

    /// <summary>Time without a price that may be used.</summary>
    public Lane<Second> StaleTime { get; } = Lane.Output<Second>(0, Over.Total);

    /// <summary>Time in which a guard of the oracle refused the price.</summary>
    public Lane<Second> FrozenTime { get; } = Lane.Output<Second>(0, Over.Total);

    /// <summary>Share of time with a price that may be used and is further from the market than falseLimit.</summary>
    [Called("share of time with a false price")]
    [Bounds(0, 1)] public Lane<Fraction> FalseShare { get; } = Lane.Output<Fraction>(0, Over.Mean);

    /// <summary>Where nobody has halted the oracle.</summary>
    public Mask IsOpen(int i) => Halted[i] < 0.5;

    /// <summary>Answers a price where it is good, else what was answered before.</summary>
    /// <param name="tick">The tick.</param>
    /// <param name="i">Vector of paths.</param>
    /// <param name="price">The price.</param>
    /// <param name="age">Age of what it rests on.</param>
    /// <param name="isGood">Where it is taken over.</param>
    /// <param name="isFresh">Where the answer may be used.</param>
    /// <param name="isRefused">Where a guard of the oracle refuses the price.</param>
    /// <param name="fair">Reference price, positive.</param>
    public void Publish(in Tick tick, int i, Vec price, Vec age, Mask isGood, Mask isFresh, Mask isRefused, Vec fair)
    {
        var answers = IsOpen(i);
        Price[i] = Vec.Select(isGood & answers, price, Price[i]);
        Age[i] = Vec.Select(isGood & answers, age, Age[i] + tick.Seconds);
        IsFresh[i] = (isFresh & answers).AsOne();
        Error[i] = LaneMath.Log(Price[i] / fair);
        Lag[i] = LagMax[i] = Vec.Abs(Error[i]);
        StaleTime[i] = (1 - IsFresh[i]) * tick.Seconds;
        FrozenTime[i] = Vec.Where(isRefused, tick.Seconds);
        FalseShare[i] = Vec.Where(Lag[i] > p.FalseLimit, IsFresh[i]);
    }
}
