using System.Globalization;
using System.Numerics;
using ScenarioGrid.Engine.Statistics;
using ScenarioGrid.ModelChecking;

namespace ScenarioGrid.Cli.Output;

/// <summary>Prints what models came to: one with its counterexamples, several as a table of what is safe.</summary>
public sealed class CheckPrinter(Terminal terminal, bool isJson)
{
    private readonly List<Entry> _all = [];

    /// <summary>The exit code for the verdict over all models.</summary>
    public int ExitCode => Output.ExitCode.FromStatus(Verdict);

    private RunStatus Verdict => CheckOutcome.VerdictOf([.. _all.SelectMany(entry => entry.Outcome.Rules)]);

    /// <summary>Adds the result for one combination of constants.</summary>
    public void Add(
        CheckModel model, CheckOutcome outcome, List<(string Constant, BigInteger Value)> point, TimeSpan time) =>
        _all.Add(new Entry(model, outcome, point, time));

    /// <summary>Prints everything.</summary>
    public void End()
    {
        if (isJson)
        {
            JsonOut.Print(json =>
            {
                json.WriteString("verdict", Verdict.ToCode());
                json.WriteStartArray("models");
                _all.ForEach(one => Write(json, one.Model, one.Outcome));
                json.WriteEndArray();
            });
        }
        else if (_all is [var one])
        {
            Print(one.Model, one.Outcome, one.Time);
        }
        else
        {
            Table();
            Chart();
        }

        if (!isJson)
        {
            Terminal.Line();
            Terminal.Line($"Verdict: {Verdict.ToCode().Replace('-', ' ')}");
        }
    }

    private static string Words(RuleOutcome rule) => rule.Holds switch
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
            Terminal.Line($"{Words(rule)}  {rule.Name}: {rule.NotTested ?? rule.Text}");
        }

        var counts = outcome.Progress;
        var bytesPerState = outcome.Bytes / (double)Math.Max(1, counts.Distinct);
        Terminal.Line(FormattableString.Invariant(
            $"{(outcome.IsExhaustive ? "Exhaustive" : "Not exhaustive")}: {counts.Distinct:N0} states, ")
            + FormattableString.Invariant($"{counts.Generated:N0} steps, depth {counts.Depth}; ")
            + FormattableString.Invariant($"{counts.Distinct / time.TotalSeconds:N0} states/s, ")
            + FormattableString.Invariant($"{bytesPerState:0} bytes a state"));
        foreach (var rule in outcome.Rules.Where(r => r.Trace.Count > 0))
        {
            Terminal.Line();
            Terminal.Line(rule.Kind == RuleKind.LeadsTo ? $"{rule.Name}: from the last state on it never follows"
                : FormattableString.Invariant($"{rule.Name}: the shortest way there, {rule.Trace.Count} states"));
            Trace(model, rule);
        }
    }

    private void Trace(CheckModel model, RuleOutcome rule)
    {
        string[] names = [.. model.Layout.Variables.SelectMany(v =>
            v.Count == 0 ? [v.Name] : Enumerable.Range(1, v.Count).Select(i => $"{v.Name}[{i}]"))];
        terminal.Table(["step", "action", .. names], [.. rule.Trace.Select((step, i) => (IReadOnlyList<string>)
        [
            FormattableString.Invariant($"{i + 1}"), step.Action ?? "begin",
            .. model.Layout.Variables.SelectMany(v => Enumerable.Range(1, Math.Max(1, v.Count))
                .Select(e => v.Format(model.Layout.GetValue(step.State, v.Name, e)))),
        ])]);
    }

    /// <summary>Prints one row for each combination. All have the same properties, but their findings differ.</summary>
    private void Table()
    {
        var constants = _all[0].Point.Select(p => p.Constant);
        var properties = _all[0].Outcome.Rules.Where(rule => rule.IsProperty).Select(rule => rule.Name);
        terminal.Table([.. constants, .. properties, "states", "depth", "findings"], [.. _all.Select(Row)]);
    }

    private static IReadOnlyList<string> Row(Entry entry)
    {
        var rules = entry.Outcome.Rules;
        var findings = rules.Where(rule => !rule.IsProperty && rule.Holds != true);
        return
        [
            .. entry.Point.Select(p => p.Value.ToString(CultureInfo.InvariantCulture)),
            .. rules.Where(rule => rule.IsProperty).Select(Cell),
            FormattableString.Invariant($"{entry.Outcome.Progress.Distinct}"),
            FormattableString.Invariant($"{entry.Outcome.Progress.Depth}"),
            string.Join("; ", findings.Select(rule => $"{rule.KindName} {rule.Name}: {Cell(rule)}")),
        ];
    }

    private static string Cell(RuleOutcome rule) => rule.Trace.Count == 0
        ? Words(rule)
        : FormattableString.Invariant($"{Words(rule)} in {rule.Trace.Count} states");

    /// <summary>Where two constants are swept: which of their values are safe together.</summary>
    private void Chart()
    {
        if (_all[0].Point.Count != 2)
        {
            return;
        }

        var rows = _all.Select(a => a.Point[0].Value).Distinct();
        var columns = _all.Select(a => a.Point[1].Value).Distinct().ToArray();
        Terminal.Line();
        terminal.Table(
            [$"{_all[0].Point[0].Constant} \\ {_all[0].Point[1].Constant}", .. columns.Select(c => $"{c}")],
            [.. rows.Select(r => (IReadOnlyList<string>)[$"{r}", .. columns.Select(c => Sign(r, c))])]);

        string Sign(BigInteger row, BigInteger column) =>
            _all.First(a => a.Point[0].Value == row && a.Point[1].Value == column).Outcome.Verdict switch
            {
                RunStatus.Pass => "\u2713",
                RunStatus.Fail => "\u2717",
                _ => "?",
            };
    }

    private static void Write(System.Text.Json.Utf8JsonWriter json, CheckModel model, CheckOutcome outcome)
    {
        json.WriteStartObject();
        json.WriteString("model", model.Name);
        json.WriteStartObject("constants");
        foreach (var (name, value) in model.Constants)
        {
            json.WritePropertyName(name);
            json.WriteRawValue(value.ToString(CultureInfo.InvariantCulture));
        }

        json.WriteEndObject();
        json.WriteString("verdict", outcome.Verdict.ToCode());
        json.WriteBoolean("exhaustive", outcome.IsExhaustive);
        json.WriteNumber("distinct", outcome.Progress.Distinct);
        json.WriteNumber("generated", outcome.Progress.Generated);
        json.WriteNumber("depth", outcome.Progress.Depth);
        json.WriteStartArray("rules");
        foreach (var rule in outcome.Rules)
        {
            json.WriteStartObject();
            json.WriteString("name", rule.Name);
            json.WriteString("kind", rule.KindName);
            json.WriteString("text", rule.Text);
            json.WriteString("outcome", rule.Label);
            if (rule.NotTested is { } reason)
            {
                json.WriteString("notTested", reason);
            }

            json.Strings("trace", rule.Trace.Select(s => s.Action ?? "begin"));
            json.WriteEndObject();
        }

        json.WriteEndArray();
        json.WriteEndObject();
    }

    private sealed record Entry(
        CheckModel Model, CheckOutcome Outcome, List<(string Constant, BigInteger Value)> Point, TimeSpan Time);
}
