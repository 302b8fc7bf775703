using ScenarioGrid.Analysis.Assessment;
using ScenarioGrid.Analysis.Pareto;
using ScenarioGrid.Analysis.Selection;
using ScenarioGrid.Engine.Campaigns;
using ScenarioGrid.Engine.Statistics;
using ScenarioGrid.Reporting.Formatting;
using ScenarioGrid.Reporting.Summary;

namespace ScenarioGrid.Reporting.Memo;

/// <summary>The title of a memo and the sentences below it.</summary>
internal sealed class MemoVerdict(MemoContext context)
{
    private const int MaxErrorWords = 20;

    private CellCounts Counts => context.Data.Assessment.Counts;

    private string AllLimits => VerdictText.DescribeAllLimits(context.Limits.Count);

    /// <summary>Returns the action as a heading.</summary>
    public string GetTitle() => context.Status switch
    {
        RunStatus.Disputed => "Do not act on this run",
        RunStatus.Incomplete => "No recommendation yet",
        RunStatus.Undecided when TimeStepText.FindReason(context.Data.Assessment) is not null =>
            "Run again with a shorter time step",
        _ when context.RecommendsChange && Counts.Total > 1 => DescribeChange(context.Proposed!),
        RunStatus.Undecided => "More evidence is needed",
        RunStatus.NotTested => "An attack cannot work in this scenario",
        RunStatus.Fail when Counts.Total == 1 => "The scenario breaches a limit",
        RunStatus.Fail => "No tested configuration can be recommended",
        RunStatus.Pass when context.Cells is [var only] && Counts.Total == 1 =>
            "The scenario meets its limits" + (only.StressCases.Any(c => c.Fails) ? " in the base case" : ""),
        _ when context.Data.Recommendation?.Reason == DecisionReason.NoBetterSurvivor =>
            "No tested change prevents the failures under stress",
        _ when Counts.Total > 1 && context.Data.Recommendation?.Action == RecommendedAction.Keep =>
            "No change required",
        _ => "No recommendation",
    };

    /// <summary>Returns at most three sentences: the status, the figure that decides it, and the consequence.</summary>
    public IReadOnlyList<string> GetSentences()
    {
        if (context.IsUnreliable || context.Cells.Count == 0)
        {
            return [.. DescribeUnreliableRun()];
        }

        var first = context.Cells[0];
        string?[] sentences = context.Limits.Count == 0
            ? ["No limits are set, so nothing can fail.", DescribePrimaryObjective()]
            : [DescribeStatus(first), DescribeDecisiveFigure(first), DescribeConsequence()];
        return [.. sentences.OfType<string>()];
    }

    private IEnumerable<string> DescribeUnreliableRun()
    {
        var reason = context.Status == RunStatus.Disputed
            ? VerdictText.DescribeDispute(Counts.Disputed)
            : VerdictText.DescribeIncomplete(Counts);
        yield return $"{Prose.Capitalise(reason)}.";
        if (context.Data.Frontier.Failed is [var failed, ..])
        {
            yield return $"First error: {MemoContext.Shorten(failed.Error!.TrimEnd('.'), MaxErrorWords)}.";
        }

        if (context.Cells.Count > 0)
        {
            yield return "The figures below are provisional.";
        }
    }

    private string DescribeChange(EvaluatedCell proposed)
    {
        if (context.Campaign.Sweep.GetPresetLabel(proposed.Index) is { } preset)
        {
            return $"Adopt {MemoContext.Shorten(preset)}";
        }

        if (context.Current is not { } current)
        {
            return context.Data.Axes.Count == 1
                ? $"Set {NameParameter(0)} to {context.FormatSetting(0, proposed.Settings[0])}"
                : "Adopt the recommended configuration";
        }

        var steps = context.Data.Recommendation!.NextStepSettings is null ? "" : ", in steps";
        var changed = MemoContext.GetDifferences(proposed, current).ToList();
        if (changed is not [var axis])
        {
            return $"Change {changed.Count} parameters{steps}";
        }

        var from = context.FormatSetting(axis, current.Settings[axis]);
        var to = context.FormatSetting(axis, proposed.Settings[axis]);
        return $"Change {NameParameter(axis)} from {from} to {to}{steps}";
    }

    /// <summary>Returns the label of a parameter for use within a sentence. Acronyms keep their capitals.</summary>
    private string NameParameter(int axis)
    {
        var label = MemoContext.Shorten(context.GetLabel(axis));
        var isOrdinaryWord = label.Split(' ')[0] is [_, .. var rest] && !rest.Any(char.IsUpper);
        return isOrdinaryWord ? char.ToLowerInvariant(label[0]) + label[1..] : label;
    }

    private string DescribeStatus(EvaluatedCell cell)
    {
        if (TimeStepText.FindReason(context.Data.Assessment) is { } reason && context.Status == RunStatus.Undecided)
        {
            return $"{Prose.Capitalise(reason)}.";
        }

        return Describe(cell);
    }

    /// <summary>States the verdict of a configuration and the kind of case that decides it.</summary>
    private string Describe(EvaluatedCell cell)
    {
        var subject = Prose.Capitalise(context.Name(cell));
        var breached = cell.Limits.Count(limit => limit.Verdict == Verdict.Fail);
        var failedCases = cell.StressCases.Count(result => result.Fails);
        var cases = Prose.Count(cell.StressCases.Count, "stress case");
        return cell switch
        {
            _ when breached == cell.Limits.Length => $"{subject} breaches {AllLimits} in the base case.",
            _ when breached > 0 => $"{subject} breaches {breached} of {cell.Limits.Length} limits in the base case.",
            { AttackVerdict: Verdict.Fail } => $"An attack breaks {context.Name(cell)} in the base case.",
            { FailsRequiredCases: true } => $"{subject} fails {failedCases} of {cases}.",
            { Passes: false } => $"{subject} neither passes nor fails at 95 % confidence.",
            { IsTested: false } => $"{subject} meets {AllLimits}, but {ListAttacks(cell)} cannot take effect.",
            _ when failedCases > 0 =>
                $"{subject} meets {AllLimits} in the base case, but fails {failedCases} of {cases}.",
            { StressCases.Count: 0 } => $"{subject} meets {AllLimits} in the base case.",
            _ => $"{subject} meets {AllLimits} and passes {ConfigurationText.DescribePassedCases(cell)}.",
        };
    }

    private static string ListAttacks(EvaluatedCell cell) => MemoContext.Shorten(Prose.List(cell.InfeasibleAttacks));

    /// <summary>States the worst breach or, if there is none, the limit with the least headroom.</summary>
    private string DescribeDecisiveFigure(EvaluatedCell cell)
    {
        var failsBaseCase = cell.Limits.Any(limit => limit.Verdict == Verdict.Fail);
        if (!failsBaseCase && AttackConstraints.FindWorst(cell.AttackCases, null) is { Criteria.Length: > 0 } attack
            && (attack.Verdict == Verdict.Fail || !cell.FailsRequiredCases))
        {
            var limits = StressCaseVerdict.Evaluate(context.Campaign, attack.Criteria);
            return $"{context.DescribeTightestLimit(limits)} under attack by {attack.Attack}.";
        }

        var passesBaseCase = cell.Limits.All(limit => limit.Verdict == Verdict.Pass);
        var worst = cell.StressCases
            .Where(result => result.Fails || (!result.IsAccepted && passesBaseCase && !cell.Passes))
            .MinBy(result => (!result.Fails, result.Kind == StressCaseKind.Combined, result.Limits.Min(l => l.Margin)));
        return worst is null || failsBaseCase
            ? $"{context.DescribeTightestLimit(cell.Limits)}."
            : $"{context.DescribeTightestLimit(worst.Limits)} in {MemoContext.NameCase(worst.Name)}.";
    }

    private string? DescribeConsequence()
    {
        if (context.Cells is [_, var proposed])
        {
            return Describe(proposed);
        }

        if (context.Cells[0].Verdict == Verdict.Undecided)
        {
            return DescribeRemedy(context.Cells[0]);
        }

        var verb = Counts.Passing == 1 ? "passes" : "pass";
        var scope = context.Campaign.StressCases is { IsUserDefined: false, All.Count: > 0 } ? " the base case" : "";
        return Counts.Total == 1 ? null : $"{Counts.Passing} of {Counts.Total} configurations {verb}{scope}.";
    }

    private static string DescribeRemedy(EvaluatedCell cell) => cell switch
    {
        _ when cell.Limits.Any(limit => !limit.HasData) => "The measured event did not occur on any path.",
        { LacksTacticSearch: true } => "The search of attackers' tactics reached its limit of rounds.",
        _ when cell.AttackCases.Any(attack => attack.Error is not null) => "An attack could not be simulated.",
        _ => "Run the campaign with more paths.",
    };

    private string? DescribePrimaryObjective()
    {
        if (context.Primary is not { } primary)
        {
            return null;
        }

        var values = context.Cells.Select(
            cell => $"{primary.Format(context.GetEstimate(cell, primary).Value)} in {context.Name(cell)}");
        return $"{primary.Label}: {Prose.List(values)}.";
    }
}
