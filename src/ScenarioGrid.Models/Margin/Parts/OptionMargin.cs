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
public sealed record OptionMarginParameters : PartParameters
{
    /// <summary>
    /// Margin methodology. The value derive selects Derive's portfolio margin (PMRM2), and gives Derive's own scenarios
    /// at the default priceRange and volatilityShock. The grids are generic and do not reproduce any exchange's margin.
    /// </summary>
    [Sourced("Derive")]
    public MarginModel MarginModel { get; init; } = MarginModel.Derive;

    /// <summary>
    /// Largest price move among the regular scenarios of a grid (Deribit 16 %, Derive 18 %). Accounts without options
    /// always have an initial margin of 10 % and a maintenance margin of 6.5 %.
    /// </summary>
    [Sourced("Derive")] [RiskTerm(Looser.Neither)]
    [Bounds(0.01, 0.45)] public Quantity<Fraction> PriceRange { get; init; } = new(0.18);

    /// <summary>
    /// Relative increase in volatility in a grid's upward scenarios, for a 30-day expiry (Deribit and Derive 50 %). The
    /// model grid-16 instead applies an absolute shift of one fifth of this value.
    /// </summary>
    [Sourced("Derive")] [RiskTerm(Looser.Neither)]
    [Bounds(0, 1.5)] public Quantity<Fraction> VolatilityShock { get; init; } = new(0.5);

    /// <summary>
    /// Equity above the maintenance margin that a liquidation restores, as a share of that margin (Derive 15 %).
    /// </summary>
    [Sourced("Derive")]
    [Bounds(0.01, 5)] public Quantity<Fraction> LiquidationBuffer { get; init; } = new(0.15);
}

/// <summary>
/// The positions for which <see cref="OptionMargin"/> computes margins. Each kind of trader has the same number of
/// accounts, which differ only in their collateral. Market makers are the first kind.
/// </summary>
/// <param name="options">Contracts held, [kind][contract]. Kinds without options come last and have no row.</param>
/// <param name="perpetuals">Perpetuals of each kind, in tokens.</param>
/// <param name="collateral">Collateral of each account that is held in the underlying, in tokens.</param>
public readonly ref struct MarginPositions(
    double[][] options, ReadOnlySpan<Vec> perpetuals, ReadOnlySpan<Vec> collateral)
{
    /// <summary>Contracts held, [kind][contract].</summary>
    public double[][] Options { get; } = options;

    /// <summary>Perpetuals of each kind, in tokens.</summary>
    public ReadOnlySpan<Vec> Perpetuals { get; } = perpetuals;

    /// <summary>Token collateral of each account, grouped by kind of trader.</summary>
    public ReadOnlySpan<Vec> Collateral { get; } = collateral;

    /// <summary>Number of accounts per kind of trader.</summary>
    public int AccountsPerKind { get; } = collateral.Length / perpetuals.Length;
}

/// <summary>Initial and maintenance margin of portfolios of options and perpetuals.</summary>
/// <remarks>
/// <para>Perpetuals and short options count at their notional value:</para>
/// <code>
/// standard initial      = option margin from <see cref="StandardMargin"/> + 10 % * perpetuals
/// standard maintenance  = option margin from <see cref="StandardMargin"/> + 6.5 % * perpetuals
/// grid initial          = worst loss + 0.5 % * short options + 2 % * perpetuals
/// grid maintenance      = 0.8 * worst loss + 0.3 % * short options + 1.5 % * perpetuals
/// </code>
/// <para>
/// The model derive uses <see cref="DeriveMargin"/>, assuming no interest, fully trusted price feeds and a settlement
/// currency at its peg. Token collateral moves with the price in its scenarios and has a haircut of 2 % (maintenance
/// 1.5 %).
/// </para>
/// <para>Accounts without options have the standard margin under every model. Under derive their token collateral has
/// the haircut of Derive's standard margin, 25 % (maintenance 20 %). The other models apply no haircut.</para>
/// <para>Source: Derive (standard margin and PMRM2); for grids <see cref="MarginGrid"/>.</para>
/// </remarks>
public sealed class OptionMargin(OptionMarginParameters p) : Part
{
    private const double StandardInitialHaircut = 0.25;
    private const double StandardMaintenanceHaircut = 0.2;

    /// <summary>Share of the margin that may still be missing from the buffer when an auction ends.</summary>
    private const double AuctionTolerance = 0.002;

    private static readonly DeriveContingency PortfolioHaircut = new DeriveMarginRules().Underlying;

    private readonly StandardMargin _standard = new();

    private readonly DeriveMargin? _derive = p.MarginModel != MarginModel.Derive ? null : new(new DeriveMarginRules
    {
        Scenarios = DeriveMarginRules.CreateScenarios(p.PriceRange),
        VolatilityUp = p.VolatilityShock,
        VolatilityDown = 0.6 * p.VolatilityShock,
    });

    private readonly MarginGrid? _grid = p.MarginModel switch
    {
        MarginModel.Grid16 => MarginGrid.Create16(p.PriceRange, p.VolatilityShock),
        MarginModel.Grid35 => MarginGrid.Create35(p.PriceRange, p.VolatilityShock),
        _ => null,
    };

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

    /// <summary>True when the margin of an account depends on its token collateral.</summary>
    public bool HasCollateralHaircut => _derive is not null;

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

    /// <summary>
    /// Precomputes the values that depend on the time to each expiry. They are the same on all paths.
    /// </summary>
    public void Begin(OptionBook book) => _grid?.Begin(book);

    /// <summary>
    /// Computes the initial and maintenance margin of each account at the book's marks. The results scale with the
    /// position sizes, and are in dollars if the sizes are in tokens.
    /// </summary>
    /// <param name="book">The listed options.</param>
    /// <param name="i">Index of the vector of paths.</param>
    /// <param name="price">Price of the underlying.</param>
    /// <param name="positions">Positions and token collateral of the accounts.</param>
    /// <param name="initial">Receives the initial margin of each account.</param>
    /// <param name="maintenance">Receives the maintenance margin of each account.</param>
    public void ComputeMargins(
        OptionBook book, int i, Vec price, in MarginPositions positions, Span<Vec> initial, Span<Vec> maintenance)
    {
        var optionKinds = positions.Options.Length;
        if (_derive is not null)
        {
            ComputeDeriveMargins(_derive, book, i, price, positions, initial, maintenance);
        }

        Span<Vec> worstLosses = stackalloc Vec[optionKinds];
        worstLosses.Clear();
        _grid?.ComputeWorstLosses(book, i, price, positions.Options, positions.Perpetuals[..optionKinds], worstLosses);
        for (var kind = _derive is null ? 0 : optionKinds; kind < positions.Perpetuals.Length; kind++)
        {
            var notional = Vec.Abs(positions.Perpetuals[kind]) * price;
            var options = kind < optionKinds ? positions.Options[kind] : null;
            var margins = _grid is not null && options is not null
                ? ComputeGridMargins(worstLosses[kind], notional, TotalShortSize(options) * price)
                : ComputeStandardMargins(book, i, price, notional, options);
            for (var a = kind * positions.AccountsPerKind; a < (kind + 1) * positions.AccountsPerKind; a++)
            {
                var collateral = HasCollateralHaircut ? positions.Collateral[a] * price : 0;
                initial[a] = margins.Initial + StandardInitialHaircut * collateral;
                maintenance[a] = margins.Maintenance + StandardMaintenanceHaircut * collateral;
            }
        }

        // Market makers come first. Only their books are too large for a single account.
        for (var a = 0; a < positions.AccountsPerKind; a++)
        {
            initial[a] *= SplitMarginMultiple[i];
            maintenance[a] *= SplitMarginMultiple[i];
        }
    }

    /// <summary>Computes the margins of the accounts that hold options by Derive's portfolio margin.</summary>
    private static void ComputeDeriveMargins(DeriveMargin derive, OptionBook book, int i, Vec price,
        in MarginPositions positions, Span<Vec> initial, Span<Vec> maintenance)
    {
        Span<DeriveExpiry> expiries = stackalloc DeriveExpiry[book.Expiries];
        for (var e = 0; e < expiries.Length; e++)
        {
            expiries[e] = new DeriveExpiry(e * book.Strikes, book.Strikes, book.YearsToExpiry(e), Forward: price);
        }

        Span<DeriveOption> options = stackalloc DeriveOption[book.Contracts];
        for (var c = 0; c < options.Length; c++)
        {
            options[c] = new DeriveOption(
                book.Strike[c, i], book.LogMoneyness[c, i], book.StdDev[c, i], book.CallPutSign(c));
        }

        Span<DeriveAccount> accounts = stackalloc DeriveAccount[positions.Options.Length * positions.AccountsPerKind];
        for (var a = 0; a < accounts.Length; a++)
        {
            var kind = a / positions.AccountsPerKind;
            var account = derive.AddPerpetuals(new DeriveAccount(kind), positions.Perpetuals[kind], price, price);
            var collateral = positions.Collateral[a] * price;
            accounts[a] = derive.AddCollateral(account, collateral, PortfolioHaircut, isRiskCancelling: true);
        }

        derive.Compute(new DeriveMarket(price, expiries, options), positions.Options, accounts, initial, maintenance);
    }

    private static (Vec Initial, Vec Maintenance) ComputeGridMargins(Vec worstLoss, Vec perpetuals, Vec shortOptions)
    {
        var initial = worstLoss + (0.02 * perpetuals + 0.005 * shortOptions);
        var maintenance = 0.8 * worstLoss + (0.015 * perpetuals + 0.003 * shortOptions);
        return (initial, maintenance);
    }

    private (Vec Initial, Vec Maintenance) ComputeStandardMargins(
        OptionBook book, int i, Vec price, Vec perpetuals, double[]? options)
    {
        var initial = 0.1 * perpetuals;
        var maintenance = 0.065 * perpetuals;
        for (var e = 0; options is not null && e < book.Expiries; e++)
        {
            var legs = _standard.Compute(book, i, price, options, e, p.MarginModel == MarginModel.Cross);
            initial += legs.Initial;
            maintenance += legs.Maintenance;
        }

        return (initial, maintenance);
    }

    private static double TotalShortSize(double[] held)
    {
        var sold = 0.0;
        foreach (var size in held)
        {
            sold += Math.Max(-size, 0);
        }

        return sold;
    }
}
