using System.Globalization;
using ScenarioGrid.Analysis.Assessment;
using ScenarioGrid.Analysis.Pareto;
using ScenarioGrid.Analysis.Selection;
using ScenarioGrid.Engine.Campaigns;
using ScenarioGrid.Engine.Plugins;
using ScenarioGrid.Engine.Statistics;
using ScenarioGrid.Reporting.Summary;

namespace ScenarioGrid.Reporting.Memo;

/// <summary>The note that states how many paths an undecided result needs, with the command that adds them.</summary>
public static class MorePathsNote
{
    /// <summary>Creates the note for a forecast.</summary>
    /// <param name="campaign">The campaign of the run.</param>
    /// <param name="paths">The result of <see cref="PathForecast"/>.</param>
    /// <param name="subject">The undecided result, such as "the current configuration".</param>
    /// <param name="runFolder">The path of the run folder, or null for a command that runs in it.</param>
    public static MemoNote Create(Campaign campaign, int paths, string subject, string? runFolder)
    {
        var note = new MemoNote("More paths", VerdictText.DescribePathsNeeded(paths, subject));
        if (paths >= PathForecast.MaxPaths)
        {
            return note;
        }

        var plugins = Plugin.FindAll(campaign.Catalog);
        List<string> arguments = ["resume", runFolder ?? "./", "--paths", paths.ToString(CultureInfo.InvariantCulture)];
        if (runFolder is null)
        {
            var options = string.Concat(plugins.Select(plugin => $", with --plugin for {plugin.Id.Name}"));
            note = note with { Text = $"{note.Text} In the run folder{options}:" };
        }
        else
        {
            arguments.AddRange(plugins.SelectMany(plugin => new[] { "--plugin", plugin.FullPath }));
        }

        return note with { Command = ShellCommand.Format(arguments) };
    }

    /// <summary>Returns the note for an undecided result that the status or the recommendation depends on.</summary>
    internal static MemoNote? FindDecisive(MemoContext context)
    {
        if (context.Data.Recommendation is { IsProposal: true, Cell: var proposal })
        {
            var isOpen = context.Status == RunStatus.Undecided && context.Data.IsInconclusive(proposal);
            return isOpen ? Find(context, [proposal], _ => "the proposal") : null;
        }

        return Find(context, context.Cells.Where(context.Data.IsInconclusive), context.Name)
            ?? Find(context, [MemoCaveats.FindBetterUndecidedOption(context)?.Cell], _ => "the better option");
    }

    /// <summary>Returns the note for an option that is undecided although the verdict is not.</summary>
    internal static MemoNote? FindOther(MemoContext context)
    {
        var options = context.Data.Recommendation?.Options.Where(option => option.Kind == OptionKind.Undecided) ?? [];
        return Find(context, options.Select(option => option.Cell), _ => "the open option");
    }

    private static MemoNote? Find(
        MemoContext context, IEnumerable<EvaluatedCell?> cells, Func<EvaluatedCell, string> getSubject)
    {
        var notes =
            from cell in cells.OfType<EvaluatedCell>()
            let paths = PathForecast.Compute(context.Campaign, cell, context.Data.Results[cell.Index])
            where paths is not null
            select Create(context.Campaign, paths.GetValueOrDefault(), getSubject(cell), context.RunFolder);
        return context.IsUnreliable ? null : notes.FirstOrDefault();
    }
}
