using System.CommandLine;
using ScenarioGrid.Cli.Arguments;
using ScenarioGrid.Cli.Commands.Inputs;
using ScenarioGrid.Cli.Connection;
using ScenarioGrid.Cli.Output;
using ScenarioGrid.Cli.Sweeps;
using ScenarioGrid.Client;
using ScenarioGrid.Client.Contracts;
using ScenarioGrid.Client.Remote;
using ScenarioGrid.Engine.Campaigns;
using ScenarioGrid.Kernel.Components;
using ScenarioGrid.Reporting.Formatting;

namespace ScenarioGrid.Cli.Commands.Cluster;

/// <summary>The <c>submit</c> command: runs a campaign on a cluster and, by default, downloads its results.</summary>
internal static class SubmitCommand
{
    public static Command Create()
    {
        var cluster = ClusterOption.Create();
        var input = new CampaignArguments(cluster);
        var runs = CommonOptions.Runs();
        var id = new Option<string?>("--id")
        {
            Description = "Id of the campaign (default: its name with a number, or with a hash if local runs have "
                + "that name)",
            HelpName = "name",
        };
        var block = CommonOptions.Block();
        var priority = new Option<string>("--priority")
        {
            Description = "Priority (low, normal or high), which sets the campaign's share of your workers",
            HelpName = "level",
            DefaultValueFactory = _ => "normal",
        };
        priority.AcceptOnlyFromAmong("low", "normal", "high");
        var partitioned = new Option<bool>("--partitioned")
        {
            Description = "Divide each scenario's instances among the silos (usually slower)",
        };
        var noWait = new Option<bool>("--no-wait") { Description = "Print the id and return without waiting" };
        var output = CommonOptions.Output();
        var noColor = CommonOptions.NoColor();
        var command = new Command("submit", "Run a campaign on a cluster.\n\n"
            + "Submitting the same file twice gives the same campaign. After Ctrl-C the campaign keeps running.\n\n"
            + "Example: scenariogrid submit campaign.yaml --no-wait" + ClusterOption.Help);
        input.AddTo(command);
        CommonOptions.AddTo(command, cluster, runs, id, block, priority, partitioned, noWait, output, noColor);
        command.SetAction(async (parsed, stop) =>
        {
            var blockPaths = CommonOptions.CheckBlock(parsed.GetValue(block));
            CommonOptions.CheckName(parsed.GetValue(id));
            var campaign = await input.ReadAsync(parsed, stop);
            var terminal = new Terminal(parsed.GetValue(noColor));
            var address = ClusterOption.GetRequired(parsed.GetValue(cluster));
            var submission = new CampaignSubmission(campaign.Text, blockPaths, parsed.GetValue(partitioned),
                Enum.Parse<Priority>(parsed.GetValue(priority)!, ignoreCase: true), parsed.GetValue(id));
            var wantsMap = RunPipeline.WantsMap(new TerminalScreen(terminal, parsed.GetValue(output)!));
            var chosenId = SubmissionId.Choose(submission, campaign, parsed.GetValue(runs)!);
            submission = submission with { Id = chosenId, WantsMap = wantsMap };
            await using var link = await ClusterConnection.OpenAsync(address, terminal, stop);
            var response = await link.Client.SubmitCheckedAsync(submission, campaign);
            CommonOptions.CheckCampaign(response.Campaign);
            var isDetached = parsed.GetValue(noWait);
            PrintResponse(campaign, response, parsed.GetValue(output)!, isDetached, terminal);
            if (address is HttpAddress http)
            {
                await PageLink.PrintAsync(http, $"/runs/{response.Campaign}", terminal);
            }

            return isDetached ? ExitCode.Ok : await CollectAsync(
                link, campaign.Catalog, response.Campaign,
                parsed.GetValue(runs)!, parsed.GetValue(output)!, terminal, stop);
        });
        return command;
    }

    /// <summary>
    /// Prints the id. It is omitted from standard output if machine-readable results will follow there.
    /// </summary>
    private static void PrintResponse(
        Campaign campaign, SubmitResponse response, string output, bool isDetached, Terminal terminal)
    {
        var repeatNote = response.IsNew ? "" : ", already submitted";
        terminal.WriteMessage($"{response.Campaign}: {Prose.Count(response.Cells, "configuration")} "
            + FormattableString.Invariant($"x {campaign.PathsText} paths x {campaign.Ticks} ticks{repeatNote}"));
        if (response.IsNew)
        {
            RunHints.SuggestSearch(campaign, terminal);
        }

        if (isDetached && output == "json")
        {
            JsonOutput.Print(json =>
            {
                json.WriteString("campaign", response.Campaign);
                json.WriteBoolean("isNew", response.IsNew);
                json.WriteNumber("cells", response.Cells);
            });
        }
        else if (isDetached && output != "table")
        {
            using var rows = new RowWriter(Console.Out, output, ["campaign", "isNew", "cells"], terminal);
            rows.Add(response.Campaign, response.IsNew, response.Cells);
        }
        else if (output == "table")
        {
            Terminal.WriteLine(response.Campaign);
        }

        if (isDetached)
        {
            terminal.WriteMessage(
                $"next: scenariogrid watch {response.Campaign}, or: scenariogrid show {response.Campaign}");
        }
    }

    /// <summary>Downloads results into a run folder until the campaign ends, and prints them.</summary>
    internal static async Task<int> CollectAsync(
        GridClient link, ComponentCatalog catalog, string id, string runs, string output, Terminal terminal,
        CancellationToken stop)
    {
        try
        {
            var cluster = link.ToRemoteCluster(catalog);
            using var folder = await RemoteRun.OpenAsync(cluster, id, runs);
            folder.Continue(DateTime.UtcNow);
            var progress = new ClusterProgress(terminal);
            var silos = new SiloList(link);
            var preliminary = new PreliminaryPrinter(terminal, folder);
            async Task ShowAsync(CampaignStatus latest)
            {
                if (!latest.HasEnded)
                {
                    preliminary.PrintNew();
                }

                progress.Show(latest, await silos.GetAsync(latest));
            }

            var sweep = new FollowedSweep(new RemoteRun(cluster, folder), ShowAsync);
            var status = await new RunPipeline(folder, sweep, new TerminalScreen(terminal, output)).RunAsync(stop);
            RunHints.PrintNextSteps(folder, ClusterProgress.Summarise(sweep.Status), terminal);
            return ExitCode.FromStatus(status);
        }
        catch (OperationCanceledException) when (stop.IsCancellationRequested)
        {
            terminal.WriteMessage($"{id} is still running; follow it with: scenariogrid watch {id} | "
                + $"scenariogrid show {id} | stop it with: scenariogrid cancel {id}");
            return ExitCode.Interrupted;
        }
        catch (Exception e) when (e is IOException or UnauthorizedAccessException)
        {
            terminal.WriteMessage($"{RunHints.DescribeWriteError(e)}, then: scenariogrid show {id}");
            return ExitCode.CannotWrite;
        }
    }
}
