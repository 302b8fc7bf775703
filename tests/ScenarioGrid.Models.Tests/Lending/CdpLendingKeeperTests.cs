using ScenarioGrid.Models.Lending;
using static ScenarioGrid.Models.Tests.Lending.LendingCases;

namespace ScenarioGrid.Models.Tests.Lending;

public class CdpLendingKeeperTests
{
    private static readonly CdpLending.Parameters Fixed = Unconstrained.With(new
    {
        RateSlope = 0, RateSlopeHigh = 0, CloseFactor = 0.5, MinInitialHealthFactor = 1.001,
    });

    [Fact]
    public void Unconstrained_keepers_liquidate_every_cohort_as_the_closed_form_predicts() =>
        Gen.Double[0.5, 0.999].Sample(fall => AssertMatchesReference(Fixed, fall, pool: 1e13, gas: 0), iter: 50);

    [Fact]
    public void Constrained_keepers_liquidate_the_lowest_health_first()
    {
        var cases = Gen.Select(
            Gen.Double[0.5, 0.999], Gen.Double[4.0, 8], Gen.Double[1.0, 2000], Gen.Double[5.0, 9],
            Gen.Double[0.0, 400]);
        cases.Sample((fall, capital, slots, pool, gas) =>
        {
            var parameters = Fixed.With(new { KeeperCapital = Math.Pow(10, capital), LiquidationsPerBlock = slots });
            AssertMatchesReference(parameters, fall, Math.Pow(10, pool), gas);
        }, iter: 200);
    }

    [Fact]
    public void Keepers_do_not_liquidate_at_a_loss()
    {
        // Liquidating 25,000 dollars earns at most 1250, but 350k gas at 20,000 gwei and 200 dollars costs 1400.
        var rig = RunOneFall(Fixed, 0.99, 1e13, 20_000);
        Assert.Equal(0, rig.TotalLiquidated[0]);
        Assert.True(rig.Lending.LateLiquidations.Span[0] > 0);
    }

    private static LendingRig RunOneFall(CdpLending.Parameters parameters, double fall, double pool, double gas)
    {
        var rig = new LendingRig(parameters, poolQuote: pool);
        rig.Set(rig.Lending.Liquidators.Keepers.Inclusion, 1);
        rig.Set(rig.Lending.Liquidators.Keepers.Blocks, 1);
        rig.Set(rig.Lending.Liquidators.Keepers.GasCost.GasPrice, gas);
        rig.Set(rig.Lending.Liquidators.Sales.Spot, 200 * fall);
        rig.Step(_ => 200 * fall);
        return rig;
    }

    private static void AssertMatchesReference(CdpLending.Parameters parameters, double fall, double pool, double gas)
    {
        var positions = Positions(new LendingRig(parameters).Lending);
        var expected = Liquidate(parameters, positions, 200 * fall, pool / 200, pool, gas * 1e-9 * 200 * 350_000);
        var rig = RunOneFall(parameters, fall, pool, gas);
        var debtRepaid = rig.Lending.Liquidated.Span[1] - rig.Lending.LoanPool.BadDebtRealised.Span[1];
        Assert.Equal(expected.Repaid, debtRepaid, 1e-6 + 1e-9 * expected.Repaid);
        Assert.Equal(expected.BadDebt, rig.Lending.LoanPool.BadDebtRealised.Span[1], 1e-6 + 1e-9 * expected.BadDebt);
        Assert.Equal(expected.Seized, ((CdpLending)rig.Lender).Treasury.Span[1]
            + rig.Lending.Liquidators.Sales.Order.Span[1],
            1e-9 * (1 + expected.Seized));
        Assert.Equal(expected.Late, rig.Lending.LateLiquidations.Span[1],
            1e-6 + 1e-9 * (expected.Late + expected.Repaid));
    }

    /// <summary>
    /// Liquidates one cohort at a time, lowest health first, until a constraint binds. This is the slow reference
    /// implementation.
    /// </summary>
    private static (double Repaid, double Seized, double BadDebt, double Late) Liquidate(
        CdpLending.Parameters p, IEnumerable<(double Collateral, double Debt)> positions, double price, double x,
        double y, double gasCost)
    {
        double repaid = 0;
        double seized = 0;
        double bad = 0;
        double late = 0;
        double sold = 0;
        double capital = p.Loans.Liquidators.KeeperCapital;
        double slots = p.Loans.Liquidators.LiquidationsPerBlock;
        double size = p.Loans.Borrowers.PositionSize;
        foreach (var (collateral, debt) in positions.OrderBy(q => q.Collateral / q.Debt))
        {
            var health = FixedSpreadFormulas.Health(collateral, price, p.LiquidationThreshold, debt);
            if (health >= 1)
            {
                break;
            }

            var closeFactor = FixedSpreadFormulas.CloseFactor(health, p.CloseFactor, 1, 0.95);
            var largest = FixedSpreadFormulas.Largest(collateral, price, debt, closeFactor, 1.05, 0.1);
            var keeperShare = (largest.Seized - largest.Fee) / largest.Seized;
            var unitCost = 1 + 0.001 + 0.0005 + gasCost / (size * largest.Repaid / debt);
            var room = (Math.Sqrt(0.997 * x * y * 1.05 * keeperShare / (price * unitCost)) - x) / 0.997 - sold;
            var share = Math.Min(1, Math.Max(0, Math.Min(room / (largest.Seized - largest.Fee),
                Math.Min(capital / largest.Repaid, slots * size / debt))));
            repaid += share * largest.Repaid;
            seized += share * largest.Seized;
            bad += share * largest.BadDebt;
            late += (1 - share) * largest.Repaid;
            sold += share * (largest.Seized - largest.Fee);
            capital -= share * largest.Repaid;
            slots -= share * debt / size;
        }

        return (repaid, seized, bad, late);
    }
}
