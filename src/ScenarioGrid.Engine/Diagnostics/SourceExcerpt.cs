using System.Globalization;

namespace ScenarioGrid.Engine.Diagnostics;

/// <summary>A line of an input file and the position of an error in it.</summary>
/// <param name="Text">The line without its ending.</param>
/// <param name="Offset">The position in UTF-16 units, counted from 0.</param>
internal sealed record SourceExcerpt(string Text, int Offset)
{
    /// <summary>The most characters shown, so that the excerpt and its margin fit into 80 columns.</summary>
    private const int MaxLength = 64;

    /// <summary>Returns the line with its number, and a second line with a caret below the error.</summary>
    public string Format(int line)
    {
        var offset = Math.Clamp(Offset, 0, Text.Length);
        var start = Math.Clamp(offset - MaxLength / 2, 0, Math.Max(0, Text.Length - MaxLength));
        var end = Math.Min(Text.Length, start + MaxLength);
        var before = (start > 0 ? "..." : "") + Clean(Text[start..offset]);
        var after = Clean(Text[offset..end]) + (end < Text.Length ? "..." : "");
        var number = line.ToString(CultureInfo.InvariantCulture).PadLeft(5);
        var indent = new string(' ', new StringInfo(before).LengthInTextElements);
        return $"{number} | {before}{after}\n{new string(' ', number.Length)} | {indent}^";
    }

    private static string Clean(string text) => Diagnostic.Escape(text.Replace('\t', ' '));
}
