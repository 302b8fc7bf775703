using ScenarioGrid.Analysis.Pareto;
using ScenarioGrid.Engine.Campaigns;
using ScenarioGrid.Engine.Statistics;
using ScenarioGrid.Kernel.Units;
using ScenarioGrid.Reporting.Formatting;
using ScenarioGrid.Reporting.Memo;
using ScenarioGrid.Reporting.Summary;

namespace ScenarioGrid.Reporting.DecisionCharts;

/// <summary>The statistic of a measure that a chart shows, with its limit if it has one.</summary>
internal sealed class DecidingFigure
{
    private readonly ReportData _data;
    private readonly int _measure;
    private readonly string _statistic;

    public DecidingFigure(ReportData data, int measure, string statistic)
    {
        _data = data;
        _measure = measure;
        _statistic = statistic;
    }

    /// <summary>The position of the figure among the objectives followed by the limits, or null.</summary>
    public int? CriterionIndex { get; private init; }

    /// <summary>The position of the figure's limit among the limits, or null.</summary>
    public int? LimitIndex { get; private init; }

    public LimitSpec? Limit => LimitIndex is { } index ? _data.Campaign.Limits[index] : null;

    public string Label => Criterion.GetLabel(_data.Campaign, _measure, _statistic);

    public UnitInfo Unit => _data.Campaign.GetUnit(_measure, _statistic);

    /// <summary>The limit, such as "limit &lt; 8M USD", or null.</summary>
    public string? LimitText =>
        Limit is { } limit ? $"limit {limit.Symbol} {Figures.FormatExact(limit.Limit, Unit)}" : null;

    /// <summary>Chooses the figure that decides a run.</summary>
    /// <remarks>This is the limit that the current configuration misses, otherwise the limit that most configurations
    /// miss. If none is missed, it is the first objective, or the tightest limit if a limit is preferred.</remarks>
    public static DecidingFigure Choose(ReportData data, bool prefersLimit = false)
    {
        var campaign = data.Campaign;
        var subject = data.Recommendation?.Current ?? data.FindCell(campaign.Current ?? -1) ?? data.Reported!;
        var byVerdict = Enumerable.Range(0, campaign.Limits.Count)
            .OrderByDescending(limit => subject.Limits[limit].Verdict == Verdict.Fail)
            .ThenByDescending(limit => subject.Limits[limit].Verdict == Verdict.Undecided);
        var ranked = byVerdict
            .ThenByDescending(limit => Misses(campaign, subject, limit))
            .ThenByDescending(limit => data.Cells.Count(cell => Misses(campaign, cell, limit)))
            .ThenBy(limit => subject.Limits[limit].Margin)
            .ToList();
        var isMissed = ranked.Count > 0 && data.Cells.Any(cell => Misses(campaign, cell, ranked[0]));
        if (isMissed || (ranked.Count > 0 && (prefersLimit || campaign.Objectives.Count == 0)))
        {
            return FromLimit(data, ranked[0]);
        }

        if (campaign.Objectives is not [var goal, ..])
        {
            return new DecidingFigure(data, 0, campaign.Statistics[0]);
        }

        var onGoal = ranked.FindAll(limit =>
            campaign.Limits[limit].Measure == goal.Measure && campaign.Limits[limit].Statistic == goal.Statistic);
        return onGoal.Count > 0
            ? FromLimit(data, onGoal[0])
            : new DecidingFigure(data, goal.Measure, goal.Statistic) { CriterionIndex = 0 };
    }

    /// <summary>Returns the estimate in the base case.</summary>
    public Estimate GetEstimate(EvaluatedCell cell) =>
        _data.GetEstimate(cell.Index, _measure, _statistic) ?? Estimate.NoData;

    /// <summary>Picks the figure from the estimates of the objectives followed by those of the limits.</summary>
    public Estimate GetEstimate(IReadOnlyList<Estimate> criteria) =>
        CriterionIndex is { } index && index < criteria.Count ? criteria[index] : Estimate.NoData;

    /// <summary>Formats a value, without rounding it across the limit.</summary>
    public string Format(double value) => Figures.Format(value, Unit, Limit is { } limit ? [limit.Limit] : []);

    private static DecidingFigure FromLimit(ReportData data, int index)
    {
        var limit = data.Campaign.Limits[index];
        return new DecidingFigure(data, limit.Measure, limit.Statistic)
        {
            LimitIndex = index,
            CriterionIndex = data.Campaign.Objectives.Count + index,
        };
    }

    /// <summary>Returns true if a limit is not met in the base case, in a stress case or under a tactic.</summary>
    private static bool Misses(Campaign campaign, EvaluatedCell cell, int limit)
    {
        var underTactics = cell.AttackCases.Where(attack => attack is { Verdict: Verdict.Fail, Criteria.Length: > 0 })
            .Select(attack => StressCaseVerdict.Evaluate(campaign, attack.Criteria));
        var underStress = cell.StressCases.Where(result => !result.IsAccepted).Select(result => result.Limits);
        return underStress.Concat(underTactics).Prepend(cell.Limits)
            .Any(limits => limits[limit].Verdict != Verdict.Pass);
    }
}
