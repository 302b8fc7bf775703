using System.Globalization;
using ScenarioGrid.Analysis.Pareto;
using ScenarioGrid.Analysis.Selection;
using ScenarioGrid.Engine.Campaigns;
using ScenarioGrid.Kernel.Units;
using ScenarioGrid.Reporting.Formatting;
using ScenarioGrid.Reporting.Summary;

namespace ScenarioGrid.Reporting.Memo;

/// <summary>The title and the explanation of a run whose status is conditional.</summary>
internal sealed class ConditionalVerdict(MemoContext context)
{
    private const int MaxErrorWords = 22;

    /// <summary>The conditional configuration, preferably the proposal. It is null for a draft that holds.</summary>
    private readonly EvaluatedCell? _cell = ProposalSummary.AppendToCells(context).LastOrDefault(c => c.IsConditional);

    private string Subject => context.Limits.Count == 1 ? "The limit holds" : "The limits hold";

    public string GetTitle()
    {
        if (_cell is null)
        {
            return $"{Subject} for this draft's placeholder values";
        }

        var isObvious = context.Campaign.Proposal is null && context.GetRole(_cell) is "Current" or "Scenario";
        var subject = isObvious ? Subject : $"{Prose.Capitalise(context.Name(_cell))} holds";
        return $"{subject} {ConditionText.Describe(context.Campaign, _cell.Assumptions!)}";
    }

    public IReadOnlyList<string> GetSentences()
    {
        if (_cell?.Assumptions is not { } check)
        {
            return ["A draft cannot pass.", "Replace the placeholders with your values, then delete \"draft: true\"."];
        }

        var result = DescribeResult(context, check);
        return check.Error is null ? [result, DescribeRemedy()] : [result];
    }

    /// <summary>States the result for the tightest limit when the assumed inputs vary.</summary>
    public static string DescribeResult(MemoContext context, AssumptionCheck check)
    {
        if (check.Error is { } error)
        {
            return $"Other plausible values cannot be simulated. {Prose.Shorten(error.TrimEnd('.'), MaxErrorWords)}.";
        }

        var limit = context.Limits[check.Limit];
        var inputs = check.ListedValues.Count > 0 ? "At the worst listed assumptions" : "When assumptions vary";
        var place = check.StressCase is null ? "" : " under stress";
        if (check.BreachShare is not { } share)
        {
            var statistic = MeasureLabels.Get(context.Campaign, limit.Measure, limit.Statistic);
            return $"{inputs}{place}, {statistic} is {limit.Format(check.Value)} (limit {limit.LimitText}).";
        }

        var level = double.Parse(limit.Statistic[1..], CultureInfo.InvariantCulture) / 100;
        var allowed = QuantityFormat.Rounded(limit.IsHigherBetter ? level : 1 - level, 6);
        var measure = MeasureLabels.Get(context.Campaign, limit.Measure);
        var bound = Figures.FormatExact(limit.Limit!.Limit, limit.Unit);
        return $"{inputs}{place}, {measure} is {(limit.IsHigherBetter ? "below" : "above")} {bound} on "
            + $"{Figures.Format(share, Fraction.Info, allowed)} of paths "
            + $"({Figures.FormatExact(allowed, Fraction.Info)} allowed).";
    }

    private string DescribeRemedy()
    {
        if (ProposalSummary.AppendToCells(context).FirstOrDefault(cell => cell.HoldsAcrossRanges) is { } other)
        {
            return $"{Prose.Capitalise(context.Name(other))} holds throughout.";
        }

        var option = context.Data.Recommendation?.Options.FirstOrDefault(o => o.Kind == OptionKind.Unconditional);
        return option is null
            ? "Measurements can narrow the ranges."
            : $"{context.DescribeDifferences(option.Cell, context.Data.Recommendation!.Cell)} holds throughout.";
    }
}
