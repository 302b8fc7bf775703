using ScenarioGrid.Kernel.Margin;
using ScenarioGrid.Models.Margin;

namespace ScenarioGrid.Models.Tests.Margin.Parts;

public class PoolPositionsTests
{
    private const double Hour = 3600;

    [Fact]
    public void The_pool_agrees_with_an_account_by_account_reference()
    {
        for (var seed = 1; seed <= 20; seed++)
        {
            var random = new Random(seed);
            var book = RandomPerpetualBook.Create(random, positions: 60);
            var (exchange, harness) = Start(book, pool: 100e6);
            var accounts = book.Accounts.Select(Position.From).ToList();
            var pool = 100e6;
            var initialEquity = pool - accounts.Sum(a => a.GetEquity(100) - a.Collateral);
            var price = 100.0;
            for (var tick = 0; tick < 40; tick++)
            {
                price *= 1 + 0.1 * (random.NextDouble() - 0.5);
                var closed = accounts.FindAll(a => a.GetEquity(price) < 0.04 * a.GetValue(price));
                pool += closed.Sum(a => a.Collateral - Math.Max(a.GetEquity(price) - 0.0006 * a.GetValue(price), 0));
                double Fee(Position a) => a.GetValue(price) * 0.15 / 8760;
                pool += accounts.Except(closed).Sum(Fee);
                accounts = [.. accounts.Except(closed).Select(a => a with { Collateral = a.Collateral - Fee(a) })];
                var equity = pool - accounts.Sum(a => Math.Max(a.GetEquity(price), 0) - a.Collateral);

                harness.Set(exchange.OraclePrice, price).Step();

                Assert.Equal(closed.Sum(a => a.GetValue(price)), exchange.PoolPositions.Liquidated.Span[0], 1e-3);
                Assert.Equal(pool, exchange.Pool.Span[0], 1e-3);
                Assert.Equal(1 - equity / initialEquity, exchange.ProviderLoss.Span[0], 1e-9);
            }
        }
    }

    [Fact]
    public void Positions_below_the_maintenance_margin_are_liquidatable_at_the_start()
    {
        var (exchange, _) = Start(RandomPerpetualBook.Of((10, 107, 100), (-20, 100, 100)), pool: 1e6);

        Assert.Equal(1000, exchange.PoolPositions.LiquidatableAtStart.Span[0]);
    }

    [Fact]
    public void Profits_that_exceed_the_pool_count_as_unpaid_at_the_end()
    {
        var (exchange, harness) = Start(RandomPerpetualBook.Of((1e4, 100, 1e5)), pool: 1e6, ticks: 1);

        harness.Set(exchange.OraclePrice, 250).Step();

        var fee = 2.5e6 * 0.15 / 8760;
        Assert.Equal(0.5e6 - fee, exchange.Unpaid.Span[0], 1e-3);
        Assert.Equal(1, exchange.ProviderLoss.Span[0]);
    }

    private static (PoolPerpetuals Exchange, Harness Harness) Start(MarginBook book, double pool, int ticks = 1000)
    {
        var exchange = new PoolPerpetuals(
            new() { Positions = book, Pool = new(pool), Volume = new(0), MaintenanceMargin = new(0.04) });
        var harness = new Harness(exchange, seconds: Hour, count: ticks);
        return (exchange, harness.Set(exchange.OraclePrice, 100).Start());
    }

    private sealed record Position(double Size, double EntryPrice, double Collateral)
    {
        public static Position From(MarginAccount account)
        {
            var (_, size, entryPrice) = account.Positions[0];
            return new Position(size, entryPrice, account.Equity - size * (100 - entryPrice));
        }

        public double GetValue(double price) => Math.Abs(Size) * price;

        public double GetEquity(double price) => Collateral + Size * (price - EntryPrice);
    }
}
