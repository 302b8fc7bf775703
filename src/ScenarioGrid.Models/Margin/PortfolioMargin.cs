using ScenarioGrid.Kernel.Options;
using ScenarioGrid.Models.Formulas.Routing;
using ScenarioGrid.Models.Margin.Parts;
using ScenarioGrid.Models.Parts.Credit;
using ScenarioGrid.Models.Parts.Options;
using ScenarioGrid.Models.Parts.Prices;
using ScenarioGrid.Models.Parts.Trading;

namespace ScenarioGrid.Models.Margin;

/// <summary>
/// Exchange for options and perpetuals that computes margin per leg, per account, or from the worst of a set of stress
/// scenarios for the whole portfolio.
/// </summary>
/// <remarks>
/// <para>
/// E is the equity of an account at the oracle price and V its equity at the market price (see
/// <see cref="OptionAccounts"/>). M is its maintenance margin, computed by <see cref="OptionMargin"/>. If E is below M,
/// liquidators take over a share f of the account in an auction:
/// </para>
/// <code>
/// opening price    = max(E - discount * M, 0)
/// value to bidder  = V - discount * M - cost of hedging on the venues
/// bid              = f * min(value to bidder, opening price)
/// </code>
/// <para>
/// The auction takes over a share of the account in every block, so that the hedges of a long tick are spread over the
/// venue's refills. It ends when E reaches (1 + liquidationBuffer) * M.
/// </para>
/// <para>
/// The insurance fund pays a negative bid. At the end of the run, accounts with V below 0 are taken over in full, even
/// if liquidation is not possible. Market makers hedge their delta with perpetuals at fixed intervals, and arbitrageurs
/// pass these trades on to the venues. With isolated margin, a trader's options and perpetuals are held in two separate
/// accounts.
/// </para>
/// <para>
/// With a file of positions, its accounts replace the generated traders. Each option starts at its own quote, and is
/// not relisted. No account hedges, and dated futures count as perpetuals until they expire. Before the start,
/// the accounts can respond to the margin terms as in <c>perpetual-margin</c>. Today's terms are those under current,
/// or else in the scenario. With a file, tradersAdapt is false by default. Generated traders have always adapted,
/// because each holds a multiple of its initial margin.
/// </para>
/// <para>
/// Market makers and liquidators hedge at any cost. They are charged the difference between the market price and the
/// average price of their trade on the venue's bids or asks (see <see cref="HedgePrices"/>). The charge is at least 0
/// and at most the whole price, which is also the charge for tokens beyond all depth. If the hedges far exceed the
/// depth, bad debt can therefore reach the open interest. Include the depth of every exchange on which they can hedge.
/// Liquidators pay for the price impact of a market makers' hedge only from the next block on, which understates their
/// cost in the block of that hedge.
/// </para>
/// <para>
/// Source: Derive (auctions, socialised losses), Hyperliquid (deleveraging). The mix of traders is assumed. Margin
/// calls, interest, open orders, further underlyings and other collateral are not modelled.
/// </para>
/// </remarks>
/// <example><code>
/// instances:
///   eth: {kind: merton-jump-market}
///   feed: {kind: push-feed, market: eth}
///   book: {kind: order-book-venue, market: eth}
///   surface: {kind: volatility-surface, market: eth}
///   exchange: {kind: portfolio-margin, oracle: feed, router: book,
///     surface: surface, marginModel: derive, openInterest: 400M USD}
/// </code></example>
[Component("portfolio-margin", Family.Margin)]
[SameInstance("surface/market", "oracle/market"), SameInstance("surface/market", "router/market")]
[Protocol("Derive", "Lyra", Scope = "Models its portfolio margin, auctions and socialised losses.")]
[Protocol("Deribit", Scope = "Approximation. Liquidations are auctions, as at Derive.")]
[Slot(
    "surface",
    "Implied volatilities at which options are valued. A paused surface keeps its last volatilities for margins "
    + "and the opening prices of auctions. Bids, hedges and the measures use the present ones.")]
[Slot(
    "chain",
    "Chain on which the contracts run, and whose halts they share. Auctions and hedges stop during a halt. Its gas "
    + "price and congestion pass only through a pricer on that chain.")]
[Slot(
    "oracle",
    "Oracle by which the contracts value the underlying asset. Its lag and errors decide liquidations, but losses "
    + "are valued at the market price. Liquidations stop while it reverts or is older than maxPriceAge. Otherwise a "
    + "paused oracle's last price is used.")]
[Slot(
    "pricer",
    "On-chain pricing, which adds its cost and its limited throughput to liquidations. They stop while it is "
    + "paused, its chain or gateway is down, or an account exceeds its gas limit. Its limit on positions raises "
    + "market makers' margin. Without it, liquidations need no gas.")]
[Slot(
    "router",
    "Venue or router at which the underlying is traded. Market makers and liquidators pay its fee and price "
    + "impact. Hedges and auctions stop while it is closed.")]
[MainParameters(
    "marginModel", "openInterest", "priceRange", "volatilityShock", "initialInsuranceFund", "optionShare", "buffer",
    "auctionTime", "discount", "shortfall")]
[MainMeasures("badDebt", "insuranceDraw", "socialisedLoss", "capitalPerNotional")]
public sealed class PortfolioMargin : QuotingComponent, IPositionHolder, IDepthClaimant
{
    /// <summary>
    /// Number of fixed-point iterations for the initial collateral. Each divides the error by 4 at the default price
    /// range.
    /// </summary>
    private const int CollateralRounds = 12;

    private readonly Parameters _p;
    private readonly OptionTraders _traders;
    /// <summary>Number of accounts per kind of trader. They differ in their collateral buffer.</summary>
    private readonly int _accountsPerKind;

    /// <summary>Number of the first accounts, which hold the market makers' options. It is 0 with a file.</summary>
    private readonly int _makerAccounts;

    /// <summary>Buffers with a value for each account. A file has too many for the stack.</summary>
    private readonly Vec[] _initialMargins;
    private readonly Vec[] _maintenanceMargins;
    private readonly Vec[] _takenShares;

    private bool _isMarginUpdateDue;
    private bool _isHedgeDue;
    private double _auctionProgress;
    private double _auctionSeconds;
    /// <summary>Market equity below which an account is taken over in full. It applies only in the last tick.</summary>
    private double _writeOffEquity;

    public PortfolioMargin(Parameters p)
    {
        _p = p;
        _accountsPerKind = p.Positions is null ? (int)p.Traders.Levels : 1;
        _makerAccounts = p.Positions is null ? _accountsPerKind : 0;
        _traders = p.Positions is null
            ? new(p.Book, p.Traders, p.Margin.MarginModel == MarginModel.Isolated)
            : OptionTraders.Get(p.Positions);
        Book = new(p.Book, p.Positions is null ? null : ListedChain.Get(p.Positions));
        Margin = new(p.Margin);
        PriceCheck = new(p.PriceCheck);
        OptionAccounts = new(p.Accounts, _traders, _accountsPerKind);
        Maintenance = Lane.State<Usd>(0, _traders.Kinds * _accountsPerKind);
        IsInAuction = FlagLane.State(false, Maintenance.Rows);
        _initialMargins = new Vec[Maintenance.Rows];
        _maintenanceMargins = new Vec[Maintenance.Rows];
        _takenShares = new Vec[Maintenance.Rows];
    }

    public sealed record Parameters : IDataDependentParameters, IConstrainedParameters
    {
        /// <summary>
        /// File of real accounts that replace the generated traders, with the quotes of their options, as in
        /// <c>{file: accounts.csv, quotes: quotes.csv}</c>.
        /// </summary>
        public OptionDesk? Positions { get; init; }

        /// <summary>The response of a file's accounts to the terms. Generated traders have always adapted.</summary>
        public OpeningEquityParameters Opening { get; init; } = new() { TradersAdapt = true };

        /// <summary>The terms under which a file's accounts were opened.</summary>
        public TodayTerms Today { get; init; } = new();

        /// <summary>Listed options.</summary>
        public OptionBookParameters Book { get; init; } = new();

        /// <summary>Traders and their positions.</summary>
        public OptionTraderParameters Traders { get; init; } = new();

        /// <summary>Margin model.</summary>
        public OptionMarginParameters Margin { get; init; } = new();

        /// <summary>Insurance fund and loss allocation.</summary>
        public OptionAccountParameters Accounts { get; init; } = new();

        /// <summary>Validity check of the oracle price.</summary>
        public PriceCheckParameters PriceCheck { get; init; } = new();

        /// <summary>Time between recalculations of the margin requirements.</summary>
        [DelaysNoLosses]
        [Bounds(1, 604_800)] public Quantity<Second> RiskInterval { get; init; } = new(600);

        /// <summary>Time between market makers' delta hedges.</summary>
        [DelaysNoLosses]
        [Bounds(1, 31_536_000)] public Quantity<Second> MakerInterval { get; init; } = new(600);

        /// <summary>
        /// Discount that liquidators require, as a share of the maintenance margin (assumed, not calibrated).
        /// </summary>
        [Bounds(0, 1)] public Quantity<Fraction> Discount { get; init; } = new(0.1);

        /// <summary>
        /// Mean time that liquidators need to take over a whole account (Derive: the auction price falls by a quarter
        /// in 15 minutes).
        /// </summary>
        [DelaysNoLosses]
        [Bounds(1, 604_800)] public Quantity<Second> AuctionTime { get; init; } = new(300);

        /// <inheritdoc/>
        public void Adapt(ParameterChanges changes)
        {
            ArgumentNullException.ThrowIfNull(changes);
            var accounts = Positions!.Accounts;
            var sizes = accounts.SelectMany(account => account.Holdings.Options.Select(option => option.Size)
                .Append(account.Holdings.Perpetuals)).ToList();
            var largerSide = Math.Max(sizes.Sum(size => Math.Max(size, 0)), sizes.Sum(size => Math.Max(-size, 0)));
            changes.SetDefault("openInterest", Math.Clamp(largerSide * Positions.Holdings.Spot, 1e3, 1e12));
            changes.SetDefault("tradersAdapt", 0);
            string[] traders = ["openInterest", "optionShare", "levels", "buffer", "bufferSpread", "makerInterval"];
            string[] contracts = ["expiries", "strikes", "tenor", "strikeSpacing", "rollTime"];
            foreach (var name in traders.Concat(contracts))
            {
                changes.Exclude(name, "the accounts and their contracts come from a file");
            }

            const string NoMakers = "a file does not mark market makers; use liquidated or liquidationLoss instead";
            changes.ExcludeMeasure("makersLoss", NoMakers);
            changes.ExcludeMeasure("makersClosed", NoMakers);
            ExcludeUnusedTerms(changes, accounts);
        }

        /// <inheritdoc/>
        public IEnumerable<(string Parameter, string Message)> Check() => [];

        /// <inheritdoc/>
        public IEnumerable<(string Parameter, string Message)> GetWarnings()
        {
            if (OpenAccounts() is not { } accounts)
            {
                yield break;
            }

            if (accounts.Mismatch is { } mismatch && HasGenericGrid)
            {
                yield return ("positions", $"{mismatch}. A generic grid reproduces no exchange's margin exactly");
            }

            if (!Opening.TradersAdapt && accounts.LowersMargin)
            {
                yield return ("positions", "the terms require less margin than today's, but the accounts keep their "
                    + "equity, so the change looks safer than it is in the long run; set 'tradersAdapt: true'");
            }
        }

        /// <inheritdoc/>
        public IEnumerable<(string Parameter, string Reason)> GetOverridden()
        {
            const string Reason = "generated traders always hold a multiple of their initial margin; set buffer, or "
                + "name a file of accounts in positions";
            string[] responses = ["tradersAdapt", "withdrawingAccounts", "withdrawalMargin"];
            return Positions is null ? responses.Select(name => (name, Reason)) : [];
        }

        /// <inheritdoc/>
        public IEnumerable<(string Parameter, string Remedy)> GetInactive() =>
            Positions is null ? [] : Opening.GetInactive();

        /// <summary>True if today's terms are not meant to reproduce the margins that an exchange reports.</summary>
        internal bool HasGenericGrid => Today.Apply(Margin).MarginModel is MarginModel.Grid16 or MarginModel.Grid35;

        /// <summary>Returns the accounts of the file under these terms, or null without a file.</summary>
        internal OpeningAccounts? OpenAccounts() =>
            Positions is null ? null : OpeningAccounts.Get(Positions, Today.Apply(Margin), Margin, Opening);

        private static void ExcludeUnusedTerms(ParameterChanges changes, IReadOnlyList<OptionAccount> accounts)
        {
            var inPortfolios = accounts.Where(account => account.HasPortfolioMargin).Select(a => a.Holdings).ToList();
            if (!inPortfolios.Exists(held => held.Coins > 0))
            {
                changes.Exclude("collateralHaircut", "no account with portfolio margin holds the underlying");
            }

            if (inPortfolios.TrueForAll(held => held.Perpetuals == 0))
            {
                changes.Exclude("perpetualAddOn", "no account with portfolio margin holds perpetuals");
            }
        }
    }

    /// <summary>Listed options and the volatility smile used to price them.</summary>
    public OptionBook Book { get; }

    /// <summary>Margin requirements of the portfolios.</summary>
    public OptionMargin Margin { get; }

    /// <summary>Traders' accounts.</summary>
    public OptionAccounts OptionAccounts { get; }

    /// <summary>Sell orders with which market makers and liquidators hedge.</summary>
    [FeedbackLoop(nameof(Liquidated), nameof(Waterfall.BadDebt))]
    public Orders<Token> Sales { get; } = new("router");

    /// <summary>Buy orders with which market makers and liquidators hedge.</summary>
    [FeedbackLoop(nameof(Liquidated), nameof(Waterfall.BadDebt))]
    public Orders<Usd> Purchases { get; } = new("router");

    /// <summary>Claims of these orders on the venue's depth.</summary>
    public VenueClaims VenueClaims { get; } = new("router");

    public PriceCheck PriceCheck { get; }

    /// <summary>Condition that other instances read.</summary>
    public Condition Condition { get; } = new();

    public ForcedClosures ForcedClosures { get; } = new();

    /// <summary>True while the chain produces blocks.</summary>
    public FlagLane ChainIsUp { get; } = FlagLane.Input("chain.isUp", fallback: true);

    /// <summary>Pause switch. While it is on, liquidations stop and market makers cannot trade.</summary>
    public Lane<Fraction> Halted { get; } = Lane.StressInput<Fraction>(0);

    /// <summary>Maintenance margin of each account at its full size, before any liquidation.</summary>
    public Lane<Usd> Maintenance { get; }

    /// <summary>True for each account whose auction has begun and not ended.</summary>
    public FlagLane IsInAuction { get; }

    /// <summary>Initial equity of the market makers.</summary>
    public Lane<Usd> InitialMakerEquity { get; } = Lane.State<Usd>(1);

    /// <summary>Initial collateral plus insurance fund, per dollar of open interest.</summary>
    [Goal(MeasureGoal.CapitalEfficiency)]
    [Bounds(0)] public Lane<Fraction> CapitalPerNotional { get; } = Lane.Output<Fraction>(0, Aggregation.Final);

    /// <summary>Initial margin that the terms require of all accounts at the start.</summary>
    [DisplayName("required margin")] [Goal(MeasureGoal.CapitalEfficiency)]
    [Bounds(0)] public Lane<Usd> RequiredMargin { get; } = Lane.Output<Usd>(0, Aggregation.Final);

    /// <summary>
    /// Notional value of a file's accounts that are below their maintenance margin at the start, before they adapt.
    /// It is 0 for generated traders.
    /// </summary>
    [Goal(MeasureGoal.Security)]
    [Bounds(0)] public Lane<Usd> LiquidatableAtStart { get; } = Lane.Output<Usd>(0, Aggregation.Final);

    /// <summary>Notional value at the market price of the positions taken over, or bankrupt at the end.</summary>
    [Loss(CountsAsLoss = false)] [Bounds(0)] [CreditLoss]
    public Lane<Usd> Liquidated { get; } = Lane.Output<Usd>(0, Aggregation.Total);

    /// <summary>Share of the market makers' options taken over by liquidators, or bankrupt at the end.</summary>
    [DisplayName("share of makers closed")] [CreditLoss]
    [Goal(MeasureGoal.Security)]
    [Bounds(0, 1)] public Lane<Fraction> MakersClosed { get; } = Lane.Output<Fraction>(0, Aggregation.Final);

    /// <summary>Share of their initial equity that market makers have lost. A negative value is a profit.</summary>
    [DisplayName("loss of makers")] [Peak]
    [HasExposure] public Lane<Fraction> MakersLoss { get; } = Lane.Output<Fraction>(0, Aggregation.Final);

    /// <summary>Uninsured bad debt as a share of the initial collateral plus insurance fund.</summary>
    [CreditLoss]
    [HasExposure] [Bounds(0, 1)] public Lane<Fraction> Haircut { get; } = Lane.Output<Fraction>();

    /// <summary>Net value bought or sold as a hedge.</summary>
    [Bounds(0)] public Lane<Usd> HedgeFlow { get; } = Lane.Output<Usd>(0, Aggregation.Total);

    /// <inheritdoc/>
    public override double? GetExposure(Lane? loss, double horizon) => _p.Traders.OpenInterest.Value;

    /// <inheritdoc/>
    public override IEnumerable<string> CheckStart()
    {
        if (_p.Positions is not { Holdings.Spot: var spot })
        {
            return [];
        }

        var errors = StartingPrices.Check(OptionAccounts.OraclePrice.Span[0], OptionAccounts.MarketPrice(0)[0], spot);
        return _p.OpenAccounts()?.Mismatch is { } mismatch && !_p.HasGenericGrid ? errors.Append(mismatch) : errors;
    }

    /// <inheritdoc/>
    public override IEnumerable<TickLimit> GetTickLimits(double blockSeconds) =>
    [
        LiquidationTicks.GetMarginLimit(blockSeconds),
        new(
            Math.Max(_makerAccounts > 0 ? Math.Min(_p.RiskInterval, _p.MakerInterval) : _p.RiskInterval, blockSeconds),
            "margins are recalculated and market makers hedge at most once per tick"),
    ];

    /// <inheritdoc/>
    public override double GetResponseTime(double blockSeconds) => _p.RiskInterval + 5 * _p.AuctionTime;

    /// <inheritdoc/>
    public (double Liquidatable, double Total) GetNewlyLiquidatable(Component current)
    {
        var present = (PortfolioMargin)current;
        if (_p.OpenAccounts() is { } proposed && present._p.OpenAccounts() is { } today)
        {
            return proposed.GetNewlyLiquidatable(today);
        }

        FundLike(present);
        var liquidatable = 0.0;
        var total = 0.0;
        for (var a = 0; a < Maintenance.Rows; a++)
        {
            var size = _traders.Size(a / _accountsPerKind);
            liquidatable += OptionAccounts.Equity(0, a)[0] < Maintenance[a, 0][0] ? size : 0;
            total += size;
        }

        var scale = present._p.Traders.OpenInterest / _p.Traders.OpenInterest;
        return (liquidatable * scale, total * scale);
    }

    /// <inheritdoc/>
    public void ClaimDepth(in Tick tick, int i)
    {
        var isOpen = IsOpen(i);
        var hedged = _isHedgeDue ? PlanHedge(i, isOpen).Bought : Vec.Zero;
        var takenOver = Vec.Zero;
        for (var a = 0; a < OptionAccounts.Balance.Rows; a++)
        {
            var share = GetTakenShare(i, a, isOpen);
            takenOver -= (share > 0).Any ? share * OptionAccounts.Delta(i, a) : 0;
        }

        var sold = Vec.Max(-hedged, 0) + Vec.Max(-takenOver, 0);
        var bought = Vec.Max(hedged, 0) + Vec.Max(takenOver, 0);
        VenueClaims.Set(sold, bought * Purchases.Spot[i], i);
    }

    /// <inheritdoc/>
    public void ConfirmClaims(int i) => VenueClaims.Set(Sales.Order[i], Purchases.Order[i], i);

    protected override void Start(in Tick tick, int i)
    {
        Book.Open(tick, i, OptionAccounts.OraclePrice[i]);
        OptionAccounts.Start(i, Book);
        var collateral = _p.OpenAccounts() is { } accounts ? OpenAccounts(i, accounts) : OpenGeneratedAccounts(i);

        Vec capital = _p.Accounts.InitialInsuranceFund;
        var makerEquity = Vec.Zero;
        for (var a = 0; a < collateral.Length; a++)
        {
            capital += collateral[a];
            makerEquity += IsMakerAccount(a) ? collateral[a] : 0;
        }

        InitialMakerEquity[i] = Vec.Max(makerEquity, 1);
        CapitalPerNotional[i] = capital / _p.Traders.OpenInterest;
    }

    protected override void BeginTick(in Tick tick)
    {
        Book.Begin(tick);
        _isMarginUpdateDue = tick.CompletesInterval(_p.RiskInterval);
        _isHedgeDue = _makerAccounts > 0 && tick.CompletesInterval(_p.MakerInterval);
        _auctionProgress = -LaneMath.Expm1(-tick.Seconds / _p.AuctionTime);

        // The slices shrink exponentially. Equal slices over this time have the same price impact.
        _auctionSeconds = 2 * _p.AuctionTime * _auctionProgress / (2 - _auctionProgress);
        _writeOffEquity = tick.IsLast ? 0 : double.NegativeInfinity;
    }

    /// <summary>Marks the accounts. The exchange trades after lenders, whose orders add to its price impact.</summary>
    protected override void Quote(in Tick tick, int i)
    {
        PriceCheck.Update(tick, i);
        OptionAccounts.SettleFutures(tick, i);
        OptionAccounts.Mark(i, Book);
        if (_isMarginUpdateDue)
        {
            UpdateMargins(i);
        }
    }

    protected override void Step(in Tick tick, int i)
    {
        Sales.Settle(i);
        Purchases.Settle(i);
        ForcedClosures.Reset(i);
        OptionAccounts.AdlNotional[i] = 0;
        Condition.IsOperating[i] = PriceCheck.IsAccepted(i) & ChainIsUp[i] & !Halted.IsOn(i);
        var isOpen = IsOpen(i);
        var hedged = _isHedgeDue ? HedgeMakers(tick, i, isOpen) : Vec.Zero;
        var takenOver = Liquidate(tick, i, isOpen, hedged);
        var tokensBought = hedged + takenOver;
        var seconds = Vec.Where(Vec.Abs(takenOver) > Vec.Abs(hedged), _auctionSeconds);
        Sales.SendOver(tick, i, -tokensBought, seconds);
        Purchases.SendOver(tick, i, GetPurchaseCost(tick, i, tokensBought, seconds), seconds);
        HedgeFlow[i] = Vec.Abs(tokensBought) * OptionAccounts.MarketPrice(i);
        OptionAccounts.PublishFund(i);
        var uninsuredLoss = OptionAccounts.Waterfall.BadDebt[i] - OptionAccounts.Waterfall.InsuranceDraw[i];
        OptionAccounts.InsuranceCover.Claim(i, uninsuredLoss);
        Haircut[i] = Vec.Clamp(uninsuredLoss / (CapitalPerNotional[i] * _p.Traders.OpenInterest), 0, 1);
        Condition.HeldShare[i] = 1 - Haircut[i];
        MakersLoss[i] = _makerAccounts > 0 ? 1 - GetMakerEquity(i) / InitialMakerEquity[i] : 0;
        OptionAccounts.RecordPeak(i);
        if (OptionAccounts.FreeCredit.Scope is not null)
        {
            OptionAccounts.CountFalseGains(tick, Condition.IsOperating[i], Maintenance, i);
        }

        if (tick.IsLast)
        {
            OptionAccounts.PublishPeaks(i);
        }
    }

    /// <summary>Funds the accounts of a file, and returns their equity.</summary>
    private Vec[] OpenAccounts(int i, OpeningAccounts accounts)
    {
        foreach (var (a, account) in _p.Positions!.Accounts.Index())
        {
            OptionAccounts.Open(i, a, accounts.Equities[a], tokens: Math.Max(account.Holdings.Coins, 0));
        }

        UpdateMargins(i);
        RequiredMargin[i] = accounts.RequiredMargin;
        LiquidatableAtStart[i] = accounts.Liquidatable;
        return [.. accounts.Equities.Select(equity => (Vec)equity)];
    }

    /// <summary>Funds every generated account with its initial margin plus a buffer, and returns the amounts.</summary>
    private Vec[] OpenGeneratedAccounts(int i)
    {
        var collateral = new Vec[Maintenance.Rows];
        for (var a = 0; a < collateral.Length; a++)
        {
            OptionAccounts.Open(i, a, 0);
        }

        UpdateMargins(i);
        Vec[] cashMargin = [.. _initialMargins];

        // Token collateral changes the margin that it must cover, so the amount is found by fixed-point iteration.
        var dependsOnCollateral = _p.Accounts.TokenCollateral > 0;
        for (var round = 0; round < (dependsOnCollateral ? CollateralRounds : 1); round++)
        {
            for (var a = 0; a < collateral.Length; a++)
            {
                var z = Gaussian.Inverse((a % _accountsPerKind + 0.5) / _accountsPerKind);
                var buffer = _p.Traders.Buffer * LaneMath.Exp(_p.Traders.BufferSpread * z);
                collateral[a] = cashMargin[a] * (1 + buffer) + (_initialMargins[a] - cashMargin[a]);
                OptionAccounts.Open(i, a, collateral[a]);
            }

            if (dependsOnCollateral)
            {
                UpdateMargins(i);
            }
        }

        RequiredMargin[i] = VecReduce.Sum(_initialMargins);
        return collateral;
    }

    /// <summary>
    /// Gives each trader on the first paths the equity that the same trader has in another configuration, and updates
    /// the margins. A trader with two isolated accounts divides it in proportion to their initial margins.
    /// </summary>
    private void FundLike(PortfolioMargin other)
    {
        var scale = _p.Traders.OpenInterest / _accountsPerKind
            / (other._p.Traders.OpenInterest / other._accountsPerKind);
        var collateral = new Vec[Maintenance.Rows];
        for (var a = 0; a < collateral.Length; a++)
        {
            var owner = _traders.GetOwner(a / _accountsPerKind);
            var level = a % _accountsPerKind;
            var otherLevel = (2 * level + 1) * other._accountsPerKind / (2 * _accountsPerKind);
            var ownEquity = GetOwnerEquity(owner, level);
            var share = Vec.Where(ownEquity > 0, OptionAccounts.Equity(0, a) / ownEquity);
            collateral[a] = share * scale * other.GetOwnerEquity(owner, otherLevel);
        }

        for (var a = 0; a < collateral.Length; a++)
        {
            OptionAccounts.Open(0, a, collateral[a]);
        }

        UpdateMargins(0);
    }

    private bool IsMakerAccount(int account) =>
        _makerAccounts > 0 && _traders.GetOwner(account / _accountsPerKind) == 0;

    private Vec GetMakerEquity(int i)
    {
        var equity = Vec.Zero;
        for (var a = 0; a < Maintenance.Rows; a++)
        {
            equity += IsMakerAccount(a) ? OptionAccounts.MarketEquity(i, a) : 0;
        }

        return equity;
    }

    private Vec GetOwnerEquity(int owner, int level) => Enumerable.Range(0, _traders.Kinds)
        .Where(kind => _traders.GetOwner(kind) == owner)
        .Aggregate(Vec.Zero, (sum, kind) => sum + OptionAccounts.Equity(0, kind * _accountsPerKind + level));

    /// <summary>Computes the margins of every account before any liquidation, and stores the maintenance.</summary>
    private void UpdateMargins(int i)
    {
        ComputeMargins(i, OptionAccounts.OraclePrice[i], onlyTaken: false);
        for (var a = 0; a < _maintenanceMargins.Length; a++)
        {
            Maintenance[a, i] = _maintenanceMargins[a];
        }
    }

    /// <summary>Writes the initial and maintenance margins of the accounts to their buffers, in dollars.</summary>
    /// <param name="i">The vector of paths.</param>
    /// <param name="price">The price at which the options in <see cref="Book"/> are already valued.</param>
    /// <param name="onlyTaken">True to skip the kinds of trader of which liquidators take no account.</param>
    private void ComputeMargins(int i, Vec price, bool onlyTaken)
    {
        Margin.Price(Book, i, price);
        var tokensPerDollar = OptionAccounts.TokensPerInitialDollar[i];
        Span<Vec> tokens = stackalloc Vec[_accountsPerKind];
        for (var kind = 0; kind < _traders.Kinds; kind++)
        {
            var first = kind * tokens.Length;
            if (onlyTaken && (VecReduce.Sum(_takenShares.AsSpan(first, tokens.Length)) > 0).None)
            {
                continue;
            }

            for (var level = 0; level < tokens.Length; level++)
            {
                tokens[level] = OptionAccounts.Tokens[first + level, i] / tokensPerDollar;
            }

            var positions = new MarginPositions(
                _traders.Options[kind], OptionAccounts.Perpetuals[kind, i], tokens, _traders.HasPortfolioMargin(kind));
            Margin.Compute(positions, _initialMargins.AsSpan(first), _maintenanceMargins.AsSpan(first));

            // Only the books of market makers are too large for a single account.
            var scale = first < _makerAccounts ? tokensPerDollar * Margin.SplitMarginMultiple[i] : tokensPerDollar;
            for (var a = first; a < first + tokens.Length; a++)
            {
                _initialMargins[a] *= scale;
                _maintenanceMargins[a] *= scale;
            }
        }
    }

    /// <summary>Computes the margins of the accounts that are taken over, as if the oracle were right.</summary>
    private void ComputeMarketMaintenance(int i)
    {
        var marketPrice = OptionAccounts.MarketPrice(i);
        Book.ValueAll(i, marketPrice);
        ComputeMargins(i, marketPrice, onlyTaken: true);
        Book.ValueAll(i, OptionAccounts.OraclePrice[i], Volatilities.Published);
    }

    private Mask IsOpen(int i) => PriceCheck.IsAccepted(i) & ChainIsUp[i] & !Halted.IsOn(i) & Sales.IsUp[i];

    /// <summary>Returns the change in the market makers' hedge that removes their delta, and its tokens.</summary>
    private (Vec Change, Vec Bought) PlanHedge(int i, Mask isOpen)
    {
        var first = _traders.Hedger * _accountsPerKind;
        var remainingShare = Vec.Zero;
        for (var a = first; a < first + _accountsPerKind; a++)
        {
            remainingShare += OptionAccounts.Share[a, i];
        }

        var hedge = OptionAccounts.Perpetuals[_traders.Hedger, i];
        var change = Vec.Where(isOpen, -OptionAccounts.OptionDelta[0, i] - hedge);
        return (change, change * OptionAccounts.TokensPerInitialDollar[i] * remainingShare);
    }

    /// <summary>Hedges the market makers' delta with perpetuals.</summary>
    /// <returns>The number of tokens bought.</returns>
    private Vec HedgeMakers(in Tick tick, int i, Mask isOpen)
    {
        var first = _traders.Hedger * _accountsPerKind;
        var (change, bought) = PlanHedge(i, isOpen);
        var costRate = TradingCostRate(tick, i, bought, earlier: 0, blocks: 1);
        OptionAccounts.Perpetuals[_traders.Hedger, i] += change;
        for (var a = first; a < first + _accountsPerKind; a++)
        {
            var tokens = change * OptionAccounts.TokensPerInitialDollar[i] * OptionAccounts.Share[a, i];
            var paid = (tokens + Vec.Abs(tokens) * costRate) * OptionAccounts.MarketPrice(i);
            OptionAccounts.Balance[a, i] -= paid;
            OptionAccounts.CounterpartyBalance[i] += paid;
        }

        return bought;
    }

    /// <summary>Returns the cost of a trade on the venues as a share of the market price, from 0 to 1.</summary>
    /// <inheritdoc cref="EstimateFillPrice" path="/param"/>
    private Vec TradingCostRate(in Tick tick, int i, Vec tokens, Vec earlier, Vec blocks)
    {
        var premium = EstimateFillPrice(tick, i, tokens, earlier, blocks) / OptionAccounts.MarketPrice(i) - 1;
        var rate = Vec.Max(Vec.Select(tokens > 0, premium, -premium), 0);
        return Vec.Select(Vec.Abs(tokens) > 0, rate, Sales.Fee[i]);
    }

    /// <summary>
    /// Returns the average price of a trade after the fee, or 0 without a trade. The orders of others that share the
    /// venue add to its price impact.
    /// </summary>
    /// <param name="tick">The current tick.</param>
    /// <param name="i">The vector of paths.</param>
    /// <param name="tokens">Tokens bought. They are negative for a sale.</param>
    /// <param name="earlier">Tokens that market makers buy in the first block.</param>
    /// <param name="blocks">Number of blocks over which the trade is spread.</param>
    private Vec EstimateFillPrice(in Tick tick, int i, Vec tokens, Vec earlier, Vec blocks)
    {
        var prices = new HedgePrices(Sales.GetRecovery(tick, i), OptionAccounts.MarketPrice(i));
        var price = Vec.Zero;
        if ((tokens < 0).Any)
        {
            var soldEarlier = Vec.Max(-earlier, 0);
            var multiple = VenueClaims.SaleClaim.GetMultiple(soldEarlier - tokens, i);
            var sale = new Hedge(-tokens * multiple, soldEarlier * multiple, blocks);
            price = Vec.Where(tokens < 0, prices.GetSalePrice(Sales, sale, i));
        }

        if ((tokens > 0).Any)
        {
            var boughtEarlier = Vec.Max(earlier, 0);
            var multiple = VenueClaims.PurchaseClaim.GetMultiple((boughtEarlier + tokens) * Purchases.Spot[i], i);
            var purchase = new Hedge(tokens * multiple, boughtEarlier * multiple, blocks);
            price = Vec.Select(tokens > 0, prices.GetPurchasePrice(Purchases, purchase, i), price);
        }

        return price;
    }

    /// <summary>Returns the dollars that buy a number of tokens over a time, or 0 if the number is negative.</summary>
    private Vec GetPurchaseCost(in Tick tick, int i, Vec tokens, Vec seconds)
    {
        if ((tokens > 0).None)
        {
            return 0;
        }

        var bought = Vec.Max(tokens, 0);
        return bought * EstimateFillPrice(tick, i, bought, earlier: 0, Vec.Max(CountBlocks(i, seconds), 1));
    }

    private Vec CountBlocks(int i, Vec seconds) =>
        Vec.Select(Sales.BlockInterval[i] > 0, seconds / Sales.BlockInterval[i], 1);

    private Mask IsWrittenOff(int i, int account) => OptionAccounts.MarketEquity(i, account) < _writeOffEquity;

    /// <summary>Returns the share of an account that liquidators take in this tick.</summary>
    private Vec GetTakenShare(int i, int account, Mask isOpen)
    {
        var equity = OptionAccounts.Equity(i, account);
        var share = OptionAccounts.Share[account, i];
        var requiredMargin = share * Maintenance[account, i];
        if (double.IsNegativeInfinity(_writeOffEquity) && ((equity < requiredMargin) | IsInAuction[account, i]).None)
        {
            return 0;
        }

        var kind = account / _accountsPerKind;
        var reward = _p.Discount * requiredMargin;
        var targetShare = Margin.GetLiquidationShare(
            i, equity, requiredMargin, reward, share * _traders.Size(kind), IsInAuction[account, i]);
        var auctionedShare = Vec.Where(isOpen & (share > 1e-6), _auctionProgress * targetShare);
        return Vec.Select(IsWrittenOff(i, account), 1, auctionedShare);
    }

    /// <summary>Transfers a share of every account below its maintenance margin to liquidators.</summary>
    /// <returns>The number of tokens that the liquidators buy as a hedge.</returns>
    private Vec Liquidate(in Tick tick, int i, Mask isOpen, Vec boughtByMakers)
    {
        var takenShares = _takenShares;
        var tokensBought = Vec.Zero;
        var isLiquidating = false;
        Mask isWritingOff = false;
        for (var a = 0; a < takenShares.Length; a++)
        {
            takenShares[a] = GetTakenShare(i, a, isOpen);
            IsInAuction[a, i] = (takenShares[a] > 0) | (IsInAuction[a, i] & !isOpen);
            if ((takenShares[a] > 0).Any)
            {
                isWritingOff |= IsWrittenOff(i, a);
                isLiquidating = true;
                tokensBought -= takenShares[a] * OptionAccounts.Delta(i, a);
            }
        }

        Liquidated[i] = 0;
        if (!isLiquidating)
        {
            return tokensBought;
        }

        if (ForcedClosures.FalseLiquidations.IsRead)
        {
            ComputeMarketMaintenance(i);
        }

        // Accounts that are written off in the last tick are hedged at once.
        var blocks = Vec.Select(isWritingOff, 1, CountBlocks(i, _auctionSeconds));
        var costRate = TradingCostRate(tick, i, tokensBought, boughtByMakers, blocks);
        var costPerToken = costRate * OptionAccounts.MarketPrice(i);
        var loss = default(TakeoverLoss);
        for (var a = 0; a < takenShares.Length; a++)
        {
            if ((takenShares[a] > 0).Any)
            {
                TakeOver(i, a, takenShares[a], costPerToken, _maintenanceMargins[a], ref loss);
            }
        }

        return (loss.Amount > 0).Any ? tokensBought + OptionAccounts.AllocateLoss(i, loss, tick.IsLast) : tokensBought;
    }

    /// <summary>
    /// Transfers a share of an account's positions and balance to liquidators, and credits their bid to the account.
    /// A negative bid is added to <paramref name="loss"/> instead.
    /// </summary>
    private void TakeOver(
        int i, int account, Vec takenShare, Vec costPerToken, Vec marketMaintenance, ref TakeoverLoss loss)
    {
        var kind = account / _accountsPerKind;
        var share = OptionAccounts.Share[account, i];
        var discount = _p.Discount * share * Maintenance[account, i];
        var marketEquity = OptionAccounts.MarketEquity(i, account);
        var openingPrice = Vec.Max(OptionAccounts.Equity(i, account) - discount, 0);
        var valueToBidder = marketEquity - discount - Vec.Abs(OptionAccounts.Delta(i, account)) * costPerToken;
        var bid = takenShare * Vec.Min(valueToBidder, openingPrice);

        var notional = takenShare * share * _traders.Size(kind);
        var marketValue = notional * OptionAccounts.TokensPerInitialDollar[i] * OptionAccounts.MarketPrice(i);
        var isHealthyAtMarket = marketEquity >= share * marketMaintenance;
        ForcedClosures.Record(marketValue, takenShare * marketEquity - Vec.Max(bid, 0), isHealthyAtMarket, i);

        var transferred = takenShare * OptionAccounts.Balance[account, i];
        OptionAccounts.Balance[account, i] += Vec.Max(bid, 0) - transferred;
        OptionAccounts.CounterpartyBalance[i] += transferred - bid;
        Liquidated[i] += marketValue;
        var isMarketMaker = account < _makerAccounts;
        MakersClosed[i] = Vec.Min(MakersClosed[i] + (isMarketMaker ? takenShare * share / _accountsPerKind : 0), 1);
        OptionAccounts.Share[account, i] -= takenShare * share;
        loss.Amount += Vec.Max(-bid, 0);
        loss.Charges += Vec.Max(takenShare * Vec.Min(marketEquity, 0) - bid, 0);
        loss.Notional += Vec.Where(bid < 0, marketValue);
    }
}
