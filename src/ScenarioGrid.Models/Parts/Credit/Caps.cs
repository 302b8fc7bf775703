namespace ScenarioGrid.Models.Parts.Credit;

/// <summary>Most collateral that a market takes, and most debt that it lets grow.</summary>
/// <remarks>
/// <code>
/// supplyRoom = supplyCap supplyCapMultiple - value of the collateral
/// lendable   = min(cash, borrowCap borrowCapMultiple - debt)
/// </code>
/// <para>A cap that falls below what is there closes no position: nothing is added until there is room again.</para>
/// </remarks>
public sealed class Caps(Caps.Parameters p) : Part
{
    /// <summary>Room where there is no cap: more than any campaign has.</summary>
    private const double Unlimited = 1e15;

    public sealed record Parameters : PartParameters
    {
        /// <summary>Maximum collateral that the market accepts, valued at its oracle's price. With 0 it accepts no new
        /// collateral; none is no cap. Aave's contracts store no cap as 0: write none for that.</summary>
        [Bounds(0, 1e12, AllowsNone = true)]
        public Quantity<Usd> SupplyCap { get; init; } = new(Quantity.None);

        /// <summary>Debt above which nothing is lent. With 0 the market makes no new loans; none is no cap. Aave's
        /// contracts store no cap as 0: write none for that.</summary>
        [Bounds(0, 1e12, AllowsNone = true)]
        public Quantity<Usd> BorrowCap { get; init; } = new(Quantity.None);
    }

    /// <summary>Multiple of the supply cap.</summary>
    [Scales("supplyCap")] public Lane<Number> SupplyCapMultiple { get; } = Lane.Dial<Number>(1);

    /// <summary>Multiple of the borrow cap.</summary>
    [Scales("borrowCap")] public Lane<Number> BorrowCapMultiple { get; } = Lane.Dial<Number>(1);

    /// <summary>Value of the collateral that the market still takes, at its oracle's price.</summary>
    [Bounds(0, Unlimited)] public Lane<Usd> SupplyRoom { get; } = Lane.Output<Usd>(Unlimited);

    /// <summary>What can be borrowed: cash, as far as the cap leaves room.</summary>
    [Bounds(0)] public Lane<Usd> Lendable { get; } = Lane.Output<Usd>();

    /// <summary>Cash that may be lent beside a debt, both in a unit that is worth so many dollars.</summary>
    public Vec Lend(Vec cash, Vec debt, Vec worth, int i) => p.BorrowCap.IsNone
        ? cash
        : Vec.Min(cash, Vec.Max(p.BorrowCap * BorrowCapMultiple[i] / worth - debt, 0));

    /// <summary>Tells what room is left.</summary>
    public void Publish(Vec collateral, Vec lendable, int i)
    {
        SupplyRoom[i] = p.SupplyCap.IsNone ? Unlimited : Vec.Max(p.SupplyCap * SupplyCapMultiple[i] - collateral, 0);
        Lendable[i] = lendable;
    }
}
