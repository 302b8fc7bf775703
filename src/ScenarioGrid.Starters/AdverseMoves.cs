namespace ScenarioGrid.Starters;

/// <summary>The choice of the price moves that harm an exchange or a desk, by exact valuation.</summary>
/// <remarks>
/// <para>
/// An arrangement has one number for each price factor: its move as a share of the assumed size. It is -1 for the full
/// fall and 1 for the full rise.
/// </para>
/// <para>
/// A valuation ignores liquidity and trading, so it only adds arrangements to the crash and the rally. Losses are
/// compared part by part, because the total of a crash would hide an account that only loses if markets move apart.
/// </para>
/// </remarks>
/// <param name="factors">The number of price factors.</param>
/// <param name="computeLosses">Returns the loss in dollars of each part of the book, such as a position.</param>
internal sealed class AdverseMoves(int factors, Func<double[], double[]> computeLosses)
{
    /// <summary>The largest number of arrangements that are chosen for their added loss.</summary>
    private const int MaxAdded = 3;

    /// <summary>The loss in dollars below which a difference counts as rounding.</summary>
    private const double MinLoss = 1;

    /// <summary>The share of their sizes by which markets move in opposite directions (assumed).</summary>
    /// <remarks>Two markets then end as far apart as when one moves alone.</remarks>
    private const double OpposedShare = 0.5;

    /// <summary>The smaller common moves. Options can lose most at a strike between the extremes.</summary>
    private static readonly double[] PartialShares = [-0.75, -0.5, -0.25, 0.25, 0.5, 0.75];

    /// <summary>The factors that must fall and rise alone, whatever today's positions lose.</summary>
    public IEnumerable<int> RequiredAlone { get; init; } = [];

    /// <summary>The net positions in each factor of the accounts against which markets may move apart.</summary>
    public IEnumerable<double[]> Spreads { get; init; } = [];

    /// <summary>Returns the arrangements to test in addition to a crash and a rally of all factors.</summary>
    public List<double[]> Choose()
    {
        List<double[]> chosen = factors > 1 ? [.. RequiredAlone.SelectMany(MoveAlone)] : [];
        var calm = MoveAll(0);
        if (computeLosses(calm).Any(loss => loss > MinLoss))
        {
            chosen.Add(calm);
        }

        var covered = chosen.Concat([MoveAll(-1), MoveAll(1)]).Select(computeLosses).Aggregate(TakeLarger);
        double GetAddedLoss(double[] losses) =>
            losses.Zip(covered, (loss, known) => Math.Max(loss - Math.Max(known, 0), 0)).Sum();

        var candidates = ListCandidates().Select(moves => (Moves: moves, Losses: computeLosses(moves))).ToList();
        for (var added = 0; added < MaxAdded; added++)
        {
            var worst = candidates.MaxBy(candidate => GetAddedLoss(candidate.Losses));
            if (GetAddedLoss(worst.Losses) <= MinLoss)
            {
                break;
            }

            chosen.Add(worst.Moves);
            covered = TakeLarger(covered, worst.Losses);
        }

        return chosen;
    }

    private static double[] TakeLarger(double[] first, double[] second) => [.. first.Zip(second, Math.Max)];

    private static double[] MoveAgainst(double[] positions) =>
        Array.ConvertAll(positions, position => OpposedShare * Math.Sign(-position));

    private IEnumerable<double[]> ListCandidates() =>
    [
        .. Enumerable.Range(0, factors).SelectMany(MoveAlone),
        .. Spreads.Select(MoveAgainst),
        .. PartialShares.Select(MoveAll),
    ];

    private double[] MoveAll(double share) => [.. Enumerable.Repeat(share, factors)];

    private IEnumerable<double[]> MoveAlone(int factor)
    {
        double[] Move(double share) => [.. Enumerable.Range(0, factors).Select(other => other == factor ? share : 0)];
        return [Move(-1), Move(1)];
    }
}
