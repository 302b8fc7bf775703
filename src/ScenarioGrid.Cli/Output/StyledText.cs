using System.Text.RegularExpressions;
using Spectre.Console;
using Spectre.Console.Rendering;

namespace ScenarioGrid.Cli.Output;

/// <summary>Text for the terminal, in which each segment can have a colour or an emphasis.</summary>
/// <remarks>Styles are kept apart from the text, which is never parsed as markup. Control characters are replaced
/// on creation, so text from campaign files or other users cannot send commands to the terminal.</remarks>
internal sealed partial class StyledText
{
    private readonly (string Text, Style Style)[] _segments;

    private StyledText((string Text, Style Style)[] segments) => _segments = segments;

    /// <summary>Converts a string to text without a style.</summary>
    public static implicit operator StyledText(string text) => Create(text, Style.Plain);

    /// <summary>Concatenates two texts and keeps their styles.</summary>
    public static StyledText operator +(StyledText left, StyledText right) =>
        new([.. left._segments, .. right._segments]);

    /// <summary>Returns green text, for a pass or an improvement.</summary>
    public static StyledText Green(string text) => Create(text, new Style(Color.Green));

    /// <summary>Returns red text, for a failure or a deterioration.</summary>
    public static StyledText Red(string text) => Create(text, new Style(Color.Red));

    /// <summary>Returns yellow text, for an undecided result.</summary>
    public static StyledText Yellow(string text) => Create(text, new Style(Color.Olive));

    /// <summary>Returns bold text, for a heading.</summary>
    public static StyledText Bold(string text) => Create(text, new Style(decoration: Decoration.Bold));

    /// <summary>Returns faint text, for a label.</summary>
    public static StyledText Faint(string text) => Create(text, new Style(decoration: Decoration.Dim));

    /// <summary>Replaces control characters with spaces, except for line feeds and tabs.</summary>
    /// <remarks>This includes the Unicode characters that change the direction of text.</remarks>
    public static string Sanitise(string text) => ControlCharacter().Replace(text, " ");

    /// <summary>Returns the text without its styles.</summary>
    public override string ToString() => string.Concat(_segments.Select(segment => segment.Text));

    /// <summary>Returns the text as a paragraph that wraps between words.</summary>
    internal IRenderable ToRenderable(bool useStyles)
    {
        var paragraph = new Paragraph();
        foreach (var (text, style) in _segments)
        {
            paragraph.Append(text.Replace('\t', ' '), useStyles ? style : Style.Plain);
        }

        return paragraph;
    }

    private static StyledText Create(string text, Style style) => new([(Sanitise(text), style)]);

    [GeneratedRegex(@"[\x00-\x08\x0b-\x1f\x7f-\x9f\u061c\u200e\u200f\u202a-\u202e\u2066-\u2069]")]
    private static partial Regex ControlCharacter();
}
