using System.Globalization;
using ScenarioGrid.Analysis.Tracing;
using ScenarioGrid.Engine.Campaigns;
using ScenarioGrid.Engine.Simulation;

namespace ScenarioGrid.Reporting.Tracing;

/// <summary>The path of a cell that was selected for tracing.</summary>
/// <param name="Path">The number of the path.</param>
/// <param name="Reason">The reason for the selection, as a suffix for the heading that names the path.</param>
/// <param name="Note">The reason together with the path's value, for machine-readable traces.</param>
public sealed record PathChoice(int Path, string Reason = "", string? Note = null)
{
    /// <summary>Selects the path with the worst value of the tightest limit.</summary>
    public const string Worst = "worst";

    /// <summary>Selects the path with the median value of the tightest limit.</summary>
    public const string Median = "median";

    /// <summary>Returns true if a campaign has a limit or an objective by which its paths can be ranked.</summary>
    public static bool CanRank(Campaign campaign) => campaign.Limits.Count + campaign.Objectives.Count > 0;

    /// <summary>Returns true if a path number or selector is valid for a campaign.</summary>
    public static bool Exists(Campaign campaign, string text)
    {
        ArgumentNullException.ThrowIfNull(campaign);
        if (text is Worst or Median)
        {
            return CanRank(campaign);
        }

        return int.TryParse(text, NumberStyles.None, CultureInfo.InvariantCulture, out var path)
            && path < campaign.Paths;
    }

    /// <summary>Selects a path.</summary>
    /// <param name="campaign">The campaign.</param>
    /// <param name="cell">The number of the cell.</param>
    /// <param name="text">A path number, <see cref="Worst"/> or <see cref="Median"/>.</param>
    /// <param name="find">Finds the path of the cell that has a given rank.</param>
    /// <returns>The selection, or null if there is no such path.</returns>
    public static PathChoice? Select(Campaign campaign, long cell, string text, Func<PathRank, RankedPath> find)
    {
        if (!Exists(campaign, text))
        {
            return null;
        }

        if (text is not (Worst or Median))
        {
            return new PathChoice(int.Parse(text, CultureInfo.InvariantCulture));
        }

        try
        {
            var rank = text == Worst ? PathRank.Worst : PathRank.Median;
            return Describe(campaign, text, find(rank));
        }
        catch (ScenarioFaultException fault)
        {
            return new PathChoice(fault.At.Path, ": it ends in a fault", string.Create(CultureInfo.InvariantCulture,
                $"configuration {cell} fails on path {fault.At.Path}, which is traced"));
        }
    }

    private static PathChoice Describe(Campaign campaign, string text, RankedPath ranked)
    {
        var measure = campaign.Measures[ranked.Measure].Name;
        var label = MeasureLabels.Get(campaign, ranked.Measure)
            + (ranked.PathCount < campaign.Paths
                ? $" (a subset of the {campaign.Paths} paths; the trace command uses all of them)" : "");
        var reason = ranked.AreAllEqual
            ? $": all {ranked.PathCount} have the same {label}"
            : $": the {text} of {ranked.PathCount} by {label}";
        return new PathChoice(
            ranked.Path,
            reason,
            string.Create(CultureInfo.InvariantCulture,
                $"{text} of {ranked.PathCount} paths by {measure}: path {ranked.Path} with {ranked.Value:R}"));
    }
}
