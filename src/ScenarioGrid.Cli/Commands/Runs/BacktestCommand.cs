using System.CommandLine;
using ScenarioGrid.Analysis.Backtesting;
using ScenarioGrid.Cli.Arguments;
using ScenarioGrid.Cli.Commands.Inputs;
using ScenarioGrid.Cli.Output;
using ScenarioGrid.Engine.Campaigns;
using ScenarioGrid.Engine.Diagnostics;
using ScenarioGrid.Reporting.Backtesting;
using ScenarioGrid.Reporting.Formatting;
using ScenarioGrid.Storage;

namespace ScenarioGrid.Cli.Commands.Runs;

/// <summary>The <c>backtest</c> command: replays recorded events and scores the forecasts of liquidated debt.</summary>
internal sealed class BacktestCommand
{
    private const int HashLength = 8;

    private readonly CampaignArguments _input;
    private readonly SearchOptions _grid = new();
    private readonly Option<string> _output = CommonOptions.Output("table", "json");
    private readonly Option<bool> _json = new("--json") { Description = "The same as --output json" };

    private readonly Argument<string[]> _events = new("events")
    {
        Description = "Event folders, or a folder that contains them",
        HelpName = "folder",
        Arity = ArgumentArity.OneOrMore,
    };

    private readonly Option<string?> _lender = new("--lender")
    {
        Description = "Instance that receives the book, if the campaign has several lenders", HelpName = "name",
    };

    private readonly Option<string[]> _markets = new("--market")
    {
        Description = "Replayed market that receives the prices of a factor, as in --market ETH=ether (repeatable)",
        HelpName = "factor=name",
        AllowMultipleArgumentsPerToken = false,
    };

    private readonly Option<bool> _leaveOneOut = new("--leave-one-out")
    {
        Description = "Also score each event with responsiveShare fitted to the other events; false turns this off",
        DefaultValueFactory = _ => true,
    };

    private readonly Option<string?> _report = new("--report")
    {
        Description = "File for the HTML report with the chart (default: in the folder of runs)", HelpName = "file",
    };

    private BacktestCommand() => _input = new CampaignArguments(_grid.Cluster);

    public static Command Create()
    {
        var backtest = new BacktestCommand();
        var command = new Command("backtest", "Compare a campaign's forecasts with recorded liquidations.\n\n"
            + "Replays each event from its opening book and prices as a run of its own. An event is a folder with "
            + "positions.csv, assets.csv, prices.csv and liquidations.csv.\n\n"
            + "Example: scenariogrid backtest campaign.yaml events" + ClusterOption.Help);
        backtest._input.AddTo(command);
        command.Arguments.Add(backtest._events);
        CommonOptions.AddTo(command, backtest._lender, backtest._markets, backtest._leaveOneOut, backtest._report);
        backtest._grid.AddTo(command);
        CommonOptions.AddTo(command, backtest._output, backtest._json);
        command.SetAction(backtest.ExecuteAsync);
        return command;
    }

    private async Task<int> ExecuteAsync(ParseResult parsed, CancellationToken stop)
    {
        var campaign = await _input.ReadAsync(parsed, stop);
        var problems = new DiagnosticBag();
        var backtest = await RunCompletion.RunCancellableAsync(() => Prepare(parsed, campaign, problems), stop);
        var largest = backtest.Campaigns.MaxBy(replayed => replayed.Tables.All.Sum(table => table.Bytes.Length))!;
        return await _grid.RunOnGridAsync(parsed, largest, async (grid, terminal) =>
        {
            var root = parsed.GetValue(_grid.Runs)!;
            var runs = new EventRuns(grid, root, parsed.GetValue(_grid.Block), terminal);
            terminal.WriteMessage(
                $"{campaign.Name}: {Prose.Count(backtest.Campaigns.Count, "event")} x {largest.PathsText} paths");
            var leaveOneOut = parsed.GetValue(_leaveOneOut);
            var result = await backtest.RunAsync(campaigns => runs.RunAsync(campaigns, stop), leaveOneOut);
            if (leaveOneOut && result.LeaveOneOut is null)
            {
                terminal.WriteMessage("there are no leave-one-out scores; they need borrowers who are not passive, "
                    + "and two separate events with debt at risk");
            }

            if (parsed.GetValue(_json) || parsed.GetValue(_output) == "json")
            {
                BacktestPrinter.PrintJson(result);
            }
            else
            {
                BacktestPrinter.PrintText(result, terminal);
            }

            var defaultName = $"{campaign.Name}-{result.ResultHash[..HashLength]}.html";
            var report = Path.GetFullPath(parsed.GetValue(_report) ?? Path.Combine(root, defaultName));
            var page = new BacktestPage(result, campaign.Warnings.Concat(problems.Warnings).Distinct())
            {
                EngineVersion = EngineVersion.Extract(runs.Engine!),
            };
            AtomicFile.Write(report, page.Write);
            terminal.WriteMessage($"report: {report}");
            terminal.WriteMessage($"next: scenariogrid show {result.Events[0].Run.Id}");
            return ExitCode.Ok;
        }, stop);
    }

    private Backtest Prepare(ParseResult parsed, Campaign campaign, DiagnosticBag problems)
    {
        var targets = new ReplayTargets(parsed.GetValue(_lender), parsed.GetValue(_markets) ?? []);
        var replay = EventReplay.Create(parsed.GetValue(_input.File)!, campaign, targets, problems);
        var events = EventReader.ReadAll(parsed.GetValue(_events)!, problems);
        var backtest = replay is null || events is null ? null : Backtest.Create(replay, events, problems);
        Terminal.WriteWarnings(problems.Warnings.Distinct());
        return backtest ?? throw new CommandException(problems);
    }
}
