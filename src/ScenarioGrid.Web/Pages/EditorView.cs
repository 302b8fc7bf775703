namespace ScenarioGrid.Web.Pages;

/// <summary>View model of the campaign editor.</summary>
/// <param name="Text">The initial text.</param>
/// <param name="Examples">The names of the examples that can be opened.</param>
/// <param name="Example">The name of the example that is open, or an empty string.</param>
/// <param name="Error">The reason why the submitted text was rejected, or an empty string.</param>
/// <param name="CanRun">Whether the user may start campaigns.</param>
public sealed record EditorView(string Text, IReadOnlyList<string> Examples, string Example, string Error, bool CanRun)
    : IPageView
{
    /// <summary>The maximum size of an uploaded input file, or null if the server accepts none.</summary>
    public long? MaxFileBytes { get; init; }

    public PageFrame Frame => new("Try it", PageUrls.Editor, "try") { Scripts = ["codemirror.js", "editor.js"] };
}
