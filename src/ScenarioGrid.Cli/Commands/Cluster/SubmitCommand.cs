using System.CommandLine;
using ScenarioGrid.Cli.Arguments;
using ScenarioGrid.Cli.Commands.Inputs;
using ScenarioGrid.Cli.Connection;
using ScenarioGrid.Cli.Output;
using ScenarioGrid.Client;
using ScenarioGrid.Client.Contracts;
using ScenarioGrid.Engine.Campaigns;
using ScenarioGrid.Kernel.Components;
using ScenarioGrid.Reporting;

namespace ScenarioGrid.Cli.Commands.Cluster;

/// <summary>scenariogrid submit: a campaign on a cluster; watched and collected unless it is left alone.</summary>
public static class SubmitCommand
{
    public static Command Create()
    {
        var input = new CampaignInput();
        var cluster = ClusterOption.Create();
        var runs = CommonOptions.Runs();
        var id = new Option<string?>("--id")
        {
            Description = "id of the campaign (default: its name with a number, or with a hash if local runs have "
                + "that name)",
            HelpName = "name",
        };
        var block = CommonOptions.Block();
        var priority = new Option<string>("--priority")
        {
            Description = "low, normal or high: share of the workers beside other campaigns",
            HelpName = "level",
            DefaultValueFactory = _ => "normal",
        };
        priority.AcceptOnlyFromAmong("low", "normal", "high");
        var spread = new Option<bool>("--spread") { Description = "step each scenario by parts on several silos" };
        var noWait = new Option<bool>("--no-wait") { Description = "return once the campaign is stored; print its id" };
        var output = CommonOptions.Output();
        var noColor = CommonOptions.NoColor();
        var command = new Command("submit", "Run a campaign on a cluster. The same file submitted twice is the same "
            + "campaign. Ctrl-C stops watching only.\n\n"
            + "Example: scenariogrid submit examples/coupled-crisis.yaml --no-wait" + ClusterOption.Help);
        input.AddTo(command);
        CommonOptions.AddTo(command, cluster, runs, id, block, priority, spread, noWait, output, noColor);
        command.SetAction(async (parsed, stop) =>
        {
            var paths = CommonOptions.CheckBlock(parsed.GetValue(block));
            CommonOptions.CheckName(parsed.GetValue(id));
            var campaign = await input.ReadAsync(parsed);
            var terminal = new Terminal(parsed.GetValue(noColor));
            var address = ClusterOption.Need(parsed.GetValue(cluster));
            var submission = new CampaignSubmission(campaign.Text, paths, parsed.GetValue(spread),
                Enum.Parse<Priority>(parsed.GetValue(priority)!, ignoreCase: true), parsed.GetValue(id));
            var chosenId = SubmissionId.Choose(submission, campaign, parsed.GetValue(runs)!);
            submission = submission with { Id = chosenId };
            await using var link = await ClusterLink.OpenAsync(address, terminal, stop);
            var answer = await link.Client.SubmitAsync(submission, campaign.Tables);
            CommonOptions.CheckCampaign(answer.Campaign);
            var isAlone = parsed.GetValue(noWait);
            Say(campaign, answer, parsed.GetValue(output)!, isAlone, terminal);
            return isAlone ? ExitCode.Ok : await CollectAsync(
                link, campaign.Catalog, answer.Campaign,
                parsed.GetValue(runs)!, parsed.GetValue(output)!, terminal, stop);
        });
        return command;
    }

    /// <summary>The id goes to standard output, unless data for programs follow there.</summary>
    private static void Say(
        Campaign campaign, SubmitResponse answer, string output, bool isAlone, Terminal terminal)
    {
        var known = answer.IsNew ? "" : ", accepted before";
        terminal.Note(FormattableString.Invariant($"{answer.Campaign}: {answer.Cells} cells ")
            + FormattableString.Invariant($"x {campaign.PathsText} paths x {campaign.Ticks} ticks{known}"));
        if (isAlone && output == "json")
        {
            JsonOut.Print(json =>
            {
                json.WriteString("campaign", answer.Campaign);
                json.WriteBoolean("isNew", answer.IsNew);
                json.WriteNumber("cells", answer.Cells);
            });
        }
        else if (isAlone && output != "table")
        {
            using var rows = new RowWriter(Console.Out, output, ["campaign", "isNew", "cells"], terminal);
            rows.Add(answer.Campaign, answer.IsNew, answer.Cells);
        }
        else if (output == "table")
        {
            Terminal.Line(answer.Campaign);
        }

        if (isAlone)
        {
            terminal.Note($"next: scenariogrid watch {answer.Campaign} | scenariogrid show {answer.Campaign}");
        }
    }

    /// <summary>Takes results into a run folder until the campaign ends, and shows what it came to.</summary>
    private static async Task<int> CollectAsync(
        ClusterLink link, ComponentCatalog catalog, string id, string runs, string output, Terminal terminal,
        CancellationToken stop)
    {
        try
        {
            using var folder = await RemoteRun.OpenAsync(link.ToRemoteCluster(catalog), id, runs);
            folder.Go(DateTime.UtcNow);
            var line = new ClusterProgress(terminal);
            var silos = new SiloCount(link);
            var run = new RemoteRun(link.Client, folder);
            var status = await run.FollowAsync(Pipeline.Finish, async s => line.Show(s, await silos.NowAsync()), stop);
            terminal.ClearLive();
            var exit = await RunCompletion.ShowAsync(folder, run.Outcome, output, terminal, stop);
            RunCompletion.NoteNext(folder, ClusterProgress.Summary(status), terminal);
            return exit;
        }
        catch (OperationCanceledException) when (stop.IsCancellationRequested)
        {
            terminal.Note($"{id} goes on without being watched; see it with: scenariogrid watch {id} | "
                + $"scenariogrid show {id} | end it with: scenariogrid cancel {id}");
            return ExitCode.Interrupted;
        }
        catch (Exception e) when (e is IOException or UnauthorizedAccessException)
        {
            terminal.Note($"cannot write: {e.Message}; {id} goes on; free space, then: scenariogrid show {id}");
            return ExitCode.CannotWrite;
        }
    }
}
