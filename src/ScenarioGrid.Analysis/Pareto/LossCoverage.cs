using System.Reflection;
using ScenarioGrid.Engine.Campaigns;
using ScenarioGrid.Engine.Cases;
using ScenarioGrid.Engine.Statistics;
using ScenarioGrid.Kernel.Components;

namespace ScenarioGrid.Analysis.Pareto;

/// <summary>The test of whether any limit bounds a loss. See <see cref="BorneByAttribute.CoveredBy"/>.</summary>
internal static class LossCoverage
{
    private const double Rounding = 1e-9;

    /// <summary>Returns true if a limit bounds a measure from above, or contains another one that covers it.</summary>
    /// <param name="campaign">The campaign.</param>
    /// <param name="loss">The measure.</param>
    /// <param name="maxToleratedShare">The largest share of paths that the limit may ignore.</param>
    public static bool IsLimited(Campaign campaign, MeasureSpec loss, double maxToleratedShare = 1)
    {
        // A limit on the spread of a loss holds even if the loss is certain.
        var limits = campaign.Limits.Where(limit => limit.Estimator.LimitTest != LimitTest.ObservedValues)
            .Where(limit => GetIgnoredShare(limit) <= maxToleratedShare + Rounding);
        var terms = limits.SelectMany(limit => WorstValues.GetSignedTerms(campaign, limit))
            .Where(term => campaign.Measures[term.Term].Case == loss.Case);
        var coveredBy = ListCovering(loss);
        var covering = terms.Where(
            term => Covers(campaign, campaign.Measures[term.Term], term.AdverseSign, loss, coveredBy));
        var limited = covering.Select(term => campaign.Instances[campaign.Measures[term.Term].Instance]).ToList();

        // A loss with several sources, such as the protocols that a fund insures, needs a limit on each of them.
        var owner = campaign.Instances[loss.Instance];
        var names = limited.ConvertAll(instance => instance.Name);
        var coversAllSources = owner.Slots.Values.Any(sources => sources.Count > 0 && sources.All(names.Contains));
        return coversAllSources || limited.Exists(instance => !Uses(owner, instance));
    }

    /// <summary>Returns true if an upper limit on another measure covers a loss, in whichever named case.</summary>
    public static bool Covers(Campaign campaign, MeasureSpec limited, MeasureSpec loss) =>
        Covers(campaign, limited, adverseSign: 1, loss, ListCovering(loss));

    /// <summary>Returns true if two losses of one instance are a whole and the share that one party bears.</summary>
    /// <remarks>Each is declared to cover the other, because a campaign may limit either.</remarks>
    public static bool IsPartOf(MeasureSpec part, MeasureSpec whole)
    {
        var isAlike = part.Instance == whole.Instance && part.Case == whole.Case && part.Port.Unit == whole.Port.Unit;
        return isAlike && whole.Port.IsLoss && part is { IsSum: false, Port: { IsLoss: false, HasExposure: true } }
            && ListCovering(part).Contains(whole.Port.Name) && ListCovering(whole).Contains(part.Port.Name);
    }

    private static IReadOnlyList<string> ListCovering(MeasureSpec loss) =>
        loss.Port.Property.GetCustomAttribute<BorneByAttribute>()?.CoveredBy ?? [];

    private static double GetIgnoredShare(LimitSpec limit)
    {
        var limitsBestPath = limit.Estimator.IsExtreme(isHighest: !limit.IsUpper);
        return limitsBestPath ? 1 : limit.GetToleratedShare();
    }

    private static bool Covers(
        Campaign campaign, MeasureSpec limited, int adverseSign, MeasureSpec loss, IReadOnlyList<string> covering)
    {
        if (limited.Instance == loss.Instance)
        {
            return limited.Port.Name == loss.Port.Name ? adverseSign > 0 : covering.Contains(limited.Port.Name);
        }

        var owner = campaign.Instances[loss.Instance];
        var other = campaign.Instances[limited.Instance];

        // The name of a rule's value promises nothing.
        return other.Kind.Program is null && covering.Contains("linked." + limited.Port.Name)
            && (Uses(other, owner) || Uses(owner, other));
    }

    private static bool Uses(InstanceSpec user, InstanceSpec used) =>
        user.Slots.Values.Any(names => names.Contains(used.Name));
}
