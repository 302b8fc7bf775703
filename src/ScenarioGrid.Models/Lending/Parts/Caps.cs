using ScenarioGrid.Kernel.Positions;

namespace ScenarioGrid.Models.Lending.Parts;

/// <summary>Limits on the collateral that a market accepts and on the debt that it allows.</summary>
/// <remarks>
/// <code>
/// supplyRoom = supplyCap * supplyCapMultiple / initial price - tokens pledged
/// lendable   = min(cash, borrowCap * borrowCapMultiple - debt)
/// </code>
/// <para>
/// Both caps are amounts of tokens, so neither a price move nor an oracle error changes the remaining capacity. Source:
/// Aave v3, ValidationLogic.sol; Comet.sol, supplyCollateral.
/// </para>
/// <para>
/// Lowering a cap below the current usage closes no position. It only blocks additions until usage is below the cap
/// again.
/// </para>
/// </remarks>
public sealed class Caps(Caps.Parameters p) : Part
{
    /// <summary>Capacity reported when there is no cap. It exceeds any amount in a campaign.</summary>
    private const double Unlimited = 1e30;

    public sealed record Parameters : PartParameters
    {
        /// <summary>
        /// Maximum collateral that the market accepts, including collateral already pledged. It is converted to tokens
        /// at the initial market price and stays fixed in tokens. With 0 the market accepts no new collateral, and with
        /// none there is no cap. Aave's contracts use 0 for no cap, so write none in that case.
        /// </summary>
        [RiskTerm(Looser.Higher, BookTerm.SupplyCap, IsBound = true, UsedIf = nameof(FillSupplyCap))]
        [Bounds(0, 1e12, AllowsNone = true)]
        public Quantity<Usd> SupplyCap { get; init; } = new(Quantity.None);

        /// <summary>
        /// Maximum total debt. It is converted to the borrowed token at its initial price and stays fixed in that
        /// token. With 0 the market makes no new loans, and with none there is no cap. Aave's contracts use 0 for no
        /// cap, so write none in that case.
        /// </summary>
        [RiskTerm(Looser.Higher, BookTerm.BorrowCap, IsBound = true, UsedIf = nameof(FillBorrowCap))]
        [Bounds(0, 1e12, AllowsNone = true)]
        public Quantity<Usd> BorrowCap { get; init; } = new(Quantity.None);

        /// <summary>
        /// True if all positions grow alike until the supply cap is full. Attackers keep today's room. It is the
        /// default if the campaign writes that cap. A written value also applies to the caps of a book's assets.
        /// </summary>
        public bool FillSupplyCap { get; init; }

        /// <summary>
        /// True if all positions grow alike until the borrow cap is full. Attackers keep today's room. It is the
        /// default if the campaign writes that cap. A written value also applies to the caps of a book's assets.
        /// </summary>
        public bool FillBorrowCap { get; init; }

        /// <summary>The supply cap before <see cref="StartingLoans"/> moved it, or null if it has not.</summary>
        internal double? StatedSupplyCap { get; init; }

        /// <summary>The borrow cap before <see cref="StartingLoans"/> moved it, or null if it has not.</summary>
        internal double? StatedBorrowCap { get; init; }

        internal bool IsFilled => FillSupplyCap || FillBorrowCap;

        /// <summary>True if borrowers cannot add collateral, because the supply cap is full.</summary>
        internal bool BlocksTopUps => FillSupplyCap && !SupplyCap.IsNone;
    }

    /// <summary>Multiplier applied to the supply cap.</summary>
    [Scales("supplyCap")] public Lane<Number> SupplyCapMultiple { get; } = Lane.StressInput<Number>(1);

    /// <summary>Multiplier applied to the borrow cap.</summary>
    [Scales("borrowCap")] public Lane<Number> BorrowCapMultiple { get; } = Lane.StressInput<Number>(1);

    /// <summary>Tokens of collateral that the market still accepts.</summary>
    [Bounds(0)] public Lane<Token> SupplyRoom { get; } = Lane.Output<Token>(Unlimited);

    /// <summary>
    /// Amount available to borrow: the cash, limited by the borrow cap. With several assets, it is the amount that can
    /// be borrowed against the attackAsset.
    /// </summary>
    [Bounds(0)] public Lane<Usd> Lendable { get; } = Lane.Output<Usd>();

    /// <summary>
    /// Returns the cash that can be lent in addition to the existing debt. All amounts are in units of debt.
    /// </summary>
    public Vec GetLendable(Vec cash, Vec debt, int i) => p.BorrowCap.IsNone
        ? cash
        : Vec.Min(cash, Vec.Max(Scale(p.BorrowCap, p.StatedBorrowCap, BorrowCapMultiple[i]) - debt, 0));

    /// <summary>Returns the tokens that can be pledged in addition, given their market price at the start.</summary>
    public Vec GetSupplyRoom(Vec pledgedTokens, Vec startPrice, int i) => p.SupplyCap.IsNone
        ? Unlimited
        : Vec.Clamp(
            Scale(p.SupplyCap, p.StatedSupplyCap, SupplyCapMultiple[i]) / startPrice - pledgedTokens, 0, Unlimited);

    /// <summary>Returns a simulated cap after the protocol's cap has been multiplied.</summary>
    /// <remarks>
    /// The simulated cap adds the accounts that fill it and subtracts those that the book does not list. A cut removes
    /// a share of the protocol's cap, and none of these amounts. A closed reserve stays closed.
    /// </remarks>
    internal static Vec Scale(double simulated, double? stated, Vec multiple) =>
        simulated > 0 ? simulated + (stated ?? simulated) * (multiple - 1) : 0;

    /// <summary>Publishes the remaining capacity under both caps.</summary>
    /// <param name="pledgedTokens">All collateral, in tokens.</param>
    /// <param name="startPrice">Market price of the collateral at the start, in dollars.</param>
    /// <param name="lendable">Dollars that can be borrowed.</param>
    /// <param name="i">Index of the vector of paths.</param>
    public void Publish(Vec pledgedTokens, Vec startPrice, Vec lendable, int i)
    {
        SupplyRoom[i] = GetSupplyRoom(pledgedTokens, startPrice, i);
        Lendable[i] = lendable;
    }
}
