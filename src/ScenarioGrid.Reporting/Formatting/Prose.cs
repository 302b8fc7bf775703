using ScenarioGrid.Engine.Campaigns;

namespace ScenarioGrid.Reporting.Formatting;

/// <summary>Helpers for assembling English sentences.</summary>
public static class Prose
{
    /// <summary>The length to which a name from the campaign file is shortened within a sentence.</summary>
    private const int MaxNameWords = 7;

    /// <summary>The largest count of a unit of time that is preferred to a fraction of a larger unit.</summary>
    private const int MaxTimeCount = 200;

    private static readonly (double Seconds, string Name)[] TimeUnits =
        [(86_400, "day"), (3600, "hour"), (60, "minute"), (1, "second"), (1e-3, "millisecond")];

    /// <summary>Joins items as in "one, two and three".</summary>
    public static string List(IEnumerable<string> items)
    {
        string[] all = [.. items];
        return all.Length < 2 ? string.Concat(all) : $"{string.Join(", ", all[..^1])} and {all[^1]}";
    }

    /// <summary>Quotes a name from a campaign file, which could otherwise be read as part of the sentence.</summary>
    public static string Quote(string name) => $"\"{name}\"";

    /// <summary>Returns a text with its first letter in upper case.</summary>
    public static string Capitalise(string text) =>
        text.Length == 0 ? text : char.ToUpperInvariant(text[0]) + text[1..];

    /// <summary>Returns a name without its leading article.</summary>
    public static string RemoveArticle(string name) =>
        name.Split(' ', 2) is ["a" or "an" or "the", var rest] ? rest : name;

    /// <summary>Shortens a text to its first words, followed by an ellipsis.</summary>
    public static string Shorten(string text, int maxWords = MaxNameWords) =>
        GetWords(text) is var words && words.Length > maxWords ? string.Join(' ', words[..maxWords]) + "\u2026" : text;

    /// <summary>Splits a text at any white space.</summary>
    public static string[] GetWords(string text) => text.Split((char[]?)null, StringSplitOptions.RemoveEmptyEntries);

    /// <summary>Returns a number followed by a regular noun, such as "1 cell" or "3 cells".</summary>
    public static string Count(long number, string noun) =>
        FormattableString.Invariant($"{number} {noun}{(number == 1 ? "" : "s")}");

    /// <summary>Spells out a duration that is a setting, such as "54 hours".</summary>
    /// <remarks>The unit is the largest that gives a small integer, or else the largest that fits twice. Seconds are
    /// used from one second upwards.</remarks>
    public static string Duration(double seconds)
    {
        static bool IsSmallInteger(double count) =>
            count is >= 1 and <= MaxTimeCount && Math.Abs(count - Math.Round(count)) < 1e-9;
        bool Fits(double length) => length > 1 ? Math.Abs(seconds) >= 2 * length : Math.Abs(seconds) is 0 or >= 1;

        var fitting = TimeUnits.FirstOrDefault(time => Fits(time.Seconds), TimeUnits[^1]);
        var unit = TimeUnits.FirstOrDefault(time => IsSmallInteger(seconds / time.Seconds), fitting);
        var number = QuantityFormat.Number(seconds / unit.Seconds);
        return $"{number} {unit.Name}{(number == "1" ? "" : "s")}";
    }
}
