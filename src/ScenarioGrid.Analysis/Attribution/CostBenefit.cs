using ScenarioGrid.Analysis.Pareto;
using ScenarioGrid.Analysis.Selection;
using ScenarioGrid.Engine.Campaigns;
using ScenarioGrid.Engine.Statistics;

namespace ScenarioGrid.Analysis.Attribution;

/// <summary>One item of a cost breakdown, compared between two cells.</summary>
/// <param name="Cause">The display name of the cost item.</param>
/// <param name="From">The mean cost before the change.</param>
/// <param name="To">The mean cost after the change.</param>
/// <param name="Increase">The mean increase, paired by path.</param>
public sealed record CostLine(string Cause, double From, double To, Estimate Increase);

/// <summary>The costs and savings of a change of settings, by cost item, under common random numbers.</summary>
/// <param name="From">The cell before the change.</param>
/// <param name="To">The cell after the change.</param>
/// <param name="Lines">One line per cost item, followed by the total.</param>
public sealed record CostBenefit(long From, long To, IReadOnlyList<CostLine> Lines)
{
    /// <summary>The mean savings minus the mean additional costs.</summary>
    public Estimate NetBenefit
    {
        get
        {
            var increase = Lines[^1].Increase;
            return increase with { Value = -increase.Value, Low = -increase.High, High = -increase.Low };
        }
    }

    /// <summary>The total increase of the items that become more expensive.</summary>
    public double AddedCosts => Lines.SkipLast(1).Sum(l => Math.Max(l.Increase.Value, 0));

    /// <summary>The total decrease of the items that become cheaper.</summary>
    public double Savings => Lines.SkipLast(1).Sum(l => Math.Max(-l.Increase.Value, 0));

    /// <summary>Compares the costs of two cells.</summary>
    /// <param name="campaign">A campaign that declares costs.</param>
    /// <param name="from">The cell before the change.</param>
    /// <param name="to">The cell after the change.</param>
    /// <param name="getValues">Returns the values of a cell, indexed by measure and path.</param>
    public static CostBenefit Compute(Campaign campaign, long from, long to, Func<long, double[][]> getValues)
    {
        ArgumentNullException.ThrowIfNull(campaign);
        ArgumentNullException.ThrowIfNull(getValues);
        CostLine Compare(int measure)
        {
            var before = getValues(from)[measure];
            var after = getValues(to)[measure];
            var name = campaign.Measures[measure].Port.DisplayName;
            var increase = PairedDifference.Compute(after, before);
            return new CostLine(name, new Sample(before).Mean, new Sample(after).Mean, increase);
        }

        return new CostBenefit(from, to, [.. GetMeasures(campaign).Select(Compare)]);
    }

    /// <summary>Returns the measures of the cost items and that of the total, which follows the last item.</summary>
    internal static int[] GetMeasures(Campaign campaign) => [.. campaign.Costs, campaign.Costs[^1] + 1];

    /// <summary>
    /// Returns the pairs of cells to compare. The first is the current and the recommended configuration. The others
    /// change only one of the differing settings, if such a cell was evaluated.
    /// </summary>
    public static IReadOnlyList<(long From, long To)> FindChanges(Campaign campaign, Frontier frontier)
    {
        ArgumentNullException.ThrowIfNull(campaign);
        ArgumentNullException.ThrowIfNull(frontier);
        if (campaign.Costs.Count == 0
            || frontier.Recommendation?.Cell is not { } choice
            || frontier.Cells.FirstOrDefault(c => c.Index == campaign.Current) is not { } current
            || current == choice)
        {
            return [];
        }

        EvaluatedCell? FindSingleChange(int axis)
        {
            double[] settings = [.. current.Settings];
            settings[axis] = choice.Settings[axis];
            return frontier.Cells.FirstOrDefault(c => c != choice && c.Settings.AsSpan().SequenceEqual(settings));
        }

        var singleChanges = Enumerable.Range(0, current.Settings.Length)
            .Where(axis => current.Settings[axis] != choice.Settings[axis])
            .Select(FindSingleChange)
            .OfType<EvaluatedCell>();
        return [(current.Index, choice.Index), .. singleChanges.Select(c => (current.Index, c.Index))];
    }
}
