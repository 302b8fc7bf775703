using System.CommandLine;
using ScenarioGrid.Cli.Arguments;
using ScenarioGrid.Cli.Commands.Inputs;
using ScenarioGrid.Cli.Output;

namespace ScenarioGrid.Cli.Commands.Authoring;

/// <summary>The <c>calibrate</c> command: estimates parameters from data and writes them for a campaign.</summary>
internal static class CalibrateCommand
{
    public static Command Create()
    {
        var paths = new Argument<string[]>("paths")
        {
            Description = "Price files or one file of pool data (CSV or Parquet), or event folders",
            HelpName = "path",
            Arity = ArgumentArity.OneOrMore,
        };
        var markets = new MarketCalibrationCommand();
        var behaviour = new BehaviourCalibrationCommand();
        var liquidity = new LiquidityCalibrationCommand(markets.Names);
        var output = new CalibrationOutput();
        var command = new Command("calibrate",
            "Fit markets, borrowers or liquidity to recorded data.\n\n"
            + "Estimates the parameters and correlations of markets by maximum likelihood, and tests their value at "
            + "risk on the later part of the data. To fit several assets of one file, repeat --close or --symbol. "
            + "Give each other option once for all files, or once per file with 'auto' for its default.\n\n"
            + "For event folders, as 'backtest' reads them, it estimates the share of accounts at risk that are "
            + "rescued, and the share of rescues that are made by selling collateral.\n\n"
            + "With --min-move, it reads a pool's time,price[,series] and estimates how much of a move lasts and how "
            + "fast the rest recovers. --out then needs --venue, --name or both. With --flight-start, it reads "
            + "time,depth and estimates how much depth was withdrawn in a crash.\n\n"
            + "Example: scenariogrid calibrate eth.csv btc.csv --out markets.yaml");
        command.Arguments.Add(paths);
        CommonOptions.AddTo(command, [.. output.All, .. markets.Options, .. behaviour.Options, .. liquidity.Options]);
        command.SetAction(async (parsed, stop) =>
        {
            output.Check(parsed);
            var inputs = parsed.GetValue(paths)!;
            if (liquidity.IsRequested(parsed))
            {
                RejectOptions(parsed, markets.Options.Except([markets.Names]), "price files, not to pool data");
                RejectOptions(parsed, behaviour.Options, "event folders");
                await Task.Run(() => liquidity.Run(parsed, inputs, output), stop).WaitAsync(stop);
                return ExitCode.Ok;
            }

            RejectOptions(parsed, liquidity.Options, "pool data; add --min-move or --flight-start");
            if (inputs.Any(Directory.Exists))
            {
                RejectOptions(parsed, markets.Options, "price files");
                await Task.Run(() => behaviour.Run(parsed, inputs, output), stop).WaitAsync(stop);
            }
            else
            {
                RejectOptions(parsed, behaviour.Options, $"event folders, and there is no folder {inputs[0]}");
                await Task.Run(() => markets.Run(parsed, inputs, output, stop), stop);
            }

            return ExitCode.Ok;
        });
        return command;
    }

    private static void RejectOptions(ParseResult parsed, IEnumerable<Option> options, string scope)
    {
        var given = options.FirstOrDefault(option => parsed.GetResult(option) is { Implicit: false });
        CommonOptions.Require(given is null, $"{given?.Name} applies only to {scope}");
    }
}
