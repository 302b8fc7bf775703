using ScenarioGrid.Models.Parts.Credit;
using ScenarioGrid.Models.Parts.Options;
using ScenarioGrid.Models.Parts.Prices;
using ScenarioGrid.Models.Parts.Trading;

namespace ScenarioGrid.Models.Margin;

/// <summary>Exchange of options and perpetuals that takes margin by leg, by account, or by the worst of many scenarios
/// of the whole portfolio.</summary>
/// <remarks>
/// <para>E is the equity of an account at the oracle price and V that at the market price (see
/// <see cref="OptionAccounts"/>), M its maintenance margin by <see cref="OptionMargin"/>:</para>
/// <code>
/// isolated    options and perpetuals of one owner are two accounts
/// E below M   a slice f of account and positions goes to liquidators, who pay
///             f V - discount f M - what hedging the slice costs them in the venues, and at most the opening price of
///             the auction, f max(E - discount M, 0);   the fund pays what is below 0
/// at the end  accounts with V below 0 are taken over whole, whether anybody could liquidate them or not
/// makers      trade their delta away in perpetuals at every interval, against arbitrageurs who go to the venues
/// </code>
/// <para>Source: Derive (auctions, socialising), Hyperliquid (deleveraging). Own choice: who trades. Left out: margin
/// calls, interest.</para>
/// </remarks>
[Component("portfolio-margin", Family.Margin)]
[SameInstance("surface/market", "oracle/market"), SameInstance("surface/market", "router/market")]
public sealed class PortfolioMargin : Component
{
    /// <summary>Point of the ladder, 2 % from the price, by which the depth of a venue is judged.</summary>
    private const int DepthPoint = 3;

    /// <summary>Iterations for the opening collateral; each divides its error by 4 at the default range.</summary>
    private const int CollateralRounds = 12;

    private readonly Parameters _p;
    private readonly OptionTraders _traders;
    private readonly int _levels;

    private bool _isScan, _isHedge;
    private double _least;

    public PortfolioMargin(Parameters p)
    {
        (_p, _levels) = (p, (int)p.Traders.Levels);
        _traders = new(p.Book, p.Traders, p.Margin.MarginModel == MarginModel.Isolated);
        Book = new(p.Book);
        Margin = new(p.Margin);
        PriceCheck = new(p.PriceCheck);
        OptionAccounts = new(p.Accounts, _traders, _levels);
        Maintenance = Lane.State<Usd>(0, _traders.Kinds * _levels);
    }

    public sealed record Parameters
    {
        /// <summary>What is listed.</summary>
        public OptionBookParameters Book { get; init; } = new();

        /// <summary>Who trades.</summary>
        public OptionTraderParameters Traders { get; init; } = new();

        /// <summary>How margin is taken.</summary>
        public OptionMarginParameters Margin { get; init; } = new();

        /// <summary>Who bears losses.</summary>
        public OptionAccountParameters Accounts { get; init; } = new();

        /// <summary>The check of the oracle price.</summary>
        public PriceCheckParameters PriceCheck { get; init; } = new();

        /// <summary>Time between two looks at what each portfolio needs.</summary>
        [Bounds(1, 604_800)] public Quantity<Second> RiskInterval { get; init; } = new(600);

        /// <summary>Time between two hedges of the makers.</summary>
        [Bounds(1, 31_536_000)] public Quantity<Second> MakerInterval { get; init; } = new(600);

        /// <summary>What liquidators ask for, as a share of the maintenance margin (own assumption).</summary>
        [Bounds(0, 1)] public Quantity<Fraction> Discount { get; init; } = new(0.1);

        /// <summary>Mean time until liquidators have taken a whole account (Derive: the price of an auction falls by a
        /// quarter in 15 minutes).</summary>
        [Bounds(1, 604_800)] public Quantity<Second> AuctionTime { get; init; } = new(300);
    }

    /// <summary>What is listed, and the smile that it is priced by.</summary>
    public OptionBook Book { get; }

    /// <summary>What portfolios need.</summary>
    public OptionMargin Margin { get; }

    /// <summary>What traders have.</summary>
    public OptionAccounts OptionAccounts { get; }

    /// <summary>What makers and liquidators sell to be hedged.</summary>
    [Loop(nameof(Liquidated), nameof(Waterfall.BadDebt))]
    public Orders<Token> Sales { get; } = new("router");

    /// <summary>What they buy.</summary>
    [Loop(nameof(Liquidated), nameof(Waterfall.BadDebt))]
    public Orders<Usd> Purchases { get; } = new("router");

    public PriceCheck PriceCheck { get; }

    public ForcedClosures ForcedClosures { get; } = new();

    /// <summary>1 while the chain makes blocks.</summary>
    public Lane<Fraction> ChainIsUp { get; } = Lane.Input<Fraction>("chain.isUp", absent: 1);

    /// <summary>From 0.5 on nobody is liquidated, and makers cannot trade.</summary>
    public Lane<Fraction> Halted { get; } = Lane.Dial<Fraction>(0);

    /// <summary>Maintenance margin of each account, before liquidators have taken any of it.</summary>
    public Lane<Usd> Maintenance { get; }

    /// <summary>Equity of the makers at the start.</summary>
    public Lane<Usd> MakersStart { get; } = Lane.State<Usd>(1);

    /// <summary>Collateral and fund at the start, per dollar of open interest.</summary>
    [Bounds(0)] public Lane<Fraction> CapitalPerNotional { get; } = Lane.Output<Fraction>(0, Over.Final);

    /// <summary>Value of the underlying of what liquidators took.</summary>
    [Harm(IsLost = false)] [Bounds(0)] public Lane<Usd> Liquidated { get; } = Lane.Output<Usd>(0, Over.Total);

    /// <summary>Share of the makers' positions that liquidators took.</summary>
    [Called("share of makers closed")]
    [Bounds(0, 1)] public Lane<Fraction> MakersClosed { get; } = Lane.Output<Fraction>(0, Over.Final);

    /// <summary>Share of their equity that makers have lost; below 0 a profit.</summary>
    [Called("loss of makers")]
    public Lane<Fraction> MakersLoss { get; } = Lane.Output<Fraction>(0, Over.Final);

    /// <summary>Share of all that was put up which some lost to what others could not pay.</summary>
    [Bounds(0, 1)] public Lane<Fraction> Haircut { get; } = Lane.Output<Fraction>();

    /// <summary>Value of what was sold or bought as a hedge.</summary>
    [Bounds(0)] public Lane<Usd> HedgeFlow { get; } = Lane.Output<Usd>(0, Over.Total);

    protected override void Start(in Tick tick, int i)
    {
        Book.Open(tick, i, OptionAccounts.OraclePrice[i]);
        OptionAccounts.Start(i, Book);
        Margin.Begin(Book);
        Span<Vec> collateral = stackalloc Vec[Maintenance.Rows];
        OpenAccounts(i, collateral);

        Vec capital = _p.Accounts.InsuranceStart;
        var makers = Vec.Zero;
        for (var a = 0; a < collateral.Length; a++)
        {
            capital += collateral[a];
            makers += a < _levels ? collateral[a] : 0;
        }

        MakersStart[i] = Vec.Max(makers, 1);
        CapitalPerNotional[i] = capital / _p.Traders.OpenInterest;
    }

    protected override void Begin(in Tick tick)
    {
        Book.Begin(tick);
        _isScan = tick.Ends(_p.RiskInterval);
        _isHedge = tick.Ends(_p.MakerInterval);
        _least = tick.IsLast ? 0 : double.NegativeInfinity;
        Margin.Begin(Book);
    }

    protected override void Step(in Tick tick, int i)
    {
        Sales.Settle(i);
        Purchases.Settle(i);
        PriceCheck.Update(tick, i);
        ForcedClosures.Reset(i);
        OptionAccounts.Mark(i, Book);
        if (_isScan)
        {
            Ask(i, stackalloc Vec[Maintenance.Rows]);
        }

        var isOpen = PriceCheck.IsAccepted(i) & (ChainIsUp[i] > 0.5) & (Halted[i] < 0.5) & (Sales.IsUp[i] > 0.5);
        var flow = _isHedge ? HedgeMakers(i, isOpen) : Vec.Zero;
        flow += Liquidate(i, isOpen, -LaneMath.Expm1(-tick.Seconds / _p.AuctionTime));
        Sales.Send(i, -flow);
        Purchases.Send(i, flow * Purchases.Spot[i]);
        HedgeFlow[i] = Vec.Abs(flow) * OptionAccounts.MarketPrice(i);
        OptionAccounts.Report(i);
        var lost = OptionAccounts.Waterfall.BadDebt[i] - OptionAccounts.Waterfall.InsuranceDraw[i];
        Haircut[i] = Vec.Clamp(lost / (CapitalPerNotional[i] * _p.Traders.OpenInterest), 0, 1);
        var makers = Vec.Zero;
        for (var a = 0; a < _levels; a++)
        {
            makers += OptionAccounts.MarketEquity(i, a);
        }

        MakersLoss[i] = 1 - makers / MakersStart[i];
    }

    /// <summary>Gives every account its initial margin and a buffer, and returns that collateral.</summary>
    private void OpenAccounts(int i, Span<Vec> collateral)
    {
        for (var a = 0; a < collateral.Length; a++)
        {
            OptionAccounts.Open(i, a, 0);
        }

        Span<Vec> cashMargin = stackalloc Vec[collateral.Length];
        Span<Vec> initial = stackalloc Vec[collateral.Length];
        Ask(i, cashMargin);
        cashMargin.CopyTo(initial);

        // Token collateral changes the margin that it has to cover: a fixed point, found by iteration.
        var dependsOnCollateral = Margin.HasCollateralHaircut && _p.Accounts.TokenCollateral > 0;
        for (var round = 0; round < (dependsOnCollateral ? CollateralRounds : 1); round++)
        {
            for (var a = 0; a < collateral.Length; a++)
            {
                var z = Gaussian.Inverse((a % _levels + 0.5) / _levels);
                var buffer = _p.Traders.Buffer * LaneMath.Exp(_p.Traders.BufferSpread * z);
                collateral[a] = cashMargin[a] * (1 + buffer) + (initial[a] - cashMargin[a]);
                OptionAccounts.Open(i, a, collateral[a]);
            }

            if (dependsOnCollateral)
            {
                Ask(i, initial);
            }
        }
    }

    /// <summary>Computes the initial and the maintenance margin of every account before any liquidation.</summary>
    private void Ask(int i, Span<Vec> initial)
    {
        Span<Vec> maintenance = stackalloc Vec[initial.Length];
        ComputeMargins(i, OptionAccounts.OraclePrice[i], initial, maintenance);
        for (var k = 0; k < initial.Length; k++)
        {
            Maintenance[k, i] = maintenance[k];
        }
    }

    /// <summary>Computes both margins of every account, in dollars. The book must be marked at the
    /// price.</summary>
    private void ComputeMargins(int i, Vec price, Span<Vec> initial, Span<Vec> maintenance)
    {
        Span<Vec> perpetuals = stackalloc Vec[_traders.Kinds];
        for (var k = 0; k < perpetuals.Length; k++)
        {
            perpetuals[k] = OptionAccounts.Perpetuals[k, i];
        }

        var unit = OptionAccounts.Unit[i];
        Span<Vec> tokens = stackalloc Vec[initial.Length];
        for (var a = 0; a < tokens.Length; a++)
        {
            tokens[a] = OptionAccounts.Tokens[a, i] / unit;
        }

        Margin.Ask(Book, i, price, new MarginPositions(_traders.Options, perpetuals, tokens), initial, maintenance);
        for (var a = 0; a < initial.Length; a++)
        {
            initial[a] *= unit;
            maintenance[a] *= unit;
        }
    }

    /// <summary>Computes the maintenance margins that would apply if the oracle showed the market price.</summary>
    private void ComputeMarketMaintenance(int i, Span<Vec> maintenance)
    {
        var marketPrice = OptionAccounts.MarketPrice(i);
        Book.ValueAll(i, marketPrice);
        ComputeMargins(i, marketPrice, stackalloc Vec[maintenance.Length], maintenance);
        Book.ValueAll(i, OptionAccounts.OraclePrice[i]);
    }

    /// <summary>Makers trade their delta away.</summary>
    /// <returns>Tokens bought.</returns>
    private Vec HedgeMakers(int i, Mask isOpen)
    {
        var (first, left) = (_traders.Hedger * _levels, Vec.Zero);
        for (var a = first; a < first + _levels; a++)
        {
            left += OptionAccounts.Share[a, i];
        }

        ref var hedge = ref OptionAccounts.Perpetuals[_traders.Hedger, i];
        var change = Vec.Where(isOpen, -OptionAccounts.OptionDelta[0, i] - hedge);
        var bought = change * OptionAccounts.Unit[i] * left;
        var cost = CostOf(i, bought);
        hedge += change;
        for (var a = first; a < first + _levels; a++)
        {
            var tokens = change * OptionAccounts.Unit[i] * OptionAccounts.Share[a, i];
            var paid = (tokens + Vec.Abs(tokens) * cost) * OptionAccounts.MarketPrice(i);
            OptionAccounts.Balance[a, i] -= paid;
            OptionAccounts.Outside[i] += paid;
        }

        return bought;
    }

    /// <summary>Share of the price that a trade costs in the venues: their fee, and what it moves the price by in the
    /// mean.</summary>
    private Vec CostOf(int i, Vec tokens)
    {
        var size = Vec.Abs(tokens);
        return Sales.Fee[i] + Vec.Where(size > 0, size / (Sales.Pool(i, DepthPoint) + size));
    }

    /// <summary>Liquidators take a slice of every account below its maintenance margin.</summary>
    /// <returns>Tokens that they buy to be hedged.</returns>
    private Vec Liquidate(int i, Mask isOpen, double pace)
    {
        Span<Vec> slices = stackalloc Vec[OptionAccounts.Balance.Rows];
        var flow = Vec.Zero;
        var isLiquidating = false;
        for (var a = 0; a < slices.Length; a++)
        {
            var (equity, kind, share) = (OptionAccounts.Equity(i, a), a / _levels, OptionAccounts.Share[a, i]);
            var needed = share * Maintenance[a, i];
            var taken = Margin.Takes(i, equity, needed, _p.Discount * needed, share * _traders.Size(kind));
            var isWrittenOff = OptionAccounts.MarketEquity(i, a) < _least;
            slices[a] = Vec.Select(isWrittenOff, 1, Vec.Where(isOpen & (share > 1e-6), pace * taken));
            isLiquidating |= (slices[a] > 0).Any;
            flow -= slices[a] * OptionAccounts.Delta(i, a);
        }

        Liquidated[i] = 0;
        if (!isLiquidating)
        {
            return flow;
        }

        Span<Vec> marketMaintenance = stackalloc Vec[Maintenance.Rows];
        ComputeMarketMaintenance(i, marketMaintenance);
        var cost = CostOf(i, flow) * OptionAccounts.MarketPrice(i);
        var loss = Vec.Zero;
        for (var a = 0; a < slices.Length; a++)
        {
            if ((slices[a] > 0).Any)
            {
                loss += TakeOver(i, a, slices[a], cost, marketMaintenance[a]);
            }
        }

        return (loss > 0).Any ? flow + OptionAccounts.Bear(i, loss, Liquidated[i]) : flow;
    }

    /// <summary>Positions and balance of a slice go together; what the account gets for them stays with it.</summary>
    /// <returns>What liquidators must be paid to take it.</returns>
    private Vec TakeOver(int i, int account, Vec slice, Vec cost, Vec marketMaintenance)
    {
        var (kind, share) = (account / _levels, OptionAccounts.Share[account, i]);
        var discount = _p.Discount * share * Maintenance[account, i];
        var marketEquity = OptionAccounts.MarketEquity(i, account);
        var openingPrice = Vec.Max(OptionAccounts.Equity(i, account) - discount, 0);
        var valueToBidder = marketEquity - discount - Vec.Abs(OptionAccounts.Delta(i, account)) * cost;
        var bid = slice * Vec.Min(valueToBidder, openingPrice);

        var marketValue = slice * share * _traders.Size(kind) * OptionAccounts.Unit[i] * OptionAccounts.MarketPrice(i);
        var isHealthyAtMarket = marketEquity >= share * marketMaintenance;
        ForcedClosures.Record(marketValue, slice * marketEquity - Vec.Max(bid, 0), isHealthyAtMarket, i);

        var given = slice * OptionAccounts.Balance[account, i];
        OptionAccounts.Balance[account, i] += Vec.Max(bid, 0) - given;
        OptionAccounts.Outside[i] += given - bid;
        Liquidated[i] += slice * share * _traders.Size(kind);
        MakersClosed[i] = Vec.Min(MakersClosed[i] + (kind == 0 ? slice * share / _levels : 0), 1);
        OptionAccounts.Share[account, i] -= slice * share;
        return Vec.Max(-bid, 0);
    }
}
