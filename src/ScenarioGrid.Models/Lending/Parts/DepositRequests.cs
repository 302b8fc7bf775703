namespace ScenarioGrid.Models.Lending.Parts;

/// <summary>The deposits and withdrawals that a shock or a rule asks of a lender, or of one of its reserves.</summary>
/// <remarks>
/// <code>
/// flow = (liquidityMultiple / its previous value - 1) * deposits that are not queued + liquidityFlow
/// </code>
/// <para>Withdrawals join the queue. Deposits that a pause, a freeze or a cap rejects are not offered again.</para>
/// </remarks>
public sealed class DepositRequests : Part
{
    /// <summary>Smallest multiplier, which keeps the ratio of two of them finite.</summary>
    private const double MinMultiple = 1e-9;

    /// <summary>Multiplier on the deposits. As it falls, depositors ask for that share of them.</summary>
    public Lane<Number> LiquidityMultiple { get; } = Lane.StressInput<Number>(1);

    /// <summary>Value that other instances deposit in this tick. It is negative for withdrawals.</summary>
    public Lane<Usd> LiquidityFlow { get; } = Lane.Inbox<Usd>();

    /// <summary>The multiplier in the previous tick.</summary>
    public Lane<Number> AppliedMultiple { get; } = Lane.State<Number>(1);

    /// <summary>True if a shock or a rule can ask for anything.</summary>
    public bool IsDriven => LiquidityMultiple.IsDriven || LiquidityFlow.IsDriven;

    /// <summary>Returns the relative change of the deposits that shocks ask for. Call it once in every tick.</summary>
    public Vec TakeChange(int i)
    {
        var multiple = Vec.Max(LiquidityMultiple[i], MinMultiple);
        var change = multiple / AppliedMultiple[i] - 1;
        AppliedMultiple[i] = multiple;
        return change;
    }
}
