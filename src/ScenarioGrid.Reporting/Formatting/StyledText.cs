using System.Text.Json.Serialization;
using System.Text.RegularExpressions;
using ScenarioGrid.Engine.Statistics;

namespace ScenarioGrid.Reporting.Formatting;

/// <summary>Text for the terminal, in which each segment can have a colour or an emphasis.</summary>
/// <remarks>Styles are kept apart from the text, which is never parsed as markup. Control characters are replaced
/// on creation, so text from campaign files or other users cannot send commands to the terminal.</remarks>
[JsonConverter(typeof(StyledTextConverter))]
public sealed partial class StyledText
{
    private readonly (string Text, TextStyle Style)[] _segments;

    private StyledText((string Text, TextStyle Style)[] segments) => _segments = segments;

    /// <summary>The parts of the text, each with one style.</summary>
    public IEnumerable<(string Text, TextStyle Style)> Segments => _segments.Where(segment => segment.Text.Length > 0);

    /// <summary>The number of characters.</summary>
    public int Length => _segments.Sum(segment => segment.Text.Length);

    /// <summary>Converts a string to text without a style.</summary>
    public static implicit operator StyledText(string text) => Create(text, TextStyle.Plain);

    /// <summary>Concatenates two texts and keeps their styles.</summary>
    public static StyledText operator +(StyledText left, StyledText right) =>
        new([.. left._segments, .. right._segments]);

    /// <summary>Concatenates texts and keeps their styles.</summary>
    public static StyledText Concat(IEnumerable<StyledText> texts) => new([.. texts.SelectMany(t => t._segments)]);

    /// <summary>Returns the text of a value in the colour of its verdict.</summary>
    public static StyledText From(TextValue value) => value.Verdict switch
    {
        null => value.Text,
        Verdict.Pass => Green(value.Text),
        Verdict.Fail => Red(value.Text),
        _ => Yellow(value.Text),
    };

    /// <summary>Returns green text, for a pass or an improvement.</summary>
    public static StyledText Green(string text) => Create(text, TextStyle.Green);

    /// <summary>Returns red text, for a failure or a deterioration.</summary>
    public static StyledText Red(string text) => Create(text, TextStyle.Red);

    /// <summary>Returns yellow text, for an undecided result.</summary>
    public static StyledText Yellow(string text) => Create(text, TextStyle.Yellow);

    /// <summary>Returns bold text, for a heading.</summary>
    public static StyledText Bold(string text) => Create(text, TextStyle.Bold);

    /// <summary>Returns faint text, for a label.</summary>
    public static StyledText Faint(string text) => Create(text, TextStyle.Faint);

    /// <summary>Replaces control characters with spaces, except for line feeds and tabs.</summary>
    /// <remarks>This includes the Unicode characters that change the direction of text.</remarks>
    public static string Sanitise(string text) => ControlCharacter().Replace(text, " ");

    /// <summary>Returns the text without its styles.</summary>
    public override string ToString() => string.Concat(_segments.Select(segment => segment.Text));

    /// <summary>Returns the text with each of its segments rewritten.</summary>
    internal StyledText Rewrite(Func<string, string> rewrite) =>
        Concat(_segments.Select(segment => Create(rewrite(segment.Text), segment.Style)));

    /// <summary>Returns a part of the text with its styles.</summary>
    internal StyledText Slice(int start, int length)
    {
        List<(string Text, TextStyle Style)> segments = [];
        foreach (var (text, style) in _segments)
        {
            segments.Add((text[Math.Clamp(start, 0, text.Length)..Math.Clamp(start + length, 0, text.Length)], style));
            start -= text.Length;
        }

        return new StyledText([.. segments]);
    }

    internal static StyledText Create(string text, TextStyle style) => new([(Sanitise(text), style)]);

    [GeneratedRegex(@"[\x00-\x08\x0b-\x1f\x7f-\x9f\u061c\u200e\u200f\u202a-\u202e\u2066-\u2069]")]
    private static partial Regex ControlCharacter();
}
