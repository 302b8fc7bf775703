using System.Text.Json;
using System.Text.Json.Serialization;
using System.Text.Json.Serialization.Metadata;
using ScenarioGrid.Engine.Diagnostics;
using ScenarioGrid.Reporting.Formatting;

namespace ScenarioGrid.Reporting.Formats;

/// <summary>Output for a terminal, as a run stores it. The width and the paths are chosen when it is shown.</summary>
/// <param name="Parts">The parts, from top to bottom.</param>
public sealed record StoredScreen(IReadOnlyList<ScreenPart> Parts)
{
    /// <summary>The least width. Only a command can exceed it on the first screen, because it must stay whole.
    /// </summary>
    public const int MinWidth = 80;

    private const int LabelWidth = 15;

    /// <summary>The label of a last line with the command for the details, or null for no such line.</summary>
    public string? DetailsLabel { get; init; }

    internal static JsonTypeInfo<StoredScreen> Json => ScreenJson.Default.StoredScreen;

    /// <summary>Returns the label that precedes a paragraph, with the spaces that align it.</summary>
    /// <remarks>A label that overflows its column ends in a colon, so that it does not run into the text.</remarks>
    public static StyledText CreateLabel(string text)
    {
        var label = JoinLines(text);
        return StyledText.Faint(label.Length < LabelWidth ? label.PadRight(LabelWidth) : $"{label}: ");
    }

    /// <summary>Returns the lines.</summary>
    /// <param name="run">The id of the run.</param>
    /// <param name="width">The width of the terminal.</param>
    /// <param name="places">The paths for commands, or null to leave them as they are.</param>
    public IReadOnlyList<StyledText> LayOut(string run, int width, RunPlaces? places = null)
    {
        var layout = new TextLayout(Math.Max(width, MinWidth));
        var lines = Parts.SelectMany(part => part.LayOut(layout, text => places?.Apply(text) ?? text)).ToList();
        var command = ShellCommand.Format(["show", places?.FolderPath ?? run, "--details"]);
        command = command.Length <= MinWidth - LabelWidth ? command : ShellCommand.Format(["show", run, "--details"]);
        return DetailsLabel is null ? lines : [.. lines, CreateLabel(DetailsLabel) + command];
    }

    /// <summary>Replaces white space with single spaces, so that text from a campaign cannot start a line.</summary>
    internal static string JoinLines(string text) => string.Join(' ', Prose.GetWords(text));

    /// <summary>Converts a block. A table that is too wide continues below, and loses no column.</summary>
    internal static IEnumerable<ScreenPart> Convert(TextBlock block)
    {
        var tables = block.Tables.SelectMany(table => new ScreenPart[]
        {
            new() { Label = "", Text = JoinLines(table.Caption ?? "") },
            new()
            {
                Table = new([.. table.Columns.Select(column => column with { IsOptional = false })], table.Rows)
                {
                    KeyColumns = 1,
                },
            },
        });
        var title = ScreenPart.From(StyledText.Bold(JoinLines(block.Title)));
        return [ScreenPart.From(""), title, .. tables, .. block.Notes.SelectMany(Convert)];
    }

    internal static IEnumerable<ScreenPart> Convert(TextNote note)
    {
        yield return new ScreenPart { Label = CreateLabel(note.Label), Text = JoinLines(note.Text) };
        if (note.Command is { } command)
        {
            yield return ScreenPart.From(
                CreateLabel(note.Text.Length == 0 ? note.Label : "") + command.ReplaceLineEndings(" "));
        }
    }

    internal void Write(Stream to) => JsonSerializer.Serialize(to, this, Json);
}

/// <summary>A finished line, a paragraph or a table.</summary>
public sealed record ScreenPart
{
    /// <summary>The label that makes <see cref="Text"/> a paragraph, which is wrapped. It is null for a line.</summary>
    public StyledText? Label { get; init; }

    /// <summary>The text of a line or paragraph.</summary>
    public StyledText? Text { get; init; }

    /// <summary>The table, or null.</summary>
    public TextTable? Table
    {
        get;
        init => field = value?.Rows.All(row => row.Values.Count == value.Columns.Count) != false
            ? value
            : throw new JsonException("A row does not have one value per column.");
    }

    /// <summary>Creates a line.</summary>
    public static ScreenPart From(StyledText line) => new() { Text = line };

    internal IEnumerable<StyledText> LayOut(TextLayout layout, Func<string, string> rewrite)
    {
        TextRow Rewrite(TextRow row) => new([.. row.Values.Select(value => value with { Text = rewrite(value.Text) })]);

        var text = Text?.Rewrite(rewrite) ?? "";
        return this switch
        {
            { Table: { } table } => layout.LayOutTable(table with { Rows = [.. table.Rows.Select(Rewrite)] }),
            { Label: { } label } => layout.LayOutParagraph(label, text),
            _ => [text],
        };
    }
}

[JsonSourceGenerationOptions(
    PropertyNamingPolicy = JsonKnownNamingPolicy.CamelCase,
    DefaultIgnoreCondition = JsonIgnoreCondition.WhenWritingDefault,
    RespectNullableAnnotations = true,
    UseStringEnumConverter = true,
    GenerationMode = JsonSourceGenerationMode.Metadata)]
[JsonSerializable(typeof(StoredScreen))]
internal sealed partial class ScreenJson : JsonSerializerContext;
