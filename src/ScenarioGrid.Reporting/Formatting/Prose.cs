namespace ScenarioGrid.Reporting.Formatting;

/// <summary>Helpers for assembling English sentences.</summary>
public static class Prose
{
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

    /// <summary>Shortens a text to its first words, followed by an ellipsis.</summary>
    public static string Shorten(string text, int maxWords) =>
        text.Split(' ') is var words && words.Length > maxWords ? string.Join(' ', words[..maxWords]) + "\u2026" : text;

    /// <summary>Returns a number followed by a regular noun, such as "1 cell" or "3 cells".</summary>
    public static string Count(long number, string noun) =>
        FormattableString.Invariant($"{number} {noun}{(number == 1 ? "" : "s")}");
}
