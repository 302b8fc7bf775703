using System.Text;
using System.Text.RegularExpressions;
using System.Xml.Linq;

namespace ScenarioGrid.Reporting.Reference;

/// <summary>A paragraph of a documentation comment, or the lines of an equation.</summary>
/// <param name="Text">Plain text: references by their short name, code as it stands.</param>
/// <param name="IsCode">True for equations, whose lines and columns stay.</param>
public sealed partial record DocParagraph(string Text, bool IsCode)
{
    /// <summary>All passages as one text, apart by empty lines.</summary>
    public static string Join(IEnumerable<DocParagraph> passages) =>
        string.Join("\n\n", passages.Select(p => p.Text)).Trim();

    /// <summary>The passages of a documentation element.</summary>
    internal static IReadOnlyList<DocParagraph> Of(XElement element)
    {
        var read = new List<(StringBuilder Text, bool IsCode)> { (new StringBuilder(), false) };
        Append(element, read);
        return [.. read.Select(p => new DocParagraph(Clean(p.Text.ToString()), p.IsCode)).Where(
            p => p.Text.Length > 0)];
    }

    private static string Clean(string text) =>
        Gaps().Replace(string.Join('\n', text.Split('\n').Select(l => l.TrimEnd())), "\n\n").Trim('\n');

    private static void Append(XElement element, List<(StringBuilder Text, bool IsCode)> read)
    {
        foreach (var node in element.Nodes())
        {
            if (node is XText words)
            {
                AppendWords(words.Value, read[^1].Text);
            }
            else if (node is XElement inner)
            {
                AppendElement(inner, read);
            }
        }
    }

    private static void AppendElement(XElement inner, List<(StringBuilder Text, bool IsCode)> read)
    {
        switch (inner.Name.LocalName)
        {
            case "code":
                read.Add((new StringBuilder(Outdent(inner.Value)), true));
                read.Add((new StringBuilder(), false));
                break;
            case "para" or "item":
                read.Add((new StringBuilder(), false));
                Append(inner, read);
                read.Add((new StringBuilder(), false));
                break;
            case "see" or "seealso" or "paramref" or "typeparamref":
                var target = (string?)inner.Attribute("cref") ?? (string?)inner.Attribute("name")
                    ?? (string?)inner.Attribute("langword") ?? "";
                read[^1].Text.Append(
                    inner.Value.Length > 0 ? inner.Value : target[(target.LastIndexOfAny([':', '.']) + 1)..]);
                break;
            default:
                Append(inner, read);
                break;
        }
    }

    /// <summary>Running text: any white space is one space, none at the start of a paragraph.</summary>
    private static void AppendWords(string words, StringBuilder text)
    {
        foreach (var letter in words)
        {
            if (!char.IsWhiteSpace(letter))
            {
                text.Append(letter);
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
    private static partial Regex Gaps();
}
