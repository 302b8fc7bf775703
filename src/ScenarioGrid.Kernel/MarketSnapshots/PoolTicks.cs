using ScenarioGrid.Kernel.Inputs;

namespace ScenarioGrid.Kernel.MarketSnapshots;

/// <summary>The liquidity of a concentrated pool between its ticks, relative to its current price.</summary>
/// <remarks>
/// An edge is the square root of a tick's price divided by the current price. Moving the price between two adjacent
/// edges takes the liquidity between them times their difference, in dollars.
/// </remarks>
public sealed class PoolTicks : IInputData
{
    /// <summary>The smallest accepted value of a pool, in dollars.</summary>
    public const double MinValue = 1e3;

    /// <summary>The largest accepted value of a pool, in dollars.</summary>
    public const double MaxValue = 1e11;

    /// <summary>A bound on edges, their inverses and liquidity that keeps all products finite.</summary>
    private const double MaxMagnitude = 1e60;

    private readonly double[] _edges;
    private readonly double[] _liquidity;

    /// <summary>Creates the liquidity of a pool.</summary>
    /// <param name="edges">The edges, positive and ascending.</param>
    /// <param name="liquidity">The liquidity in dollars between each edge and the next.</param>
    /// <exception cref="ArgumentException">
    /// The edges do not ascend, a liquidity is negative, or there is no liquidity at the current price.
    /// </exception>
    public PoolTicks(ReadOnlySpan<double> edges, ReadOnlySpan<double> liquidity)
    {
        if (edges.Length != liquidity.Length + 1 || !(edges[0] > 1 / MaxMagnitude && edges[^1] < MaxMagnitude))
        {
            throw new ArgumentException("a pool needs positive edges, and one more edge than ranges");
        }

        for (var range = 0; range < liquidity.Length; range++)
        {
            var low = edges[range];
            var high = edges[range + 1];
            if (!(high > low && liquidity[range] is >= 0 and < MaxMagnitude))
            {
                throw new ArgumentException("the edges of a pool must ascend, and its liquidity must not be negative");
            }

            var current = Math.Clamp(1, low, high);
            Value += liquidity[range] * (current - low + (1 / current - 1 / high));
            CurrentLiquidity = low <= 1 && high > 1 ? liquidity[range] : CurrentLiquidity;
        }

        if (CurrentLiquidity == 0)
        {
            throw new ArgumentException("the pool has no liquidity at its current price");
        }

        _edges = edges.ToArray();
        _liquidity = liquidity.ToArray();
    }

    /// <summary>The square root of each tick's price divided by the current price, ascending.</summary>
    public ReadOnlySpan<double> Edges => _edges;

    /// <summary>The liquidity in dollars between each edge and the next.</summary>
    public ReadOnlySpan<double> Liquidity => _liquidity;

    /// <summary>The liquidity in dollars at the current price.</summary>
    public double CurrentLiquidity { get; }

    /// <summary>The current dollar price of the base token, or null if it is not known.</summary>
    public double? BasePrice { get; init; }

    /// <summary>The dollar value of both reserves at the current price.</summary>
    public double Value { get; }
}
