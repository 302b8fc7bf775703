using System.Text;
using ScenarioGrid.Engine.Diagnostics;
using ScenarioGrid.Engine.Inputs.Decoding;
using ScenarioGrid.Reporting.Reference;

namespace ScenarioGrid.Cli.Output;

/// <summary>A kind of file that commands write. It determines which existing files they may replace.</summary>
/// <param name="Name">The name in messages, with its article.</param>
/// <param name="IsOwnOutput">Returns true if the content of a file shows that it began as output of this kind.</param>
internal sealed record OutputKind(string Name, Func<Stream, bool> IsOwnOutput)
{
    /// <summary>The first line of a replay. Without it, a replay is a campaign like any other.</summary>
    public const string ReplayMarker =
        "# 'model-check --replay' wrote this file, and may replace it. Delete this line to keep your edits.";

    /// <summary>The number of bytes of a text that are examined.</summary>
    private const int StartBytes = 1 << 20;

    private static readonly string[] CalibrationHeaders =
        ["# Markets fitted by", "# Recovery fitted by", "# Borrower behaviour fitted to"];

    /// <summary>Parts of the posts that this release and earlier ones write. A user may have deleted some.</summary>
    private static readonly string[] PostPhrases =
    [
        "These are model results for the scenario below", "- **Provenance:** Engine ",
        "- **No report:** This is the stored status.",
    ];

    public static OutputKind Page { get; } =
        FromText("an earlier HTML report", text => Has(text, "<meta name=\"generator\" content=\"ScenarioGrid"));

    /// <summary>A file that is only ever created.</summary>
    public static OutputKind New { get; } = new("a new file", _ => false) { KeepsEdits = false };

    /// <summary>The YAML of <c>calibrate</c>.</summary>
    public static OutputKind Calibration { get; } = FromText("an earlier result of calibrate", IsCalibration);

    public static OutputKind Replay { get; } = FromText("an earlier replay", text => Starts(text, ReplayMarker));

    /// <summary>A reference page, whose notice forbids edits. Version control changes such pages too.</summary>
    public static OutputKind Reference { get; } =
        FromText("a page that explain has written", text => Has(text, MarkdownPages.Notice)) with
        {
            KeepsEdits = false,
        };

    /// <summary>True if a file is kept as a copy, unless its checksum shows that it is unedited.</summary>
    public bool KeepsEdits { get; private init; } = true;

    /// <summary>Returns the kind of an export or a report, given the name of its format.</summary>
    public static OutputKind FromFormat(string format) => format switch
    {
        "html" => Page,
        "md" => FromText("an earlier Markdown report", text => PostPhrases.Any(phrase => Has(text, phrase))),
        "csv" => FromText("an earlier CSV export", text => HasRow(text, "cell,", ",paths,error")),
        "json" => FromText("an earlier JSON export or report", IsJson),
        "jsonl" => FromText("an earlier JSON Lines export", text => HasRow(text, "{\"cell\":", ",\"error\":")),
        "parquet" => new("an earlier Parquet export", IsParquet),
        _ => throw new ArgumentOutOfRangeException(nameof(format), format, "There is no such format."),
    };

    /// <summary>Returns true if a file began as output of this kind. Its user may have edited it since.</summary>
    public bool HasWritten(string path)
    {
        using var file = BoundedFile.OpenShared(path);
        return IsOwnOutput(file);
    }

    private static OutputKind FromText(string name, Func<string, bool> isOwnText) => new(name, file =>
    {
        var start = new byte[Math.Min(StartBytes, file.Length)];
        var length = file.ReadAtLeast(start, start.Length, throwOnEndOfStream: false);
        return isOwnText(Encoding.UTF8.GetString(start, 0, length).TrimStart('\ufeff'));
    });

    private static bool Has(string text, string part) => text.Contains(part, StringComparison.Ordinal);

    private static bool Starts(string text, string start) => text.StartsWith(start, StringComparison.Ordinal);

    /// <summary>Returns true if a table starts with the column of cells, and has columns of every export.</summary>
    private static bool HasRow(string text, string start, string columns) => Starts(text, start) && Has(text, columns);

    private static bool IsJson(string text) => text == "[]\n" || HasRow(text, "[\n {\"cell\":", ",\"error\":")
        || (Starts(text, "{") && Has(text, "\"campaign\":") && Has(text, "\"reason\":") && Has(text, "\"counts\":"));

    private static bool IsParquet(Stream content)
    {
        try
        {
            using var file = new ParquetFile(content);
            return file.Fields is [{ Name: "cell" }, .., { Name: "packed" }];
        }
        catch (InvalidDataException)
        {
            return false;
        }
    }

    /// <summary>Returns false if the user has extended the result to a campaign.</summary>
    private static bool IsCalibration(string text) =>
        CalibrationHeaders.Any(header => Starts(text, header)) && !Has(text, "\ncampaign:");
}
