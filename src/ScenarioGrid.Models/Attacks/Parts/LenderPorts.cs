using ScenarioGrid.Models.Formulas.OrderBooks;

namespace ScenarioGrid.Models.Attacks.Parts;

/// <summary>
/// Ports through which an attacker borrows from a lender. The lender's terms are zero if no lender is connected.
/// </summary>
/// <remarks>
/// <para>Attackers that use the same lender share the granted amount in proportion to their requests.</para>
/// </remarks>
public sealed class LenderPorts : Part
{
    /// <summary>Loan-to-value ratio that the lender offers, or 0 while lending is closed.</summary>
    public Lane<Fraction> BorrowLimit { get; } = Lane.Input<Fraction>("lending.borrowLimit", fallback: 0);

    /// <summary>Amount of the quote currency that the lender can lend.</summary>
    public Lane<Usd> Lendable { get; } = Lane.Input<Usd>("lending.lendable", fallback: 0);

    /// <summary>Tokens of collateral that the lender still accepts.</summary>
    public Lane<Token> SupplyRoom { get; } = Lane.Input<Token>("lending.supplyRoom", fallback: 0);

    /// <summary>Loans that the lender has granted to attackers.</summary>
    public Lane<Usd> Granted { get; } = Lane.Input<Usd>("lending.attackBorrowed", fallback: 0);

    /// <summary>Total of the loans that all attackers requested.</summary>
    public Lane<Usd> TotalRequested { get; } = Lane.Input<Usd>("lending.attackRequested", fallback: 0);

    /// <summary>Collateral posted in this tick.</summary>
    [Outflow("base")] public Lane<Token> AttackCollateral { get; } = Lane.Push<Token>("lending.attackCollateral");

    /// <summary>Loan requested against the posted collateral in this tick.</summary>
    public Lane<Usd> AttackDebt { get; } = Lane.Push<Usd>("lending.attackDebt");

    /// <summary>Collateral posted so far.</summary>
    public Lane<Token> Posted { get; } = Lane.State<Token>();

    /// <summary>
    /// Returns the collateral needed for the largest possible loan at a price, limited by the supply cap.
    /// </summary>
    public Vec MaxUsefulCollateral(int i, Vec oraclePrice) =>
        Vec.Min(SupplyRoom[i], Lendable[i] / Vec.Max(BorrowLimit[i], 1e-9) / oraclePrice);

    /// <summary>Returns this attacker's share of the granted loans, two ticks after the request.</summary>
    public Vec GetGrantedAmount(int i, Vec requested) => Granted[i] * OrderFill.Share(requested, TotalRequested[i]);
}
