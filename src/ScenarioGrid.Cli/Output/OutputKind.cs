using System.Text;
using ScenarioGrid.Engine.Diagnostics;
using ScenarioGrid.Reporting.Reference;

namespace ScenarioGrid.Cli.Output;

/// <summary>A kind of file that commands write. It determines which existing files they may replace.</summary>
/// <param name="Name">The name in messages, with its article.</param>
/// <param name="Extensions">The extensions of files that count as this kind, whoever wrote them.</param>
/// <param name="IsOwnOutput">Returns true if the start of a file shows that the same command wrote it.</param>
internal sealed record OutputKind(string Name, string[] Extensions, Func<string, bool> IsOwnOutput)
{
    /// <summary>The first line of a replay. Without it, a replay is a campaign like any other.</summary>
    public const string ReplayMarker =
        "# 'model-check --replay' wrote this file, and may replace it. Delete this line to keep your edits.";

    /// <summary>The number of bytes that are examined. Every generated page is shorter.</summary>
    private const int StartBytes = 1 << 20;

    private static readonly string[] CalibrationHeaders =
        ["# Markets fitted by", "# Recovery fitted by", "# Borrower behaviour fitted to"];

    public static OutputKind Page { get; } = new("an HTML file", [".html", ".htm"], _ => false);

    /// <summary>A file that is only ever created.</summary>
    public static OutputKind New { get; } = new("a new file", [], _ => false);

    /// <summary>The YAML of <c>calibrate</c>. Campaigns, models and included files have the same extension.</summary>
    public static OutputKind Calibration { get; } = new("an earlier result of calibrate", [], IsCalibration);

    public static OutputKind Replay { get; } =
        new("an earlier replay", [], text => text.StartsWith(ReplayMarker, StringComparison.Ordinal));

    public static OutputKind Reference { get; } = new(
        "a page that explain has written", [], text => text.Contains(MarkdownPages.Notice, StringComparison.Ordinal));

    /// <summary>Returns the kind of an export or a report, given the name of its format.</summary>
    public static OutputKind FromFormat(string format) => format switch
    {
        "html" => Page,
        "md" => new("a Markdown file", [".md", ".markdown"], _ => false),
        "csv" => CreateTable("a CSV file", ".csv", "cell,"),
        "json" => CreateTable("a JSON file", ".json", "[\n {\"cell\":"),
        "jsonl" => CreateTable("a JSON Lines file", ".jsonl", "{\"cell\":"),
        "parquet" => new("a Parquet file", [".parquet"], _ => false),
        _ => throw new ArgumentOutOfRangeException(nameof(format), format, "There is no such format."),
    };

    /// <summary>Returns true if the same command wrote a file.</summary>
    public bool HasWritten(string path)
    {
        using var file = BoundedFile.OpenShared(path);
        var start = new byte[Math.Min(StartBytes, file.Length)];
        return IsOwnOutput(Encoding.UTF8.GetString(start, 0, file.ReadAtLeast(start, start.Length, false)));
    }

    private static OutputKind CreateTable(string name, string extension, string start) =>
        new(name, [extension], text => text.StartsWith(start, StringComparison.Ordinal));

    /// <summary>Returns false if the user has extended the result to a campaign.</summary>
    private static bool IsCalibration(string text) =>
        CalibrationHeaders.Any(header => text.StartsWith(header, StringComparison.Ordinal))
        && !text.Contains("\ncampaign:", StringComparison.Ordinal);
}
