namespace ScenarioGrid.Models.Margin.Parts;

/// <summary>The dollars that attackers withdraw from an exchange against its collateral token, and never repay.
/// </summary>
/// <remarks>
/// <code>
/// withdrawn  at most tokens * oracle price * (1 - collateralHaircut), within the exchange's dollars
/// accepted   collateralCap / initial market price - tokens that the exchange holds
/// </code>
/// <para>
/// An exchange that lends nothing is as exposed as one that does. An attacker trades against its own second account,
/// which withdraws what the first one loses. The fees and margins of these trades are ignored. The exchange's dollars
/// are its funds, the traders' margin in dollars at the start, and the proceeds of sold collateral.
/// </para>
/// <para>The ports are those of a lender, so every attack that borrows can name the exchange as its lender.</para>
/// </remarks>
/// <param name="p">Parameters.</param>
/// <param name="collateral">The token.</param>
public sealed class CollateralPledges(CollateralParameters p, CollateralToken collateral) : Part
{
    /// <summary>Capacity reported when there is no cap. It exceeds any amount in a campaign.</summary>
    private const double Unlimited = 1e30;

    /// <summary>Collateral pledged by attackers in this tick.</summary>
    public Lane<Token> AttackCollateral { get; } = Lane.Inbox<Token>();

    /// <summary>Dollars that attackers ask to withdraw in this tick.</summary>
    public Lane<Usd> AttackDebt { get; } = Lane.Inbox<Usd>();

    /// <summary>Collateral that the exchange accepted from attackers in this tick.</summary>
    [Inflow("base")] public Lane<Token> AttackPledged { get; } = Lane.State<Token>();

    /// <summary>Dollar balance of the attackers' accounts. It is negative while they owe dollars.</summary>
    [Balance("usd")] public Lane<Usd> AttackerBalance { get; } = Lane.State<Usd>();

    /// <summary>Dollars that attackers withdrew against the collateral token.</summary>
    [DisplayName("withdrawn by attackers")]
    [Outflow("usd")] [Bounds(0)] public Lane<Usd> AttackBorrowed { get; } = Lane.Output<Usd>(0, Aggregation.Total);

    /// <summary>Dollars that all attackers asked for in this tick. They share what is granted pro rata.</summary>
    [Bounds(0)] public Lane<Usd> AttackRequested { get; } = Lane.Output<Usd>();

    /// <summary>
    /// Share of the collateral's oracle price that can be withdrawn, or 0 while the exchange is not operating.
    /// </summary>
    [Bounds(0, 1)] public Lane<Fraction> BorrowLimit { get; } = Lane.Output<Fraction>();

    /// <summary>Dollars that the exchange holds.</summary>
    [Bounds(0)] public Lane<Usd> Lendable { get; } = Lane.Output<Usd>();

    /// <summary>Tokens of collateral that the exchange still accepts.</summary>
    [Bounds(0)] public Lane<Token> SupplyRoom { get; } = Lane.Output<Token>();

    /// <summary>Oracle price of the collateral token.</summary>
    public Lane<UsdPerToken> PledgePrice { get; } = Lane.Output<UsdPerToken>();

    /// <summary>Returns the equity of the attackers' accounts at a value per token.</summary>
    internal Vec GetEquity(Vec tokenValue, int i) =>
        AttackerBalance[i] + collateral.Tokens[collateral.Attackers, i] * tokenValue;

    /// <summary>Accepts attackers' tokens, and pays out as much as they support at the oracle price.</summary>
    internal void Lend(Mask isOpen, int i)
    {
        var isTaken = collateral.IsTaken(i);
        var marginValue = collateral.GetMarginValue(i);
        AttackPledged[i] = Vec.Where(isTaken, Vec.Max(AttackCollateral[i], 0));
        AttackRequested[i] = Vec.Where(isTaken, Vec.Max(AttackDebt[i], 0));
        collateral.Tokens[collateral.Attackers, i] += AttackPledged[i];

        // An attacker can open a new account, so earlier debt does not reduce what new tokens support.
        var supported = Vec.Max(GetEquity(marginValue, i), AttackPledged[i] * marginValue);
        AttackBorrowed[i] = Vec.Where(isOpen, Vec.Min(AttackRequested[i], Vec.Min(supported, Lendable[i])));
        AttackerBalance[i] -= AttackBorrowed[i];
        Lendable[i] -= AttackBorrowed[i];
    }

    /// <summary>Publishes the terms for new collateral.</summary>
    internal void Publish(Mask isOpen, int i)
    {
        var isTaken = collateral.IsTaken(i);
        var room = p.CollateralCap.IsNone
            ? Unlimited
            : p.CollateralCap / collateral.InitialPrice[i] - collateral.Sum(collateral.Tokens, i);
        SupplyRoom[i] = Vec.Where(isTaken & (room > 0), Vec.Min(room, Unlimited));
        BorrowLimit[i] = Vec.Where(isTaken & isOpen, 1 - collateral.Haircut);
        PledgePrice[i] = collateral.OraclePrice[i];
    }
}
