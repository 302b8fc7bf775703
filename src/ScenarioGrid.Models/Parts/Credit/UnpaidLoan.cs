namespace ScenarioGrid.Models.Parts.Credit;

/// <summary>A loan on collateral by somebody who never comes back for it.</summary>
/// <remarks>
/// <code>
/// posted  = tokens, as far as the lender has room under its cap
/// asked   = min(borrowLimit oracle posted - owed, what it can lend);  granted one tick later, read after two
/// </code>
/// </remarks>
public sealed class UnpaidLoan : Part
{
    /// <summary>Ticks from posting collateral until the loan is received.</summary>
    public const int DelayTicks = 2;

    /// <summary>Whom he borrows from.</summary>
    public Lender Lender { get; } = new();

    /// <summary>Price of the lender's oracle.</summary>
    public Lane<UsdPerToken> OraclePrice { get; } = Lane.Input<UsdPerToken>("lending/oracle.price", absent: 0);

    /// <summary>Loans granted so far.</summary>
    public Lane<Usd> Owed { get; } = Lane.State<Usd>();

    /// <summary>Loan asked for in the tick before the last, which the lender has answered by now.</summary>
    public Lane<Usd> AskedEarlier { get; } = Lane.State<Usd>();

    /// <summary>What the lender lends on a token.</summary>
    public Vec Worth(int i) => Lender.BorrowLimit[i] * OraclePrice[i];

    /// <summary>Takes what the lender has granted.</summary>
    public Vec Receive(int i)
    {
        var received = Vec.Min(Lender.Grants(i, AskedEarlier[i]), AskedEarlier[i]);
        Owed[i] += received;
        return received;
    }

    /// <summary>Tokens that the lender still takes: it has not told yet of what was posted in the last tick.</summary>
    public Vec Room(int i) => Vec.Max(Lender.SupplyRoom[i] - Lender.AttackCollateral[i], 0);

    /// <summary>What it can still lend: nor has it told of what was asked for then.</summary>
    public Vec Lendable(int i) => Lender.Lendable[i] - Lender.AttackDebt[i];

    /// <summary>Posts tokens that the lender takes, and asks for all that they support, as long as he goes
    /// on.</summary>
    /// <returns>Tokens posted.</returns>
    public Vec Post(int i, Vec tokens, bool lasts)
    {
        Lender.AttackCollateral[i] = lasts ? tokens : 0;
        Lender.Posted[i] += Lender.AttackCollateral[i];
        AskedEarlier[i] = Lender.AttackDebt[i];
        var room = Worth(i) * Lender.Posted[i] - Owed[i] - AskedEarlier[i];
        Lender.AttackDebt[i] = lasts ? Vec.Max(Vec.Min(room, Lendable(i)), 0) : 0;
        return Lender.AttackCollateral[i];
    }
}
