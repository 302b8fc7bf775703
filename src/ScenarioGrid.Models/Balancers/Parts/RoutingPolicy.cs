using ScenarioGrid.Models.Formulas.OrderBooks;
using ScenarioGrid.Models.Formulas.Routing;
using ScenarioGrid.Models.Parts.Trading;

namespace ScenarioGrid.Models.Balancers.Parts;

/// <summary>Parameters that determine how a router splits orders and how current its quotes are.</summary>
public abstract record RoutingParameters
{
    /// <summary>Rule for splitting an order across venues.</summary>
    public SplitRule Policy { get; init; } = SplitRule.Optimal;

    /// <summary>Time between quote refreshes. Use 0 to refresh in every tick.</summary>
    [DisplayName("quote interval", Zero = "one tick")] [DelaysLosses]
    [Bounds(0, 86_400)] public Quantity<Second> QuoteInterval { get; init; } = new(0);

    /// <summary>
    /// Maximum value of sales, and of purchases, that a venue accepts from this router in a block. It is multiplied
    /// by the share of transactions that the venue's chain includes. Use none for no limit.
    /// </summary>
    [Bounds(0, 1e12, AllowsNone = true)] [RiskTerm(Looser.Neither)]
    public Quantity<Usd> CapacityPerBlock { get; init; } = new(Quantity.None);

    /// <summary>
    /// Gas used by one leg, which is the part of an order that goes to one venue. The default is 120k, for a swap.
    /// It steers the split under the optimal and congestion-aware policies, and is not charged to the sender.
    /// </summary>
    [Bounds(0, 1e7)] public Quantity<Gas> LegGas { get; init; } = new(120_000);

    /// <summary>Number of venues that the power-of-d policy samples.</summary>
    [Bounds(1, 16, IsInteger = true)] public Quantity<Count> Choices { get; init; } = new(2);

    /// <summary>Number of slices under the greedy policy, or of clients under the sticky policy.</summary>
    [Bounds(1, 100, IsInteger = true)] public Quantity<Count> Slices { get; init; } = new(10);

    /// <summary>
    /// Maximum load of a venue under the sticky policy, as a multiple of its share of the reserves. HAProxy's default
    /// is 1.25 (unverified).
    /// </summary>
    [Bounds(1, 10)] public Quantity<Number> LoadBound { get; init; } = new(1.25);
}

/// <summary>The policy by which a router splits an order: the optimal split or a heuristic.</summary>
public sealed class RoutingPolicy(RoutingParameters p) : Part
{
    /// <summary>The number of the router's own draw. The venues take the others, in order.</summary>
    internal const int RetryDraw = 32;

    /// <summary>Gas cost of the legs.</summary>
    public GasCost GasCost { get; } = new();

    /// <summary>Volatility of the market of each venue.</summary>
    public LaneList<Volatility> Volatility { get; } =
        Lane.Inputs<Volatility>("venues/market.volatility", fallback: 0);

    /// <summary>Expected delay until the chain of each venue includes a transaction.</summary>
    public LaneList<Second> Delay { get; } = Lane.Inputs<Second>("venues/chain.delay", fallback: 0);

    /// <summary>Gas price on the chain of each venue. A venue without a chain uses the router's gas price.</summary>
    public LaneList<Gwei> GasPrice { get; } = Lane.Inputs<Gwei>("venues/chain.gasPrice", fallback: 0);

    /// <summary>Price of the native token of the chain of each venue.</summary>
    public LaneList<UsdPerToken> NativePrice { get; } =
        Lane.Inputs<UsdPerToken>("venues/chain.nativePrice", fallback: 0);

    /// <summary>Number of orders routed so far, which selects the next venue under round robin.</summary>
    public Lane<Count> Turn { get; } = Lane.State<Count>();

    /// <summary>Number of blocks in which the order that is being split trades. A leg's gas counts in each.</summary>
    internal Vec BlocksUsed { get; set; } = 1;

    /// <summary>True if each order goes to a single venue regardless of its price.</summary>
    public bool IgnoresPrices => p.Policy is SplitRule.Single or SplitRule.RoundRobin;

    /// <summary>
    /// Splits an order according to the policy and the known quotes. For purchases, gas costs are converted to base at
    /// the spot price.
    /// </summary>
    public void Split(in OptimalSplit split, in Tick tick, int i, bool isSell, Vec spot, Vec order)
    {
        switch (p.Policy)
        {
            case SplitRule.ProRata:
                split.ProRata(order);
                break;
            case SplitRule.Uniform:
                split.Uniform(order);
                break;
            case SplitRule.BestPrice:
                split.BestPrice(order);
                break;
            case SplitRule.BestQuote:
                split.BestQuote(order);
                break;
            case SplitRule.PowerOfD:
                SampleVenues(split, tick, i, isSell, order);
                break;
            case SplitRule.Greedy:
                split.Greedy(order, (int)p.Slices);
                break;
            case SplitRule.Single:
                split.RoundRobin(order, turn: 0);
                break;
            case SplitRule.RoundRobin:
                split.RoundRobin(order, Turn[i]);
                Turn[i] += (order > 0).ToIndicator();
                break;
            case SplitRule.DepthWeighted:
                split.DepthWeighted(order, LiquidityLadder.SellRoots[LiquidityLadder.OnePercentIndex]);
                break;
            case SplitRule.CongestionAware:
                AvoidCongestion(split, i, isSell, spot, order);
                break;
            case SplitRule.Sticky:
                SplitSticky(split, tick, i, order);
                break;
            default:
                var legCost = ToOutputUnits(GasCost.Compute(i, p.LegGas), isSell, spot);
                split.Solve(order, legCost);
                break;
        }
    }

    /// <summary>Converts a leg's gas cost per block to its total in the output asset of the order.</summary>
    private Vec ToOutputUnits(Vec dollars, bool isSell, Vec spot) => BlocksUsed * (isSell ? dollars : dollars / spot);

    private void SampleVenues(in OptimalSplit split, in Tick tick, int i, bool isSell, Vec order)
    {
        Span<Vec> uniforms = stackalloc Vec[split.Venues];
        for (var v = 0; v < split.Venues; v++)
        {
            var draws = tick.Words(v < RetryDraw ? v : v + 1, i);
            uniforms[v] = isSell ? draws.Uniform0 : draws.Uniform1;
        }

        split.PowerOfD(order, (int)p.Choices, uniforms);
    }

    /// <summary>
    /// Computes the optimal split for prices that are discounted by the expected market move until inclusion.
    /// </summary>
    private void AvoidCongestion(in OptimalSplit split, int i, bool isSell, Vec spot, Vec order)
    {
        Span<Vec> gas = stackalloc Vec[split.Venues];
        Span<Vec> priceFactors = stackalloc Vec[split.Venues];
        var defaultGasCost = GasCost.Compute(i, p.LegGas);
        for (var v = 0; v < split.Venues; v++)
        {
            priceFactors[v] = Vec.Clamp(1 - StaleQuote.MeanMove(Volatility[v][i], Vec.Max(Delay[v][i], 0)), 0.01, 1);
            var venueGasCost = GasCost.Compute(GasPrice[v][i], NativePrice[v][i], p.LegGas);
            gas[v] = ToOutputUnits(Vec.Select(venueGasCost > 0, venueGasCost, defaultGasCost), isSell, spot);
        }

        split.SolveNetOfCosts(order, gas, priceFactors);
    }

    private void SplitSticky(in OptimalSplit split, in Tick tick, int i, Vec order)
    {
        Span<Vec> homeVenues = stackalloc Vec[(int)p.Slices];
        for (var client = 0; client < homeVenues.Length; client++)
        {
            homeVenues[client] = Vec.Floor(split.Venues * tick.PathUniform(client, i));
        }

        split.Sticky(order, homeVenues, p.LoadBound);
    }
}
