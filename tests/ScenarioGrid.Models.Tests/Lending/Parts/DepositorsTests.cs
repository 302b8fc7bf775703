using ScenarioGrid.Models.Lending;
using ScenarioGrid.Models.Lending.Parts;
using static ScenarioGrid.Models.Tests.Lending.LendingCases;

namespace ScenarioGrid.Models.Tests.Lending.Parts;

/// <summary>Tests of deposit turnover, runs and the withdrawal queue.</summary>
public class DepositorsTests
{
    private const double Day = 86_400;

    /// <summary>Default run speed of the holders of a pegged token, per year and unit of loss.</summary>
    private const double RunSpeed = 4380;

    /// <summary>A market with passive borrowers, in which only deposits change.</summary>
    private static readonly CdpLending.Parameters FixedDebt = Unconstrained.With(new
    {
        InitialUtilisation = 0.5, DepositRunSpeed = RunSpeed, LockInLoss = 0,
    });

    [Fact]
    public void Dollars_and_claims_stay_in_balance_while_depositors_run() =>
        Gen.Select(Cases, Gen.Double[0, 100], Gen.Double[0, 20_000], Gen.Double[0, 0.2], Gen.Double[0, 0.99]).Sample(
            (c, turnover, speed, lockInLoss, lockInUtilisation) =>
            {
                var rig = new LendingRig(
                    c.Parameters.With(new
                    {
                        DepositTurnover = turnover, DepositRunSpeed = speed, LockInLoss = lockInLoss,
                        LockInUtilisation = lockInUtilisation,
                    }),
                    count: 41);
                var lending = (CdpLending)rig.Lender;
                for (var tick = 0; tick < 40; tick++)
                {
                    var usd = Usd(lending.Loans);
                    StepWithDisturbances(rig, c, tick);
                    var pool = lending.Loans.LoanPool;
                    var inflow = pool.UsdIn.Span[1] + lending.Depositors.Deposited.Span[1];
                    var outflow = pool.UsdOut.Span[1] + lending.Depositors.Withdrawn.Span[1];
                    Assert.Equal(Usd(lending.Loans) - usd, inflow - outflow, 1e-9 * (usd + inflow));
                    var assets = pool.Cash.Span[1] + lending.Loans.Debt.Span[1] + pool.Uncovered.Span[1];
                    Assert.Equal(assets, pool.Deposits.Span[1] + pool.Reserve.Span[1], 1e-9 * assets);
                    Assert.InRange(pool.QueuedWithdrawals.Span[1], 0, pool.Deposits.Span[1] * (1 + 1e-12));
                    Assert.True(pool.Cash.Span[1] >= 0 && pool.Haircut.Span[1] <= 1 + 1e-9);
                }
            }, iter: 60);

    [Fact]
    public void Cash_does_not_become_negative_when_borrowers_take_all_of_it() =>
        Assert.All(Enumerable.Range(40, 60), percent =>
    {
        var p = new CdpLending.Parameters().With(new
        {
            Policy = BorrowerPolicy.Band, ResponsiveShare = 1, ReleverageHealthFactor = 1.5, RateElasticity = 0,
            InitialUtilisation = percent / 100.0,
        });
        var rig = new LendingRig(p);
        rig.Step(_ => 200);
        Assert.All(rig.Lending.LoanPool.Cash.Span.ToArray(), cash => Assert.InRange(cash, 0, double.PositiveInfinity));
    });

    // Withdrawals are paid at par, so the loss per deposit grows while the total loss stays constant. The outflow is
    // therefore constant, and equals the run speed times the uncovered loss.
    [Fact]
    public void A_known_loss_drains_deposits_at_the_speed_of_the_run()
    {
        const double Loss = 0.01;
        var lending = Run(FixedDebt, hours: 24, (lending, _) => SetLoss(lending, Loss));
        Assert.Equal(RunSpeed * Loss / 365, Value(lending.Depositors.DepositFlight), 0.01 * RunSpeed * Loss / 365);
        Assert.Equal(0, Value(lending.Depositors.WithdrawalQueue));
    }

    // The Terra protocol Anchor lost 16 % of its deposits (14 to 11.77 billion) in the two days before its stablecoin
    // fell by 1.43 %. No parameter is fitted. The speed is the default for a pegged token, and the loss is assumed to
    // grow linearly.
    [Fact]
    public void A_loss_like_that_of_Anchor_causes_a_similar_outflow()
    {
        var lending = Run(FixedDebt, hours: 48, (lending, tick) => SetLoss(lending, 0.0143 * tick / 48));
        Assert.InRange(Value(lending.Depositors.DepositFlight), 0.08, 0.32);
    }

    [Fact]
    public void Withdrawals_are_queued_until_borrowers_repay()
    {
        var highUtilisation =
            FixedDebt.With(new { InitialUtilisation = 0.95, RateElasticity = 100, ExternalRate = 0.04 });
        double queue = 0;
        double rate = 0;
        var lending = Run(highUtilisation, hours: 72, (lending, tick) =>
        {
            SetLoss(lending, tick < 24 ? 0.02 : 0);
            if (tick == 25)
            {
                queue = Value(lending.Depositors.WithdrawalQueue);
                rate = Value(lending.Loans.LoanPool.BorrowRate);
                Assert.Equal(1, Value(lending.Loans.LoanPool.WithdrawalsBlocked));
            }
        });
        Assert.True(queue > 0.1 * highUtilisation.Loans.Borrowers.Debt, $"the queue is {queue}");

        // Aave's curve peaks at 79 %. Borrowers repay at that rate, and the cash goes to the queue.
        Assert.Equal(0.79, rate, 0.01);
        Assert.True(Value(lending.Depositors.WithdrawalQueue) < 0.8 * queue,
            $"the final queue is {Value(lending.Depositors.WithdrawalQueue)}");
    }

    [Fact]
    public void Deposits_equal_withdrawals_in_a_calm_market()
    {
        var p = FixedDebt.With(new { DepositRunSpeed = 0, DepositTurnover = 12 });
        var lending = Run(p, hours: 24 * 30, (_, _) => { });
        Assert.Equal(0, Value(lending.Depositors.DepositFlight), 0.002);
        Assert.True(Value(lending.Depositors.Withdrawn) > 0);
    }

    [Fact]
    public void After_a_run_the_supply_rate_brings_depositors_back()
    {
        var p = FixedDebt.With(new { DepositTurnover = 12 });
        var after = Run(p, hours: 24, (lending, tick) => SetLoss(lending, tick < 24 ? 0.02 : 0));
        var later = Run(p, hours: 24 * 30, (lending, tick) => SetLoss(lending, tick < 24 ? 0.02 : 0));
        Assert.True(Value(after.Depositors.DepositFlight) > 0.2);
        Assert.True(Value(later.Depositors.DepositFlight) < 0.5 * Value(after.Depositors.DepositFlight));
    }

    [Fact]
    public void High_utilisation_causes_a_run_before_any_loss()
    {
        double Flight(double utilisation)
        {
            var p = FixedDebt.With(new { InitialUtilisation = utilisation, LockInLoss = 0.02 });
            return Value(Run(p, hours: 24, (_, _) => { }).Depositors.DepositFlight);
        }

        Assert.Equal(0, Flight(0.85), 1e-12);
        Assert.True(Flight(0.95) > 0.01);
    }

    [Fact]
    public void Depositors_run_on_unrealised_bad_debt_before_any_liquidation()
    {
        var lending = Run(
            FixedDebt, hours: 24, (lending, _) => lending.Loans.Liquidators.Keepers.Inclusion.Span.Clear(), price: 70);
        Assert.Equal(0, Value(lending.Loans.LoanPool.BadDebtRealised));
        Assert.True(Value(lending.Depositors.DepositFlight) > 0.2,
            $"the withdrawn share is {Value(lending.Depositors.DepositFlight)}");
    }

    [Fact]
    public void No_withdrawal_is_paid_while_the_chain_is_down()
    {
        var lending = Run(FixedDebt, hours: 24, (lending, _) =>
        {
            SetLoss(lending, 0.01);
            lending.Loans.Liquidators.Keepers.ChainIsUp.Span.Clear();
        });
        Assert.Equal(0, Value(lending.Depositors.DepositFlight));
        Assert.True(Value(lending.Depositors.WithdrawalQueue) > 0.1 * Value(lending.Loans.LoanPool.Deposits));
    }

    private static double Value(Lane lane) => lane.Span[0];

    /// <summary>Sets the known bad debt as a share of the initial deposits.</summary>
    private static void SetLoss(CdpLending lending, double share) =>
        lending.Loans.LoanPool.Uncovered.Span.Fill(share * 200e6);

    private static CdpLending Run(
        CdpLending.Parameters p, int hours, Action<CdpLending, int> beforeTick, double price = 200)
    {
        var rig = new LendingRig(p, seconds: Day / 24);
        var lending = (CdpLending)rig.Lender;
        for (var hour = 0; hour < hours; hour++)
        {
            beforeTick(lending, hour);
            rig.Step(_ => price);
        }

        return lending;
    }
}
