using ScenarioGrid.Kernel.Margin;

namespace ScenarioGrid.Starters.Perpetuals;

/// <summary>The valuation of an exchange's accounts for <see cref="AdverseMoves"/>.</summary>
/// <remarks>
/// An account's loss is the growth of its shortfall below the maintenance margin. It is attributed to the positions
/// that cause it, because each is closed in its own order book.
/// </remarks>
/// <param name="book">The accounts, under the terms to test.</param>
/// <param name="factors">The price factors.</param>
internal sealed class ExchangeMoves(MarginBook book, IReadOnlyList<ExchangeFactor> factors)
{
    /// <summary>The number of accounts with long and short positions against which markets move apart.</summary>
    private const int MaxSpreads = 32;

    /// <summary>Returns the arrangements to test in addition to the crash and the squeeze.</summary>
    public List<double[]> Choose()
    {
        var spreads = book.Accounts.Select(GetNetPositions).Where(net => net.Min() < 0 && net.Max() > 0);
        var moves = new AdverseMoves(factors.Count, ComputeLosses)
        {
            // New terms admit positions that the book does not have yet.
            RequiredAlone = Enumerable.Range(0, factors.Count).Where(index => factors[index].IsChanged),
            Spreads = spreads.OrderByDescending(net => net.Sum(Math.Abs)).Take(MaxSpreads),
        };
        return moves.Choose();
    }

    private static double GetShortfall(MarginState state) => Math.Max(state.MaintenanceMargin - state.Equity, 0);

    private double GetSignedValue(MarginPosition position) => position.Size * book.Markets[position.Market].MarkPrice;

    private double[] GetNetPositions(MarginAccount account)
    {
        double GetNet(ExchangeFactor factor) => account.Positions.Where(held => factor.Markets.Contains(held.Market))
            .Sum(GetSignedValue);
        return [.. factors.Select(GetNet)];
    }

    private double[] ComputeLosses(double[] shares)
    {
        var moves = new double[book.Markets.Count];
        foreach (var (factor, share) in factors.Zip(shares))
        {
            foreach (var market in factor.Markets)
            {
                moves[market] = share * factor.Move;
            }
        }

        return [.. book.Accounts.SelectMany(account => AttributeLoss(account, moves))];
    }

    private IEnumerable<double> AttributeLoss(MarginAccount account, double[] moves)
    {
        var shortfall = GetShortfall(book.Evaluate(account, moves)) - GetShortfall(book.Evaluate(account));
        var losses = account.Positions.Select(held => Math.Max(-GetSignedValue(held) * moves[held.Market], 0)).ToList();
        var total = losses.Sum();
        return losses.Select(loss => total > 0 ? shortfall * loss / total : 0);
    }
}
