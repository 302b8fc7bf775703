using ScenarioGrid.Reporting.Html;

namespace ScenarioGrid.Web.Pages;

/// <summary>A campaign file in an editor: checked as one writes, and run from there.</summary>
/// <remarks>Without scripts it is a form that says what is wrong after it is sent.</remarks>
public static class EditorPage
{
    /// <summary>The page.</summary>
    /// <param name="text">The text to begin with.</param>
    /// <param name="examples">Names of campaigns that one can begin with instead.</param>
    /// <param name="example">The one that the text is, or nothing.</param>
    /// <param name="problem">What was wrong with the text that was sent, or nothing.</param>
    /// <param name="mayRun">False for those who may only look.</param>
    public static string Of(
        string text, IReadOnlyList<string> examples, string example, string problem, bool mayRun)
    {
        ArgumentNullException.ThrowIfNull(examples);
        var html = PageFrame.Begin("Try it", "/try", "try", null, "codemirror.js", "editor.js");
        html.Add($"<header><div><h1>Try it</h1></div><form action=\"/try\">");
        html.Add($"<select name=\"example\" aria-label=\"Example\"><option value=\"\">an example</option>");
        foreach (var name in examples)
        {
            html.Add($"<option{new Markup(name == example ? " selected=\"\"" : "")}>{name}</option>");
        }

        html.Add($"</select><button>Open</button></form></header>");
        html.Add($"<main><form method=\"post\" action=\"/try\">");
        html.Add($"<p id=\"facts\" role=\"status\">{problem}</p><ul id=\"problems\" aria-label=\"Problems\"></ul>");
        html.Add($"<textarea name=\"text\" aria-label=\"Campaign file\" spellcheck=\"false\" rows=\"30\">");

        // A browser drops the line feed that the text area begins with.
        html.Add($"{text}</textarea><p class=\"actions\">");
        if (mayRun)
        {
            html.Add($"<button class=\"main\">Run</button>");
        }

        return html.Add($"<button type=\"button\" id=\"share\" hidden=\"\">Copy a link to this text</button></p>")
            .Add($"</form></main>").End();
    }
}
