namespace ScenarioGrid.Models.Parts.Credit;

/// <summary>Depositors of a pool that lends their money: who leaves, runs, waits and comes back.</summary>
/// <remarks>
/// <para>Per path, at the start of a tick of D years: S deposits, Q withdrawals that wait, U utilisation, r rate of
/// depositors, S0 and r0 at the start, I reserve, insurance, backstop and cover, P market price:</para>
/// <code>
/// loss    = (uncovered bad debt + max(0, what open loans owe above their collateral at P - I)) / S
/// fear    = loss + lockInLoss max(0, U - lockInUtilisation) / (1 - lockInUtilisation)
/// left    = (S - Q) (1 - exp(-(depositTurnover + depositRunSpeed fear) D))
/// joined  = depositTurnover D S0 max(0, r - loss) / r0          who comes now bears the loss too
/// paid    = min(Q + left, cash + joined, S - uncovered)         nothing while the chain is down
/// S'      = S + joined - paid,   Q' = Q + left - paid,   cash' = cash + joined - paid
/// </code>
/// <para>Who is paid gets par, so that the loss falls on those who stay: that is what makes them run. Cash that leaves
/// raises utilisation and with it the rates: borrowers repay, and depositors come back. Where r0 is 0, depositors
/// come at the turnover as long as there is no loss. Nobody takes a request back.</para>
/// <para>Source: D. W. Diamond and P. H. Dybvig, "Bank runs, deposit insurance, and liquidity", Journal of Political
/// Economy 91 (1983), in flow form; own derivation.</para>
/// </remarks>
public sealed class Depositors(Depositors.Parameters p) : Part
{
    private readonly bool _exist = p.DepositTurnover + p.DepositRunSpeed > 0;

    public sealed record Parameters : PartParameters
    {
        /// <summary>Share of the deposits that leaves in a calm year, while as much comes in; 0 where nobody leaves or
        /// comes for ordinary reasons.</summary>
        [Bounds(0, 1000)] public Quantity<PerYear> DepositTurnover { get; init; } = new(0);

        /// <summary>Share of the deposits that flees per year and unit of loss that depositors see; 0 where nobody
        /// runs. Holders of a pegged token do at 4380 (12 a day), which is near the run on Anchor in May
        /// 2022.</summary>
        [Bounds(0, 1e6)] public Quantity<PerYear> DepositRunSpeed { get; init; } = new(0);

        /// <summary>Loss that depositors see in money that is all lent out (own assumption).</summary>
        [Bounds(0, 1)] public Quantity<Fraction> LockInLoss { get; init; } = new(0.02);

        /// <summary>Utilisation from which on they begin to see it (own assumption).</summary>
        [Bounds(0, 0.99)] public Quantity<Fraction> LockInUtilisation { get; init; } = new(0.9);
    }

    /// <summary>Deposits made this tick.</summary>
    [Enters("usd")] public Lane<Usd> Joined { get; } = Lane.State<Usd>();

    /// <summary>Deposits paid back this tick.</summary>
    [Leaves("usd")] public Lane<Usd> Withdrawn { get; } = Lane.State<Usd>();

    /// <summary>Deposits asked back that wait for cash.</summary>
    [Bounds(0)] public Lane<Usd> WithdrawalQueue { get; } = Lane.Output<Usd>(0, Over.Max);

    /// <summary>Share of the deposits of the start that is gone.</summary>
    [Bounds(0, 1)] public Lane<Fraction> DepositFlight { get; } = Lane.Output<Fraction>(0, Over.Max);

    public void Start(Loans loans, int i) =>
        loans.LoanPool.SupplyRate[i] = _exist ? loans.LoanPool.SupplyRateStart : 0;

    /// <summary>Deposits are made and paid back. Held is the loss on what the protocol holds besides
    /// positions.</summary>
    public void Move(in Tick tick, Loans loans, Vec held, int i)
    {
        if (!_exist)
        {
            return;
        }

        var pool = loans.LoanPool;
        Vec deposits = pool.Deposits[i], from = p.LockInUtilisation, rateStart = pool.SupplyRateStart;
        var open = loans.Missing(loans.MarketPrice(i) / loans.Worth(i), i) + held;
        var insured = (pool.Insurance[i] + pool.Backstop[i] + pool.Cover.CoverLeft[i]) / loans.Worth(i);
        var lost = Vec.Max(pool.Uncovered[i] - pool.Cover.CoverPaid[i] / loans.Worth(i), 0)
            + Vec.Max(open - insured, 0);
        var loss = Vec.Where(lost > 0, Vec.Min(lost / deposits, 1));
        var lockedIn = Vec.Max(pool.Utilisation[i] - from, 0) / (1 - from);
        var speed = p.DepositTurnover + p.DepositRunSpeed * (loss + p.LockInLoss * lockedIn);
        var left = Vec.Max(deposits - pool.Waiting[i], 0) * -LaneMath.Expm1(speed * -tick.Years);
        var appeal = Vec.Select(
            rateStart > 0, Vec.Max(pool.SupplyRate[i] - loss, 0) / rateStart, (loss <= 0).AsOne());
        var isUp = loans.Liquidators.Keepers.IsOpen(i);
        Joined[i] = Vec.Where(isUp, appeal * (p.DepositTurnover * tick.Years * pool.DepositsStart));
        var asked = pool.Waiting[i] + left;
        var room = Vec.Max(Vec.Min(pool.Cash[i] + Joined[i], deposits - pool.Uncovered[i]), 0);
        var paid = Withdrawn[i] = Vec.Where(isUp, Vec.Min(asked, room));
        pool.Waiting[i] = asked - paid;
        pool.Cash[i] = Vec.Max(pool.Cash[i] + Joined[i] - paid, 0);
        pool.Deposits[i] += Joined[i] - paid;
        WithdrawalQueue[i] = pool.Waiting[i] * loans.Worth(i);
        DepositFlight[i] = Vec.Clamp(1 - pool.Deposits[i] * (1 / pool.DepositsStart), 0, 1);
    }
}
