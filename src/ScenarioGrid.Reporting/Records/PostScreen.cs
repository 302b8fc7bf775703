using System.Net;
using System.Text;
using System.Text.RegularExpressions;
using ScenarioGrid.Reporting.Formats;

namespace ScenarioGrid.Reporting.Records;

/// <summary>The forum post as a screen, for a run that has stored no screen. 0.1.0 stored none.</summary>
internal static partial class PostScreen
{
    /// <summary>Returns the post up to its appendix or, for the details, all of it.</summary>
    public static StoredScreen Create(byte[] post, bool hasDetails)
    {
        var lines = Encoding.UTF8.GetString(post).ReplaceLineEndings("\n").Split('\n')
            .TakeWhile(line => hasDetails || line != "<details>")
            .Where(line => line is not ("<details>" or "<summary>Appendix</summary>" or "</details>"));

        // A command is indented, and has no escapes.
        var plain = lines.Select(
            line => line.StartsWith(' ') ? line : WebUtility.HtmlDecode(Markup().Replace(line, "$1")));
        return new StoredScreen([.. plain.Select(line => ScreenPart.From(line))])
        {
            DetailsLabel = hasDetails ? null : "Details",
        };
    }

    [GeneratedRegex(@"\\(\p{P}|\p{S})|\*\*")]
    private static partial Regex Markup();
}
