using ScenarioGrid.Models.Formulas.OrderBooks;

namespace ScenarioGrid.Models.Parts.Credit;

/// <summary>A lender as an attacker sees it: what it offers, nothing where none is named, and what he sends.</summary>
/// <remarks>
/// <para>Those who ask one lender share what it grants in proportion to what they ask for.</para>
/// </remarks>
public sealed class Lender : Part
{
    /// <summary>Loan-to-value that the lender offers; 0 while it lends nothing.</summary>
    public Lane<Fraction> BorrowLimit { get; } = Lane.Input<Fraction>("lending.borrowLimit", absent: 0);

    /// <summary>Quote that the lender can lend.</summary>
    public Lane<Usd> Lendable { get; } = Lane.Input<Usd>("lending.lendable", absent: 0);

    /// <summary>Tokens of collateral that the lender still accepts.</summary>
    public Lane<Token> SupplyRoom { get; } = Lane.Input<Token>("lending.supplyRoom", absent: 0);

    /// <summary>Loans that the lender has granted to attackers.</summary>
    public Lane<Usd> Granted { get; } = Lane.Input<Usd>("lending.attackBorrowed", absent: 0);

    /// <summary>Loans that all of them asked for.</summary>
    public Lane<Usd> AllAsked { get; } = Lane.Input<Usd>("lending.attackAsked", absent: 0);

    /// <summary>Collateral posted in this tick.</summary>
    [Leaves("base")] public Lane<Token> AttackCollateral { get; } = Lane.Push<Token>("lending.attackCollateral");

    /// <summary>Debt asked for on it.</summary>
    public Lane<Usd> AttackDebt { get; } = Lane.Push<Usd>("lending.attackDebt");

    /// <summary>Collateral posted so far.</summary>
    public Lane<Token> Posted { get; } = Lane.State<Token>();

    /// <summary>Returns the tokens that fit under the supply cap and that the largest loan needs at a price.</summary>
    public Vec Postable(int i, Vec oraclePrice) =>
        Vec.Min(SupplyRoom[i], Lendable[i] / Vec.Max(BorrowLimit[i], 1e-9) / oraclePrice);

    /// <summary>His part of what is granted, two ticks after he has asked.</summary>
    public Vec Grants(int i, Vec asked) => Granted[i] * OrderFill.Share(asked, AllAsked[i]);
}
