using System.Runtime.CompilerServices;
using ScenarioGrid.Models.Formulas.Amm;
using ScenarioGrid.Models.Formulas.Routing;
using ScenarioGrid.Models.Parts.Trading;

namespace ScenarioGrid.Models.Lending.Parts;

/// <summary>The bids that sellers of collateral expect at a venue. Money is in units of debt.</summary>
/// <remarks>
/// Sellers plan with a constant-product pool (see <see cref="PoolFit"/>). Where the venue's ladder offers less, they
/// count only on the ladder. Tokens beyond all of its depth have no value. The default value has no ladder, so its
/// limits leave every amount unchanged.
/// </remarks>
/// <param name="Sales">Orders at the venue.</param>
/// <param name="Index">Index of the vector of paths.</param>
internal readonly record struct ExpectedBids(Orders<Token> Sales, int Index)
{
    private const double MinPrice = 1e-30;

    /// <summary>Token reserve of the pool after the pending sales.</summary>
    public Vec Base { get; init; }

    /// <summary>Quote reserve of the pool after the pending sales.</summary>
    public Vec Quote { get; init; }

    /// <summary>One minus the venue's fee.</summary>
    public Vec FeeFactor { get; init; }

    /// <summary>Market price of a unit of debt in dollars.</summary>
    public Vec DebtCost { get; init; }

    /// <summary>Paths on which the venue has a ladder.</summary>
    public Mask HasLadder { get; init; }

    /// <summary>Multiple of the ladder's depth that the sellers can use.</summary>
    public Vec Multiple { get; init; }

    /// <summary>Pending sales less the depth that the venue restores, in tokens net of the fee.</summary>
    public Vec Pending { get; init; }

    /// <summary>Net tokens, including the pending ones, up to which the ladder offers no less than the pool.</summary>
    public Vec SafeInput { get; init; }

    private LadderCache? Cache { get; init; }

    /// <summary>Returns bids that build their ladder only once. Earlier bids with this cache become invalid.</summary>
    public ExpectedBids WithCache(LadderCache cache)
    {
        cache.IsFilled = false;
        return this with { Cache = cache };
    }

    /// <summary>Returns the tokens that can be sold before the marginal proceeds fall below their cost.</summary>
    /// <param name="price">Price of a token.</param>
    /// <param name="bonusFactor">Ratio of that price to the cost of a token.</param>
    public Vec GetSellable(Vec price, Vec bonusFactor)
    {
        var tokens = FixedSpread.SellableAtProfit(price, bonusFactor, Base, Quote, FeeFactor);
        return LimitSale(tokens, sold: 0, price / bonusFactor);
    }

    /// <summary>Returns the proceeds of a sale that follows the tokens already sold.</summary>
    public Vec GetProceeds(Vec tokens, Vec sold) =>
        LimitProceeds(GetPoolProceeds(sold + tokens) - GetPoolProceeds(sold), tokens, sold);

    /// <summary>Limits the average price of a sale to that on the ladder, multiplied by a ratio.</summary>
    public Vec LimitAveragePrice(Vec price, Vec tokens, Vec priceRatio)
    {
        var needsLadder = NeedsLadder(tokens) & (tokens > 0);
        return needsLadder.None
            ? price
            : Vec.Select(needsLadder, Vec.Min(price, priceRatio * GetLadderProceeds(tokens) / tokens), price);
    }

    /// <summary>Limits a further sale to the tokens for which the ladder pays at least a price after the fee.</summary>
    public Vec LimitSale(Vec tokens, Vec sold, Vec minPrice)
    {
        var needsLadder = NeedsLadder(sold + tokens);
        return needsLadder.None
            ? tokens
            : Vec.Select(needsLadder, Vec.Min(tokens, GetLadderDepth(minPrice) - sold), tokens);
    }

    /// <summary>Limits the proceeds of a further sale to those that the ladder pays.</summary>
    public Vec LimitProceeds(Vec proceeds, Vec tokens, Vec sold)
    {
        var needsLadder = NeedsLadder(sold + tokens);
        if (needsLadder.None)
        {
            return proceeds;
        }

        var ladderProceeds = GetLadderProceeds(sold + tokens) - GetLadderProceeds(sold);
        return Vec.Select(needsLadder, Vec.Min(proceeds, ladderProceeds), proceeds);
    }

    /// <summary>Limits the proceeds of the last unit of a sale to those that the ladder pays.</summary>
    public Vec LimitMarginalProceeds(Vec proceeds, Vec tokens, Vec tokensPerUnit)
    {
        var needsLadder = NeedsLadder(tokens);
        return needsLadder.None
            ? proceeds
            : Vec.Select(needsLadder, Vec.Min(proceeds, GetLadderPrice(tokens) * tokensPerUnit), proceeds);
    }

    private Mask NeedsLadder(Vec tokens) => HasLadder & (Pending + FeeFactor * tokens > SafeInput);

    private Vec GetPoolProceeds(Vec tokens) => ConstantProduct.AmountOut(tokens, Base, Quote, FeeFactor);

    private Vec GetLadderDepth(Vec minPrice)
    {
        var ladder = CreateLadder(stackalloc Vec[LiquidityLadder.ExtendedMemorySize]);
        var input = ladder.InputUntilPrice(Vec.Max(minPrice * DebtCost / FeeFactor, MinPrice));
        return (input - Pending) / FeeFactor;
    }

    [SkipLocalsInit]
    private Vec GetLadderPrice(Vec tokens)
    {
        var ladder = CreateLadder(stackalloc Vec[LiquidityLadder.ExtendedMemorySize]);
        return FeeFactor * ladder.PriceAfter(Pending + FeeFactor * tokens) / DebtCost;
    }

    private Vec GetLadderProceeds(Vec tokens)
    {
        // Restored depth lies above the spot price, where the ladder has no points, so it keeps the pool's prices.
        var restored = Vec.Min(tokens, Vec.Max(-Pending, 0) / FeeFactor);
        var ladder = CreateLadder(stackalloc Vec[LiquidityLadder.ExtendedMemorySize]);
        var dollars = ladder.AmountOut(Pending + FeeFactor * tokens) - ladder.AmountOut(Pending);
        return Vec.Where(restored > 0, GetPoolProceeds(restored)) + dollars / DebtCost;
    }

    private LiquidityLadder CreateLadder(Span<Vec> memory)
    {
        if (Cache is { IsFilled: true })
        {
            return new LiquidityLadder(Cache.Memory, isSell: true);
        }

        var ladder = Sales.Ladder(Index, Cache is null ? memory : Cache.Memory);
        ladder.Scale(Multiple);
        Cache?.IsFilled = true;
        return ladder;
    }
}
