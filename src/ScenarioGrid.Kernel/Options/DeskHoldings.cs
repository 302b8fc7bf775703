namespace ScenarioGrid.Kernel.Options;

/// <summary>The coins, futures and options that a desk holds in one underlying.</summary>
/// <param name="Spot">The price of the underlying in dollars per coin.</param>
/// <param name="Coins">The coins held. The number is negative if they are borrowed.</param>
/// <param name="Futures">The dated and perpetual futures.</param>
/// <param name="Options">The options.</param>
public sealed record DeskHoldings(
    double Spot, double Coins, IReadOnlyList<DeskFuture> Futures, IReadOnlyList<DeskOption> Options)
{
    /// <summary>The number of options, long and short, in coins.</summary>
    public double GrossOptions => Options.Sum(option => Math.Abs(option.Size));

    /// <summary>The sizes of all positions, long and short, times the spot price, in dollars.</summary>
    public double Notional => Spot * (GrossOptions + Math.Abs(Coins) + Futures.Sum(future => Math.Abs(future.Size)));

    /// <summary>The net size in coins of the futures and any borrowed coins, for the margin.</summary>
    public double Perpetuals => Futures.Sum(future => future.Size) + Math.Min(Coins, 0);

    /// <summary>Returns the positions of one or more accounts with the same spot price, without netting any.</summary>
    public static DeskHoldings Combine(IReadOnlyList<DeskHoldings> parts)
    {
        ArgumentNullException.ThrowIfNull(parts);
        var futures = parts.SelectMany(part => part.Futures);
        var options = parts.SelectMany(part => part.Options);
        return new DeskHoldings(parts[0].Spot, parts.Sum(part => part.Coins), [.. futures], [.. options]);
    }

    /// <summary>Returns the holdings after an instant move of all prices and all implied volatilities.</summary>
    /// <param name="priceMove">The relative move of the prices. A fall of 30 % is -0.3.</param>
    /// <param name="volatilityMove">The relative move of the volatilities. A rise from 40 to 60 % is 0.5.</param>
    public DeskHoldings Move(double priceMove, double volatilityMove)
    {
        // Option prices need a positive forward and a positive volatility.
        const double MinMultiple = 1e-12;
        var priceMultiple = Math.Max(1 + priceMove, MinMultiple);
        var volatilityMultiple = Math.Max(1 + volatilityMove, MinMultiple);
        var futures = Futures.Select(future => future with { Price = future.Price * priceMultiple });
        var options = Options.Select(option => option with
        {
            Forward = option.Forward * priceMultiple,
            Volatility = option.Volatility * volatilityMultiple,
        });
        return new DeskHoldings(Spot * priceMultiple, Coins, [.. futures], [.. options]);
    }
}
