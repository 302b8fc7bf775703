using ScenarioGrid.Models.Formulas.Routing;
using ScenarioGrid.Models.Parts.Trading;

namespace ScenarioGrid.Models.Lending.Parts;

/// <summary>The asks that buyers of borrowed tokens expect at a venue.</summary>
/// <remarks>
/// Buyers plan with a constant-product pool (see <see cref="PoolFit"/>). Where the venue's ladder costs more, they
/// expect the ladder's cost.
/// </remarks>
internal readonly struct ExpectedAsks
{
    /// <summary>Share of a venue's tokens that cannot be bought. It keeps prices finite.</summary>
    private const double MinRemainingShare = 1e-6;

    /// <summary>Price of tokens beyond all depth, as a multiple of the spot price.</summary>
    private const double ProhibitiveRatio = 1 / (MinRemainingShare * MinRemainingShare);

    private const double MinReserve = 1e-9;

    private readonly Orders<Usd> _purchases;
    private readonly int _index;
    private readonly Vec _feeFactor;
    private readonly Vec _multiple;

    /// <summary>Dollar reserve of the pool after the venue has restored its depth.</summary>
    private readonly Vec _quote;

    /// <summary>Product of the pool's reserves.</summary>
    private readonly Vec _invariant;

    /// <summary>Token reserve of the pool at the spot price.</summary>
    private readonly Vec _baseAtSpot;

    /// <summary>Dollars of depth that the venue restores.</summary>
    private readonly Vec _restored;

    /// <summary>Token reserve of the pool down to which the ladder costs no more than the pool.</summary>
    private readonly Vec _safeBase;

    /// <param name="purchases">Orders at the venue.</param>
    /// <param name="slices">Number of times that buyers can take the venue's depth.</param>
    /// <param name="share">Buyers' share of the depth.</param>
    /// <param name="i">Index of the vector of paths.</param>
    public ExpectedAsks(Orders<Usd> purchases, Vec slices, Vec share, int i)
    {
        var quote = Vec.Max(purchases.EquivalentReserve(i, PoolFit.Point), MinReserve) * slices * share;
        _purchases = purchases;
        _index = i;
        _feeFactor = 1 - purchases.Fee[i];
        _multiple = slices * share;
        _restored = Vec.Min((slices - 1) * purchases.Consumed[i] * share, KeeperSales.MaxRestoredShare * quote);
        _quote = quote - _restored;
        _invariant = quote * quote / Vec.Max(purchases.Spot[i], MinReserve);
        _baseAtSpot = _invariant / quote;
        _safeBase = Vec.Where(
            purchases.HasLadder[i], _invariant / (quote + PoolFit.GetSafeInput(purchases, i) * _multiple));
    }

    /// <summary>Returns the cost of the last unit of a purchase that follows the dollars already spent.</summary>
    public Vec GetMarginalCost(Vec tokens, Vec spent, Vec tokensPerUnit)
    {
        var reserve = GetReserveAfter(tokens, spent);
        var cost = _invariant * tokensPerUnit / (_feeFactor * reserve * reserve);
        var needsLadder = reserve < _safeBase;
        return needsLadder.None
            ? cost
            : Vec.Select(needsLadder, Vec.Max(cost, BuyOnLadder(tokens, spent).LastPrice * tokensPerUnit), cost);
    }

    /// <summary>Returns the cost of a purchase that follows the dollars already spent.</summary>
    public Vec GetCost(Vec tokens, Vec spent)
    {
        var reserve = GetReserveAfter(tokens, spent);
        var cost = _invariant / reserve * tokens / (_feeFactor * GetReserveAfter(tokens: 0, spent));
        var needsLadder = reserve < _safeBase;
        return needsLadder.None ? cost : Vec.Select(needsLadder, Vec.Max(cost, BuyOnLadder(tokens, spent).Cost), cost);
    }

    private Vec GetReserveAfter(Vec tokens, Vec spent)
    {
        var reserve = _invariant / (_quote + _feeFactor * spent);
        return Vec.Max(reserve - tokens, reserve * MinRemainingShare);
    }

    /// <summary>Returns the cost of the tokens that the ladder offers, and the price of the last token.</summary>
    private (Vec Cost, Vec LastPrice) BuyOnLadder(Vec tokens, Vec spent)
    {
        var ladder = _purchases.Ladder(_index, stackalloc Vec[LiquidityLadder.ExtendedMemorySize]);
        ladder.Scale(_multiple);

        // Restored depth lies below the spot price, where the ladder has no points, so it keeps the pool's prices.
        var inputBefore = _feeFactor * spent - _restored;
        var restoredTokens = Vec.Max(GetReserveAfter(tokens: 0, spent) - _baseAtSpot, 0);
        var output = ladder.AmountOut(inputBefore) + tokens - restoredTokens;
        var maxOutput = ladder.GetMaxOutput() * (1 - MinRemainingShare);
        var input = ladder.AmountIn(Vec.Clamp(output, 0, maxOutput));
        var prohibitivePrice = ProhibitiveRatio * _purchases.Spot[_index];
        var price = Vec.Select(output > maxOutput, prohibitivePrice, ladder.PriceAfter(input));
        return ((input - inputBefore) / _feeFactor, price / _feeFactor);
    }
}
