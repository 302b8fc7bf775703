using System.Runtime.CompilerServices;
using ScenarioGrid.Models.Formulas.OrderBooks;
using ScenarioGrid.Models.Formulas.Routing;
using ScenarioGrid.Models.Parts.Routing;
using ScenarioGrid.Models.Parts.Trading;

namespace ScenarioGrid.Models.Balancers;

/// <summary>Splits orders over venues of any kind, on quotes that may be stale, and retries what was not
/// filled.</summary>
/// <remarks>
/// <para>Per path and tick, over the venues that are up; a venue is a constant-product pool of its reserves, or what
/// its liquidity ladder says where it publishes <c>curve</c> 1:</para>
/// <code>
/// order     = new + retry * backlog                          the backlog with probability retryChance, else nothing
/// split     = policy(order; quotes of the last refresh)      optimal: equal marginal prices (see OptimalSplit)
/// leg       = min(leg, where its marginal price is (1 - slippageLimit) of the best quote before the trade,
///                 capacity * inclusion of the venue's chain)
/// backlog'  = backlog + new - sum of legs, and next tick plus what the venues did not take
/// regret    = 1 - out(split)/out(optimal split of the same amount), both on the latest quotes
/// congestion-aware: optimal for prices times 1 - volatility sqrt(delay) sqrt(2/pi), less the gas of each venue's chain
/// </code>
/// <para>Two classes: liquidations (<c>sell</c>, <c>buy</c>) come first and under their own slippage limit; users
/// (<c>userSell</c>, <c>userBuy</c>) get what capacity and price are left, and wait in a backlog of their own.</para>
/// <para>The router looks like one venue: reserves are the sums over the venues that are up (under single and
/// round-robin, those of the venue that the next order goes to), and over ladders the merged ladder at the mean spot.
/// An order placed in a tick is executed by the venues in that tick; its result is published in the next and read by
/// lenders in the one after (latency 2). A venue fills the same share of everybody's orders, and the router passes on
/// the same share of all that it was given.</para>
/// <para>Gas drops the legs whose benefit is below the price of gas (policy optimal). Assumes that a policy knows the
/// venues by their last quotes only, and that the orders of a tick and class are one order.</para>
/// <para>Sources: Angeris et al. (2022) for the optimum; power of d choices after Mitzenmacher (2001); sticky after
/// Mirrokni, Thorup and Zadimoghaddam, "Consistent hashing with bounded loads" (2016); loss to delay: mean |move| of a
/// normal over the delay.</para>
/// </remarks>
[Component("optimal-router", Family.Balancers)]
[Most("venues", VenueQuotes.VenuesMax)]
public sealed class OptimalRouter : Component
{
    private const int RetryDraw = VenueQuotes.VenuesMax;

    private readonly Parameters _p;

    public OptimalRouter(Parameters p)
    {
        _p = p;
        Venues = new VenueQuotes(p);
        RoutingPolicy = new RoutingPolicy(p);
        MergedVenues = new MergedVenues(Venues, RoutingPolicy);
    }

    public sealed record Parameters : RoutingParameters
    {
        /// <summary>Fall of the marginal price, from the best quote, at which a leg stops: 500 bps for
        /// liquidations.</summary>
        [Bounds(0.0001, 1)] public Quantity<Fraction> SlippageLimit { get; init; } = new(0.05);

        /// <summary>The same for users: 50 bps.</summary>
        [Bounds(0.0001, 1)] public Quantity<Fraction> UserSlippageLimit { get; init; } = new(0.005);

        /// <summary>Share of the backlog that is tried again in a tick.</summary>
        [Bounds(0, 1)] public Quantity<Fraction> Retry { get; init; } = new(1);

        /// <summary>Probability that the backlog is tried in a tick at all.</summary>
        [Bounds(0, 1)] public Quantity<Fraction> RetryChance { get; init; } = new(1);

        /// <summary>Mean time until a user cancels a waiting order (assumed: 30 min). With 0 users cancel at once; with
        /// none they never do.</summary>
        [Bounds(0, 2_592_000, AllowsNone = true)]
        public Quantity<Second> UserPatience { get; init; } = new(1800);
    }

    /// <summary>What is known of the venues.</summary>
    public VenueQuotes Venues { get; }

    /// <summary>How an order is split.</summary>
    public RoutingPolicy RoutingPolicy { get; }

    /// <summary>What senders see: all venues as one.</summary>
    public MergedVenues MergedVenues { get; }

    /// <summary>Orders of liquidations.</summary>
    public RoutedOrders RoutedOrders { get; } = new();

    /// <summary>Orders of users.</summary>
    public RoutedOrders User { get; } = new();

    /// <summary>What is sold at the venues.</summary>
    public VenueLegs<Token> Sales { get; } = new("venues");

    /// <summary>What is bought there.</summary>
    public VenueLegs<Usd> Purchases { get; } = new("venues");

    /// <summary>1 while the chain is up; 1 without a chain.</summary>
    public Lane<Fraction> ChainIsUp { get; } = Lane.Input<Fraction>("chain.isUp", absent: 1);

    /// <summary>Base of liquidations in the backlog times the seconds that it has waited.</summary>
    public Lane<Number> Waited { get; } = Lane.State<Number>();

    /// <summary>Value of the reserves of all venues.</summary>
    public Lane<Usd> Reserves { get; } = Lane.State<Usd>();

    /// <summary>Value executed in the tick.</summary>
    public Lane<Usd> Executed { get; } = Lane.State<Usd>();

    /// <summary>Average price of what was sold, by liquidations and users; the marginal price if nothing.</summary>
    public Lane<UsdPerToken> AverageSellPrice { get; } = Lane.Output<UsdPerToken>();

    /// <summary>Average price of what was bought, by liquidations and users; the marginal price if nothing.</summary>
    public Lane<UsdPerToken> AverageBuyPrice { get; } = Lane.Output<UsdPerToken>();

    /// <summary>Share that venues took in the last tick of the base of liquidations that was offered or waited, the
    /// same for every sender; 0 where there was none.</summary>
    [Bounds(0, 1)] public Lane<Fraction> SellFill { get; } = Lane.Output<Fraction>();

    /// <summary>Share that they took of the quote of liquidations, in the same way.</summary>
    [Bounds(0, 1)] public Lane<Fraction> BuyFill { get; } = Lane.Output<Fraction>();

    /// <summary>1 while the chain and a venue are up.</summary>
    [Bounds(0, 1)] public Lane<Fraction> IsUp { get; } = Lane.Output<Fraction>(1);

    /// <summary>Largest share of the output lost against the optimal split of the same amount.</summary>
    [Bounds(-1e-6, 1)] [OnlyWith(nameof(Executed))]
    public Lane<Fraction> Regret { get; } = Lane.Output<Fraction>(0, Over.Max);

    /// <summary>Value lost against the optimal split.</summary>
    [Called("loss against the best route")]
    public Lane<Usd> RegretLoss { get; } = Lane.Output<Usd>(0, Over.Total);

    /// <summary>Value that orders lost at each venue against the spot before the trade, fee included.</summary>
    [Called("cost of execution")]
    public LaneList<Usd> Cost { get; } = Lane.Outputs<Usd>("venues", Over.Total);

    /// <summary>Largest share of a tick's orders that one venue got.</summary>
    [Bounds(0, 1)] [OnlyWith(nameof(Executed))]
    public Lane<Fraction> VenueShare { get; } = Lane.Output<Fraction>(0, Over.Max);

    /// <summary>Largest share of an order's value that its average price lost against the spot before the trade, fee
    /// included: of sales and of purchases.</summary>
    [Bounds(0, 1)] [OnlyWith("RoutedOrders.SoldBase")] [OnlyWith("RoutedOrders.SpentQuote")]
    public Lane<Fraction> Slippage { get; } = Lane.Output<Fraction>(0, Over.Max);

    /// <summary>Sum of the squared shares of venues in the latest orders (Herfindahl); 0 before the first.</summary>
    [Bounds(0, 1.000001)] [MeanOver(nameof(Executed))]
    [Called("concentration on few venues")]
    public Lane<Fraction> Hhi { get; } = Lane.Output<Fraction>(0, Over.Mean);

    /// <summary>Value executed less slippage, per year, over the value of the reserves.</summary>
    [MeanOver(nameof(Reserves))]
    [Called("turnover of capital")]
    public Lane<PerYear> CapitalEfficiency { get; } = Lane.Output<PerYear>(0, Over.Mean);

    /// <summary>Largest relative distance from equal marginal prices that the optimal split was computed to; 0 for
    /// other policies.</summary>
    [Bounds(0, 1e-9)] public Lane<Number> KktResidual { get; } = Lane.Output<Number>(0, Over.Max);

    /// <summary>Base whose sale users have given up.</summary>
    [Leaves("base")] public Lane<Token> UserCancelledBase { get; } = Lane.State<Token>();

    /// <summary>Quote whose owners have given up buying.</summary>
    [Leaves("usd")] public Lane<Usd> UserCancelledQuote { get; } = Lane.State<Usd>();

    /// <summary>Value of users' orders that were given up.</summary>
    [Bounds(0)] public Lane<Usd> UserCancelled { get; } = Lane.Output<Usd>(0, Over.Total);

    /// <summary>Value of liquidations sent to venues later than in the tick that asked for them.</summary>
    [Bounds(0)] public Lane<Usd> LateLiquidations { get; } = Lane.Output<Usd>(0, Over.Total);

    /// <summary>Time during which more than 1 USD of liquidations waited.</summary>
    [Bounds(0)] public Lane<Second> WaitingTime { get; } = Lane.Output<Second>(0, Over.Total);

    /// <summary>Longest mean wait of the base that liquidations have in the backlog.</summary>
    [Bounds(0)] [OnlyWith("RoutedOrders.FlyingBase")] [OnlyWith("RoutedOrders.BacklogBase")]
    public Lane<Second> Lateness { get; } = Lane.Output<Second>(0, Over.Max);

    protected override void Start(in Tick tick, int i)
    {
        Publish(tick, i, hasLadders: false);

        // Venues start after the router, at the price of their market.
        MergedVenues.Spot[i] = Venues.Market[0][i];
    }

    protected override void Begin(in Tick tick) => Venues.Begin(tick);

    [SkipLocalsInit]
    protected override void Step(in Tick tick, int i)
    {
        var isGeneral = Venues.HasLadders || !_p.Capacity.IsNone || _p.Policy == SplitRule.CongestionAware;
        Span<Vec> scratch = stackalloc Vec[OptimalSplit.ScratchPerVenue * Venues.Count];
        Span<Vec> general = stackalloc Vec[isGeneral ? OptimalSplit.GeneralPerVenue * Venues.Count : 0];
        Settle(i);
        Venues.Refresh(i);
        Route(new OptimalSplit(Venues.Count, scratch, general), tick, i);
        Publish(tick, i, Venues.HasLadders);
    }

    /// <summary>Takes what the venues did with the legs of the last tick; the rest goes back to the backlogs.</summary>
    private void Settle(int i)
    {
        // Spot and fee still are those that the legs were sent on.
        Vec before = MergedVenues.Spot[i], gamma = 1 - MergedVenues.Fee[i];
        Vec sold = 0, paid = 0, spent = 0, bought = 0;
        for (var venue = 0; venue < Cost.Count; venue++)
        {
            var ((given, proceeds), (quote, got)) = (Sales.Filled(venue, i), Purchases.Filled(venue, i));
            (sold, paid, spent, bought) = (sold + given, paid + proceeds, spent + quote, bought + got);
            Cost[venue][i] = (given - got) * before + (quote - proceeds);
        }

        var average = AverageSellPrice[i] = Vec.Select(sold > 0, paid / sold, before * gamma);
        var averagePaid = AverageBuyPrice[i] = Vec.Select(bought > 0, spent / bought, before / gamma);

        // What was filled is filled in the order of the classes.
        Vec flyingBase = RoutedOrders.FlyingBase[i], flyingQuote = RoutedOrders.FlyingQuote[i];
        Vec first = Vec.Min(sold, flyingBase), firstSpent = Vec.Min(spent, flyingQuote);
        SellFill[i] = OrderFill.Share(first, flyingBase + RoutedOrders.BacklogBase[i]);
        BuyFill[i] = OrderFill.Share(firstSpent, flyingQuote + RoutedOrders.BacklogQuote[i]);
        RoutedOrders.Settle(i, new Fill(first, Vec.Where(sold > 0, paid * (first / sold))),
            new Fill(firstSpent, Vec.Where(spent > 0, bought * (firstSpent / spent))));
        var lost = Vec.Max(Vec.Where(first > 0, 1 - average / before),
            Vec.Where(firstSpent > 0, 1 - before / averagePaid));
        Slippage[i] = Vec.Clamp(lost, 0, 1);
        if (((User.FlyingBase[i] + User.FlyingQuote[i]) + (User.SoldBase[i] + User.SpentQuote[i]) > 0).Any)
        {
            Vec rest = sold - first, restSpent = spent - firstSpent;
            User.Settle(i, new Fill(rest, rest * average), new Fill(restSpent, restSpent / averagePaid));
        }
    }

    private void Route(in OptimalSplit split, in Tick tick, int i)
    {
        var isUp = ChainIsUp[i] >= 0.5;
        Vec retry = _p.RetryChance < 1 ? Vec.Where(tick.Uniform(RetryDraw, i) < _p.RetryChance, _p.Retry) : _p.Retry;
        Expire(tick, i);
        var (sell, buy) = RoutedOrders.Wanted(i, isUp, retry);
        var (userSell, userBuy) = User.Wanted(i, isUp, retry);
        var sales = Send(split, tick, i, isSell: true, sell, userSell);
        var purchases = Send(split, tick, i, isSell: false, buy, userBuy);
        Book(tick, i, sales, purchases);
        Regret[i] = Vec.Max(sales.Regret, purchases.Regret);
        RegretLoss[i] = sales.Loss + purchases.Loss * MergedVenues.Spot[i];
        VenueShare[i] = Vec.Max(sales.Share, purchases.Share);
        KktResidual[i] = Vec.Max(sales.Residual, purchases.Residual);
    }

    /// <summary>Users whose orders have waited give them up.</summary>
    private void Expire(in Tick tick, int i)
    {
        Vec sales = User.BacklogBase[i], purchases = User.BacklogQuote[i];
        if ((sales + purchases + UserCancelled[i] > 0).None)
        {
            return;
        }

        var share = _p.UserPatience > 0 ? -LaneMath.Expm1(-tick.Seconds / _p.UserPatience) : 1;
        (UserCancelledBase[i], UserCancelledQuote[i]) = (share * sales, share * purchases);
        UserCancelled[i] = UserCancelledBase[i] * MergedVenues.Spot[i] + UserCancelledQuote[i];
        User.BacklogBase[i] = sales - UserCancelledBase[i];
        User.BacklogQuote[i] = purchases - UserCancelledQuote[i];
    }

    /// <summary>Moves what was sent out of the backlogs, and tells how late it is.</summary>
    private void Book(in Tick tick, int i, in Side sales, in Side purchases)
    {
        Vec oldBase = RoutedOrders.BacklogBase[i], oldQuote = RoutedOrders.BacklogQuote[i];
        RoutedOrders.Send(i, sales.Sent, purchases.Sent);
        User.Send(i, sales.UserSent, purchases.UserSent);
        var rest = RoutedOrders.BacklogBase[i];
        if ((oldBase + oldQuote + rest + LateLiquidations[i] + Waited[i] > 0).None)
        {
            return;
        }

        // The longest waiting goes first, and takes its share of the time waited along.
        var lateBase = Vec.Min(oldBase, sales.Sent);
        LateLiquidations[i] = lateBase * MergedVenues.Spot[i] + Vec.Min(oldQuote, purchases.Sent);
        var kept = Vec.Where(oldBase > 0, Waited[i] * (1 - lateBase / oldBase));
        Waited[i] = Vec.Where(rest > 0, kept + tick.Seconds * rest);
        Lateness[i] = Vec.Where(rest > 0, Waited[i] / rest);
    }

    /// <summary>Sends the legs of one side, class by class, and rates them on the latest quotes.</summary>
    private Side Send(in OptimalSplit split, in Tick tick, int i, bool isSell, Vec order, Vec users)
    {
        Vec sent = 0, userSent = 0, residual = 0, largest = 0, squares = 0;
        LaneList legs = isSell ? Sales.Order : Purchases.Order;
        split.Amounts.Clear();
        if ((order + users > 0).None)
        {
            legs.Set(i, split.Amounts);
            return default;
        }

        if ((order > 0).Any)
        {
            Venues.Tell(split, i, isSell, Venues.IsFresh);
            residual = RoutingPolicy.Split(split, tick, i, isSell, MergedVenues.Spot[i], order);
            Limit(split, i, isSell, _p.SlippageLimit);
            sent = split.TotalIn();
        }

        if ((users > 0).Any)
        {
            var userResidual = SplitUsers(split, tick, i, isSell, sent, users);
            residual = Vec.Select(users > 0, Vec.Max(residual, userResidual), residual);
            userSent = Vec.Max(split.TotalIn() - sent, 0);
        }

        legs.Set(i, split.Amounts);
        var all = sent + userSent;
        foreach (var amount in split.Amounts)
        {
            var share = Vec.Where(all > 0, amount / all);
            largest = Vec.Max(largest, share);
            squares += share * share;
        }

        // Setting the venues leaves the amounts alone, so the same legs are rated on the latest quotes.
        Venues.Tell(split, i, isSell, isLatest: true);
        var actual = split.TotalOut();
        split.Optimal(all);
        var best = split.TotalOut();
        var loss = Vec.Max(best - actual, 0);
        var any = (all > 0) & (best > 0);
        Hhi[i] = Vec.Select(any, squares, Hhi[i]);
        return new Side(sent, userSent, Vec.Where(any, loss / best), Vec.Where(any, loss),
            Vec.Where(any, Vec.Min(largest, 1)), residual);
    }

    /// <summary>Adds the users' legs to those of liquidations in <see cref="OptimalSplit.Amounts"/>.</summary>
    private Vec SplitUsers(in OptimalSplit split, in Tick tick, int i, bool isSell, Vec sent, Vec users)
    {
        Span<Vec> first = stackalloc Vec[split.Venues];
        split.Amounts.CopyTo(first);

        // Water-filling both classes and taking off the first gives the second exactly what is best after it.
        var together = _p.Policy is SplitRule.Optimal or SplitRule.CongestionAware;
        var order = together ? sent + users : users;
        Venues.Tell(split, i, isSell, Venues.IsFresh);
        var residual = RoutingPolicy.Split(split, tick, i, isSell, MergedVenues.Spot[i], order);
        for (var v = 0; v < split.Venues; v++)
        {
            split.Amounts[v] += together ? 0 : first[v];
        }

        Limit(split, i, isSell, _p.UserSlippageLimit);
        var added = Vec.Zero;
        for (var v = 0; v < split.Venues; v++)
        {
            split.Amounts[v] = Vec.Max(split.Amounts[v] - first[v], 0);
            added += split.Amounts[v];
        }

        var scale = Vec.Where(users > 0, Vec.Select(added > users, users / added, 1));
        for (var v = 0; v < split.Venues; v++)
        {
            split.Amounts[v] = split.Amounts[v] * scale + first[v];
        }

        return residual;
    }

    /// <summary>Cuts the legs at the slippage limit: a venue holds them to the prices of now, on whatever quotes they
    /// were split.</summary>
    private void Limit(in OptimalSplit split, int i, bool isSell, double limit)
    {
        if (!Venues.IsFresh)
        {
            Venues.Tell(split, i, isSell, isLatest: true);
        }

        split.Limit(limit);
    }

    private void Publish(in Tick tick, int i, bool hasLadders)
    {
        var none = MergedVenues.Publish(i, hasLadders);
        IsUp[i] = (!none & (ChainIsUp[i] >= 0.5)).AsOne();
        var price = MergedVenues.Spot[i];
        RoutedOrders.Value(i, price);
        User.Value(i, price);
        WaitingTime[i] = Vec.Where(RoutedOrders.Backlog[i] > 1, tick.Seconds);
        Reserves[i] = Venues.Value(i, price);
        Executed[i] = RoutedOrders.Proceeds[i] + RoutedOrders.SpentQuote[i] + User.Proceeds[i] + User.SpentQuote[i];
        var turned = Executed[i] * (1 - Slippage[i]) / (Reserves[i] * tick.Years);
        CapitalEfficiency[i] = Vec.Where(Reserves[i] > 0, turned);
    }

    /// <summary>What one side of the orders came to.</summary>
    private readonly record struct Side(Vec Sent, Vec UserSent, Vec Regret, Vec Loss, Vec Share, Vec Residual);
}
