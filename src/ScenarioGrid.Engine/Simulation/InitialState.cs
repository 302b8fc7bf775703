using ScenarioGrid.Engine.Campaigns;
using ScenarioGrid.Kernel.Components;
using ScenarioGrid.Kernel.Numerics;

namespace ScenarioGrid.Engine.Simulation;

/// <summary>The state of a component before the first tick, without any campaign's seed, ticks or shocks.</summary>
internal static class InitialState
{
    private const double TickSeconds = 12;
    private const int TicksPerDay = 7200;

    /// <summary>Starts a component on one vector of paths.</summary>
    /// <param name="system">The instance to start, followed by all that it reaches through slots.</param>
    /// <param name="correlations">The correlations of the campaign, which may name other markets too.</param>
    /// <param name="grid">The time grid, or null for a day of blocks.</param>
    /// <returns>The component, or null if the instances do not fit their slots or reject their inputs.</returns>
    public static Component? Start(
        IReadOnlyList<InstanceSpec> system, IReadOnlyList<CorrelationSpec> correlations, TimeGrid? grid = null)
    {
        var names = system.Select(spec => spec.Name).ToHashSet();
        var pairs = correlations.Where(pair => names.Contains(pair.First) && names.Contains(pair.Second));
        var campaign = CreateCampaign(system, grid ?? TimeGrid.Uniform(TickSeconds, TicksPerDay));
        var plan = new ScenarioPlan(campaign with { Correlations = [.. pairs] }, Vec.MaxWidth)
        {
            HasProvisionalGrid = true,
        };
        if (plan.WiringVariants.Declared.Errors.Count > 0)
        {
            return null;
        }

        var instances = ScenarioFactory.CreateInstances(plan);
        try
        {
            ScenarioFactory.StartBlock(plan, settings: [], instances, blockIndex: 0, last: null);
        }
        catch (ScenarioFaultException)
        {
            return null;
        }

        return instances.First(instance => instance.Name == system[0].Name).Component;
    }

    private static Campaign CreateCampaign(IReadOnlyList<InstanceSpec> system, TimeGrid grid)
    {
        var scheduled = system.Select(spec => spec with { Time = spec.Kind.IsAttack ? new StressTime(At: 0) : null });
        var ordered = scheduled.OrderBy(spec => spec.Kind.Stage).ThenBy(spec => spec.Name, StringComparer.Ordinal);
        return new Campaign
        {
            Name = system[0].Name,
            Catalog = new ComponentCatalog(),
            Seed = 0,
            Paths = Vec.MaxWidth,
            Grid = grid,
            Instances = [.. ordered],
            Shocks = [],
            Sweep = Sweep.None,
            Objectives = [],
            Limits = [],
            Measures = [],
            Statistics = [],
            Text = "",
        };
    }
}
