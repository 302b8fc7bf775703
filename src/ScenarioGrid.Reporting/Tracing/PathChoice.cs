using System.Globalization;
using ScenarioGrid.Engine.Campaigns;
using ScenarioGrid.Engine.Simulation;

namespace ScenarioGrid.Reporting.Tracing;

/// <summary>The path of a cell that is looked at.</summary>
/// <param name="Path">Its number.</param>
/// <param name="Why">Why this one, at the end of the line that names it.</param>
/// <param name="Note">The same with its value, beside the ticks.</param>
public sealed record PathChoice(int Path, string Why = "", string? Note = null)
{
    /// <summary>Paths that are asked for by what they are: by the first objective.</summary>
    public const string Worst = "worst";
    public const string Median = "median";

    /// <summary>Where paths were led to a rare event, those that are looked at are not these.</summary>
    public const string NotLed =
        "paths are traced as chance has them; in the run they were led to a rare event";

    /// <summary>True where a campaign has an objective that tells which path is the worst.</summary>
    public static bool IsRanked(Campaign campaign) => campaign.Objectives.Count > 0;

    /// <summary>True where a campaign has a path that is asked for so.</summary>
    public static bool IsThere(Campaign campaign, string text)
    {
        ArgumentNullException.ThrowIfNull(campaign);
        return text is Worst or Median ? IsRanked(campaign)
            : int.TryParse(text, NumberStyles.None, CultureInfo.InvariantCulture, out var path)
            && path < campaign.Paths;
    }

    /// <summary>Finds a path.</summary>
    /// <param name="plan">The campaign.</param>
    /// <param name="cell">Number of the cell.</param>
    /// <param name="text">A number, <see cref="Worst"/> or <see cref="Median"/>.</param>
    /// <param name="known">The first objective's measure on the paths of the cell, where the run kept it; else they are
    /// all run again.</param>
    /// <param name="most">Paths that are run again at most: the first ones.</param>
    /// <returns>Null where there is no such path.</returns>
    public static PathChoice? Of(
        ScenarioPlan plan, long cell, string text, double[]? known = null, int most = int.MaxValue)
    {
        ArgumentNullException.ThrowIfNull(plan);
        if (!IsThere(plan.Campaign, text))
        {
            return null;
        }

        if (text is not (Worst or Median))
        {
            return new PathChoice(int.Parse(text, CultureInfo.InvariantCulture));
        }

        try
        {
            return Ranked(plan.Campaign, text,
                known ?? PathTrace.ComputeValues(plan, cell, most)[plan.Campaign.Objectives[0].Measure]);
        }
        catch (ScenarioFaultException fault)
        {
            return new PathChoice(fault.Path, ": the cell fails on it", string.Create(CultureInfo.InvariantCulture,
                $"cell {cell} fails on path {fault.Path}, which is traced"));
        }
    }

    /// <summary>The worst value is the largest, or the smallest of what is maximised; a path on which there was nothing
    /// to measure is better than all.</summary>
    private static PathChoice Ranked(Campaign campaign, string text, double[] values)
    {
        var objective = campaign.Objectives[0];
        int[] worstFirst = [.. Enumerable.Range(0, values.Length).OrderBy(p => double.IsNaN(values[p]))
            .ThenBy(p => objective.Maximise ? values[p] : -values[p])];
        var path = worstFirst[text == Worst ? 0 : Math.Max(0, values.Count(v => !double.IsNaN(v)) - 1) / 2];
        var measure = campaign.Measures[objective.Measure].Name;
        var words = MeasureLabels.Get(campaign, objective.Measure)
            + (values.Length < campaign.Paths
                ? $" (only a part of the {campaign.Paths} paths; trace looks at all)" : "");
        return new PathChoice(
            path,
            Array.TrueForAll(values, v => v.Equals(values[path]))
                ? $": all {values.Length} have the same {words}" : $": the {text} of {values.Length} by {words}",
            string.Create(CultureInfo.InvariantCulture,
                $"{text} of {values.Length} paths by {measure}: path {path} with {values[path]:R}"));
    }
}
