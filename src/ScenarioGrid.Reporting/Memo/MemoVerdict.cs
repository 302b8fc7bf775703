using ScenarioGrid.Analysis.Assessment;
using ScenarioGrid.Analysis.Checks;
using ScenarioGrid.Analysis.Gating;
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

    /// <summary>The length up to which the title names the new values of several parameters.</summary>
    private const int MaxTitleLength = 88;

    private CellCounts Counts => context.Data.Assessment.Counts;

    private string AllLimits => Proposal?.Cell.WithoutInherited is null
        ? VerdictText.DescribeAllLimits(context.Limits.Count)
        : "the other limits";

    /// <summary>The base case, which the sentence before the verdict describes.</summary>
    private string Tested => Counts.Total == 1 ? "as stated" : "in the tested scenario";

    private Finding? HiddenLoss => HiddenLossText.FindReason(context.Data.Assessment);

    private ProposalText? Proposal { get; } = ProposalText.Create(context);

    private CapSweepText? CapSweep { get; } = CapSweepText.Create(context);

    /// <summary>Returns the action as a heading.</summary>
    public string GetTitle() => context.Status switch
    {
        RunStatus.Disputed => "Do not act on this run",
        RunStatus.Incomplete => "No recommendation yet",
        _ when Proposal is { } proposal => proposal.Title,
        RunStatus.Conditional => new ConditionalVerdict(context).GetTitle(),
        RunStatus.Undecided when TimeStepText.FindReason(context.Data.Assessment) is not null =>
            "Run again with a shorter time step",
        _ when (context.Status == RunStatus.NotTested || !context.RecommendsChange)
            && VerdictText.FindNeededHorizon(context.Data.Assessment) is { } horizon =>
            $"Run again with a horizon of {horizon}",
        RunStatus.Pass or RunStatus.Fail when CapSweep?.GetTitle() is { } title => title,
        _ when context.RecommendsChange && Counts.Total > 1 => DescribeChange(context.Proposed!),
        RunStatus.Undecided => "More evidence is needed",
        RunStatus.NotTested when context.Data.Reported!.Change?.Untested is [_, ..] => "A change is not tested",
        RunStatus.NotTested when HiddenLoss is { Code: not FindingCode.AttackNotTested } reason =>
            Prose.Capitalise(HiddenLossText.DescribeRemedy(reason)),
        RunStatus.NotTested => "An attack cannot work in this scenario",
        RunStatus.Fail when Counts.Total == 1 => "The scenario breaches a limit",
        RunStatus.Fail when context.Proposed is { } closest && context.Data.IsInconclusive(closest) =>
            "No configuration is shown to pass yet",
        RunStatus.Fail => "No tested configuration can be recommended",
        RunStatus.Pass when Counts.Total == 1 => "The scenario meets its limits",
        _ when Counts.Total > 1 && context.Data.Recommendation?.Action == RecommendedAction.Keep =>
            "No change required",
        RunStatus.Pass when context.Current is null => "The limits hold in every circumstance",
        _ => "No recommendation",
    };

    /// <summary>Returns sentences on the status, the figure that decides it, and the consequence.</summary>
    public IReadOnlyList<Note> GetSentences()
    {
        if (context.IsUnreliable || context.Cells.Count == 0)
        {
            return [.. DescribeUnreliableRun()];
        }

        if (Proposal is { } proposal)
        {
            return DescribeProposal(proposal);
        }

        if (context.Status == RunStatus.Conditional)
        {
            return new ConditionalVerdict(context).GetSentences();
        }

        var first = context.Cells[0];
        if (context.Status is RunStatus.Pass or RunStatus.Fail && CapSweep?.Describe() is { } range)
        {
            return [.. new[] { range, DescribeStatus(first), DescribeDecisiveFigure(first) }.OfType<string>()];
        }

        if (context is { Status: RunStatus.Fail, Proposed: { } proposed } && context.Data.HasCondition(proposed))
        {
            // The condition comes early, so that it fits into the headline.
            var failure = $"{Prose.Capitalise(context.Name(first))} fails.";
            return [.. new[] { failure, Describe(proposed), DescribeDecisiveFigure(first) }.OfType<string>()];
        }

        Note?[] sentences = context.Limits.Count == 0
            ? ["No limits are set, so nothing can fail.", DescribePrimaryObjective()]
            : [DescribeStatus(first), DescribeDecisiveFigure(first), DescribeConsequence()];
        var stated = context.Data.IsCandidate(first) ? new StatedFigures(context, first).DescribePass() : [];
        return [.. sentences.OfType<Note>(), .. stated];
    }

    private List<Note> DescribeProposal(ProposalText proposal)
    {
        var cell = proposal.Cell;
        var figures = new StatedFigures(context, cell);
        var caps = context.Status == RunStatus.NotTested || cell.WithoutInherited is not null
            ? null
            : CapSweep?.Describe();
        var reasons = cell.WithoutInherited is { } rest ? JudgeByOtherLimits(cell, rest) : Judge(cell);
        if (proposal.LeavesLimitsUnchanged && cell.WithoutInherited is null
            && context.Status is RunStatus.Fail or RunStatus.Conditional)
        {
            reasons = [reasons[0], "This risk is about the same under the current terms.", .. reasons[1..]];
        }

        if (context.Status == RunStatus.Fail && figures.DescribeBreach() is { } breach)
        {
            reasons = [breach, .. reasons.Where(reason => reason?.Text != breach)];
        }

        // The main effect of a passing proposal must fit into the headline, because no limit may cover it.
        var meetsAll = context.Status == RunStatus.Pass && cell is { IsRiskReduction: false, WithoutInherited: null };
        var leading = meetsAll ? 1 : 2;
        string[] stated = context.Status is RunStatus.Pass or RunStatus.Conditional ? [.. figures.DescribePass()] : [];
        Note?[] all = [.. reasons.Take(leading), .. stated, proposal.MainEffect, .. reasons.Skip(leading), caps];
        return [.. all.OfType<Note>()];
    }

    /// <summary>States the breach that a proposal inherits, and then its result for the other limits.</summary>
    private Note?[] JudgeByOtherLimits(EvaluatedCell proposal, EvaluatedCell rest)
    {
        var cases = proposal.StressCases.Select(result => result.Limits).Prepend(proposal.Limits);
        var breaches = cases.SelectMany(_ => proposal.InheritedLimits, (limits, i) => (Verdict: limits[i], i));
        var (verdict, position) = breaches.MinBy(breach => breach.Verdict.Margin);
        var limit = context.Limits[position];
        var amount = $"{limit.GetLabel(context.Campaign, verdict)}: {limit.FormatSampled(limit.GetValue(verdict))}";

        // If the other limits pass, the scenario's sentence states the breach, unless that has a sentence of its own.
        var isStated = context.Status == RunStatus.Pass && !context.HasOwnSentence(limit);
        var figure = isStated ? null : $"{amount} (limit {limit.LimitText}).";
        const string Inherited = "A limit is breached today, and the proposal adds little or nothing to that breach.";
        if (context.Status != RunStatus.Pass)
        {
            var reasons = Judge(rest);
            return [.. reasons.Take(2), Inherited, figure, DescribeSource(proposal, limit), .. reasons.Skip(2)];
        }

        var hasOthers = context.Limits.Count > proposal.InheritedLimits.Count;
        var others = hasOthers ? "The proposal meets the other limits." : null;
        var source = DescribeSource(proposal, limit);
        return isStated ? [Inherited, source, others] : [Inherited, figure, others, source];
    }

    /// <summary>Names the part of an inherited loss, such as a price factor, that accounts for most of it.</summary>
    private string DescribeSource(EvaluatedCell cell, Criterion limit)
    {
        double GetMean(int measure) => context.Data.GetEstimate(cell.Index, measure, "mean")?.Value ?? 0;
        var total = context.Campaign.Measures[limit.Measure].Name;
        var parts = context.Campaign.Measures.Index().Where(part => part.Item.Name == $"{total}.{part.Item.Port.Key}");
        var main = parts.Where(part => GetMean(part.Index) > GetMean(limit.Measure) / 2).ToList();
        return main is [var source]
            ? $"That breach comes mostly from {source.Item.Port.Key}, and needs a remedy of its own."
            : "That breach needs a remedy of its own.";
    }

    /// <summary>Returns the reasons for the status of a proposal, with the most important first.</summary>
    private Note?[] Judge(EvaluatedCell proposal)
    {
        var figure = DescribeDecisiveFigure(proposal);
        Note?[] untested = [.. ProposalText.DescribeUntested(context, proposal)];
        var remedy = proposal.HiddenLoss is { } hidden
            ? Note.FromAdvice($"{Prose.Capitalise(HiddenLossText.DescribeRemedy(hidden))}.")
            : null;
        var also = context.Data.HasBreach(proposal) ? "also " : "";
        var filled = context.Data.Axes.Any(context.Campaign.IsFilledCap) ? " when its caps are full" : "";
        var baseline = context.Current is { } current && context.Data.HasBreach(current)
            ? $"The current configuration {also}breaches a limit{filled}."
            : null;
        Note?[] reasons = proposal.IsRiskReduction && !context.Data.HoldsEveryCheck(proposal)
            ? [Proposal!.DescribeReduction(), figure]
            : [DescribeStatus(proposal), figure, remedy, baseline, .. untested.Take(1)];
        switch (context.Status)
        {
            case RunStatus.NotTested when untested.Length > 0:
                var breach = baseline is null ? "A limit is breached." : "A limit is breached, as it is today.";
                return context.Data.HasBreach(proposal) ? [.. untested, breach, figure] : untested;
            case RunStatus.Undecided:
                return [.. reasons, FindObstacle(proposal)];
            case RunStatus.Conditional when ConditionalVerdict.FindReason(context)!.Code == FindingCode.Draft:
                return [.. reasons.Take(2), Note.Join(new ConditionalVerdict(context).GetSentences())];
            case RunStatus.Conditional:
                var conditional = new ConditionalVerdict(context);
                return [$"{conditional.GetTitle()}.", .. conditional.GetSentences(), baseline];
            default:
                return reasons;
        }
    }

    private IEnumerable<string> DescribeUnreliableRun()
    {
        if (context is { Status: RunStatus.Incomplete, Data.Outcome.HasLostEvidence: true })
        {
            yield return $"{Prose.Capitalise(VerdictText.LostEvidence)}.";
            yield return "The figures below are provisional until 'scenariogrid resume' has computed it.";
            yield break;
        }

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
            var swept = Enumerable.Range(0, context.Data.Axes.Count).ToList();
            var adoption = $"Set {ListValues(proposed, swept)}";
            return swept.Count == 1 || adoption.Length <= MaxTitleLength
                ? adoption
                : "Adopt the recommended configuration";
        }

        var steps = context.Data.Recommendation!.NextStepSettings is null ? "" : ", in steps";
        var changed = MemoContext.GetDifferences(proposed, current).ToList();
        if (changed is not [var axis])
        {
            var title = $"Change {ListValues(proposed, changed)}{steps}";
            string[] titles = [title, $"Change {Prose.List(changed.Select(NameParameter))}{steps}"];
            return titles.FirstOrDefault(
                text => text.Length <= MaxTitleLength, $"Change {changed.Count} parameters{steps}");
        }

        var from = context.FormatSetting(axis, current.Settings[axis]);
        var to = context.FormatSetting(axis, proposed.Settings[axis]);
        return $"Change {NameParameter(axis)} from {from} to {to}{steps}";
    }

    private string ListValues(EvaluatedCell cell, List<int> axes) =>
        Prose.List(axes.Select(axis => $"{NameParameter(axis)} to {context.FormatSetting(axis, cell.Settings[axis])}"));

    private string NameParameter(int axis) => MemoContext.Shorten(context.NameParameter(axis));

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
        var subject = cell.Index == Proposal?.Cell.Index ? "The proposal" : Prose.Capitalise(context.Name(cell));
        var breached = cell.Limits.Count(limit => limit.Verdict == Verdict.Fail);
        var failedCases = cell.StressCases.Count(result => result.Fails);
        var failures = CountCases(failedCases, cell);
        var meets = $"{subject} meets {AllLimits}";
        return context.Data.GetVerdict(cell).Basis switch
        {
            CellReason.Condition => $"{subject} holds {ConditionText.Describe(context.Campaign, cell)}.",
            CellReason.Breach when breached == cell.Limits.Length => $"{subject} breaches {AllLimits} {Tested}.",
            CellReason.Breach when breached > 0 =>
                $"{subject} breaches {breached} of {cell.Limits.Length} limits {Tested}.",
            CellReason.Attack => $"An attack breaks {context.Name(cell)} {Tested}.",
            CellReason.StressCase when MeetsBaseCase(cell) => $"{meets} {Tested}, but fails {failures}.",
            CellReason.Breach or CellReason.StressCase => $"{subject} fails {failures}.",
            CellReason.NotConfirmed => $"{subject} passed in the sweep, but is not confirmed on fresh paths.",
            CellReason.TimeStep => $"{subject} has a result that a shorter time step does not confirm.",
            CellReason.Inconclusive when MeetsBaseCase(cell) && cell.StressCases.Any(result => result.IsInconclusive) =>
                $"{meets} {Tested}{DescribeSurvival(cell)}.",
            CellReason.Inconclusive => $"{subject} neither passes nor fails at 95 % confidence.",
            CellReason.HiddenLoss when cell.HiddenLoss is { } hidden =>
                $"{meets}, but {HiddenLossText.DescribeProblem(hidden)}.",
            CellReason.ChangeNotTested => ProposalText.DescribeUntested(context, cell).First().Text,
            CellReason.AttackBlocked => $"{meets}, but {ListAttacks(cell)} cannot take effect.",
            CellReason.Checked or CellReason.Draft or CellReason.NotChecked =>
                $"{meets} {Tested}{(cell.StressCases.Count == 0 ? "" : DescribeSurvival(cell))}.",
            var other => $"{subject}: {VerdictWords.FromReason(other).Text}.",
        };
    }

    private static bool MeetsBaseCase(EvaluatedCell cell) =>
        cell is { LacksTacticSearch: false, InfeasibleAttacks: [], Change: null or { Untested: [] } }
        && AttackConstraints.FindWorst(cell.AttackCases, stressCase: null) is null
        && cell.Limits.All(limit => limit.Verdict == Verdict.Pass);

    /// <summary>Describes stress cases of which none fails.</summary>
    private static string DescribeSurvival(EvaluatedCell cell)
    {
        var undecided = cell.StressCases.Count(result => result.IsInconclusive);
        return undecided > 0
            ? $", but is undecided in {CountCases(undecided, cell)}"
            : $" and in {CountCases(cell.StressCases.Count, cell)}";
    }

    /// <summary>Returns, for example, "2 of 6 stress cases" or "all 6 stress cases".</summary>
    private static string CountCases(int count, EvaluatedCell cell) => cell.StressCases.Count switch
    {
        1 => "the only stress case",
        2 when count == 2 => "both stress cases",
        var total when count == total => $"all {total} stress cases",
        var total => $"{count} of {total} stress cases",
    };

    private static string ListAttacks(EvaluatedCell cell) =>
        MemoContext.Shorten(Prose.List(cell.InfeasibleAttacks.Select(Prose.Quote)));

    /// <summary>States a hidden loss or a breach that has a sentence of its own. The first screen has all others.
    /// </summary>
    private string? DescribeDecisiveFigure(EvaluatedCell cell)
    {
        if (cell.HiddenLoss is { } hidden && HiddenLossText.DescribeFigure(context.Campaign, hidden) is { } figure)
        {
            return figure;
        }

        var breachesOnlyFigures = cell.Limits.All(limit => limit.IsExact || limit.Verdict != Verdict.Fail);
        return breachesOnlyFigures ? new StatedFigures(context, cell).DescribeBreach() : null;
    }

    private Note? DescribeConsequence()
    {
        if (context.Cells is [_, var proposed])
        {
            return context.Data.IsInconclusive(proposed) && FindObstacle(proposed) is null
                ? $"{Prose.Capitalise(context.Name(proposed))} is undecided at 95 % confidence and needs more paths."
                : Describe(proposed);
        }

        if (context.Data.IsInconclusive(context.Cells[0]) || context.Cells[0].HiddenLoss is not null)
        {
            var showsNoLoss = context.Cells[0].Limits.Any(limit => limit is { Verdict: Verdict.Undecided, Margin: 1 });
            return FindObstacle(context.Cells[0]) ?? (showsNoLoss ? "The paths cannot rule out a rare loss." : null);
        }

        var open = Counts.Undecided switch
        {
            0 => "",
            1 => "; 1 is undecided",
            var count => $"; {count} are undecided",
        };
        var passing = VerdictText.DescribeCounts(Counts, "configurations");
        return Counts.Total == 1 ? null : $"{passing}{open}.";
    }

    /// <summary>Returns the reason why more paths cannot decide a configuration, or null if they can.</summary>
    private Note? FindObstacle(EvaluatedCell cell) => cell switch
    {
        _ when cell.Limits.Any(limit => !limit.HasData) => "The measured event did not occur on any path.",
        _ when context.Data.GetVerdict(cell).Basis == CellReason.NotConfirmed =>
            "One of many alternatives can pass by chance.",
        _ when cell.Limits.Zip(context.Campaign.Limits).Any(
            limit => limit.First.Verdict == Verdict.Undecided && limit.Second.CoversEveryPath()) =>
            new Note("No number of paths can confirm a maximum or a minimum.", "Limit a percentile instead."),
        { LacksTacticSearch: true } => "The search of attackers' tactics reached its limit of rounds.",
        _ when cell.AttackCases.Any(attack => attack.Error is not null) => "An attack could not be simulated.",
        _ => null,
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
