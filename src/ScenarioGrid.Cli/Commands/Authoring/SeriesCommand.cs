using System.CommandLine;
using System.Globalization;
using ScenarioGrid.Cli.Arguments;
using ScenarioGrid.Cli.Commands.Inputs;
using ScenarioGrid.Cli.Output;
using ScenarioGrid.Engine.Inputs.MarketData;
using ScenarioGrid.Engine.Statistics;
using ScenarioGrid.Kernel.Components;
using ScenarioGrid.Reporting.Formatting;

namespace ScenarioGrid.Cli.Commands.Authoring;

/// <summary>The <c>series</c> command: prints statistics of the returns in price files.</summary>
internal static class SeriesCommand
{
    public static Command Create()
    {
        var files = new Argument<string[]>("files")
        {
            Description = "Price files (CSV or Parquet), as exported by exchanges and data vendors",
            HelpName = "file",
            Arity = ArgumentArity.OneOrMore,
        };
        var formatOptions = new PriceOptions();
        var output = CommonOptions.Output();
        var noColor = CommonOptions.NoColor();
        var command = new Command("series",
            "Print statistics of historical price files.\n\n"
            + "Shows the volatility, extremes and kurtosis of the log returns, and their correlation "
            + "with the first file. The worst hour and day are price changes from close to close. "
            + "Several files are cut to their common period, as in a campaign. Give each "
            + "option once for all files, or once per file with 'auto' for its default.\n\n"
            + "Example: scenariogrid series eth.csv btc.csv --from 2020-01-01");
        command.Arguments.Add(files);
        CommonOptions.AddTo(command, [.. formatOptions.All, output, noColor]);
        command.SetAction(parsed =>
        {
            try
            {
                var paths = parsed.GetValue(files)!;
                var options = formatOptions.Read(parsed, paths.Length);
                var join = new PriceJoin([.. paths.Select((path, file) => PriceFile.Read(path, options[file]))]);
                PrintWarnings(join);
                PrintStatistics([.. join.Files], parsed.GetValue(output)!, new Terminal(parsed.GetValue(noColor)));
            }
            catch (PriceFileException e)
            {
                throw new CommandException(ExitCode.Usage, e.Message);
            }

            return ExitCode.Ok;
        });
        return command;
    }

    private static void PrintWarnings(PriceJoin join)
    {
        var warnings = join.Files.SelectMany(file => file.Warnings)
            .Concat(join.Warnings.OfType<string>())
            .Concat(join.FindTimeShifts().Select(shift => shift.Message));
        foreach (var warning in warnings.Distinct())
        {
            Terminal.WriteError($"warning: {warning}");
        }
    }

    private static void PrintStatistics(List<PriceBars> files, string output, Terminal terminal)
    {
        // All values are computed first, so that an error leaves no partial table.
        var table = Statistics(files).Select(row => (row.Name, Values: files.ConvertAll(row.Value.Invoke))).ToList();
        using var rows = new RowWriter(
            Console.Out, output, ["statistic", .. files.Select((_, i) => $"file{i + 1}")], terminal);
        foreach (var (name, values) in table)
        {
            rows.Add([new FormattedValue(name, name), .. values]);
        }
    }

    private static IEnumerable<(string Name, Func<PriceBars, FormattedValue> Value)> Statistics(List<PriceBars> files)
    {
        var returns = files.ToDictionary(b => b, b => new Sample(b.Returns()));
        yield return ("file", b => new FormattedValue(b.File, b.File));
        yield return ("first bar", b => Time(b.Rows[0]));
        yield return ("last bar", b => Time(b.Rows[^1]));
        yield return ("bar seconds", b => Number(b.Step));
        yield return ("bars", b => Number(b.Rows.Count));
        yield return ("missing bars", b => Number(b.MissingBarCount));
        yield return ("returns", b => Number(returns[b].Paths));
        yield return ("mean", b => Number(returns[b].Mean));
        yield return ("annual volatility",
            b => Number(Math.Sqrt(returns[b].Variance * (Tick.SecondsPerYear / b.Step))));
        yield return ("lowest", b => Number(returns[b].Min));
        yield return ("highest", b => Number(returns[b].Max));
        yield return ("worst hour", b => FindWorstChange(b, TimeSpan.SecondsPerHour));
        yield return ("worst day", b => FindWorstChange(b, TimeSpan.SecondsPerDay));
        yield return ("excess kurtosis", b => Number(returns[b].ExcessKurtosis));
        if (files.Count == 1)
        {
            yield break;
        }

        // The correlation with the first file. With overGaps, it includes the returns that span missing bars.
        FormattedValue Correlation(PriceBars bars, bool overGaps)
        {
            var (firstFileReturns, otherReturns) = files[0].CommonReturns(bars, overGaps);
            return Number(Moments.Correlation(firstFileReturns, otherReturns));
        }

        yield return ("returns in common", b => Number(files[0].CommonReturns(b, overGaps: false).Own.Length));
        yield return ("correlation", b => Correlation(b, overGaps: false));
        yield return ("correlation over gaps", b => Correlation(b, overGaps: true));
    }

    /// <summary>Returns the lowest relative change between two closing prices that are a period apart.</summary>
    private static FormattedValue FindWorstChange(PriceBars bars, double seconds)
    {
        var worst = double.PositiveInfinity;
        var start = 0;
        foreach (var bar in bars.Rows)
        {
            while (bars.Rows[start].Time < bar.Time - seconds)
            {
                start++;
            }

            if (bars.Rows[start].Time == bar.Time - seconds)
            {
                worst = Math.Min(worst, bar.Close / bars.Rows[start].Close - 1);
            }
        }

        return double.IsFinite(worst)
            ? new FormattedValue(worst, worst.ToString("0.0 %", CultureInfo.InvariantCulture))
            : new FormattedValue(null, "no data");
    }

    private static FormattedValue Number(double value) =>
        new(value, value.ToString("G12", CultureInfo.InvariantCulture));

    private static FormattedValue Time(PriceBar bar)
    {
        var text = PriceBars.FormatTime(bar.Time);
        return new FormattedValue(text, text);
    }
}
