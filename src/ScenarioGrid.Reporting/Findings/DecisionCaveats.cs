using ScenarioGrid.Analysis.Assessment;
using ScenarioGrid.Analysis.Checks;
using ScenarioGrid.Analysis.Pareto;
using ScenarioGrid.Analysis.Selection;
using ScenarioGrid.Engine.Campaigns;
using ScenarioGrid.Engine.Plugins;
using ScenarioGrid.Engine.Statistics;
using ScenarioGrid.Reporting.Formatting;
using ScenarioGrid.Reporting.Summary;
using ScenarioGrid.Reporting.Tables;
using static ScenarioGrid.Reporting.Summary.FindingTopic;
using static ScenarioGrid.Reporting.Summary.LabelledFinding;

namespace ScenarioGrid.Reporting.Findings;

/// <summary>The remarks on how the reported configuration was chosen, and on the marks in its table.</summary>
internal sealed class DecisionCaveats(
    ReportData data, RunSummary summary, EvaluatedCell cell, ConfigurationSummary reported)
{
    public IEnumerable<LabelledFinding> List() => data.Assessment.IsUnreliable
        ? []
        : [.. ExplainStatus(), .. ExplainLimits(), .. ForecastPaths(), .. ListAlternatives()];

    private IEnumerable<LabelledFinding> ExplainStatus()
    {
        if (summary is { Reported.Role: CellRole.Closest, Limits.Count: > 1 } && reported.Status == RunStatus.Fail)
        {
            const string Detail = "The scenario counts before the stress cases.";
            yield return Caveat(
                FindingCode.Closest, Open, "Closest means the smallest breaches, not the fewest", Detail);
        }

        if (data.Recommendation?.PrimaryObjective is { } primary && summary.Counts.Total > 1
            && !double.IsFinite(reported.Objectives[primary].Value))
        {
            var goal = summary.Objectives[primary];
            var text = $"{goal.Label} has no finite value, so it did not guide the choice";
            const string Advice = "Remove the term that never ends, or measure it in a case in which it does.";
            yield return Caveat(FindingCode.GoalNotFinite, Open, text, advice: Advice).About(goal.Name, cell.Index);
        }

        foreach (var note in TimeStepText.GetWarnings(data.Campaign, data.Assessment))
        {
            var topic = TimeStepText.FindReason(data.Assessment) is null ? Warning : Background;
            yield return Caveat(FindingCode.TimeStepDiffers, topic, DescribeShorterTick(), note.Text, note.Advice);
        }
    }

    private string DescribeShorterTick()
    {
        var means = (data.Assessment.TimeStep?.Cases ?? []).SelectMany(result => result.Means);
        if (means.FirstOrDefault(mean => mean.IsMaterial) is not { } moved)
        {
            return "A result may depend on the time step";
        }

        var metric = Metric.Create(data.Campaign, data.Campaign.IndexOfMeasure(moved.Measure), "mean");
        var (coarse, fine) = Figures.FormatPair(moved.Coarse, moved.Fine, metric.UnitInfo);
        return Figures.Compact($"A shorter tick moves mean {metric.ShortLabel} from {coarse} to {fine}");
    }

    private IEnumerable<LabelledFinding> ExplainLimits()
    {
        foreach (var index in summary.TightestFirst)
        {
            var limit = summary.Limits[index];
            if (Explain(limit, data.Campaign.Limits[index], reported.Limits[index]) is { } finding)
            {
                yield return finding.About(limit.Expression, cell.Index).With("value", reported.Limits[index].Value);
            }
        }

        // The limit that binds is the nearest that holds, or the farthest that is breached.
        int GetSign(int index) => reported.Limits[index].Mark == Verdict.Fail ? -1 : 1;
        double GetRoom(int index) => summary.Limits[index].ReachedAt is var (axis, value)
            ? Math.Abs(value - cell.Settings[axis]) * GetSign(index)
            : 0;
        foreach (var limit in summary.TightestFirst.OrderBy(GetRoom).Select(index => summary.Limits[index]))
        {
            if (limit.ReachedAt is (var axis, var value) boundary)
            {
                var parameter = summary.Parameters[axis];
                var place = $"{SettingLabels.ToLowerCase(parameter.Label)} {boundary.Describe(parameter)}";
                yield return Caveat(FindingCode.LimitReached, LimitReached, $"{limit.Label}, with {place}")
                    .About(limit.Expression).With("value", value) with { Parent = parameter.Name };
            }
        }
    }

    private LabelledFinding? Explain(Metric limit, LimitSpec spec, Reading reading) => reading switch
    {
        { IsInfinite: true } when data.Campaign.Measures[spec.Measure].Figure?.UnboundedRemedy is { } remedy =>
            Caveat(
                FindingCode.FigureUnbounded, Open, $"Nothing bounds the {limit.ShortLabel}",
                advice: $"{Prose.Capitalise(remedy)}."),
        { Mark: not Verdict.Undecided } => null,
        { Value: double.NaN } => Caveat(FindingCode.LimitWithoutData, Open, $"No path shows the {limit.ShortLabel}"),
        { Source: ReadingSource.Simulation } when double.IsInfinity(reading.Value) => Caveat(
            FindingCode.LimitNotFinite, Open, $"{limit.Label} has no finite value",
            advice: "Remove the term that never ends, or limit it in a case in which it does."),
        _ when spec.CoversEveryPath() => Caveat(
            FindingCode.LimitOnExtreme, Open, "No number of paths can confirm a maximum or a minimum",
            advice: "Limit a percentile instead."),
        { Value: 0 } => Caveat(FindingCode.RareLossPossible, Open, "The paths cannot rule out a rare loss"),
        _ => null,
    };

    private IEnumerable<LabelledFinding> ForecastPaths()
    {
        var judged = data.Assessment.JudgesProposal ? [cell] : data.MainCells;
        var options = data.Recommendation?.Options.Where(option => option.Kind == OptionKind.Undecided) ?? [];
        foreach (var open in judged.Where(data.IsInconclusive).Concat(options.Select(option => option.Cell)))
        {
            if (PathForecast.Compute(data.Campaign, open, data.Results[open.Index]) is { } paths)
            {
                var isJudged = judged.Contains(open);
                var subject = isJudged ? data.Name(open) : Name(open);
                var plugins = Plugin.FindAll(data.Campaign.Catalog).Select(plugin => plugin.Id.Name);
                var note = MorePathsNote.Create(plugins, paths, subject, data.RunFolder);
                var topic = isJudged && !open.IsRiskReduction ? Open : Background;
                var finding = Caveat(FindingCode.MorePaths, topic, "Too few paths to decide", advice: note.Text)
                    .With("paths", paths);
                return [finding with { Cell = open.Index, Command = note.Command }];
            }
        }

        return [];
    }

    private IEnumerable<LabelledFinding> ListAlternatives()
    {
        if (data.Recommendation is not { } choice)
        {
            var open = data.Cells.Where(other => !data.HoldsEveryCheck(other) && !data.IsPartlyChecked(other));
            if (summary.Limits.Count > 0 && open.MinBy(other => (!data.HasBreach(other), other.Margin)) is { } worst
                && worst.Index != cell.Index)
            {
                yield return DescribeOther(FindingCode.WorstCircumstance, Warning, worst);
            }

            yield break;
        }

        foreach (var option in choice.Options.Where(option => option.Kind == OptionKind.Unconditional))
        {
            var text = data.HoldsEveryCheck(option.Cell)
                ? $"Holds without that condition: {Name(option.Cell)}"
                : $"Does not need that condition, but is not fully checked: {Name(option.Cell)}";
            var reason = data.GetVerdict(option.Cell).Reason.ToCode();
            yield return Caveat(FindingCode.UnconditionalAlternative, Open, text).About(reason, option.Cell.Index);
        }

        if (choice is { IsProposal: true } or { Action: RecommendedAction.None })
        {
            yield break;
        }

        // A breach in the sweep needs no explanation. Any other reason is stated once, for its best configuration.
        var goal = new Goal(data.Frontier.Objectives);
        bool IsPreferred(EvaluatedCell other) => data.Campaign.SweptCap is { } cap
            ? other.Settings[cap] > cell.Settings[cap]
            : goal.IsClearlyBetter(other, cell);
        var rivals = data.Cells.Where(other => !other.IsStopped && other.Index != data.Current?.Index)
            .Where(other => data.GetVerdict(other).Reason is not (StatusReason.Breach or StatusReason.StressCase));
        var better = rivals.Where(IsPreferred).OrderBy(goal.GetCost);
        foreach (var other in better.DistinctBy(other => data.GetVerdict(other).Reason))
        {
            yield return DescribeOther(FindingCode.PassedOver, PassedOver, other);
        }
    }

    /// <summary>States the reason of another configuration, with the figure that decides it.</summary>
    private LabelledFinding DescribeOther(FindingCode code, FindingTopic topic, EvaluatedCell other)
    {
        var configuration = summary.Configurations.First(candidate => candidate.Cell == other.Index);
        var objection = other.FindObjection() is { } found
            ? new FindingTemplates(data, summary).Fill(found)
            : null;
        var reason = objection?.Text ?? configuration.Reason switch
        {
            StatusReason.NotChecked => "better objective, not fully checked",
            StatusReason.NotConfirmed => "not confirmed on fresh paths",
            var known => ReadingText.Describe(known),
        };
        double? value = null;
        if (configuration.BindingLimit is { } index
            && configuration.Limits[index] is { Mark: Verdict.Fail or Verdict.Undecided } reading)
        {
            var limit = summary.Limits[index];
            var place = SettingLabels.ToLowerCase(ReadingText.NameCase(reading));
            reason = $"{limit.ShortLabel} {ReadingText.Format(limit, reading).Text}, {place}";
            value = reading.Value;
        }

        var objectives = summary.Objectives.Zip(configuration.Objectives, (o, r) => $"{o.Label}: {o.Format(r.Value)}.");
        var text = $"{Name(other)}: {SettingLabels.ToLowerCase(reason)}";
        return Caveat(code, topic, text, objectives.FirstOrDefault(""), objection?.Advice ?? "")
            .About(configuration.Reason.ToCode(), other.Index).With("value", value);
    }

    private string Name(EvaluatedCell other) => DecisionTemplates.NameDifferences(summary, other, cell);
}
