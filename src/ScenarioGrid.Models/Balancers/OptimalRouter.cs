using System.Runtime.CompilerServices;
using ScenarioGrid.Models.Balancers.Parts;
using ScenarioGrid.Models.Formulas.OrderBooks;
using ScenarioGrid.Models.Formulas.Routing;
using ScenarioGrid.Models.Parts.Routing;
using ScenarioGrid.Models.Parts.Trading;

namespace ScenarioGrid.Models.Balancers;

/// <summary>
/// A smart order router that splits orders across venues of any kind, using quotes that may be stale, and retries
/// unfilled amounts.
/// </summary>
/// <remarks>
/// <para>
/// The router describes a constant-product pool by its reserves. Any other venue publishes a depth ladder, which lists
/// the input that moves its price by each of a fixed set of distances. In each tick, the policy splits the order into
/// legs, one for each venue that is up, using the quotes of the last refresh. The optimal policy equalises the marginal
/// prices.
/// </para>
/// <code>
/// order        = new orders + retryPerBlock * backlog
/// next backlog = backlog + new orders - sum of the legs
/// regret       = 1 - output of the legs / output of the optimal split of the same amount
/// </code>
/// <para>
/// The backlog is retried with probability retryProbabilityPerBlock. Amounts that venues leave unfilled return to it
/// in the next tick. Regret is evaluated on the latest quotes. A leg stops where its marginal price is slippageLimit
/// below the best pre-trade quote, or at the venue's capacity. The congestion-aware policy splits optimally after
/// deducting each chain's gas cost and the cost of its delay.
/// </para>
/// <para>
/// The equations and limits hold per block. In a longer tick, the router multiplies the depth of each venue by the
/// number of times that the order can take it, and the legs keep the order's timing (see <see cref="OrderPacing"/>).
/// </para>
/// <para>
/// There are two order classes. Liquidations (<c>sell</c>, <c>buy</c>) have priority and their own slippage limit. User
/// orders (<c>userSell</c>, <c>userBuy</c>) get the remaining capacity at the remaining prices, and have a separate
/// backlog.
/// </para>
/// <para>
/// To senders, the router looks like a single venue. Its reserves are the sums over the venues that are up, and ladders
/// are merged at the mean spot price. Under the single and round-robin policies, it shows only the venue that will
/// receive the next order. Venues execute an order in the tick in which it is placed. The result is published in the
/// next tick and read by lenders in the tick after that (latency 2). A venue gives all senders the same fill ratio, and
/// so does the router.
/// </para>
/// <para>
/// A router that shares a venue with other routers, lenders or exchanges uses a share of its depth, in proportion to
/// their orders. The slippage limits therefore hold for these orders together.
/// </para>
/// <para>
/// The optimal policy drops legs whose benefit is less than their gas cost. That cost only steers the split. It is not
/// deducted from the proceeds, and slippage and regret exclude it. The model assumes that a policy sees only the most
/// recently refreshed quotes, and that all orders of one tick and class form a single order.
/// </para>
/// <para>
/// Sources: Angeris et al. (2022) for the optimum; Mitzenmacher (2001) for the power of d choices; Mirrokni, Thorup and
/// Zadimoghaddam, "Consistent hashing with bounded loads" (2016) for the sticky policy. The delay cost is the mean
/// absolute value of a normal price move over the delay.
/// </para>
/// </remarks>
/// <example><code>
/// instances:
///   eth: {kind: merton-jump-market}
///   pool: {kind: constant-product-venue, market: eth}
///   book: {kind: order-book-venue, market: eth}
///   router: {kind: optimal-router, venues: [pool, book], policy: optimal,
///     slippageLimit: 5 %}
/// </code></example>
[Component("optimal-router", Family.Balancers)]
[SameInstance("market", "venues/market")]
[MaxCount("venues", VenueQuotes.MaxVenues)]
[Slot(
    "chain",
    "Chain whose gas price steers the split of an order. Trades stop while it is halted, and orders wait in the "
    + "backlog. Gas is not deducted from the proceeds, and congestion passes only through the chains of the venues.")]
[Slot(
    "market",
    "Market of the token that is traded, against which the venues' prices are measured. It must be the market of "
    + "all venues, which is also the default.",
    IsMarket = true)]
[Slot(
    "venues",
    "Venues among which orders are split. They must trade the same token. Their fees, depth and pauses pass, and "
    + "the router closes when all are closed. Tokens reach a venue on another chain at once, without a bridge.")]
[MainParameters(
    "policy", "slippageLimit", "quoteInterval", "capacityPerBlock", "legGas", "retryPerBlock", "userSlippageLimit",
    "userPatience")]
[MainMeasures("slippage", "backlog", "regret", "regretLoss")]
[SkipLocalsInit]
public sealed class OptimalRouter : QuotingComponent, IDepthRelay
{
    /// <summary>The most venues whose split fits on the stack.</summary>
    private const int MaxVenuesOnStack = 32;

    /// <summary>Ticks per quote interval at which the mean age of the quotes is 10 % too low.</summary>
    private const double TicksPerQuoteInterval = 10;

    private readonly Parameters _p;

    /// <summary>The memory for a split among more venues. It keeps nothing from one step to the next.</summary>
    private Vec[]? _largeScratch;

    public OptimalRouter(Parameters p)
    {
        _p = p;
        Venues = new VenueQuotes(p);
        RoutingPolicy = new RoutingPolicy(p);
        MergedVenues = new MergedVenues(Venues, RoutingPolicy);
    }

    public sealed record Parameters : RoutingParameters
    {
        /// <summary>
        /// Slippage limit for liquidations: a leg stops when its marginal price is this far below the best quote. The
        /// default is 500 bps.
        /// </summary>
        [RiskTerm(Looser.Neither)]
        [Bounds(0.0001, 1)] public Quantity<Fraction> SlippageLimit { get; init; } = new(0.05);

        /// <summary>Slippage limit for user orders. The default is 50 bps.</summary>
        [RiskTerm(Looser.Neither)]
        [Bounds(0.0001, 1)] public Quantity<Fraction> UserSlippageLimit { get; init; } = new(0.005);

        /// <summary>Share of the backlog that is retried in a block.</summary>
        [Bounds(0, 1)] public Quantity<Fraction> RetryPerBlock { get; init; } = new(1);

        /// <summary>Probability that the backlog is retried in a given block.</summary>
        [Bounds(0, 1)] public Quantity<Fraction> RetryProbabilityPerBlock { get; init; } = new(1);

        /// <summary>
        /// Mean time until a user cancels a waiting order (assumed to be 30 min). Use 0 for immediate cancellation, or
        /// none if users never cancel.
        /// </summary>
        [Bounds(0, 2_592_000, AllowsNone = true)] [DelaysNoLosses] [RiskTerm(Looser.Neither)]
        public Quantity<Second> UserPatience { get; init; } = new(1800);
    }

    /// <summary>The router's view of its venues.</summary>
    public VenueQuotes Venues { get; }

    /// <summary>Policy that splits an order across the venues.</summary>
    public RoutingPolicy RoutingPolicy { get; }

    /// <summary>Aggregate view of the venues that senders see.</summary>
    public MergedVenues MergedVenues { get; }

    /// <summary>Liquidation orders.</summary>
    public RoutedOrders RoutedOrders { get; } = new();

    /// <summary>User orders.</summary>
    public RoutedOrders User { get; } = new();

    /// <summary>Sell legs sent to the venues.</summary>
    public VenueLegs<Token> Sales { get; } = new("venues");

    /// <summary>Buy legs sent to the venues.</summary>
    public VenueLegs<Usd> Purchases { get; } = new("venues");

    /// <summary>True while the chain is up. Always true without a chain.</summary>
    public FlagLane ChainIsUp { get; } = FlagLane.Input("chain.isUp", fallback: true);

    /// <summary>Base in the liquidation backlog, multiplied by the seconds that it has waited.</summary>
    public Lane<Number> BacklogWaitProduct { get; } = Lane.State<Number>();

    /// <summary>Value of the reserves of all venues.</summary>
    public Lane<Usd> Reserves { get; } = Lane.State<Usd>();

    /// <summary>Spot price when the latest legs were sent.</summary>
    public Lane<UsdPerToken> SpotWhenSent { get; } = Lane.State<UsdPerToken>(1);

    /// <summary>Mean fee when the latest legs were sent.</summary>
    public Lane<Fraction> FeeWhenSent { get; } = Lane.State<Fraction>();

    /// <summary>Value executed in the tick.</summary>
    public Lane<Usd> Executed { get; } = Lane.State<Usd>();

    /// <summary>Average price of liquidation and user sales, or the marginal price if there were none.</summary>
    public Lane<UsdPerToken> AverageSellPrice { get; } = Lane.Output<UsdPerToken>();

    /// <summary>Average price of liquidation and user purchases, or the marginal price if there were none.</summary>
    public Lane<UsdPerToken> AverageBuyPrice { get; } = Lane.Output<UsdPerToken>();

    /// <summary>
    /// Share of the new and waiting liquidation sales that venues filled in the previous tick. It is the same for every
    /// sender, and 0 if there were none.
    /// </summary>
    [Bounds(0, 1)] public Lane<Fraction> SellFill { get; } = Lane.Output<Fraction>();

    /// <summary>
    /// Share of the new and waiting liquidation purchases that venues filled in the previous tick. It is the same for
    /// every sender, and 0 if there were none.
    /// </summary>
    [Bounds(0, 1)] public Lane<Fraction> BuyFill { get; } = Lane.Output<Fraction>();

    /// <summary>True while the chain and at least one venue are up.</summary>
    public FlagLane IsUp { get; } = FlagLane.Output(true);

    /// <summary>Condition that other instances read.</summary>
    public Condition Condition { get; } = new();

    /// <summary>Largest share of the output lost relative to the optimal split of the same amount.</summary>
    [Bounds(0, 1)] [DefinedWhen(nameof(Executed))]
    public Lane<Fraction> Regret { get; } = Lane.Output<Fraction>(0, Aggregation.Max);

    /// <summary>
    /// Value that orders lost relative to their optimal split at the prices that they met. These prices include the
    /// remaining impact of earlier orders. Amounts that are not sent do not count.
    /// </summary>
    [DisplayName("loss against the best route")]
    [Bounds(0)] public Lane<Usd> RegretLoss { get; } = Lane.Output<Usd>(0, Aggregation.Total);

    /// <summary>Execution cost at each venue relative to the pre-trade spot price, including the fee.</summary>
    [DisplayName("cost of execution")]
    public LaneList<Usd> Cost { get; } = Lane.Outputs<Usd>("venues", Aggregation.Total);

    /// <summary>Largest share of a tick's orders that went to a single venue.</summary>
    [Bounds(0, 1)] [DefinedWhen(nameof(Executed))]
    public Lane<Fraction> VenueShare { get; } = Lane.Output<Fraction>(0, Aggregation.Max);

    /// <summary>
    /// Largest shortfall of the average price of sales or purchases relative to the pre-trade spot price, including the
    /// fee.
    /// </summary>
    [Bounds(0, 1)] [DefinedWhen("RoutedOrders.SoldBase")] [DefinedWhen("RoutedOrders.SpentQuote")]
    [Goal(MeasureGoal.CapitalEfficiency)]
    public Lane<Fraction> Slippage { get; } = Lane.Output<Fraction>(0, Aggregation.Max);

    /// <summary>
    /// Herfindahl-Hirschman index of the latest orders: the sum of the venues' squared shares. It is 0 before the first
    /// order.
    /// </summary>
    [Bounds(0, 1.000001)] [MeanOver(nameof(Executed))]
    [DisplayName("concentration on few venues")]
    public Lane<Fraction> Hhi { get; } = Lane.Output<Fraction>(0, Aggregation.Mean);

    /// <summary>Annualised value executed, net of slippage, divided by the value of the reserves.</summary>
    [MeanOver(nameof(Reserves), IsLevel = true)]
    [DisplayName("turnover of capital")]
    [Goal(MeasureGoal.CapitalEfficiency)]
    [Bounds(0)] public Lane<PerYear> CapitalEfficiency { get; } = Lane.Output<PerYear>(0, Aggregation.Mean);

    /// <summary>Base in the sell orders that users cancelled.</summary>
    [Outflow("base")] public Lane<Token> UserCancelledBase { get; } = Lane.State<Token>();

    /// <summary>Quote in the buy orders that users cancelled.</summary>
    [Outflow("usd")] public Lane<Usd> UserCancelledQuote { get; } = Lane.State<Usd>();

    /// <summary>Value of the orders that users cancelled.</summary>
    [Bounds(0)] public Lane<Usd> UserCancelled { get; } = Lane.Output<Usd>(0, Aggregation.Total);

    /// <summary>
    /// Mean age of the liquidation sales in the backlog, maximum over time. Waiting orders are filled pro rata.
    /// </summary>
    [Bounds(0)] [DefinedWhen("RoutedOrders.InFlightBase")] [DefinedWhen("RoutedOrders.BacklogBase")]
    public Lane<Second> Lateness { get; } = Lane.Output<Second>(0, Aggregation.Max);

    /// <inheritdoc/>
    public override IEnumerable<TickLimit> GetTickLimits(double blockSeconds)
    {
        if (_p.Policy is SplitRule.RoundRobin or SplitRule.PowerOfD or SplitRule.BestPrice or SplitRule.BestQuote)
        {
            const string Reason = "its policy sends all orders of a tick to one venue";
            yield return new TickLimit(blockSeconds, Reason) { AppliesOnlyUnderStress = true };
        }

        if (_p.QuoteInterval > blockSeconds)
        {
            var longest = Math.Max(_p.QuoteInterval / TicksPerQuoteInterval, blockSeconds);
            const string Reason = "its quotes become stale only between ticks";
            yield return new TickLimit(longest, Reason) { AppliesOnlyUnderStress = true };
        }
    }

    /// <inheritdoc/>
    public void PassClaims(int i)
    {
        MergedVenues.Claim(i, isSell: true, MergedVenues.ClaimPorts.SellClaim[i]);
        MergedVenues.Claim(i, isSell: false, MergedVenues.ClaimPorts.BuyClaim[i]);
    }

    /// <inheritdoc/>
    public void PublishClaims(int i) => MergedVenues.ClaimPorts.Publish(
        MergedVenues.GetShare(i, isSell: true), MergedVenues.GetShare(i, isSell: false), i);

    /// <inheritdoc/>
    public void ClaimDepth(in Tick tick, int i)
    {
        var retry = DrawRetriedShare(tick, i);
        var (sell, buy) = RoutedOrders.AmountsToSend(i, ChainIsUp[i], retry);
        var (userSell, userBuy) = User.AmountsToSend(i, ChainIsUp[i], retry);
        var retryWhileUp = Vec.Where(ChainIsUp[i], retry);
        MergedVenues.Claim(i, isSell: true, sell + userSell + retryWhileUp * Sales.GetUnfilled(i));
        MergedVenues.Claim(i, isSell: false, buy + userBuy + retryWhileUp * Purchases.GetUnfilled(i));
    }

    /// <inheritdoc/>
    public void ConfirmClaims(int i)
    {
        for (var v = 0; v < Venues.Count; v++)
        {
            Venues.SellClaim[v][i] = Sales.Order[v][i];
            Venues.BuyClaim[v][i] = Purchases.Order[v][i];
        }
    }

    protected override void Start(in Tick tick, int i)
    {
        if (Venues.Count > MaxVenuesOnStack)
        {
            _largeScratch ??= new Vec[(OptimalSplit.ScratchPerVenue + OptimalSplit.GeneralPerVenue) * Venues.Count];
        }

        PublishQuote(i, hasLadders: false);
        Publish(tick, i);

        // Venues start after the router, at the price of their market.
        MergedVenues.Spot[i] = Venues.Market[0][i];
        SpotWhenSent[i] = MergedVenues.Spot[i];
        FeeWhenSent[i] = MergedVenues.Fee[i];
    }

    protected override void BeginTick(in Tick tick) => Venues.Begin(tick);

    protected override void Quote(in Tick tick, int i) => PublishQuote(i, Venues.HasLadders);

    protected override void Step(in Tick tick, int i)
    {
        // Ladders, capacities and delay costs need the general solver, which takes more scratch memory.
        var isGeneral = Venues.HasLadders || !_p.CapacityPerBlock.IsNone || _p.Policy == SplitRule.CongestionAware;
        var basicSize = OptimalSplit.ScratchPerVenue * Venues.Count;
        var size = basicSize + (isGeneral ? OptimalSplit.GeneralPerVenue * Venues.Count : 0);
        Span<Vec> scratch = _largeScratch is null ? stackalloc Vec[size] : _largeScratch;
        Settle(i);
        Venues.Refresh(i);
        Route(new OptimalSplit(Venues.Count, scratch[..basicSize], scratch[basicSize..size]), tick, i);
        SpotWhenSent[i] = MergedVenues.Spot[i];
        FeeWhenSent[i] = MergedVenues.Fee[i];
        if (MergedVenues.Dispersion.IsRead)
        {
            MergedVenues.PublishDispersion(i, Venues.HasLadders);
        }

        Publish(tick, i);
    }

    /// <summary>
    /// Records the fills of the previous tick's legs and returns the unfilled amounts to the backlogs.
    /// </summary>
    private void Settle(int i)
    {
        var spotBefore = SpotWhenSent[i];
        var gamma = 1 - FeeWhenSent[i];
        Vec sold = 0;
        Vec paid = 0;
        Vec spent = 0;
        Vec bought = 0;
        for (var venue = 0; venue < Cost.Count; venue++)
        {
            var (baseSold, proceeds) = Sales.Filled(venue, i);
            var (quote, baseBought) = Purchases.Filled(venue, i);
            sold += baseSold;
            paid += proceeds;
            spent += quote;
            bought += baseBought;
            Cost[venue][i] = (baseSold - baseBought) * spotBefore + (quote - proceeds);
        }

        var averageSellPrice = Vec.Select(sold > 0, paid / sold, spotBefore * gamma);
        var averageBuyPrice = Vec.Select(bought > 0, spent / bought, spotBefore / gamma);
        AverageSellPrice[i] = averageSellPrice;
        AverageBuyPrice[i] = averageBuyPrice;

        // Fills are allocated to liquidations first and then to user orders.
        var inFlightBase = RoutedOrders.InFlightBase[i];
        var inFlightQuote = RoutedOrders.InFlightQuote[i];
        var liquidated = Vec.Min(sold, inFlightBase);
        var liquidationSpent = Vec.Min(spent, inFlightQuote);
        SellFill[i] = OrderFill.Share(liquidated, inFlightBase + RoutedOrders.BacklogBase[i]);
        BuyFill[i] = OrderFill.Share(liquidationSpent, inFlightQuote + RoutedOrders.BacklogQuote[i]);
        var liquidationSales = new Fill(liquidated, Vec.Where(sold > 0, paid * (liquidated / sold)));
        var liquidationBuys = new Fill(liquidationSpent, Vec.Where(spent > 0, bought * (liquidationSpent / spent)));
        RoutedOrders.Settle(i, liquidationSales, liquidationBuys);
        var sellSlippage = Vec.Where(liquidated > 0, 1 - averageSellPrice / spotBefore);
        var buySlippage = Vec.Where(liquidationSpent > 0, 1 - spotBefore / averageBuyPrice);
        Slippage[i] = Vec.Clamp(Vec.Max(sellSlippage, buySlippage), 0, 1);
        if (((User.InFlightBase[i] + User.InFlightQuote[i]) + (User.SoldBase[i] + User.SpentQuote[i]) > 0).Any)
        {
            var userSold = sold - liquidated;
            var userSpent = spent - liquidationSpent;
            var userSales = new Fill(userSold, userSold * averageSellPrice);
            User.Settle(i, userSales, new Fill(userSpent, userSpent / averageBuyPrice));
        }
    }

    private void Route(in OptimalSplit split, in Tick tick, int i)
    {
        var isUp = ChainIsUp[i];
        var retry = DrawRetriedShare(tick, i);
        CancelBeforeSending(tick, i);
        var (sell, buy) = RoutedOrders.AmountsToSend(i, isUp, retry);
        var (userSell, userBuy) = User.AmountsToSend(i, isUp, retry);
        var sales = Send(split, tick, i, isSell: true, sell, userSell);
        var purchases = Send(split, tick, i, isSell: false, buy, userBuy);
        RecordSent(tick, i, sales, purchases);
        CancelAfterSending(tick, i);
        Regret[i] = Vec.Max(sales.Regret, purchases.Regret);
        RegretLoss[i] = sales.Loss + purchases.Loss * MergedVenues.Spot[i];
        VenueShare[i] = Vec.Max(sales.Share, purchases.Share);
    }

    /// <summary>Draws the share of the backlog that is retried in the blocks of this tick.</summary>
    private Vec DrawRetriedShare(in Tick tick, int i)
    {
        double probability = _p.RetryProbabilityPerBlock;
        var meanShare = probability * _p.RetryPerBlock;
        if (meanShare == 0)
        {
            return 0;
        }

        var interval = MergedVenues.RefillPorts.BlockInterval[i];
        var blocks = Vec.Where(Recovery.EndsBlock(tick, interval), Vec.Max(tick.Seconds / interval, 1));
        var share = Recovery.Compound(meanShare, blocks);
        if (probability == 1)
        {
            return share;
        }

        var anyRetry = Recovery.Compound(probability, blocks);
        return Vec.Where(tick.Uniform(RoutingPolicy.RetryDraw, i) < anyRetry, Vec.Min(share / anyRetry, 1));
    }

    /// <summary>Cancels a share of the user orders that wait for the first block of the tick.</summary>
    private void CancelBeforeSending(in Tick tick, int i)
    {
        if ((User.BacklogBase[i] + User.BacklogQuote[i] + UserCancelled[i] > 0).None)
        {
            return;
        }

        UserCancelledBase[i] = 0;
        UserCancelledQuote[i] = 0;
        var seconds = Vec.Min(tick.Seconds, MergedVenues.RefillPorts.BlockInterval[i]);
        var share = _p.UserPatience > 0 ? -LaneMath.Expm1(-seconds / _p.UserPatience) : 1;
        Cancel(i, share * User.BacklogBase[i], share * User.BacklogQuote[i]);
    }

    /// <summary>
    /// Cancels a share of the user orders that wait through the later blocks. New orders arrive evenly in these.
    /// </summary>
    private void CancelAfterSending(in Tick tick, int i)
    {
        var seconds = tick.Seconds - MergedVenues.RefillPorts.BlockInterval[i];
        var waits = (seconds > 0) & (User.BacklogBase[i] + User.BacklogQuote[i] > 0);
        if (waits.None || _p.UserPatience.IsNone)
        {
            return;
        }

        var patiences = Vec.Max(seconds, 0) / _p.UserPatience;
        var oldShare = _p.UserPatience > 0 ? -LaneMath.Expm1(-patiences) : 1;
        var newShare = (1 - oldShare / patiences) * (seconds / tick.Seconds);
        Vec GetCancelled(Vec backlog, Vec arrived) =>
            Vec.Where(waits, oldShare * backlog - (oldShare - newShare) * Vec.Clamp(arrived, 0, backlog));

        Cancel(i, GetCancelled(User.BacklogBase[i], User.Sell[i]), GetCancelled(User.BacklogQuote[i], User.Buy[i]));
    }

    private void Cancel(int i, Vec sales, Vec purchases)
    {
        UserCancelledBase[i] += sales;
        UserCancelledQuote[i] += purchases;
        UserCancelled[i] = UserCancelledBase[i] * MergedVenues.Spot[i] + UserCancelledQuote[i];
        User.BacklogBase[i] -= sales;
        User.BacklogQuote[i] -= purchases;
    }

    /// <summary>Removes the sent amounts from the backlogs and updates their mean age.</summary>
    private void RecordSent(in Tick tick, int i, in SideResult sales, in SideResult purchases)
    {
        var oldBase = RoutedOrders.BacklogBase[i];
        RoutedOrders.Send(i, sales.Sent, purchases.Sent);
        User.Send(i, sales.UserSent, purchases.UserSent);
        var backlog = RoutedOrders.BacklogBase[i];
        if ((oldBase + backlog + BacklogWaitProduct[i] > 0).None)
        {
            return;
        }

        // The backlog is sent before new orders, and its share of the accumulated waiting time is removed with it.
        var lateBase = Vec.Min(oldBase, sales.Sent);
        var carriedWait = Vec.Where(oldBase > 0, BacklogWaitProduct[i] * (1 - lateBase / oldBase));
        BacklogWaitProduct[i] = Vec.Where(backlog > 0, carriedWait + tick.Seconds * backlog);
        Lateness[i] = Vec.Where(backlog * MergedVenues.Spot[i] > 1, BacklogWaitProduct[i] / backlog);
    }

    /// <summary>Sends the legs of one side, which are 0 in most ticks.</summary>
    private SideResult Send(in OptimalSplit split, in Tick tick, int i, bool isSell, Vec order, Vec userOrder)
    {
        if ((order + userOrder > 0).Any)
        {
            return SendOrders(split, tick, i, isSell, order, userOrder);
        }

        if (isSell)
        {
            Sales.Clear(i);
        }
        else
        {
            Purchases.Clear(i);
        }

        return default;
    }

    /// <summary>Sends the legs of one side, class by class, and evaluates them against the latest quotes.</summary>
    private SideResult SendOrders(in OptimalSplit split, in Tick tick, int i, bool isSell, Vec order, Vec userOrder)
    {
        Vec sent = 0;
        Vec userSent = 0;
        Vec largestShare = 0;
        Vec squaredShares = 0;
        LaneList legs = isSell ? Sales.Order : Purchases.Order;
        split.Amounts.Clear();
        var pacing = GetPacing(tick, i, isSell, RoutedOrders, order);
        var userPacing = GetPacing(tick, i, isSell, User, userOrder);
        var userWeight = Vec.Where(userOrder > 0, userOrder / (order + userOrder));
        var jointDuration = pacing.Use.Duration + userWeight * (userPacing.Use.Duration - pacing.Use.Duration);
        var use = new DepthUse(jointDuration, RestoresEveryBlock: false);
        RoutingPolicy.BlocksUsed = 1 + jointDuration * MergedVenues.RefillPorts.GetRecovery(tick, i).LaterBlocks;
        if ((order > 0).Any)
        {
            Venues.LoadInto(split, i, isSell, Venues.IsFresh, use);
            RoutingPolicy.Split(split, tick, i, isSell, MergedVenues.Spot[i], order);
            Limit(split, i, isSell, _p.SlippageLimit);
            sent = split.TotalIn();
        }

        Span<Vec> liquidationLegs = stackalloc Vec[split.Venues];
        split.Amounts.CopyTo(liquidationLegs);
        if ((userOrder > 0).Any)
        {
            Venues.LoadInto(split, i, isSell, Venues.IsFresh, use);
            SplitUsers(split, tick, i, isSell, liquidationLegs, userOrder);
            userSent = Vec.Max(split.TotalIn() - sent, 0);
        }

        legs.Set(i, split.Amounts);
        SetSchedules(split, i, isSell, liquidationLegs, pacing, userPacing);
        var totalSent = sent + userSent;
        foreach (var amount in split.Amounts)
        {
            var share = Vec.Where(totalSent > 0, amount / totalSent);
            largestShare = Vec.Max(largestShare, share);
            squaredShares += share * share;
        }

        // Reloading the venues leaves the amounts unchanged, so the same legs are evaluated against the latest quotes.
        Venues.LoadInto(split, i, isSell, isLatest: true, use);
        var actual = split.TotalOut();
        split.Solve(totalSent);
        var best = split.TotalOut();
        var loss = Vec.Max(best - actual, 0);
        var hasOutput = (totalSent > 0) & (best > 0);
        Hhi[i] = Vec.Select(hasOutput, squaredShares, Hhi[i]);
        return new SideResult(
            sent,
            userSent,
            Regret: Vec.Where(hasOutput, loss / best),
            Loss: Vec.Where(hasOutput, loss),
            Share: Vec.Where(hasOutput, Vec.Min(largestShare, 1)));
    }

    /// <summary>Returns the timing of one class of orders on one side.</summary>
    private OrderPacing GetPacing(in Tick tick, int i, bool isSell, RoutedOrders orders, Vec order)
    {
        var laterBlocks = MergedVenues.RefillPorts.GetRecovery(tick, i).LaterBlocks;
        if (((order > 0) & (laterBlocks > 0)).None)
        {
            return default;
        }

        var limit = orders == User ? _p.UserSlippageLimit : _p.SlippageLimit;
        var maxPerBlock = MergedVenues.InputWithin(i, isSell, limit) * MergedVenues.GetShare(i, isSell);
        if (!_p.CapacityPerBlock.IsNone)
        {
            var capacity = _p.CapacityPerBlock * (RoutingPolicy.IgnoresPrices ? 1 : Venues.Count);
            maxPerBlock = Vec.Min(maxPerBlock, isSell ? capacity / MergedVenues.Spot[i] : capacity);
        }

        var schedule = orders.OrderTiming.GetSchedule(i, isSell, isSell ? orders.Sell[i] : orders.Buy[i]);
        return OrderPacing.Create(order, schedule, laterBlocks, maxPerBlock);
    }

    /// <summary>Passes the timing of both classes on to the legs in <see cref="OptimalSplit.Amounts"/>.</summary>
    private void SetSchedules(
        in OptimalSplit split, int i, bool isSell, ReadOnlySpan<Vec> liquidationLegs, in OrderPacing pacing,
        in OrderPacing userPacing)
    {
        for (var v = 0; v < split.Venues; v++)
        {
            var userLeg = Vec.Max(split.Amounts[v] - liquidationLegs[v], 0);
            var schedule = userPacing.AddLeg(pacing.AddLeg(default, liquidationLegs[v]), userLeg);
            if (isSell)
            {
                Sales.SetSchedule(v, i, schedule);
            }
            else
            {
                Purchases.SetSchedule(v, i, schedule);
            }
        }
    }

    /// <summary>Adds the users' legs to those of liquidations in <see cref="OptimalSplit.Amounts"/>.</summary>
    private void SplitUsers(
        in OptimalSplit split, in Tick tick, int i, bool isSell, ReadOnlySpan<Vec> liquidationLegs, Vec userOrder)
    {
        // The optimal split of both classes, less the liquidation legs, is the optimal split of the user orders.
        var isSplitJointly = _p.Policy is SplitRule.Optimal or SplitRule.CongestionAware;
        var order = isSplitJointly ? split.TotalIn() + userOrder : userOrder;
        RoutingPolicy.Split(split, tick, i, isSell, MergedVenues.Spot[i], order);
        for (var v = 0; v < split.Venues; v++)
        {
            split.Amounts[v] += isSplitJointly ? 0 : liquidationLegs[v];
        }

        Limit(split, i, isSell, _p.UserSlippageLimit);
        var added = Vec.Zero;
        for (var v = 0; v < split.Venues; v++)
        {
            split.Amounts[v] = Vec.Max(split.Amounts[v] - liquidationLegs[v], 0);
            added += split.Amounts[v];
        }

        var scale = Vec.Where(userOrder > 0, Vec.Select(added > userOrder, userOrder / added, 1));
        for (var v = 0; v < split.Venues; v++)
        {
            split.Amounts[v] = split.Amounts[v] * scale + liquidationLegs[v];
        }
    }

    /// <summary>
    /// Caps the legs at the slippage limit. The limit applies to current prices, even if the split used stale quotes.
    /// </summary>
    private void Limit(in OptimalSplit split, int i, bool isSell, double limit)
    {
        Venues.LoadInto(split, i, isSell, isLatest: true, DepthUse.EveryBlock);
        split.ApplySlippageLimit(limit);
    }

    private void PublishQuote(int i, bool hasLadders)
    {
        IsUp[i] = !MergedVenues.Publish(i, hasLadders) & ChainIsUp[i];
        Condition.IsOperating[i] = IsUp[i];
        if (Condition.ServiceDepth.IsRead)
        {
            Condition.ServiceDepth[i] = MergedVenues.InputWithin(i, isSell: true, move: 0.01) * MergedVenues.Spot[i];
        }
    }

    private void Publish(in Tick tick, int i)
    {
        var price = MergedVenues.Spot[i];
        RoutedOrders.PublishBacklog(i, price);
        User.PublishBacklog(i, price);
        Reserves[i] = Venues.TotalValue(i, price);
        Executed[i] = RoutedOrders.Proceeds[i] + RoutedOrders.SpentQuote[i] + User.Proceeds[i] + User.SpentQuote[i];
        var turnover = Executed[i] * (1 - Slippage[i]) / (Reserves[i] * tick.Years);
        CapitalEfficiency[i] = Vec.Where(Reserves[i] > 0, turnover);
    }

    /// <summary>The routing result for the sell side or the buy side.</summary>
    private readonly record struct SideResult(Vec Sent, Vec UserSent, Vec Regret, Vec Loss, Vec Share);
}
