using ScenarioGrid.Engine.Statistics;
using ScenarioGrid.Kernel.Units;
using ScenarioGrid.Reporting.Formatting;
using ScenarioGrid.Reporting.Html.Components;
using ScenarioGrid.Reporting.Summary;

namespace ScenarioGrid.Web.Pages;

/// <summary>The state and progress of a run, formatted for display.</summary>
public sealed class RunStatusView(RunListItem run, DateTime nowUtc)
{
    public string Id => run.Id;

    public string Url => PageUrls.ForRun(run.Id);

    public string Owner => run.Owner;

    public string Verdict => (run with { Verdict = run.Headline ?? run.Verdict }).VerdictAndVersion;

    /// <inheritdoc cref="RunListItem.OtherVersion"/>
    public string? OtherVersion => run.OtherVersion;

    public bool HasReport => run.HasReport;

    public bool IsRunning => run.State == "running";

    public bool IsCompleted => run.State == "completed";

    public long Done => run.Done ?? 0;

    /// <summary>The number of cells, or null if the run cannot be read.</summary>
    public long? Total => run.Cells;

    public string Progress =>
        IsSearch ? "a search" : FormattableString.Invariant($"{run.Done:N0} of {run.Cells:N0}");

    /// <summary>The words that follow <see cref="Progress"/> in a sentence.</summary>
    public string ProgressUnit => IsSearch ? "" : "configurations, ";

    /// <summary>True if the sweep is complete, and the checks of its best configurations are running.</summary>
    public bool IsChecking => IsRunning && !IsSearch && run.Done >= run.Cells;

    public string Tasks => run.Tasks;

    public string TimeRemaining => run switch
    {
        { SecondsLeft: { } seconds } => $"{FormatDuration(seconds)} of the sweep",
        { Outlook.SecondsLeft: { } seconds } => $"about {FormatDuration(seconds)} of the checks",
        _ => IsChecking ? "the checks" : "",
    };

    /// <summary>The steps that follow the current one, or an empty string.</summary>
    public string LaterSteps => run.Outlook?.DescribeLaterSteps() ?? "";

    /// <summary>The estimated time of the current step and of those, or null.</summary>
    public string? CheckTime => run.Outlook?.SecondsLeft is { } seconds ? FormatDuration(seconds) : null;

    /// <summary>The time since the start, such as "5 minutes ago", or null if it is unknown.</summary>
    public string? Started =>
        RunListItem.GetAgeSeconds(run.StartedUtc, nowUtc) is { } age ? $"{FormatDuration(age)} ago" : null;

    public BadgeView State => new(run.State, run.State switch
    {
        "running" => "choice",
        "completed" => "plain",
        _ => "fail",
    });

    /// <summary>The reason why the report is missing, incomplete or unreliable, or an empty string.</summary>
    public string Caveat => run switch
    {
        { State: "broken" } => run.Verdict,
        { DisputedCells: > 0 } => $"Do not act on this run: {VerdictText.DescribeDispute(run.DisputedCells)}. "
            + $"Start a third silo, then run: scenariogrid retry {run.Id}",
        _ when IsSearch => IsCompleted ? $"Print this search with: scenariogrid show {run.Id}" : "",
        { Done: 0, Owner: "" } when !IsRunning && !IsCompleted => $"There are no results yet. {Resumption}",
        { Done: 0 } => "There are no results yet.",
        { OtherVersion: { } version } => $"This run was {VerdictText.DescribeVersion(version)}.",
        { State: "completed" } => "",
        _ when IsChecking => "The checks are running, so the recommendation may still change.",
        { State: "running" } => "The run is not complete, so the recommendation may still change.",
        { Owner.Length: > 0 } => Gap,
        _ => $"{Gap} {Resumption}",
    };

    /// <summary>The question that precedes a cancellation.</summary>
    public string CancelQuestion => run.Owner.Length > 0 ? $"Cancel {run.Id} of {run.Owner}?" : $"Cancel {run.Id}?";

    /// <summary>The reason for which a campaign on a cluster was cancelled, or null.</summary>
    public string? Cancellation => run is { State: "cancelled", Owner.Length: > 0 } ? run.Verdict : null;

    /// <summary>The page that offers the remedies of a run that fails or is open, or else null.</summary>
    public string? RemedyUrl => IsCompleted && run.Status is RunStatus.Open or RunStatus.Fail
        ? PageUrls.ForWhatIf(WhatIfChoice.RunPrefix + run.Id)
        : null;

    /// <summary>True for a search on a cluster, which has no configurations of its own.</summary>
    private bool IsSearch => run.Cells == 0;

    private string Resumption => $"Continue with: scenariogrid resume {run.Id}";

    private string Gap => run.Done >= run.Cells
        ? "The checks after the sweep did not finish, so there is no verdict."
        : "The report covers only some of the configurations.";

    internal static string FormatDuration(double seconds) => Figures.Format(Math.Round(seconds), Second.Info);
}
