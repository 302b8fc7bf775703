using System.CommandLine;
using System.Globalization;
using ScenarioGrid.Analysis.Assessment;
using ScenarioGrid.Analysis.Selection;
using ScenarioGrid.Cli.Arguments;
using ScenarioGrid.Cli.Commands.Inputs;
using ScenarioGrid.Cli.Output;
using ScenarioGrid.Engine.Diagnostics;
using ScenarioGrid.Engine.Plugins;
using ScenarioGrid.Engine.Statistics;
using ScenarioGrid.Reporting.Comparisons;
using ScenarioGrid.Reporting.Findings;
using ScenarioGrid.Reporting.Formatting;
using ScenarioGrid.Reporting.Records;
using ScenarioGrid.Runs;

namespace ScenarioGrid.Cli.Commands.Runs;

/// <summary>The <c>compare</c> command: shows how the settings and results of two cells differ.</summary>
internal static class CompareCommand
{
    private static readonly string[] Columns =
        ["type", "name", "from", "to", "difference", "differenceLow", "differenceHigh", "verdict"];

    public static Command Create()
    {
        var from = new RunInput(Cell(
            "from", "Baseline: a run, or run:configuration with a number, a preset, current or recommended"));
        var to = Cell("to", "Run or configuration to compare with the baseline");
        var limits = new Option<string[]>("--fail-if")
        {
            Description = "Fail on a change such as 'vaults.badDebt.p99 > +5 %' (repeatable)",
            HelpName = "change",
        };
        var output = CommonOptions.Output();
        var noColor = CommonOptions.NoColor();
        var command = new Command("compare", "Compare two runs, or two configurations of one.\n\n"
            + "By default, the current configuration is used, otherwise the recommended one. The exit code "
            + "is 99 if a --fail-if condition holds at 95 % confidence, and 98 if it is undecided.\n\n"
            + "Example: scenariogrid compare oracle-window-01:current oracle-window-01:recommended"
            + ClusterOption.RunHelp);
        from.AddTo(command);
        command.Arguments.Add(to);
        CommonOptions.AddTo(command, limits, output, noColor);
        command.SetAction(async (parsed, stop) =>
        {
            var terminal = new Terminal(parsed.GetValue(noColor));
            var baseline = Split(parsed.GetValue(from.Run)!);
            var other = Split(parsed.GetValue(to)!);
            var fromRun = await from.ReadAsync(parsed, baseline.Run, terminal, stop);
            var toRun = baseline.Run == other.Run ? fromRun : await from.ReadAsync(parsed, other.Run, terminal, stop);
            var (fromCell, fromSettings, fromLimits) = await ReadAsync(fromRun, baseline.Cell);
            var (toCell, toSettings, toLimits) = await ReadAsync(toRun, other.Cell);
            var problems = new DiagnosticBag();
            var changeLimits = (parsed.GetValue(limits) ?? [])
                .Select(text => ChangeLimit.Parse(text, toCell.Columns, problems)).ToList();
            var unknown = changeLimits.OfType<ChangeLimit>().Where(l => fromCell.Find(l.Measure, l.Statistic) is null);
            foreach (var limit in unknown)
            {
                var name = Diagnostic.Quote($"{limit.Measure}.{limit.Statistic}");
                problems.Add("--fail-if", 1, 1, "UNKNOWN_MEASURE",
                    $"the run {baseline.Run} has no {name}; name a measure that both runs have");
            }

            if (problems.HasErrors)
            {
                throw new CommandException(problems);
            }

            var comparison = CellComparison.Compare(fromCell, fromSettings, toCell, toSettings, changeLimits!);
            ComparedLimit[] judged = [.. JudgedLimit.Pair(fromLimits, toLimits)];
            if (parsed.GetValue(output) == "table")
            {
                Print(comparison, judged, Title(baseline.Run, fromCell), Title(other.Run, toCell), terminal);
            }
            else
            {
                Write(comparison, judged, parsed.GetValue(output)!, terminal);
            }

            FolderRecord[] runs = [.. new[] { fromRun, toRun }.Distinct()];
            Array.ForEach(runs, run => OutcomePrinter.NameVersion(run, terminal));
            AdviseMorePaths(comparison, changeLimits.OfType<ChangeLimit>(), runs, terminal);
            return GetExitCode(comparison.Verdict);
        });
        return command;
    }

    private static int GetExitCode(Verdict verdict) => verdict switch
    {
        Verdict.Fail => ExitCode.LimitViolated,
        Verdict.Undecided => ExitCode.Open,
        _ => ExitCode.Ok,
    };

    /// <summary>States how many paths an undecided comparison needs, with the commands that add them.</summary>
    private static void AdviseMorePaths(
        CellComparison comparison, IEnumerable<ChangeLimit> limits, FolderRecord[] runs, Terminal terminal)
    {
        if (comparison.Verdict != Verdict.Undecided
            || limits.Max(limit => PathForecast.Compute(limit, comparison.Measures)) is not { } paths)
        {
            return;
        }

        // Only the version that computed a run can add paths to it.
        TextNote Advise(FolderRecord run)
        {
            var plugins = Plugin.FindAll(run.Catalog).Select(plugin => plugin.Id.Name);
            var places = RunHints.GetPlaces(run);
            var note = MorePathsNote.Create(plugins, paths, "the comparison", places.FolderPath);
            var rerun = ShellCommand.Format(
                ["run", $"{places.FolderPath}/{RunLayout.Campaign}", "--paths", $"{paths}"]);
            var command = run.IsOfThisVersion ? places.Apply(note.Command ?? "") : rerun;
            return note.Command is null ? note : note with { Command = command };
        }

        var notes = Array.ConvertAll(runs, Advise);
        var next = notes[0].Command is null ? "" : " Each command below creates a new run; then compare the new runs.";
        terminal.WriteMessage(notes[0].Text + next);
        foreach (var command in notes.Select(note => note.Command).OfType<string>().Distinct())
        {
            terminal.WriteMessage($"  {command}");
        }
    }

    private static Argument<string> Cell(string name, string description)
    {
        var argument = new Argument<string>(name) { Description = description, HelpName = "run[:configuration]" };
        argument.CompletionSources.Add(_ => RunFolder.ListIds(CommonOptions.DefaultRuns));
        return argument;
    }

    /// <summary>Splits "run:12" or "run:current" into run and cell. The cell is empty if there is no colon.</summary>
    private static (string Run, string Cell) Split(string name)
    {
        var colon = name.LastIndexOf(':');

        // A colon before a separator belongs to the path, like that of a drive letter.
        return colon < 0 || CommonOptions.IsPath(name[(colon + 1)..])
            ? (name, "")
            : (name[..colon], name[(colon + 1)..]);
    }

    private static async Task<Side> ReadAsync(FolderRecord run, string cell)
    {
        if (run.Manifest.DisputedCells > 0)
        {
            var dispute = ClusterProgress.DescribeDispute(run.Id, run.Manifest.DisputedCells);
            throw new CommandException(ExitCode.Failed, $"{run.Id}: {dispute}");
        }

        var views = new RunViews(run);
        var number = await CellName.FindAsync(views, cell);
        var results = await RecordedResults.OpenAsync(run);
        var count = results.Columns.Grid.Count;
        CommonOptions.Require(number < count, string.Create(CultureInfo.InvariantCulture,
            $"{run.Id} has no configuration {number}; its configurations are 0 to {count - 1}"));
        var result = await results.FindAsync(number) ?? throw new CommandException(
            ExitCode.NotFound, FormattableString.Invariant($"configuration {number} of {run.Id} has no result yet"));
        if (result.Error is not null)
        {
            throw new CommandException(
                ExitCode.Failed,
                FormattableString.Invariant($"configuration {number} of {run.Id} failed: {result.Error}"));
        }

        var compared = new ComparedCell(results.Columns, result);
        if (compared.HasShortBaseCase)
        {
            var failedCase = result.StressCases.Count == 0
                ? "the scenario"
                : $"stress case '{results.Columns.StressCases.ElementAtOrDefault(result.StressCases.Count - 1)?.Name}'";
            Terminal.WriteError(string.Create(CultureInfo.InvariantCulture,
                $"warning: configuration {number} of {run.Id} clearly fails {failedCase} and was stopped after "
                + $"{result.Paths} paths, so every difference is undecided; run the campaign with --exhaustive"));
        }

        var report = results.Columns.Limits.Count == 0 ? null : await views.FindReportAsync();
        return new Side(compared, await views.GetSettingsAsync(), JudgedLimit.List(compared, report));
    }

    private static string Title(string run, ComparedCell cell) =>
        string.Create(CultureInfo.InvariantCulture, $"{run}:{cell.Result.Cell}");

    private static void Print(
        CellComparison comparison, ComparedLimit[] judged, string from, string to, Terminal terminal)
    {
        if (comparison.Settings.Count == 0)
        {
            Terminal.WriteLine("Both have the same settings.");
        }
        else
        {
            terminal.WriteTable(["SETTING", from, to],
                [.. comparison.Settings.Select(s => (IReadOnlyList<TextValue>)[s.Name, s.From ?? "-", s.To ?? "-"])]);
        }

        if (judged.Length > 0)
        {
            Terminal.WriteLine();
            TextValue GetStatus(Func<ComparedLimit, JudgedLimit?> side) =>
                judged.Select(side).OfType<JudgedLimit>().FirstOrDefault()?.CellText ?? "no limits";
            TextValue[] status = ["all limits and checks", GetStatus(pair => pair.From), GetStatus(pair => pair.To)];
            terminal.WriteTable(["LIMIT, AS JUDGED", from, to], [.. judged.Select(CreateRow), status]);
        }

        Terminal.WriteLine();
        var title = judged.Length > 0 ? "MEASURE, IN THE BASE CASE" : "MEASURE";
        terminal.WriteTable(
            [title, from, to, "DIFFERENCE", "95 % INTERVAL", ""], [.. comparison.Measures.Select(CreateRow)]);
        if (comparison.Limits.Count > 0)
        {
            Terminal.WriteLine();
            terminal.WriteTable(["FAIL IF", "VERDICT"],
                [.. comparison.Limits.Select(l =>
                    (IReadOnlyList<TextValue>)[l.Text, OutcomePrinter.FormatVerdict(l.Verdict)])]);
        }
    }

    private static IReadOnlyList<TextValue> CreateRow(ComparedLimit limit) =>
        [limit.Label, Describe(limit.From), Describe(limit.To)];

    private static TextValue Describe(JudgedLimit? limit) => limit switch
    {
        null => "no limit",
        { Figure: null } => limit.ValueText,
        { VerdictText: var verdict } => verdict with
        {
            Text = $"{verdict.Text}: {limit.ValueText} (limit {limit.Condition}; {limit.Case})",
        },
    };

    private static IReadOnlyList<TextValue> CreateRow(ComparedMeasure measure) =>
    [
        measure.Label,
        Figures.FormatPrecise(measure.From.Value, measure.Unit),
        Figures.FormatPrecise(measure.To.Value, measure.Unit),
        measure.DifferenceText,
        measure.IntervalText,
        FormatChange(measure),
    ];

    private static TextValue FormatChange(ComparedMeasure measure) => measure.Change switch
    {
        Change.Better => new(measure.ChangeText, Verdict.Pass),
        Change.Worse => new(measure.ChangeText, Verdict.Fail),
        _ => new(measure.ChangeText),
    };

    private static void Write(CellComparison comparison, ComparedLimit[] judged, string output, Terminal terminal)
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

        foreach (var (_, from, to) in judged)
        {
            var name = (to ?? from)!.Column.Text;
            var verdict = $"{from?.VerdictText.Text} -> {to?.VerdictText.Text}".Trim();
            rows.Add(["judged", name, from?.Figure?.Value, to?.Figure?.Value, null, null, null, verdict]);
        }

        foreach (var limit in comparison.Limits)
        {
            rows.Add(["limit", limit.Text, null, null, null, null, null, limit.Verdict.ToString().ToLowerInvariant()]);
        }
    }

    private sealed record Side(ComparedCell Cell, KnownSettings Settings, IReadOnlyList<JudgedLimit> Limits);
}
