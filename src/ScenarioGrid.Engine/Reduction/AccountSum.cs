using ScenarioGrid.Kernel.Positions;

namespace ScenarioGrid.Engine.Reduction;

/// <summary>The merging of accounts into one row.</summary>
/// <remarks>
/// Holdings with their own threshold or bonus, as in e-mode, are summed apart from those with the asset's terms, so
/// that a change of the asset's terms still applies to the right balances. Their terms are averaged by the amount
/// supplied, which keeps the row's liquidation limit exact at all prices.
/// </remarks>
internal static class AccountSum
{
    private const int OwnThreshold = 1;
    private const int OwnBonus = 2;
    private const int TermCombinations = 4;

    /// <summary>Returns the sum of accounts, which are added in the given order.</summary>
    /// <param name="accounts">At least one account. A single account is returned as it is.</param>
    /// <param name="assetCount">The number of assets in the book.</param>
    public static BookAccount Compute(IEnumerable<BookAccount> accounts, int assetCount)
    {
        var sums = new HoldingSum?[assetCount * TermCombinations];
        var count = 0;
        BookAccount? first = null;
        foreach (var account in accounts)
        {
            first ??= account;
            count += account.Count;
            for (var index = 0; index < account.Holdings.Count; index++)
            {
                var holding = account.Holdings[index];
                var terms = (holding.Threshold is null ? 0 : OwnThreshold) | (holding.Bonus is null ? 0 : OwnBonus);
                ref var sum = ref sums[holding.Asset * TermCombinations + terms];
                sum ??= new HoldingSum(holding);
                sum.Add(holding);
            }
        }

        return count == first!.Count
            ? first
            : new BookAccount("", [.. sums.OfType<HoldingSum>().Select(sum => sum.ToHolding())], count);
    }

    /// <summary>A running sum. Terms are summed as deviations from the first, so equal terms stay exact.</summary>
    private sealed class HoldingSum(Holding first)
    {
        private double _supplied;
        private double _borrowed;
        private double _thresholdDeviation;
        private double _bonusDeviation;

        public void Add(in Holding holding)
        {
            _supplied += holding.Supplied;
            _borrowed += holding.Borrowed;
            _thresholdDeviation += holding.Supplied * ((holding.Threshold - first.Threshold) ?? 0);
            _bonusDeviation += holding.Supplied * ((holding.Bonus - first.Bonus) ?? 0);
        }

        public Holding ToHolding() => new(
            first.Asset, _supplied, _borrowed, Average(first.Threshold, _thresholdDeviation),
            Average(first.Bonus, _bonusDeviation));

        private double? Average(double? firstValue, double deviation) =>
            firstValue is { } value && _supplied > 0 ? Math.Clamp(value + deviation / _supplied, 0, 1) : firstValue;
    }
}
