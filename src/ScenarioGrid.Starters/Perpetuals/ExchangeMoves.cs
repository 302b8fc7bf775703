using ScenarioGrid.Kernel.Margin;

namespace ScenarioGrid.Starters.Perpetuals;

/// <summary>The valuation of an exchange's accounts for <see cref="AdverseMoves"/>.</summary>
/// <remarks>An account's loss is the growth of its shortfall below the maintenance margin.</remarks>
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

    private double[] GetNetPositions(MarginAccount account)
    {
        double GetNet(ExchangeFactor factor) => account.Positions.Where(held => factor.Markets.Contains(held.Market))
            .Sum(held => held.Size * book.Markets[held.Market].MarkPrice);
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

        double GetLoss(MarginAccount account) =>
            GetShortfall(book.Evaluate(account, moves)) - GetShortfall(book.Evaluate(account));
        return [.. book.Accounts.Select(GetLoss)];
    }
}
