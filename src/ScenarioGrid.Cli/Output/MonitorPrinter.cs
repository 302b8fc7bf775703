using System.Globalization;
using ScenarioGrid.Client.Monitoring;
using ScenarioGrid.Engine.Statistics;
using ScenarioGrid.Reporting.Formatting;

namespace ScenarioGrid.Cli.Output;

/// <summary>Prints monitors, the results of their limits and their history.</summary>
internal static class MonitorPrinter
{
    /// <summary>Prints one row for each monitor.</summary>
    public static void PrintList(MonitorStatus[] monitors, Terminal terminal)
    {
        if (monitors.Length == 0)
        {
            terminal.WriteMessage("there is no monitor; add one with: scenariogrid monitor add");
            return;
        }

        terminal.WriteTable(
            ["monitor", "status", "for", "evaluated", "data age", "instances", "undelivered alerts"],
            monitors.Select(CreateRow));
    }

    /// <summary>Prints the state of a monitor and its settings.</summary>
    public static void PrintStatus(MonitorStatus status, Terminal terminal)
    {
        terminal.WriteParagraph(StyledText.Bold($"{status.Name}: ") + StyledText.From(FormatState(status.State))
            + $" since {TimeText.Format(status.Since)}: {status.Reason}");
        var interval = status.Interval is { } every ? $" and every {TimeText.Format(every)}" : "";
        terminal.WriteItem("Schedule: ",
            $"on each new snapshot{interval}; data is stale after {TimeText.Format(status.MaxDataAge)}");
        var undelivered = status.UndeliveredAlerts > 0 ? $"; {Format(status.UndeliveredAlerts)} undelivered" : "";
        terminal.WriteItem("Alerts:   ", string.Join(", ", status.Webhooks.DefaultIfEmpty("no webhook")) + undelivered);
        foreach (var run in new[] { status.ActiveRun, status.ActiveSweep }.OfType<string>())
        {
            terminal.WriteItem("Running:  ", run);
        }
    }

    /// <summary>Prints the state, the latest results and the history of a monitor.</summary>
    public static void Print(MonitorStatus status, MonitorEntry[] history, Terminal terminal)
    {
        PrintStatus(status, terminal);
        if (status.LastEvaluation is { } evaluation)
        {
            var isCurrent = status.State is not (MonitorState.Stale or MonitorState.Error or MonitorState.Paused
                or MonitorState.Pending);
            PrintEvaluation(evaluation, isCurrent, terminal);
        }

        if (status.LastSweep is { } sweep)
        {
            terminal.WriteItem("Sweep:    ", $"{sweep.Reason} (run {sweep.Run ?? "-"}, {TimeText.Format(sweep.Time)})");
        }

        if (history.Length > 0)
        {
            Terminal.WriteLine();
            terminal.WriteParagraph(StyledText.Bold("History"));
            terminal.WriteTable(
                ["entry", "time", "event", "status", "run", "alerts"], history.Select(CreateHistoryRow));
            foreach (var entry in history.Where(IsNotSimulated))
            {
                terminal.WriteItem($"Entry {Format(entry.Number)}: ", entry.Reason);
            }
        }
    }

    private static bool IsNotSimulated(MonitorEntry entry) =>
        entry is { Kind: MonitorEntryKind.Skipped } or { Kind: MonitorEntryKind.Evaluation, Run: null };

    private static void PrintEvaluation(MonitorEntry evaluation, bool isCurrent, Terminal terminal)
    {
        Terminal.WriteLine();
        var run = IsNotSimulated(evaluation) ? "not simulated" : $"run {evaluation.Run}";
        var entry = $"entry {Format(evaluation.Number)}, {run}, {TimeText.Format(evaluation.Time)}";
        terminal.WriteParagraph(StyledText.Bold($"Latest evaluation: {entry}"));
        terminal.WriteTable(
            ["limit", "value", "case", "verdict"], evaluation.Limits.Select(limit => CreateLimitRow(limit, isCurrent)));
        if (!isCurrent)
        {
            // The status no longer shows the evaluation's reason, which a user must see before confirming its data.
            terminal.WriteItem("Reason:   ", evaluation.Reason);
        }

        foreach (var input in evaluation.Inputs)
        {
            var age = input.IsFixed ? "fixed" : $"{TimeText.FormatAge(input.DataTime)} old";
            terminal.WriteItem("Data:     ",
                $"{input.Instance} version {Format(input.Version)} of {TimeText.Format(input.DataTime)} ({age})");
        }

        string[] warnings = [.. evaluation.NewWarnings, .. evaluation.KnownWarnings];
        Array.ForEach(warnings, warning => terminal.WriteItem("Warning:  ", warning));
        Array.ForEach(evaluation.Changes, change => terminal.WriteItem("Changed:  ", change));
    }

    private static TextValue[] CreateRow(MonitorStatus status) =>
    [
        status.Name, FormatState(status.State), TimeText.FormatAge(status.Since),
        status.LastEvaluation is { } evaluation ? TimeText.Format(evaluation.Time) : "-",
        TimeText.FormatAge(status.DataTime), string.Join(", ", status.Inputs.Select(FormatInput)),
        Format(status.UndeliveredAlerts),
    ];

    private static TextValue[] CreateLimitRow(LimitReading limit, bool isCurrent) =>
    [
        limit.Text, limit.ValueText, limit.DescribeCase(),
        isCurrent || limit.Verdict != Verdict.Pass
            ? FormatVerdict(limit.Verdict)
            : new TextValue("not current", Verdict.Undecided),
    ];

    private static string FormatInput(MonitorInput input) =>
        input.IsFixed ? $"{input.Instance} (fixed at version {Format(input.Version)})" : input.Instance;

    private static TextValue[] CreateHistoryRow(MonitorEntry entry) =>
    [
        Format(entry.Number), TimeText.Format(entry.Time), FormatKind(entry.Kind), FormatState(entry.State),
        entry.Run ?? "-", string.Join(", ", entry.Alerts.Select(FormatAlert).DefaultIfEmpty("-")),
    ];

    private static string FormatAlert(AlertDelivery alert) =>
        $"{alert.Webhook} {alert.State.ToString().ToLowerInvariant()}";

    private static string FormatKind(MonitorEntryKind kind) =>
        kind == MonitorEntryKind.StateChange ? "change of status" : kind.ToString().ToLowerInvariant();

    private static TextValue FormatVerdict(Verdict verdict) => verdict switch
    {
        Verdict.Pass => new("pass", Verdict.Pass),
        Verdict.Fail => new("fail", Verdict.Fail),
        _ => new("undecided", Verdict.Undecided),
    };

    private static TextValue FormatState(MonitorState state) => state switch
    {
        MonitorState.Pass => new("PASS", Verdict.Pass),
        MonitorState.Fail or MonitorState.Error => new(state.ToString().ToUpperInvariant(), Verdict.Fail),
        _ => new(state.ToString().ToUpperInvariant(), Verdict.Undecided),
    };

    private static string Format(long number) => number.ToString(CultureInfo.InvariantCulture);
}
