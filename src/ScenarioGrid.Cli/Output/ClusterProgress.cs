using System.Diagnostics;
using System.Globalization;
using ScenarioGrid.Client.Contracts;
using ScenarioGrid.Engine.Statistics;

namespace ScenarioGrid.Cli.Output;

/// <summary>Shows the progress of a campaign on a cluster.</summary>
internal sealed class ClusterProgress(Terminal terminal)
{
    private const int MaxSiloRows = 16;

    private static readonly TimeSpan RateWindow = TimeSpan.FromSeconds(10);

    private readonly Stopwatch _clock = Stopwatch.StartNew();
    private readonly Queue<Sample> _samples = new();
    private readonly HashSet<string> _reportedProblems = new(StringComparer.Ordinal);

    /// <summary>Shows the latest status.</summary>
    /// <param name="status">The status of the campaign.</param>
    /// <param name="silos">The silos, or null if they are unknown.</param>
    public void Show(CampaignStatus status, SiloSummary[]? silos)
    {
        var now = _clock.Elapsed;
        var isFirst = _samples.Count == 0;
        _samples.Enqueue(new Sample(now, status.Done));
        while (_samples.Count > 2 && now - _samples.Peek().At > RateWindow)
        {
            _samples.Dequeue();
        }

        if (isFirst && status is { HasEnded: false, StoredCells: > 0 })
        {
            terminal.WriteMessage(Invariant($"{status.Campaign}: {status.StoredCells} of {status.Cells} ")
                + "configurations were simulated before, at least in part");
        }

        ReportProblem(status);
        var text = FormatProgress(status, silos?.Count(silo => silo.State is SiloSummary.Working or "draining"));
        var update = status switch
        {
            { IsSearch: true } => new ProgressUpdate(ProgressPhase.Search, text),
            { State: CampaignState.Auditing } => new ProgressUpdate(ProgressPhase.Decide, text),
            _ => new ProgressUpdate(ProgressPhase.Simulate, text, status.Done, status.Cells)
            {
                Fraction = GetCompletedFraction(status),
            },
        };
        terminal.ShowProgress(update with
        {
            Step = status is { State: CampaignState.Auditing, Tasks: { } tasks }
                ? tasks.Step
                : FormatState(status.State),
            Outlook = status.Tasks?.GetOutlook(),
            Rows = [.. (silos ?? []).Take(MaxSiloRows).Select(CreateRow)],
            IsLoggedByDefault = true,
        });
    }

    /// <summary>Reports once why a campaign is stalled or, after it has ended, that results are disputed.</summary>
    public void ReportProblem(CampaignStatus status)
    {
        var dispute = status.DisputedCells > 0 ? DescribeDispute(status.Campaign, status.DisputedCells) : null;
        var problem = status.HasEnded ? dispute : status.Reason;
        if (problem is { Length: > 0 } && _reportedProblems.Add($"{status.Campaign}: {problem}"))
        {
            terminal.WriteMessage($"{status.Campaign}: {problem}");
        }
    }

    /// <summary>Returns the message for disputed results, with the commands that resolve the dispute.</summary>
    /// <param name="campaign">The id of the campaign.</param>
    /// <param name="cells">The number of cells on which silos disagree.</param>
    public static string DescribeDispute(string campaign, long cells) =>
        Invariant($"DISPUTED: silos disagree on {cells} configurations; list them with: scenariogrid logs {campaign}; ")
        + $"recompute them on a third silo with: scenariogrid retry {campaign}";

    /// <summary>Returns the start of a result hash as the end of a line, or an empty text if there is none.</summary>
    public static string FormatHash(string? hash) => hash is null ? "" : $", sha256 {hash[..16]}";

    /// <summary>Returns the state, cell counts and verdict of a campaign in one line.</summary>
    public static string Summarise(CampaignStatus status)
    {
        var duration = status.EndedMs > 0
            ? $" in {Terminal.FormatDuration((status.EndedMs - status.SubmittedMs) / 1000.0)}"
            : "";
        var hash = FormatHash(status.ResultHash);
        var repeated = status.Repeated > 0 ? Invariant($", {status.Repeated} recomputed") : "";
        var stored = status.StoredCells > 0
            ? Invariant($", {status.StoredCells} simulated before (at least in part)")
            : "";
        var reason = status is { State: CampaignState.Cancelled, Reason: { Length: > 0 } text } ? $": {text}" : "";
        var disputed = status.DisputedCells > 0 ? Invariant($", {status.DisputedCells} disputed") : "";
        var passing = status.Passing is { } count ? Invariant($", {count} checked and passing") : "";
        var open = status.Open > 0 ? Invariant($", {status.Open} open") : "";
        var cells = Invariant($"{status.Done}/{status.Cells} configurations, {status.Failed} failed");
        var counts = $"{(status.IsSearch ? "a search" : cells)}{disputed}{passing}{open}{stored}{repeated}";
        return $"{status.Campaign} {FormatState(status)}{duration}: {counts}{hash}{reason}"
            + $"; status: {status.Status.ToCode()}";
    }

    /// <summary>Returns a state as the HTTP API spells it.</summary>
    public static string FormatState(CampaignState state) => state.ToString().ToLowerInvariant();

    /// <summary>Returns the state of a campaign. A search has no sweep to audit, so it runs until it ends.</summary>
    public static string FormatState(CampaignStatus status) =>
        FormatState(status is { IsSearch: true, HasEnded: false } ? CampaignState.Running : status.State);

    private static string Invariant(FormattableString text) => text.ToString(CultureInfo.InvariantCulture);

    private static double GetCompletedFraction(CampaignStatus status) =>
        ProgressUpdate.GetShare(status.Done + (status.Tasks?.PartialCells ?? 0), status.Done, status.Cells);

    private static ProgressRow CreateRow(SiloSummary silo)
    {
        var busy = silo.State == SiloSummary.Unresponsive ? 0 : silo.Slots.Count(slot => slot != SiloSummary.Idle);
        var state = silo.State == SiloSummary.Working
            ? Invariant($"{busy}/{silo.Slots.Length} workers busy")
            : silo.State;
        var text = Invariant($"  silo {silo.Host}: {state}, tasks done: {silo.Cells}");
        return new ProgressRow(text, (double)busy / Math.Max(1, silo.Slots.Length));
    }

    private string FormatProgress(CampaignStatus status, int? silos)
    {
        var first = _samples.Peek();
        var last = _samples.Last();
        var seconds = (last.At - first.At).TotalSeconds;
        var eta = "";
        if (seconds > 0 && last.Done > first.Done && status.Done < status.Cells)
        {
            var cellsLeft = status.Cells * (1 - GetCompletedFraction(status));
            var secondsLeft = cellsLeft * seconds / (last.Done - first.Done);
            eta = $"  sweep ends in {Terminal.FormatDuration(secondsLeft)}";
        }

        var noun = silos == 1 ? "silo" : "silos";
        var count = silos is null ? "" : Invariant($"  {silos} {noun}");
        var failed = status.Failed > 0 ? Invariant($"  failed {status.Failed}") : "";
        var state = status.State == CampaignState.Running ? "" : $"  {FormatState(status.State)}";
        var cells = Invariant($"configurations {status.Done}/{status.Cells}: {GetCompletedFraction(status):0 %}");
        if (status is not { State: CampaignState.Auditing, Tasks: { } tasks })
        {
            return (status.IsSearch ? "searching" : cells + eta) + count + failed + state;
        }

        // A narrow terminal cuts off the end of the line, so the outlook precedes the tasks.
        return tasks.GetOutlook() is { } outlook
            ? ProgressUpdate.ForStep(tasks.Step, outlook: outlook).Text
                + Invariant($"  {tasks.Running} tasks running, {tasks.Ready} ready{count}{failed}")
            : $"{status.DescribeTasks()}{count}{failed}";
    }

    private sealed record Sample(TimeSpan At, long Done);
}
