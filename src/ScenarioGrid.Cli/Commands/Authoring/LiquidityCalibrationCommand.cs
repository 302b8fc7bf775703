using System.CommandLine;
using ScenarioGrid.Analysis.Calibration;
using ScenarioGrid.Cli.Arguments;
using ScenarioGrid.Cli.Commands.Inputs;
using ScenarioGrid.Cli.Output;
using ScenarioGrid.Engine.Diagnostics;
using ScenarioGrid.Engine.Inputs.MarketData;

namespace ScenarioGrid.Cli.Commands.Authoring;

/// <summary>The part of the <c>calibrate</c> command that estimates the recovery and the flight of liquidity.</summary>
/// <param name="marketNames">The option that names markets, which also applies to price files.</param>
internal sealed class LiquidityCalibrationCommand(Option<string[]> marketNames)
{
    private readonly Option<string?> _minMove = new("--min-move")
    {
        Description = "Estimate a pool's recovery from moves of this size or more (at least three times its fee)",
        HelpName = "share",
    };

    private readonly Option<string?> _flightStart = new("--flight-start")
    {
        Description = "Estimate the flight of a pool's depth in the 48 hours from this time",
        HelpName = "time",
    };

    private readonly Option<string?> _venue = new("--venue")
    {
        Description = "Name of the pool in the campaign that gets the estimated refill time or flight",
        HelpName = "name",
    };

    private readonly Option<bool> _aggregator = new("--aggregator")
    {
        Description = "--venue is an aggregator, as in the campaigns that init writes, and gets the half-life",
    };

    /// <summary>The options that apply only to pool data.</summary>
    public IEnumerable<Option> Options => [_minMove, _flightStart, _venue, _aggregator];

    /// <summary>Returns true if the command line requests an estimate from pool data.</summary>
    public bool IsRequested(ParseResult parsed) =>
        parsed.GetValue(_minMove) is not null || parsed.GetValue(_flightStart) is not null;

    /// <summary>Makes the requested estimate and writes the results.</summary>
    public void Run(ParseResult parsed, string[] paths, CalibrationOutput output)
    {
        var isRecovery = parsed.GetValue(_minMove) is not null;
        CommonOptions.Require(!isRecovery || parsed.GetValue(_flightStart) is null,
            "--min-move and --flight-start select different estimates; run the command once for each");
        CommonOptions.Require(paths.Length == 1,
            "pool data must be in one file; to combine the prices of several pools, add the column 'series'");
        CommonOptions.CheckName(parsed.GetValue(_venue));
        CommonOptions.Require(!parsed.GetValue(_aggregator) || (isRecovery && parsed.GetValue(_venue) is not null),
            "--aggregator has no effect without --min-move and --venue; add them, or remove it");
        if (isRecovery)
        {
            EstimateRecovery(parsed, paths[0], output);
        }
        else
        {
            EstimateFlight(parsed, paths[0], output);
        }
    }

    private void EstimateRecovery(ParseResult parsed, string path, CalibrationOutput output)
    {
        var moveText = parsed.GetValue(_minMove)!;
        var minMove = CommonOptions.ParseShare(moveText);
        CommonOptions.Require(minMove is > 0 and < 1,
            $"--min-move is {Diagnostic.Quote(moveText)}; write a share above 0 and below 100%, such as 1% or 0.01");
        var venue = parsed.GetValue(_venue);
        var markets = parsed.GetValue(marketNames) ?? [];
        CommonOptions.Require(markets.Length <= 1 && !markets.Any(name => name == venue),
            "--name is the market of the pool; give it once, with another name than --venue");
        var market = markets.FirstOrDefault();
        CommonOptions.CheckName(market);
        CommonOptions.Require(!output.WritesYaml(parsed) || (market ?? venue) is not null,
            "--out needs the campaign's names; give --venue for the pool, --name for a long-tail market, or both");

        var problems = new DiagnosticBag();
        var series = new PoolHistoryReader(problems).ReadPrices(path) ?? throw new CommandException(problems);
        double[][] events = [.. series.SelectMany(prices => RecoveryEvents.Find(prices, minMove))];
        CommonOptions.Require(events.Length >= RecoveryFit.MinEvents,
            $"{path}: TOO_FEW_EVENTS: an estimate needs {RecoveryFit.MinEvents} isolated moves of at least {moveText}, "
            + $"and the file has {events.Length}; add data, or lower --min-move, but not below three times the fee");
        var fit = RecoveryFit.Compute(events);
        CommonOptions.Require(!output.WritesYaml(parsed) || market is not null || fit.HalfLife is not null,
            $"{path}: NO_HALF_LIFE: the data give no refill time for --venue; give --name to write the lasting share");

        var report = new RecoveryReport(fit, DataOrigin.FromFile(path), minMove);
        var yaml = report.ToYaml(market, venue, parsed.GetValue(_aggregator));
        output.Write(parsed, yaml, report.Print, report.ToDocument());
        Terminal.WriteWarnings(problems.Warnings);
        CalibrationOutput.WriteWarnings(report.Warnings);
    }

    private void EstimateFlight(ParseResult parsed, string path, CalibrationOutput output)
    {
        CommonOptions.Require(!output.WritesYaml(parsed),
            "a flight is a shock, which an included file cannot contain; remove --out and copy the printed line");
        CommonOptions.Require(parsed.GetValue(marketNames) is null or [],
            "--name names a market, but a flight acts on a venue; use --venue");
        var problems = new DiagnosticBag();
        var reader = new PoolHistoryReader(problems);
        var startText = parsed.GetValue(_flightStart)!;
        var start = (TimeFormat.Unix().Parse(startText) ?? TimeFormat.Iso().Parse(startText))?.Seconds
            ?? throw new CommandException(ExitCode.Usage, $"--flight-start is {Diagnostic.Quote(startText)}; write a "
                + "time such as 2021-05-19 or 2021-05-19T13:05:00Z, or Unix time");

        var flight = FlightEstimate.Compute(reader.ReadDepths(path) ?? throw new CommandException(problems), start);
        CommonOptions.Require(flight.HasEnoughData,
            $"{path}: TOO_LITTLE_DATA: {FlightReport.DescribeCoverage(flight, start)}, but an estimate needs half of "
            + "each; add data or change --flight-start");
        CommonOptions.Require(flight.Baseline > 0,
            $"{path}: NO_DEPTH: the median depth before the start is 0; check the column 'depth' and --flight-start");

        var report = new FlightReport(flight, DataOrigin.FromFile(path), start, parsed.GetValue(_venue) ?? "pool");
        output.Print(parsed, report.Print, report.ToDocument());
        Terminal.WriteWarnings(problems.Warnings);
        CalibrationOutput.WriteWarnings(report.Warnings);
    }
}
