namespace ScenarioGrid.Models.Formulas.Amm;

/// <summary>The reserves that a pool holds at every price, without fees.</summary>
/// <remarks>
/// Prices are multiples of the pool's anchor price. Amounts are shares of its scale, and base is valued at the anchor.
/// A shape follows from the pool's parameters alone, so all paths share it.
/// </remarks>
internal abstract class PoolShape
{
    /// <summary>Largest log distance of a price from the anchor: the 887,272 ticks of Uniswap v3.</summary>
    public const double MaxLogPrice = 88.72283911167299;

    /// <summary>Returns the reserves at a price. They are constant beyond the end of the liquidity.</summary>
    public abstract (Vec Base, Vec Quote) GetReserves(Vec price);

    /// <summary>Returns the price after quote is paid in. It stops at the end of the liquidity.</summary>
    public abstract Vec GetPriceAfterPurchase(Vec price, Vec quoteIn);

    /// <summary>Returns the price after base is paid in. It stops at the end of the liquidity.</summary>
    public abstract Vec GetPriceAfterSale(Vec price, Vec baseIn);

    /// <summary>Returns the price with a given log, within the range of all prices.</summary>
    public static Vec ToPrice(Vec logPrice) => LaneMath.Exp(Vec.Clamp(logPrice, -MaxLogPrice, MaxLogPrice));
}

/// <summary>The shape of concentrated liquidity.</summary>
internal sealed class GridShape(LiquidityGrid grid) : PoolShape
{
    public override (Vec Base, Vec Quote) GetReserves(Vec price)
    {
        var root = ToRoot(price);
        return (grid.BaseAt(root), grid.QuoteAt(root));
    }

    public override Vec GetPriceAfterPurchase(Vec price, Vec quoteIn)
    {
        var root = grid.BuyBase(ToRoot(price), quoteIn).Root;
        return root * root;
    }

    public override Vec GetPriceAfterSale(Vec price, Vec baseIn)
    {
        var root = grid.SellBase(ToRoot(price), baseIn).Root;
        return root * root;
    }

    private Vec ToRoot(Vec price) => Vec.Clamp(Vec.Sqrt(price), grid.Low, grid.High);
}

/// <summary>The shape of a weighted pool, whose scale is its value at the anchor.</summary>
/// <param name="weight">Weight of the base coin.</param>
internal sealed class WeightedShape(double weight) : PoolShape
{
    public override (Vec Base, Vec Quote) GetReserves(Vec price)
    {
        var logPrice = Vec.Clamp(LaneMath.Log(price), -MaxLogPrice, MaxLogPrice);
        return (weight * LaneMath.Exp((weight - 1) * logPrice), (1 - weight) * LaneMath.Exp(weight * logPrice));
    }

    public override Vec GetPriceAfterPurchase(Vec price, Vec quoteIn) =>
        ToPrice(LaneMath.Log((GetReserves(price).Quote + quoteIn) / (1 - weight)) / weight);

    public override Vec GetPriceAfterSale(Vec price, Vec baseIn) =>
        ToPrice(LaneMath.Log((GetReserves(price).Base + baseIn) / weight) / (weight - 1));
}

/// <summary>The shape of a stableswap pool, whose anchor is the peg and whose scale is the invariant.</summary>
/// <remarks>
/// Beyond the prices that the curve solves for, the abundant reserve follows its asymptote. With n coins, the quote
/// grows with price^(1 / (n + 1)), and the base with price^(-(n - 1) / (n + 1)).
/// </remarks>
internal sealed class StableShape<TCurve>(double ann, int coins) : PoolShape
    where TCurve : struct, IStableCurve<TCurve>
{
    private readonly TCurve _curve = TCurve.Create(ann, coins);

    public override (Vec Base, Vec Quote) GetReserves(Vec price)
    {
        Vec ratio = 1;
        var solved = Vec.Clamp(price, StableSwap.MinPrice, StableSwap.MaxPrice);
        var (baseAmount, quote) = _curve.BalancesAtPrice(solved, ref ratio);
        var beyond = Vec.Clamp(LaneMath.Log(price / solved), -MaxLogPrice, MaxLogPrice) / (coins + 1);
        var baseGrowth = LaneMath.Exp(Vec.Max(-beyond, 0) * (coins - 1));
        return (baseAmount * baseGrowth, quote * LaneMath.Exp(Vec.Max(beyond, 0)));
    }

    public override Vec GetPriceAfterPurchase(Vec price, Vec quoteIn)
    {
        var quote = GetReserves(price).Quote + quoteIn;
        return _curve.Price(_curve.FirstBalance(quote, 1), quote, 1);
    }

    public override Vec GetPriceAfterSale(Vec price, Vec baseIn)
    {
        var baseAmount = GetReserves(price).Base + baseIn;
        return _curve.Price(baseAmount, _curve.OtherBalances(baseAmount, 1), 1);
    }
}
