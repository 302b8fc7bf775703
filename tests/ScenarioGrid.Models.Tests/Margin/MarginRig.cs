using ScenarioGrid.Models.Margin;
using ScenarioGrid.Models.Margin.Parts;

namespace ScenarioGrid.Models.Tests.Margin;

/// <summary>
/// Test rig that connects a clearing house to venues with scripted prices. Orders fill at the next tick's price, less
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
    private int _ticks;

    public MarginRig(
        PerpetualMargin.Parameters parameters, double price = 100, double depth = 1e12, double slippage = 0,
        int paths = 8, double seconds = 60, int count = 1_000_000)
    {
        _slippage = slippage;
        Component exchange = parameters.Positions?.Pricing is null
            ? new PerpetualMargin(parameters)
            : new MultiMarketPerpetualMargin(parameters);
        ClearingHouse =
            (exchange as PerpetualMargin)?.ClearingHouse ?? ((MultiMarketPerpetualMargin)exchange).ClearingHouse;
        _harness = new Harness(exchange, paths, seconds, count);
        foreach (var market in Markets)
        {
            _harness.Set(market.PriceCheck.OracleIsValid, 1);
            _harness.Set(market.Sales.IsUp, 1).Set(market.Purchases.IsUp, 1).Set(market.Sales.Latency, 1);
        }

        _harness.Set(ClearingHouse.Keepers.ChainIsUp, 1).Set(ClearingHouse.Keepers.Inclusion, 1)
            .Set(ClearingHouse.Keepers.Blocks, 1);
        _harness.Set(ClearingHouse.Keepers.GasCost.NativePrice, 1);
        Depth = depth;
        Array.ForEach(Markets, market => SetPrices(market, _ => price));
        _harness.Start();
        var kind = BuiltInComponents.Catalog.Components["perpetual-margin"].WithData([parameters.Positions]);
        Books = new BalanceChecker(exchange, "usd", _harness.Paths, kind);
    }

    public ClearingHouse ClearingHouse { get; }

    public PerpetualMarket[] Markets => ClearingHouse.Accounts.Markets;

    /// <summary>The first market.</summary>
    public PerpetualMarket Market => Markets[0];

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
    public double NetSize(int path, int factor = 0)
    {
        var accounts = ClearingHouse.Accounts;
        var legs = accounts.GetLegs(factor, isLong: true).Concat(accounts.GetLegs(factor, isLong: false));
        var traders = legs.Sum(leg => accounts.CohortSize.AllRows[leg * _harness.Paths + path]);
        var others = Markets[factor].TakerSize.Span[path] + Markets[factor].UnlistedSize.Span[path];
        return traders + others + ClearingHouse.Backstop.Size.AllRows[factor * _harness.Paths + path];
    }

    /// <summary>Returns the equity of a cohort at the mark price on one path.</summary>
    public double Equity(int row, int path = 0)
    {
        var index = row * _harness.Paths + path;
        return ClearingHouse.Accounts.CohortBalance.AllRows[index] + ClearingHouse.Accounts.CohortSize.AllRows[index]
            * (Market.OraclePrice.Span[path] - Market.Funding.Span[path]);
    }

    /// <summary>Returns the equity of every row at the latest mark prices, on the first path.</summary>
    public IEnumerable<double> ListEquities()
    {
        var accounts = ClearingHouse.Accounts;
        accounts.ReadPrices(0);
        return accounts.Rows.Select((_, row) => accounts.Evaluate(row, accounts.MarkPrices, 0).Equity[0]);
    }

    /// <summary>Runs ticks at the same price on all paths.</summary>
    public MarginRig Step(double price, int ticks = 1) => Step(_ => price, ticks);

    /// <summary>Runs ticks with a separate price for each path.</summary>
    public MarginRig Step(Func<int, double> price, int ticks = 1)
    {
        for (var tick = 0; tick < ticks; tick++)
        {
            SetPrices(Market, price);
            Advance();
        }

        return this;
    }

    /// <summary>Runs one tick with a price for each factor.</summary>
    public MarginRig Step(double[] prices)
    {
        foreach (var (market, price) in Markets.Zip(prices))
        {
            SetPrices(market, _ => price);
        }

        Advance();
        return this;
    }

    private void Advance()
    {
        // A venue reports the first fills after one tick, and a router after two.
        foreach (var market in Markets.Where(market => _ticks >= market.Sales.Latency.Span[0]))
        {
            _harness.Set(market.Sales.Fill, Filled).Set(market.Purchases.Fill, Filled);
        }

        _harness.Step();
        _ticks++;
        Books.Check();
        Lane[] totalled =
        [
            ClearingHouse.Liquidations.Liquidated, ClearingHouse.LossAllocation.AdlNotional,
            ClearingHouse.MarginCalls.MarginAdded, ClearingHouse.Backstop.Takeovers, ClearingHouse.Backstop.Deleveraged,
        ];
        foreach (var lane in totalled)
        {
            Totals[lane] = Totals.GetValueOrDefault(lane) + lane.Span[0];
        }
    }

    private void SetPrices(PerpetualMarket market, Func<int, double> price)
    {
        for (var path = 0; path < _harness.Paths; path++)
        {
            var pathPrice = price(path);
            market.OraclePrice.Span[path] = pathPrice;
            market.Sales.Spot.Span[path] = pathPrice;
            market.Purchases.Spot.Span[path] = pathPrice;
            market.Sales.AveragePrice.Span[path] = pathPrice * (1 - _slippage);
            market.Purchases.AveragePrice.Span[path] = pathPrice * (1 + _slippage);
            market.Sales.Reserve.Span[path] = Depth / pathPrice;
            market.Purchases.Reserve.Span[path] = Depth;
        }
    }
}
