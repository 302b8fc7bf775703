using ScenarioGrid.Models.Formulas.Amm;
using ScenarioGrid.Models.Formulas.Risk;
using ScenarioGrid.Models.Parts.Credit;
using ScenarioGrid.Models.Parts.Prices;
using ScenarioGrid.Models.Parts.Trading;

namespace ScenarioGrid.Models.Margin;

/// <summary>Clearing house of leveraged perpetual positions: margin calls, liquidation, insurance fund, deleveraging of
/// winners, and losses that all winners share.</summary>
/// <remarks>
/// <para>A cohort has the signed size s and the quote Q; P is the mark price, F the funding a long token has paid, f
/// the maintenance margin (a share of the initial one):</para>
/// <code>
/// equity        E = Q + s (P - F)          called where E &lt; callLevel f |s| P, liquidatable where E &lt; f |s| P
/// leverage      clip(leverage exp(spread Z), 1, 1 / initialMargin), Z at equal steps of probability
/// isolated      the margin alone is at stake; those who answer a call add max(initialMargin |s| P - E, 0) to it
/// cross         all that an owner has at the exchange is at stake from the start
/// liquidation   1 - E / (restoredMargin f |s| P) of the position, in a tick of n blocks at most 1 - (1 - c)^n, and no
///               more than the venue takes until the fillable price P (1 -+ fillSpread f clip(1 - E / (f |s| P), 0, 1))
/// fill          above the bankruptcy price: a fee of at most liquidationFee goes to the fund; below it the fund pays,
///               then the vault behind it, then all winners in proportion to their profit, then who took positions over
/// deleveraging  what a position owes beyond its margin and the fund has no money for is closed at the bankruptcy
///               price against winners, the highest profit / entry value * leverage first
/// funding       dF = P clip(1095 (spot / P - 1) + interest, -cap, cap) dt          premium over eight hours
/// loop gain     G = 2 q / (w x): q tokens become liquidatable when the price moves by w, x base reserve of the venue
/// </code>
/// <para>The venue is the book of the contract: closing a long sells base there, closing a short buys it back, and who
/// is on the other side takes the position over. So all sizes add up to 0, and all balances, the fund and the vault to
/// what was put in less gas, whatever the price.</para>
/// <para>Shapes: cohorts [2 cohorts][paths], everything else [paths]. Assumes that all positions were opened at the
/// mark price of the start, that nobody opens or closes one by choice, and that fills get the tick's mean price.</para>
/// <para>Source: dYdX v4 (liquidations, insurance fund, deleveraging; parameters of its start), Hyperliquid
/// (isolated margin, ranking), Derive (funding). Leverage of owners and what they do: own model.</para>
/// </remarks>
[Component("perpetual-margin", Family.Margin)]
public sealed class PerpetualMargin(PerpetualMargin.Parameters p) : Component
{
    private const int KeeperDraw = 0;
    private const double EightHoursPerYear = 1095;

    /// <summary>Point of the liquidity ladder that the venue's depth is taken from: 200 bps.</summary>
    private const int DepthPoint = 3;

    /// <summary>Lowest fillable price, over that of the venue: a discount of more is never asked for.</summary>
    private const double LowestLimit = 0.01;

    private readonly int _cohorts = (int)p.Cohorts;
    private readonly double _maintenance = p.InitialMargin * p.MaintenanceFraction;
    private double _reacts;

    /// <summary>What of an owner's money answers for a position.</summary>
    public enum Account
    {
        /// <summary>The margin put in for it; after a call owners may add to it.</summary>
        Isolated,

        /// <summary>All that the owner has at the exchange, from the start.</summary>
        Cross,
    }

    /// <summary>Defaults are a large market of dYdX v4 where it has them.</summary>
    public sealed record Parameters
    {
        /// <summary>What of an owner's money answers for a position.</summary>
        public Account Architecture { get; init; }

        /// <summary>Cohorts of equal positions on each side.</summary>
        [Bounds(2, 32, Whole = true)] public Quantity<Count> Cohorts { get; init; } = new(16);

        /// <summary>Value of all long positions at the start, and so of all short ones.</summary>
        [Bounds(1e3, 1e12)] public Quantity<Usd> OpenInterest { get; init; } = new(500e6);

        /// <summary>Leverage that half of the open interest wants to exceed. With the spread below, a fall of 16 %
        /// liquidates about a tenth of the longs: 10 October 2025, 19.1bn of 217bn USD.</summary>
        [Bounds(0.01, 1000)] public Quantity<Number> Leverage { get; init; } = new(1.5);

        /// <summary>Standard deviation of the log of the leverage that owners want (as above).</summary>
        [Bounds(0, 2)] public Quantity<Number> LeverageSpread { get; init; } = new(1.1);

        /// <summary>Margin that opens a position, as a share of its value: nobody gets more leverage than its inverse
        /// (dYdX 2 to 20 %, Hyperliquid 2.5 to 33 %).</summary>
        [Bounds(0.0005, 1)] public Quantity<Fraction> InitialMargin { get; init; } = new(0.05);

        /// <summary>Share of the initial margin below which a position is liquidated (dYdX 60 %, small tokens 50 %;
        /// Hyperliquid 50 %).</summary>
        [Bounds(0.01, 0.99)] public Quantity<Fraction> MaintenanceFraction { get; init; } = new(0.6);

        /// <summary>Largest fee on what is liquidated; it goes to the insurance fund (dYdX 1.5 %).</summary>
        [Bounds(0, 0.1)] public Quantity<Fraction> LiquidationFee { get; init; } = new(0.015);

        /// <summary>Largest share of a position that is closed in a block (dYdX 10 %).</summary>
        [Bounds(0.001, 1)] public Quantity<Fraction> ClosePerBlock { get; init; } = new(0.1);

        /// <summary>Multiple of the maintenance margin to which a position is cut back; a large one closes it but for a
        /// rest (own choice).</summary>
        [Bounds(1.01, 100)] public Quantity<Number> RestoredMargin { get; init; } = new(1.2);

        /// <summary>Discount at which a bankrupt position may be sold, over maintenance margin (dYdX 1.5).</summary>
        [Bounds(0.05, 10)] public Quantity<Number> FillSpread { get; init; } = new(1.5);

        /// <summary>Money of the insurance fund at the start (assumption: 1 % of the open interest).</summary>
        [Bounds(0, 1e12)] public Quantity<Usd> InsuranceStart { get; init; } = new(5e6);

        /// <summary>Money of a vault that stands behind the fund (Hyperliquid has one; assumption: none).</summary>
        [Bounds(0, 1e12)] public Quantity<Usd> BackstopStart { get; init; } = new(0);

        /// <summary>What longs pay shorts while the contract trades at the mark price (1.25e-5 an hour).</summary>
        [Bounds(0, 5)] public Quantity<PerYear> FundingInterest { get; init; } = new(0.1095);

        /// <summary>Largest funding, either way (0.4 % an hour).</summary>
        [Bounds(0, 10_000)] public Quantity<PerYear> FundingCap { get; init; } = new(35);

        /// <summary>Multiple of the maintenance margin below which owners are called (unverified: exchanges warn at a
        /// margin ratio of 80 %).</summary>
        [Bounds(1, 5)] public Quantity<Number> CallLevel { get; init; } = new(1.25);

        /// <summary>Probability that a cohort with isolated margin answers calls (drawn once; assumption).</summary>
        [Bounds(0, 1)] public Quantity<Fraction> Attentive { get; init; } = new(0.3);

        /// <summary>What owners have at the exchange besides their margin, as a share of it (assumption).</summary>
        [Bounds(0, 10)] public Quantity<Fraction> OwnerCash { get; init; } = new(0.5);

        /// <summary>Mean time until it answers (assumption).</summary>
        [Bounds(0, 604_800)] public Quantity<Second> ReactionDelay { get; init; } = new(600);

        /// <summary>Value of one position; its liquidation pays one gas bill (assumption).</summary>
        [Bounds(100, 1e9)] public Quantity<Usd> PositionSize { get; init; } = new(20_000);

        /// <summary>The check of the oracle price.</summary>
        public PriceCheckParameters PriceCheck { get; init; } = new();

        public Keepers.Parameters Keepers { get; init; } =
            new() { KeeperLatency = new(2), LiquidationGas = new(500_000) };
    }

    public Keepers Keepers { get; } = new(p.Keepers, "gateway.delay");

    public Accounts Accounts { get; } = new((int)p.Cohorts);

    /// <summary>What is sold to close long positions.</summary>
    [Loop(nameof(Liquidated), nameof(Waterfall.BadDebt))]
    public Orders<Token> Sales { get; } = new("router");

    /// <summary>What is spent to buy back short positions.</summary>
    [Loop(nameof(Liquidated), nameof(Waterfall.BadDebt))]
    public Orders<Usd> Purchases { get; } = new("router");

    public PriceCheck PriceCheck { get; } = new(p.PriceCheck);

    public MarginCalls MarginCalls { get; } =
        new(2 * (int)p.Cohorts, p.InitialMargin * p.MaintenanceFraction * p.CallLevel, p.InitialMargin);

    /// <summary>Share of the insurance fund that is lost for good from outside, as by a theft.</summary>
    public Lane<Fraction> ReserveLoss { get; } = Lane.Dial<Fraction>(0);

    /// <summary>Share of the fund that was lost from outside before this tick.</summary>
    public Lane<Fraction> ReserveLost { get; } = Lane.State<Fraction>();

    /// <summary>Tokens ordered to be closed whose price is not known yet.</summary>
    public Lane<Token> InFlight { get; } = Lane.State<Token>();

    /// <summary>Gas of liquidations, and what the fund lost from outside, in this tick.</summary>
    [Leaves("usd")] public Lane<Usd> Gone { get; } = Lane.State<Usd>();

    /// <summary>Money of owners that has answered for positions so far, per dollar of positions at the start.</summary>
    [Bounds(0)] public Lane<Fraction> MarginPerNotional { get; } = Lane.Output<Fraction>(0, Over.Final);

    /// <summary>The same with the money of the start of fund and vault: all the capital that safety takes.</summary>
    [Bounds(0)] public Lane<Fraction> CapitalPerNotional { get; } = Lane.Output<Fraction>(0, Over.Final);

    /// <summary>Value of long and short positions closed in the venue, at the price they got.</summary>
    [Harm(IsLost = false)] [Bounds(0)] public Lane<Usd> Liquidated { get; } = Lane.Output<Usd>(0, Over.Total);

    /// <summary>Market value of positions below their maintenance margin that were not closed in the tick.</summary>
    [Bounds(0)] public Lane<Usd> LateLiquidations { get; } = Lane.Output<Usd>(0, Over.Max);

    /// <summary>Money of the insurance fund.</summary>
    [Reserve] [Holds("usd")] [Bounds(0)] public Lane<Usd> InsuranceFund { get; } = Lane.Output<Usd>(0, Over.Min);

    /// <summary>Time in which less than a hundredth of the fund's money of the start is left.</summary>
    [Bounds(0)] public Lane<Second> FundEmptyTime { get; } = Lane.Output<Second>(0, Over.Total);

    /// <summary>Rate that longs pay shorts.</summary>
    public Lane<PerYear> FundingRate { get; } = Lane.Output<PerYear>(0, Over.Mean);

    protected override void Start(in Tick tick, int i)
    {
        var (isCross, margins) = (p.Architecture == Account.Cross, 0.0);
        for (var row = 0; row < 2 * _cohorts; row++)
        {
            var z = Gaussian.Inverse((_cohorts - row % _cohorts - 0.5) / _cohorts);
            var wanted = p.Leverage * LaneMath.Exp(p.LeverageSpread * z);
            var value = p.OpenInterest / _cohorts;
            var margin = value * Math.Clamp(1 / wanted, p.InitialMargin, 1) * (isCross ? 1 + p.OwnerCash : 1);
            margins += row < _cohorts ? margin : 0;
            Accounts.Open(row, value, margin, i);
            MarginCalls.CohortCash[row, i] = Vec.Where(
                tick.PathUniform(row, i) < (isCross ? 0 : p.Attentive), margin * p.OwnerCash);
        }

        InsuranceFund[i] = p.InsuranceStart;
        Accounts.Waterfall.Fund[i] = p.BackstopStart;
        MarginPerNotional[i] = margins / p.OpenInterest;
    }

    protected override void Begin(in Tick tick) =>
        _reacts = p.ReactionDelay > 0 ? -LaneMath.Expm1(-tick.Seconds / p.ReactionDelay) : 1;

    protected override void Step(in Tick tick, int i)
    {
        Keepers.GasUsed[i] = Sales.Order[i] = Purchases.Order[i] = Liquidated[i] =
            LateLiquidations[i] = Accounts.AdlNotional[i] = Gone[i] = 0;
        PriceCheck.Update(tick, i);
        Accounts.ForcedClosures.Reset(i);
        Settle(i);

        // Funding between longs and shorts, and what the fund loses from outside.
        Vec price = Accounts.OraclePrice[i], cap = p.FundingCap;
        var premium = (Sales.Spot[i] / price - 1) * EightHoursPerYear;
        FundingRate[i] = Vec.Where(PriceCheck.IsAccepted(i) & (Sales.IsUp[i] > 0.5),
            Vec.Clamp(premium + p.FundingInterest, -cap, cap));
        Accounts.Funding[i] += price * FundingRate[i] * tick.Years;

        var level = Vec.Clamp(ReserveLoss[i], ReserveLost[i], 1);
        var taken = Vec.Where(level > ReserveLost[i],
            InsuranceFund[i] * ((level - ReserveLost[i]) / (1 - ReserveLost[i])));
        InsuranceFund[i] -= taken;
        Gone[i] += taken;
        ReserveLost[i] = level;

        MarginCalls.Answer(tick, Accounts, Keepers.IsOpen(i), _reacts, i);
        if (Accounts.HasLiquidatable(_maintenance, i).Any)
        {
            Liquidate(tick, i);
        }

        Accounts.Survey(_maintenance, p.OpenInterest, i);
        MarginPerNotional[i] += MarginCalls.MarginAdded[i] * (0.5 / p.OpenInterest);
        CapitalPerNotional[i] = MarginPerNotional[i] + (p.InsuranceStart + p.BackstopStart) * (0.5 / p.OpenInterest);
        if (tick.IsLast)
        {
            Accounts.MarkToMarket(Accounts.SaleValue(Sales, i) - Accounts.Funding[i], ref InsuranceFund[i], i);
        }

        FundEmptyTime[i] = Vec.Where(InsuranceFund[i] <= 0.01 * p.InsuranceStart, tick.Seconds);
    }

    /// <summary>Closes what was filled of earlier orders. A venue sends the rest back, a router keeps trying.</summary>
    private void Settle(int i)
    {
        if ((InFlight[i] > 0).None)
        {
            return;
        }

        var isNext = Sales.Latency[i] < 1.5;
        Vec loss = 0, still = 0;
        for (var row = 0; row < 2 * _cohorts; row++)
        {
            ref Vec ordered = ref Accounts.Ordered[row, i], earlier = ref Accounts.OrderedEarlier[row, i];
            var newer = Vec.Where(!isNext, ordered);
            var due = earlier + (ordered - newer);
            var tokens = due * (row < _cohorts ? Sales.Fill[i] : Purchases.Fill[i]);
            earlier = newer + Vec.Where(!isNext, due - tokens);
            ordered = 0;
            still += earlier;
            if ((tokens > 0).Any)
            {
                loss += Fill(row, tokens, row < _cohorts ? Sales.AveragePrice[i] : Purchases.AveragePrice[i], i);
            }
        }

        InFlight[i] = still;
        Accounts.Bear(loss, ref InsuranceFund[i], i);
    }

    /// <summary>Hands positions over at a price, and tells what they owe beyond their margin.</summary>
    private Vec Fill(int row, Vec tokens, Vec price, int i)
    {
        Vec size = Accounts.CohortSize[row, i], funding = Accounts.Funding[i];
        var share = Vec.Min(Accounts.ShareOf(row, tokens, i), 1);
        Vec closed = share * size, fill = closed * price;
        var bankruptcy = -(share * (Accounts.CohortBalance[row, i] - size * funding));
        var delta = PerpetualLiquidation.InsuranceDelta(fill, bankruptcy, p.LiquidationFee);
        Accounts.HandOver(row, closed, fill - closed * funding, delta, i);
        Liquidated[i] += Vec.Abs(fill);

        var fee = Vec.Max(delta, 0);
        var gas = Vec.Min(fee, Vec.Abs(fill) * (1 / p.PositionSize) * Keepers.Cost(i));
        InsuranceFund[i] += fee - gas;
        Gone[i] += gas;
        return Vec.Max(-delta, 0);
    }

    /// <summary>Keepers order what must be closed while the price is accepted, chain and venue are up, and the fee on
    /// a position pays for its gas.</summary>
    private void Liquidate(in Tick tick, int i)
    {
        var blocks = Keepers.Blocks[i];
        var acts = PriceCheck.IsAccepted(i) & Keepers.IsOpen(i) & (Sales.IsUp[i] > 0.5)
            & (Keepers.Cost(i) <= p.LiquidationFee * p.PositionSize)
            & (tick.Uniform(KeeperDraw, i) < Keepers.Reacting(tick.Seconds, i) * Keepers.Included(blocks, i));
        var share = 1 - LaneMath.Pow(1 - p.ClosePerBlock, blocks);

        // Money of fund and vault that orders under way do not need, as far as one can tell.
        var free = InsuranceFund[i] + Accounts.Waterfall.Fund[i];
        for (var row = 0; row < 2 * _cohorts && (InFlight[i] > 0).Any; row++)
        {
            var owed = Vec.Max(-Accounts.Equity(row, Accounts.NetPrice(i), i), 0);
            free -= Accounts.ShareOf(row, Accounts.OrderedEarlier[row, i], i) * owed;
        }

        free = Vec.Max(free, 0);
        Sales.Order[i] = CloseSide(0, acts, share, ref free, i);
        var wanted = CloseSide(_cohorts, acts, share, ref free, i);
        var quote = Purchases.Pool(i, DepthPoint);
        Purchases.Order[i] = Vec.Where(wanted > 0,
            ConstantProduct.In(wanted, quote, quote / Sales.Spot[i], 1 - Sales.Fee[i]));
        Keepers.GasUsed[i] = (Sales.Order[i] + wanted) * Accounts.MarketPrice(i)
            * (p.Keepers.LiquidationGas / p.PositionSize);
    }

    /// <summary>Orders what must be closed on one side, and deleveraging for what the fund cannot pay.</summary>
    private Vec CloseSide(int first, Mask acts, Vec share, ref Vec free, int i)
    {
        Span<Vec> beyond = stackalloc Vec[_cohorts];
        beyond.Clear();
        Vec price = Accounts.OraclePrice[i], net = Accounts.NetPrice(i), orders = 0;
        for (var k = 0; k < _cohorts; k++)
        {
            Vec size = Accounts.CohortSize[first + k, i], held = Vec.Abs(size);
            Vec maintenance = held * price * _maintenance, equity = Accounts.Equity(first + k, net, i);
            var under = equity < maintenance;
            if (under.None)
            {
                continue;
            }

            var waiting = Accounts.OrderedEarlier[first + k, i];
            var needed = held * Vec.Min(1 - equity / (maintenance * p.RestoredMargin), 1) - waiting;
            var wanted = Vec.Where(under & acts, Vec.Max(Vec.Min(needed, held * share), 0));

            var loss = Vec.Where(under, wanted / held * Vec.Max(-equity, 0));
            var left = loss;
            free -= Waterfall.Pay(ref left, free);
            beyond[k] = Vec.Where(left > 0, wanted * (left / loss));

            var limit = PerpetualLiquidation.FillablePrice(
                size, size * price, maintenance, equity, maintenance, spread: p.FillSpread);
            var ordered = Vec.Where(under,
                Vec.Max(Vec.Min(wanted - beyond[k], RoomUntil(limit, isSale: first == 0, i) - orders), 0));
            Accounts.Ordered[first + k, i] = ordered;
            Accounts.NoteOrder(first + k, ordered + beyond[k] > 0, _maintenance, i);
            orders += ordered;
            var lateTokens = Vec.Max(held - waiting - ordered - beyond[k], 0);
            LateLiquidations[i] += Vec.Where(under, lateTokens * Accounts.MarketPrice(i));
        }

        InFlight[i] += orders;
        Accounts.Deleverage(first, beyond, i);
        return orders;
    }

    /// <summary>Tokens that the venue takes, or gives, until its price is at the limit.</summary>
    private Vec RoomUntil(Vec limit, bool isSale, int i)
    {
        var spot = Sales.Spot[i];
        var root = Vec.Sqrt(spot / Vec.Max(limit, LowestLimit * spot));
        return isSale
            ? Sales.Pool(i, DepthPoint) * (root - 1) / (1 - Sales.Fee[i])
            : Purchases.Pool(i, DepthPoint) / spot * (1 - root);
    }
}
