using System.CommandLine;
using ScenarioGrid.Analysis.Backtesting;
using ScenarioGrid.Cli.Arguments;
using ScenarioGrid.Cli.Commands.Inputs;
using ScenarioGrid.Cli.Output;
using ScenarioGrid.Engine.Campaigns;
using ScenarioGrid.Engine.Diagnostics;
using ScenarioGrid.Reporting.Backtesting;
using ScenarioGrid.Reporting.Formatting;

namespace ScenarioGrid.Cli.Commands.Runs;

/// <summary>The <c>backtest</c> command: replays recorded events and scores liquidated debt and bad debt.</summary>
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
        Arity = ArgumentArity.ZeroOrMore,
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
        var command = new Command("backtest", "Compare forecasts with recorded liquidations and bad debt.\n\n"
            + "Replays each event from its opening book and prices as a run of its own. An event is a folder with "
            + "positions.csv, assets.csv and prices.csv, and its outcome in liquidations.csv or event.json. Without a "
            + "campaign file, each event uses the template in its event.json or its own campaign.yaml, and only bad "
            + "debt is scored.\n\n"
            + "Example: scenariogrid backtest campaign.yaml events\n\n"
            + "Example: scenariogrid backtest events" + ClusterOption.Help);
        backtest._input.File.Description = "Campaign file (YAML), - for standard input, or the first folder of events";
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
        CommonOptions.Require(
            !_input.GetOverrides(parsed).Any(entry => entry.StartsWith("scenario.horizon=", StringComparison.Ordinal)),
            "each event determines its own horizon; remove --set scenario.horizon, and shorten the event instead");
        CommonOptions.Require(parsed.GetValue(_report) != "-", "--report needs the name of a file");
        var output = parsed.GetValue(_report) is { } file
            ? OutputFile.Reserve(file, OutputKind.Page, _report.Name)
            : null;
        var campaign = Directory.Exists(parsed.GetValue(_input.File)) ? null : await _input.ReadAsync(parsed, stop);
        var problems = new DiagnosticBag();
        var plan = await Cancellable.RunAsync(
            () => campaign is null ? Prepare(parsed, problems) : Prepare(parsed, campaign, problems), stop);
        Terminal.WriteWarnings(problems.Warnings);
        if (problems.HasErrors)
        {
            throw new CommandException(problems);
        }

        var name = campaign?.Name ?? "events";
        Campaign[] campaigns = [.. plan.Liquidations?.Campaigns ?? [], .. plan.BadDebt.Select(each => each.Campaign)];
        var largest = campaigns.MaxBy(replayed => replayed.Tables.All.Sum(table => table.Bytes.Length))!;
        return await _grid.RunOnGridAsync(parsed, largest, async (grid, terminal) =>
        {
            var root = parsed.GetValue(_grid.Runs)!;
            var runs = new EventRuns(grid, root, parsed.GetValue(_grid.Block), terminal);
            var paths = string.Join(" or ", campaigns.Select(replayed => replayed.PathsText).Distinct());
            terminal.WriteMessage($"{name}: {Prose.Count(campaigns.Length, "replay")} x {paths} paths");
            var leaveOneOut = parsed.GetValue(_leaveOneOut);
            var summary = await plan.RunAsync(name, batch => runs.RunAsync(batch, stop), leaveOneOut);
            if (leaveOneOut && summary.Liquidations is { LeaveOneOut: null })
            {
                terminal.WriteMessage("there are no leave-one-out scores; they need borrowers who are not passive, "
                    + "and two separate events with debt at risk");
            }

            if (parsed.GetValue(_json) || parsed.GetValue(_output) == "json")
            {
                BacktestPrinter.PrintJson(summary);
            }
            else
            {
                BacktestPrinter.PrintText(summary, terminal);
            }

            var defaultName = $"{name}-{summary.ResultHash[..HashLength]}.html";
            var report = output ?? OutputFile.InOwnFolder(Path.Combine(root, defaultName));
            var page = new BacktestPage(summary, (campaign?.Warnings ?? []).Union(problems.Warnings))
            {
                EngineVersion = EngineVersion.Extract(runs.Engine!),
            };
            report.Write(page.Write);
            terminal.WriteMessage($"report: {Path.GetFullPath(report.Name)}");
            terminal.WriteMessage($"next: scenariogrid resume {summary.Runs.First().Id}");
            return ExitCode.Ok;
        }, stop);
    }

    /// <summary>Prepares the replay of each event with the campaign that the event supplies.</summary>
    private Plan Prepare(ParseResult parsed, DiagnosticBag problems)
    {
        foreach (var option in new Option[] { _lender, _markets, _input.Cells })
        {
            CommonOptions.Require(parsed.GetResult(option) is null, $"{option.Name} needs a campaign file");
        }

        var loader = new EventCampaigns(
            parsed.GetCatalog(), _input.GetOverrides(parsed), parsed.GetValue(_input.Data), problems);
        string[] paths = [parsed.GetValue(_input.File)!, .. parsed.GetValue(_events) ?? []];
        var facts = ReadFacts(EventReader.ListFolders(paths, problems), problems);
        return new Plan(null, [.. facts.Select(loader.Load).OfType<BadDebtReplay>()]);
    }

    /// <summary>Prepares the replay of all events with one campaign.</summary>
    private Plan Prepare(ParseResult parsed, Campaign campaign, DiagnosticBag problems)
    {
        CommonOptions.Require(parsed.GetValue(_events) is [_, ..], "name the event folders after the campaign file");
        var targets = new ReplayTargets(parsed.GetValue(_lender), parsed.GetValue(_markets) ?? []);
        var replay = EventReplay.Create(parsed.GetValue(_input.File)!, campaign, targets, problems);
        var folders = EventReader.ListFolders(parsed.GetValue(_events)!, problems);
        var events = EventReader.ReadAll(folders.Where(folder => !EventReader.HasOnlyBadDebt(folder)), problems);
        BadDebtReplay? Substitute(EventFacts facts) =>
            EventReader.ReadOpening(facts.Folder, problems) is { } opening && replay is not null
                ? BadDebtReplay.FromBook(facts, opening, replay, isStarter: false, problems)
                : null;

        var liquidations = replay is null || events is null or [] ? null : Backtest.Create(replay, events, problems);
        var badDebt = ReadFacts(folders.Where(EventFacts.Exists), problems).Select(Substitute);
        return new Plan(liquidations, [.. badDebt.OfType<BadDebtReplay>()]);
    }

    private static IEnumerable<EventFacts> ReadFacts(IEnumerable<string> folders, DiagnosticBag problems) =>
        folders.Select(folder => EventFacts.Read(folder, problems)).OfType<EventFacts>();

    /// <summary>The replays that score liquidated debt, if there are any, and those that score bad debt.</summary>
    private sealed record Plan(Backtest? Liquidations, IReadOnlyList<BadDebtReplay> BadDebt)
    {
        public async Task<BacktestSummary> RunAsync(string name, CampaignBatchRunner run, bool leaveOneOut)
        {
            var liquidations = Liquidations is null ? null : await Liquidations.RunAsync(run, leaveOneOut);
            var runs = await run([.. BadDebt.Select(replay => replay.Campaign)]);
            return new(name, liquidations, [.. BadDebt.Zip(runs, (replay, done) => replay.Score(done))]);
        }
    }
}
