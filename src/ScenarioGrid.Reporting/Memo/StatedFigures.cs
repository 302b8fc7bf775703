using ScenarioGrid.Analysis.Pareto;
using ScenarioGrid.Engine.Statistics;
using ScenarioGrid.Kernel.Components;
using ScenarioGrid.Reporting.Formatting;

namespace ScenarioGrid.Reporting.Memo;

/// <summary>The limited exact figures that a verdict states in a sentence, such as the loss if a collateral fails.
/// </summary>
/// <param name="context">The memo's context.</param>
/// <param name="cell">The configuration that the verdict describes.</param>
internal sealed class StatedFigures(MemoContext context, EvaluatedCell cell)
{
    /// <summary>The limits on figures that have a sentence, the largest figure first.</summary>
    private readonly List<Criterion> _limits = [.. context.Limits
        .Where(limit => context.HasOwnSentence(limit) && limit.Limit!.IsUpper)
        .OrderByDescending(limit => context.GetEstimate(cell, limit).Value)];

    /// <summary>Returns the sentence on the largest breach that is not inherited, or null.</summary>
    public string? DescribeBreach()
    {
        var breached = _limits.FindAll(limit =>
            cell.Limits[limit.Position].Verdict == Verdict.Fail && !cell.InheritedLimits.Contains(limit.Position));
        return breached is [var largest, ..] && GetValue(cell, largest) < Figures.MinUnlimited
            ? Describe(largest)
            : null;
    }

    /// <summary>Returns the sentence on the figure that rises most or else is the largest, and its caveat.</summary>
    public IEnumerable<string> DescribePass()
    {
        var met = _limits.Where(limit => cell.Limits[limit.Position].Verdict == Verdict.Pass);
        if (met.Where(limit => GetValue(cell, limit) > 0).MaxBy(GetRise) is { } limit)
        {
            yield return Describe(limit);
            if (GetFigure(limit).Caveat is { } caveat)
            {
                yield return caveat;
            }
        }
    }

    private ExactFigure GetFigure(Criterion limit) => context.Campaign.Measures[limit.Measure].Figure!;

    private double GetValue(EvaluatedCell of, Criterion limit) => context.GetEstimate(of, limit).Value;

    private double GetRise(Criterion limit) => GetValue(cell, limit) - GetValue(context.Current ?? cell, limit);

    private string Describe(Criterion limit)
    {
        var amount = limit.Format(GetValue(cell, limit));
        var before = limit.Format(GetValue(context.Current ?? cell, limit));
        var direction = GetRise(limit) > 0 ? "up" : "down";
        var change = before == amount ? "" : $", {direction} from {before}";
        var bound = Figures.FormatExact(limit.Limit!.Limit, limit.Unit);
        return $"{GetFigure(limit).Label} {amount}{change} (limit {bound}).";
    }
}
