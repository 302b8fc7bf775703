using System.Globalization;
using ScenarioGrid.Analysis.Assessment;
using ScenarioGrid.Engine.Diagnostics;
using ScenarioGrid.Reporting.Formatting;
using ScenarioGrid.Reporting.Summary;

namespace ScenarioGrid.Reporting.Findings;

/// <summary>The note that states how many paths an undecided result needs, with the command that adds them.</summary>
public static class MorePathsNote
{
    /// <summary>Creates the note for a forecast.</summary>
    /// <param name="plugins">The names of the run's plug-ins.</param>
    /// <param name="paths">The result of <see cref="PathForecast"/>.</param>
    /// <param name="subject">The undecided result, such as "the current configuration".</param>
    /// <param name="runFolder">The path of the run folder, or null for a command that runs in it.</param>
    public static TextNote Create(IEnumerable<string> plugins, int paths, string subject, string? runFolder)
    {
        var note = new TextNote("More paths", VerdictText.DescribePathsNeeded(paths, subject));
        if (paths >= PathForecast.MaxPaths)
        {
            return note;
        }

        List<string> arguments = ["resume", runFolder ?? "./", "--paths", paths.ToString(CultureInfo.InvariantCulture)];
        if (runFolder is null)
        {
            var options = string.Concat(plugins.Select(plugin => $", with --plugin for {plugin}"));
            note = note with { Text = $"{note.Text} In the run folder{options}:" };
        }
        else
        {
            arguments.AddRange(plugins.SelectMany(plugin => new[] { "--plugin", RunPlaces.FormatPlugin(plugin) }));
        }

        return note with { Command = ShellCommand.Format(arguments) };
    }
}
