namespace ScenarioGrid.Models.Parts.Credit;

/// <summary>Limits on the collateral that a market accepts and on the debt that it allows.</summary>
/// <remarks>
/// <code>
/// supplyRoom = supplyCap supplyCapMultiple / starting price - tokens pledged
/// lendable   = min(cash, borrowCap borrowCapMultiple - debt)
/// </code>
/// <para>Both caps are amounts of tokens, so no price and no oracle fault fills or widens them. Source: Aave v3,
/// ValidationLogic.sol; Comet.sol, supplyCollateral.</para>
/// <para>A cap that falls below what is there closes no position: nothing is added until there is room again.</para>
/// </remarks>
public sealed class Caps(Caps.Parameters p) : Part
{
    /// <summary>Room where there is no cap: more than any campaign has.</summary>
    private const double Unlimited = 1e30;

    public sealed record Parameters : PartParameters
    {
        /// <summary>Maximum collateral that the market accepts, including what is already pledged. It is converted to
        /// tokens at the starting market price and stays fixed in tokens. With 0 the market accepts no new collateral;
        /// none is no cap. Aave's contracts store no cap as 0: write none for that.</summary>
        [Bounds(0, 1e12, AllowsNone = true)]
        public Quantity<Usd> SupplyCap { get; init; } = new(Quantity.None);

        /// <summary>Debt above which nothing is lent. It is converted to the borrowed token at its starting price and
        /// stays fixed in that token. With 0 the market makes no new loans; none is no cap. Aave's contracts
        /// store no cap as 0: write none for that.</summary>
        [Bounds(0, 1e12, AllowsNone = true)]
        public Quantity<Usd> BorrowCap { get; init; } = new(Quantity.None);
    }

    /// <summary>Multiple of the supply cap.</summary>
    [Scales("supplyCap")] public Lane<Number> SupplyCapMultiple { get; } = Lane.Dial<Number>(1);

    /// <summary>Multiple of the borrow cap.</summary>
    [Scales("borrowCap")] public Lane<Number> BorrowCapMultiple { get; } = Lane.Dial<Number>(1);

    /// <summary>Tokens of collateral that the market still accepts.</summary>
    [Bounds(0)] public Lane<Token> SupplyRoom { get; } = Lane.Output<Token>(Unlimited);

    /// <summary>What can be borrowed: cash, as far as the cap leaves room.</summary>
    [Bounds(0)] public Lane<Usd> Lendable { get; } = Lane.Output<Usd>();

    /// <summary>Returns the cash that may be lent on top of a debt. All amounts are in units of debt.</summary>
    public Vec Lend(Vec cash, Vec debt, int i) => p.BorrowCap.IsNone
        ? cash
        : Vec.Min(cash, Vec.Max(p.BorrowCap * BorrowCapMultiple[i] - debt, 0));

    /// <summary>Publishes the room that is left under both caps.</summary>
    /// <param name="pledgedTokens">All collateral, in tokens.</param>
    /// <param name="startPrice">Market price of the collateral at the start, in dollars.</param>
    /// <param name="lendable">Dollars that can be borrowed.</param>
    /// <param name="i">Vector of paths.</param>
    public void Publish(Vec pledgedTokens, Vec startPrice, Vec lendable, int i)
    {
        SupplyRoom[i] = p.SupplyCap.IsNone
            ? Unlimited
            : Vec.Clamp(p.SupplyCap * SupplyCapMultiple[i] / startPrice - pledgedTokens, 0, Unlimited);
        Lendable[i] = lendable;
    }
}
