using System.Text.Json;
using ScenarioGrid.Client.Contracts;
using ScenarioGrid.Client.Monitoring;

namespace ScenarioGrid.Grains.Alerts;

/// <summary>The body of an alert. Slack shows <see cref="Text"/> and ignores the other fields.</summary>
/// <param name="Text">The message for readers.</param>
/// <param name="Type">Either <c>monitor.state_changed</c> or <c>monitor.sweep_ended</c>.</param>
/// <param name="Timestamp">The time of the event.</param>
/// <param name="Data">The event for programs.</param>
internal sealed record AlertMessage(string Text, string Type, DateTimeOffset Timestamp, AlertMessage.Details Data)
{
    /// <summary>Creates the alert of a history entry.</summary>
    /// <param name="owner">The owner of the monitor.</param>
    /// <param name="monitor">The name of the monitor.</param>
    /// <param name="entry">The entry.</param>
    /// <param name="superseded">The number of earlier alerts that the webhook will not receive.</param>
    /// <param name="publicUrl">The address of the pages, or null for no links.</param>
    public static AlertMessage Create(string owner, string monitor, MonitorEntry entry, int superseded, Uri? publicUrl)
    {
        var isSweep = entry.Kind == MonitorEntryKind.Sweep;
        var subject = $"Monitor {monitor} of {owner}";
        List<string> lines =
        [
            isSweep
                ? $"{subject} finished its sweep: {entry.Reason}"
                : $"{subject}: {Describe(entry.State).ToUpperInvariant()} (was {Describe(entry.PreviousState)})",
        ];
        if (!isSweep)
        {
            lines.AddRange(Explain(entry));
        }

        if (entry.Changes.Length > 0)
        {
            lines.Add("Changes in the inputs:");
            lines.AddRange(entry.Changes.Select(change => $"• {change}"));
        }

        if (entry.Inputs.Length > 0)
        {
            lines.Add($"Data: {string.Join("; ", entry.Inputs.Select(Describe))}");
        }

        if (superseded > 0)
        {
            lines.Add(FormattableString.Invariant(
                $"Earlier alerts that could not be delivered: {superseded}. The monitor's history has them."));
            lines.Add($"State: {Describe(entry.State).ToUpperInvariant()}");
        }

        var runUrl = publicUrl is null || entry.Run is null
            ? null
            : $"{publicUrl.AbsoluteUri.TrimEnd('/')}/runs/{entry.Run}";
        if (entry.Run is not null)
        {
            lines.Add($"Run: {runUrl ?? entry.Run}");
        }

        return new AlertMessage(
            Escape(string.Join('\n', lines)), isSweep ? "monitor.sweep_ended" : "monitor.state_changed", entry.Time,
            new Details(owner, monitor, entry with { Alerts = [] }, superseded, runUrl));
    }

    /// <summary>Returns the JSON form, which follows the conventions of the HTTP API.</summary>
    public byte[] ToJson() => JsonSerializer.SerializeToUtf8Bytes(this, ApiDocuments.Options);

    public static string Describe(MonitorState state) => state.ToString().ToLowerInvariant();

    /// <summary>Returns the headlines, the reason and the warnings, with the cause of the alert first.</summary>
    private static List<string> Explain(MonitorEntry entry)
    {
        List<string> lines = [.. entry.NewWarnings.Select(warning => $"New warning: {warning}")];
        lines.AddRange(entry.KnownWarnings.Select(warning => $"Warning: {warning}"));
        var reason = entry.Headlines.Aggregate(
            entry.Reason, (text, headline) => text.Replace($"{headline}; ", "", StringComparison.Ordinal));
        var isReasonFirst = entry is { Headlines.Length: > 0 }
            or { State: MonitorState.Fail, PreviousState: not MonitorState.Fail };
        lines.Insert(isReasonFirst ? 0 : entry.NewWarnings.Length, $"Reason: {reason}");
        return [.. entry.Headlines, .. lines];
    }

    /// <summary>Escapes the control characters of Slack, so that no input can mention a channel or hide a link.
    /// </summary>
    private static string Escape(string text) => text.Replace("&", "&amp;", StringComparison.Ordinal)
        .Replace("<", "&lt;", StringComparison.Ordinal)
        .Replace(">", "&gt;", StringComparison.Ordinal);

    private static string Describe(MonitorInput input)
    {
        var block = input.Block is null ? "" : FormattableString.Invariant($", block {input.Block}");
        return FormattableString.Invariant($"{input.Instance} version {input.Version}{block}, {input.DataTime:u}");
    }

    /// <summary>The structured part of an alert.</summary>
    /// <param name="Owner">The owner of the monitor.</param>
    /// <param name="Monitor">The name of the monitor.</param>
    /// <param name="Entry">The history entry, without the state of its deliveries.</param>
    /// <param name="SupersededAlerts">The number of earlier alerts that the webhook will not receive.</param>
    /// <param name="RunUrl">The page of the run, or null.</param>
    public sealed record Details(
        string Owner, string Monitor, MonitorEntry Entry, int SupersededAlerts, string? RunUrl);
}
