using ScenarioGrid.Models.Lending;
using ScenarioGrid.Models.Parts.Credit;
using ScenarioGrid.Models.Tests.Kernel;
using ScenarioGrid.Models.Tests.Lending;
using static ScenarioGrid.Models.Tests.Lending.LendingCases;

namespace ScenarioGrid.Models.Tests.Parts.Credit;

/// <summary>Depositors who leave, run, wait and come back.</summary>
public class DepositorsTests
{
    private const double Day = 86_400;

    /// <summary>What holders of a pegged token do by default, per year and unit of loss.</summary>
    private const double RunSpeed = 4380;

    /// <summary>Borrowers who stay: deposits alone move.</summary>
    private static readonly CdpLending.Parameters Still = Deep.With(new
    {
        UtilisationStart = 0.5, DepositRunSpeed = RunSpeed, LockInLoss = 0,
    });

    [Fact]
    public void Dollars_and_claims_stay_in_balance_while_depositors_run() =>
        Gen.Select(Cases, Gen.Double[0, 100], Gen.Double[0, 20_000], Gen.Double[0, 0.2], Gen.Double[0, 0.99]).Sample(
            (c, turnover, speed, fear, from) =>
            {
                var rig = new LendingRig(
                    c.Parameters.With(new
                    {
                        DepositTurnover = turnover, DepositRunSpeed = speed, LockInLoss = fear,
                        LockInUtilisation = from,
                    }),
                    count: 41);
                var lending = (CdpLending)rig.Lender;
                for (var tick = 0; tick < 40; tick++)
                {
                    var usd = Usd(lending.Loans);
                    Disturb(rig, c, tick);
                    var entered = lending.Loans.LoanPool.UsdIn.Span[1] + lending.Depositors.Joined.Span[1];
                    var left = lending.Loans.LoanPool.UsdOut.Span[1] + lending.Depositors.Withdrawn.Span[1];
                    Assert.Equal(Usd(lending.Loans) - usd, entered - left, 1e-9 * (usd + entered));
                    var assets = lending.Loans.LoanPool.Cash.Span[1] + lending.Loans.Debt.Span[1]
                        + lending.Loans.LoanPool.Uncovered.Span[1];
                    Assert.Equal(assets, lending.Loans.LoanPool.Deposits.Span[1]
                        + lending.Loans.LoanPool.Reserve.Span[1], 1e-9 * assets);
                    Assert.InRange(lending.Loans.LoanPool.Waiting.Span[1], 0, lending.Loans.LoanPool.Deposits.Span[1]
                        * (1 + 1e-12));
                    Assert.True(lending.Loans.LoanPool.Cash.Span[1] >= 0 && lending.Loans.LoanPool.Haircut.Span[1] <= 1
                        + 1e-9);
                }
            }, iter: 60);

    [Fact]
    public void Borrowers_who_take_all_cash_leave_none() => Assert.All(Enumerable.Range(40, 60), percent =>
    {
        var p = new CdpLending.Parameters().With(new
        {
            Policy = BorrowerPolicy.Band, Attentive = 1, BoostHealth = 1.5, RateElasticity = 0,
            UtilisationStart = percent / 100.0,
        });
        var rig = new LendingRig(p);
        rig.Step(_ => 200);
        Assert.All(rig.Lending.LoanPool.Cash.Span.ToArray(), cash => Assert.InRange(cash, 0, double.PositiveInfinity));
    });

    // Those who leave are paid at par, so the loss per deposit grows while its sum, and with it the run, stays:
    // dS/dt = -speed uncovered.
    [Fact]
    public void A_known_loss_drains_deposits_at_the_speed_of_the_run()
    {
        const double Loss = 0.01;
        var lending = Run(Still, 24, (lending, _) => Lose(lending, Loss));
        Assert.Equal(RunSpeed * Loss / 365, Value(lending.Depositors.DepositFlight), 0.01 * RunSpeed * Loss / 365);
        Assert.Equal(0, Value(lending.Depositors.WithdrawalQueue));
    }

    // Anchor lost 16 % of its deposits in two days (14 to 11.77 billion), to the day on which its coin stood at 0.9857.
    // Nothing is fitted: the speed is that of holders of a pegged token; that the loss grew evenly is an assumption.
    [Fact]
    public void A_loss_like_that_of_anchor_drives_out_as_many_depositors()
    {
        var lending = Run(Still, 48, (lending, tick) => Lose(lending, 0.0143 * tick / 48));
        Assert.InRange(Value(lending.Depositors.DepositFlight), 0.08, 0.32);
    }

    [Fact]
    public void What_cannot_be_paid_waits_until_borrowers_repay()
    {
        var tight = Still.With(new { UtilisationStart = 0.95, RateElasticity = 100, RateElsewhere = 0.04 });
        double queue = 0, rate = 0;
        var lending = Run(tight, 72, (lending, tick) =>
        {
            Lose(lending, tick < 24 ? 0.02 : 0);
            if (tick == 25)
            {
                (queue, rate) = (Value(lending.Depositors.WithdrawalQueue), Value(lending.Loans.LoanPool.BorrowRate));
                Assert.Equal(1, Value(lending.Loans.LoanPool.WithdrawalsBlocked));
            }
        });
        Assert.True(queue > 0.1 * tight.Loans.Borrowers.Debt, $"{queue} wait");

        // Aave's curve ends at 79 %, and the dear money is paid back to those who wait.
        Assert.Equal(0.79, rate, 0.01);
        Assert.True(Value(lending.Depositors.WithdrawalQueue) < 0.8 * queue,
            $"{Value(lending.Depositors.WithdrawalQueue)} wait in the end");
    }

    [Fact]
    public void In_a_calm_market_as_many_depositors_come_as_leave()
    {
        var lending = Run(Still.With(new { DepositRunSpeed = 0, DepositTurnover = 12 }), 24 * 30, (_, _) => { });
        Assert.Equal(0, Value(lending.Depositors.DepositFlight), 0.002);
        Assert.True(Value(lending.Depositors.Withdrawn) > 0);
    }

    [Fact]
    public void After_a_run_the_supply_rate_brings_depositors_back()
    {
        var p = Still.With(new { DepositTurnover = 12 });
        var after = Run(p, 24, (lending, tick) => Lose(lending, tick < 24 ? 0.02 : 0));
        var later = Run(p, 24 * 30, (lending, tick) => Lose(lending, tick < 24 ? 0.02 : 0));
        Assert.True(Value(after.Depositors.DepositFlight) > 0.2);
        Assert.True(Value(later.Depositors.DepositFlight) < 0.5 * Value(after.Depositors.DepositFlight));
    }

    [Fact]
    public void Money_that_may_be_locked_in_makes_depositors_run_before_any_loss()
    {
        double Flight(double utilisation) => Value(Run(
            Still.With(new { UtilisationStart = utilisation, LockInLoss = 0.02 }), 24, (_, _) => { })
            .Depositors.DepositFlight);
        Assert.Equal(0, Flight(0.85), 1e-12);
        Assert.True(Flight(0.95) > 0.01);
    }

    [Fact]
    public void Depositors_run_from_loans_under_water_before_a_keeper_has_touched_them()
    {
        var lending = Run(Still, 24, (lending, _) => lending.Loans.Liquidators.Keepers.Inclusion.Span.Clear(),
            price: 70);
        Assert.Equal(0, Value(lending.Loans.LoanPool.BadDebtRealised));
        Assert.True(Value(lending.Depositors.DepositFlight) > 0.2,
            $"{Value(lending.Depositors.DepositFlight)} is gone");
    }

    [Fact]
    public void Nobody_is_paid_while_the_chain_is_down()
    {
        var lending = Run(Still, 24, (lending, _) =>
        {
            Lose(lending, 0.01);
            lending.Loans.Liquidators.Keepers.ChainIsUp.Span.Clear();
        });
        Assert.Equal(0, Value(lending.Depositors.DepositFlight));
        Assert.True(Value(lending.Depositors.WithdrawalQueue) > 0.1 * Value(lending.Loans.LoanPool.Deposits));
    }

    private static double Value(Lane lane) => lane.Span[0];

    /// <summary>Bad debt over the deposits of the start, known at once.</summary>
    private static void Lose(CdpLending lending, double share)
        => lending.Loans.LoanPool.Uncovered.Span.Fill(share * 200e6);

    private static CdpLending Run(
        CdpLending.Parameters p, int hours, Action<CdpLending, int> before, double price = 200)
    {
        var rig = new LendingRig(p, seconds: Day / 24);
        var lending = (CdpLending)rig.Lender;
        for (var hour = 0; hour < hours; hour++)
        {
            before(lending, hour);
            rig.Step(_ => price);
        }

        return lending;
    }
}
