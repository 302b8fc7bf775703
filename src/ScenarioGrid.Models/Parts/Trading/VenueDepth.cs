using ScenarioGrid.Models.Formulas.Amm;
using ScenarioGrid.Models.Formulas.Routing;
using ScenarioGrid.Models.Formulas.Security;

namespace ScenarioGrid.Models.Parts.Trading;

/// <summary>What it takes to move the spot of a venue while arbitrageurs pull it back, on some paths: a constant
/// product by its reserves, any other by its ladders.</summary>
public readonly ref struct VenueDepth
{
    /// <summary>Vectors of memory that a venue with ladders needs.</summary>
    public const int MemorySize = 2 * LiquidityLadder.LongMemorySize;

    private readonly Vec _x, _y, _gamma, _spot;
    private readonly Mask _isLadder, _isIdle;
    private readonly LiquidityLadder _sell, _buy;

    /// <summary>The venue of some orders, idle where nobody does arbitrage; needs <see cref="MemorySize"/> vectors
    /// where any path has a ladder.</summary>
    public VenueDepth(Orders<Token> sales, Orders<Usd> purchases, Mask isIdle, int i, Span<Vec> memory)
    {
        (_x, _y, _gamma, _spot) = (sales.Reserve[i], purchases.Reserve[i], 1 - sales.Fee[i], sales.Spot[i]);
        (_isLadder, _isIdle) = (sales.Curve[i] >= 0.5, isIdle);
        if (_isLadder.Any)
        {
            _sell = new(memory[..LiquidityLadder.LongMemorySize], isSell: true, _spot, sales.Depths, i);
            _buy = new(memory[LiquidityLadder.LongMemorySize..], isSell: false, _spot, purchases.Depths, i);
        }
    }

    /// <summary>What moving the spot from the fair price to a multiple of it takes, fees aside.</summary>
    public Round Move(Vec price, Vec multiple)
    {
        var root = Vec.Sqrt(multiple);
        var isUp = multiple >= 1;

        // The reserve when the spot is at the fair price: during the attack it is not.
        var y = Vec.Sqrt(_x * _y * price);
        Vec quote = y * Vec.Abs(root - 1), worth = y * Vec.Abs(1 - 1 / root);
        var loss = TwapManipulation.Loss(y, multiple);
        if (_isLadder.Any)
        {
            var target = price * multiple;
            var (quoteOfBins, tokens) = Between(Vec.Min(price, target), Vec.Max(price, target));
            quote = Vec.Select(_isLadder, quoteOfBins, quote);
            worth = Vec.Select(_isLadder, tokens * price, worth);
            loss = Vec.Select(_isLadder, Vec.Select(isUp, quote - worth, worth - quote), loss);
        }

        // On the way down tokens go in and quote comes out.
        return new Round(Vec.Select(isUp, quote, worth), Vec.Select(isUp, worth, quote), loss);
    }

    /// <summary>Quote to spend, with the fee, to lift the spot to a multiple of the fair price after arbitrage; 0 where
    /// it stands above.</summary>
    public Vec QuoteToLift(Vec price, Vec multiple)
    {
        var trade = ConstantProduct.ArbitrageTo(_x, _y, _gamma, Pull(price));
        var x = _x + (trade.BaseIn - trade.BaseOut);
        var y = _y + (trade.QuoteIn - trade.QuoteOut);
        var wanted = ConstantProduct.InputToMultiple(y, multiple * price * x / y, _gamma);
        return _isLadder.None ? wanted
            : Vec.Select(_isLadder, Between(AfterArbitrage(price), price * multiple).Quote / _gamma, wanted);
    }

    /// <summary>Base to sell, with the fee, that lowers the spot after arbitrage by a fraction of itself.</summary>
    public Vec BaseToLower(Vec price, Vec fall)
    {
        var trade = ConstantProduct.ArbitrageTo(_x, _y, _gamma, Pull(price));
        var x = _x + (trade.BaseIn - trade.BaseOut);
        var reach = ConstantProduct.InputToMultiple(x, 1 / (1 - fall), _gamma);
        if (_isLadder.None)
        {
            return reach;
        }

        var spot = AfterArbitrage(price);
        return Vec.Select(_isLadder, Between(spot * (1 - fall), spot).Base / _gamma, reach);
    }

    /// <summary>The arbitrage that takes a lifted spot back to the fair price: base in, quote out.</summary>
    public (Vec BaseIn, Vec QuoteOut) SellTo(Vec price)
    {
        var trade = ConstantProduct.ArbitrageTo(_x, _y, _gamma, Pull(price));
        if (_isLadder.None)
        {
            return (trade.BaseIn, trade.QuoteOut);
        }

        var net = _sell.Until(price / _gamma);
        return (Vec.Select(_isLadder, net / _gamma, trade.BaseIn),
            Vec.Select(_isLadder, _sell.Out(net), trade.QuoteOut));
    }

    /// <summary>The arbitrage that takes a lowered spot back to the fair price: quote in, base out.</summary>
    public (Vec QuoteIn, Vec BaseOut) BuyTo(Vec price)
    {
        var trade = ConstantProduct.ArbitrageTo(_x, _y, _gamma, Pull(price));
        if (_isLadder.None)
        {
            return (trade.QuoteIn, trade.BaseOut);
        }

        var net = _buy.Until(price * _gamma);
        return (Vec.Select(_isLadder, net / _gamma, trade.QuoteIn),
            Vec.Select(_isLadder, _buy.Out(net), trade.BaseOut));
    }

    /// <summary>Spot after arbitrageurs have taken it to the edge of their band around the fair price.</summary>
    public Vec AfterArbitrage(Vec price) => Vec.Clamp(_spot, Pull(price) * _gamma, Pull(price) / _gamma);

    /// <summary>Where arbitrageurs pull the spot: nowhere without them.</summary>
    private Vec Pull(Vec price) => Vec.Select(_isIdle, _spot, price);

    /// <summary>Net quote in and base out on the way up from one price to another; 0 where that is no way up.</summary>
    private (Vec Quote, Vec Base) Between(Vec from, Vec to)
    {
        var (lowQuote, lowBase) = FromSpot(from);
        var (highQuote, highBase) = FromSpot(to);
        return (Vec.Max(highQuote - lowQuote, 0), Vec.Max(highBase - lowBase, 0));
    }

    /// <summary>Net quote in and base out from the spot to a price, negative below the spot.</summary>
    private (Vec Quote, Vec Base) FromSpot(Vec price)
    {
        var above = Vec.Max(price, _spot);
        var below = Vec.Min(price, _spot);
        Vec quoteIn = _buy.Until(above), baseIn = _sell.Until(below);
        return (quoteIn - _sell.Out(baseIn), _buy.Out(quoteIn) - baseIn);
    }
}

/// <summary>A push of the spot: what is paid in, what comes out of it, both at the fair price, and the loss when it is
/// taken back.</summary>
public readonly record struct Round(Vec In, Vec Out, Vec Loss);
