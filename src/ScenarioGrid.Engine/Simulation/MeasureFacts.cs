using ScenarioGrid.Engine.Campaigns;
using ScenarioGrid.Engine.Statistics;

namespace ScenarioGrid.Engine.Simulation;

/// <summary>What the estimates of every cell need to know about the measures. A plan computes it once.</summary>
internal sealed class MeasureFacts
{
    private readonly Facts[] _measures;
    private readonly Statistic[] _statistics;
    private readonly Statistic[] _medians;

    public MeasureFacts(Campaign campaign)
    {
        var robbed = new Lazy<HashSet<int>>(() => StressReach.FindRobbed(campaign));
        var limits = campaign.Limits.ToLookup(limit => limit.Measure);
        var objectives = campaign.Objectives.Select(objective => objective.Measure).ToHashSet();
        Side GetSide(int measure, int sign)
        {
            var isExposed = CaseExposure.IsExposed(campaign, measure, sign, robbed);
            var hasTest = limits[measure].Any(limit => limit.AdverseSign == sign && CaseExposure.Tests(limit));
            return new Side(isExposed, HasWorstPath: isExposed && hasTest);
        }

        Facts Describe(MeasureSpec spec, int measure) => new(
            GetSide(measure, sign: 1), GetSide(measure, sign: -1), objectives.Contains(measure),
            [.. campaign.Statistics.Select(name => limits[measure].Any(limit => limit.Statistic == name))]);

        _measures = [.. campaign.Measures.Select(Describe)];
        _statistics = [.. campaign.Statistics.Select(StatisticCatalog.Get)];
        _medians = [.. campaign.Statistics.Select(StressCase.ToMedian).Select(StatisticCatalog.Get)];
        Robbed = robbed;
        Criteria = campaign.CriterionStatistics();
        IsRaced = Racing.AppliesTo(campaign);

        bool NeedsAmount(int measure, int sign) =>
            HasWorstPath(measure, sign) || (IsObjective(measure) && IsExposed(measure, sign));
        var bounded = Criteria.Select(criterion => criterion.Measure).Distinct();
        ExposedTerms =
        [
            .. from measure in bounded
               from sign in (int[])[1, -1]
               where NeedsAmount(measure, sign)
               from term in CaseExposure.GetExposedTerms(campaign, measure, sign, robbed)
               select term,
        ];
    }

    /// <inheritdoc cref="Campaign.CriterionStatistics"/>
    public IReadOnlyList<(int Measure, int Statistic)> Criteria { get; }

    /// <inheritdoc cref="Racing.AppliesTo(Campaign)"/>
    public bool IsRaced { get; }

    /// <summary>The instances that a stress robs.</summary>
    public Lazy<HashSet<int>> Robbed { get; }

    /// <summary>The measured ports whose exposure an objective or a limit may ask for.</summary>
    public MeasureSpec[] ExposedTerms { get; }

    /// <summary>Returns the statistics of the campaign, or what a case that uses medians has in their place.</summary>
    public Statistic[] GetStatistics(bool usesMedians) => usesMedians ? _medians : _statistics;

    /// <inheritdoc cref="CaseExposure.IsExposed(Campaign, int, int)"/>
    public bool IsExposed(int measure, int sign) => _measures[measure].GetSide(sign).IsExposed;

    /// <summary>Returns true if a limit on one side of a measure allows for a path that loses everything.</summary>
    public bool HasWorstPath(int measure, int sign) => _measures[measure].GetSide(sign).HasWorstPath;

    public bool IsObjective(int measure) => _measures[measure].IsObjective;

    public bool IsLimited(int measure, int statistic) => _measures[measure].IsLimited[statistic];

    private readonly record struct Side(bool IsExposed, bool HasWorstPath);

    private sealed record Facts(Side Upper, Side Lower, bool IsObjective, bool[] IsLimited)
    {
        public Side GetSide(int sign) => sign > 0 ? Upper : Lower;
    }
}
