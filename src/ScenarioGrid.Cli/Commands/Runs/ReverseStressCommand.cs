using System.CommandLine;
using ScenarioGrid.Analysis.Assessment;
using ScenarioGrid.Analysis.Search;
using ScenarioGrid.Cli.Arguments;
using ScenarioGrid.Cli.Commands.Inputs;
using ScenarioGrid.Cli.Output;
using ScenarioGrid.Cli.Search;
using ScenarioGrid.Client;
using ScenarioGrid.Client.Contracts;
using ScenarioGrid.Engine.Statistics;
using ScenarioGrid.Reporting.Tables;
using ScenarioGrid.Runs;

namespace ScenarioGrid.Cli.Commands.Runs;

/// <summary>The <c>reverse-stress</c> command: finds the smallest stress that makes a configuration fail.</summary>
internal static class ReverseStressCommand
{
    public static Command Create()
    {
        var search = new SearchOptions();
        var input = new CampaignArguments(search.Cluster);
        var cell = new Option<long?>("--cell")
        {
            Description = "Configuration to test (default: the current one, otherwise the scenario's settings)",
            HelpName = "n",
        };
        var output = CommonOptions.Output("table", "json");
        var command = new Command("reverse-stress", "Find the smallest stress that violates a limit.\n\n"
            + "Scales the stresses under 'uncertainties', individually and combined, until a limit is violated. A "
            + "severity of 1 is the stress that the campaign declares.\n\n"
            + "Example: scenariogrid reverse-stress campaign.yaml --cell 17" + ClusterOption.Help);
        input.AddTo(command);
        search.AddTo(command);
        CommonOptions.AddTo(command, cell, output);
        command.SetAction(async (parsed, stop) =>
        {
            var campaign = await input.ReadAsync(parsed, stop);
            var request = SearchOptions.CreateRequest(
                () => SearchRequest.CreateReverseStress(campaign, parsed.GetValue(cell)));
            int Print(ReverseStressReport report, string engine, Terminal terminal)
            {
                ReverseStressPrinter.Print(report, engine, parsed.GetValue(output)!, terminal);
                if (report.PathsNeeded is int paths and < PathForecast.MaxPaths)
                {
                    terminal.WriteMessage($"next: {input.FormatCommand(command.Name, parsed, paths)}");
                }

                return ExitCode.FromStatus(report.Reason.GetStatus());
            }

            async Task<int> SubmitAsync(GridClient link, Terminal terminal)
            {
                var block = parsed.GetValue(search.Block);
                var submission = new CampaignSubmission(campaign.Text, block) { FollowUp = request.Name };
                var status = await search.SubmitAsync(parsed, link, campaign, submission, terminal, stop);
                var report = await ClusterSearch.ReadReportAsync(link.ToRemoteCluster(campaign.Catalog), status);
                return Print(report, status.Engine, terminal);
            }

            async Task<int> TestHereAsync(Terminal terminal)
            {
                var host = search.CreateHost(parsed, terminal, stop);
                var result = await Cancellable.RunAsync(
                    () => ReverseStressTest.RunAndAssessAsync(campaign, request.Cell, host), stop);
                terminal.HideProgress();
                return Print(
                    ReverseStressReport.Create(result!, request.Cell), RunVersion.Compute(campaign.Catalog), terminal);
            }

            return await search.RunAsync(parsed, campaign, SubmitAsync, TestHereAsync, stop);
        });
        return command;
    }
}
