using ScenarioGrid.Models.Formulas.Amm;
using ScenarioGrid.Models.Lending;
using ScenarioGrid.Models.Lending.Parts;

namespace ScenarioGrid.Models.Tests.Lending;

/// <summary>Test rig that connects a lending market to a simple constant-product pool and an oracle.</summary>
/// <remarks>
/// In the constructors, <c>seconds</c> is the tick length and <c>count</c> the number of ticks in the run.
/// <c>poolQuote</c> is the pool's dollar reserve, and <c>latency</c> the ticks until a sale is reported.
/// </remarks>
internal sealed class LendingRig
{
    /// <summary>One minus the pool's fee of 0.3 %.</summary>
    private const double FeeFactor = 0.997;

    private readonly Harness _harness;
    private readonly double[] _oracle;
    private readonly double[] _tokens;
    private readonly double[] _dollars;
    private readonly int _lagTicks;
    private readonly Queue<double[]> _delayedPrices = new();
    private readonly Queue<double[]> _fills = new();
    private readonly double[] _backlog;

    public LendingRig(
        CdpLending.Parameters parameters, double price = 200, double poolQuote = 20e6, int paths = 8,
        double seconds = 300, int count = 1_000_000, int lagTicks = 0, double gasPrice = 20, double latency = 1,
        int firstPath = 0)
        : this(new CdpLending(parameters), price, poolQuote, paths, seconds, count, lagTicks, gasPrice, latency,
            firstPath)
    {
    }

    public LendingRig(
        Component lender, double price = 200, double poolQuote = 20e6, int paths = 8, double seconds = 300,
        int count = 1_000_000, int lagTicks = 0, double gasPrice = 20, double latency = 1, int firstPath = 0)
    {
        Lender = lender;
        Lending = GetLoans(lender);
        _harness = new Harness(lender, paths, seconds, count, firstPath: firstPath);
        _lagTicks = lagTicks;
        _oracle = new double[paths];
        _tokens = new double[paths];
        _dollars = new double[paths];
        _backlog = new double[paths];
        Array.Fill(_oracle, price);
        Array.Fill(_tokens, poolQuote / price);
        Array.Fill(_dollars, poolQuote);
        var sales = Lending.Liquidators.Sales;
        var keepers = Lending.Liquidators.Keepers;
        _harness.Set(Lending.OraclePrice, price);
        _harness.Set(sales.Fee, 0.003).Set(sales.IsUp, 1).Set(sales.Latency, latency);
        _harness.Set(keepers.GasCost.GasPrice, gasPrice).Set(keepers.GasCost.NativePrice, price);
        _harness.Set(keepers.Inclusion, 0.9).Set(keepers.Blocks, seconds / 12).Set(keepers.ChainIsUp, 1);
        PublishPool();
        Start();
        TotalLiquidated = new double[paths];
    }

    public Component Lender { get; }

    public Loans Lending { get; }

    /// <summary>Debt liquidated so far, per path.</summary>
    public double[] TotalLiquidated { get; }

    public double KeeperProfit { get; private set; }

    public double BonusPaid { get; private set; }

    public double Defended { get; private set; }

    /// <summary>Maximum number of tokens that the router sells per tick. The remainder is queued.</summary>
    public double Capacity { get; init; } = double.PositiveInfinity;

    public static Loans GetLoans(Component lender) => lender switch
    {
        CdpLending aave => aave.Loans,
        CompoundLending compound => compound.Loans,
        LiquityLending liquity => liquity.Loans,
        _ => ((MakerLending)lender).Loans,
    };

    public void Start() => _harness.Start();

    public void Set(Lane lane, double value) => _harness.Set(lane, value);

    /// <summary>
    /// Runs one tick. The oracle reports the pool's spot price with a lag, the lender steps, and then the pool trades.
    /// </summary>
    public void Step(Func<int, double> market)
    {
        _delayedPrices.Enqueue([.. Lending.Liquidators.Sales.Spot.Span]);
        if (_delayedPrices.Count > _lagTicks)
        {
            _delayedPrices.Dequeue().CopyTo(_oracle, 0);
        }

        _oracle.CopyTo(Lending.OraclePrice.Span);
        _harness.Step();
        var fills = new double[_tokens.Length];
        for (var path = 0; path < _tokens.Length; path++)
        {
            var offered = _backlog[path] + Lending.Liquidators.Sales.Order.Span[path];
            var sold = Math.Min(offered, Capacity);
            fills[path] = offered > 0 ? sold / offered : 0;

            // A venue returns the unfilled amount, whereas a router keeps it queued.
            _backlog[path] = Lending.Liquidators.Sales.Latency.Span[path] < 1.5 ? 0 : offered - sold;
            Trade(path, market(path), sold);
            TotalLiquidated[path] += Lending.Liquidated.Span[path];
            KeeperProfit += Lending.Liquidators.KeeperProfit.Span[path];
            BonusPaid += Lending.BonusPaid.Span[path];
            Defended += Lending.Borrowers.Defended.Span[path];
        }

        // The lender receives its fills after the configured latency.
        _fills.Enqueue(fills);
        if (_fills.Count >= Lending.Liquidators.Sales.Latency.Span[0])
        {
            _fills.Dequeue().CopyTo(Lending.Liquidators.Sales.Fill.Span);
        }

        PublishPool();
    }

    /// <summary>Executes the sale, then moves the pool to the market price by fee-free arbitrage.</summary>
    private void Trade(int path, double market, double sale)
    {
        var paid = ConstantProduct.AmountOut(sale, _tokens[path], _dollars[path], FeeFactor)[0];
        Lending.Liquidators.Sales.AveragePrice.Span[path] =
            sale > 0 ? paid / sale : FeeFactor * _dollars[path] / _tokens[path];
        _tokens[path] += sale;
        _dollars[path] -= paid;
        var invariant = _tokens[path] * _dollars[path];
        _tokens[path] = Math.Sqrt(invariant / market);
        _dollars[path] = Math.Sqrt(invariant * market);
    }

    private void PublishPool()
    {
        for (var path = 0; path < _tokens.Length; path++)
        {
            Lending.Liquidators.Sales.Reserve.Span[path] = _tokens[path];
            Lending.Liquidators.ReserveQuote.Span[path] = _dollars[path];
            Lending.Liquidators.Sales.Spot.Span[path] = _dollars[path] / _tokens[path];
            if (Lending.Liquidators.Sales.AveragePrice.Span[path] == 0)
            {
                Lending.Liquidators.Sales.AveragePrice.Span[path] = FeeFactor * _dollars[path] / _tokens[path];
            }
        }
    }
}
