using System.Text;

namespace ScenarioGrid.Engine.Yaml;

/// <summary>The writing of any text as a YAML scalar that people can read, and that is read back unchanged.</summary>
public static class YamlText
{
    /// <summary>Returns a text as a key or a value, in quotes if it needs them.</summary>
    public static string Quote(string text) =>
        text is [not '-', ..] && text.All(c => char.IsAsciiLetterOrDigit(c) || c is '_' or '-' or '.' or '/')
            ? text
            : QuoteAlways(text);

    /// <summary>Returns a text in double quotes, on one line.</summary>
    public static string QuoteAlways(string text)
    {
        ArgumentNullException.ThrowIfNull(text);
        var quoted = new StringBuilder("\"");
        foreach (var character in text)
        {
            _ = character switch
            {
                '\\' or '"' => quoted.Append('\\').Append(character),
                '\n' => quoted.Append(@"\n"),
                '\t' => quoted.Append(@"\t"),
                _ when char.IsControl(character) => quoted.Append(null, $@"\u{(int)character:X4}"),
                _ => quoted.Append(character),
            };
        }

        return quoted.Append('"').ToString();
    }
}
