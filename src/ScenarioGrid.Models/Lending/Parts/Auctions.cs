using ScenarioGrid.Models.Formulas.Fees;
using ScenarioGrid.Models.Parts.Credit;

namespace ScenarioGrid.Models.Lending.Parts;

/// <summary>Auction format for seized collateral.</summary>
public enum AuctionKind
{
    /// <summary>English auction: bids rise until no higher bid arrives (Maker until 2021).</summary>
    Flip,

    /// <summary>Dutch auction: the price falls until a keeper buys (Maker's Liquidations 2.0, since 2021).</summary>
    Clip,
}

/// <summary>Auctions of seized collateral, modelled in batches of identical lots.</summary>
/// <remarks>
/// <para>
/// The names are Maker's. A flip is an English auction and a clip a Dutch auction. A lot is the collateral on sale, and
/// its tab is the amount to raise: the debt plus the penalty. Below, g is 1 minus the venue's fee, x is its token
/// reserve, y its dollar reserve and q the tokens that keepers sell there. Each lot of a flip auction has n bidders
/// after bidTime, where n is Poisson distributed:
/// </para>
/// <code>
/// flip  mean of n          bidders * probability that a keeper acts in time * share of the tab that keepers can fund
///       runner-up's value  v = g * y / (x + g * q) * (1 - bidMargin * mean of 2 / (n + 1))
///       winner pays        min(v * lot / (1 + bidStep), tab), approximately
///       winner receives    min(lot, (1 + bidStep) * tab / v) tokens
/// clip  starting price     topMultiple * oracle price
///       keepers buy while  g * x * y / (x + g * q)^2 &gt;= price * (1 + keeperMargin + flashFee) + gas per token
///       keeper's reward    tip + chip * tab, for starting or restarting an auction
/// </code>
/// <para>
/// At a venue with a depth ladder, keepers count on no better prices and no more depth than the ladder offers. Bidders
/// in a flip auction give no value to the tokens that exceed all of its depth.
/// </para>
/// <para>
/// A keeper starts an auction only if its reward and its margin on buying the collateral pay for the gas. That margin
/// is keeperMargin, and in a flip auction at least half of bidMargin. A cohort is judged by its mean vault.
/// </para>
/// <para>
/// A flip auction without a bidder stays open for another bidTime, and a keeper must restart it after auctionTime. A
/// single bidder gets the lot for a zero bid. Collateral that the winner does not receive returns to its owner. A clip
/// auction must be restarted after the time tail, or when its price falls below the share cusp of the starting price.
/// </para>
/// <para>
/// A long tick is divided into steps in which the price of a clip auction falls by at most 0.5 %. The tick's change in
/// the market price takes place at a uniformly distributed instant. This is exact for a jump, and gives a diffusion the
/// right mean and variance. Flip auctions that take several blocks to start are resold in as many blocks.
/// </para>
/// <para>
/// There are 16 batches. New lots join a batch that is younger than a sixteenth of the usual duration of an auction,
/// so that short ticks do not use them up. When all are in use, new lots join the most recent batch. Unsold lots stay
/// in their batch. A batch has one price, at which each of its vaults settles its own debt.
/// </para>
/// <para>
/// Source: dss, flip.sol, clip.sol, abaci.sol; whiterabbit, "Black Thursday for MakerDAO", for the share of zero bids
/// (36 %). The bidder model is derived for this component.
/// </para>
/// </remarks>
public sealed class Auctions(Auctions.Parameters p, Liquidators.Parameters keepers) : Part
{
    private const int Batches = 16;
    private const int SaleDraw = Loans.FirstProtocolDraw;
    private const int NoBidDraw = SaleDraw + 1;
    private const int SingleBidDraw = NoBidDraw + Batches;
    private const int PriceMoveDraw = SingleBidDraw + Batches;

    /// <summary>Draw number of the first step of a tick. It is above all of borrowers' draws.</summary>
    private const int FirstStepDraw = 1 << 24;

    private const int MaxSteps = 512;

    /// <summary>Largest relative fall in the price of a clip auction in one step of a tick.</summary>
    private const double MaxStepFall = 0.005;

    /// <summary>Mean time in which the price of a clip auction falls by its own size, in seconds.</summary>
    private readonly double _decayTime =
        p.PriceDecay == AuctionPriceDecay.Linear ? p.LinearDecayTime : p.StepTime / -LaneMath.Log(p.Cut);

    public sealed record Parameters : PartParameters
    {
        /// <summary>Auction format used to sell seized collateral.</summary>
        public AuctionKind Auction { get; init; } = AuctionKind.Clip;

        /// <summary>Collateral per flip auction (Maker: 50 ETH).</summary>
        [Sourced("Maker")]
        [Bounds(0.01, 1e6)] public Quantity<Token> LotSize { get; init; } = new(50);

        /// <summary>Time without a higher bid after which a flip auction closes (10 minutes, unverified).</summary>
        [DelaysNoLosses]
        [Bounds(60, 86_400)] public Quantity<Second> BidTime { get; init; } = new(600);

        /// <summary>
        /// Duration of a flip auction without bids before a keeper must restart it (6 h in March 2020, unverified; 2
        /// days in the contract).
        /// </summary>
        [DelaysNoLosses]
        [Bounds(60, 2_592_000)] public Quantity<Second> AuctionTime { get; init; } = new(21_600);

        /// <summary>
        /// Minimum bid increment in a flip auction (5 % in the contract; 3 % in March 2020, unverified). With 0, any
        /// higher bid is accepted.
        /// </summary>
        [Bounds(0, 1)] public Quantity<Fraction> BidStep { get; init; } = new(0);

        /// <summary>
        /// Mean number of bidders per flip auction when all are able to bid. With 7.31, 1 % of lots have a single
        /// bidder at normal gas prices, and 36 % do at six times the normal gas price, as in March 2020.
        /// </summary>
        [Sourced("Maker auctions, March 2020", IsEstimate = true)]
        [Bounds(0, 1000)] public Quantity<Count> Bidders { get; init; } = new(7.31);

        /// <summary>
        /// Maximum profit margin of bidders in a flip auction, as a share of the price (10 %). Margins are uniformly
        /// distributed between 0 and this value.
        /// </summary>
        [Bounds(0, 0.9)] public Quantity<Fraction> BidMargin { get; init; } = new(0.1);

        /// <summary>Starting price of a clip auction as a multiple of the oracle price (1.2 to 1.3).</summary>
        [Sourced("Maker")]
        [Bounds(0.5, 3)] public Quantity<Number> TopMultiple { get; init; } = new(1.2);

        /// <summary>Price decay function of a clip auction.</summary>
        public AuctionPriceDecay PriceDecay { get; init; }

        /// <summary>Factor by which the price of a clip auction is multiplied per step (99 %).</summary>
        [Sourced("Maker")]
        [Bounds(0.5, 0.99999)] public Quantity<Fraction> Cut { get; init; } = new(0.99);

        /// <summary>
        /// Duration of one price step in a clip auction (90 s). With exponential decay, the price also falls by the
        /// factor cut over this time.
        /// </summary>
        [Sourced("Maker")] [DelaysNoLosses]
        [Bounds(1, 3600)] public Quantity<Second> StepTime { get; init; } = new(90);

        /// <summary>Time in which the price of a clip auction with linear decay reaches zero (assumed).</summary>
        [DelaysNoLosses]
        [Bounds(60, 604_800)] public Quantity<Second> LinearDecayTime { get; init; } = new(7200);

        /// <summary>Time after which a clip auction must be restarted (8400 s, unverified).</summary>
        [DelaysNoLosses]
        [Bounds(60, 604_800)] public Quantity<Second> Tail { get; init; } = new(8400);

        /// <summary>
        /// Share of the starting price below which a clip auction must be restarted (40 %, unverified).
        /// </summary>
        [Bounds(0, 0.99)] public Quantity<Fraction> Cusp { get; init; } = new(0.4);

        /// <summary>Flat reward paid to the keeper that starts a clip auction (300, unverified).</summary>
        [Bounds(0, 1e5)] public Quantity<Usd> Tip { get; init; } = new(300);

        /// <summary>
        /// Share of the amount to raise that is paid to the keeper that starts a clip auction (0.1 %, unverified).
        /// </summary>
        [Bounds(0, 0.1)] public Quantity<Fraction> Chip { get; init; } = new(0.001);

        /// <summary>Minimum amount left to raise after a partial purchase in a clip auction (assumed).</summary>
        [Bounds(0, 1e6)] public Quantity<Usd> Dust { get; init; } = new(5000);
    }

    /// <summary>
    /// Keepers' capacity and purchases across all auctions in one tick, with the collateral returned to owners and the
    /// resulting loss or surplus.
    /// </summary>
    public struct Sale
    {
        /// <summary>Bids that keepers expect at the venue.</summary>
        internal ExpectedBids Bids;

        /// <summary>Capital that keepers have left.</summary>
        public Vec Capital;

        /// <summary>Keepers' sales at the venue in this tick.</summary>
        public SlicedSales Resales;

        /// <summary>Share of the tick after which the market price changes.</summary>
        public Vec PriceMoveTime;

        /// <summary>Market price before that change, divided by the price after it.</summary>
        public Vec EarlierPriceRatio;

        /// <summary>Market value of the tokens when keepers bought them, less their value now.</summary>
        public Vec EarlierValue;

        /// <summary>Tokens that keepers bought in the auctions.</summary>
        public Vec Taken;

        /// <summary>Amount that keepers paid for the tokens.</summary>
        public Vec Paid;

        /// <summary>Keepers' gas cost.</summary>
        public Vec Gas;

        /// <summary>Tokens returned to their owners.</summary>
        public Vec Returned;

        /// <summary>Proceeds that belong to owners, because their own debt and penalty were already raised.</summary>
        public Vec Refunded;

        /// <summary>Debt that finished auctions did not raise.</summary>
        public Vec Lost;

        /// <summary>Amount that finished auctions raised in excess of the debt.</summary>
        public Vec Surplus;

        /// <summary>Paths on which keepers can trade.</summary>
        public Mask CanAct;

        /// <summary>Returns the market price after a share of the tick, divided by the price at its end.</summary>
        public readonly Vec GetPriceRatio(Vec elapsedShare) =>
            Vec.Select(elapsedShare < PriceMoveTime, EarlierPriceRatio, 1);

        /// <summary>Records a purchase by keepers.</summary>
        public void Add(Vec taken, Vec paid, Vec returned, Vec gas)
        {
            Taken += taken;
            Paid += paid;
            Returned += returned;
            Gas += gas;
            Capital = Vec.Max(Capital - paid, 0);
        }

        /// <summary>Records the end of a share of a batch, given the results that the whole batch would have.</summary>
        public void Finish(Vec share, Vec excess, Vec loss, Vec penalty)
        {
            Lost += Vec.Where(share > 0, share * loss);
            Surplus += Vec.Where(share > 0, share * penalty);
            Refunded += Vec.Where(share > 0, share * Vec.Max(excess + loss - penalty, 0));
        }
    }

    /// <summary>A part of a tick in which the price of a Dutch auction is taken as constant.</summary>
    /// <param name="Seconds">Length of the step.</param>
    /// <param name="KeepersAct">Paths on which keepers act.</param>
    /// <param name="Slices">Number of times that they can take the venue's depth.</param>
    /// <param name="PriceRatio">Market price divided by the price at the end of the tick.</param>
    private readonly record struct DutchStep(double Seconds, Mask KeepersAct, Vec Slices, Vec PriceRatio);

    public AuctionedVaults AuctionedVaults { get; } = new(Batches);

    /// <summary>Amount that each batch of auctions still has to raise, including the penalty.</summary>
    public Lane<Usd> AuctionTab { get; } = Lane.State<Usd>(0, Batches);

    /// <summary>Collateral of each batch.</summary>
    public Lane<Token> AuctionLot { get; } = Lane.State<Token>(0, Batches);

    /// <summary>
    /// Debt of each batch less the amount raised. It is negative once part of the penalty is collected.
    /// </summary>
    public Lane<Usd> AuctionOwed { get; } = Lane.State<Usd>(0, Batches);

    /// <summary>Starting price of each batch.</summary>
    public Lane<UsdPerToken> AuctionTop { get; } = Lane.State<UsdPerToken>(0, Batches);

    /// <summary>Time since each batch started. For flip auctions, time since bids were last evaluated.</summary>
    public Lane<Second> AuctionAge { get; } = Lane.State<Second>(0, Batches);

    /// <summary>Time since each batch of flip auctions started.</summary>
    public Lane<Second> AuctionDuration { get; } = Lane.State<Second>(0, Batches);

    /// <summary>Number of lots in each batch.</summary>
    public Lane<Count> AuctionCount { get; } = Lane.State<Count>(0, Batches);

    /// <summary>Number of full blocks that it takes to start the auctions of each batch.</summary>
    public Lane<Block> AuctionBlocks { get; } = Lane.State<Block>(0, Batches);

    /// <summary>Number of vaults that were seized for each batch.</summary>
    public Lane<Count> AuctionVaults { get; } = Lane.State<Count>(0, Batches);

    /// <summary>Market price at the end of the latest tick with open auctions.</summary>
    public Lane<UsdPerToken> PreviousMarketPrice { get; } = Lane.State<UsdPerToken>(1);

    /// <summary>Collateral in all auctions.</summary>
    [Balance("base")] public Lane<Token> AuctionCollateral { get; } = Lane.State<Token>();

    /// <summary>Cumulative number of lots sold, including those sold for a zero bid.</summary>
    public Lane<Count> LotsSold { get; } = Lane.State<Count>();

    /// <summary>Cumulative number of lots sold to a single bidder for a zero bid.</summary>
    public Lane<Count> ZeroBidLots { get; } = Lane.State<Count>();

    /// <summary>Number of lots in open auctions.</summary>
    [Bounds(0)] public Lane<Count> AuctionsOpen { get; } = Lane.Output<Count>(0, Aggregation.Max);

    /// <summary>Amount that open auctions still have to raise.</summary>
    [Bounds(0)] public Lane<Usd> InAuction { get; } = Lane.Output<Usd>(0, Aggregation.Max);

    /// <summary>Share of all lots sold that went to a single bidder for a zero bid.</summary>
    [DisplayName("share of lots sold for a zero bid")] [CreditLoss]
    [Bounds(0, 1)] [DefinedWhen(nameof(LotsSold))]
    [Goal(MeasureGoal.Security)]
    public Lane<Fraction> ZeroBidShare { get; } = Lane.Output<Fraction>(0, Aggregation.Final);

    /// <summary>Cumulative value of collateral sold for a zero bid, at the venue's spot price.</summary>
    [Cumulative] [CreditLoss]
    [HasExposure] [Bounds(0)] public Lane<Usd> ZeroBidCollateral { get; } = Lane.Output<Usd>(0, Aggregation.Final);

    /// <summary>
    /// Usual duration of an auction in seconds. For a clip auction, it is the time until the price is 10 % below the
    /// oracle price at the start.
    /// </summary>
    public double Duration => p.Auction == AuctionKind.Flip
        ? Math.Min(p.BidTime, p.AuctionTime)
        : Math.Clamp(_decayTime * LaneMath.Log(p.TopMultiple / 0.9), 0, p.Tail);

    /// <summary>Returns the loss and the penalties of the open auctions if they ended on the given terms.</summary>
    internal (Vec Loss, Vec Penalty) SettleAt(in AuctionOutcome outcome, int i)
    {
        var sale = default(Sale);
        for (var batch = 0; batch < Batches; batch++)
        {
            if ((AuctionLot[batch, i] > 0) is { Any: true } isOpen)
            {
                var owed = AuctionOwed[batch, i];
                var excess = outcome.GetProceeds(AuctionLot[batch, i], AuctionCount[batch, i]) - owed;
                var (loss, penalty) = AuctionedVaults.Settle(batch, excess, unsold: 0, AuctionTab[batch, i] - owed, i);
                sale.Finish(Vec.Where(isOpen, 1 - outcome.ZeroBidShare), excess, loss, penalty);
                sale.Lost += Vec.Where(isOpen, outcome.ZeroBidShare * owed);
            }
        }

        return (sale.Lost, sale.Surplus);
    }

    /// <summary>Returns the number of vaults that were seized for the open batches.</summary>
    internal Vec GetVaultCount(int i)
    {
        var vaults = Vec.Zero;
        for (var batch = 0; batch < Batches; batch++)
        {
            vaults += Vec.Where(AuctionLot[batch, i] > 0, AuctionVaults[batch, i]);
        }

        return vaults;
    }

    /// <summary>Returns the number of steps into which a period of a clip auction is divided.</summary>
    internal int GetSteps(double seconds)
    {
        var longestStep = Math.Max(MaxStepFall * _decayTime, Keepers.DefaultBlockSeconds);
        return (int)Math.Min(Math.Ceiling(seconds / longestStep), MaxSteps);
    }

    /// <summary>Returns a keeper's expected income from starting the auction of one vault, before gas.</summary>
    /// <param name="value">Market value of the vault's collateral.</param>
    /// <param name="tab">Amount to raise.</param>
    public Vec GetStartingIncome(Vec value, Vec tab) => p.Auction == AuctionKind.Clip
        ? Vec.Min(value, tab) * keepers.KeeperMargin + GetReward(lots: 1, tab)
        : Vec.Min(value, tab) * Math.Max(keepers.KeeperMargin, 0.5 * p.BidMargin);

    /// <summary>Starts auctions for the collateral seized in this tick.</summary>
    public void StartAuctions(Loans loans, in LiquidationContext context, double penalty, int i)
    {
        var pending = context.Seized > 0;
        AuctionCollateral[i] += context.Seized;
        PreviousMarketPrice[i] = Vec.Select(pending, loans.MarketPrice(i), PreviousMarketPrice[i]);

        // A flip auction splits a vault into lots. A clip auction sells it as one lot.
        var isClip = p.Auction == AuctionKind.Clip;
        var unroundedLots = isClip ? context.Positions : context.Seized * (1 / p.LotSize);
        var lots = Vec.Where(pending, Vec.Max(Vec.Floor(unroundedLots + 0.5), 1));
        var tab = context.Absorbed * (1 + penalty);
        var blocks = context.Positions / context.RoundCapacity;
        InAuction[i] += tab;
        AuctionsOpen[i] += lots;
        if (isClip)
        {
            PayKeeperReward(loans, lots, tab, i);
        }

        // The first pass looks for a batch that has just started, and the second for a free one. If there is none, the
        // third pass adds to the most recent batch.
        var minAge = new Vec(double.PositiveInfinity);
        var recentAge = Duration / Batches;
        for (var attempt = 0; attempt < 3 * Batches && pending.Any; attempt++)
        {
            var batch = attempt % Batches;
            ref var lot = ref AuctionLot[batch, i];
            ref var top = ref AuctionTop[batch, i];
            ref var age = ref AuctionAge[batch, i];
            ref var duration = ref AuctionDuration[batch, i];
            var joins = pending & (attempt / Batches) switch
            {
                0 => (lot > 0) & (Vec.Max(age, duration) < recentAge),
                1 => !(lot > 0),
                _ => age <= minAge,
            };
            minAge = Vec.Min(minAge, age);
            if (joins.None)
            {
                continue;
            }

            pending &= !joins;
            AuctionedVaults.Join(batch, joins, i);
            var combinedLot = lot + Vec.Where(joins, context.Seized);
            var existingShare = Vec.Where(combinedLot > 0, lot / combinedLot);
            top = Vec.Select(joins, top * existingShare + context.Price * p.TopMultiple * (1 - existingShare), top);
            age = Vec.Select(joins, age * existingShare, age);
            duration = Vec.Select(joins, duration * existingShare, duration);
            lot = combinedLot;
            AuctionTab[batch, i] += Vec.Where(joins, tab);
            AuctionOwed[batch, i] += Vec.Where(joins, context.Absorbed);
            AuctionCount[batch, i] += Vec.Where(joins, lots);
            ref var batchBlocks = ref AuctionBlocks[batch, i];
            batchBlocks = Vec.Select(joins, Vec.Where(existingShare > 0, batchBlocks) + blocks, batchBlocks);
            ref var vaults = ref AuctionVaults[batch, i];
            vaults = Vec.Select(joins, Vec.Where(existingShare > 0, vaults) + context.Positions, vaults);
        }
    }

    private Vec GetReward(Vec lots, Vec tab) => lots * p.Tip + tab * p.Chip;

    /// <summary>Pays keepers from the reserve for starting auctions.</summary>
    private void PayKeeperReward(Loans loans, Vec lots, Vec tab, int i)
    {
        var reward = GetReward(lots, tab);
        loans.LoanPool.Reserve[i] -= reward;
        loans.Liquidators.KeeperProfit[i] += reward;
    }

    /// <summary>Returns the collateral of the auctions that may end or become profitable in this tick.</summary>
    public Vec GetTokensOnSale(in Tick tick, Loans loans, int i)
    {
        var marketPrice = Vec.Max(loans.MarketPrice(i), PreviousMarketPrice[i]);
        var bestPrice = Vec.Max(marketPrice, loans.Liquidators.Sales.Spot[i]) / loans.Liquidators.DebtCost(i);
        var tokens = Vec.Zero;
        for (var batch = 0; batch < Batches && (AuctionCollateral[i] > 0).Any; batch++)
        {
            var age = AuctionAge[batch, i] + tick.Seconds;
            var top = AuctionTop[batch, i];
            var isOnSale = p.Auction == AuctionKind.Flip
                ? age >= Duration
                : AuctionRules.PriceAt(p.PriceDecay, top, age, p.Cut, p.StepTime, p.LinearDecayTime) < bestPrice;
            tokens += Vec.Where(isOnSale, AuctionLot[batch, i]);
        }

        return tokens;
    }

    /// <summary>Advances all open auctions by one tick.</summary>
    public void Advance(in Tick tick, Loans loans, out Sale sale, int i)
    {
        var sales = loans.Liquidators.Sales;
        var marketPrice = loans.MarketPrice(i);
        sale = new Sale
        {
            Bids = loans.Liquidators.GetExpectedBids(slices: 1, i),
            CanAct = loans.Liquidators.Keepers.IsOpen(i) & sales.IsUp[i],
            PriceMoveTime = tick.Uniform(PriceMoveDraw, i), EarlierPriceRatio = PreviousMarketPrice[i] / marketPrice,
            Resales = new SlicedSales { Consumed = loans.Liquidators.GetRestored(i) },
        };
        PreviousMarketPrice[i] = Vec.Select(AuctionCollateral[i] > 0, marketPrice, PreviousMarketPrice[i]);
        if (p.Auction == AuctionKind.Flip)
        {
            AdvanceEnglishAuctions(tick, loans, ref sale, i);
        }
        else
        {
            AdvanceDutchAuctions(tick, loans, ref sale, i);
        }

        loans.Liquidators.Slices[i] = sale.Resales.Slices;
        Vec tabs = 0;
        Vec lots = 0;
        Vec counts = 0;
        for (var batch = 0; batch < Batches; batch++)
        {
            tabs += AuctionTab[batch, i];
            lots += AuctionLot[batch, i];
            counts += AuctionCount[batch, i];
        }

        InAuction[i] = tabs;
        AuctionCollateral[i] = lots;
        AuctionsOpen[i] = counts;
        ZeroBidShare[i] = Vec.Where(LotsSold[i] > 0, ZeroBidLots[i] / LotsSold[i]);
    }

    /// <summary>Advances Dutch auctions. Prices fall, and keepers buy as much as is profitable.</summary>
    private void AdvanceDutchAuctions(in Tick tick, Loans loans, ref Sale sale, int i)
    {
        var liquidators = loans.Liquidators;
        var steps = GetSteps(tick.Seconds);
        var attempts = liquidators.KeeperBidding.GetAttempts(tick, i).Divide(steps);
        var refills = liquidators.Sales.Refills(tick, i);
        var refilledShare = (refills - 1) * (1.0 / Math.Max(steps - 1, 1));
        var hasOpenLots = true;
        for (var index = 0; index < steps && hasOpenLots; index++)
        {
            var rounds = new KeeperRounds(attempts, tick.Uniform(FirstStepDraw + index, i));
            sale.Capital = index == 0
                ? liquidators.CapitalLeft(rounds, i)
                : liquidators.GetRoundCapital(i) * rounds.Count * liquidators.GetTurnover(rounds, i);
            var slices = Vec.Clamp(refills * (1.0 / steps), 1, rounds.Count);
            var priceRatio = sale.GetPriceRatio((index + 1.0) / steps);
            var step = new DutchStep(tick.Seconds / steps, sale.CanAct & rounds.Occur, slices, priceRatio);
            hasOpenLots = SellInDutchAuctions(loans, step, ref sale, i);
            sale.Resales.Refill(refilledShare);
        }
    }

    /// <summary>Advances Dutch auctions by one step of a tick.</summary>
    /// <returns>False if no auction was open.</returns>
    private bool SellInDutchAuctions(Loans loans, in DutchStep step, ref Sale sale, int i)
    {
        var acts = step.KeepersAct;
        var gas = loans.Liquidators.GasCost(i);
        var hasOpenLots = false;
        for (var batch = 0; batch < Batches; batch++)
        {
            ref var lot = ref AuctionLot[batch, i];
            ref var tab = ref AuctionTab[batch, i];
            ref var owed = ref AuctionOwed[batch, i];
            ref var count = ref AuctionCount[batch, i];
            ref var age = ref AuctionAge[batch, i];
            ref var top = ref AuctionTop[batch, i];
            var open = lot > 0;
            if (open.None)
            {
                continue;
            }

            hasOpenLots = true;
            age += Vec.Where(open, step.Seconds);
            var price = AuctionRules.PriceAt(p.PriceDecay, top, age, p.Cut, p.StepTime, p.LinearDecayTime);
            var isOver = open & ((age > p.Tail) | (price < top * p.Cusp));
            var restarts = isOver & acts & loans.PriceCheck.IsAccepted(i);
            if (restarts.Any)
            {
                PayKeeperReward(loans, Vec.Where(restarts, count), Vec.Where(restarts, tab), i);
                age = Vec.Where(!restarts, age);
                top = Vec.Select(restarts, loans.OraclePrice[i] * p.TopMultiple, top);
            }

            var breakEven = price * (1 + keepers.KeeperMargin + keepers.FlashFee) + gas * count / lot;
            var sellable = sale.Bids.GetSellable(breakEven, step.PriceRatio);
            var wanted = Vec.Min((sellable - sale.Resales.Displacement) * step.Slices, sale.Capital / price);
            var buys = open & acts & !isOver & (price > 0) & (wanted > 0);
            if (buys.None)
            {
                continue;
            }

            var tabLeft = tab;
            var lotLeft = lot;
            var (taken, paid) = AuctionRules.Take(ref tabLeft, ref lotLeft, Vec.Max(wanted, 0), price, p.Dust * count);
            taken = Vec.Where(buys, taken);
            paid = Vec.Where(buys, paid);
            var isRaised = buys & !(tabLeft > 0);
            var isFinished = buys & (isRaised | !(lotLeft > 0));
            sale.Add(taken, paid, Vec.Where(isRaised, lotLeft), gas * count * Vec.Where(buys, taken / lot));
            sale.Resales.Add(taken, Vec.Clamp(Vec.Where(buys, taken / sellable), 1, step.Slices));
            sale.EarlierValue += Vec.Where(buys, taken * (step.PriceRatio - 1) * PreviousMarketPrice[i]);
            owed -= paid;
            if (isFinished.Any)
            {
                var (loss, penalty) = AuctionedVaults.Settle(batch, -owed, lotLeft, tabLeft - owed, i);
                sale.Finish(Vec.Where(isFinished, 1), -owed, loss, penalty);
                AuctionedVaults.Keep(batch, Vec.Where(!isFinished, 1), i);
            }

            LotsSold[i] += Vec.Where(isFinished, count);
            tab = Vec.Select(buys, Vec.Where(!isFinished, tabLeft), tab);
            lot = Vec.Select(buys, Vec.Where(!isFinished, lotLeft), lot);
            owed = Vec.Where(!isFinished, owed);
            count = Vec.Where(!isFinished, count);
        }

        return hasOpenLots;
    }

    /// <summary>Advances English auctions. Lots whose bidding time has expired go to the highest bidder.</summary>
    private void AdvanceEnglishAuctions(in Tick tick, Loans loans, ref Sale sale, int i)
    {
        var meanBidders = Vec.Zero;
        var hasMeanBidders = false;
        var window = Duration;
        var hasBlock = loans.Liquidators.Keepers.GetBlocks(tick, i) > 0;
        sale.Capital = loans.Liquidators.GetRoundCapital(i);
        for (var batch = 0; batch < Batches; batch++)
        {
            ref var age = ref AuctionAge[batch, i];
            ref var duration = ref AuctionDuration[batch, i];
            var open = AuctionLot[batch, i] > 0;
            age = Vec.Where(open, age + Vec.Where(sale.CanAct, tick.Seconds));
            duration += Vec.Where(open, tick.Seconds);
            var isOver = open & (duration - age >= p.AuctionTime);
            if (isOver.Any)
            {
                // Keepers restart auctions that expired without a bid.
                var rounds = loans.Liquidators.KeeperBidding.DrawRounds(tick, SaleDraw, i);
                var starts = isOver & sale.CanAct & rounds.Occur;
                var sinceStart = tick.Seconds * (1 - 1 / rounds.Count);
                sale.Gas += Vec.Where(starts, AuctionCount[batch, i] * loans.Liquidators.GasCost(i));
                age = Vec.Select(starts, sinceStart, age);
                duration = Vec.Select(starts, sinceStart, duration);
                isOver &= !starts;
            }

            var due = open & !isOver & sale.CanAct & (age >= window) & hasBlock;
            if (due.Any)
            {
                meanBidders = hasMeanBidders ? meanBidders : ComputeMeanBidders(tick, loans.Liquidators, window, i);
                hasMeanBidders = true;
                Award(tick, loans, ref sale, due, meanBidders, batch, i);
            }
        }
    }

    /// <summary>Returns the mean number of bidders per lot, before their capital constraint is applied.</summary>
    private Vec ComputeMeanBidders(in Tick tick, Liquidators liquidators, double window, int i)
    {
        var waited = liquidators.Keepers.TimeSinceBlock[i];
        var blocks = liquidators.Keepers.GetBlocks(tick, i) * (window / (waited + tick.Seconds));
        var bidding = liquidators.KeeperBidding;
        return p.Bidders * bidding.SufficientBidShare(i) * bidding.InclusionProbability(blocks, i)
            * bidding.Keepers.ReactionProbability(window, i) * bidding.GatewayPassShare(i);
    }

    /// <summary>Draws the number of bidders for the lots of a batch, and sells the lots that have a bidder.</summary>
    private void Award(in Tick tick, Loans loans, ref Sale sale, Mask due, Vec meanBidders, int batch, int i)
    {
        ref var lot = ref AuctionLot[batch, i];
        ref var tab = ref AuctionTab[batch, i];
        ref var owed = ref AuctionOwed[batch, i];
        ref Vec count = ref AuctionCount[batch, i];
        var dueLots = Vec.Where(due, count);
        var blocks = Vec.Max(AuctionBlocks[batch, i], 1);
        var bidders = meanBidders * Vec.Where(due, Vec.Min(sale.Capital * blocks / tab, 1));

        // In a long tick, a lot without a bidder gets a further bidTime as often as it fits.
        ref var age = ref AuctionAge[batch, i];
        var windows = Vec.Max(Vec.Floor(age / Duration), 1);
        var priceRatio = sale.GetPriceRatio(1 - (age - Duration) / tick.Seconds);
        var unsold = Counts.Binomial(dueLots, LaneMath.Exp(-bidders * windows), tick.Uniform(NoBidDraw + batch, i));
        var pSingleBid = AuctionRules.GetSingleBidShare(bidders);
        var zeroBidLots = Counts.Binomial(dueLots - unsold, pSingleBid, tick.Uniform(SingleBidDraw + batch, i));
        var lotShare = Vec.Where(due, 1 / count);
        var zeroBidShare = zeroBidLots * lotShare;
        var wonShare = (dueLots - unsold - zeroBidLots) * lotShare;

        // Bidders value the lot at the venue's average price for everything sold in the same block.
        var slices = 1 + Vec.Where(due, (blocks - 1) * loans.Liquidators.Sales.GetRecovery(tick, i).Share);
        var sold = sale.Resales.Displacement + (zeroBidShare + wonShare) * lot / slices;
        var reserveAfterSale = sale.Bids.Base + sale.Bids.FeeFactor * sold;
        var poolPrice = priceRatio * sale.Bids.FeeFactor * sale.Bids.Quote / reserveAfterSale;
        var averagePrice =
            Vec.Where(due & (reserveAfterSale > 0), sale.Bids.LimitAveragePrice(poolPrice, sold, priceRatio));
        var value = averagePrice * (1 - p.BidMargin * Bids.ExpectedSecondLowestMargin(bidders));
        var wonTokens = wonShare * lot;
        var zeroBidTokens = zeroBidShare * lot;
        var (taken, paid) = AuctionRules.Settle(wonShare * tab, wonTokens, value, 1 + p.BidStep);
        sale.Add(taken + zeroBidTokens, paid, wonTokens - taken, (dueLots - unsold) * loans.Liquidators.GasCost(i));
        sale.Resales.Add(taken + zeroBidTokens, slices);
        sale.EarlierValue += Vec.Where(due, (taken + zeroBidTokens) * (priceRatio - 1) * PreviousMarketPrice[i]);
        var excess = paid / wonShare - owed;
        var (loss, penalty) = AuctionedVaults.Settle(batch, excess, lot - taken / wonShare, tab - owed, i);
        sale.Finish(wonShare, excess, loss, penalty);
        sale.Lost += zeroBidShare * owed;
        LotsSold[i] += dueLots - unsold;
        ZeroBidLots[i] += zeroBidLots;
        ZeroBidCollateral[i] += zeroBidTokens * loans.SaleValue(i);

        var isFinished = due & !(unsold > 0);
        var unsoldShare = 1 - (zeroBidShare + wonShare);
        age = Vec.Select(due, Vec.Where(!isFinished, age - windows * Duration), age);
        AuctionDuration[batch, i] = Vec.Where(!isFinished, AuctionDuration[batch, i]);
        count = Vec.Select(due, unsold, count);
        lot = Vec.Where(!isFinished, lot * unsoldShare);
        tab = Vec.Where(!isFinished, tab * unsoldShare);
        owed = Vec.Where(!isFinished, owed * unsoldShare);
        AuctionedVaults.Keep(batch, Vec.Where(!isFinished, unsoldShare), i);
    }
}
