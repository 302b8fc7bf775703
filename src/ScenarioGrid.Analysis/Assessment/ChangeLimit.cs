using ScenarioGrid.Analysis.Records;
using ScenarioGrid.Engine.Diagnostics;
using ScenarioGrid.Engine.Inputs.DataFormats;
using ScenarioGrid.Engine.Statistics;
using ScenarioGrid.Engine.Yaml;
using ScenarioGrid.Kernel.Units;

namespace ScenarioGrid.Analysis.Assessment;

/// <summary>
/// A limit on the change of a statistic between two cells. It is written as the condition that fails the comparison,
/// such as <c>vaults.badDebt.p99 > +5 %</c>.
/// </summary>
/// <param name="Measure">The name of the measure, such as <c>vaults.badDebt</c>.</param>
/// <param name="Statistic">The name of the statistic, such as <c>p99</c>.</param>
/// <param name="IsUpperLimit">True if a change above the bound fails, and false if a change below it fails.</param>
/// <param name="Bound">The signed change that is still acceptable.</param>
/// <param name="IsRelative">True if the bound is a share of the baseline value, and false if it is in base
/// units.</param>
/// <param name="Text">The condition as the user wrote it.</param>
public sealed record ChangeLimit(
    string Measure, string Statistic, bool IsUpperLimit, double Bound, bool IsRelative, string Text)
{
    private const string Option = "--fail-if";

    // Errors are located at the start of the command-line option, as if it were a file.
    private const int Line = 1;
    private const int Column = 1;

    /// <summary>Parses a condition. If it is invalid, adds an error to the diagnostics and returns null.</summary>
    /// <param name="text">The condition.</param>
    /// <param name="columns">The measures of the run and their units.</param>
    /// <param name="diagnostics">Receives the errors.</param>
    public static ChangeLimit? Parse(string text, RunColumns columns, DiagnosticBag diagnostics)
    {
        ArgumentNullException.ThrowIfNull(text);
        ArgumentNullException.ThrowIfNull(columns);
        ArgumentNullException.ThrowIfNull(diagnostics);
        var words = text.Split(' ', 3, StringSplitOptions.RemoveEmptyEntries);
        var dot = words.Length == 3 ? words[0].LastIndexOf('.') : -1;
        if (dot < 0 || words[1] is not (">" or "<") || words[2][0] is not ('+' or '-'))
        {
            diagnostics.Add(Option, Line, Column, "EXPRESSION",
                $"{Diagnostic.Quote(text)}: write the failing change as 'instance.measure.statistic > +5 %'");
            return null;
        }

        var measure = words[0][..dot];
        var statistic = words[0][(dot + 1)..];
        if (columns.IndexOfEstimate(measure, statistic) < 0)
        {
            string[] known = [.. columns.Measures.SelectMany(m => columns.Statistics.Select(s => $"{m.Name}.{s}"))];
            diagnostics.Add(Option, Line, Column, "UNKNOWN_MEASURE",
                $"the run has no {Diagnostic.Quote(words[0])}{Suggestion.Text(words[0], known)}");
            return null;
        }

        // A percentage is relative to the baseline value: a share of 75 % that may fall by 4 % may fall to 72 %.
        var isRelative = words[2].EndsWith('%');
        var amount = new SpecScalar(null, "", Option, Line, Column, words[2][1..].Trim(), true, 0);
        var unit = isRelative ? Fraction.Info : columns.GetUnit(measure, statistic);
        if (new ValueReader(diagnostics).ReadQuantity(amount, "the change", unit, out _) is not { } size)
        {
            return null;
        }

        var bound = words[2][0] == '-' ? -size : size;
        return new ChangeLimit(measure, statistic, words[1] == ">", bound, isRelative, text);
    }

    /// <summary>Evaluates a change against the limit at 95 % confidence.</summary>
    internal LimitVerdict Evaluate(ComparedMeasure compared)
    {
        var comparison = IsUpperLimit ? Comparison.LessOrEqual : Comparison.GreaterOrEqual;
        return LimitVerdict.Evaluate(Text, compared.Difference, comparison, GetBound(compared));
    }

    /// <summary>Returns the acceptable change in base units.</summary>
    internal double GetBound(ComparedMeasure compared) => IsRelative ? Bound * Math.Abs(compared.From.Value) : Bound;
}
