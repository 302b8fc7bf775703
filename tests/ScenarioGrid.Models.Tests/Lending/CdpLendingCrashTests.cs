using ScenarioGrid.Models.Lending;
using ScenarioGrid.Models.Lending.Parts;

namespace ScenarioGrid.Models.Tests.Lending;

/// <summary>
/// Tests on a fall of 57 % in 49 hours, as on 12 March 2020, with the same random numbers for every configuration.
/// </summary>
public class CdpLendingCrashTests
{
    private const int Paths = 16;
    private const int Ticks = 49 * 12; // 49 hours of five-minute ticks.
    private const double InitialPrice = 200;

    private static readonly double[][] PricePaths = CreatePricePaths();

    [Fact]
    public void Bad_debt_rises_with_the_threshold() => AssertBadDebtRises(
        Run(new() { LiquidationThreshold = new(0.75) }),
        Run(new() { LiquidationThreshold = new(0.83) }),
        Run(new() { LiquidationThreshold = new(0.90) }));

    [Fact]
    public void Bad_debt_rises_with_oracle_lag() => AssertBadDebtRises(
        Run(new(), lagTicks: 0), Run(new(), lagTicks: 3), Run(new(), lagTicks: 12));

    [Fact]
    public void Bad_debt_rises_with_gas() => AssertBadDebtRises(
        Run(SmallPositions, gasPrice: 20), Run(SmallPositions, gasPrice: 200), Run(SmallPositions, gasPrice: 2000));

    [Fact]
    public void Bad_debt_rises_as_the_pool_gets_shallower() => AssertBadDebtRises(
        Run(new(), poolQuote: 100e6), Run(new(), poolQuote: 20e6), Run(new(), poolQuote: 5e6));

    [Fact]
    public void Bad_debt_rises_when_keepers_are_slower_or_have_less_capital()
    {
        AssertBadDebtRises(Run(new CdpLending.Parameters().With(new { KeeperLatency = 0 })),
            Run(new CdpLending.Parameters().With(new { KeeperLatency = 7200 })));
        AssertBadDebtRises(Run(new()), Run(new CdpLending.Parameters().With(new { KeeperCapital = 50e3 })));
    }

    [Fact]
    public void Responsive_borrowers_are_liquidated_less()
    {
        var passive = Run(new CdpLending.Parameters().With(new { Policy = BorrowerPolicy.Passive }));
        foreach (var policy in new[] { BorrowerPolicy.TopUp, BorrowerPolicy.Repay, BorrowerPolicy.Band })
        {
            var changes = new { Policy = policy, ResponsiveShare = 0.8, ReactionDelay = 300 };
            var active = Run(new CdpLending.Parameters().With(changes));
            Assert.True(active.TotalLiquidated.Sum() < passive.TotalLiquidated.Sum(), $"{policy}");
            Assert.True(active.BonusPaid < passive.BonusPaid, $"{policy}");
            Assert.True(active.Defended > passive.Defended, $"{policy}");
        }
    }

    [Fact]
    public void Keepers_make_a_profit_in_a_deep_pool_but_never_more_than_the_bonus()
    {
        var run = Run(new(), poolQuote: 100e6);
        Assert.InRange(run.KeeperProfit, 0.2 * run.BonusPaid, run.BonusPaid);
    }

    private static CdpLending.Parameters SmallPositions =>
        new CdpLending.Parameters().With(new { PositionSize = 2000 });

    private static LendingRig Run(
        CdpLending.Parameters parameters, int lagTicks = 1, double gasPrice = 20, double poolQuote = 20e6)
    {
        var rig = new LendingRig(parameters, InitialPrice, poolQuote, Paths, count: Ticks, lagTicks: lagTicks,
            gasPrice: gasPrice);
        for (var tick = 0; tick < Ticks; tick++)
        {
            var now = tick;
            rig.Step(path => PricePaths[path][now]);
        }

        return rig;
    }

    private static void AssertBadDebtRises(params LendingRig[] runs)
    {
        var means = runs.Select(r => r.Lending.LoanPool.Waterfall.BadDebt.Span.ToArray().Average()).ToArray();
        for (var i = 1; i < means.Length; i++)
        {
            var text = string.Join(", ", means.Select(m => m.ToString("N0")));
            Assert.True(means[i] > means[i - 1] * 1.01, $"mean bad debt {text}");
        }
    }

    /// <summary>
    /// Creates paths with falls of a third and a quarter, each within two hours, a downward drift at other times, and
    /// 150 % volatility.
    /// </summary>
    private static double[][] CreatePricePaths()
    {
        var markets = new double[Paths][];
        for (var path = 0; path < Paths; path++)
        {
            var random = new Random(path);
            var noise = 0.0;
            var logTrend = 0.0;
            markets[path] = new double[Ticks];
            for (var tick = 0; tick < Ticks; tick++)
            {
                var hour = tick / 12;

                // The log falls are ln(2/3) = -0.405 and ln(3/4) = -0.288, each over 24 ticks, and -0.151 over the
                // other 540.
                logTrend += hour switch { 24 or 25 => -0.405 / 24, 40 or 41 => -0.288 / 24, _ => -0.151 / 540 };
                var radius = Math.Sqrt(-2 * Math.Log(1 - random.NextDouble()));
                var angle = 2 * Math.PI * random.NextDouble();

                // The Box-Muller transform gives a normal draw, which is scaled to 300 s at a volatility of 150 %.
                noise += 1.5 * Math.Sqrt(300 / 31_536_000.0) * radius * Math.Cos(angle);
                noise *= 0.995;
                markets[path][tick] = InitialPrice * Math.Exp(logTrend + noise);
            }
        }

        return markets;
    }
}
