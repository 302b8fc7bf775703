using System.Globalization;
using ScenarioGrid.Analysis.Pareto;
using ScenarioGrid.Analysis.Selection;
using ScenarioGrid.Engine.Statistics;
using ScenarioGrid.Reporting.Formatting;

namespace ScenarioGrid.Reporting.Summary;

/// <summary>Writes the sentences that explain a <see cref="Recommendation"/> and its alternatives.</summary>
/// <param name="parameters">The names of the parameters, in the order of a cell's settings.</param>
/// <param name="objectives">The objectives.</param>
/// <param name="formatSetting">Formats a value of the parameter with the given index.</param>
/// <param name="formatObjective">Formats a value of the objective with the given index.</param>
public sealed class RecommendationText(
    IReadOnlyList<string> parameters,
    IReadOnlyList<Objective> objectives,
    Func<int, double, string> formatSetting,
    Func<int, double, string> formatObjective)
{
    /// <summary>Returns "the limit", "both limits" or, for example, "all 3 limits".</summary>
    public static string DescribeAllLimits(int count) => count switch
    {
        1 => "the limit",
        2 => "both limits",
        _ => string.Create(CultureInfo.InvariantCulture, $"all {count} limits"),
    };

    /// <summary>Returns, for example, "2 of 6 stress cases, with 1 more undecided".</summary>
    public static string DescribePassedCases(EvaluatedCell cell)
    {
        var undecided = cell.StressCases.Count(result => result.IsInconclusive);
        return $"{cell.PassedCaseCount} of {Prose.Count(cell.StressCases.Count, "stress case")}"
            + (undecided > 0 ? $", with {undecided} more undecided" : "");
    }

    /// <summary>Returns the reasons for a recommendation, most important first.</summary>
    public IReadOnlyList<string> GetReasons(Recommendation choice)
    {
        List<string> reasons = [DescribeLimits(choice)];
        if (choice.Passes)
        {
            if (choice.Cell.StressCases.Count > 0)
            {
                reasons.Add(DescribeStressCases(choice));
            }

            reasons.Add(DescribeFrontier(choice));
            reasons.Add(choice.TieBreak is { } tieBreak ? DescribeTieBreak(tieBreak) : DescribeRule(choice));
        }

        if (IsAveraged(choice.Cell))
        {
            reasons.Add("Comparisons use means over the base case and the stress cases, unless stated otherwise.");
        }

        reasons.AddRange(choice.Steps.Select(step => DescribeStep(choice.Cell, step)));
        return reasons;
    }

    /// <summary>Returns a sentence on the changes that choosing an alternative would cause.</summary>
    public string Describe(RunnerUp alternative)
    {
        var cell = alternative.Cell;
        var settings = string.Join(
            ", ", parameters.Select((name, p) => $"{name} {formatSetting(p, cell.Settings[p])}"));
        return $"{Prose.Capitalise(cell.Title)} ({settings}) {DescribeConsequences(alternative)}";
    }

    /// <summary>Returns true if there are too few paths to bound the confidence interval of a change.</summary>
    internal static bool IsUntested(ObjectiveChange change) =>
        change.Change == Change.NotSignificant && double.IsPositiveInfinity(change.Difference.StandardError);

    private static bool IsAveraged(EvaluatedCell cell) => !ReferenceEquals(cell.Means, cell.Objectives);

    private static string DescribeLimits(Recommendation choice)
    {
        var cell = choice.Cell;
        if (cell.Limits.Length == 0)
        {
            return "No limits are set, so every cell is eligible.";
        }

        if (choice.Passing > 0)
        {
            return $"It passes {DescribeAllLimits(cell.Limits.Length)} at 95 % confidence, as {choice.Passing} of "
                + $"{Prose.Count(choice.CellCount, "cell")} {(choice.Passing == 1 ? "does" : "do")}.";
        }

        var limits = cell.Limits.Where(limit => limit.Verdict != Verdict.Pass).Select(DescribeViolation);
        var cases = cell.StressCases.Where(result => !result.IsAccepted)
            .Select(result => $"{(result.Fails ? "fails" : "may fail")} the stress case '{result.Name}'");
        return $"No cell passes every limit. This one comes closest: it {Prose.List(limits.Concat(cases))}.";
    }

    private static string DescribeViolation(LimitVerdict limit)
    {
        var size = double.IsFinite(limit.BoundViolation)
            ? $"the confidence bound misses it by {FormatPercent(limit.BoundViolation)}"
            : "too few paths for a confidence bound";
        return $"{(limit.Verdict == Verdict.Fail ? "fails" : "may fail")} '{limit.Text}' ({size})";
    }

    private static string DescribeStressCases(Recommendation choice)
    {
        var cell = choice.Cell;
        string[] failed = [.. cell.StressCases.Where(result => result.Fails).Select(result => $"'{result.Name}'")];
        var failures = failed.Length == 0 ? "" : $" It fails {Prose.List(failed)}.";
        var lessRobustCount = choice.Passing - choice.EquallyRobustCount;
        var comparison = lessRobustCount switch
        {
            0 => " Every passing cell passes the same number.",
            1 => " One other passing cell passes fewer.",
            _ => $" Another {lessRobustCount} passing cells pass fewer.",
        };
        return $"It passes {DescribePassedCases(cell)}.{comparison}{failures}";
    }

    private static string DescribeFrontier(Recommendation choice)
    {
        var noun = choice.Cell.Limits.Length > 0 ? "passing cell" : "cell";
        if (choice.EquallyRobustCount < choice.Passing)
        {
            noun = "equally robust cell";
        }

        var basis = choice.Cell.StressCases.Count > 0 ? "over all cases" : "allowing for sampling error";
        return $"{choice.FrontierSize} of {Prose.Count(choice.EquallyRobustCount, noun)} "
            + $"{(choice.FrontierSize == 1 ? "is" : "are")} on the Pareto frontier, {basis}.";
    }

    private static string DescribeTieBreak(TieBreak tieBreak)
    {
        var advantage = tieBreak.Criterion switch
        {
            TieBreakCriterion.MaterialGain => "is clearly better on some",
            TieBreakCriterion.Headroom => "has more headroom to its limits",
            TieBreakCriterion.FewerChanges => "changes fewer of the current settings",
            _ => "has more neighbours that pass",
        };
        return $"Cell {tieBreak.BestBalancedCell} balances the objectives best, but this one is nearly as good on "
            + $"every objective and {advantage}.";
    }

    private string DescribeRule(Recommendation choice) => choice switch
    {
        { FrontierSize: 1 } => "It is the only cell on that frontier.",
        { Rule: ChoiceRule.LowestNormalisedSum } =>
            "It has the lowest equally weighted sum of normalised objectives over all cases.",
        { Rule: ChoiceRule.Knee } =>
            "It is the knee of that frontier: beyond it, a small gain in one objective causes a large loss in another.",
        { DiscriminatingObjectives: [] } =>
            "These cells do not differ significantly. By the point estimates, this one is nearest to the ideal.",
        { DiscriminatingObjectives: [var only] } => $"It has the best {objectives[only].Label} among them."
            + (objectives.Count == 1 ? "" : " They do not differ significantly in the other objectives."),
        _ =>
            "That frontier has no knee. This cell is nearest to the ideal point, where every objective is at its best.",
    };

    private string DescribeStep(EvaluatedCell chosen, ParameterStep step)
    {
        var parameter = parameters.ToList().IndexOf(step.Parameter);
        var from = formatSetting(parameter, chosen.Settings[parameter]);
        var to = formatSetting(parameter, step.Neighbour.Settings[parameter]);
        var consequences = DescribeConsequences(new RunnerUp(step.Neighbour, chosen, step.Changes));
        return $"Changing {step.Parameter} from {from} to {to} {consequences}";
    }

    private string DescribeConsequences(RunnerUp alternative)
    {
        var limits = alternative.LostLimits
            .Select(limit => $"{(limit.Verdict == Verdict.Fail ? "fails" : "may fail")} '{limit.Text}'");
        var cases = alternative.LostStressCases.Select(result => $"fails the stress case '{result.Name}'");
        var failures = Prose.List(limits.Concat(cases));
        var hasSameCases = alternative.Cell.StressCases.Count == alternative.Chosen.StressCases.Count;
        var basis = IsAveraged(alternative.Chosen) && !hasSameCases ? " (base case only)" : "";
        var tested = DescribeChanges(alternative.Changes);
        var untested = Prose.List(alternative.Changes.Where(IsUntested).Select(change => change.Measure));
        var changes = (tested, untested) switch
        {
            (_, "") => $"{tested}{basis}.",
            ("", _) => $"may change {untested}, but there are too few paths to test this.",
            _ => $"{tested}{basis}. There are too few paths to test the change in {untested}.",
        };
        return failures.Length == 0 ? changes : $"{changes} It {failures}.";
    }

    /// <summary>Lists the gains, then the losses, then the tested objectives without a significant change.</summary>
    private string DescribeChanges(IReadOnlyList<ObjectiveChange> changes)
    {
        string ListChanges(Change kind) => Prose.List(
            changes.Index().Where(c => c.Item.Change == kind).Select(c => DescribeChange(c.Item, c.Index)));

        var gains = ListChanges(Change.Better);
        var losses = ListChanges(Change.Worse);
        var changed = gains.Length > 0 && losses.Length > 0 ? $"{gains} but {losses}" : gains + losses;
        var insignificant = changes.Where(c => c.Change == Change.NotSignificant && !IsUntested(c));
        var unchanged = Prose.List(insignificant.Select(c => c.Measure));
        return (changed, unchanged) switch
        {
            (_, "") => changed,
            ("", _) => $"makes no significant difference to {unchanged}",
            _ => $"{changed}, with no significant change in {unchanged}",
        };
    }

    private string DescribeChange(ObjectiveChange change, int objective)
    {
        var effect = $"{(change.To < change.From ? "lowers" : "raises")} {change.Measure}";
        var from = formatObjective(objective, change.From);
        var to = formatObjective(objective, change.To);
        return from == to ? $"slightly {effect} (about {to} in both)" : $"{effect} from {from} to {to}";
    }

    private static string FormatPercent(double share)
    {
        var percent = 100 * share;
        return percent.ToString(percent < 10 ? "G2" : "F0", CultureInfo.InvariantCulture) + " %";
    }
}
