using System.CommandLine;
using System.Text.RegularExpressions;
using ScenarioGrid.Analysis.Calibration;
using ScenarioGrid.Cli.Arguments;
using ScenarioGrid.Cli.Commands.Inputs;
using ScenarioGrid.Cli.Output;
using ScenarioGrid.Engine.Diagnostics;
using ScenarioGrid.Engine.Inputs.MarketData;

namespace ScenarioGrid.Cli.Commands.Authoring;

/// <summary>The part of the <c>calibrate</c> command that fits market models to price files.</summary>
internal sealed partial class MarketCalibrationCommand
{
    private const string Automatic = "auto";

    private readonly PriceOptions _prices = new();

    private readonly Option<string?> _model = new("--model")
    {
        Description = "Market model to fit (default: select one by the Bayesian information criterion)",
    };

    public MarketCalibrationCommand() => _model.AcceptOnlyFromAmong([Automatic, .. MarketCalibrator.Models]);

    /// <summary>The option that names the markets.</summary>
    public Option<string[]> Names { get; } = new("--name")
    {
        Description = "Name of a market in the campaign, once per market (default: from its column, symbol or file)",
        HelpName = "name",
        AllowMultipleArgumentsPerToken = false,
    };

    /// <summary>The options that apply to price files.</summary>
    public IEnumerable<Option> Options => [_model, Names, .. _prices.All];

    /// <summary>Fits the markets and writes the results.</summary>
    public void Run(ParseResult parsed, string[] paths, CalibrationOutput output, CancellationToken stop)
    {
        string[] files = paths is [var single]
            ? [.. Enumerable.Repeat(single, Math.Max(1, _prices.CountSelections(parsed)))]
            : paths;
        CommonOptions.Require(files.Length <= MarketCalibrator.MaxMarkets,
            $"{files.Length} markets exceed the limit of {MarketCalibrator.MaxMarkets}; fit the main price factors");
        try
        {
            var options = _prices.Read(parsed, files.Length);
            var join = new PriceJoin([.. files.Select((file, i) => Read(file, options[i], files))]);
            var names = GetNames(parsed.GetValue(Names) ?? [], files, options);
            var readerWarnings = CheckJoin(join, options);
            var model = parsed.GetValue(_model) is { } name and not Automatic ? name : null;
            var markets = names.Zip(join.Files, (market, bars) => new MarketHistory(market, bars)).ToList();
            var result = new Terminal(noColor: true).ShowWhile(
                "fitting the markets", () => MarketCalibrator.Calibrate(markets, model, parsed.GetCatalog(), stop));
            result = result with { Warnings = [.. readerWarnings, .. result.Warnings] };

            var origins = files.Distinct().ToDictionary(file => file, DataOrigin.FromFile);
            var report = new MarketCalibrationReport(
                result, [.. join.Files.Select((bars, i) => origins[files[i]] with { File = bars.File })]);
            output.Write(parsed, report.ToYaml(), report.Print, report.ToDocument());
            CalibrationOutput.WriteWarnings(result.Warnings);
        }
        catch (PriceFileException e)
        {
            throw new CommandException(ExitCode.Usage, e.Message);
        }
    }

    private static PriceBars Read(string file, PriceFileOptions options, string[] files)
    {
        var isShared = files.Count(other => other == file) > 1;
        var name = isShared && (options.Symbol ?? options.Close) is { } asset ? $"{asset} in {file}" : file;
        return PriceFile.Read(file, options, name);
    }

    /// <summary>Returns the reader's warnings. A shift between files is an error, as it is in a campaign.</summary>
    private static List<CalibrationWarning> CheckJoin(PriceJoin join, PriceFileOptions[] options)
    {
        var shifts = join.FindTimeShifts().ToList();
        foreach (var shift in shifts)
        {
            var late = join.Files[shift.Late];
            CommonOptions.Require(!join.Files[shift.Early].IsStampedAtEnd && !late.IsStampedAtEnd, shift.Message);
            CommonOptions.Require(options[shift.Late].IsStampedAtEnd is not null,
                $"{shift.Message} (give --stamp once per file); if the lag is real, use --stamp start");
        }

        var messages = join.Files.SelectMany(file => file.Warnings).Concat(join.Warnings.OfType<string>()).Distinct();
        return
        [
            .. messages.Select(message => new CalibrationWarning("SERIES", message)),
            .. shifts.Select(shift => new CalibrationWarning("SERIES_SHIFT", shift.Message)),
        ];
    }

    private static string[] GetNames(string[] given, string[] files, PriceFileOptions[] options)
    {
        CommonOptions.Require(given.Length == 0 || given.Length == files.Length,
            $"--name is given {given.Length} times for {files.Length} markets; give it once per market");
        string[] names = [.. files.Select((file, i) => given.ElementAtOrDefault(i) is { } name and not Automatic
            ? name
            : SuggestName(file, options[i]))];
        foreach (var (name, file) in names.Zip(files))
        {
            CommonOptions.Require(InstanceName().IsMatch(name), $"{Diagnostic.Quote(name)} cannot name the market of "
                + $"{file}; give --name a letter followed by at most 63 letters, digits, _ or -");
            var column = SafeName.ToColumnName(name);
            var uses = names.Count(n => SafeName.ToColumnName(n).Equals(column, StringComparison.OrdinalIgnoreCase));
            CommonOptions.Require(uses == 1,
                $"{uses} markets would be named {Diagnostic.Quote(name)}; give --name once per market");
        }

        return names;
    }

    /// <summary>Returns the first word of the symbol, the column or the file name, such as eth for ETH-1h.csv.
    /// </summary>
    private static string SuggestName(string file, PriceFileOptions options)
    {
        string?[] sources = [options.Symbol, options.Close, Path.GetFileNameWithoutExtension(file)];
        return sources.OfType<string>().SelectMany(source => Word().Matches(source))
            .Select(word => word.Value.ToLowerInvariant())
            .FirstOrDefault(word => word is not ("close" or "adj" or "last" or "price" or "prices" or "usd"), "market");
    }

    [GeneratedRegex(@"^[A-Za-z][A-Za-z0-9_-]{0,63}\z")]
    private static partial Regex InstanceName();

    [GeneratedRegex("[A-Za-z][A-Za-z0-9]*")]
    private static partial Regex Word();
}
