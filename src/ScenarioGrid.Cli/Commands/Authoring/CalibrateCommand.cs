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
            Description = "Price files (CSV or Parquet)",
            HelpName = "path",
            Arity = ArgumentArity.OneOrMore,
        };
        var markets = new MarketCalibrationCommand();
        var output = new CalibrationOutput();
        var command = new Command("calibrate",
            "Fit market models to price files.\n\n"
            + "Estimates the parameters and correlations of markets by maximum likelihood, and tests their value at "
            + "risk on the later part of the data. To fit several assets of one file, repeat --close or --symbol. "
            + "Give each other option once for all files, or once per file with 'auto' for its default.\n\n"
            + "Example: scenariogrid calibrate eth.csv btc.csv --out markets.yaml");
        command.Arguments.Add(paths);
        CommonOptions.AddTo(command, [.. output.All, .. markets.Options]);
        command.SetAction(async (parsed, stop) =>
        {
            output.Check(parsed);
            await Task.Run(() => markets.Run(parsed, parsed.GetValue(paths)!, output, stop), stop);
            return ExitCode.Ok;
        });
        return command;
    }
}
