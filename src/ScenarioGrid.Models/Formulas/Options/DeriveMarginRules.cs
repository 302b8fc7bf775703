namespace ScenarioGrid.Models.Formulas.Options;

/// <summary>The change of the implied volatility in a scenario of <see cref="DeriveMargin"/>.</summary>
internal enum DeriveVolatilityShock
{
    /// <summary>Unchanged.</summary>
    None,

    /// <summary>All strikes rise.</summary>
    Up,

    /// <summary>All strikes fall.</summary>
    Down,

    /// <summary>The smile tilts: high strikes rise and low strikes fall.</summary>
    Linear,

    /// <summary>Both wings of the smile rise.</summary>
    Absolute,
}

/// <summary>
/// One scenario of <see cref="DeriveMargin"/>: a hypothetical market move under which an account is revalued. It is
/// unrelated to the scenario of a campaign.
/// </summary>
/// <param name="Move">Relative move of the underlying, above -1.</param>
/// <param name="Volatility">Change of the implied volatility.</param>
/// <param name="Weight">Share of the profit or loss that counts (Derive's dampening factor).</param>
internal readonly record struct DeriveScenario(double Move, DeriveVolatilityShock Volatility, double Weight = 1);

/// <summary>A factor on the value of an expiry in a scenario, with which Derive stresses the interest rate.</summary>
/// <param name="Base">The factor at expiry.</param>
/// <param name="RateMultiple">Multiple of the interest rate.</param>
/// <param name="RateAddOn">Rate per year that is added.</param>
internal readonly record struct DeriveDiscount(double Base, double RateMultiple, double RateAddOn);

/// <summary>A number that depends on the time to expiry T, in years: Constant + Slope * sqrt(T).</summary>
internal readonly record struct DeriveTermStructure(double Constant, double Slope)
{
    /// <summary>Returns the number for the square root of a time to expiry.</summary>
    public double At(double sqrtYears) => Constant + Slope * sqrtYears;
}

/// <summary>Margin that is added outside the scenarios, as shares of a notional value.</summary>
/// <param name="Maintenance">Share in both margins.</param>
/// <param name="Initial">Further share in the initial margin.</param>
internal readonly record struct DeriveContingency(double Maintenance, double Initial);

/// <summary>The parameters of <see cref="DeriveMargin"/>, which Derive's governance sets.</summary>
/// <remarks>
/// The scenarios and the volatility shocks are those of Derive's mainnet configuration. The other defaults are those of
/// Derive's published test cases (v2-core), so the deployed values may differ.
/// </remarks>
internal sealed record DeriveMarginRules
{
    /// <summary>The scenarios.</summary>
    public IReadOnlyList<DeriveScenario> Scenarios { get; init; } = CreateScenarios(0.18);

    /// <summary>Relative rise of the volatility, 30 days from expiry.</summary>
    public double VolatilityUp { get; init; } = 0.5;

    /// <summary>Relative fall of the volatility, 30 days from expiry.</summary>
    public double VolatilityDown { get; init; } = 0.3;

    /// <summary>Absolute rise and fall of the volatility, in addition to the relative ones.</summary>
    public double VolatilityAdded { get; init; }

    /// <summary>Time before expiry in which the forward is gradually settled, so that only the rest moves.</summary>
    public double SettlementSeconds { get; init; } = 1800;

    /// <summary>Lowest volatility after a rise.</summary>
    public double MinVolatilityUp { get; init; } = 0.4;

    /// <summary>Exponent of 30 days / time to expiry, up to 30 days.</summary>
    public double ShortTermPower { get; init; } = 0.3;

    /// <summary>Exponent of 30 days / time to expiry, beyond 30 days.</summary>
    public double LongTermPower { get; init; } = 0.13;

    /// <summary>Lower bound on the time to expiry in the ratio 30 days / time to expiry, in days.</summary>
    public double MinDays { get; init; } = 1;

    /// <summary>Largest relative change of the volatility when the smile tilts.</summary>
    public DeriveTermStructure LinearSkewCap { get; init; } = new(0.15, -0.05);

    /// <summary>Largest relative change of the volatility when the wings rise.</summary>
    public DeriveTermStructure AbsoluteSkewCap { get; init; } = new(0.15, -0.05);

    /// <summary>Volatility by which the width of the skew shock is measured.</summary>
    public DeriveTermStructure SkewVolatility { get; init; } = new(0.6, -0.1);

    /// <summary>Standard deviations from the forward at which the skew shock reaches its cap.</summary>
    public double SkewWidth { get; init; } = 4;

    /// <summary>Smallest log-moneyness at which the skew shock reaches its cap.</summary>
    public double MinSkewWidth { get; init; } = 0.01;

    /// <summary>Factor on an expiry of positive value.</summary>
    public DeriveDiscount LongDiscount { get; init; } = new(0.95, 1, 0.08);

    /// <summary>Factor on an expiry of negative value.</summary>
    public DeriveDiscount ShortDiscount { get; init; } = new(1.04, 0.5, 0.08);

    /// <summary>Relative rise of each forward in the basis contingency.</summary>
    public double BasisMoveUp { get; init; } = 0.045;

    /// <summary>Relative fall of each forward in the basis contingency; negative.</summary>
    public double BasisMoveDown { get; init; } = -0.045;

    /// <summary>Weight of an expiry's basis loss at expiry.</summary>
    public double BasisWeight { get; init; } = 0.5;

    /// <summary>Increase of the basis weight per year to expiry.</summary>
    public double BasisWeightPerYear { get; init; } = 2;

    /// <summary>Share of the worst loss in the maintenance margin.</summary>
    public double MaintenanceFactor { get; init; } = 0.8;

    /// <summary>Share of the worst loss in the initial margin.</summary>
    public double InitialFactor { get; init; } = 1;

    /// <summary>Price of the settlement coin, in USD, below which the initial factor rises.</summary>
    public double PegThreshold { get; init; } = 0.98;

    /// <summary>Rise of the initial factor per dollar below the peg threshold.</summary>
    public double PegFactor { get; init; } = 2;

    /// <summary>
    /// Confidence of a feed below which the initial margin rises. The confidence is a score of reliability, from 0 to
    /// 1, that the feed reports with its value.
    /// </summary>
    public double ConfidenceThreshold { get; init; } = 0.55;

    /// <summary>Share of the notional value that is added at a confidence of 0.</summary>
    public double ConfidenceFactor { get; init; } = 1;

    /// <summary>Contingency on perpetuals.</summary>
    public DeriveContingency Perpetuals { get; init; } = new(0.015, 0.005);

    /// <summary>Contingency on short options that no long option of the same strike and expiry covers.</summary>
    public DeriveContingency NakedShorts { get; init; } = new(0.003, 0.002);

    /// <summary>Rules without Derive's charges for interest and basis risk, and without gradual settlement.</summary>
    private static DeriveMarginRules Grid => new()
    {
        LongDiscount = new(1, 0, 0),
        ShortDiscount = new(1, 0, 0),
        BasisWeight = 0,
        BasisWeightPerYear = 0,
        SettlementSeconds = 0,
    };

    /// <summary>
    /// Creates 16 scenarios modelled on CME SPAN. The price moves in thirds of the range, with volatility up and down
    /// by an absolute amount. Two extreme moves of twice the range have a weight of one third.
    /// </summary>
    /// <remarks>Source: L. McMillan, "Options as a Strategic Investment".</remarks>
    /// <param name="range">The largest relative price move of the regular scenarios.</param>
    /// <param name="shock">Volatility moves by 0.2 times this value, which is ten points at the default.</param>
    public static DeriveMarginRules CreateGrid16(double range, double shock = 0.5) => Grid with
    {
        Scenarios =
        [
            .. ListRegular(range, stepsPerSide: 3, [DeriveVolatilityShock.Up, DeriveVolatilityShock.Down]),
            new(-2 * range, DeriveVolatilityShock.None, Weight: 0.33),
            new(2 * range, DeriveVolatilityShock.None, Weight: 0.33),
        ],
        VolatilityUp = 0,
        VolatilityDown = 0,
        MinVolatilityUp = 0,
        VolatilityAdded = 0.2 * shock,
    };

    /// <summary>
    /// Creates 35 scenarios modelled on Deribit. The price moves in quarters of the range, with volatility up,
    /// unchanged and down. Extreme moves have the weight range / move (assumed).
    /// </summary>
    /// <remarks>Source: Deribit, "Portfolio Margin" (support pages).</remarks>
    /// <param name="range">The largest relative price move of the regular scenarios.</param>
    /// <param name="shock">The relative rise of volatility for a 30-day expiry. The fall is half as large.</param>
    public static DeriveMarginRules CreateGrid35(double range, double shock = 0.5) => Grid with
    {
        Scenarios =
        [
            .. ListRegular(
                range, stepsPerSide: 4,
                [DeriveVolatilityShock.Up, DeriveVolatilityShock.None, DeriveVolatilityShock.Down]),
            .. ListTails(range),
        ],
        VolatilityUp = shock,
        VolatilityDown = 0.5 * shock,
        MinVolatilityUp = 0.5,
    };

    /// <summary>Creates Derive's 33 scenarios for a range of the price: 23 within it, 8 tails and 2 skews.</summary>
    /// <param name="priceRange">Largest relative move of the regular scenarios; Derive's is 0.18.</param>
    public static DeriveScenario[] CreateScenarios(double priceRange)
    {
        const int Steps = 4;
        const double TailShare = 0.77;

        var scenarios = new List<DeriveScenario>();
        for (var step = -Steps; step <= Steps; step++)
        {
            var move = priceRange * step / Steps;
            scenarios.Add(new(move, DeriveVolatilityShock.Up));
            if (Math.Abs(step) < Steps)
            {
                scenarios.Add(new(move, DeriveVolatilityShock.None));
                scenarios.Add(new(move, DeriveVolatilityShock.Down));
            }
        }

        scenarios.AddRange(ListTails(TailShare * priceRange));
        scenarios.Add(new(0, DeriveVolatilityShock.Linear));
        scenarios.Add(new(0, DeriveVolatilityShock.Absolute));
        return [.. scenarios];
    }

    private static IEnumerable<DeriveScenario> ListRegular(
        double range, int stepsPerSide, DeriveVolatilityShock[] shocks) =>
        from step in Enumerable.Range(-stepsPerSide, 2 * stepsPerSide + 1)
        from shock in shocks
        select new DeriveScenario(range * step / stepsPerSide, shock);

    /// <summary>Returns extreme moves, weighted so that a linear position loses at most a given share.</summary>
    private static IEnumerable<DeriveScenario> ListTails(double share) =>
        from move in (double[])[-0.66, -0.33, 0.5, 1, 2, 3, 4, 5]
        select new DeriveScenario(move, DeriveVolatilityShock.Up, Math.Min(share / Math.Abs(move), 1));
}
