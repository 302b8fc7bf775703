using ScenarioGrid.Analysis.Checks;
using ScenarioGrid.Analysis.Pareto;
using ScenarioGrid.Analysis.Selection;
using ScenarioGrid.Engine.Loading;
using ScenarioGrid.Engine.Statistics;
using ScenarioGrid.Kernel.Components;
using ScenarioGrid.Kernel.Units;
using ScenarioGrid.Reporting.Formatting;
using ScenarioGrid.Reporting.Summary;

namespace ScenarioGrid.Reporting.Memo;

/// <summary>The ranking of all caveats of a run by their effect on the answer.</summary>
internal static class MemoCaveats
{
    /// <summary>The share of the horizon by which downtime must rise to deserve a caveat (assumed).</summary>
    private const double MaterialDowntimeShare = 0.01;

    /// <summary>Returns all caveats, with the largest effect first.</summary>
    /// <param name="context">The memo's context.</param>
    /// <param name="notes">The notes of the blocks, of which those with a rank are caveats.</param>
    public static List<(CaveatRank Rank, Note Note)> Rank(MemoContext context, IEnumerable<MemoNote> notes)
    {
        var campaign = context.Campaign;
        var assessment = context.Data.Assessment;
        var hasPass = ProposalSummary.AppendToCells(context).Any(context.Data.IsCandidate);
        List<(CaveatRank Rank, Note Note)> caveats = [];
        void Add(CaveatRank rank, params IEnumerable<Note> added) => caveats.AddRange(
            added.Select(note => (rank == CaveatRank.Unchecked && !hasPass ? CaveatRank.Scope : rank, note)));

        foreach (var findings in assessment.Findings.GroupBy(finding => GetRank(context, finding)))
        {
            Add(findings.Key, FindingText.GetNotes(context.Data, findings));
        }

        var proposed = context.Proposed is { } other ? context.Name(other) : null;
        var timeStepRank = TimeStepText.FindReason(assessment) is null ? CaveatRank.Contradiction : CaveatRank.Status;
        var attacks = new AttackSummary(context);
        var change = ProposedChange.Find(context);
        var pegs = PegText.Describe(campaign).ToLookup(peg => change?.Concerns(peg.Factor) ?? true, peg => peg.Text);
        IEnumerable<string> DescribeOracles(bool areRelevant) =>
            DataNotes.DescribeFixedOracles(campaign, name => (change?.ConcernsOracle(name) ?? true) == areRelevant);

        Add(CaveatRank.Contradiction, [.. DescribeWorstCircumstance(context), .. attacks.DescribeBreachAtLoss()]);
        Add(CaveatRank.Contradiction, [.. DataNotes.GetWarnings(campaign, GroupAxes.UnscaledCode)]);
        Add(timeStepRank, TimeStepText.GetWarnings(campaign, assessment, proposed));
        Add(CaveatRank.Unchecked, [.. attacks.DescribeMissingSearch()]);
        Add(CaveatRank.Unchecked, TimeStepText.GetUnresolved(campaign, assessment));
        Add(CaveatRank.Input, [.. DescribeOracles(areRelevant: true), .. pegs[true].Take(1)]);
        Add(CaveatRank.Input, [.. DataNotes.DescribeStatedDepth(campaign), .. DataNotes.GetWarnings(campaign)]);
        Add(CaveatRank.Choice, [.. DescribeAddedDowntime(context), .. DescribeUndecidedOption(context)]);
        Add(CaveatRank.Choice, [.. DescribeSkippedOptions(context)]);
        Add(CaveatRank.Scope, [.. pegs[true].Skip(1)]);
        Add(CaveatRank.Background, [.. DescribeOracles(areRelevant: false), .. pegs[false]]);
        foreach (var note in notes.Where(note => note.Rank is not null))
        {
            Add(note.Rank!.Value, new Note($"{note.Label}: {note.Text}"));
        }

        return [.. caveats.OrderBy(caveat => caveat.Rank).DistinctBy(caveat => caveat.Note)];
    }

    private static CaveatRank GetRank(MemoContext context, Finding finding) => finding switch
    {
        _ when finding == ConditionalVerdict.FindReason(context) => CaveatRank.Background,
        { Severity: FindingSeverity.Error } or { Code: FindingCode.Draft } => CaveatRank.Status,
        _ when context.GetFindings(FindingCode.AttackNotTested).FirstOrDefault(a => a.Subject == finding.Subject)
            is { } attack => attack.Parent is null ? CaveatRank.Status : CaveatRank.Background,
        { Severity: FindingSeverity.Info } => CaveatRank.Background,
        { Code: FindingCode.ProposalOmitted or FindingCode.TacticRoundsExhausted }
            => CaveatRank.Status,
        { Code: FindingCode.PeakExceedsLimit or FindingCode.TimeStepChangesTactic } => CaveatRank.Contradiction,
        { Code: FindingCode.RouteNotStaged or FindingCode.RouteProfitable } => CaveatRank.Contradiction,
        { Code: FindingCode.ConfigurationNotEvaluated or FindingCode.ObjectiveNotSupported } => CaveatRank.Choice,
        { Code: FindingCode.CoarseSweep or FindingCode.NarrowSweep } => CaveatRank.Scope,
        _ => CaveatRank.Unchecked,
    };

    /// <summary>Describes the largest downtime that a change at least doubles, unless the tables show it.</summary>
    private static IEnumerable<string> DescribeAddedDowntime(MemoContext context)
    {
        if (context is not { RecommendsChange: true, Current: { } current, Proposed: { } proposed })
        {
            return [];
        }

        var campaign = context.Campaign;
        var shown = campaign.CriterionStatistics().Select(criterion => criterion.Measure).ToHashSet();
        Estimate GetMean(EvaluatedCell cell, int measure) =>
            context.Data.GetEstimate(cell.Index, measure, "mean") ?? Estimate.NoData;
        var rises = campaign.Measures.Index()
            .Where(m => !m.Item.IsSum && m.Item.Port.Name == WellKnownNames.Ports.Downtime && !shown.Contains(m.Index))
            .Select(m => (m.Item, Before: GetMean(current, m.Index), After: GetMean(proposed, m.Index)));

        // A rare outage has no interval, which must not hide that the change makes it common.
        static double Shift(Estimate mean, int sign) =>
            mean.Value + sign * BatchResiduals.CriticalValue * mean.StandardError;
        var material = rises.Where(rise => Shift(rise.After, -1) > 2 * Shift(rise.Before, 1)
            && rise.After.Value - rise.Before.Value > MaterialDowntimeShare * campaign.Grid.Horizon);
        return material.OrderByDescending(rise => rise.After.Value).Take(1).Select(rise =>
            $"The change raises the mean of {rise.Item.Name} from {Figures.Format(rise.Before.Value, Second.Info)} "
            + $"to {Figures.Format(rise.After.Value, Second.Info)} in the tested scenario. No limit covers it.");
    }

    /// <summary>Returns an undecided configuration that would be clearly better than the recommended one.</summary>
    public static ConfigurationOption? FindBetterUndecidedOption(MemoContext context)
    {
        var options = context.RecommendsChange ? context.Data.Recommendation!.Options : [];
        var option = options.FirstOrDefault(o => o is { Kind: OptionKind.Undecided, Gain.Low: > 0 });
        return option?.Cell.Index == context.Current?.Index ? null : option;
    }

    private static IEnumerable<string> DescribeUndecidedOption(MemoContext context)
    {
        if (FindBetterUndecidedOption(context) is { Gain: { } gain })
        {
            yield return $"An option with a gain of {Figures.FormatChange(gain.Value, context.Primary!.Unit)} is "
                + "undecided, and would be recommended if it passed. More paths may decide it.";
        }
    }

    private static IEnumerable<Note> DescribeSkippedOptions(MemoContext context)
    {
        if (context.RecommendsChange && context.Data.Frontier.FindSkippedImprovements() is [_, ..] skipped)
        {
            var safest = context.DescribeDifferences(skipped.MaxBy(cell => cell.Margin)!, context.Data.Reported!);
            var settings = MemoContext.Shorten(safest, maxWords: 14);
            yield return new Note(
                $"An option with a better objective was not fully checked: {settings}.",
                "Narrow the sweep to check it.");
        }
    }

    /// <summary>Describes the worst failure of a sweep that asks for no decision and reports its best result.</summary>
    private static IEnumerable<string> DescribeWorstCircumstance(MemoContext context)
    {
        var failed = context.Data.Cells.Where(cell => cell.Limits.Any(limit => limit.Verdict == Verdict.Fail));
        if (context is { Data.Recommendation: null, Current: not null, Cells: [var shown, ..] }
            && context.Data.IsCandidate(shown)
            && failed.MinBy(cell => cell.Limits.Min(limit => limit.Margin)) is { } worst)
        {
            var settings = MemoContext.Shorten(context.DescribeDifferences(worst, shown), maxWords: 16);
            yield return $"The worst configuration fails: {settings}. {context.DescribeTightestLimit(worst.Limits)}.";
        }
    }
}
