using System.Globalization;
using System.Text;
using System.Text.Json.Serialization;

namespace ScenarioGrid.Engine.Diagnostics;

/// <summary>An error or warning about a campaign file, with its location and a stable code.</summary>
/// <param name="File">Name of the file as the user gave it.</param>
/// <param name="Line">Line, counted from 1.</param>
/// <param name="Column">Column in UTF-16 units, counted from 1.</param>
/// <param name="Code">Stable name of the rule, such as <c>DUPLICATE_KEY</c>.</param>
/// <param name="Message">The description. <see cref="ToString"/> escapes any input that it quotes.</param>
public sealed record Diagnostic(string File, int Line, int Column, string Code, string Message)
{
    /// <summary>Maximum length of input quoted in a message, in UTF-16 units.</summary>
    public const int MaxQuoteLength = 48;

    /// <summary>The suffix that puts a number without a unit into base units, if such a number is the error.</summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
    public string? BaseUnit { get; init; }

    /// <summary>Formats the diagnostic as exactly one line: <c>FILE:LINE:COL: CODE: message</c>.</summary>
    public override string ToString() =>
        string.Create(CultureInfo.InvariantCulture, $"{Escape(File)}:{Line}:{Column}: {Code}: {Escape(Message)}");

    /// <summary>Puts input in single quotes, truncating it to <see cref="MaxQuoteLength"/>.</summary>
    public static string Quote(string text)
    {
        if (text.Length <= MaxQuoteLength)
        {
            return $"'{text}'";
        }

        var end = char.IsHighSurrogate(text[MaxQuoteLength - 1]) ? MaxQuoteLength - 1 : MaxQuoteLength;
        return $"'{text[..end]}...'";
    }

    /// <summary>
    /// Escapes every character that could break the line, move the cursor or reorder text in a terminal, so that input
    /// cannot add or hide a line of output.
    /// </summary>
    internal static string Escape(string text)
    {
        if (!text.Any(IsUnsafe))
        {
            return text;
        }

        var line = new StringBuilder(text.Length + 16);
        for (var i = 0; i < text.Length; i++)
        {
            if (char.IsHighSurrogate(text[i]) && i + 1 < text.Length && char.IsLowSurrogate(text[i + 1]))
            {
                line.Append(text[i]).Append(text[++i]);
            }
            else if (IsUnsafe(text[i]))
            {
                line.Append(CultureInfo.InvariantCulture, $"\\u{(int)text[i]:X4}");
            }
            else
            {
                line.Append(text[i]);
            }
        }

        return line.ToString();
    }

    private static bool IsUnsafe(char c) => c is < ' ' or (>= '\u007f' and <= '\u009f') || (c > 0x9f
        && char.GetUnicodeCategory(c) is UnicodeCategory.Format or UnicodeCategory.LineSeparator
            or UnicodeCategory.ParagraphSeparator or UnicodeCategory.Surrogate);
}
