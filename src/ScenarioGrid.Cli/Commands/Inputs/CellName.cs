using System.Globalization;
using ScenarioGrid.Analysis.Assessment;
using ScenarioGrid.Analysis.Selection;
using ScenarioGrid.Cli.Arguments;
using ScenarioGrid.Cli.Output;
using ScenarioGrid.Engine.Campaigns;
using ScenarioGrid.Runs;

namespace ScenarioGrid.Cli.Commands.Inputs;

/// <summary>The ways to refer to a cell: its number, a preset, <c>current</c> or <c>recommended</c>.</summary>
internal static class CellName
{
    private const string Current = "current";
    private const string Recommended = "recommended";

    /// <summary>Returns the number of a cell of a run. It does not check that a given number exists.</summary>
    /// <param name="folder">The run.</param>
    /// <param name="name">The cell. If it is empty, it is the current one, or else the one in the reports.</param>
    public static long Find(RunFolder folder, string name)
    {
        if (FindInCampaign(folder.Campaign, name, folder.Id) is { } known)
        {
            return known;
        }

        var state = StoredDecision.GetState(folder);
        var isRefused = name == Recommended
            && (StoredDecision.IsLost(folder) || state.Frontier.Recommendation?.Action == RecommendedAction.None);
        return (isRefused ? null : ComparedCell.FindDefault(state)) ?? throw new CommandException(
            ExitCode.Usage, $"{folder.Id} recommends no configuration; name one by its number");
    }

    /// <summary>Returns the number of a cell of a campaign that has not been run.</summary>
    public static long Find(Campaign campaign, string name, string file) => FindInCampaign(campaign, name, file)
        ?? throw new CommandException(ExitCode.Usage, "only a run has a recommendation; name the run, not its file");

    /// <summary>Returns the number of a cell, or null if it depends on the results.</summary>
    private static long? FindInCampaign(Campaign campaign, string name, string source)
    {
        if (long.TryParse(name, NumberStyles.None, CultureInfo.InvariantCulture, out var number))
        {
            return number;
        }

        if (campaign.Sweep.Presets.FirstOrDefault(p => p.Name == name) is { } preset)
        {
            return preset.Cell;
        }

        CommonOptions.Require(name is "" or Current or Recommended,
            $"'{name}' is not a configuration; write its number, current or recommended, or the name of a preset");
        CommonOptions.Require(name != Current || campaign.Current is not null,
            $"{source} has no current configuration; add current: to its campaign");
        return name == Recommended ? null : campaign.Current;
    }
}
