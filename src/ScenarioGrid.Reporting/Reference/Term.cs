using System.Text.RegularExpressions;

namespace ScenarioGrid.Reporting.Reference;

/// <summary>A term that <c>docs/glossary.md</c> defines. That file is embedded in this assembly.</summary>
/// <param name="Title">The term as it is written there, such as "Value at risk (VaR)".</param>
/// <param name="Names">The term itself, followed by the abbreviations and synonyms in parentheses.</param>
/// <param name="Definition">The definition as plain text.</param>
internal sealed partial record Term(string Title, IReadOnlyList<string> Names, string Definition)
{
    /// <summary>All terms in the order of the document.</summary>
    public static IReadOnlyList<Term> All { get; } = Read();

    /// <summary>Returns true for one of the names, ignoring case, punctuation and a plural ending.</summary>
    public bool HasName(string name) => Names.Append(Title).Select(Normalise)
        .Any(known => known == Normalise(name) || $"{known}s" == Normalise(name));

    private static string Normalise(string name) => string.Concat(name.Where(char.IsLetterOrDigit)).ToLowerInvariant();

    private static Term[] Read()
    {
        using var reader = new StreamReader(typeof(Term).Assembly.GetManifestResourceStream("glossary.md")!);
        var text = reader.ReadToEnd().ReplaceLineEndings("\n").Replace("\n  ", " ", StringComparison.Ordinal);
        return [.. Entry().Matches(text).Select(Parse)];
    }

    private static Term Parse(Match entry)
    {
        var title = ToPlainText(entry.Groups["term"].Value + entry.Groups["synonyms"].Value);
        var names = title.Split(["(or ", "(", ")", ","], StringSplitOptions.TrimEntries)
            .Where(name => name.Length > 0 && !name.StartsWith("of ", StringComparison.Ordinal));
        return new Term(title, [.. names], ToPlainText(entry.Groups["definition"].Value));
    }

    private static string ToPlainText(string markdown) =>
        Emphasis().Replace(Link().Replace(markdown, "${text} (docs/${file})"), "");

    [GeneratedRegex(@"^- \*\*(?<term>.+?)\.?\*\*(?<synonyms> \(.+?\))?\.? (?<definition>.+)$", RegexOptions.Multiline)]
    private static partial Regex Entry();

    [GeneratedRegex(@"\[(?<text>[^\]]+)\]\((?<file>[^):]+)\)")]
    private static partial Regex Link();

    [GeneratedRegex("[*`]")]
    private static partial Regex Emphasis();
}
