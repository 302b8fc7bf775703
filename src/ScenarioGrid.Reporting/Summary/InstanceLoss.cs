using ScenarioGrid.Analysis.Attribution;
using ScenarioGrid.Analysis.Pareto;
using ScenarioGrid.Engine.Campaigns;
using ScenarioGrid.Engine.Simulation;
using ScenarioGrid.Engine.Statistics;
using ScenarioGrid.Kernel.Components;

namespace ScenarioGrid.Reporting.Summary;

/// <summary>One loss of one instance in the base case of a configuration.</summary>
/// <remarks>
/// Losses of different types can overlap: value stolen from a bridge reappears as the bad debt of lenders. Only losses
/// of the same <see cref="Type"/> may therefore be added, and only their means.
/// </remarks>
/// <param name="Instance">The instance, wired as in the configuration.</param>
/// <param name="Port">The loss.</param>
/// <param name="Mean">The mean in dollars.</param>
/// <param name="ExpectedShortfall">The mean of the instance's worst 1 % of paths in dollars.</param>
public sealed record InstanceLoss(InstanceSpec Instance, PortInfo Port, double Mean, double ExpectedShortfall)
{
    /// <summary>A loss below one dollar is treated as rounding error.</summary>
    public const double MinLoss = 1;

    /// <summary>The name of the added case without stress. No named case can have it.</summary>
    public const string CalmCase = "(calm)";

    /// <summary>The named case, or an empty text for a scenario without named cases.</summary>
    public string Case { get; private init; } = "";

    /// <summary>The name of the measure, such as "vaults.badDebt".</summary>
    public string Measure => $"{Instance.Name}.{Port.Name}";

    /// <summary>The type of the loss, such as "bad debt".</summary>
    public string Type => Port.DisplayName;

    /// <summary>True if the mean is more than rounding error.</summary>
    public bool IsMaterial => Mean >= MinLoss;

    /// <summary>Returns every possible loss of a configuration in its worst named case, largest mean first.</summary>
    public static IReadOnlyList<InstanceLoss> Rank(ScenarioPlan plan, CellResult result) =>
        [.. RankInAllCases(plan, result).DistinctBy(loss => loss.Measure)];

    /// <summary>Returns every possible loss of a configuration in every named case, largest mean first.</summary>
    public static IReadOnlyList<InstanceLoss> RankInAllCases(ScenarioPlan plan, CellResult result)
    {
        var campaign = plan.Campaign;
        var statistics = campaign.Statistics.ToList();
        double Get(int measure, string name) => result.At(measure, statistics.IndexOf(name), statistics.Count).Value;

        var instances = plan.WiringVariants.ResolveSlots(plan.Cells.Settings(result.Cell));
        var bearers = FindBearers(plan, result.Cell).ToHashSet();
        var measures = campaign.Measures.Index().Where(m => bearers.Contains(m.Item.Instance)
            && m.Item is { IsSum: false, Slot: null, Port: { IsLoss: true, IsList: false } });
        InstanceLoss Read(int index, MeasureSpec measure) =>
            new(instances[measure.Instance], measure.Port, Get(index, "mean"), Get(index, "es99"))
            {
                Case = campaign.NamedCases[measure.Case].Name,
            };

        return [.. measures.Select(m => Read(m.Index, m.Item)).OrderByDescending(loss => loss.Mean)];
    }

    /// <summary>Returns the losses of a configuration without stress, largest mean first.</summary>
    internal static IEnumerable<InstanceLoss> RankInCalm(ScenarioPlan plan, long cell, IEnumerable<CalmLoss> losses)
    {
        var measures = plan.Campaign.Measures;
        var instances = plan.WiringVariants.ResolveSlots(plan.Cells.Settings(cell));
        var bearers = FindBearers(plan, cell).ToHashSet();
        InstanceLoss Read(CalmLoss loss, MeasureSpec measure) =>
            new(instances[measure.Instance], measure.Port, loss.Mean, loss.ExpectedShortfall) { Case = CalmCase };

        return losses.Where(loss => loss.Cell == cell && bearers.Contains(measures[loss.Measure].Instance))
            .Select(loss => Read(loss, measures[loss.Measure])).OrderByDescending(loss => loss.Mean);
    }

    /// <summary>Returns the indices of the instances whose losses count in a configuration.</summary>
    /// <remarks>An attack reports the losses of others. An alternative counts only if it is used or judged.</remarks>
    public static IEnumerable<int> FindBearers(ScenarioPlan plan, long cell)
    {
        var instances = plan.Campaign.Instances;
        var unused = UnusedAlternatives.Find(plan, cell);
        return Enumerable.Range(0, instances.Count)
            .Where(index => !instances[index].Kind.IsAttack && !unused.Contains(instances[index].Name));
    }

    /// <summary>Returns the chain that an instance names, or null. A chain or a rollup is its own chain.</summary>
    public static string? GetChain(InstanceSpec instance) => instance.Kind.Family is Family.Chains or Family.Rollups
        ? instance.Name
        : instance.Slots.GetValueOrDefault(WellKnownNames.Slots.Chain, []).ElementAtOrDefault(0);
}
