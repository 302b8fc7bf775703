using ScenarioGrid.Kernel.Options;

namespace ScenarioGrid.Starters.Options;

/// <summary>The valuation of a desk at the horizon, for <see cref="AdverseMoves"/>.</summary>
/// <remarks>The desk is valued with and without its present delta, which a hedging rule may remove at any time.
/// </remarks>
/// <param name="holdings">The positions.</param>
/// <param name="computeValue">Returns the value of positions in dollars.</param>
internal sealed class DeskMoves(DeskHoldings holdings, Func<DeskHoldings, double> computeValue)
{
    /// <summary>The size of the crash and the rally (assumed).</summary>
    public const double Size = 0.2;

    public const int HorizonDays = 2;

    private const double HorizonYears = HorizonDays / 365.0;

    /// <summary>The time to expiry at which an option is worth its payoff. Option prices need a positive one.</summary>
    private const double ExpiredYears = 1e-12;

    /// <summary>Returns the relative price moves to test in addition to the crash and the rally.</summary>
    /// <remarks>A move of 0 is a calm market, in which implied volatility falls too.</remarks>
    public List<double> Choose()
    {
        const double Step = 0.001;
        var dollarDelta = (computeValue(holdings.Move(Step, 0)) - computeValue(holdings.Move(-Step, 0))) / (2 * Step);
        double[] ComputeLosses(double[] shares)
        {
            var move = Size * shares[0];
            var loss = ComputeLoss(move);
            return [loss, loss + dollarDelta * move];
        }

        var moves = new AdverseMoves(factors: 1, ComputeLosses).Choose().ConvertAll(shares => Size * shares[0]);

        // A calendar spread can gain from time decay, and still lose if implied volatility falls.
        var hasLongOption = holdings.Options.Any(option => option.Size > 0);
        return hasLongOption && !moves.Contains(0) ? [0, .. moves] : moves;
    }

    /// <summary>Returns the largest loss in dollars among all moves, if the positions are not traded.</summary>
    public double ComputeWorstLoss() => Choose().Concat([-Size, Size]).Max(move => ComputeLoss(move));

    private static DeskOption Age(DeskOption option) =>
        option with { Years = Math.Max(option.Years - HorizonYears, ExpiredYears) };

    private double ComputeLoss(double move)
    {
        var atHorizon = holdings with { Options = [.. holdings.Options.Select(Age)] };
        return computeValue(holdings) - computeValue(atHorizon.Move(move, 0));
    }
}
