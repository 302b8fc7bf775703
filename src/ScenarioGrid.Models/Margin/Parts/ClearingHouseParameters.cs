using ScenarioGrid.Kernel.Margin;
using ScenarioGrid.Kernel.Positions;
using ScenarioGrid.Models.Parts.Credit;
using ScenarioGrid.Models.Parts.Prices;

namespace ScenarioGrid.Models.Margin.Parts;

/// <summary>Parameters of <see cref="ClearingHouse"/>.</summary>
/// <remarks>
/// Defaults follow a large dYdX v4 market where dYdX defines a value. Traders' leverage is estimated from the
/// liquidations of 10 October 2025.
/// </remarks>
public abstract record ClearingHouseParameters : IDataDependentParameters, IConstrainedParameters, IExactFigures
{
    private const int MaxListedFactors = 12;

    /// <summary>
    /// File of real accounts that replace the generated cohorts, with the margin tiers of their markets, as in
    /// <c>{file: positions.csv, assets: markets.csv}</c>.
    /// </summary>
    public MarginBook? Positions { get; init; }

    /// <summary>The response of the accounts to the margin terms.</summary>
    public OpeningEquityParameters Opening { get; init; } = new();

    /// <summary>
    /// Initial margin under which the positions were opened. The default, none, stands for initialMargin under
    /// current, or else in the scenario.
    /// </summary>
    [Bounds(0.0005, 1, AllowsNone = true), DefaultsToBaseValue("initialMargin", AppliesWithData = true)]
    public Quantity<Fraction> BookInitialMargin { get; init; } = new(Quantity.None);

    /// <summary>The token that the exchange takes as margin.</summary>
    public CollateralParameters Collateral { get; init; } = new();

    /// <summary>Margin mode, which determines how much of a trader's money backs a position.</summary>
    public MarginMode MarginMode { get; init; }

    /// <summary>Number of cohorts of identical positions on each side.</summary>
    [NumericalSetting]
    [Bounds(2, 32, IsInteger = true)] public Quantity<Count> Cohorts { get; init; } = new(16);

    /// <summary>Initial value of all long positions, which equals that of all short positions.</summary>
    [Bounds(1e3, 1e12)] public Quantity<Usd> OpenInterest { get; init; } = new(500e6);

    /// <summary>
    /// Median leverage that traders choose, weighted by open interest. With the default leverageSpread, a fall of
    /// 16 % liquidates about a tenth of the longs, as on 10 October 2025 (19.1bn of 217bn USD). That is a mean over
    /// all exchanges and contracts. A single contract can have several times as much, so its range is wide.
    /// </summary>
    [Sourced("Liquidations of 10 October 2025", IsEstimate = true)]
    [Plausible(1, 5)]
    [Bounds(0.01, 1000)] public Quantity<Number> Leverage { get; init; } = new(1.5);

    /// <summary>
    /// Standard deviation of the logarithm of traders' leverage, calibrated together with leverage.
    /// </summary>
    [Sourced("Liquidations of 10 October 2025", IsEstimate = true)]
    [Bounds(0, 2)] public Quantity<Number> LeverageSpread { get; init; } = new(1.1);

    /// <summary>
    /// Margin required to open a position, as a share of its value. Its inverse is the maximum leverage (dYdX 2 to
    /// 20 %, Hyperliquid 2.5 to 33 %).
    /// </summary>
    [RiskTerm(Looser.Lower, BookTerm.LiquidationThreshold, UsedIf = nameof(OpeningEquityParameters.TradersAdapt))]
    [Bounds(0.0005, 1)] public Quantity<Fraction> InitialMargin { get; init; } = new(0.05);

    /// <summary>Share of the initial margin below which a position is liquidated (dYdX 60 %, small tokens 50 %;
    /// Hyperliquid 50 %).</summary>
    [Sourced("dYdX")] [RiskTerm(Looser.Neither)]
    [Bounds(0.01, 0.99)] public Quantity<Fraction> MaintenanceFraction { get; init; } = new(0.6);

    /// <summary>
    /// Maximum liquidation fee as a share of the liquidated value. It goes to the insurance fund (dYdX 1.5 %).
    /// </summary>
    [Sourced("dYdX")]
    [Bounds(0, 0.1)] public Quantity<Fraction> LiquidationFee { get; init; } = new(0.015);

    /// <summary>Maximum share of a position that is closed per block (dYdX 10 %).</summary>
    [Sourced("dYdX")] [RiskTerm(Looser.Neither)]
    [Bounds(0.001, 1)] public Quantity<Fraction> ClosePerBlock { get; init; } = new(0.1);

    /// <summary>
    /// Multiple of the maintenance margin that a partial liquidation would restore without its fee and slippage
    /// (assumed). A large value closes almost the whole position. If closePerBlock binds, the liquidation stops as
    /// soon as the maintenance margin is met.
    /// </summary>
    [Bounds(1.01, 100)] public Quantity<Number> RestoredMargin { get; init; } = new(1.2);

    /// <summary>
    /// Maximum discount at which a bankrupt position may be sold, as a multiple of the maintenance margin rate
    /// (dYdX 1.5).
    /// </summary>
    [Sourced("dYdX")]
    [Bounds(0.05, 10)] public Quantity<Number> FillSpread { get; init; } = new(1.5);

    /// <summary>Initial balance of the insurance fund.</summary>
    [RiskTerm(Looser.Lower)]
    [Bounds(0, 1e12)] public Quantity<Usd> InitialInsuranceFund { get; init; } = new(0);

    /// <summary>The vault that takes over positions which the venue cannot absorb.</summary>
    public BackstopVaultParameters Backstop { get; init; } = new();

    /// <summary>
    /// Funding rate that longs pay shorts when the contract trades at the mark price (1.25e-5 per hour).
    /// </summary>
    [Bounds(0, 5)] public Quantity<PerYear> FundingInterest { get; init; } = new(0.1095);

    /// <summary>Maximum absolute funding rate (0.4 % per hour).</summary>
    [RiskTerm(Looser.Neither)]
    [Bounds(0, 10_000)] public Quantity<PerYear> FundingCap { get; init; } = new(35);

    /// <summary>
    /// Multiple of the maintenance margin below which traders receive a margin call (exchanges warn at a margin
    /// ratio of 80 %, unverified).
    /// </summary>
    [Bounds(1, 5)] public Quantity<Number> MarginCallRatio { get; init; } = new(1.25);

    /// <summary>
    /// Probability that a cohort with isolated margin responds to margin calls, drawn once per path.
    /// With a file of positions, it applies to every row.
    /// </summary>
    [DisplayName("share of traders who react")]
    [Bounds(0, 1)] public Quantity<Fraction> ResponsiveShare { get; init; } = new(0);

    /// <summary>Traders' free collateral at the exchange, as a share of their margin (assumed).</summary>
    [Bounds(0, 10)] public Quantity<Fraction> FreeCollateralShare { get; init; } = new(0.5);

    /// <summary>Mean time until a responsive cohort meets a margin call (assumed).</summary>
    [DelaysNoLosses]
    [Bounds(0, 604_800)] public Quantity<Second> ReactionDelay { get; init; } = new(600);

    /// <summary>
    /// Value of a single position. Each liquidated position costs one transaction's gas (assumed). With a file of
    /// positions, the default is their mean value.
    /// </summary>
    [Bounds(100, 1e9)] public Quantity<Usd> PositionSize { get; init; } = new(20_000);

    /// <summary>Validity check of the oracle price.</summary>
    public PriceCheckParameters PriceCheck { get; init; } = new();

    public Keepers.Parameters Keepers { get; init; } =
        new() { KeeperLatency = new(2), LiquidationGas = new(500_000) };

    /// <summary>The terms of the markets that the campaign names.</summary>
    public AddedParameters MarketSettings { get; init; } = AddedParameters.None;

    /// <inheritdoc/>
    public IEnumerable<(string Parameter, string Message)> Check()
    {
        if (Positions is not { HasTiers: true } book)
        {
            return [];
        }

        var factors = book.FindActiveMarkets().Select(market => book.Markets[market].Factor).Distinct().ToList();
        var listed = string.Join(", ", factors.Take(MaxListedFactors));
        return book.Pricing is null && factors.Count > 1
            ? [("oracle", $"the markets follow the price factors {listed}; replace oracle and router by the maps "
                + "oracles and routers, with one entry for each factor")]
            : MarketTerms.Check(book, MarketSettings);
    }

    /// <inheritdoc/>
    public IEnumerable<(string Parameter, string Message)> GetWarnings()
    {
        if (!Opening.TradersAdapt && !BookInitialMargin.IsNone && InitialMargin < BookInitialMargin)
        {
            yield return ("initialMargin", "initialMargin allows more leverage than when the positions were "
                + "opened, but new positions are not simulated, so the change looks safer than it is in the long "
                + "run; set 'tradersAdapt: true' to let traders use that leverage");
        }
    }

    /// <inheritdoc/>
    public IEnumerable<(string Parameter, string Remedy)> GetInactive() => Opening.GetInactive();

    /// <inheritdoc/>
    public void Adapt(ParameterChanges changes)
    {
        ArgumentNullException.ThrowIfNull(changes);
        string[] generated = ["cohorts", "openInterest", "leverage", "leverageSpread", "marginMode"];
        Array.ForEach(generated, name => changes.Exclude(name, "the positions and their margin come from a file"));
        var meanValue = Positions!.Accounts.SelectMany(account => account.Positions).Average(Positions.GetValue);
        changes.SetDefault("positionSize", Math.Clamp(meanValue, 100, 1e9));
        if (Positions.HasTokenCollateral)
        {
            changes.Exclude("collateralShare", "the column tokenCollateral states the tokens of each account");
        }

        if (Positions.HasTiers)
        {
            const string Reason = "the file of markets states the margins; set assets.MARKET.initialMargin instead";
            string[] flat = ["initialMargin", "maintenanceFraction", "bookInitialMargin"];
            Array.ForEach(flat, name => changes.Exclude(name, Reason));
            MarketTerms.Add(Positions, changes);
        }
    }

    /// <inheritdoc/>
    public IEnumerable<ExactFigure> GetFigures(IWiredInstance self) =>
        Positions is { HasTiers: true } book ? MarketTerms.ListFigures(book, this) : [];
}
