using ScenarioGrid.Engine.Statistics;

namespace ScenarioGrid.Engine.Campaigns;

/// <summary>The labels that reports use for measures and for statistics such as <c>vaults.badDebt.es99</c>.</summary>
public static class MeasureLabels
{
    /// <summary>
    /// Returns the label of a statistic of a measure. If several instances have a measure with that label, the instance
    /// name is added in parentheses.
    /// </summary>
    public static string Get(Campaign campaign, int measure, string statistic)
    {
        ArgumentNullException.ThrowIfNull(campaign);
        var spec = campaign.Measures[measure];

        if (spec.Figure is { } figure)
        {
            return figure.Label + GetSuffix(campaign, measure);
        }

        var estimator = GetStatistic(spec, statistic);
        var subject = GetNoun(campaign, spec);
        var label = IsValueAtRisk(campaign, spec) ? estimator.GetLossLabel(subject) : estimator.GetLabel(subject);
        return label + GetSuffix(campaign, measure);
    }

    /// <summary>Returns true if a screen calls the high percentiles of a measure value at risk.</summary>
    /// <remarks>"VaR 95" beside "p95" would suggest two statistics, so a screen with both uses only "p95".</remarks>
    public static bool IsValueAtRisk(Campaign campaign, MeasureSpec measure)
    {
        bool IsOtherPercentile(MeasureSpec other, string name) =>
            other is { IsExact: false, Port.IsLoss: false } && GetStatistic(other, name) is var used
            && used.GetShortLabel(isLoss: true) != used.GetShortLabel(isLoss: false);
        return measure.Port.IsLoss
            && !campaign.Limits.Any(limit => IsOtherPercentile(campaign.Measures[limit.Measure], limit.Statistic))
            && !campaign.Objectives.Any(goal => IsOtherPercentile(campaign.Measures[goal.Measure], goal.Statistic));
    }

    /// <summary>Returns the statistic whose labels describe a statistic of a measure.</summary>
    public static Statistic GetStatistic(MeasureSpec measure, string statistic)
    {
        var stated = StatisticCatalog.Get(statistic);
        return measure.Port.IsEvent ? stated.EventEquivalent : stated;
    }

    /// <summary>Returns the label of a measure, such as "bad debt".</summary>
    public static string Get(Campaign campaign, int measure)
    {
        ArgumentNullException.ThrowIfNull(campaign);
        return GetNoun(campaign, campaign.Measures[measure]) + GetSuffix(campaign, measure);
    }

    /// <summary>Returns the label of a measure without its owner or case. A campaign can name its total cost.</summary>
    public static string GetNoun(Campaign campaign, MeasureSpec measure) =>
        measure is { IsSum: true, Figure: null } && campaign.InputLabels.TryGetValue(measure.Name, out var label)
            ? SettingLabels.ToLowerCase(label)
            : measure.Port.DisplayName;

    private static string GetSuffix(Campaign campaign, int measure)
    {
        var criteria = campaign.Objectives.Select(o => o.Measure).Concat(campaign.Limits.Select(t => t.Measure))
            .Distinct().ToList();
        var spec = campaign.Measures[measure];
        var isShared = (criteria.Contains(measure) ? criteria : Enumerable.Range(0, campaign.Measures.Count))
            .Select(other => campaign.Measures[other])
            .Any(other => other.BaseName != spec.BaseName && other.Port.DisplayName == spec.Port.DisplayName);
        var hasOwner = !spec.IsSum || spec.Figure is not null;
        var needsOwner = spec.IsFigureShared || (isShared && hasOwner);
        var owner = needsOwner ? $" ({spec.Slot ?? campaign.Instances[spec.Instance].Name})" : "";
        return FindCase(campaign, measure) is { } namedCase ? $"{owner} in {namedCase}" : owner;
    }

    /// <summary>Returns the name of a measure's case, or null for a cost and for a measure without one case.</summary>
    public static string? FindCase(Campaign campaign, int measure)
    {
        var isCost = campaign.IsCost(measure);
        return campaign.NamedCases.Count > 1 && !isCost && campaign.GetCases(measure).ToList() is [var only]
            ? campaign.NamedCases[only].Name
            : null;
    }
}
