using System.CommandLine;
using System.Globalization;
using ScenarioGrid.Cli.Arguments;
using ScenarioGrid.Cli.Commands.Inputs;
using ScenarioGrid.Cli.Connection;
using ScenarioGrid.Cli.Output;
using ScenarioGrid.Client;
using ScenarioGrid.Engine.Statistics;
using ScenarioGrid.Reporting.Formatting;
using ScenarioGrid.Reporting.Summary;
using ScenarioGrid.Runs;

namespace ScenarioGrid.Cli.Commands.Runs;

/// <summary>The <c>list</c> command: lists local runs, including damaged ones, or the campaigns on a cluster.</summary>
internal static class ListCommand
{
    private static readonly string[] Columns =
        ["id", "campaign", "state", "cells", "done", "paths", "started", "status", "verdict"];

    private static readonly string[] CampaignColumns =
        ["id", "owner", "state", "cells", "done", "failed", "priority", "submitted", "status"];

    public static Command Create()
    {
        var runs = CommonOptions.Runs();
        var cluster = ClusterOption.Create();
        var output = CommonOptions.Output();
        var noColor = CommonOptions.NoColor();
        var command = new Command("list",
            "List runs with their state and verdict.\n\n"
            + "With --cluster or SCENARIOGRID_CLUSTER, lists the campaigns on that cluster.\n\n"
            + "Example: scenariogrid list -o json\n         scenariogrid list --cluster local")
        {
            runs, cluster, output, noColor,
        };
        command.SetAction(async (parsed, stop) =>
        {
            var root = parsed.GetValue(runs)!;
            var terminal = new Terminal(parsed.GetValue(noColor));
            if (ClusterOption.FindSpecified(parsed.GetValue(cluster)) is { } address)
            {
                await using var link = await ClusterConnection.OpenAsync(address, terminal, stop);
                await ListCampaignsAsync(link, parsed.GetValue(output)!, terminal);
                return ExitCode.Ok;
            }

            var ids = RunFolder.ListIds(root);
            using (var rows = new RowWriter(Console.Out, parsed.GetValue(output)!, Columns, terminal))
            {
                foreach (var id in ids)
                {
                    var run = RunListItem.Read(Path.Combine(root, id), parsed.GetCatalog(), DateTime.UtcNow);
                    rows.Add(Row(run, DateTime.UtcNow));
                }
            }

            if (ids.Count == 0)
            {
                terminal.WriteMessage($"no runs in {root}; start one with: scenariogrid run <file>");
            }

            if (ClusterOption.Find(parsed.GetValue(cluster)) is not null)
            {
                terminal.WriteMessage(
                    "a local cluster is running; list its campaigns with: scenariogrid list --cluster local");
            }

            return ExitCode.Ok;
        });
        return command;
    }

    private static async Task ListCampaignsAsync(GridClient link, string output, Terminal terminal)
    {
        var campaigns = await link.Service.ListAsync(link.Caller);
        var now = DateTime.UtcNow;
        using (var rows = new RowWriter(Console.Out, output, CampaignColumns, terminal))
        {
            foreach (var campaign in campaigns)
            {
                var submitted = DateTimeOffset.FromUnixTimeMilliseconds(campaign.SubmittedMs).UtcDateTime;
                var text = submitted.ToString("yyyy-MM-ddTHH:mm:ssZ", CultureInfo.InvariantCulture);
                rows.Add(campaign.Campaign, campaign.Owner, ClusterProgress.FormatState(campaign), campaign.Cells,
                    campaign.Done, campaign.Failed, campaign.Priority.ToString().ToLowerInvariant(),
                    new FormattedValue(text, Age(text, now)), campaign.Status.ToCode());
            }
        }

        var progress = new ClusterProgress(terminal);
        Array.ForEach(campaigns, progress.ReportProblem);
        if (campaigns.Length == 0)
        {
            terminal.WriteMessage($"no campaigns at {link.Address}; start one with: scenariogrid submit <file>");
        }
    }

    private static object?[] Row(RunListItem run, DateTime nowUtc) =>
        [run.Id, run.Campaign, run.State, run.Cells, run.Done, run.Paths,
            new FormattedValue(run.StartedUtc, Age(run.StartedUtc, nowUtc)), run.Status.ToCode(),
            run.VerdictAndVersion];

    private static string Age(string started, DateTime nowUtc) =>
        RunListItem.GetAgeSeconds(started, nowUtc) is { } seconds ? Terminal.FormatDuration(seconds) + " ago" : "";
}
