using ScenarioGrid.Analysis.Pareto;
using ScenarioGrid.Analysis.Selection;
using ScenarioGrid.Engine.Campaigns;
using ScenarioGrid.Engine.Statistics;

namespace ScenarioGrid.Analysis.Attribution;

/// <summary>What a change of settings costs and saves, by cause, path by path on the same shocks.</summary>
/// <param name="From">Cell before.</param>
/// <param name="To">Cell after.</param>
/// <param name="Lines">For each cause, then for all of them: the mean before, after, and of the difference.</param>
public sealed record CostBenefit(
    long From, long To, IReadOnlyList<(string Cause, double From, double To, Estimate More)> Lines)
{
    /// <summary>What it saves in the mean, less what it costs; below 0 it does not pay.</summary>
    public Estimate NetBenefit => Lines[^1].More is var more
        ? more with { Value = -more.Value, Low = -more.High, High = -more.Low } : default;

    /// <summary>What gets dearer, all causes together.</summary>
    public double Dearer => Lines.SkipLast(1).Sum(l => Math.Max(l.More.Value, 0));

    /// <summary>What gets cheaper.</summary>
    public double Cheaper => Lines.SkipLast(1).Sum(l => Math.Max(-l.More.Value, 0));

    /// <summary>Compares two cells.</summary>
    /// <param name="campaign">A campaign with a ledger.</param>
    /// <param name="from">Cell before.</param>
    /// <param name="to">Cell after.</param>
    /// <param name="ends">For a cell and each measure one value per path.</param>
    public static CostBenefit Of(Campaign campaign, long from, long to, Func<long, double[][]> ends)
    {
        ArgumentNullException.ThrowIfNull(campaign);
        ArgumentNullException.ThrowIfNull(ends);
        return new CostBenefit(from, to, [.. campaign.Costs.Append(campaign.Costs[^1] + 1).Select(m => (
            campaign.Measures[m].Port.DisplayName, new Sample(ends(from)[m]).Mean, new Sample(ends(to)[m]).Mean,
            PairedDifference.Compute(ends(to)[m], ends(from)[m])))]);
    }

    /// <summary>The cell of today and the choice; then, for each setting that differs, today and the cell where that
    /// one is as in the choice and the rest as today, where it was run.</summary>
    public static IReadOnlyList<(long From, long To)> Changes(Campaign campaign, Frontier frontier)
    {
        ArgumentNullException.ThrowIfNull(campaign);
        ArgumentNullException.ThrowIfNull(frontier);
        if (campaign.Costs.Count == 0 || frontier.Recommendation?.Cell is not { } choice
            || frontier.Cells.FirstOrDefault(c => c.Index == campaign.Current) is not { } today || today == choice)
        {
            return [];
        }

        var alone = Enumerable.Range(0, today.Settings.Length).Where(a => today.Settings[a] != choice.Settings[a])
            .Select(a => frontier.Cells.FirstOrDefault(c => c != choice && c.Settings.AsSpan().SequenceEqual(
                [.. today.Settings.Select((s, i) => i == a ? choice.Settings[a] : s)])))
            .OfType<EvaluatedCell>();
        return [(today.Index, choice.Index), .. alone.Select(c => (today.Index, c.Index))];
    }
}
