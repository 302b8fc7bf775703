using ScenarioGrid.Engine.Reduction;
using ScenarioGrid.Kernel.Positions;

namespace ScenarioGrid.Engine.Perpetuals;

/// <summary>The deterministic reduction of a book of perpetual positions to a given number of rows.</summary>
/// <remarks>
/// <para>
/// The largest positions keep half of the rows. The others are sorted by margin ratio on each side, because that ratio
/// determines the liquidation price under any maintenance margin. The group whose split removes the most value-weighted
/// variance is split until all rows are used. A merged row has the total size, entry value and collateral of its group.
/// </para>
/// <code>
/// error = sum |reduced - full| / max(sum full, 0.01 % of the book's value per move)
/// </code>
/// <para>The sums run over price moves from -50 % to +50 % in steps of 0.5 %, at a maintenance margin of 3 %.</para>
/// </remarks>
internal static class PerpetualReduction
{
    /// <summary>The number of rows if the campaign does not give one.</summary>
    public const int DefaultRows = 128;

    /// <summary>The smallest number of rows.</summary>
    public const int MinRows = 8;

    /// <summary>The largest number of rows. The time of auto-deleveraging grows with its square.</summary>
    public const int MaxRows = 1000;

    private const int MovesPerSide = 100;
    private const double MoveStep = 0.005;
    private const double MaintenanceMargin = 0.03;
    private const double NegligibleShare = 1e-4;

    /// <summary>Returns the book with at most the given number of rows, and with the errors that this causes.</summary>
    public static LoadedPerpetualBook Reduce(LoadedPerpetualBook loaded, int rows)
    {
        var full = loaded.Book;
        var price = full.MarkPrice;

        // Sorting by content makes the result independent of the order of the file.
        var bySize = full.Positions.OrderByDescending(position => Math.Abs(position.Size))
            .ThenBy(position => position.Size).ThenBy(position => position.EntryPrice)
            .ThenBy(position => position.Collateral).ToArray();
        full = full with { Positions = bySize };
        if (bySize.Length <= rows)
        {
            return loaded with { Book = full };
        }

        var kept = rows / 2;
        var groups = bySize.Skip(kept).OrderBy(position => position.GetMarginRatio(price))
            .GroupBy(position => position.Size > 0).Select(side => new Group(side.ToArray(), price)).ToList();
        while (kept + groups.Count < rows && groups.MaxBy(group => group.Gain) is { Gain: > 0 } widest)
        {
            groups.Remove(widest);
            groups.AddRange(widest.Split());
        }

        var reduced = new PerpetualBook(price, [.. bySize.Take(kept), .. groups.Select(group => group.Merge())]);
        var exact = SumLosses(full);
        var merged = SumLosses(reduced);
        var floor = NegligibleShare * (full.GetOpenInterest(isLong: true) + full.GetOpenInterest(isLong: false));
        return loaded with
        {
            Book = reduced,
            LiquidatableError = ReductionError.Compare(exact.Liquidatable, merged.Liquidatable, floor),
            DeficitError = ReductionError.Compare(exact.Deficit, merged.Deficit, floor),
        };
    }

    private static (double[] Liquidatable, double[] Deficit) SumLosses(PerpetualBook book)
    {
        var liquidatable = new double[2 * MovesPerSide + 1];
        var deficit = new double[liquidatable.Length];
        foreach (var position in book.Positions)
        {
            for (var move = 0; move < liquidatable.Length; move++)
            {
                var price = book.MarkPrice * (1 + (move - MovesPerSide) * MoveStep);
                var value = position.GetValue(price);
                var equity = position.GetEquity(price);
                liquidatable[move] += equity < MaintenanceMargin * value ? value : 0;
                deficit[move] += equity < 0 ? -equity : 0;
            }
        }

        return (liquidatable, deficit);
    }

    /// <summary>Positions on one side with consecutive margin ratios, and the best place to split them.</summary>
    private sealed class Group
    {
        private readonly ArraySegment<PerpetualPosition> _positions;
        private readonly double _price;
        private readonly int _splitIndex;

        public Group(ArraySegment<PerpetualPosition> positions, double price)
        {
            _positions = positions;
            _price = price;
            var weight = positions.Sum(position => Math.Abs(position.Size));
            var mean = positions.Sum(position => Math.Abs(position.Size) * GetFeature(position)) / weight;
            var leftWeight = 0.0;
            var leftDeviation = 0.0;
            for (var index = 1; index < positions.Count; index++)
            {
                var position = positions[index - 1];
                leftWeight += Math.Abs(position.Size);
                leftDeviation += Math.Abs(position.Size) * (GetFeature(position) - mean);
                var gain = leftDeviation * leftDeviation * weight / (leftWeight * (weight - leftWeight));
                if (double.IsFinite(gain) && gain > Gain)
                {
                    Gain = gain;
                    _splitIndex = index;
                }
            }
        }

        /// <summary>The weighted sum of squares that the best split removes, or 0 if there is none.</summary>
        public double Gain { get; }

        public Group[] Split() => [new(_positions[.._splitIndex], _price), new(_positions[_splitIndex..], _price)];

        public PerpetualPosition Merge()
        {
            var size = _positions.Sum(position => position.Size);
            var entryValue = _positions.Sum(position => position.Size * position.EntryPrice);
            var collateral = _positions.Sum(position => position.Collateral);
            return new PerpetualPosition(size, entryValue / size, collateral, _positions.Count);
        }

        /// <summary>
        /// Maps the margin ratio to a bounded number, so that few rows go to positions that only extreme moves reach.
        /// </summary>
        private double GetFeature(PerpetualPosition position)
        {
            var ratio = Math.Min(position.GetMarginRatio(_price), position.Size > 0 ? 1 : 2);
            return ratio / (1 + Math.Abs(ratio));
        }
    }
}
