using ScenarioGrid.Models.Portfolios;

namespace ScenarioGrid.Models.Tests.Portfolios;

public class TreasuryTests
{
    private const double Day = 86_400;

    private static readonly Treasury.Parameters LowReserves = new()
    {
        Expenses = new(12e6 / Tick.SecondsPerYear), Ether = new(6e6), OwnTokens = new(100e6),
    };

    /// <summary>Expenses are one million per month, and the ether covers six months.</summary>
    [Fact]
    public void The_treasury_is_solvent_until_its_ether_runs_out()
    {
        var (treasury, harness) = Run(LowReserves);
        harness.Step(190);
        Assert.Equal((0, 0), (Value(treasury.IsInsolvent), treasury.Unpaid.Span[0] > 1 ? 1 : 0));
        harness.Step(40);
        Assert.Equal(1, Value(treasury.IsInsolvent));
        Assert.Equal(7 * 365 / 12.0 * Day, Value(treasury.SurvivalTime), 1.01 * Day);
    }

    [Fact]
    public void Native_tokens_are_sold_to_pay_otherwise_uncovered_expenses()
    {
        var (treasury, harness) = Run(LowReserves);
        harness.Step(365);
        Assert.True(Value(treasury.Unpaid) < 1.1e6, $"{Value(treasury.Unpaid)}");
        Assert.Equal(100e6 - 6e6, Value(treasury.NativeHeld), 1.2e6);
    }

    /// <summary>A year of expenses held in dollars is not affected by a fall in ether.</summary>
    [Fact]
    public void A_runway_in_dollars_outlasts_a_crash()
    {
        double SurvivalDays(double runway)
        {
            var (treasury, harness) = Run(LowReserves with { Ether = new(12e6), Runway = new(runway) });
            var sales = treasury.EtherSales;
            harness.Step(30).Set(sales.Spot, 0.3).Set(sales.AveragePrice, 0.3).Step(330);
            return Value(treasury.SurvivalTime) / Day;
        }

        var withRunway = SurvivalDays(365 * Day);
        var withoutRunway = SurvivalDays(0);
        Assert.True(withRunway >= 360 && withoutRunway < 150, $"{withRunway} and {withoutRunway}");
    }

    [Fact]
    public void Proceeds_wait_for_the_bridge()
    {
        var (treasury, harness) = Run(LowReserves with { SaleShare = new(0.1), SaleTime = new(Day) });
        harness.Set(treasury.Transfers.BridgeTransitTime, 10 * Day).Step(10);
        Assert.Equal(10e6, Value(treasury.Transfers.Travelling), 1);
        Assert.Equal(0, Value(treasury.Cash));

        harness.Step();
        Assert.Equal(10e6, Value(treasury.Cash), 1);
    }

    /// <summary>Of five blocks with 2M each, four follow the first.</summary>
    [Fact]
    public void A_sale_of_one_minute_is_not_spread_over_a_longer_tick()
    {
        var (treasury, harness) = Run(LowReserves with { SaleShare = new(0.1), SaleTime = new(60) });
        harness.Set(treasury.NativeSales.BlockInterval, 12).Set(treasury.NativeSales.RefillTime, 60).Step();
        Assert.Equal(8e6, Value(treasury.NativeSales.Paced), 1.0);
        Assert.Equal(0, Value(treasury.NativeSales.Steady));
    }

    private static double Value(Lane lane) => lane.Span[0];

    private static (Treasury Treasury, Harness Harness) Run(Treasury.Parameters p)
    {
        var treasury = new Treasury(p);
        var harness = new Harness(treasury, seconds: Day);
        foreach (var orders in new[] { treasury.EtherSales, treasury.NativeSales })
        {
            harness.Set(orders.Spot, 1).Set(orders.AveragePrice, 1).Set(orders.Fill, 1).Set(orders.IsUp, 1)
                .Set(orders.Latency, 1).Set(orders.Reserve, 1e12);
        }

        return (treasury, harness.Start());
    }
}
