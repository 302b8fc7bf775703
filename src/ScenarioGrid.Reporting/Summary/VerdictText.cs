using System.Globalization;
using ScenarioGrid.Analysis.Assessment;
using ScenarioGrid.Engine.Statistics;

namespace ScenarioGrid.Reporting.Summary;

/// <summary>Formats a <see cref="RunAssessment"/> as text for reports and the terminal.</summary>
public static class VerdictText
{
    /// <summary>Returns the status as a symbol and a few words, such as "? Open (limit missing)".</summary>
    public static string Label(StatusReason reason) => reason.GetStatus() switch
    {
        RunStatus.Pass => "\u2713 Pass",
        RunStatus.Fail => "\u2717 Fail",
        RunStatus.Open => $"? Open ({VerdictWords.FromReason(reason).Text})",
        RunStatus.Disputed => "? Disputed",
        RunStatus.NoLimits => "\u25cb No limits",
        _ => "? Incomplete",
    };

    /// <summary>Returns the reason for <see cref="RunStatus.Disputed"/>.</summary>
    public static string DescribeDispute(long cells) => Invariant($"silos disagree on {cells:N0} of the results");

    /// <summary>Names the version that computed a run, for a reader who uses another.</summary>
    public static string DescribeVersion(string engine) => $"computed by version {engine}";

    /// <summary>States a result of <see cref="PathForecast"/> for a subject such as "the status".</summary>
    internal static string DescribePathsNeeded(int paths, string subject) => paths < PathForecast.MaxPaths
        ? Invariant($"About {paths} paths should decide {subject}.")
        : $"Deciding {subject} would take a million paths or more. Assume that there is no headroom.";

    private static string Invariant(FormattableString text) => text.ToString(CultureInfo.InvariantCulture);
}
