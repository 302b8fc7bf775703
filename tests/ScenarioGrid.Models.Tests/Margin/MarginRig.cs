using ScenarioGrid.Models.Margin;

namespace ScenarioGrid.Models.Tests.Margin;

/// <summary>
/// Test rig that connects a clearing house to a venue with a scripted price. Orders fill at the next tick's price, less
/// slippage.
/// </summary>
internal sealed class MarginRig
{
    /// <summary>
    /// Parameters with a leverage of ten for all positions, immediate liquidation and no response to margin calls.
    /// </summary>
    internal static readonly PerpetualMargin.Parameters Plain = new()
    {
        Cohorts = new(2), OpenInterest = new(100e6), Leverage = new(10), LeverageSpread = new(0),
        InitialMargin = new(0.1), MaintenanceFraction = new(0.5), ClosePerBlock = new(1), RestoredMargin = new(100),
        ResponsiveShare = new(0), FundingInterest = new(0), FundingCap = new(0),
        LiquidationFee = new(0.01), Keepers = new() { KeeperLatency = new(0), LiquidationGas = new(0) },
    };

    private readonly Harness _harness;
    private readonly double _slippage;
    private readonly Queue<double[]> _sales = new();
    private readonly Queue<double[]> _purchases = new();

    public MarginRig(
        PerpetualMargin.Parameters parameters, double price = 100, double depth = 1e12, double slippage = 0,
        int paths = 8, double seconds = 60, int count = 1_000_000)
    {
        _slippage = slippage;
        ClearingHouse = new PerpetualMargin(parameters);
        _harness = new Harness(ClearingHouse, paths, seconds, count);
        _harness.Set(ClearingHouse.PriceCheck.OracleIsValid, 1);
        _harness.Set(ClearingHouse.Sales.IsUp, 1).Set(ClearingHouse.Purchases.IsUp, 1)
            .Set(ClearingHouse.Sales.Latency, 1);
        _harness.Set(ClearingHouse.Keepers.ChainIsUp, 1).Set(ClearingHouse.Keepers.Inclusion, 1)
            .Set(ClearingHouse.Keepers.Blocks, 1);
        _harness.Set(ClearingHouse.Keepers.GasCost.NativePrice, 1);
        Depth = depth;
        SetPrices(_ => price);
        _harness.Start();
        Books = new BalanceChecker(ClearingHouse, "usd", _harness.Paths);
    }

    public PerpetualMargin ClearingHouse { get; }

    /// <summary>Conservation check for dollars, which runs after each tick.</summary>
    public BalanceChecker Books { get; }

    /// <summary>Value of each reserve of the venue.</summary>
    public double Depth { get; set; }

    /// <summary>Share of pending orders that the venue fills per tick. A router keeps the remainder queued.</summary>
    public double Filled { get; set; } = 1;

    /// <summary>Sum of each tracked measure over all ticks, on the first path.</summary>
    public Dictionary<Lane, double> Totals { get; } = [];

    public void Set(Lane lane, double value) => _harness.Set(lane, value);

    /// <summary>Returns the net signed size of all participants on one path.</summary>
    public double NetSize(int path) => ClearingHouse.Accounts.TakerSize.Span[path]
        + ClearingHouse.Accounts.UnlistedSize.Span[path] + ClearingHouse.Backstop.Size.Span[path]
        + Enumerable.Range(0, ClearingHouse.Accounts.CohortSize.Rows)
        .Sum(row => ClearingHouse.Accounts.CohortSize.AllRows[row * _harness.Paths + path]);

    /// <summary>Returns the equity of a cohort at the mark price on one path.</summary>
    public double Equity(int row, int path = 0)
    {
        var index = row * _harness.Paths + path;
        return ClearingHouse.Accounts.CohortBalance.AllRows[index] + ClearingHouse.Accounts.CohortSize.AllRows[index]
            * (ClearingHouse.Accounts.OraclePrice.Span[path] - ClearingHouse.Accounts.Funding.Span[path]);
    }

    /// <summary>Runs ticks at the same price on all paths.</summary>
    public MarginRig Step(double price, int ticks = 1) => Step(_ => price, ticks);

    /// <summary>Runs ticks with a separate price for each path.</summary>
    public MarginRig Step(Func<int, double> price, int ticks = 1)
    {
        for (var tick = 0; tick < ticks; tick++)
        {
            SetPrices(price);
            Trade();
            _harness.Step();
            _sales.Enqueue(ClearingHouse.Sales.Order.Span.ToArray());
            _purchases.Enqueue(ClearingHouse.Purchases.Order.Span.ToArray());
            Books.Check();
            Lane[] totalled = [ClearingHouse.Liquidated, ClearingHouse.Accounts.AdlNotional,
                ClearingHouse.MarginCalls.MarginAdded, ClearingHouse.Backstop.Takeovers,
                ClearingHouse.Backstop.Deleveraged];
            foreach (var lane in totalled)
            {
                Totals[lane] = Totals.GetValueOrDefault(lane) + lane.Span[0];
            }
        }

        return this;
    }

    /// <summary>Fills orders and reports the fills after the configured latency.</summary>
    private void Trade()
    {
        var isRouter = ClearingHouse.Sales.Latency.Span[0] > 1.5;
        if (_sales.Count < (isRouter ? 2 : 1))
        {
            return;
        }

        _sales.Dequeue();
        _purchases.Dequeue();
        for (var path = 0; path < _harness.Paths; path++)
        {
            ClearingHouse.Sales.Fill.Span[path] = Filled;
            ClearingHouse.Purchases.Fill.Span[path] = Filled;
        }
    }

    private void SetPrices(Func<int, double> price)
    {
        for (var path = 0; path < _harness.Paths; path++)
        {
            var pathPrice = price(path);
            ClearingHouse.Accounts.OraclePrice.Span[path] = pathPrice;
            ClearingHouse.Sales.Spot.Span[path] = pathPrice;
            ClearingHouse.Purchases.Spot.Span[path] = pathPrice;
            ClearingHouse.Sales.AveragePrice.Span[path] = pathPrice * (1 - _slippage);
            ClearingHouse.Purchases.AveragePrice.Span[path] = pathPrice * (1 + _slippage);
            ClearingHouse.Sales.Reserve.Span[path] = Depth / pathPrice;
            ClearingHouse.Purchases.Reserve.Span[path] = Depth;
        }
    }
}
