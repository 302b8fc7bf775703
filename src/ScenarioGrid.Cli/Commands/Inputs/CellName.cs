using System.Globalization;
using ScenarioGrid.Analysis.Selection;
using ScenarioGrid.Cli.Arguments;
using ScenarioGrid.Cli.Output;
using ScenarioGrid.Engine.Campaigns;
using ScenarioGrid.Reporting.Records;

namespace ScenarioGrid.Cli.Commands.Inputs;

/// <summary>The ways to refer to a cell: its number, a preset, <c>current</c> or <c>recommended</c>.</summary>
internal static class CellName
{
    private const string Current = "current";
    private const string Recommended = "recommended";

    /// <summary>Returns the number of a cell of a run. It does not check that a given number exists.</summary>
    /// <param name="run">The run.</param>
    /// <param name="name">The cell. If it is empty, it is the current one, or else the one in the reports.</param>
    public static async Task<long> FindAsync(RunViews run, string name)
    {
        var columns = await run.Record.GetColumnsAsync();
        if (FindInCampaign(columns.Sweep.Presets, columns.Sweep.Current, name, run.Record.Id) is { } known)
        {
            return known;
        }

        var report = await run.FindReportAsync();
        var isRefused = name == Recommended
            && report is null or { ChosenCell: not null, Action: RecommendedAction.None };
        var cell = await (name == Recommended ? run.FindChosenCellAsync() : run.FindDefaultCellAsync());
        var cause = report is null ? "has no stored recommendation" : "recommends no configuration";
        return (isRefused ? null : cell) ?? throw new CommandException(
            ExitCode.Usage, $"{run.Record.Id} {cause}; name one by its number");
    }

    /// <summary>Returns the number of a cell of a campaign that has not been run.</summary>
    public static long Find(Campaign campaign, string name, string file) =>
        FindInCampaign(campaign.Sweep.Presets, campaign.Current, name, file)
        ?? throw new CommandException(ExitCode.Usage, "only a run has a recommendation; name the run, not its file");

    /// <summary>Returns the number of a cell, or null if it depends on the results.</summary>
    private static long? FindInCampaign(IEnumerable<Preset> presets, long? current, string name, string source)
    {
        if (long.TryParse(name, NumberStyles.None, CultureInfo.InvariantCulture, out var number))
        {
            return number;
        }

        if (presets.FirstOrDefault(p => p.Name == name) is { } preset)
        {
            return preset.Cell;
        }

        CommonOptions.Require(name is "" or Current or Recommended,
            $"'{name}' is not a configuration; write its number, current or recommended, or the name of a preset");
        CommonOptions.Require(name != Current || current is not null,
            $"{source} has no current configuration; add current: to its campaign");
        return name == Recommended ? null : current;
    }
}
