using ScenarioGrid.Kernel.Positions;

namespace ScenarioGrid.Kernel.Reserves;

/// <summary>The accounts that a change of terms makes liquidatable at once.</summary>
/// <param name="Debt">Their whole debt in dollars.</param>
/// <param name="Accounts">Their number.</param>
public readonly record struct ForcedLiquidations(double Debt, int Accounts)
{
    /// <summary>Compares two books that have the same accounts in the same order, each at its own prices.</summary>
    public static ForcedLiquidations Compute(PositionBook current, PositionBook proposed)
    {
        ArgumentNullException.ThrowIfNull(current);
        ArgumentNullException.ThrowIfNull(proposed);
        var prices = current.GetPrices();
        var proposedPrices = proposed.GetPrices();
        var total = default(ForcedLiquidations);
        foreach (var (before, after) in current.Accounts.Zip(proposed.Accounts))
        {
            if (!current.Evaluate(before, prices).IsLiquidatable
                && proposed.Evaluate(after, proposedPrices) is { IsLiquidatable: true } value)
            {
                total = new ForcedLiquidations(total.Debt + value.Debt, total.Accounts + before.Count);
            }
        }

        return total;
    }
}
