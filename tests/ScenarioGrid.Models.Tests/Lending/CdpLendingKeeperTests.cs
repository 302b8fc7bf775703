using ScenarioGrid.Models.Lending;
using static ScenarioGrid.Models.Tests.Lending.LendingCases;

namespace ScenarioGrid.Models.Tests.Lending;

public class CdpLendingKeeperTests
{
    private static readonly CdpLending.Parameters InterestFree = Unconstrained.With(new
    {
        RateSlope = 0, RateSlopeHigh = 0, CloseFactor = 0.5, MinInitialHealthFactor = 1.001,
    });

    [Fact]
    public void Unconstrained_keepers_liquidate_every_cohort_as_the_closed_form_predicts() =>
        Gen.Double[0.5, 0.999].Sample(
            priceRatio => AssertMatchesReference(InterestFree, priceRatio, poolQuote: 1e13, gasPrice: 0), iter: 50);

    [Fact]
    public void Constrained_keepers_liquidate_the_lowest_health_first()
    {
        var capitals = Gen.Double[4.0, 8].Select(exponent => Math.Pow(10, exponent));
        var poolQuotes = Gen.Double[5.0, 9].Select(exponent => Math.Pow(10, exponent));
        var cases = Gen.Select(
            Gen.Double[0.5, 0.999], capitals, Gen.Double[1.0, 2000], poolQuotes, Gen.Double[0.0, 400]);
        cases.Sample((priceRatio, capital, blockCapacity, poolQuote, gasPrice) =>
        {
            var parameters = InterestFree.With(new { KeeperCapital = capital, LiquidationsPerBlock = blockCapacity });
            AssertMatchesReference(parameters, priceRatio, poolQuote, gasPrice);
        }, iter: 200);
    }

    [Fact]
    public void Keepers_do_not_liquidate_at_a_loss()
    {
        // Liquidating 25,000 dollars earns at most 1250, but 350k gas at 20,000 gwei and 200 dollars costs 1400.
        var rig = RunOneFall(InterestFree, priceRatio: 0.99, poolQuote: 1e13, gasPrice: 20_000);
        Assert.Equal(0, rig.TotalLiquidated[0]);
        Assert.True(rig.Lending.LateLiquidations.Span[0] > 0);
    }

    private static LendingRig RunOneFall(
        CdpLending.Parameters parameters, double priceRatio, double poolQuote, double gasPrice)
    {
        var rig = new LendingRig(parameters, poolQuote: poolQuote);
        rig.Set(rig.Lending.Liquidators.Keepers.Inclusion, 1);
        rig.Set(rig.Lending.Liquidators.Keepers.Blocks, 1);
        rig.Set(rig.Lending.Liquidators.Keepers.GasCost.GasPrice, gasPrice);
        rig.Set(rig.Lending.Liquidators.Sales.Spot, 200 * priceRatio);
        rig.Step(_ => 200 * priceRatio);
        return rig;
    }

    private static void AssertMatchesReference(
        CdpLending.Parameters parameters, double priceRatio, double poolQuote, double gasPrice)
    {
        var positions = Positions(new LendingRig(parameters).Lending);

        // A liquidation uses 350,000 gas, which is priced in gwei (1e-9) of a token worth 200 dollars.
        var gasCost = gasPrice * 1e-9 * 200 * 350_000;
        var expected = Liquidate(parameters, positions, 200 * priceRatio, poolQuote / 200, poolQuote, gasCost);
        var rig = RunOneFall(parameters, priceRatio, poolQuote, gasPrice);
        var debtRepaid = rig.Lending.Liquidated.Span[1] - rig.Lending.LoanPool.BadDebtRealised.Span[1];
        Assert.Equal(expected.Repaid, debtRepaid, 1e-6 + 1e-9 * expected.Repaid);
        Assert.Equal(expected.BadDebt, rig.Lending.LoanPool.BadDebtRealised.Span[1], 1e-6 + 1e-9 * expected.BadDebt);
        var seized = ((CdpLending)rig.Lender).Treasury.Span[1] + rig.Lending.Liquidators.Sales.Order.Span[1];
        Assert.Equal(expected.Seized, seized, 1e-9 * (1 + expected.Seized));
    }

    /// <summary>
    /// Liquidates one cohort at a time, lowest health first, until a constraint binds. This is the slow reference
    /// implementation.
    /// </summary>
    private static (double Repaid, double Seized, double BadDebt) Liquidate(
    CdpLending.Parameters p, IEnumerable<(double Collateral, double Debt)> positions, double price,
    double baseReserve, double quoteReserve, double gasCost)
{
    const double BonusFactor = 1.05;
    const double ProtocolFee = 0.1;
    const double KeeperMargin = 0.001;
    const double FlashFee = 0.0005;
    const double FeeFactor = 0.997;
        double repaid = 0;
        double seized = 0;
        double badDebt = 0;
        double sold = 0;
        double capital = p.Loans.Liquidators.KeeperCapital;
        double blockCapacity = p.Loans.Liquidators.LiquidationsPerBlock;
        double size = p.Loans.Borrowers.PositionSize;
        foreach (var (collateral, debt) in positions.OrderBy(q => q.Collateral / q.Debt))
        {
            var health = FixedSpreadFormulas.Health(collateral, price, p.LiquidationThreshold, debt);
            if (health >= 1)
            {
                break;
            }

            var closeFactor = FixedSpreadFormulas.CloseFactor(health, p.CloseFactor, 1, 0.95);
            var largest = FixedSpreadFormulas.Largest(collateral, price, debt, closeFactor, BonusFactor, ProtocolFee);
            var keeperShare = (largest.Seized - largest.Fee) / largest.Seized;
            var unitCost = 1 + KeeperMargin + FlashFee + gasCost / (size * largest.Repaid / debt);
            var breakEvenReserve =
                Math.Sqrt(FeeFactor * baseReserve * quoteReserve * BonusFactor * keeperShare / (price * unitCost));
            var byProfit = ((breakEvenReserve - baseReserve) / FeeFactor - sold) / (largest.Seized - largest.Fee);
            var byResources = Math.Min(capital / largest.Repaid, blockCapacity * size / debt);
            var share = Math.Min(1, Math.Max(0, Math.Min(byProfit, byResources)));
            repaid += share * largest.Repaid;
            seized += share * largest.Seized;
            badDebt += share * largest.BadDebt;
            sold += share * (largest.Seized - largest.Fee);
            capital -= share * largest.Repaid;
            blockCapacity -= share * debt / size;
        }

        return (repaid, seized, badDebt);
    }
}
