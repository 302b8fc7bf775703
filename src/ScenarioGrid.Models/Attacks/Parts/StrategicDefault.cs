namespace ScenarioGrid.Models.Attacks.Parts;

/// <summary>Strategic default: a collateralised loan that an attacker takes out and never repays.</summary>
/// <remarks>
/// <code>
/// loan requested = min(borrowLimit * oracle price * tokens posted - amount owed, lendable)
/// </code>
/// <para>The lender grants the loan one tick after the request, and the attacker receives it one tick later.</para>
/// </remarks>
public sealed class StrategicDefault : Part
{
    /// <summary>Ticks from posting collateral until the loan is received.</summary>
    public const int DelayTicks = 2;

    /// <summary>The lender that the attacker borrows from.</summary>
    public LenderPorts LenderPorts { get; } = new();

    /// <summary>Price of the lender's oracle.</summary>
    public Lane<UsdPerToken> OraclePrice { get; } =
        Lane.Input<UsdPerToken>($"lending/{PledgeSlots.ToOracle}.price", fallback: 0);

    /// <summary>Loans granted so far.</summary>
    public Lane<Usd> Owed { get; } = Lane.State<Usd>();

    /// <summary>Loan requested two ticks ago, which the lender has processed by now.</summary>
    public Lane<Usd> PreviousRequest { get; } = Lane.State<Usd>();

    /// <summary>Returns the amount that the lender lends per token of collateral.</summary>
    public Vec LoanPerToken(int i) => LenderPorts.BorrowLimit[i] * OraclePrice[i];

    /// <summary>Receives the loan that the lender has granted.</summary>
    public Vec Receive(int i)
    {
        var received = Vec.Min(LenderPorts.GetGrantedAmount(i, PreviousRequest[i]), PreviousRequest[i]);
        Owed[i] += received;
        return received;
    }

    /// <summary>
    /// Returns the tokens that the lender still accepts, less the previous tick's deposit, which its published capacity
    /// does not include yet.
    /// </summary>
    public Vec RemainingSupplyCapacity(int i) =>
        Vec.Max(LenderPorts.SupplyRoom[i] - LenderPorts.AttackCollateral[i], 0);

    /// <summary>
    /// Returns the amount that the lender can still lend, less the previous tick's request, which its published
    /// capacity does not include yet.
    /// </summary>
    public Vec Lendable(int i) => LenderPorts.Lendable[i] - LenderPorts.AttackDebt[i];

    /// <summary>
    /// Posts collateral and requests the largest loan that it supports, if the attack is still active.
    /// </summary>
    /// <returns>Tokens posted.</returns>
    public Vec Post(int i, Vec tokens, bool isActive)
    {
        LenderPorts.AttackCollateral[i] = isActive ? tokens : 0;
        LenderPorts.Posted[i] += LenderPorts.AttackCollateral[i];
        PreviousRequest[i] = LenderPorts.AttackDebt[i];
        var maxLoan = LoanPerToken(i) * LenderPorts.Posted[i] - Owed[i] - PreviousRequest[i];
        LenderPorts.AttackDebt[i] = isActive ? Vec.Max(Vec.Min(maxLoan, Lendable(i)), 0) : 0;
        return LenderPorts.AttackCollateral[i];
    }
}
