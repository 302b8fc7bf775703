using ScenarioGrid.Kernel.Positions;

namespace ScenarioGrid.Engine.Inputs.Reduction;

/// <summary>The running sum of accounts that are merged into one row.</summary>
/// <remarks>
/// Holdings with their own threshold or bonus, as in e-mode, are summed apart from those with the asset's terms, so
/// that a change of the asset's terms still applies to the right balances. Their terms are averaged by the amount
/// supplied, which keeps the row's liquidation limit exact at all prices. Deposits that their owners do not use as
/// collateral are also summed apart, because liquidators cannot seize them.
/// </remarks>
/// <param name="assetCount">The number of assets in the book.</param>
internal sealed class AccountSum(int assetCount)
{
    private const int OwnThreshold = 1;
    private const int OwnBonus = 2;
    private const int NotCollateral = 4;
    private const int TermCombinations = 8;

    private readonly HoldingSum?[] _sums = new HoldingSum?[assetCount * TermCombinations];
    private int _count;

    /// <summary>Adds the holdings of one account.</summary>
    public void Add(ReadOnlySpan<Holding> holdings)
    {
        _count++;
        foreach (ref readonly var holding in holdings)
        {
            var terms = (holding.Threshold is null ? 0 : OwnThreshold) | (holding.Bonus is null ? 0 : OwnBonus);
            terms |= holding.Threshold == 0 ? NotCollateral : 0;
            ref var sum = ref _sums[holding.Asset * TermCombinations + terms];
            sum ??= new HoldingSum(holding);
            sum.Add(holding);
        }
    }

    /// <summary>Returns the merged row.</summary>
    public BookAccount ToRow() => new("", [.. _sums.OfType<HoldingSum>().Select(sum => sum.ToHolding())], _count);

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
