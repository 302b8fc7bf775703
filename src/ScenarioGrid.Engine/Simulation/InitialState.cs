using ScenarioGrid.Engine.Campaigns;
using ScenarioGrid.Kernel.Components;
using ScenarioGrid.Kernel.Numerics;

namespace ScenarioGrid.Engine.Simulation;

/// <summary>The state of a component before the first tick, without any campaign's seed or ticks.</summary>
internal static class InitialState
{
    private const double TickSeconds = 12;
    private const int TicksPerDay = 7200;

    /// <summary>The ticks of ten minutes in a day, and the number in which venues adjust to a stress (assumed).
    /// </summary>
    private const int LongTicksPerDay = 144;
    private const int AdjustmentTicks = 6;

    /// <summary>Starts a component on one vector of paths.</summary>
    /// <param name="system">The instance to start, followed by all that it reaches through slots.</param>
    /// <param name="correlations">The correlations of the campaign, which may name other markets too.</param>
    /// <param name="grid">The time grid, or null for a day of blocks.</param>
    /// <param name="stress">The stress that markets and venues have undergone before, or null.</param>
    /// <returns>The component, or null if the instances do not fit their slots or reject their inputs.</returns>
    public static Component? Start(
        IReadOnlyList<InstanceSpec> system, IReadOnlyList<CorrelationSpec> correlations, TimeGrid? grid = null,
        StressedState? stress = null)
    {
        var names = system.Select(spec => spec.Name).ToHashSet();
        var pairs = correlations.Where(pair => names.Contains(pair.First) && names.Contains(pair.Second));

        // The gap that a stress opens between an oracle and its market is simulated as free credit, and is no route.
        var isPriced = system[0].Kind.Family is not (Family.Oracles or Family.Lending);
        var inputs = stress?.Inputs.Where(input => isPriced && names.Contains(input.Instance)).ToList() ?? [];
        var day = inputs.Count == 0
            ? TimeGrid.Uniform(TickSeconds, TicksPerDay)
            : TimeGrid.Uniform(TickSeconds, 1).ExtendCoarsely(TicksPerDay - 1, LongTicksPerDay);
        var campaign = CreateCampaign(system, grid ?? day) with { CalmFrom = inputs.Count == 0 ? null : 0 };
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
            var block = ScenarioFactory.StartBlock(plan, settings: [], instances, blockIndex: 0, last: null);
            if (inputs.Count > 0)
            {
                Undergo(block, inputs);
            }
        }
        catch (ScenarioFaultException)
        {
            return null;
        }

        return instances.First(instance => instance.Name == system[0].Name).Component;
    }

    /// <summary>Lets markets and venues adjust to a stress, and starts oracles and attacks at the new prices.</summary>
    /// <remarks>All other instances keep their initial amounts.</remarks>
    private static void Undergo(ScenarioBlock block, List<ExtremeInput> inputs)
    {
        Family GetFamily(int instance) => block.Instances[instance].Kind.Family;
        var trading = block.Steps.Where(step => GetFamily(step.Instance) is Family.Markets or Family.Venues).ToList();
        for (var tick = 0; tick <= AdjustmentTicks; tick++)
        {
            block.BeginTick(tick);
            foreach (var input in inputs)
            {
                var lane = block.Instances.First(instance => instance.Name == input.Instance).Port(input.Port)[0];
                lane.IsDriven = true;
                lane.Span.Fill(input.Value);
            }

            trading.ForEach(step => block.Perform(step));
        }

        // Each pass lets an oracle read the new price of another.
        var all = Enumerable.Range(0, block.Instances.Count);
        int[] restarted = [.. all.Where(instance => GetFamily(instance) is Family.Oracles or Family.Attacks)];
        foreach (var _ in restarted)
        {
            block.BeginTick(0);
            block.Restart(firstPath: 0, restarted);
        }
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
