using System.Text;
using System.Text.RegularExpressions;
using System.Xml.Linq;

namespace ScenarioGrid.Reporting.Formatting;

/// <summary>A paragraph of a documentation comment, or the lines of an equation.</summary>
/// <param name="Text">The plain text. References appear by their short name, and code is unchanged.</param>
/// <param name="IsCode">True for equations, whose line breaks and alignment must be preserved.</param>
public sealed partial record DocParagraph(string Text, bool IsCode)
{
    /// <summary>Joins paragraphs with empty lines between them.</summary>
    public static string Join(IEnumerable<DocParagraph> paragraphs) =>
        string.Join("\n\n", paragraphs.Select(p => p.Text)).Trim();

    /// <summary>Splits a documentation element into paragraphs.</summary>
    internal static IReadOnlyList<DocParagraph> Parse(XElement element)
    {
        var paragraphs = new List<(StringBuilder Text, bool IsCode)> { (new StringBuilder(), false) };
        Append(element, paragraphs);
        var cleaned = paragraphs.Select(p => new DocParagraph(Clean(p.Text.ToString()), p.IsCode));
        return [.. cleaned.Where(p => p.Text.Length > 0)];
    }

    private static string Clean(string text)
    {
        var trimmed = string.Join('\n', text.Split('\n').Select(line => line.TrimEnd()));
        return RepeatedEmptyLines().Replace(trimmed, "\n\n").Trim('\n');
    }

    private static void Append(XElement element, List<(StringBuilder Text, bool IsCode)> paragraphs)
    {
        foreach (var node in element.Nodes())
        {
            if (node is XText textNode)
            {
                AppendText(textNode.Value, paragraphs[^1].Text);
            }
            else if (node is XElement inner)
            {
                AppendElement(inner, paragraphs);
            }
        }
    }

    private static void AppendElement(XElement inner, List<(StringBuilder Text, bool IsCode)> paragraphs)
    {
        switch (inner.Name.LocalName)
        {
            case "code":
                paragraphs.Add((new StringBuilder(Outdent(inner.Value)), true));
                paragraphs.Add((new StringBuilder(), false));
                break;
            case "para" or "item":
                paragraphs.Add((new StringBuilder(), false));
                Append(inner, paragraphs);
                paragraphs.Add((new StringBuilder(), false));
                break;
            case "see" or "seealso" or "paramref" or "typeparamref":
                var target = (string?)inner.Attribute("cref") ?? (string?)inner.Attribute("name")
                    ?? (string?)inner.Attribute("langword") ?? "";
                paragraphs[^1].Text.Append(
                    inner.Value.Length > 0 ? inner.Value : target[(target.LastIndexOfAny([':', '.']) + 1)..]);
                break;
            default:
                Append(inner, paragraphs);
                break;
        }
    }

    /// <summary>Appends running text. White space is collapsed, and removed at the start of a paragraph.</summary>
    private static void AppendText(string source, StringBuilder text)
    {
        foreach (var character in source)
        {
            if (!char.IsWhiteSpace(character))
            {
                text.Append(character);
            }
            else if (text.Length > 0 && text[^1] is not ' ')
            {
                text.Append(' ');
            }
        }
    }

    private static string Outdent(string code)
    {
        var lines = code.Replace("\r", "", StringComparison.Ordinal).Trim('\n').TrimEnd().Split('\n');
        var indent = lines.Where(l => l.Trim().Length > 0)
            .Select(l => l.Length - l.TrimStart().Length).DefaultIfEmpty(0).Min();
        return string.Join('\n', lines.Select(l => l.Length >= indent ? l[indent..] : l.TrimStart()));
    }

    [GeneratedRegex("\n{3,}")]
    private static partial Regex RepeatedEmptyLines();
}
