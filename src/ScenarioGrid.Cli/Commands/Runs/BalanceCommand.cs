using System.CommandLine;
using System.Diagnostics;
using ScenarioGrid.Analysis.Search;
using ScenarioGrid.Cli.Arguments;
using ScenarioGrid.Cli.Commands.Cluster;
using ScenarioGrid.Cli.Commands.Inputs;
using ScenarioGrid.Cli.Output;
using ScenarioGrid.Cli.Sweeps;
using ScenarioGrid.Client;
using ScenarioGrid.Client.Contracts;
using ScenarioGrid.Engine.Campaigns;
using ScenarioGrid.Runs;

namespace ScenarioGrid.Cli.Commands.Runs;

/// <summary>The <c>balance</c> command: an adaptive search that evaluates only part of a large sweep.</summary>
internal sealed class BalanceCommand
{
    private readonly SearchOptions _search = new();
    private readonly Option<string> _output = CommonOptions.Output();

    private readonly Option<string?> _id = new("--id")
    {
        Description = "Name of the run, and of its campaign on a cluster (default: campaign name and a number)",
        HelpName = "name",
    };

    public static Command Create()
    {
        var balance = new BalanceCommand();
        var input = new CampaignArguments(balance._search.Cluster);
        var command = new Command("balance", "Find the best configuration by adaptive search.\n\n"
            + "Evaluates a few configurations at a time, where the results so far predict a pass or a better one. "
            + "The run contains those that were evaluated, so it gives no counts for the whole sweep, and it may miss "
            + "the best configuration. Only listed values are tried, "
            + "so sweep fine ranges, such as "
            + "{from: 1M USD, to: 100M USD, steps: 41, scale: log}.\n\n"
            + "Example: scenariogrid balance campaign.yaml" + ClusterOption.Help);
        command.Aliases.Add("search");
        input.AddTo(command);
        balance._search.AddTo(command);
        CommonOptions.AddTo(command, balance._id, balance._output);
        command.SetAction(async (parsed, stop) =>
        {
            CommonOptions.CheckName(parsed.GetValue(balance._id));
            var campaign = await input.ReadAsync(parsed, stop);
            var request = SearchOptions.CreateRequest(() => SearchRequest.CreateBalance(campaign));
            return await balance._search.RunAsync(
                parsed, campaign,
                (link, terminal) => balance.SubmitAsync(parsed, campaign, request, link, terminal, stop),
                terminal => balance.SearchHereAsync(parsed, campaign, terminal, stop), stop);
        });
        return command;
    }

    private static long CountCells(Campaign campaign) => campaign.Sweep.Cells + campaign.Sweep.ExtraCells.Count;

    private async Task<int> SubmitAsync(
        ParseResult parsed, Campaign campaign, SearchRequest request, GridClient link, Terminal terminal,
        CancellationToken stop)
    {
        var output = parsed.GetValue(_output)!;
        var submission = new CampaignSubmission(campaign.Text, parsed.GetValue(_search.Block), Id: parsed.GetValue(_id))
        {
            FollowUp = request.Name, WantsMap = RunPipeline.WantsMap(new TerminalScreen(terminal, output)),
        };
        var found = await _search.SubmitAsync(parsed, link, campaign, submission, terminal, stop);
        var exitCode = await SubmitCommand.CollectAsync(
            link, campaign.Catalog, found.Campaign, parsed.GetValue(_search.Runs)!, output, terminal, stop);
        if (found.Cells < CountCells(campaign))
        {
            terminal.WriteMessage(RunHints.SearchCaveat);
        }

        return exitCode;
    }

    private async Task<int> SearchHereAsync(
        ParseResult parsed, Campaign campaign, Terminal terminal, CancellationToken stop)
    {
        var runs = parsed.GetValue(_search.Runs)!;
        var id = parsed.GetValue(_id);
        if (id is not null)
        {
            RunFolder.CheckFreeId(runs, id);
        }

        var clock = Stopwatch.StartNew();
        var host = _search.CreateHost(parsed, terminal, stop);
        var found = await Cancellable.RunAsync(() => RobustSearch.RunAsync(campaign, host), stop);
        terminal.HideProgress();
        using var folder = RunFolder.Create(runs, id, found.CreateSweep(), host.BlockPaths, DateTime.UtcNow);
        folder.Work.PhaseBegan += step => terminal.ShowProgress(ProgressUpdate.ForStep(step));
        var screen = new TerminalScreen(terminal, parsed.GetValue(_output)!);
        var pipeline = new RunPipeline(folder, new SearchedSweep(folder, found.Results, host.Store, clock), screen)
        {
            Workers = parsed.GetValue(_search.Workers),
        };
        var status = await pipeline.RunAsync(stop);
        if (found.Results.Count < CountCells(campaign))
        {
            terminal.WriteMessage(RunHints.SearchCaveat);
        }

        var work = Terminal.FormatCount(host.PathTicks);
        var duration = Terminal.FormatDuration(clock.Elapsed.TotalSeconds);
        var summary = FormattableString.Invariant(
            $"{found.Results.Count} of {CountCells(campaign)} configurations, {work} path-ticks in {duration}");
        RunHints.PrintNextSteps(folder, summary, terminal);
        return ExitCode.FromStatus(status);
    }
}
