using System.Text.Json;
using ScenarioGrid.Reporting.Formatting;

namespace ScenarioGrid.Cli.Output;

/// <summary>The values of <c>--progress</c>.</summary>
internal enum ProgressMode
{
    Auto,
    Plain,
    Json,
    None,
}

/// <summary>The writer of a command's progress and messages as lines of text or JSON. It is not thread-safe.</summary>
/// <param name="mode">The format.</param>
/// <param name="time">The clock.</param>
/// <param name="writeLine">Receives each line.</param>
internal sealed class ProgressWriter(ProgressMode mode, TimeProvider time, Action<string> writeLine)
{
    private readonly TimeSpan _interval = TimeSpan.FromSeconds(mode == ProgressMode.Json ? 1 : 30);
    private readonly long _started = time.GetTimestamp();
    private Milestone? _lastMilestone;
    private long _lastWritten;

    public ProgressMode Mode => mode;

    /// <summary>Writes an update if its phase, step or tenth is new, or if the last line is old.</summary>
    public void WriteProgress(ProgressUpdate update)
    {
        var isHidden = mode == ProgressMode.None || (mode == ProgressMode.Auto && !update.IsLoggedByDefault);
        var milestone = new Milestone(update.Phase, update.Step, (int?)(update.Fraction * 10));
        if (isHidden || (milestone == _lastMilestone && time.GetElapsedTime(_lastWritten) < _interval))
        {
            return;
        }

        var showsRows = mode != ProgressMode.Json && milestone.Tenth != _lastMilestone?.Tenth;
        _lastMilestone = milestone;
        _lastWritten = time.GetTimestamp();
        var text = StyledText.Sanitise(update.Text);
        var phase = update.Phase.ToString().ToLowerInvariant();
        Write(text, new
        {
            type = "progress", Seconds, phase, update.Done, update.Total, update.Fraction,
            stepsLeft = update.Outlook?.Steps, update.Outlook?.SecondsLeft, text,
        });
        foreach (var row in showsRows ? update.Rows : [])
        {
            writeLine(StyledText.Sanitise(row.Text));
        }
    }

    /// <summary>Writes a note, a warning or an error, in every mode.</summary>
    public void WriteMessage(string message)
    {
        var text = StyledText.Sanitise(message);
        Write(text, new { type = "message", Seconds, text });
    }

    /// <summary>Writes the last line of JSON progress.</summary>
    public void WriteEnd(int exitCode)
    {
        if (mode == ProgressMode.Json)
        {
            writeLine(ToJson(new { type = "end", Seconds, exitCode }));
        }
    }

    private double Seconds => Math.Round(time.GetElapsedTime(_started).TotalSeconds, 3);

    private static string ToJson(object record) => JsonSerializer.Serialize(record, JsonSerializerOptions.Web);

    private void Write(string text, object record) => writeLine(mode == ProgressMode.Json ? ToJson(record) : text);

    private sealed record Milestone(ProgressPhase Phase, string? Step, int? Tenth);
}
