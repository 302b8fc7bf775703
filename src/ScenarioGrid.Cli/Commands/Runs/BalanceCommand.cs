using System.CommandLine;
using System.Diagnostics;
using ScenarioGrid.Analysis.Search;
using ScenarioGrid.Analysis.Selection;
using ScenarioGrid.Cli.Arguments;
using ScenarioGrid.Cli.Commands.Inputs;
using ScenarioGrid.Cli.Output;
using ScenarioGrid.Cli.Search;
using ScenarioGrid.Engine.Campaigns;
using ScenarioGrid.Engine.Statistics;
using ScenarioGrid.Storage;

namespace ScenarioGrid.Cli.Commands.Runs;

/// <summary>The <c>balance</c> command: an adaptive search that evaluates only part of a large sweep.</summary>
public static class BalanceCommand
{
    /// <summary>Worlds that a search adds at most.</summary>
    private const int WorldsMost = 3;

    public static Command Create()
    {
        var input = new CampaignInput();
        var search = new SearchOptions();
        var id = new Option<string?>("--id")
        {
            Description = "Name of the run folder (default: campaign name and a number)", HelpName = "name",
        };
        var output = CommonOptions.Output();
        var command = new Command("balance", "Find the best configuration by adaptive search.\n\n"
            + "Evaluates a coarse sample of the sweep, then refines around the most promising cells. The resulting "
            + "run contains the cells that were evaluated.\n\n"
            + "Example: scenariogrid balance examples/bridge-design.yaml" + ClusterOption.Help);
        command.Aliases.Add("search");
        input.AddTo(command);
        search.AddTo(command);
        CommonOptions.AddTo(command, id, output);
        command.SetAction(async (parsed, stop) =>
        {
            CommonOptions.CheckName(parsed.GetValue(id));
            var campaign = await input.ReadAsync(parsed);
            CommonOptions.Check(campaign is { Objectives.Count: > 0, Sweep: { Axes.Count: > 0, Only: null } },
                "a search needs objectives and a sweep without 'only'");
            return await search.RunAsync(parsed, campaign, async (rounds, terminal) =>
            {
                var clock = Stopwatch.StartNew();
                var (asked, found, breaking) = await rounds.SearchAsync(
                    () => SearchAsync(rounds, campaign, stop), stop);
                using var folder = RunFolder.Create(
                    parsed.GetValue(search.Runs)!, parsed.GetValue(id),
                    SearchRounds.Only(asked, found.Select(r => r.Cell)), parsed.GetValue(search.Block),
                    DateTime.UtcNow, rounds.Origin);
                folder.Add([.. found.Select((result, index) => result with { Cell = index })]);
                RunNotes.Write(folder, breaking);
                var outcome = await RunCompletion.WriteAsync(folder, stop);
                folder.End("completed", clock.Elapsed.TotalSeconds);
                rounds.MarkSucceeded();
                var exit = await RunCompletion.ShowAsync(folder, outcome, parsed.GetValue(output)!, terminal, stop);
                RunCompletion.NoteNext(folder, FormattableString.Invariant(
                    $"{found.Count} of {campaign.Sweep.Cells} cells, {Terminal.Short(rounds.PathTicks)} path-ticks in ")
                    + Terminal.Duration(clock.Elapsed.TotalSeconds), terminal);
                return exit;
            }, stop);
        });
        return command;
    }

    /// <summary>Searches, and breaks what it finds: a choice that breaks in a world no harder than those which the
    /// campaign names was not found yet, and that world joins them.</summary>
    private static async Task<(Campaign Asked, IReadOnlyCollection<CellResult> Found, IReadOnlyList<string> Breaking)>
        SearchAsync(SearchRounds rounds, Campaign campaign, CancellationToken stop)
    {
        var mixed = new List<string>();
        while (true)
        {
            var asked = campaign;
            var grid = new CellGrid(campaign.Sweep, campaign.Seed);
            var rough = SearchRounds.With(
                asked, FormattableString.Invariant($"paths={AdaptiveSearch.GetScreeningPaths(asked)}"));
            var found = await new AdaptiveSearch(asked, (cells, isRough, why) =>
                rounds.RunAsync(isRough ? rough : asked, cells, why, stop)).RunAsync();
            if (Frontier.Recommend(asked, grid, found).Recommendation is not { Passes: true, Cell: var choice }
                || await ReverseStressResult.OfAsync(rounds, asked, choice.Settings, stop) is not { } breaking)
            {
                return (asked, found, []);
            }

            if (mixed.Count == WorldsMost || !asked.StressCases.All.Any(w => w.Settings is null)
                || breaking.Nearest is not { } nearest || nearest.Evaluation.Severities.Any(s => s > 1))
            {
                return (asked, found, breaking.Describe("These settings"));
            }

            mixed.Add(
                $"{{{string.Join(", ", ReverseStressResult.WorldOf(asked, breaking.Hardships, nearest.Evaluation.Severities))}}}");
            campaign = SearchRounds.With(asked, $"uncertainties.cases=[{string.Join(", ", mixed)}]");
        }
    }
}
