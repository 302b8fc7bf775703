using ScenarioGrid.Models.Formulas.Pricing;

namespace ScenarioGrid.Models.Parts.Credit;

/// <summary>A loan on collateral by somebody who never comes back for it.</summary>
/// <remarks>
/// <code>
/// posted  = tokens, as far as the lender has room under its cap
/// asked   = min(borrowLimit oracle posted - owed, what it can lend);  granted one tick later, read after two
/// </code>
/// <para>Those who do this to one lender share what it grants in proportion to what they ask for.</para>
/// </remarks>
public sealed class UnpaidLoan : Part
{
    /// <summary>Price of the lender's oracle.</summary>
    public Lane<UsdPerToken> OraclePrice { get; } = Lane.Input<UsdPerToken>("lending/oracle.price", absent: 0);

    /// <summary>Loan-to-value that the lender offers; 0 while it lends nothing.</summary>
    public Lane<Fraction> BorrowLimit { get; } = Lane.Input<Fraction>("lending.borrowLimit", absent: 0);

    /// <summary>Quote that the lender can lend.</summary>
    public Lane<Usd> Lendable { get; } = Lane.Input<Usd>("lending.lendable", absent: 0);

    /// <summary>Value of the collateral that it still takes.</summary>
    public Lane<Usd> SupplyRoom { get; } = Lane.Input<Usd>("lending.supplyRoom", absent: 0);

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

    /// <summary>Loans granted so far.</summary>
    public Lane<Usd> Owed { get; } = Lane.State<Usd>();

    /// <summary>Loan asked for in the last tick.</summary>
    public Lane<Usd> AskedBefore { get; } = Lane.State<Usd>();

    /// <summary>Loan asked for in the tick before, which the lender has answered by now.</summary>
    public Lane<Usd> AskedEarlier { get; } = Lane.State<Usd>();

    /// <summary>What the lender lends on a token.</summary>
    public Vec Worth(int i) => BorrowLimit[i] * OraclePrice[i];

    /// <summary>Takes what the lender has granted.</summary>
    public Vec Receive(int i)
    {
        var received = Vec.Min(Granted[i] * OrderFill.Share(AskedEarlier[i], AllAsked[i]), AskedEarlier[i]);
        Owed[i] += received;
        return received;
    }

    /// <summary>Tokens that the lender still takes: it has not told yet of what was posted in the last tick.</summary>
    public Vec Room(int i) => Vec.Max(SupplyRoom[i] / OraclePrice[i] - AttackCollateral[i], 0);

    /// <summary>Posts tokens, and asks for all that they support.</summary>
    /// <param name="i">Vector of paths.</param>
    /// <param name="tokens">Tokens that the lender takes.</param>
    /// <param name="lasts">False once he does no more.</param>
    public void Post(int i, Vec tokens, bool lasts)
    {
        AttackCollateral[i] = lasts ? tokens : 0;
        Posted[i] += AttackCollateral[i];
        var room = Worth(i) * Posted[i] - Owed[i] - AskedBefore[i];
        var asked = Vec.Max(Vec.Min(room, Lendable[i] - AskedBefore[i]), 0);
        AttackDebt[i] = lasts ? asked : 0;
        AskedEarlier[i] = AskedBefore[i];
        AskedBefore[i] = AttackDebt[i];
    }
}
