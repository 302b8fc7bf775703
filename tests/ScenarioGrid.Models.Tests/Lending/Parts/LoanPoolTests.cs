using ScenarioGrid.Kernel.Positions;
using ScenarioGrid.Models.Lending;
using ScenarioGrid.Models.Lending.Parts;
using static ScenarioGrid.Models.Tests.Lending.LendingCases;

namespace ScenarioGrid.Models.Tests.Lending.Parts;

public class LoanPoolTests
{
    /// <summary>An interest rate of 0.1 % per second.</summary>
    private static readonly RateCurve FlatRate = RateCurve.Flat(Tick.SecondsPerYear / 1000);

    private static readonly LoanRules Rules =
        new(Threshold: 0.8, LoanToValue: 0.75, PenaltyPerDebt: 0.05, FlatRate);

    [Fact]
    public void Losses_fall_on_reserve_and_fund_before_depositors()
    {
        LendingRig uninsured = new(Unconstrained, count: 3);
        LendingRig insured = new(Unconstrained.With(new { InitialInsuranceFund = 1e6 }), count: 3);
        for (var tick = 0; tick < 3; tick++)
        {
            uninsured.Step(_ => 100);
            insured.Step(_ => 100);
        }

        Assert.Equal(uninsured.Lending.LoanPool.Waterfall.BadDebt.Span[0],
            insured.Lending.LoanPool.Waterfall.BadDebt.Span[0], 1.0);
        var saved = (uninsured.Lending.LoanPool.Haircut.Span[0] - insured.Lending.LoanPool.Haircut.Span[0])
            * insured.Lending.LoanPool.Deposits.Span[0];
        Assert.Equal(1e6, saved, 10.0);
    }

    [Fact]
    public void Losses_fall_on_fund_stake_and_minted_tokens_before_depositors()
    {
        var uninsured = Crash(Unconstrained);
        var backed = Crash(Unconstrained.With(new
        {
            InitialInsuranceFund = 1e6, SafetyStake = 10e6, SafetyShare = 0.3, MintCapacity = 4e6, TokenBeta = 1,
            MintImpact = 0.1,
        }));

        // At half the price, the stake raises 0.3 * 10M * 0.5 * 0.9 and minting raises 4M * 0.5 * 0.9.
        Assert.Equal(1e6 + 1.35e6, backed.LoanPool.Waterfall.InsuranceDraw.Span[0], 20_000.0);
        Assert.Equal(1.8e6, backed.LoanPool.Minted.Span[0], 20_000.0);
        Assert.Equal(4.15e6, uninsured.LoanPool.Uncovered.Span[0] - backed.LoanPool.Uncovered.Span[0], 40_000.0);
        Assert.Equal(0, backed.LoanPool.Backstop.Span[0], 1.0);

        static Loans Crash(CdpLending.Parameters p)
        {
            var rig = new LendingRig(p, poolQuote: 1e12, count: 9);
            for (var tick = 0; tick < 9; tick++)
            {
                rig.Step(_ => 100);
            }

            return rig.Lending;
        }
    }

    [Fact]
    public void Withdrawals_are_blocked_when_everything_is_lent()
    {
        LendingRig full = new(Unconstrained.With(new { InitialUtilisation = 1 }));
        LendingRig half = new(Unconstrained);
        full.Step(_ => 200);
        half.Step(_ => 200);
        Assert.Equal((1.0, 0.0), (full.Lending.LoanPool.WithdrawalsBlocked.Span[0],
            half.Lending.LoanPool.WithdrawalsBlocked.Span[0]));
    }

    [Fact]
    public void Debt_at_a_fixed_rate_grows_exponentially_over_a_year()
    {
        var rig = new LendingRig(
            Unconstrained with { RateBase = new(0.05), RateSlope = new(0), RateSlopeHigh = new(0) }, seconds: 86_400);
        for (var day = 0; day < 365; day++)
        {
            rig.Step(_ => 400);
        }

        // Over a day, the cubic binomial approximation differs from the exponential by less than 1e-9.
        double initialDebt = Unconstrained.Loans.Borrowers.Debt;
        Assert.Equal(Math.Exp(0.05) * initialDebt, rig.Lending.Debt.Span[0], 1e-8 * initialDebt);

        // The reserve keeps 10 % of the interest.
        var reserve = rig.Lending.LoanPool.Reserve.Span[0];
        Assert.Equal(0.1 * (Math.Exp(0.05) - 1) * initialDebt, reserve, 1e-8 * initialDebt);
    }

    /// <summary>
    /// The pool lends 700 of 1000. A protocol that mints its token owes holders only the amount lent.
    /// </summary>
    [Theory]
    [InlineData(false, 1000)]
    [InlineData(true, 700)]
    public void Depositors_are_owed_cash_plus_debt_but_stablecoin_holders_only_the_debt(bool mints, double deposits)
    {
        var pool = Start(Rules with { MintsBorrowedToken = mints });
        Assert.Equal(300, pool.Cash.Span[0], 1e-12);
        Assert.Equal(deposits, pool.Deposits.Span[0], 1e-12);
    }

    /// <summary>The interest on 700 is 0.7. With a separate supply curve, depositors earn 0.05 % on 1000.</summary>
    [Theory]
    [InlineData(false, 0.525, 0.175)]
    [InlineData(true, 0.5, 0.2)]
    public void All_interest_goes_to_depositors_and_the_reserve(
        bool hasCurve, double deposits, double reserve)
    {
        var pool = Start(Rules with
        {
            ReserveFactor = 0.25, Supply = hasCurve ? RateCurve.Flat(Tick.SecondsPerYear / 2000) : null,
        });
        Assert.Equal(0.001, pool.Accrue(debt: 700, seconds: 1, i: 0)[0], 1e-15);
        Assert.Equal(deposits, pool.Deposits.Span[0] - 1000, 1e-9);
        Assert.Equal(reserve, pool.Reserve.Span[0], 1e-12);
    }

    /// <summary>
    /// The fund pays 100. The stake of 50 and the minted 30 sell at 0.9 and bring in new cash. This leaves 828
    /// uncovered.
    /// </summary>
    [Fact]
    public void A_loss_beyond_the_available_funds_stays_uncovered()
    {
        var pool = Start(Rules);
        pool.AllocateLoss(loss: 1000, debtUnitPrice: 1, priceRatio: 1, i: 0);
        pool.PublishCover(debtUnitPrice: 1, priceRatio: 1, i: 0);
        Assert.Equal(145, pool.Waterfall.InsuranceDraw.Span[0]);
        Assert.Equal(27, pool.Minted.Span[0]);
        Assert.Equal(828, pool.Uncovered.Span[0]);
        Assert.Equal(300 + 145 + 27, pool.Cash.Span[0], 1e-12);
        Assert.Equal(72, pool.UsdIn.Span[0], 1e-12);
        Assert.Equal(0.828, pool.Haircut.Span[0], 1e-12);
        Assert.Equal((0, 0, 0), (pool.IsCovered.Span[0], pool.Insurance.Span[0], pool.Backstop.Span[0]));
    }

    private static LoanPool Start(LoanRules rules)
    {
        var pool = new LoanPool(
            new()
            {
                InitialInsuranceFund = new(100), InitialUtilisation = new(0.7),
                SafetyStake = new(50), SafetyShare = new(1), MintCapacity = new(30), MintImpact = new(0.1),
            },
            rules, initialDebt: 700);
        pool.CreateHarness();
        pool.Start(0);
        return pool;
    }
}
