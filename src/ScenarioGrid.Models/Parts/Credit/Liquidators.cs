using ScenarioGrid.Models.Formulas.Fees;
using ScenarioGrid.Models.Formulas.Routing;
using ScenarioGrid.Models.Parts.Trading;

namespace ScenarioGrid.Models.Parts.Credit;

/// <summary>How keepers set the gas price of their transactions.</summary>
public enum KeeperGas
{
    /// <summary>By the chain as it is: included as a standard bid.</summary>
    Dynamic,

    /// <summary>By a multiple of the mean of the time before, as many keepers of March 2020 did; each has his own
    /// multiple.</summary>
    Static,

    /// <summary>By the fixed rule of the chain's bidders; whoever has bid too little stays out.</summary>
    ChainRule,
}

/// <summary>Keepers who pay debts off, or buy what a lender has seized, and sell the collateral.</summary>
/// <remarks>
/// <code>
/// chance   = reacting included (1 - rejected);   keepers of a static gas policy times
///            Phi(ln(staticBid mean gas / gas) / bidSpread)
/// capital' = keeperCapital - cost of what is not sold yet          a venue sends back what it does not fill, and it is
///                                                                  offered again; a router keeps trying
/// </code>
/// <para>Money is counted in units of the token that is lent that were worth a dollar at the start.</para>
/// </remarks>
public sealed class Liquidators(Liquidators.Parameters p) : Part
{
    public sealed record Parameters : PartParameters
    {
        /// <summary>Profit per dollar repaid below which keepers stay away (assumption).</summary>
        [Bounds(0, 0.2)] public Quantity<Fraction> KeeperMargin { get; init; } = new(0.001);

        /// <summary>Fee of the flash loan that keepers repay with (5 to 9 bps).</summary>
        [Bounds(0, 0.05)] public Quantity<Fraction> FlashFee { get; init; } = new(0.0005);

        /// <summary>Repayments all keepers together can have under way (assumption).</summary>
        [Bounds(1e3, 1e12), Chance("slower keepers", Worse.Lower)]
        public Quantity<Usd> KeeperCapital { get; init; } = new(50e6);

        /// <summary>Liquidations that fit into a block (30M gas / 350k).</summary>
        [Bounds(0.1, 10_000), Chance("slower keepers", Worse.Lower)]
        public Quantity<Count> LiquidationsPerBlock { get; init; } = new(85);

        /// <summary>How keepers set the gas price of their transactions.</summary>
        public KeeperGas GasPolicy { get; init; }

        /// <summary>What keepers bid who do not adapt: this many times the mean gas price. With 3, gas at six times its
        /// mean leaves a quarter of them in the auction.</summary>
        [Bounds(0.1, 100)] public Quantity<Number> StaticBid { get; init; } = new(3);

        /// <summary>Time over which those keepers take the mean (assumption: they look at it once a month).</summary>
        [Bounds(600, 31_536_000)] public Quantity<Second> BidMemory { get; init; } = new(2_592_000);

        /// <summary>Standard deviation of the log of bids (1).</summary>
        [Bounds(0.01, 5)] public Quantity<Number> BidSpread { get; init; } = new(1);

        public Keepers.Parameters Keepers { get; init; } = new();
    }

    public Keepers Keepers { get; } = new(p.Keepers, "gateway.criticalDelay");

    /// <summary>Collateral sold by keepers and bots; open are tokens of keepers alone.</summary>
    [Loop(nameof(Loans.Liquidated), nameof(Waterfall.BadDebt))]
    public Orders<Token> Sales { get; } = new("router");

    /// <summary>Quote reserve of the venue the collateral is sold at.</summary>
    public Lane<Usd> ReserveQuote { get; } = Lane.Input<Usd>("router.reserveQuote");

    /// <summary>Price of the token that is lent; a dollar where none is named. A protocol that mints its token reckons
    /// it at a dollar all the same, and only keepers pay the price.</summary>
    public Lane<UsdPerToken> DebtPrice { get; } = Lane.Input<UsdPerToken>("borrowed.price", absent: 1);

    /// <summary>Probability that a bid by the chain's fixed rule is included.</summary>
    public Lane<Fraction> StaticInclusion { get; } = Lane.Input<Fraction>("chain.staticInclusion", absent: 1);

    /// <summary>Share of keepers' requests that are lost on the way.</summary>
    public Lane<Fraction> GatewayRejects { get; } = Lane.Input<Fraction>("gateway.criticalRejectShare", absent: 0);

    /// <summary>Rise of the gas price when protocols use more gas, both in percent.</summary>
    public Lane<Number> FeeResponse { get; } = Lane.Input<Number>("chain.feeResponse", absent: 0);

    /// <summary>Price of that token at the start, at which debts are counted; 1 for coins that are minted.</summary>
    public Lane<UsdPerToken> DebtPriceStart { get; } = Lane.State<UsdPerToken>(1);

    /// <summary>Mean gas price of the time before, for keepers who bid by it.</summary>
    public Lane<Gwei> GasMean { get; } = Lane.State<Gwei>();

    /// <summary>Tokens that keepers sell in this tick.</summary>
    public Lane<Token> Sold { get; } = Lane.State<Token>();

    /// <summary>What they cost.</summary>
    public Lane<Usd> Spent { get; } = Lane.State<Usd>();

    /// <summary>What open sales have cost: keepers' money that is not back.</summary>
    public Lane<Usd> InFlight { get; } = Lane.State<Usd>();

    /// <summary>Tokens of keepers that the venue had no room for.</summary>
    public Lane<Token> Unsold { get; } = Lane.State<Token>();

    /// <summary>Proceeds of keepers less repayments, flash-loan fees and gas, when the sale is settled.</summary>
    public Lane<Usd> KeeperProfit { get; } = Lane.Output<Usd>(0, Over.Total);

    /// <summary>Fall in the share of keepers who get into a block, in percent, when liquidations use one percent more
    /// gas; 0 for keepers who bid what it takes.</summary>
    [Bounds(0)] public Lane<Number> GasGain { get; } = Lane.Output<Number>(0, Over.Max);

    /// <summary>Dollars that a unit of debt costs in the market.</summary>
    public Vec DebtCost(int i) => DebtPrice[i] / DebtPriceStart[i];

    /// <summary>Gas for one liquidation.</summary>
    public Vec GasCost(int i) => Keepers.Cost(i) / DebtCost(i);

    /// <summary>What keepers can still spend after sales under way and what they have spent in this tick.</summary>
    public Vec CapitalLeft(int i) => Vec.Max(p.KeeperCapital / DebtCost(i) - InFlight[i] - Spent[i], 0);

    /// <summary>Books what the venue has filled of earlier sales; keepers' money stays in the rest.</summary>
    public void Settle(int i)
    {
        var isNext = Sales.Latency[i] < 1.5;
        Vec newer = Vec.Where(!isNext, Sold[i]), newerCost = Vec.Where(!isNext, Spent[i]);
        Vec due = Sales.Open[i] + (Sold[i] - newer), dueCost = InFlight[i] + (Spent[i] - newerCost);
        var share = Sales.Fill[i];
        KeeperProfit[i] = share * due * Sales.AveragePrice[i] - share * dueCost * DebtCost(i);
        Unsold[i] = due * (1 - share);
        Sales.Open[i] = Unsold[i] + newer;
        InFlight[i] = dueCost * (1 - share) + newerCost;
        Keepers.GasUsed[i] = Sales.Order[i] = Sold[i] = Spent[i] = 0;
    }

    /// <summary>Offers again what a venue has sent back, and tells how much gas matters.</summary>
    public void Close(in Tick tick, int i)
    {
        Sales.Order[i] += Vec.Where(Sales.Latency[i] < 1.5, Unsold[i]);
        if (p.GasPolicy == KeeperGas.Static)
        {
            GasMean[i] += (Keepers.GasBill.GasPrice[i] - GasMean[i]) * -LaneMath.Expm1(-tick.Seconds / p.BidMemory);
        }

        GasGain[i] = p.GasPolicy == KeeperGas.Dynamic || (FeeResponse[i] > 0).None ? 0 : FeeResponse[i]
            * Bids.Elasticity(p.GasPolicy == KeeperGas.Static ? BidsThatClear(i) : StaticInclusion[i], p.BidSpread);
    }

    /// <summary>What open sales would bring at a price, less what they have cost.</summary>
    public void MarkToMarket(Vec price, int i) => KeeperProfit[i] += (Sold[i] + Sales.Open[i]) * price
        * (1 - Sales.Fee[i]) - (Spent[i] + InFlight[i]) * DebtCost(i);

    /// <summary>Reserves of the constant product that keepers reckon with, when it has taken what already waits to be
    /// sold: those of the venue, or of a pool that is as deep down to 10 % below the spot.</summary>
    public (Vec Base, Vec Quote) Depth(int i)
    {
        Vec cost = DebtCost(i), x = Sales.Reserve[i], y = ReserveQuote[i] / cost, waiting = Unsold[i];
        var hasLadder = Sales.Curve[i] >= 0.5;
        var pool = Vec.Max(Sales.Pool(i, LiquidityLadder.Bins - 1), 1e-9);
        x = Vec.Select(hasLadder, pool, x);
        y = Vec.Select(hasLadder, pool * Sales.Spot[i] / cost, y);
        var after = x + waiting * (1 - Sales.Fee[i]);
        return (Vec.Select(waiting > 0, after, x), Vec.Select(waiting > 0, x * y / after, y));
    }

    /// <summary>Probability that keepers react and get into a block in this tick.</summary>
    public Vec Chance(in Tick tick, int i) =>
        Keepers.Reacting(tick.Seconds, i) * Included(Keepers.Blocks[i], i) * LetThrough(i) * BidsThatClear(i);

    /// <summary>Share of keepers' requests that reach the chain.</summary>
    public Vec LetThrough(int i) => 1 - Vec.Clamp(GatewayRejects[i], 0, 1);

    /// <summary>Probability that a keeper's transaction is included within some blocks; one by a fixed rule does not
    /// get better by waiting.</summary>
    public Vec Included(Vec blocks, int i) => p.GasPolicy == KeeperGas.ChainRule
        ? Vec.Clamp(StaticInclusion[i], 0, 1)
        : Keepers.Included(blocks, i);

    /// <summary>Share of keepers whose gas price is enough: of those with a multiple of their own, Phi(ln(bid / gas
    /// price) / spread).</summary>
    public Vec BidsThatClear(int i)
    {
        var gas = Keepers.GasBill.GasPrice[i];
        return p.GasPolicy != KeeperGas.Static || (gas > 0).None
            ? 1
            : Vec.Select(gas > 0, Bids.Included(LaneMath.Log(p.StaticBid * GasMean[i] / gas), p.BidSpread), 1);
    }
}
