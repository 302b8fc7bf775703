using ScenarioGrid.Analysis.Pareto;
using ScenarioGrid.Analysis.StressMaps;
using ScenarioGrid.Engine.Campaigns;
using ScenarioGrid.Engine.Statistics;
using ScenarioGrid.Reporting.Formatting;
using ScenarioGrid.Reporting.Summary;

namespace ScenarioGrid.Reporting.Memo;

/// <summary>The sentences that state the scenario and the confidence bound that decides the status.</summary>
/// <param name="context">The memo's context.</param>
/// <param name="cell">The configuration whose verdict is the status.</param>
internal sealed class ScenarioText(MemoContext context, EvaluatedCell cell)
{
    private const int MaxListedChanges = 3;

    private Campaign Campaign => context.Campaign;

    /// <summary>Returns the sentences for an exact limit, a simulated one, or both.</summary>
    public string Describe(LimitResult? exact, LimitResult? simulated)
    {
        List<string> sentences = [];
        var terms = context.Cells.Count > 1 && cell.Index == context.Current?.Index ? "today's terms" : null;
        if (exact is not null)
        {
            var limit = context.Limits[exact.Limit];
            exact = GetBaseCase(exact) is { Verdict: Verdict.Fail } breach ? breach : exact;
            var figure = $"the {Lower(limit.Label)} is {DescribeBound(exact)}{DescribeCase(exact, cell)}";
            sentences.Add($"{Prose.Capitalise(Introduce(terms, figure))}, against a limit of {FormatLimit(limit)}.");
            sentences.AddRange(DescribeChange(limit));
        }

        if (simulated is not null)
        {
            var limit = context.Limits[simulated.Limit];
            var baseCase = GetBaseCase(simulated);
            var claim = Introduce(terms, $"{DescribeStresses()}, {Claim(baseCase)}");
            sentences.Add($"{Prose.Capitalise(claim)}.");
            sentences.AddRange(baseCase.Verdict == Verdict.Fail ? [] : DescribeWorst(baseCase, simulated));
            sentences.Add($"The limit is {FormatLimit(limit)}.");
            sentences.AddRange(exact is null ? DescribeChange(limit) : []);
        }

        return string.Join(' ', sentences);
    }

    private static string NameFigure(LimitResult result) => result.Outcome.UsesMedian ? "its median" : "it";

    private static string Lower(string label) => SettingLabels.ToLowerCase(label);

    private static string Introduce(string? terms, string clause) => terms is null ? clause : $"on {terms}, {clause}";

    private static string FormatLimit(Criterion limit) =>
        (limit.Limit!.IsUpper ? "" : "at least ") + Figures.FormatExact(limit.Limit.Limit, limit.Unit);

    private LimitResult GetBaseCase(LimitResult of) =>
        context.ListResults(cell).First(other => other.Limit == of.Limit);

    private string DescribeStresses()
    {
        var phrases = new StressPhrases(new ScenarioInputs(Campaign, cell.Settings));
        var clauses = phrases.List(Campaign.NamedCases[0]);
        return clauses.Count == 0
            ? $"over {Prose.Duration(Campaign.Grid.Horizon)} without a scripted shock"
            : $"if {Prose.List(clauses)}";
    }

    private string Claim(LimitResult result)
    {
        var limit = context.Limits[result.Limit];
        var bound = DescribeBound(result);
        if (!result.Estimate.HasData)
        {
            return $"no path shows {MeasureLabels.Get(Campaign, limit.Measure)}";
        }

        return DescribeShare(limit, result) is { } share
            ? $"{MeasureLabels.Get(Campaign, limit.Measure)} would be {bound} in {share} of simulations"
            : $"the {MeasureLabels.Get(Campaign, limit.Measure, limit.Statistic)} would be {bound}";
    }

    /// <summary>Returns the share of paths for which a decided quantile makes a claim, and otherwise null.</summary>
    /// <remarks>A median has a name of its own.</remarks>
    private static string? DescribeShare(Criterion limit, LimitResult result)
    {
        if (limit.Limit?.Estimator.Percentile is not { } below || below == 50 || result.Verdict == Verdict.Undecided)
        {
            return null;
        }

        var share = IsUpperBound(limit, result) ? below : 100 - below;
        return FormattableString.Invariant($"{(result.Verdict == Verdict.Fail ? "the worst " : "")}{share} %");
    }

    /// <summary>Returns true if the upper end of the interval decides, as it does when an upper limit passes.</summary>
    private static bool IsUpperBound(Criterion limit, LimitResult result) =>
        limit.Limit!.IsUpper == (result.Verdict == Verdict.Pass);

    private string DescribeBound(LimitResult result)
    {
        var limit = context.Limits[result.Limit];
        var estimate = result.Estimate;
        if (result.Verdict == Verdict.Undecided)
        {
            return limit.FormatRange(estimate);
        }

        var isUpper = IsUpperBound(limit, result);
        var value = isUpper ? estimate.High : estimate.Low;
        var text = estimate.Low == estimate.High ? limit.Format(value) : limit.FormatBound(value, isUpper);
        var isPlain = (isUpper && value == 0) || limit.IsExact || double.IsInfinity(value);
        var side = isUpper ? "at most" : "at least";
        return isPlain ? text : $"{side} {text}";
    }

    private IEnumerable<string> DescribeWorst(LimitResult baseCase, LimitResult worst)
    {
        if (DescribeCase(worst, cell) is { Length: > 0 } place && DescribeBound(worst) != DescribeBound(baseCase))
        {
            yield return $"{Prose.Capitalise(place.TrimStart())}, {NameFigure(worst)} would be {DescribeBound(worst)}.";
        }
    }

    /// <summary>Returns the case of a result after a space, or an empty text for the plain base case.</summary>
    private string DescribeCase(LimitResult result, EvaluatedCell of) => result switch
    {
        { StressCase: { } name } => $" in {context.NameCase(name)}{ListChanges(result, of)}",
        { Attack: not null } => " with the attacker's best tactic",
        _ => "",
    };

    /// <summary>Lists the few inputs of the case that combines all stresses, whose name does not show them.</summary>
    private string ListChanges(LimitResult result, EvaluatedCell of)
    {
        var isCombined = result.Attack is null && Campaign.StressCases.All[^1].Name == result.StressCase;
        var changes = isCombined ? StressCaseText.ListCombinedChanges(Campaign, context.Data.Results[of.Index]) : null;
        return changes is { Length: > 0 and <= MaxListedChanges }
            ? $" ({string.Join(", ", changes.Select(Lower))})"
            : "";
    }

    /// <summary>States the same limit after a recommended change that the status does not describe.</summary>
    private IEnumerable<string> DescribeChange(Criterion limit)
    {
        if (!context.RecommendsChange || context.Proposed is not { } changed || changed.Index == cell.Index)
        {
            yield break;
        }

        var baseCase = DescribeBound(context.ListResults(changed).First(result => result.Limit == limit.Position));
        var worst = context.FindWorst(changed, limit);
        var place = worst.StressCase is { } name ? $"in {context.NameCase(name)}" : "with the attacker's best tactic";
        var figure = worst.Outcome.UsesMedian ? $"its median {DescribeBound(worst)}" : DescribeBound(worst);
        yield return $"With the change, it would be {baseCase}{(figure == baseCase ? "" : $", and {figure} {place}")}.";
    }
}
