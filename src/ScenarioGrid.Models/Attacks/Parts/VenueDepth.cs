using ScenarioGrid.Models.Formulas.Amm;
using ScenarioGrid.Models.Formulas.Routing;
using ScenarioGrid.Models.Formulas.Security;
using ScenarioGrid.Models.Parts.Trading;

namespace ScenarioGrid.Models.Attacks.Parts;

/// <summary>
/// The amounts needed to move a venue's spot price against arbitrageurs, for one vector of paths. For a
/// constant-product pool, they are computed from the reserves, and for a concentrated, stableswap or weighted pool from
/// its curve. Any other venue publishes depth ladders, which list the input that moves its price by each of a fixed set
/// of distances. The fair price, which the public methods receive as <c>price</c>, is the price without manipulation.
/// </summary>
public readonly ref struct VenueDepth
{
    /// <summary>Number of vectors of scratch memory needed for a venue with ladders.</summary>
    public const int MemorySize = 2 * LiquidityLadder.ExtendedMemorySize;

    private readonly Vec _baseReserve;
    private readonly Vec _quoteReserve;
    private readonly Vec _gamma;
    private readonly Vec _spot;
    private readonly Mask _isLadder;
    private readonly Mask _hasNoArbitrage;
    private readonly LiquidityLadder _sellLadder;
    private readonly LiquidityLadder _buyLadder;

    /// <summary>
    /// Reads the venue that the orders are sent to. <paramref name="hasNoArbitrage"/> marks the paths without
    /// arbitrage. If any path has a ladder, <paramref name="memory"/> must hold <see cref="MemorySize"/> vectors.
    /// </summary>
    public VenueDepth(Orders<Token> sales, Orders<Usd> purchases, Mask hasNoArbitrage, int i, Span<Vec> memory)
    {
        _baseReserve = sales.Reserve[i];
        _quoteReserve = purchases.Reserve[i];
        _gamma = 1 - sales.Fee[i];
        _spot = sales.Spot[i];
        _isLadder = sales.HasLadder[i];
        _hasNoArbitrage = hasNoArbitrage;
        if (_isLadder.Any)
        {
            var sellMemory = memory[..LiquidityLadder.ExtendedMemorySize];
            var buyMemory = memory[LiquidityLadder.ExtendedMemorySize..];
            _sellLadder = new(sellMemory, isSell: true, _spot, sales.Depths, i);
            _buyLadder = new(buyMemory, isSell: false, _spot, purchases.Depths, i);
        }
    }

    /// <summary>The exact curve of a pool, which takes the place of its ladders.</summary>
    internal PoolCurve? Curve { get; init; }

    /// <summary>
    /// Returns the amounts needed to move the spot price from the fair price to a multiple of it, excluding fees.
    /// </summary>
    public PricePush ComputePush(Vec price, Vec multiple)
    {
        var root = Vec.Sqrt(multiple);
        var isUp = multiple >= 1;

        // Use the quote reserve at the fair price, which differs from the actual reserve during an attack.
        var fairQuoteReserve = Vec.Sqrt(_baseReserve * _quoteReserve * price);
        var quote = fairQuoteReserve * Vec.Abs(root - 1);
        var tokenValue = fairQuoteReserve * Vec.Abs(1 - 1 / root);
        var loss = ManipulationLoss.PerBlock(fairQuoteReserve, multiple);
        if (_isLadder.Any)
        {
            var target = price * multiple;
            var (ladderQuote, tokens) = Between(Vec.Min(price, target), Vec.Max(price, target));
            quote = Vec.Select(_isLadder, ladderQuote, quote);
            tokenValue = Vec.Select(_isLadder, tokens * price, tokenValue);
            loss = Vec.Select(_isLadder, Vec.Select(isUp, quote - tokenValue, tokenValue - quote), loss);
        }

        // On the way down tokens go in and quote comes out.
        return new PricePush(Vec.Select(isUp, quote, tokenValue), Vec.Select(isUp, tokenValue, quote), loss);
    }

    /// <summary>Returns the multiple of the fair price that a share of a push's input reaches.</summary>
    public Vec ScaleMultiple(Vec price, Vec multiple, Vec share)
    {
        var isUp = multiple >= 1;
        var inPool = ManipulationLoss.ScaleMultiple(multiple, share);
        if (_isLadder.None)
        {
            return inPool;
        }

        if (Curve is { } curve)
        {
            return curve.GetPriceAfter(price, isUp, share * ComputePush(price, multiple).In) / price;
        }

        // The input is quote on the way up and base on the way down. Both are counted from the spot price.
        var start = FromSpot(price);
        var end = FromSpot(price * multiple);
        var quote = start.Quote + share * (end.Quote - start.Quote);
        var tokens = start.Base + share * (end.Base - start.Base);
        var quoteIn = Vec.Select(isUp, Vec.Max(quote, 0), _buyLadder.AmountIn(Vec.Max(tokens, 0)));
        var baseIn = Vec.Select(isUp, _sellLadder.AmountIn(Vec.Max(-quote, 0)), Vec.Max(-tokens, 0));
        var reached = Vec.Select(quoteIn > 0, _buyLadder.PriceAfter(quoteIn), _sellLadder.PriceAfter(baseIn)) / price;

        // A larger input than the push's may exceed all liquidity, which gives no finite price.
        var onLadder = Vec.Clamp(reached, Vec.Min(multiple, 1), Vec.Max(multiple, 1));
        return Vec.Select(_isLadder & (share < 1), onLadder, inPool);
    }

    /// <summary>
    /// Returns the quote, including the fee, that raises the post-arbitrage spot price to a multiple of the fair price.
    /// Returns 0 if the price is already higher.
    /// </summary>
    public Vec QuoteToRaise(Vec price, Vec multiple)
    {
        var trade = ConstantProduct.ArbitrageTo(_baseReserve, _quoteReserve, _gamma, ArbitrageTarget(price));
        var baseAfter = _baseReserve + (trade.BaseIn - trade.BaseOut);
        var quoteAfter = _quoteReserve + (trade.QuoteIn - trade.QuoteOut);
        var quoteIn = ConstantProduct.InputToMultiple(quoteAfter, multiple * price * baseAfter / quoteAfter, _gamma);
        return _isLadder.None
            ? quoteIn
            : Vec.Select(_isLadder, Between(AfterArbitrage(price), price * multiple).Quote / _gamma, quoteIn);
    }

    /// <summary>
    /// Returns the base, including the fee, that lowers the post-arbitrage spot price to the given multiple of itself.
    /// </summary>
    public Vec BaseToLower(Vec price, Vec multiple)
    {
        var trade = ConstantProduct.ArbitrageTo(_baseReserve, _quoteReserve, _gamma, ArbitrageTarget(price));
        var baseAfter = _baseReserve + (trade.BaseIn - trade.BaseOut);
        var baseIn = ConstantProduct.InputToMultiple(baseAfter, 1 / multiple, _gamma);
        if (_isLadder.None)
        {
            return baseIn;
        }

        var spot = AfterArbitrage(price);
        return Vec.Select(_isLadder, Between(spot * multiple, spot).Base / _gamma, baseIn);
    }

    /// <summary>Returns the arbitrage trade that brings a raised spot price back to the fair price.</summary>
    public (Vec BaseIn, Vec QuoteOut) SellTo(Vec price)
    {
        var trade = ConstantProduct.ArbitrageTo(_baseReserve, _quoteReserve, _gamma, ArbitrageTarget(price));
        if (_isLadder.None)
        {
            return (trade.BaseIn, trade.QuoteOut);
        }

        var (quote, tokens) = Between(price / _gamma, _spot);
        return (Vec.Select(_isLadder, tokens / _gamma, trade.BaseIn), Vec.Select(_isLadder, quote, trade.QuoteOut));
    }

    /// <summary>Returns the arbitrage trade that brings a lowered spot price back to the fair price.</summary>
    public (Vec QuoteIn, Vec BaseOut) BuyTo(Vec price)
    {
        var trade = ConstantProduct.ArbitrageTo(_baseReserve, _quoteReserve, _gamma, ArbitrageTarget(price));
        if (_isLadder.None)
        {
            return (trade.QuoteIn, trade.BaseOut);
        }

        var (quote, tokens) = Between(_spot, price * _gamma);
        return (Vec.Select(_isLadder, quote / _gamma, trade.QuoteIn), Vec.Select(_isLadder, tokens, trade.BaseOut));
    }

    /// <summary>
    /// Returns the spot price after arbitrageurs have moved it into the fee band around the fair price.
    /// </summary>
    public Vec AfterArbitrage(Vec price) =>
        Vec.Clamp(_spot, ArbitrageTarget(price) * _gamma, ArbitrageTarget(price) / _gamma);

    /// <summary>
    /// Returns the arbitrageurs' target: the fair price, or the current spot price if there is no arbitrage.
    /// </summary>
    private Vec ArbitrageTarget(Vec price) => Vec.Select(_hasNoArbitrage, _spot, price);

    /// <summary>
    /// Returns the net quote input and base output that raise the price from one level to another. Both are 0 if the
    /// second price is not higher.
    /// </summary>
    private (Vec Quote, Vec Base) Between(Vec from, Vec to)
    {
        if (Curve is { } curve)
        {
            return curve.Between(from, Vec.Max(from, to));
        }

        var (lowQuote, lowBase) = FromSpot(from);
        var (highQuote, highBase) = FromSpot(to);
        return (Vec.Max(highQuote - lowQuote, 0), Vec.Max(highBase - lowBase, 0));
    }

    /// <summary>
    /// Returns the net quote input and base output between the spot price and another price. Both are negative below
    /// the spot price.
    /// </summary>
    private (Vec Quote, Vec Base) FromSpot(Vec price)
    {
        var above = Vec.Max(price, _spot);
        var below = Vec.Min(price, _spot);
        var quoteIn = _buyLadder.InputUntilPrice(above);
        var baseIn = _sellLadder.InputUntilPrice(below);
        return (quoteIn - _sellLadder.AmountOut(baseIn), _buyLadder.AmountOut(quoteIn) - baseIn);
    }
}

/// <summary>
/// One push of the spot price: its input and output, both valued at the fair price, and the loss when it is reversed.
/// </summary>
public readonly record struct PricePush(Vec In, Vec Out, Vec Loss)
{
    /// <summary>Returns the first push on the given paths and the second elsewhere.</summary>
    public static PricePush Select(Mask isFirst, in PricePush first, in PricePush second) => new(
        Vec.Select(isFirst, first.In, second.In),
        Vec.Select(isFirst, first.Out, second.Out),
        Vec.Select(isFirst, first.Loss, second.Loss));
}
