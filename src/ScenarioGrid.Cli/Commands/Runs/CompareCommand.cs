using System.CommandLine;
using System.Globalization;
using ScenarioGrid.Analysis.Assessment;
using ScenarioGrid.Analysis.Selection;
using ScenarioGrid.Cli.Arguments;
using ScenarioGrid.Cli.Commands.Inputs;
using ScenarioGrid.Cli.Output;
using ScenarioGrid.Engine.Diagnostics;
using ScenarioGrid.Engine.Statistics;
using ScenarioGrid.Reporting.Comparisons;
using ScenarioGrid.Storage;

namespace ScenarioGrid.Cli.Commands.Runs;

/// <summary>scenariogrid compare: what is set differently in two cells, and what that changes.</summary>
public static class CompareCommand
{
    private static readonly string[] Columns =
        ["what", "name", "from", "to", "difference", "differenceLow", "differenceHigh", "verdict"];

    public static Command Create()
    {
        var from = new RunChoice(Cell(
            "from", "what is known: a run, or run:cell; a cell is its number, a package, current or recommended"));
        var to = Cell("to", "what is held against it, likewise");
        var limits = new Option<string[]>("--fail-if")
        {
            Description = "a change that is too much: 'vaults.badDebt.p99 > +5 %'; may be repeated",
            HelpName = "change",
        };
        var output = CommonOptions.Output();
        var noColor = CommonOptions.NoColor();
        var command = new Command("compare", "Compare two runs, or two cells of one.\n\n"
            + "Of a run without a cell the settings of today are compared, else the recommended ones. Ends with 99 "
            + "when a change is\nsurely too much, with 98 when it may be.\n\n"
            + "Example: scenariogrid compare oracle-window-01:current oracle-window-01:recommended"
            + ClusterOption.RunHelp);
        from.AddTo(command);
        command.Arguments.Add(to);
        CommonOptions.AddTo(command, limits, output, noColor);
        command.SetAction(async (parsed, stop) =>
        {
            var terminal = new Terminal(parsed.GetValue(noColor));
            var known = Split(parsed.GetValue(from.Run)!);
            var other = Split(parsed.GetValue(to)!);
            using var first = await from.OpenAsync(parsed, known.Run, terminal, stop);
            using var second = known.Run == other.Run ? null : await from.OpenAsync(parsed, other.Run, terminal, stop);
            var a = Read(first, known.Cell);
            var b = Read(second ?? first, other.Cell);
            var problems = new DiagnosticBag();
            var wanted = (parsed.GetValue(limits) ?? [])
                .Select(l => ChangeLimit.Read(l, b.Campaign, problems)).ToList();
            foreach (var limit in wanted.OfType<ChangeLimit>().Where(l => a.Find(l.Measure, l.Statistic) is null))
            {
                var name = Diagnostic.Quote($"{limit.Measure}.{limit.Statistic}");
                problems.Add("--fail-if", 1, 1, "UNKNOWN_MEASURE",
                    $"the run {known.Run} has no {name}; name a measure that both runs have");
            }

            if (problems.HasErrors)
            {
                throw new CommandException(problems);
            }

            var comparison = CellComparison.Of(a, b, [.. wanted.Select(w => w!)]);
            if (parsed.GetValue(output) == "table")
            {
                Print(comparison, Title(known.Run, a), Title(other.Run, b), terminal);
            }
            else
            {
                Write(comparison, parsed.GetValue(output)!, terminal);
            }

            return comparison.Verdict switch
            {
                Verdict.Fail => ExitCode.Threshold,
                Verdict.Undecided => ExitCode.Undecided,
                _ => ExitCode.Ok,
            };
        });
        return command;
    }

    private static Argument<string> Cell(string name, string description)
    {
        var argument = new Argument<string>(name) { Description = description, HelpName = "run[:cell]" };
        argument.CompletionSources.Add(_ => RunFolder.ListIds(CommonOptions.DefaultRuns));
        return argument;
    }

    /// <summary>"run:12" and "run:current" name a cell, "run" the one that matters most.</summary>
    private static (string Run, string Cell) Split(string name)
    {
        var colon = name.LastIndexOf(':');
        return colon < 0 ? (name, "") : (name[..colon], name[(colon + 1)..]);
    }

    private static ComparedCell Read(RunFolder folder, string cell)
    {
        if (folder.Manifest.Doubtful > 0)
        {
            throw new CommandException(
                ExitCode.Failed, $"{folder.Id}: {ClusterProgress.Doubt(folder.Id, folder.Manifest.Doubtful)}");
        }

        var number = long.TryParse(cell, NumberStyles.None, CultureInfo.InvariantCulture, out var given)
            ? given
            : Named(folder, cell);
        CommonOptions.Check(number < folder.Grid.Count, string.Create(CultureInfo.InvariantCulture,
            $"{folder.Id} has no cell {number}; its cells are 0 to {folder.Grid.Count - 1}"));
        var result = folder.Read().FirstOrDefault(r => r.Cell == number) ?? throw new CommandException(
            ExitCode.NotFound, FormattableString.Invariant($"cell {number} of {folder.Id} has no result yet"));
        return result.Error is null ? new ComparedCell(folder.Campaign, folder.Grid, result)
            : throw new CommandException(
                ExitCode.Failed, FormattableString.Invariant($"cell {number} of {folder.Id} failed: {result.Error}"));
    }

    private static long Named(RunFolder folder, string cell)
    {
        if (folder.Campaign.Sweep.Presets.FirstOrDefault(p => p.Name == cell) is { } package)
        {
            return package.Cell;
        }

        CommonOptions.Check(cell is "" or "current" or "recommended",
            $"'{cell}' is no cell; write its number, current or recommended, or the name of a package");
        if (cell != "recommended" && folder.Campaign.Current is { } current)
        {
            return current;
        }

        CommonOptions.Check(
            cell != "current", $"{folder.Id} does not say what is set today; add current: to its campaign");
        CommonOptions.Check(
            !folder.IsLarge, $"{folder.Id} is too large for a recommendation; name a cell by its number");
        return ComparedCell.FindDefault(folder.Campaign, folder.Grid, folder.Results) ?? throw new CommandException(
            ExitCode.Usage, $"{folder.Id} recommends no cell; name one by its number");
    }

    private static string Title(string run, ComparedCell cell) =>
        string.Create(CultureInfo.InvariantCulture, $"{run}:{cell.Result.Cell}");

    private static void Print(CellComparison comparison, string from, string to, Terminal terminal)
    {
        if (comparison.Settings.Count == 0)
        {
            Terminal.Line("Both have the same settings.");
        }
        else
        {
            terminal.Table(["SETTING", from, to],
                [.. comparison.Settings.Select(s => (IReadOnlyList<string>)[s.Name, s.From ?? "-", s.To ?? "-"])]);
        }

        Terminal.Line();
        terminal.Table(["MEASURE", from, to, "DIFFERENCE", "95 % INTERVAL", ""], [.. comparison.Measures.Select(m =>
            (IReadOnlyList<string>)
            [
                m.Words, OutcomePrinter.Value(m.From.Value, m.Unit), OutcomePrinter.Value(m.To.Value, m.Unit),
                m.DifferenceText, m.IntervalText, Coloured(m, terminal),
            ])]);
        if (comparison.Limits.Count > 0)
        {
            Terminal.Line();
            terminal.Table(["TOO MUCH WOULD BE", "VERDICT"],
                [.. comparison.Limits.Select(l =>
                    (IReadOnlyList<string>)[l.Text, OutcomePrinter.Told(l.Verdict, terminal)])]);
        }
    }

    private static string Coloured(ComparedMeasure measure, Terminal terminal) => measure.Change switch
    {
        Change.Better => terminal.Green(measure.ChangeText),
        Change.Worse => terminal.Red(measure.ChangeText),
        _ => measure.ChangeText,
    };

    private static void Write(CellComparison comparison, string output, Terminal terminal)
    {
        using var rows = new RowWriter(Console.Out, output, Columns, terminal);
        foreach (var (name, from, to) in comparison.Settings)
        {
            rows.Add(["setting", name, from, to, null, null, null, null]);
        }

        foreach (var m in comparison.Measures)
        {
            rows.Add(["measure", $"{m.Measure}.{m.Statistic}", m.From.Value, m.To.Value, m.Difference.Value,
                m.Difference.Low, m.Difference.High, m.ChangeText]);
        }

        foreach (var limit in comparison.Limits)
        {
            rows.Add(["limit", limit.Text, null, null, null, null, null, limit.Verdict.ToString().ToLowerInvariant()]);
        }
    }
}
