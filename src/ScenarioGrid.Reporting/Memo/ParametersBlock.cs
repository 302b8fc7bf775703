using ScenarioGrid.Analysis.Pareto;
using ScenarioGrid.Analysis.Selection;
using ScenarioGrid.Engine.Campaigns;
using ScenarioGrid.Engine.Statistics;
using ScenarioGrid.Reporting.Formatting;

namespace ScenarioGrid.Reporting.Memo;

/// <summary>The current and the recommended value of each parameter, and the cost of changing.</summary>
internal static class ParametersBlock
{
    public static MemoBlock Create(MemoContext context)
    {
        if (context.Cells.Count == 0)
        {
            return MemoBlock.Empty;
        }

        if (ProposedChange.Find(context) is { } change)
        {
            return CreateSpecification(context, change);
        }

        var first = context.Cells[0];
        var last = context.Cells[^1];
        var changed = MemoContext.GetDifferences(first, last).ToHashSet();
        var axes = context.Data.Axes.Index()
            .Where(axis => axis.Item.IsSwept || changed.Contains(axis.Index) || IsSet(context, axis.Index))
            .Select(axis => axis.Index)
            .OrderByDescending(changed.Contains);
        var table = new TableBuilder<int>(axes);
        table.AddText("Parameter", context.GetLabel);
        table.AddFigures(context.GetRole(first), axis => context.FormatSetting(axis, first.Settings[axis]));

        var unchanged = context.RecommendsChange || IsKept(context) ? "keep" : "same";
        string FormatTarget(int axis, double[] settings) =>
            settings[axis] == first.Settings[axis] ? unchanged : context.FormatSetting(axis, settings[axis]);

        var recommendation = context.RecommendsChange ? context.Data.Recommendation : null;
        if (recommendation?.NextStepSettings is { } nextStep)
        {
            table.AddFigures("Next step", axis => FormatTarget(axis, nextStep));
        }

        if (context.Cells.Count > 1 || IsKept(context))
        {
            var role = context.Cells.Count > 1 ? context.GetRole(last) : "Recommended";
            table.AddFigures(role, axis => FormatTarget(axis, last.Settings));
        }

        var changes = recommendation is { IsProposal: false } ? recommendation.Changes : [];
        table.AddText("If reverted", axis => DescribeReversion(context, changes, axis), isOptional: true);
        return new MemoBlock("parameters", "Parameters", table.Build(), [.. GetNotes(context, recommendation)]);
    }

    /// <summary>Lists the terms that a proposal changes.</summary>
    private static MemoBlock CreateSpecification(MemoContext context, ProposedChange change)
    {
        var recommendation = context.RecommendsChange ? context.Data.Recommendation : null;
        var nextStep = recommendation?.Cell.Index == change.Proposal.Index ? recommendation.NextStepSettings : null;
        SpecificationRow CreateRow(int axis)
        {
            string Format(double[]? settings) => settings is null ? "" : context.FormatSetting(axis, settings[axis]);
            return new(context.GetLabel(axis), Format(change.Current.Settings), Format(change.Proposal.Settings))
            {
                NextStep = Format(nextStep),
            };
        }

        var rows = MemoContext.GetDifferences(change.Current, change.Proposal).Select(CreateRow)
            .Concat(change.Assets.SelectMany(asset => asset.GetListedTerms()));
        MemoNote[] steps = nextStep is null ? [] : [DescribeSteps(context, recommendation!)];
        var values = MemoContext.GetDifferences(change.Current, change.Proposal)
            .Where(axis => context.Data.Axes[axis].Unit == Axis.MultipleUnit)
            .Select(axis => DescribeMembers(context, axis, change.Proposal.Settings[axis]));
        return new MemoBlock("parameters", "Specification", SpecificationRow.Tabulate(rows), [.. steps, .. values]);
    }

    /// <summary>States the values of a group's members, because a protocol cannot set a multiple.</summary>
    private static MemoNote DescribeMembers(MemoContext context, int axis, double multiple)
    {
        var groups = context.Data.Axes[axis].Members.GroupBy(m => m.Factor).OrderBy(same => same.Count()).ToList();
        string Describe(IGrouping<double, Axis> same)
        {
            var owners = same == groups[^1] && same.Count() > 2
                ? $"each of {same.Count()} members"
                : Prose.List(same.Select(member => member.Owner));
            string Format(double value) => BookFigures.FormatTerm(value, same.First().Unit);
            return $"From {Format(same.Key)} to {Format(multiple * same.Key)} in {owners}.";
        }

        return new MemoNote("Values", $"{context.GetLabel(axis)}. {string.Join(' ', groups.Select(Describe))}");
    }

    private static MemoNote DescribeSteps(MemoContext context, Recommendation recommendation)
    {
        var steps = $"The change takes {Prose.Count(recommendation.StepCount, "step")}.";
        return new MemoNote("Next step", $"{steps} {DescribeNextStep(context, recommendation.NextStep)}");
    }

    private static bool IsKept(MemoContext context) =>
        context.Current is not null
        && context.Status is RunStatus.Pass or RunStatus.Conditional or RunStatus.NoLimits
        && context.Data.Recommendation?.Action == RecommendedAction.Keep;

    /// <summary>Returns true if a configuration of the memo departs from the scenario's value of a parameter.</summary>
    private static bool IsSet(MemoContext context, int axis) =>
        context.Cells.Any(cell => cell.Settings[axis] != context.Data.Axes[axis].Value(0));

    /// <summary>Describes the effect of returning one parameter of the recommendation to its current value.</summary>
    private static string DescribeReversion(MemoContext context, IReadOnlyList<ParameterChange> changes, int axis)
    {
        if (changes.Count < 2 || changes.FirstOrDefault(change => change.Axis == axis) is not { } change)
        {
            return "";
        }

        return change switch
        {
            { Reverted: null } => "not tested",
            _ when !context.Data.IsCandidate(change.Reverted) || change.Reason == ChangeReason.Assumptions =>
                context.FormatVerdict(change.Reverted).Text,
            { Reason: ChangeReason.Undecided } => "undecided",
            _ when context.Primary is { } primary =>
                $"{primary.Label}: {primary.Format(context.GetEstimate(change.Reverted, primary).Value)}",
            _ => context.FormatVerdict(change.Reverted).Text,
        };
    }

    private static IEnumerable<MemoNote> GetNotes(MemoContext context, Recommendation? recommendation)
    {
        var allFail = context.Data.Cells.All(context.Data.HasBreach);
        if (allFail && context is { Status: RunStatus.Fail, Data.Recommendation: not null, Data.Cells.Count: > 1 })
        {
            yield return new MemoNote("Next", AdviseOnSweep(context));
        }

        if (recommendation is null)
        {
            yield break;
        }

        if (context.FormatChangeCost(recommendation.Cell) is { } cost)
        {
            var change = recommendation.NextStepSettings is null ? "The change" : "In one step, the change";
            var basis = HasSyntheticPositions(context, recommendation.Cell) ? " The positions are synthetic." : "";

            // A change that liquidates nothing, such as a larger fund, can still have other costs.
            yield return context.HasChangeCost(recommendation.Cell)
                ? new MemoNote("Cost of change", $"{change} makes {cost} of positions liquidatable at once.{basis}")
                : new MemoNote("Liquidations", $"{change} makes no position liquidatable.{basis}");
        }

        if (recommendation.NextStepSettings is not null)
        {
            yield return DescribeSteps(context, recommendation);
        }
    }

    /// <summary>Returns advice for a sweep in which every configuration fails.</summary>
    private static string AdviseOnSweep(MemoContext context)
    {
        static bool Breaches(EvaluatedCell cell, Criterion limit) => cell.StressCases.Select(result => result.Limits)
            .Append(cell.Limits).Any(limits => limits.Length > 0 && limits[limit.Position].Verdict == Verdict.Fail);
        var cells = context.Data.Cells;
        var breached = context.Limits.Where(limit => cells.Any(cell => Breaches(cell, limit))).ToList();
        if (breached.Count < 2 || breached.Exists(limit => cells.All(cell => Breaches(cell, limit))))
        {
            return "Widen the sweep, or add other parameters to it.";
        }

        var counts = breached.Take(ImpactBlock.MaxLimits)
            .Select(limit => $"{limit.Label}: breached by {cells.Count(c => Breaches(c, limit))}.");
        return $"The configurations breach different limits. {string.Join(' ', counts)} "
            + "Try values between them, or add other parameters to the sweep.";
    }

    /// <summary>Returns true if no protocol for which a change has a cost reads its accounts from a file.</summary>
    private static bool HasSyntheticPositions(MemoContext context, EvaluatedCell cell)
    {
        var costs = context.Data.Outcome.Evidence.ChangeCosts.Where(cost => cost.Cell == cell.Index);
        var names = costs.Select(cost => cost.Instance).ToHashSet();
        return context.Campaign.Instances.Where(i => names.Contains(i.Name)).All(i => i.Inputs.Count == 0);
    }

    private static string DescribeNextStep(MemoContext context, EvaluatedCell? step)
    {
        if (step is null)
        {
            return "The first was not simulated.";
        }

        var verdict = context.FormatVerdict(step) switch
        {
            { Text: "" } => "",
            { Verdict: Verdict.Fail } => "A limit is still breached after the first.",
            var value => $"Verdict after the first: {value.Text}.",
        };
        var cost = context.FormatChangeCost(step) is { } amount ? $" That step makes {amount} liquidatable." : "";
        return (verdict + cost).Trim();
    }
}
