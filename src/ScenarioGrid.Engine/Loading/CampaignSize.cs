using ScenarioGrid.Engine.Campaigns;
using ScenarioGrid.Engine.Diagnostics;
using ScenarioGrid.Engine.Yaml;
using ScenarioGrid.Kernel.Components;

namespace ScenarioGrid.Engine.Loading;

/// <summary>The limits on the size of a campaign, which bound the time and memory that loading it takes.</summary>
/// <remarks>
/// Much of that work grows with the number of instances times the size of the rest of the campaign, so the limit on
/// the file alone would allow hours of it. Each limit is checked before the work that it bounds. What no count
/// bounds is left to the <see cref="WorkBudget"/>.
/// </remarks>
public static class CampaignSize
{
    internal const int MaxInstances = 5000;

    /// <summary>The most markets. Every plan has a square matrix of their correlations.</summary>
    internal const int MaxMarkets = 1000;

    /// <summary>The most values outside the sections of instances and correlations.</summary>
    internal const int MaxOtherValues = 20_000;

    /// <summary>The most instances that are checked, over all variants of the scenario.</summary>
    internal const int MaxInstanceChecks = 1_000_000;

    /// <summary>The most statistics in the result of one configuration.</summary>
    internal const int MaxEstimates = 4_000_000;

    /// <summary>The most terms that sums take over from other sums. Each further sum could double them.</summary>
    internal const int MaxCopiedTerms = 2_000_000;

    /// <summary>The number of checks that rewiring an instance counts as (measured).</summary>
    private const int ChecksPerRewiring = 4;

    /// <summary>Returns the number of presets that can be added to a campaign in place of its sweep.</summary>
    /// <param name="campaign">The campaign.</param>
    /// <param name="settings">The number of settings in each preset.</param>
    /// <remarks>Half of each limit is left to the campaign's own content.</remarks>
    public static int CountFittingPresets(Campaign campaign, int settings) => Math.Min(
        MaxOtherValues / 2 / (settings + 1), MaxInstanceChecks / 2 / campaign.Instances.Count);

    /// <summary>Checks the sections of a file. Returns false after reporting an error.</summary>
    internal static bool CheckSections(SpecMap root, DiagnosticBag problems)
    {
        var instances = IncludedFiles.FindInstances(root);
        if (instances?.Entries.Count is > MaxInstances and var count)
        {
            return Reject(instances, problems, $"the scenario has {count} instances, but the maximum is "
                + $"{MaxInstances}; combine similar instances, or divide the scenario");
        }

        root.TryGetNested("scenario.correlations", out var correlations);

        // A search lists its cells under 'only', which must not make a valid file too large.
        root.TryGetNested("sweep.only", out var only);
        var values = CountValues(root) - CountValues(instances) - CountValues(correlations) - CountValues(only);
        return values <= MaxOtherValues || Reject(root, problems, $"the campaign has {values} values besides its "
            + $"instances and correlations, but the maximum is {MaxOtherValues}; use patterns such as pool-* and "
            + "ranges, or divide the campaign");
    }

    /// <summary>Checks the number of markets.</summary>
    internal static void CheckMarkets(SpecMap at, IEnumerable<InstanceSpec> instances, DiagnosticBag problems)
    {
        var markets = instances.Count(instance => instance.Kind.Ports.Any(port => port.Kind == LaneKind.Factor));
        if (markets > MaxMarkets)
        {
            Reject(at, problems, $"the scenario has {markets} markets, but the maximum is {MaxMarkets}; "
                + "let similar assets follow one market");
        }
    }

    /// <summary>Checks the presets before their settings are read. Returns false after reporting an error.</summary>
    internal static bool CheckPresets(
        SpecMap at, int presets, int instances, IEnumerable<Axis> axes, DiagnosticBag problems)
    {
        // Each preset has a value for every setting that any of them names.
        var settings = axes.Sum(axis => axis.Members.Count());
        var maxPresets = MaxInstanceChecks / Math.Max(1, Math.Max(instances, settings));
        return presets <= maxPresets || Reject(at, problems, $"the campaign has {presets} presets, but the maximum "
            + $"for {instances} instances and {settings} varied settings is {maxPresets}; use a sweep instead");
    }

    /// <summary>Checks the variants of the scenario that loading tests. Returns false after reporting an error.
    /// </summary>
    internal static bool CheckVariants(
        SpecMap at, int instances, Sweep sweep, StressCaseSet stressCases, DiagnosticBag problems)
    {
        Axis[] axes = [.. sweep.Axes, .. stressCases.Axes];
        var levels = axes.Sum(axis => axis.ListedLevels?.Length ?? 2) + sweep.ExtraCells.Count;
        var slotAxes = Array.FindAll(axes, axis => axis.Target == AxisTarget.Slot);
        var wirings = slotAxes.Length == 0 ? 0 : SlotChecks.CountCombinations(slotAxes) + sweep.ExtraCells.Count;
        var variants = levels + ChecksPerRewiring * wirings;
        var maxVariants = MaxInstanceChecks / Math.Max(1, instances);
        return variants <= maxVariants || Reject(at, problems, $"the listed levels, presets and combinations of slots "
            + $"need {variants} checks of the scenario, but the maximum for {instances} instances is {maxVariants}; "
            + "write ranges in place of lists, or vary groups such as pool-* together");
    }

    /// <summary>Checks the size of a result. Returns false after reporting an error.</summary>
    internal static bool CheckResults(SpecMap at, Campaign campaign, DiagnosticBag problems)
    {
        var estimates = (long)campaign.Measures.Count * campaign.Statistics.Count;
        return estimates <= MaxEstimates || Reject(at, problems, $"{campaign.Statistics.Count} statistics of "
            + $"{campaign.Measures.Count} measures are {estimates} figures, but the maximum is {MaxEstimates}; list "
            + $"the measures to keep under '{StoredMeasures.Key}', or use fewer different statistics");
    }

    /// <summary>Checks the terms of nested sums before they are copied. Returns false after reporting an error.
    /// </summary>
    internal static bool CheckCopiedTerms(SpecNode at, long terms, DiagnosticBag problems) =>
        terms <= MaxCopiedTerms || Reject(at, problems, "the sums within other sums stand for more than "
            + $"{MaxCopiedTerms} terms in all; write a multiple such as 2 * loss instead of repeating a sum");

    private static int CountValues(SpecNode? node) => ScenarioTree.GetChildren(node).Sum(item => 1 + CountValues(item));

    private static bool Reject(SpecNode at, DiagnosticBag problems, string message)
    {
        problems.Add(at, "SPEC_SIZE", message);
        return false;
    }
}
