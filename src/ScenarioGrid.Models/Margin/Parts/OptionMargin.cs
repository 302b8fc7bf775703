using ScenarioGrid.Models.Formulas.Options;
using ScenarioGrid.Models.Parts.Options;

namespace ScenarioGrid.Models.Margin.Parts;

/// <summary>
/// Margin methodology of an options exchange. A scenario here is one hypothetical move of price and volatility, and a
/// grid is a set of such scenarios.
/// </summary>
public enum MarginModel
{
    /// <summary>Each leg is margined separately, and options and perpetuals are held in separate accounts.</summary>
    Isolated,

    /// <summary>
    /// All of a trader's legs share one account, and the margin of a spread is capped at its maximum loss.
    /// </summary>
    Cross,

    /// <summary>The worst of 16 scenarios, modelled on those of CME SPAN.</summary>
    Grid16,

    /// <summary>The worst of 35 scenarios, modelled on those of Deribit.</summary>
    Grid35,

    /// <summary>
    /// Portfolio margin of the exchange Derive (its contract PMRM2): 33 scenarios, plus charges for basis risk and for
    /// risks that the scenarios miss.
    /// </summary>
    Derive,
}

/// <summary>Parameters of <see cref="OptionMargin"/>.</summary>
public sealed record OptionMarginParameters : PartParameters, IConstrainedParameters
{
    private const double DeriveAddOn = 0.03;
    private const double GridAddOn = 0.015;

    /// <summary>
    /// Margin methodology. The value derive selects Derive's portfolio margin (PMRM2), and gives Derive's own scenarios
    /// at the default priceRange and volatilityShock. The grids are generic and do not reproduce any exchange's margin.
    /// </summary>
    [Sourced("Derive")]
    public MarginModel MarginModel { get; init; } = MarginModel.Derive;

    /// <summary>
    /// Largest price move among the regular scenarios of a grid (Deribit 16 %, Derive 18 %). It does not affect
    /// accounts with the standard margin, which are by default those without options.
    /// </summary>
    [Sourced("Derive")] [RiskTerm(Looser.Lower, UsedIf = nameof(OpeningEquityParameters.TradersAdapt))]
    [Bounds(0.01, 0.45)] public Quantity<Fraction> PriceRange { get; init; } = new(0.18);

    /// <summary>
    /// Relative increase in volatility in a grid's upward scenarios, for a 30-day expiry (Deribit and Derive 50 %). The
    /// model grid-16 instead applies an absolute shift of one fifth of this value.
    /// </summary>
    [Sourced("Derive")] [RiskTerm(Looser.Lower, UsedIf = nameof(OpeningEquityParameters.TradersAdapt))]
    [Bounds(0, 1.5)] public Quantity<Fraction> VolatilityShock { get; init; } = new(0.5);

    /// <summary>Share of the worst loss in the scenarios that is part of the maintenance margin.</summary>
    [Sourced("Derive")] [RiskTerm(Looser.Neither)]
    [Bounds(0.1, 1)] public Quantity<Fraction> MaintenanceFactor { get; init; } = new(0.8);

    /// <summary>
    /// Maintenance margin on perpetuals in addition to the scenarios, as a share of their value. The initial margin is
    /// a third higher. With none, it is 3 % under derive, as deployed in December 2025, and 1.5 % under the grids.
    /// </summary>
    [Sourced("Derive")] [RiskTerm(Looser.Lower, UsedIf = nameof(OpeningEquityParameters.TradersAdapt))]
    [Bounds(0, 1, AllowsNone = true)] public Quantity<Fraction> PerpetualAddOn { get; init; } = new(Quantity.None);

    /// <summary>
    /// Maintenance margin on collateral in the underlying in addition to the scenarios, as a share of its value. The
    /// initial margin is a third higher. The default is that of Derive's test cases. In December 2025, it deployed
    /// 10.6 % for BTC and 5.6 % for ETH.
    /// </summary>
    [RiskTerm(Looser.Lower, UsedIf = nameof(OpeningEquityParameters.TradersAdapt))]
    [Bounds(0, 0.5)] public Quantity<Fraction> CollateralHaircut { get; init; } = new(0.015);

    /// <summary>Initial margin of perpetuals under the standard margin, as a share of their value.</summary>
    [Sourced("Derive")] [RiskTerm(Looser.Lower, UsedIf = nameof(OpeningEquityParameters.TradersAdapt))]
    [Bounds(0.001, 1)] public Quantity<Fraction> StandardInitialMargin { get; init; } = new(0.1);

    /// <summary>Maintenance margin of perpetuals under the standard margin, as a share of their value.</summary>
    [Sourced("Derive")] [RiskTerm(Looser.Neither)]
    [Bounds(0.0005, 1)] public Quantity<Fraction> StandardMaintenanceMargin { get; init; } = new(0.065);

    /// <summary>
    /// Equity above the maintenance margin that a liquidation restores, as a share of that margin (Derive 15 %).
    /// </summary>
    [Sourced("Derive")]
    [Bounds(0.01, 5)] public Quantity<Fraction> LiquidationBuffer { get; init; } = new(0.15);

    /// <summary>Returns the add-on on perpetuals, which by default depends on the model.</summary>
    public double GetPerpetualAddOn()
    {
        var modelsOwn = MarginModel == MarginModel.Derive ? DeriveAddOn : GridAddOn;
        return PerpetualAddOn.IsNone ? modelsOwn : PerpetualAddOn;
    }

    /// <inheritdoc/>
    public IEnumerable<(string Parameter, string Message)> Check()
    {
        if (StandardMaintenanceMargin > StandardInitialMargin)
        {
            yield return ("standardMaintenanceMargin", FormattableString.Invariant(
                $"standardMaintenanceMargin is {100 * StandardMaintenanceMargin:G6} %, which is above ")
                + "standardInitialMargin; change both");
        }
    }

    /// <inheritdoc/>
    public IEnumerable<(string Parameter, string Remedy)> GetInactive()
    {
        string[] ofScenarios =
            ["priceRange", "volatilityShock", "maintenanceFactor", "perpetualAddOn", "collateralHaircut"];
        return MarginModel is MarginModel.Isolated or MarginModel.Cross
            ? ofScenarios.Select(name => (name, "set marginModel to derive, grid-16 or grid-35"))
            : [];
    }
}

/// <summary>Initial and maintenance margin of portfolios of options and perpetuals.</summary>
/// <remarks>
/// <para>Perpetuals, tokens and naked short options count at their notional value:</para>
/// <code>
/// standard initial       = option margin + standardInitialMargin * perpetuals + 25 % * tokens
/// standard maintenance   = option margin + standardMaintenanceMargin * perpetuals + 20 % * tokens
/// add-on                 = perpetualAddOn * perpetuals + collateralHaircut * tokens
/// portfolio initial      = worst loss + 4 / 3 * add-on + 0.5 % * naked shorts
/// portfolio maintenance  = maintenanceFactor * worst loss + add-on + 0.3 % * naked shorts
/// </code>
/// <para>
/// The option margin is that of <see cref="StandardMargin"/>, and the worst loss that of <see cref="DeriveMargin"/>,
/// assuming no interest, fully trusted price feeds and a settlement currency at its peg. The grids have other
/// scenarios, and no charges for interest or basis risk. Token collateral moves with the price in all scenarios.
/// </para>
/// <para>Accounts without options have the standard margin under every model, unless a file states otherwise.</para>
/// <para>Source: Derive (standard margin and PMRM2). The grids reproduce only the scenarios of Deribit and CME SPAN,
/// not their complete margin rules.</para>
/// </remarks>
public sealed class OptionMargin(OptionMarginParameters p) : Part
{
    /// <summary>Share of the margin that may still be missing from the buffer when an auction ends.</summary>
    private const double AuctionTolerance = 0.002;

    private readonly MarginEngine _engine = new(p);

    private DeriveExpiry[] _expiries = [];
    private DeriveOption[] _options = [];
    private Vec _price;

    /// <summary>
    /// Factor by which a market maker's margin rises because the book must be split across several accounts.
    /// </summary>
    public Lane<Number> SplitMarginMultiple { get; } = Lane.Input<Number>("pricer.splitMarginMultiple", fallback: 1);

    /// <summary>
    /// Share of liquidations that reach the chain in a tick. It is 0 if a liquidation does not fit into one
    /// transaction.
    /// </summary>
    public Lane<Fraction> Reach { get; } = Lane.Input<Fraction>("pricer.includedInTick", fallback: 1);

    /// <summary>Liquidator's cost from gas and pricing errors, as a share of the account's notional value.</summary>
    public Lane<Fraction> CostShare { get; } = Lane.Input<Fraction>("pricer.costShare", fallback: 0);

    /// <summary>
    /// Returns the share of an under-margined account that liquidators can take over in a tick. They act only if the
    /// reward for the whole account covers their costs. The share is limited by chain capacity and by the amount that
    /// restores the margin plus the buffer. An auction that has begun continues until then.
    /// </summary>
    public Vec GetLiquidationShare(int i, Vec equity, Vec margin, Vec reward, Vec size, Mask isInAuction)
    {
        var deficit = (1 + p.LiquidationBuffer) * margin - equity;
        var isLiquidatable = (equity < margin) | (isInAuction & (deficit > AuctionTolerance * margin));
        var isWorthLiquidating = isLiquidatable & (reward >= CostShare[i] * size);
        return Vec.Where(isWorthLiquidating, Vec.Min(Reach[i], ShareToRestoreMargin(deficit, equity - reward)));
    }

    /// <summary>
    /// Returns the share of an account that must be sold to remove a margin deficit: deficit / (deficit + proceeds),
    /// where proceeds are those from selling the whole account.
    /// </summary>
    public static Vec ShareToRestoreMargin(Vec deficit, Vec proceeds) => deficit / (deficit + Vec.Max(proceeds, 0));

    /// <summary>Reads a book that is valued at the given price. Call it before <see cref="Compute"/>.</summary>
    internal void Price(OptionBook book, int i, Vec price)
    {
        Array.Resize(ref _expiries, book.Expiries);
        for (var e = 0; e < _expiries.Length; e++)
        {
            var count = book.First(e + 1) - book.First(e);
            _expiries[e] = new DeriveExpiry(book.First(e), count, book.YearsToExpiry(e), price * book.GetBasis(e));
        }

        Array.Resize(ref _options, book.Contracts);
        for (var c = 0; c < _options.Length; c++)
        {
            _options[c] = new DeriveOption(
                book.Strike[c, i], book.LogMoneyness[c, i], book.StdDev[c, i], book.CallPutSign(c), book.Mark[c, i]);
        }

        _price = price;
        _engine.Price(new DeriveMarket(price, _expiries, _options));
    }

    /// <inheritdoc cref="MarginEngine.Compute"/>
    internal void Compute(in MarginPositions positions, Span<Vec> initial, Span<Vec> maintenance) =>
        _engine.Compute(new DeriveMarket(_price, _expiries, _options), positions, initial, maintenance);
}
