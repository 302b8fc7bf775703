using ScenarioGrid.Analysis.Search;
using ScenarioGrid.Engine.Campaigns;
using ScenarioGrid.Engine.Diagnostics;
using ScenarioGrid.Engine.Plugins;
using ScenarioGrid.Reporting.Formatting;
using ScenarioGrid.Runs;

namespace ScenarioGrid.Cli.Output;

/// <summary>The paths and commands with which a user continues after a run.</summary>
internal static class RunHints
{
    /// <summary>The advice for a campaign of which <see cref="RobustSearch.SavesTime"/> is true.</summary>
    public const string SearchAdvice = "'scenariogrid balance' evaluates only a small part of this sweep to find a "
        + "recommendation, but gives no counts and may miss the best configuration";

    /// <summary>The limits of a search that has evaluated only a part of its sweep.</summary>
    public const string SearchCaveat = "a search gives no counts for the whole sweep, and may miss the best "
        + "configuration or a pass; 'scenariogrid run' evaluates every configuration";

    /// <summary>Suggests a search in place of a long sweep.</summary>
    public static void SuggestSearch(Campaign campaign, Terminal terminal)
    {
        if (RobustSearch.SavesTime(campaign))
        {
            terminal.WriteMessage(SearchAdvice);
        }
    }

    /// <summary>Returns why a file of a run could not be written, and what to do about it.</summary>
    public static string DescribeWriteError(Exception error) =>
        error is FileInUseException ? error.Message : $"cannot write: {error.Message}; free some disk space";

    /// <summary>Prints the locations of the report and the forum post, and the command for a replay.</summary>
    public static void PrintNextSteps(RunFolder folder, string message, Terminal terminal)
    {
        terminal.WriteMessage($"{message}; report: {Path.Combine(GetShortPath(folder), "report.html")}");
        terminal.WriteMessage($"forum post: {Path.Combine(GetShortPath(folder), "summary.md")}");
        var runs = Path.GetDirectoryName(GetShortPath(folder))!;
        var command = ShellCommand.Format(runs == "runs" ? ["ui"] : ["ui", "--runs", runs]);
        terminal.WriteMessage($"replay a path, or try other values: {command}");
    }

    /// <summary>Returns the command that resumes a run, wherever its folder is and with its plug-ins.</summary>
    public static string FormatResumeCommand(RunFolder folder) => FormatResumeCommand(folder.ToRecord());

    /// <inheritdoc cref="FormatResumeCommand(RunFolder)"/>
    public static string FormatResumeCommand(FolderRecord run)
    {
        var plugins = Plugin.FindAll(run.Catalog).SelectMany(p => new[] { "--plugin", p.FullPath });
        return ShellCommand.Format(["resume", RunLayout.GetShortPath(run.Folder), .. plugins]);
    }

    /// <summary>Returns the path of a run, relative to the working directory if the run lies within it.</summary>
    public static string GetShortPath(RunFolder folder) => RunLayout.GetShortPath(folder.FullPath);

    /// <summary>Returns the paths for the commands that a run has stored.</summary>
    public static RunPlaces GetPlaces(FolderRecord run) => new(RunLayout.GetShortPath(run.Folder), run.Catalog);
}
