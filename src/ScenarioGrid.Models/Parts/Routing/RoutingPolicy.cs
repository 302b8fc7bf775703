using ScenarioGrid.Models.Formulas.OrderBooks;
using ScenarioGrid.Models.Formulas.Routing;
using ScenarioGrid.Models.Parts.Trading;

namespace ScenarioGrid.Models.Parts.Routing;

/// <summary>How orders are spread over venues, and how well these are known.</summary>
public abstract record RoutingParameters
{
    /// <summary>How an order is split.</summary>
    public SplitRule Policy { get; init; } = SplitRule.Optimal;

    /// <summary>Time between two refreshes of the quotes; 0 is every tick.</summary>
    [Bounds(0, 86_400)] public Quantity<Second> QuoteInterval { get; init; } = new(0);

    /// <summary>Maximum value of sales, and of purchases, that a venue takes from this router in a tick. It is
    /// multiplied by the share of bids that the venue's chain includes; none is no limit.</summary>
    [Bounds(0, 1e12, AllowsNone = true)]
    public Quantity<Usd> Capacity { get; init; } = new(Quantity.None);

    /// <summary>Gas of one leg, 120k (swap).</summary>
    [Bounds(0, 1e7)] public Quantity<Gas> LegGas { get; init; } = new(120_000);

    /// <summary>Venues asked by power-of-d.</summary>
    [Bounds(1, 16, Whole = true)] public Quantity<Count> Choices { get; init; } = new(2);

    /// <summary>Slices of greedy, clients of sticky.</summary>
    [Bounds(1, 100, Whole = true)] public Quantity<Count> Slices { get; init; } = new(10);

    /// <summary>Most clients of a venue under sticky, over its share by reserves (HAProxy's default is 1.25,
    /// unverified).</summary>
    [Bounds(1, 10)] public Quantity<Number> LoadBound { get; init; } = new(1.25);
}

/// <summary>How a router splits an order: by the optimum or by a rule that falls short of it.</summary>
public sealed class RoutingPolicy(RoutingParameters p) : Part
{
    /// <summary>Gas of the legs.</summary>
    public GasBill GasBill { get; } = new();

    /// <summary>Volatility of the market of each venue.</summary>
    public LaneList<Volatility> Volatility { get; } =
        Lane.Inputs<Volatility>("venues/market.volatility", absent: 0);

    /// <summary>Expected delay until the chain of each venue includes a bid.</summary>
    public LaneList<Second> Delay { get; } = Lane.Inputs<Second>("venues/chain.delay", absent: 0);

    /// <summary>Gas price on the chain of each venue; where a venue has none, that of the router's.</summary>
    public LaneList<Gwei> GasPrice { get; } = Lane.Inputs<Gwei>("venues/chain.gasPrice", absent: 0);

    /// <summary>Price of the native token of the chain of each venue.</summary>
    public LaneList<UsdPerToken> NativePrice { get; } =
        Lane.Inputs<UsdPerToken>("venues/chain.nativePrice", absent: 0);

    /// <summary>Orders routed so far: whose turn it is.</summary>
    public Lane<Count> Turn { get; } = Lane.State<Count>();

    /// <summary>True when all goes to one venue without a look at its price.</summary>
    public bool IsBlind => p.Policy is SplitRule.Single or SplitRule.RoundRobin;

    /// <summary>Sets the amounts by the policy, over the venues as it knows them; returns how far the optimum is from
    /// equal prices. Gas is counted at the spot where the venues pay in base.</summary>
    public Vec Split(in OptimalSplit split, in Tick tick, int i, bool isSell, Vec spot, Vec order)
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
                AskSome(split, tick, i, isSell, order);
                break;
            case SplitRule.Greedy:
                split.Greedy(order, (int)p.Slices);
                break;
            case SplitRule.Single:
                split.Turn(order, 0);
                break;
            case SplitRule.RoundRobin:
                split.Turn(order, Turn[i]);
                Turn[i] += (order > 0).AsOne();
                break;
            case SplitRule.DepthWeighted:
                split.DepthWeighted(order, LiquidityLadder.SellRoots[LiquidityLadder.Percent]);
                break;
            case SplitRule.CongestionAware:
                AvoidCongestion(split, i, isSell, spot, order);
                break;
            case SplitRule.Sticky:
                Stick(split, tick, i, order);
                break;
            default:
                var residual = split.Residual(split.Optimal(order, Cost(GasBill.Of(i, p.LegGas), isSell, spot)));
                return Vec.Where(order > 0, residual);
        }

        return 0;
    }

    /// <summary>Dollars in units of what the venues pay.</summary>
    private static Vec Cost(Vec dollars, bool isSell, Vec spot) => isSell ? dollars : dollars / spot;

    private void AskSome(in OptimalSplit split, in Tick tick, int i, bool isSell, Vec order)
    {
        Span<Vec> uniforms = stackalloc Vec[split.Venues];
        for (var v = 0; v < split.Venues; v++)
        {
            var words = tick.Words(v, i);
            uniforms[v] = isSell ? words.Uniform0 : words.Uniform1;
        }

        split.PowerOf(order, (int)p.Choices, uniforms);
    }

    /// <summary>The optimum for prices that shrink by what the market moves until the order is included.</summary>
    private void AvoidCongestion(in OptimalSplit split, int i, bool isSell, Vec spot, Vec order)
    {
        Span<Vec> gas = stackalloc Vec[split.Venues], keep = stackalloc Vec[split.Venues];
        var usual = GasBill.Of(i, p.LegGas);
        for (var v = 0; v < split.Venues; v++)
        {
            keep[v] = Vec.Clamp(1 - StaleQuote.MeanMove(Volatility[v][i], Vec.Max(Delay[v][i], 0)), 0.01, 1);
            var own = GasBill.Of(GasPrice[v][i], NativePrice[v][i], p.LegGas);
            gas[v] = Cost(Vec.Select(own > 0, own, usual), isSell, spot);
        }

        split.OptimalNet(order, gas, keep);
    }

    private void Stick(in OptimalSplit split, in Tick tick, int i, Vec order)
    {
        Span<Vec> homes = stackalloc Vec[(int)p.Slices];
        for (var client = 0; client < homes.Length; client++)
        {
            homes[client] = Vec.Floor(split.Venues * tick.PathUniform(client, i));
        }

        split.Sticky(order, homes, p.LoadBound);
    }
}
