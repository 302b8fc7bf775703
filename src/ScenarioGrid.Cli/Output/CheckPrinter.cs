using System.Globalization;
using System.Numerics;
using ScenarioGrid.Engine.Statistics;
using ScenarioGrid.ModelChecking;
using ScenarioGrid.Reporting.Formatting;

namespace ScenarioGrid.Cli.Output;

/// <summary>Prints the results of a model check: one model with its counterexamples, or a sweep as a table.</summary>
internal sealed class CheckPrinter(Terminal terminal, bool isJson)
{
    /// <summary>The label of the first step of a trace, which has no action.</summary>
    private const string InitialStep = "initial state";

    private readonly List<Entry> _entries = [];

    /// <summary>The exit code for the verdict over all models.</summary>
    public int ExitCode => Output.ExitCode.FromStatus(Verdict);

    private RunStatus Verdict => CheckOutcome.VerdictOf([.. _entries.SelectMany(entry => entry.Outcome.Rules)]);

    /// <summary>Adds the result for one combination of constants.</summary>
    public void Add(
        CheckModel model, CheckOutcome outcome, List<(string Constant, BigInteger Value)> point, TimeSpan time) =>
        _entries.Add(new Entry(model, outcome, point, time));

    /// <summary>Prints all results and the verdict.</summary>
    public void PrintResults()
    {
        if (isJson)
        {
            var models = _entries.Select(entry => ToDocument(entry.Model, entry.Outcome));
            JsonOutput.PrintValue(new { Verdict = Verdict.ToCode(), Models = models });
        }
        else if (_entries is [var entry])
        {
            Print(entry.Model, entry.Outcome, entry.Time);
        }
        else
        {
            PrintSweep();
            PrintMatrix();
        }

        if (!isJson)
        {
            Terminal.WriteLine();
            Terminal.WriteLine($"Verdict: {Verdict.ToCode().Replace('-', ' ')}");
        }
    }

    private static string FormatOutcome(RuleOutcome rule) => rule.Holds switch
    {
        null => $"? {rule.Label}",
        _ when rule.Kind == RuleKind.Goal => rule.Label,
        true => $"\u2713 {rule.Label}",
        false => $"\u2717 {rule.Label}",
    };

    private void Print(CheckModel model, CheckOutcome outcome, TimeSpan time)
    {
        foreach (var rule in outcome.Rules)
        {
            terminal.WriteParagraph($"{FormatOutcome(rule)}  {rule.Name}: {rule.NotTested ?? rule.Text}");
        }

        var counts = outcome.Progress;
        var bytesPerState = outcome.Bytes / (double)Math.Max(1, counts.Distinct);
        var coverage = outcome.IsExhaustive ? "Exhaustive" : "Not exhaustive";
        var statesPerSecond = counts.Distinct / time.TotalSeconds;
        terminal.WriteParagraph(string.Create(CultureInfo.InvariantCulture,
            $"{coverage}: {counts.Distinct:N0} states, {counts.Generated:N0} steps, depth {counts.Depth}; "
            + $"{statesPerSecond:N0} states/s, {bytesPerState:0} bytes per state"));
        foreach (var rule in outcome.Rules.Where(r => r.Trace.Count > 0))
        {
            Terminal.WriteLine();
            terminal.WriteParagraph(rule.Kind == RuleKind.LeadsTo
                ? $"{rule.Name}: after the last state below, the required condition is never reached"
                : FormattableString.Invariant($"{rule.Name}: shortest trace, {rule.Trace.Count} states"));
            PrintTrace(model, rule);
        }
    }

    private void PrintTrace(CheckModel model, RuleOutcome rule)
    {
        string[] names = [.. model.Layout.Variables.SelectMany(v =>
            v.Count == 0 ? [v.Name] : Enumerable.Range(1, v.Count).Select(i => $"{v.Name}[{i}]"))];
        IEnumerable<string> FormatValues(int step) => model.Layout.Variables.SelectMany(variable =>
            Enumerable.Range(1, Math.Max(1, variable.Count))
                .Select(i => variable.Format(model.Layout.GetValue(rule.Trace[step].State, variable.Name, i))));

        var rows = rule.Trace.Select((step, i) => (IReadOnlyList<TextValue>)
            [FormattableString.Invariant($"{i + 1}"), step.Action ?? InitialStep, .. FormatValues(i)]);
        terminal.WriteTable(["step", "action", .. names], rows, keyColumns: 2);
    }

    /// <summary>
    /// Prints one row for each combination of constants. Each property, including the deadlock check, gets a column.
    /// Other findings, such as an action that is never enabled, share the last column.
    /// </summary>
    private void PrintSweep()
    {
        var constants = _entries[0].Point.Select(p => p.Constant);
        var properties = _entries[0].Outcome.Rules.Where(rule => rule.IsProperty).Select(rule => rule.Name);
        terminal.WriteTable(
            [.. constants, .. properties, "states", "depth", "findings"], [.. _entries.Select(CreateRow)]);
    }

    private static IReadOnlyList<TextValue> CreateRow(Entry entry)
    {
        var rules = entry.Outcome.Rules;
        var findings = rules.Where(rule => !rule.IsProperty && rule.Holds != true);
        return
        [
            .. entry.Point.Select(p => p.Value.ToString(CultureInfo.InvariantCulture)),
            .. rules.Where(rule => rule.IsProperty).Select(FormatCell),
            FormattableString.Invariant($"{entry.Outcome.Progress.Distinct}"),
            FormattableString.Invariant($"{entry.Outcome.Progress.Depth}"),
            string.Join("; ", findings.Select(rule => $"{rule.KindName} {rule.Name}: {FormatCell(rule)}")),
        ];
    }

    private static string FormatCell(RuleOutcome rule) => rule.Trace.Count == 0
        ? FormatOutcome(rule)
        : FormattableString.Invariant($"{FormatOutcome(rule)} in {rule.Trace.Count} states");

    /// <summary>Prints a matrix of verdicts if exactly two constants are swept.</summary>
    private void PrintMatrix()
    {
        if (_entries[0].Point.Count != 2)
        {
            return;
        }

        var rows = _entries.Select(a => a.Point[0].Value).Distinct();
        var columns = _entries.Select(a => a.Point[1].Value).Distinct().ToArray();
        Terminal.WriteLine();
        terminal.WriteTable(
            [$"{_entries[0].Point[0].Constant} \\ {_entries[0].Point[1].Constant}", .. columns.Select(c => $"{c}")],
            [.. rows.Select(r => (IReadOnlyList<TextValue>)[$"{r}", .. columns.Select(c => GetSymbol(r, c))])]);

        string GetSymbol(BigInteger row, BigInteger column) =>
            _entries.First(a => a.Point[0].Value == row && a.Point[1].Value == column).Outcome.Verdict switch
            {
                RunStatus.Pass => "\u2713",
                RunStatus.Fail => "\u2717",
                _ => "?",
            };
    }

    private static object ToDocument(CheckModel model, CheckOutcome outcome) => new
    {
        Model = model.Name,
        model.Constants,
        Verdict = outcome.Verdict.ToCode(),
        Exhaustive = outcome.IsExhaustive,
        outcome.Progress.Distinct,
        outcome.Progress.Generated,
        outcome.Progress.Depth,
        Rules = outcome.Rules.Select(rule => new
        {
            rule.Name,
            Kind = rule.KindName,
            rule.Text,
            Outcome = rule.Label,
            rule.NotTested,
            Trace = rule.Trace.Select(step => step.Action ?? InitialStep),
        }),
    };

    private sealed record Entry(
        CheckModel Model, CheckOutcome Outcome, List<(string Constant, BigInteger Value)> Point, TimeSpan Time);
}
