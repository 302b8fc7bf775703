using ScenarioGrid.Analysis.Assessment;
using ScenarioGrid.Analysis.Evidence;
using ScenarioGrid.Analysis.Gating;
using ScenarioGrid.Analysis.Pareto;
using ScenarioGrid.Analysis.Selection;
using ScenarioGrid.Client.Monitoring;
using ScenarioGrid.Engine.Campaigns;
using ScenarioGrid.Engine.Statistics;
using ScenarioGrid.Kernel.Units;
using ScenarioGrid.Reporting.Formatting;
using ScenarioGrid.Reporting.Memo;
using ScenarioGrid.Reporting.Summary;

namespace ScenarioGrid.Grains.Monitors;

/// <summary>The figures and sentences that describe a completed run. They never change its verdict.</summary>
internal static class RunSummaries
{
    private const int MaxTextLength = 200;

    /// <summary>Describes a run of the current configuration.</summary>
    /// <param name="assessment">The verdict of the run and its findings.</param>
    /// <param name="state">The results of the run with the evidence for its decision.</param>
    public static RunProgress.Completed DescribeEvaluation(RunAssessment assessment, DecisionState state)
    {
        var status = assessment.Status;
        var campaign = state.Campaign;
        var cell = state.Frontier.Cells.Single(cell => cell.Index == (campaign.Current ?? 0));
        var result = state.Results.Single(candidate => candidate.Cell == cell.Index);
        var cases = ListCases(campaign, cell, result);
        LimitReading[] limits = [.. Enumerable.Range(0, campaign.Limits.Count)
            .Select(index => AddMean(Read(campaign, index, cases), campaign, index, result))];
        var decisive = status == RunStatus.Fail ? Verdict.Fail : Verdict.Undecided;
        var problems = string.Join("; ", limits.Where(limit => limit.Verdict == decisive).Select(Describe));
        var summary = status switch
        {
            RunStatus.Pass => "the current configuration meets every limit",
            RunStatus.Conditional when assessment.GetVerdict(cell).Reason == CellReason.Condition =>
                $"the limits hold {ConditionText.Describe(campaign, cell)}",
            RunStatus.Conditional when campaign.IsDraft => "the limits hold, but the campaign is a draft",
            RunStatus.NotTested when HiddenLossText.FindReason(assessment) is { } reason =>
                HiddenLossText.Summarise(reason),
            _ when problems.Length > 0 => problems,
            _ => "the check of the time step or of an attacker's tactics prevents a pass; see the report of the run",
        };
        summary = string.Join("; ", campaign.Adjustments.Select(adjustment => adjustment.Text).Prepend(summary));
        var unnamed = new Provenance("", "", "", "", "");
        var outcome = new RunOutcome(campaign, state.Grid, state.Results, state.Frontier, assessment, unnamed)
        {
            Evidence = state.Evidence,
        };

        // More paths do not cure a breach.
        var futile = campaign.Warnings.Where(warning => status == RunStatus.Fail && warning.Code == "PATHS");
        var warnings = RunWarnings.List(outcome).Except(futile.Select(warning => warning.Message));
        return new RunProgress.Completed(status, summary, limits) { Warnings = [.. warnings] };
    }

    /// <summary>Describes the recommendation of a sweep.</summary>
    public static string DescribeRecommendation(RunAssessment assessment, DecisionState state)
    {
        var recommendation = state.Frontier.Recommendation;
        if (recommendation is not { Action: RecommendedAction.Change })
        {
            return recommendation?.Reason switch
            {
                null => "there is no recommendation, because the sweep varies circumstances and not decisions",
                DecisionReason.NonePasses => "no configuration of the sweep passes every limit",
                DecisionReason.CurrentUndecided => "no change is recommended, as the current result is undecided",
                DecisionReason.Untested => "no change is recommended, as the scenario is too short or blocks an attack",
                DecisionReason.CurrentNotEvaluated => "the current configuration has no result",
                _ => "keep the current configuration",
            };
        }

        var changes = recommendation.Changes.Select(change =>
        {
            var axis = state.Grid.Axes[change.Axis];
            return $"{axis.Name} from {axis.FormatValue(change.Current)} to {axis.FormatValue(change.Recommended)}";
        });
        var caveat = recommendation.IsProvisional ? "; a wider range could contain a better configuration" : "";
        var verdict = assessment.GetVerdict(recommendation.Cell);
        var condition = verdict switch
        {
            { Reason: CellReason.Condition } =>
                $"; the limits then hold {ConditionText.Describe(state.Campaign, recommendation.Cell)}",
            { Status: RunStatus.Pass or RunStatus.NoLimits } => "",
            _ => $"; the status is then {verdict.Status.ToCode()}",
        };
        return $"change {string.Join(" and ", changes)}{condition}{caveat}";
    }

    /// <summary>Lists the base case, followed by the stress cases and by the tactics that prevent a pass.</summary>
    private static List<Case> ListCases(Campaign campaign, EvaluatedCell cell, CellResult result)
    {
        Estimate[] criteria = [.. campaign.CriterionStatistics()
            .Select(criterion => result.At(criterion.Measure, criterion.Statistic, campaign.Statistics.Count))];
        List<Case> cases = [new Case(null, criteria)];
        if (AttackConstraints.FindWorst(cell.AttackCases, stressCase: null) is { } tactic)
        {
            cases.Add(new Case($"a tactic of {tactic.Attack}", tactic.Criteria));
        }

        foreach (var (stressCase, estimates) in campaign.StressCases.All.Zip(result.StressCases))
        {
            cases.Add(new Case($"stress case {stressCase.Name}", estimates));
            if (AttackConstraints.FindWorst(cell.AttackCases, stressCase.Name) is { } attack)
            {
                cases.Add(new Case($"a tactic of {attack.Attack} in stress case {stressCase.Name}", attack.Criteria));
            }
        }

        return cases.FindAll(candidate => candidate.Criteria.Length > 0);
    }

    private static LimitReading Read(Campaign campaign, int index, List<Case> cases)
    {
        LimitVerdict Judge(Case candidate) => StressCaseVerdict.Evaluate(campaign, candidate.Criteria)[index];
        var baseSeverity = GetSeverity(Judge(cases[0]).Verdict);
        var worst = cases.Where(candidate => GetSeverity(Judge(candidate).Verdict) > baseSeverity)
            .MaxBy(candidate => (GetSeverity(Judge(candidate).Verdict), -Judge(candidate).Margin)) ?? cases[0];
        var limit = campaign.Limits[index];
        var estimate = worst.Criteria[campaign.Objectives.Count + index];
        var unit = campaign.GetUnit(limit.Measure, limit.Statistic);
        var measure = $"{campaign.Measures[limit.Measure].Name}.{limit.Statistic}";
        var symbol = unit.IsCompatibleWith(Fraction.Info) ? "fraction" : unit.Symbol;
        var text = MonitorRules.Shorten(limit.Text, MaxTextLength);
        var reading = new LimitReading(text, measure, limit.Symbol, limit.Limit, symbol, Judge(worst).Verdict)
        {
            Label = MeasureLabels.Get(campaign, limit.Measure, limit.Statistic),
            Case = worst.Name is null ? null : MonitorRules.Shorten(worst.Name, MaxTextLength),
        };
        return reading with
        {
            Value = ToFinite(estimate.Value),
            Low = ToFinite(estimate.Low),
            High = ToFinite(estimate.High),
            ValueText = Figures.Format(estimate.Value, unit, limit.Limit),
            LimitText = Figures.FormatExact(limit.Limit, unit),
        };
    }

    private static LimitReading AddMean(LimitReading reading, Campaign campaign, int index, CellResult result)
    {
        var limit = campaign.Limits[index];
        var mean = result.At(limit.Measure, campaign.Statistics.ToList().IndexOf("mean"), campaign.Statistics.Count);
        var unit = campaign.GetUnit(limit.Measure, "mean");
        return limit.Estimator.LimitTest == LimitTest.EventCount && double.IsFinite(mean.Value)
            ? reading with { Mean = mean.Value, MeanText = Figures.Format(mean.Value, unit) }
            : reading;
    }

    private static string Describe(LimitReading limit)
    {
        var place = limit.Case is null ? "" : $" with {limit.Case}";
        var outcome = limit.Verdict == Verdict.Fail ? "which breaches" : "which is too uncertain to pass";
        return $"{limit.Measure} is {limit.ValueText}{place}, {outcome} the limit {limit.Comparison} {limit.LimitText}";
    }

    private static double? ToFinite(double value) => double.IsFinite(value) ? value : null;

    private static int GetSeverity(Verdict verdict) => verdict switch
    {
        Verdict.Pass => 0,
        Verdict.Undecided => 1,
        _ => 2,
    };

    /// <summary>The estimates of the objectives and limits in one case. The base case has no name.</summary>
    private sealed record Case(string? Name, Estimate[] Criteria);
}
