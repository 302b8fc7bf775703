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

    /// <summary>The share by which implied volatilities fall (assumed).</summary>
    public const double VolatilityFall = 0.2;

    public const int HorizonDays = 2;

    private const double HorizonYears = HorizonDays / 365.0;

    /// <summary>The time to expiry at which an option is worth its payoff. Option prices need a positive one.</summary>
    private const double ExpiredYears = 1e-12;

    /// <summary>Returns the relative price moves to test in addition to the crash and the rally.</summary>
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

        return new AdverseMoves(factors: 1, ComputeLosses).Choose().ConvertAll(shares => Size * shares[0]);
    }

    /// <summary>Returns the largest loss in dollars among all moves, if the positions are not traded.</summary>
    public double ComputeWorstLoss() => Choose().Concat([-Size, Size]).Max(move => ComputeLoss(move));

    /// <summary>Returns true if a calm market exceeds a loss in dollars only if implied volatilities fall.</summary>
    public bool NeedsVolatilityFallToLose(double loss) =>
        ComputeLoss(move: 0) <= loss && ComputeLoss(move: 0, -VolatilityFall) > loss;

    private static DeskOption Age(DeskOption option) =>
        option with { Years = Math.Max(option.Years - HorizonYears, ExpiredYears) };

    private double ComputeLoss(double move, double volatilityMove = 0)
    {
        var atHorizon = holdings with { Options = [.. holdings.Options.Select(Age)] };
        return computeValue(holdings) - computeValue(atHorizon.Move(move, volatilityMove));
    }
}
