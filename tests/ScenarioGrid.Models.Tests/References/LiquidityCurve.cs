namespace ScenarioGrid.Models.Tests.References;

/// <summary>
/// Concentrated liquidity over ranges of the square-root price. The fee is charged on the input and is not added to the
/// reserves.
/// </summary>
/// <remarks>
/// <para>A range lies between the square-root prices a and b and has the liquidity L.</para>
/// <code>
/// base in the range  = L * (1/a - 1/b)
/// quote in the range = L * (b - a)
/// marginal ask       = price / (1 - fee)
/// marginal bid       = price * (1 - fee)
/// </code>
/// <para>A constant-product pool is one range from 0 to infinity, with L = sqrt(reserveBase * reserveQuote).</para>
/// </remarks>
public sealed class LiquidityCurve
{
    private readonly double _gamma;
    private readonly double[] _edges;
    private readonly double[] _liquidity;

    /// <param name="root">Square root of the price.</param>
    /// <param name="gamma">1 - fee, positive.</param>
    /// <param name="edges">Square-root prices at the boundaries of the ranges, in ascending order.</param>
    /// <param name="liquidity">Liquidity of each range.</param>
    /// <exception cref="ArgumentException">The number of edges is not the number of ranges plus one.</exception>
    public LiquidityCurve(double root, double gamma, double[] edges, double[] liquidity)
    {
        ArgumentNullException.ThrowIfNull(edges);
        ArgumentNullException.ThrowIfNull(liquidity);
        if (edges.Length != liquidity.Length + 1)
        {
            throw new ArgumentException($"{liquidity.Length} ranges have {liquidity.Length + 1} edges, not "
                + $"{edges.Length}", nameof(edges));
        }

        SqrtPrice = root;
        _gamma = gamma;
        _edges = edges;
        _liquidity = liquidity;
    }

    /// <summary>Square root of the price.</summary>
    public double SqrtPrice { get; private set; }

    /// <summary>Marginal price at which the curve sells the base asset.</summary>
    public double Ask => SqrtPrice * SqrtPrice / _gamma;

    /// <summary>Marginal price at which the curve buys the base asset.</summary>
    public double Bid => _gamma * SqrtPrice * SqrtPrice;

    /// <summary>Creates a constant-product pool.</summary>
    public static LiquidityCurve ConstantProduct(double reserveBase, double reserveQuote, double gamma) => new(
        Math.Sqrt(reserveQuote / reserveBase), gamma, [0, double.PositiveInfinity],
        [Math.Sqrt(reserveBase * reserveQuote)]);

    /// <summary>Buys or sells up to a base amount, and stops when the marginal price reaches the given price.</summary>
    internal (double Base, double Quote) Trade(bool isBuy, double price, double max) =>
        isBuy ? BuyUpTo(price, max) : SellDownTo(price, max);

    /// <summary>Buys up to an amount of base while the marginal ask is below a price.</summary>
    /// <returns>Base received, and quote paid including the fee.</returns>
    public (double Base, double Quote) BuyUpTo(double price, double max)
    {
        double taken = 0;
        double paid = 0;
        var target = Math.Sqrt(_gamma * price);
        for (var i = 0; i < _liquidity.Length && taken < max; i++)
        {
            var low = Math.Max(SqrtPrice, _edges[i]);
            var high = Math.Min(target, _edges[i + 1]);
            if (low >= high)
            {
                continue;
            }

            var available = _liquidity[i] * (1 / low - 1 / high);
            var isEnough = available >= max - taken;
            var end = isEnough && _liquidity[i] > 0 ? 1 / (1 / low - (max - taken) / _liquidity[i]) : high;
            end = Math.Min(end, high);
            var moved = isEnough ? max - taken : available;
            paid += moved * low * end / _gamma;
            taken = isEnough ? max : taken + available;
            SqrtPrice = end;
        }

        return (taken, paid);
    }

    /// <summary>Sells up to an amount of base while the marginal bid is above a price.</summary>
    /// <returns>Base sold including the fee, and quote received.</returns>
    public (double Base, double Quote) SellDownTo(double price, double max)
    {
        double given = 0;
        double taken = 0;
        var target = Math.Sqrt(price / _gamma);
        for (var i = _liquidity.Length - 1; i >= 0 && given < max; i--)
        {
            var low = Math.Max(target, _edges[i]);
            var high = Math.Min(SqrtPrice, _edges[i + 1]);
            if (low >= high)
            {
                continue;
            }

            var available = _liquidity[i] * (1 / low - 1 / high) / _gamma;
            var isEnough = available >= max - given;
            var end = isEnough && _liquidity[i] > 0
                ? 1 / (1 / high + (max - given) * _gamma / _liquidity[i])
                : low;
            end = Math.Max(end, low);
            var moved = isEnough ? max - given : available;
            taken += moved * _gamma * high * end;
            given = isEnough ? max : given + available;
            SqrtPrice = end;
        }

        return (given, taken);
    }
}
