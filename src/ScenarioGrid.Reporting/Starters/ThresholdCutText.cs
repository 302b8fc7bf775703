using ScenarioGrid.Kernel.Positions;
using ScenarioGrid.Reporting.Formatting;

namespace ScenarioGrid.Reporting.Starters;

/// <summary>The effect of a lower threshold on the full book, which a run has only in merged form.</summary>
internal static class ThresholdCutText
{
    private static readonly int[] FallsInPercent = [5, 10, 15, 20, 25, 30];

    /// <summary>Returns sentences that each follow a space, or an empty string for a higher threshold.</summary>
    /// <param name="book">The book, with one row per account.</param>
    /// <param name="proposal">The change.</param>
    /// <param name="threshold">The new threshold as text.</param>
    public static string Describe(PositionBook book, ThresholdProposal proposal, string threshold)
    {
        if (proposal.Threshold > proposal.Asset.Threshold)
        {
            return "";
        }

        var changed = proposal.Asset with { Threshold = proposal.Threshold };
        var after = book with { Assets = [.. book.Assets.Select(a => a.Name == changed.Name ? changed : a)] };
        var atOnce = Compare(book, after, fallInPercent: 0);
        var text = $" In the full book, a cut to {threshold} makes {Prose.Count(atOnce.Debts.Count, "more account")} "
            + $"liquidatable at once, with {Figures.FormatDollars(atOnce.Debt)} of debt.";
        var worst = FallsInPercent.Select(fall => Compare(book, after, fall)).MaxBy(effect => effect.Debt);
        if (worst.Debt > atOnce.Debt)
        {
            text += $" If all volatile assets fall by {worst.FallInPercent} %, the cut makes an extra "
                + $"{Figures.FormatDollars(worst.Debt)} of debt liquidatable. "
                + $"The largest of those accounts owes {Figures.FormatDollars(worst.Debts.Max())}. "
                + $"Falls of {FallsInPercent[0]} % to {FallsInPercent[^1]} % were checked in steps of "
                + "five points, and this one has the largest effect.";
        }

        return $"{text} The total debt that borrowers can carry without liquidation falls by "
            + $"{Figures.FormatDollars(atOnce.LostCapacity)}.";
    }

    private static Effect Compare(PositionBook before, PositionBook after, int fallInPercent)
    {
        double[] prices = [.. before.Assets.Select(
            asset => asset.Factor == BookAsset.DollarFactor ? asset.Price : asset.Price * (1 - fallInPercent / 100.0))];
        var borrowers = before.Accounts
            .Select(account => (Before: before.Evaluate(account, prices), After: after.Evaluate(account, prices)))
            .Where(values => values.Before.Debt > 0).ToList();
        var affected = borrowers.FindAll(values => values.After.IsLiquidatable && !values.Before.IsLiquidatable);
        var lostCapacity = borrowers.Sum(values => values.Before.LiquidationLimit - values.After.LiquidationLimit);
        return new Effect(fallInPercent, affected.ConvertAll(values => values.After.Debt), lostCapacity);
    }

    private readonly record struct Effect(int FallInPercent, List<double> Debts, double LostCapacity)
    {
        public double Debt => Debts.Sum();
    }
}
