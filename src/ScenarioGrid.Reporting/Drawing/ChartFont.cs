using System.Collections.Concurrent;
using System.Globalization;
using System.Text;
using OfficeIMO.Drawing;

namespace ScenarioGrid.Reporting.Drawing;

/// <summary>The embedded font Arimo, which has the character widths of Arial. System fonts are never read.</summary>
internal static class ChartFont
{
    /// <summary>Fonts with the same character widths, for programs that display the SVG file.</summary>
    public const string Families = "Arial, Helvetica, Arimo, Liberation Sans, sans-serif";

    private const string Ellipsis = "\u2026";

    /// <summary>More characters than fit into any paragraph. It bounds the work on very long names.</summary>
    private const int MaxCharacters = 600;

    private static readonly ConcurrentDictionary<Rune, double> Advances = new();

    public static OfficeTrueTypeFont Face { get; } = Load();

    /// <summary>Returns the width of a text in pixels.</summary>
    public static double Measure(string text, int size) => text.EnumerateRunes().Sum(GetAdvance) * size;

    /// <summary>Returns the width of a character as a multiple of the font size.</summary>
    public static double GetAdvance(Rune rune) =>
        Advances.GetOrAdd(rune, character => Face.Measure(character.ToString(), 1000) / 1000);

    /// <summary>Replaces characters that XML forbids or that can make one name look like another.</summary>
    public static string Clean(string text) => string.Concat(
        text.EnumerateRunes().Take(MaxCharacters).Select(rune => IsPrintable(rune) ? rune : Rune.ReplacementChar));

    /// <summary>Shortens a text to a width, with an ellipsis at its end.</summary>
    public static string Shorten(string text, int size, double width) => Wrap(text, size, width, 1)[0];

    /// <summary>Breaks a text into at least one line. Text beyond the last line is replaced by an ellipsis.</summary>
    public static IReadOnlyList<string> Wrap(string text, int size, double width, int maxLines)
    {
        List<string> lines = [];
        var rest = Clean(text);
        while (Measure(rest, size) > width)
        {
            if (lines.Count == maxLines - 1)
            {
                return [.. lines, rest[..CountFitting(rest, size, width - Measure(Ellipsis, size))] + Ellipsis];
            }

            var length = CountFitting(rest, size, width);
            var space = rest.LastIndexOf(' ', length);
            length = space > 0 ? space : length;
            lines.Add(rest[..length]);
            rest = rest[length..].TrimStart();
        }

        return [.. lines, rest];
    }

    private static int CountFitting(string text, int size, double width)
    {
        var length = 0;
        foreach (var rune in text.EnumerateRunes())
        {
            width -= GetAdvance(rune) * size;
            if (width < 0)
            {
                break;
            }

            length += rune.Utf16SequenceLength;
        }

        return length;
    }

    private static bool IsPrintable(Rune rune) => Rune.GetUnicodeCategory(rune)
        is not (UnicodeCategory.Control or UnicodeCategory.Format or UnicodeCategory.OtherNotAssigned);

    private static OfficeTrueTypeFont Load()
    {
        using var stream = typeof(ChartFont).Assembly
            .GetManifestResourceStream("ScenarioGrid.Reports.Arimo-Regular.ttf")!;
        var bytes = new byte[stream.Length];
        stream.ReadExactly(bytes);
        return OfficeTrueTypeFont.TryLoad(bytes) ?? throw new InvalidDataException("the embedded font is damaged");
    }
}
