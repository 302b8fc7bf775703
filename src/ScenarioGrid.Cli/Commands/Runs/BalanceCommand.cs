using System.CommandLine;
using System.Diagnostics;
using ScenarioGrid.Analysis.Search;
using ScenarioGrid.Cli.Arguments;
using ScenarioGrid.Cli.Commands.Inputs;
using ScenarioGrid.Cli.Output;
using ScenarioGrid.Cli.Search;
using ScenarioGrid.Cli.Sweeps;
using ScenarioGrid.Engine.Campaigns;
using ScenarioGrid.Engine.Loading;
using ScenarioGrid.Runs;

namespace ScenarioGrid.Cli.Commands.Runs;

/// <summary>The <c>balance</c> command: an adaptive search that evaluates only part of a large sweep.</summary>
internal static class BalanceCommand
{
    public static Command Create()
    {
        var search = new SearchOptions();
        var input = new CampaignArguments(search.Cluster);
        var id = new Option<string?>("--id")
        {
            Description = "Name of the run folder (default: campaign name and a number)", HelpName = "name",
        };
        var output = CommonOptions.Output();
        var command = new Command("balance", "Find the best configuration by adaptive search.\n\n"
            + "Evaluates a few configurations at a time, where the results so far predict a pass or a better one. "
            + "The run contains those that were evaluated, so it gives no counts for the whole sweep, and it may miss "
            + "the best configuration. Only listed values are tried, "
            + "so sweep fine ranges, such as "
            + "{from: 1M USD, to: 100M USD, steps: 41, scale: log}.\n\n"
            + "Example: scenariogrid balance campaign.yaml" + ClusterOption.Help);
        command.Aliases.Add("search");
        input.AddTo(command);
        search.AddTo(command);
        CommonOptions.AddTo(command, id, output);
        command.SetAction(async (parsed, stop) =>
        {
            if (parsed.GetValue(id) is { } name)
            {
                CommonOptions.CheckName(name);
                RunFolder.CheckFreeId(parsed.GetValue(search.Runs)!, name);
            }

            var campaign = await input.ReadAsync(parsed, stop);
            CommonOptions.Require(
                RobustSearch.AppliesTo(campaign),
                "a search needs objectives or limits, and a sweep of decision variables without 'only'");
            return await search.RunAsync(parsed, campaign, async (rounds, terminal) =>
            {
                var clock = Stopwatch.StartNew();
                var options = search.GetParallelOptions(parsed, stop);
                var found = await SearchAsync(rounds, campaign, options);
                var results = found.Results;
                using var folder = RunFolder.Create(
                    parsed.GetValue(search.Runs)!, parsed.GetValue(id),
                    found.Campaign.WithOnlyCells(results.Select(r => r.Cell)), parsed.GetValue(search.Block),
                    DateTime.UtcNow, rounds.Origin);
                folder.Work.PhaseBegan += step => terminal.ShowProgress(ProgressUpdate.ForStep(step));
                var screen = new TerminalScreen(terminal, parsed.GetValue(output)!);
                var pipeline = new RunPipeline(folder, new SearchedSweep(folder, rounds, results, clock), screen)
                {
                    Workers = parsed.GetValue(search.Workers),
                };
                var status = await pipeline.RunAsync(stop);
                var work = Terminal.FormatCount(rounds.PathTicks);
                var duration = Terminal.FormatDuration(clock.Elapsed.TotalSeconds);
                var cells = campaign.Sweep.Cells + campaign.Sweep.ExtraCells.Count;
                var summary = FormattableString.Invariant(
                    $"{results.Count} of {cells} configurations, {work} path-ticks in {duration}");
                if (results.Count < cells)
                {
                    terminal.WriteMessage(RunHints.SearchCaveat);
                }

                RunHints.PrintNextSteps(folder, summary, terminal);
                return ExitCode.FromStatus(status);
            }, stop);
        });
        return command;
    }

    /// <summary>Runs the search. A cluster also decides among the cells found, before its rounds are audited.</summary>
    private static Task<RobustSearchResult> SearchAsync(SearchRounds rounds, Campaign campaign, ParallelOptions options)
    {
        var stop = options.CancellationToken;
        return rounds.SearchAsync(async runRound =>
        {
            var found = await RobustSearch.RunAsync(campaign, runRound, options, rounds.GetFollowUpRunner(stop));
            await rounds.DecideOnClusterAsync(found.Campaign.WithOnlyCells(found.Results.Select(r => r.Cell)), stop);
            return found;
        }, stop);
    }
}
