using ScenarioGrid.Engine.Campaigns;
using ScenarioGrid.Engine.Diagnostics;
using ScenarioGrid.Engine.Yaml;
using ScenarioGrid.Kernel.Components;
using Ports = ScenarioGrid.Kernel.Components.WellKnownNames.Ports;

namespace ScenarioGrid.Engine.Loading;

/// <summary>The section <c>store</c>, which restricts results to the listed measures and those that are needed.
/// </summary>
internal static class StoredMeasures
{
    public const string Key = "store";

    private const int MaxEntries = 200;

    /// <summary>The ports that a check or the report reads by name.</summary>
    private static readonly string[] AssessedPorts =
    [
        Ports.BadDebt, Ports.PeakBadDebt, Ports.AttackBadDebt, Ports.StillPaused, Ports.Downtime, Ports.PegRatio,
        Ports.InitialDepthAt2Percent, Ports.FlowToDepth,
    ];

    /// <summary>Returns the indices of the listed measures, or null if the campaign stores all measures.</summary>
    public static HashSet<int>? Read(SpecMap root, BoundScenario system, IReadOnlyList<MeasureSpec> all, KeyReader keys)
    {
        if (keys.OptionalList(root, Key) is not { } list || !system.IsValid)
        {
            return null;
        }

        if (list.Items.Count > MaxEntries)
        {
            keys.Problems.Add(list, "RANGE", $"{Key} has more than {MaxEntries} entries; combine them with *");
            return null;
        }

        var byOwner = Enumerable.Range(0, all.Count).ToLookup(index => NamePattern.GetOwner(all[index].Name));
        var listed = new HashSet<int>();
        var items = list.Items.Select(item => keys.As<SpecScalar>(item, Key, "names of measures"));
        foreach (var item in items.OfType<SpecScalar>())
        {
            var names = system.Groups.Expand(item, item.Text, system.AttackNames);
            var matches = names.SelectMany(
                name => byOwner[NamePattern.GetOwner(name)].Where(m => NamePattern.Matches(name, all[m].BaseName)))
                .ToList();
            listed.UnionWith(matches);
            if (names.Length > 0 && matches.Count == 0)
            {
                keys.Problems.Add(item, "UNKNOWN_MEASURE", $"{Diagnostic.Quote(item.Text)} matches no measure; write "
                    + $"instance.measure without a statistic{Suggestion.Text(names[0], all.Select(m => m.Name))}");
            }
        }

        return listed;
    }

    /// <summary>Returns the campaign with only the listed and the needed measures, in their original order.</summary>
    public static Campaign Select(Campaign campaign, HashSet<int>? listed)
    {
        if (listed is null)
        {
            return campaign;
        }

        HashSet<int> used = [.. listed, .. campaign.CriterionStatistics().Select(criterion => criterion.Measure)];

        // The picture of a theft shows how the venues share its sales.
        var showsTheft = campaign.Instances.Any(spec => spec.Kind.Type.IsDefined(typeof(FollowsTheftAttribute), true));
        var needed = campaign.Measures.Index().Where(
            measure => IsNeeded(campaign, measure.Item) || (showsTheft && measure.Item.Port.Name == Ports.Volume));
        used.UnionWith(needed.Select(measure => measure.Index));
        return CampaignMeasures.Keep(campaign, used);
    }

    /// <summary>Returns true if the verdict, a check or the report may read a measure that no criterion names.
    /// </summary>
    private static bool IsNeeded(Campaign campaign, MeasureSpec measure)
    {
        WorkBudget.Check();
        var kind = campaign.Instances[measure.Instance].Kind;
        var port = measure.Port;
        var isLoss = port.HasExposure || port.Property.IsDefined(typeof(BorneByAttribute), inherit: true);
        var isAssessed = AssessedPorts.Contains(port.Name.Split('.')[0])
            || (kind.Family == Family.Markets && port.Name == Ports.Price);
        var isInLoop = kind.Ports.Any(p => p.FeedbackLoop?.Forced == port.Name || p.FeedbackLoop?.Loss == port.Name);
        return measure.IsSum || isLoss || port.IsReserve || isAssessed || isInLoop || kind.IsAttack
            || kind.Name == WellKnownNames.Kinds.ServiceLevel;
    }
}
