using ScenarioGrid.Models.Parts.Trading;

namespace ScenarioGrid.Models.Portfolios;

/// <summary>Buys options against the gamma and vega of a book that is short of them, and tokens against the delta of
/// both.</summary>
/// <remarks>
/// <code>
/// g, v = cover (gamma, vega of the book) - those of what it holds
/// x, y : options a and b with   gamma_a x + gamma_b y = g,   vega_a x + vega_b y = v;   or one alone, for g
/// taken: the pair, or the one, of least   cost_a |x| + cost_b |y| + vegaFear volatility |vega left|
/// </code>
/// <para>No mix of three is cheaper: two equations leave two options in the cheapest solution of a linear
/// programme. Orders larger than what is offered are cut, both alike, and the rest waits for the next look.</para>
/// <para>Source: J. C. Hull, "Options, Futures, and Other Derivatives", chapter on the Greek letters.</para>
/// </remarks>
[Component("option-hedger", Family.Portfolios)]
[SameInstance("book/surface/market", "desk/market"), SameInstance("book/surface/market", "router/market")]
public sealed class OptionHedger : Component
{
    /// <summary>Below this share of its parts a determinant says that two options offset the same.</summary>
    private const double Least = 1e-3;

    private readonly Parameters _p;
    private bool _isDue;

    public OptionHedger(Parameters p)
    {
        _p = p;
        Rebalancer = new(p.Rebalancing);
        Held = Lane.StateLike<Token>(Mark);
    }

    public sealed record Parameters
    {
        /// <summary>Share of the gamma and vega of the book that it offsets.</summary>
        [Bounds(0, 1)] public Quantity<Fraction> Cover { get; init; } = new(0.5);

        /// <summary>Move of the implied volatility, over itself, that is as bad as its loss; 0 offsets gamma alone (own
        /// assumption).</summary>
        [Bounds(0, 10)] public Quantity<Number> VegaFear { get; init; } = new(0.5);

        /// <summary>Most that it has of a contract, over the options of the book: of what hardly bends it would take
        /// any number (own assumption).</summary>
        [Bounds(0.01, 1000)] public Quantity<Number> PositionLimit { get; init; } = new(3);

        /// <summary>Time between two trades in options.</summary>
        [Bounds(1, 31_536_000)] public Quantity<Second> OptionInterval { get; init; } = new(86_400);

        /// <summary>Gas of a trade in one option (own assumption).</summary>
        [Bounds(0, 10e6)] public Quantity<Gas> OptionGas { get; init; } = new(300_000);

        /// <summary>When it trades tokens.</summary>
        public RebalancerParameters Rebalancing { get; init; } = new()
        {
            Rule = RebalancingRule.Interval, Interval = new(3600), Aversion = new(100),
        };
    }

    /// <summary>What it has and trades of the token.</summary>
    public Rebalancer Rebalancer { get; }

    /// <summary>Tokens that offset the book.</summary>
    public Lane<Token> BookDelta { get; } = Lane.Input<Token>("book.delta");

    /// <summary>Options that the book is short of.</summary>
    public Lane<Token> BookSize { get; } = Lane.Input<Token>("book.size");

    /// <summary>Change of the delta of one of them by a move of 100 %.</summary>
    public Lane<Number> BookBend { get; } = Lane.Input<Number>("book.bend");

    /// <summary>What the book loses by a volatility that is higher by 1.</summary>
    public Lane<Usd> BookVega { get; } = Lane.Input<Usd>("book.vega");

    /// <summary>1 while the desk trades.</summary>
    public Lane<Fraction> DeskIsUp { get; } = Lane.Input<Fraction>("desk.isUp");

    /// <summary>Value of each contract.</summary>
    public Lane<UsdPerToken> Mark { get; } = Lane.InputTable<UsdPerToken>("desk.mark");

    /// <summary>Tokens that hedge each contract.</summary>
    public Lane<Number> ContractDelta { get; } = Lane.InputTable<Number>("desk.delta");

    /// <summary>Change of that by a move of 100 %.</summary>
    public Lane<Number> ContractBend { get; } = Lane.InputTable<Number>("desk.bend");

    /// <summary>Change of the value of each contract by a volatility that is higher by 1.</summary>
    public Lane<UsdPerToken> ContractVega { get; } = Lane.InputTable<UsdPerToken>("desk.vega");

    /// <summary>What a trade costs beside the mark.</summary>
    public Lane<UsdPerToken> Cost { get; } = Lane.InputTable<UsdPerToken>("desk.cost");

    /// <summary>What is traded of each contract at once.</summary>
    public Lane<Token> Offered { get; } = Lane.InputTable<Token>("desk.offered");

    /// <summary>1 for a contract that has just ended.</summary>
    public Lane<Fraction> HasEnded { get; } = Lane.InputTable<Fraction>("desk.hasEnded");

    /// <summary>What it paid then.</summary>
    public Lane<UsdPerToken> Paid { get; } = Lane.InputTable<UsdPerToken>("desk.paid");

    /// <summary>Implied volatility at the money, 30 days from expiry.</summary>
    public Lane<Volatility> Volatility { get; } = Lane.Input<Volatility>("desk/surface.monthVolatility");

    /// <summary>What it buys of each contract, or sells where it is below 0.</summary>
    public Lane<Token> Order { get; } = Lane.PushTable<Token>("desk.orders");

    /// <summary>What that and its tokens brought in the tick.</summary>
    public Lane<Usd> Profit { get; } = Lane.Push<Usd>("book.hedgeProfit", Over.Total);

    /// <summary>What it has of each contract.</summary>
    public Lane<Token> Held { get; }

    /// <summary>Money, tokens and options at the last tick.</summary>
    public Lane<Usd> Worth { get; } = Lane.State<Usd>();

    /// <summary>1 while the book has gamma.</summary>
    public Lane<Fraction> HasGamma { get; } = Lane.State<Fraction>();

    /// <summary>Share of the gamma of the book that is not offset, while it has any.</summary>
    [Called("gamma left open")] [MeanOver(nameof(HasGamma))]
    [Bounds(0)] public Lane<Fraction> OpenGamma { get; } = Lane.Output<Fraction>(0, Over.Mean);

    /// <summary>Spreads, fees and gas of its trades.</summary>
    [Called("cost of trading options")]
    [Bounds(0)] public Lane<Usd> OptionCost { get; } = Lane.Output<Usd>(0, Over.Total);

    protected override void Begin(in Tick tick)
    {
        Rebalancer.Begin(tick);
        _isDue = tick.Index == 0 || tick.Ends(_p.OptionInterval);
    }

    protected override void Step(in Tick tick, int i)
    {
        Rebalancer.Settle(i);
        Vec gamma = BookSize[i] * BookBend[i], offset = 0, vega = 0;
        for (var c = 0; c < Held.Rows; c++)
        {
            Rebalancer.Cash[i] += HasEnded[c, i] * Held[c, i] * Paid[c, i];
            Held[c, i] *= 1 - HasEnded[c, i];
            Order[c, i] = 0;
            offset += Held[c, i] * ContractBend[c, i];
            vega += Held[c, i] * ContractVega[c, i];
        }

        OptionCost[i] = 0;
        var isOpen = (DeskIsUp[i] > 0.5) & (Rebalancer.ChainIsUp[i] > 0.5) & (Rebalancer.Halted[i] < 0.5);
        if (_isDue && isOpen.Any)
        {
            Trade(i, isOpen, _p.Cover * gamma - offset, _p.Cover * BookVega[i] - vega);
        }

        Vec price = Rebalancer.Sales.Spot[i], worth = 0, delta = BookDelta[i], left = gamma;
        for (var c = 0; c < Held.Rows; c++)
        {
            worth += Held[c, i] * Mark[c, i];
            delta -= Held[c, i] * ContractDelta[c, i];
            left -= Held[c, i] * ContractBend[c, i];
        }

        var gap = delta - Rebalancer.Expected(i, price);
        Rebalancer.Trade(i, Rebalancer.Due(i, gap, BookSize[i], Vec.Abs(left) / Vec.Max(BookSize[i], 1e-9)), price);
        HasGamma[i] = (gamma > 0).AsOne();
        OpenGamma[i] = Vec.Where(gamma > 0, Vec.Min(Vec.Abs(left) / gamma, 10));
        worth += Rebalancer.Cash[i] + Rebalancer.Tokens[i] * price;
        Profit[i] = worth - Worth[i];
        Worth[i] = worth;
    }

    /// <summary>Buys the options that offset a gamma and a vega at the least cost.</summary>
    private void Trade(int i, Mask isOpen, Vec gamma, Vec vega)
    {
        var fear = _p.VegaFear * Volatility[i];
        Vec least = double.MaxValue, first = 0, second = 0, x = 0, y = 0;
        for (var a = 0; a < Held.Rows; a++)
        {
            for (var b = a; b < Held.Rows; b++)
            {
                var (one, other) = b == a ? (gamma / ContractBend[a, i], 0) : Solve(i, a, b, gamma, vega);
                var open = vega - one * ContractVega[a, i] - other * ContractVega[b, i];
                var cost = Vec.Abs(one) * Cost[a, i] + Vec.Abs(other) * Cost[b, i] + fear * Vec.Abs(open);
                var isBest = IsAllowed(i, a, one) & IsAllowed(i, b, other) & (cost < least);
                least = Vec.Select(isBest, cost, least);
                (first, second) = (Vec.Select(isBest, a, first), Vec.Select(isBest, b, second));
                (x, y) = (Vec.Select(isBest, one, x), Vec.Select(isBest, other, y));
            }
        }

        Vec share = 1;
        for (var c = 0; c < Held.Rows; c++)
        {
            var chosen = Vec.Where(Vec.Equal(first, c), x) + Vec.Where(Vec.Equal(second, c), y);
            Order[c, i] = Vec.Where(isOpen, Vec.Select(BookSize[i] > 0, chosen, -Held[c, i]));
            var wanted = Vec.Abs(Order[c, i]);
            share = Vec.Select(wanted > Offered[c, i], Vec.Min(share, Offered[c, i] / wanted), share);
        }

        var gas = Rebalancer.GasBill.Of(i, _p.OptionGas);
        for (var c = 0; c < Held.Rows; c++)
        {
            var order = Order[c, i] *= share;
            var cost = Vec.Abs(order) * Cost[c, i] + Vec.Where(Vec.Abs(order) > 0, gas);
            Held[c, i] += order;
            Rebalancer.Cash[i] -= order * Mark[c, i] + cost;
            OptionCost[i] += cost;
        }
    }

    private Mask IsAllowed(int i, int contract, Vec order)
    {
        var held = Held[contract, i];
        return Vec.Abs(held + order) <= Vec.Max(_p.PositionLimit * BookSize[i], Vec.Abs(held));
    }

    /// <summary>The two options that offset both; infinite where they offset the same.</summary>
    private (Vec One, Vec Other) Solve(int i, int a, int b, Vec gamma, Vec vega)
    {
        Vec ab = ContractBend[a, i] * ContractVega[b, i], ba = ContractBend[b, i] * ContractVega[a, i];
        var scale = 1 / Vec.Where(Vec.Abs(ab - ba) > Least * (ab + ba), ab - ba);
        return ((gamma * ContractVega[b, i] - vega * ContractBend[b, i]) * scale,
            (vega * ContractBend[a, i] - gamma * ContractVega[a, i]) * scale);
    }
}
