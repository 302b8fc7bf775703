using ScenarioGrid.Analysis.Checks;
using ScenarioGrid.Analysis.Pareto;
using ScenarioGrid.Analysis.Selection;
using ScenarioGrid.Engine.Campaigns;
using ScenarioGrid.Engine.Statistics;
using ScenarioGrid.Kernel.Units;
using ScenarioGrid.Reporting.Formatting;
using ScenarioGrid.Reporting.Summary;

namespace ScenarioGrid.Reporting.Memo;

/// <summary>The title and the explanation of a run whose status is conditional.</summary>
internal sealed class ConditionalVerdict(MemoContext context)
{
    private const int MaxErrorWords = 20;
    private const double MostPaths = 0.5;

    private static readonly FindingCode[] Conditions =
    [
        FindingCode.HoldsOnlyWhile, FindingCode.PeakExceedsLimit, FindingCode.RouteNotStaged,
        FindingCode.RouteProfitable, FindingCode.Draft,
    ];

    private readonly Finding _reason = FindReason(context)!;

    private string Subject => context.Limits.Count == 1 ? "The limit holds" : "The limits hold";

    private bool IsAdjusted => context.Campaign.HasMaterialAdjustment;

    private IReadOnlyList<string> Missing => context.Campaign.MissingInputs;

    private EvaluatedCell? Cell =>
        _reason.Cell is { } index && context.Data.FindCell(index) is { } cell ? cell.WithoutInherited ?? cell : null;

    /// <summary>Returns the finding that the headline states, or null if the run is not conditional.</summary>
    public static Finding? FindReason(MemoContext context) => context.Status == RunStatus.Conditional
        ? context.GetFindings(Conditions).MaxBy(finding => finding.Severity)
        : null;

    public string GetTitle()
    {
        if (Cell is not { } cell)
        {
            var draft = IsAdjusted ? "a campaign that was adjusted to its snapshot" : "this draft's placeholder values";
            draft = Missing.Count > 0 ? "a campaign that lacks an input" : draft;
            return _reason.Code == FindingCode.Draft
                ? $"{Subject} for {draft}"
                : $"{Subject} in only some of the {context.Data.Assessment.Counts.Total} circumstances";
        }

        var isObvious = context.FindRole(cell) is CellRole.Current or CellRole.Scenario or CellRole.Proposed;
        var subject = isObvious ? Subject : $"{Prose.Capitalise(context.Name(cell))} holds";
        return $"{subject} {ConditionText.Describe(context.Campaign, cell)}";
    }

    public IReadOnlyList<Note> GetSentences() => (_reason.Code, Cell?.Assumptions) switch
    {
        (FindingCode.Draft, _) when Missing.Count > 0 => [FindingText.DescribeMissing(Missing)],
        (FindingCode.Draft, _) when IsAdjusted =>
            ["Large adjustments prevent a pass.", Note.FromAdvice(FindingText.AdjustmentRemedy)],
        (FindingCode.Draft, _) =>
        [
            "A draft cannot pass.",
            Note.FromAdvice("Replace the placeholders with your values, then delete \"draft: true\"."),
        ],
        (FindingCode.PeakExceedsLimit or FindingCode.RouteNotStaged or FindingCode.RouteProfitable, _) =>
            [.. FindingText.GetNotes(context.Data, [_reason])],
        (_, null) => ["The sweep varies circumstances rather than decisions.", .. DescribeWorstCircumstance()],
        (_, { Error: not null } check) => [DescribeResult(context, check)],
        (_, var check) => [DescribeResult(context, check), DescribeRemedy()],
    };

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

        // A percentile from few paths is rough, so the share of breaches is preferred unless most paths breach.
        if (check.BreachShare is not ({ } share and < MostPaths))
        {
            var statistic = MeasureLabels.Get(context.Campaign, limit.Measure, limit.Statistic);
            return $"{inputs}{place}, {statistic} is {limit.Format(check.Value)} (limit {limit.LimitText}).";
        }

        var allowed = QuantityFormat.Rounded(limit.Limit!.GetToleratedShare(), 6);
        var measure = MeasureLabels.Get(context.Campaign, limit.Measure);
        var bound = Figures.FormatExact(limit.Limit.Limit, limit.Unit);
        return $"{inputs}{place}, {measure} is {(limit.IsHigherBetter ? "below" : "above")} {bound} on "
            + $"{Figures.Format(share, Fraction.Info, allowed)} of paths "
            + $"({Figures.FormatExact(allowed, Fraction.Info)} allowed).";
    }

    private IEnumerable<string> DescribeWorstCircumstance()
    {
        var data = context.Data;
        var open = data.Cells.Where(cell => !data.HoldsEveryCheck(cell) && !context.IsPartlyChecked(cell));
        var worst = open.MinBy(cell => (!data.HasBreach(cell), data.IsCandidate(cell), cell.Margin))!;
        var settings = MemoContext.Shorten(context.DescribeDifferences(worst, context.Cells[0]), maxWords: 16);
        yield return $"{settings}: {context.FormatVerdict(worst).Text}.";
        yield return worst switch
        {
            { HiddenLoss: { } hidden } => $"{Prose.Capitalise(HiddenLossText.Summarise(hidden))}.",
            { Assumptions: { Holds: false } check } when data.HasCondition(worst) => DescribeResult(context, check),
            _ when data.HasCondition(worst) => $"{Subject} {ConditionText.Describe(context.Campaign, worst)}.",
            _ => $"{context.DescribeTightestLimit(worst.Limits)}.",
        };
    }

    private Note DescribeRemedy()
    {
        if (context.Cells.FirstOrDefault(context.Data.HoldsEveryCheck) is { } other)
        {
            return $"{Prose.Capitalise(context.Name(other))} holds throughout.";
        }

        var option = context.Data.Recommendation?.Options.FirstOrDefault(o => o.Kind == OptionKind.Unconditional);
        return option is null
            ? Note.FromAdvice("Measure what is assumed, or choose safer settings.")
            : $"{context.DescribeDifferences(option.Cell, context.Data.Recommendation!.Cell)} holds throughout.";
    }
}
