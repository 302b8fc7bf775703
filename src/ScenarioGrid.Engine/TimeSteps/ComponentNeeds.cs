using ScenarioGrid.Engine.Campaigns;
using ScenarioGrid.Engine.Diagnostics;
using ScenarioGrid.Engine.Simulation;
using ScenarioGrid.Kernel.Components;
using ScenarioGrid.Kernel.Units;

namespace ScenarioGrid.Engine.TimeSteps;

/// <summary>The tick limits and response times of a campaign's instances, over the settings that it uses.</summary>
/// <remarks>
/// One vector of paths is initialised for the first configuration, for all settings at their lowest and at their
/// highest, and for the extremes of each duration, choice and parameter of an attack. Each instance keeps its shortest
/// limits and its longest response time. A case with its own grid initialises only its own settings.
/// </remarks>
internal sealed class ComponentNeeds
{
    /// <summary>The time between blocks in a scenario without a chain, which is that of Ethereum.</summary>
    public const double DefaultBlockSeconds = 12;

    private const int MaxProbes = 64;

    private readonly InstanceNeeds[] _instances;
    private double? _blockSeconds;
    private double? _slowestBlockSeconds;

    /// <param name="plan">The plan of the campaign.</param>
    /// <param name="values">The values that its axes take.</param>
    /// <param name="ownSettings">The settings of the only case that counts, or null if all settings do.</param>
    public ComponentNeeds(ScenarioPlan plan, SettingValues values, double[]? ownSettings)
    {
        _instances = [.. plan.Campaign.Instances.Select(instance => new InstanceNeeds(instance))];
        var instances = ScenarioFactory.CreateInstances(plan);
        if (ownSettings is not null && TryInclude(plan, ownSettings, instances))
        {
            Probed = new ProbedInstances(instances);
            return;
        }

        foreach (var settings in GetProbes(plan, values).DistinctBy(probe => string.Join(' ', probe)).Take(MaxProbes))
        {
            TryInclude(plan, settings, instances);
        }
    }

    /// <summary>The instances that were built for the only case that counts, or null.</summary>
    public ProbedInstances? Probed { get; }

    /// <summary>The shortest time between the blocks of any chain, in seconds.</summary>
    public double BlockSeconds => _blockSeconds ?? DefaultBlockSeconds;

    /// <summary>The time between the blocks of the slowest chain, but at most that of Ethereum, in seconds.</summary>
    public double SlowestBlockSeconds => Math.Min(_slowestBlockSeconds ?? DefaultBlockSeconds, DefaultBlockSeconds);

    /// <summary>The needs of all instances, including attacks, in tick order.</summary>
    public IReadOnlyList<InstanceNeeds> Instances => _instances;

    /// <summary>The needs of the instances that are not attacks.</summary>
    public IEnumerable<InstanceNeeds> Components => _instances.Where(needs => !needs.Instance.Kind.IsAttack);

    /// <summary>The longest tick that all components support under stress. Infinite if they have no limit.</summary>
    public double LongestStressTick =>
        Components.Select(needs => needs.LongestStressTick).DefaultIfEmpty(double.PositiveInfinity).Min();

    private static IEnumerable<double[]> GetProbes(ScenarioPlan plan, SettingValues values)
    {
        double[] Change(IEnumerable<int> axes, Func<IReadOnlyList<double>, double> choose)
        {
            double[] settings = [.. values.First];
            foreach (var axis in axes)
            {
                settings[axis] = choose(values.GetExtremes(axis));
            }

            return settings;
        }

        yield return values.First;
        var varied = plan.Axes.Index().Where(axis => ChangesInstances(axis.Item)).ToArray();
        var numeric = varied.Where(axis => axis.Item.Unit is not null).Select(axis => axis.Index).ToArray();
        yield return Change(numeric, extremes => extremes[0]);
        yield return Change(numeric, extremes => extremes[^1]);
        foreach (var (index, _) in varied.Where(axis => CanChangeTiming(axis.Item, plan.Campaign)))
        {
            foreach (var value in values.GetExtremes(index))
            {
                yield return Change([index], _ => value);
            }
        }
    }

    private static bool ChangesInstances(Axis axis) =>
        axis.Target is AxisTarget.Instance or AxisTarget.SlotParameter or AxisTarget.Slot or AxisTarget.Substitute;

    private static bool CanChangeTiming(Axis axis, Campaign campaign) =>
        axis.Unit is null || axis.Unit == Second.Info || axis.Unit == Block.Info
        || campaign.Instances.Any(instance => instance.Kind.IsAttack && axis.HasOwner(instance.Name));

    private bool TryInclude(ScenarioPlan plan, double[] settings, Instance[] instances)
    {
        try
        {
            ScenarioFactory.CheckRules(plan, settings);
            ScenarioFactory.StartBlock(plan, settings, instances, 0, null, casePaths: plan.BlockPaths);
            Read(instances, plan.WiringVariants.ResolveSlots(settings));
            return true;
        }
        catch (Exception exception) when (exception is not (OutOfMemoryException or WorkCancelledException))
        {
            // Such settings cannot be simulated. If a cell has them, the run reports the error for that cell.
            return false;
        }
    }

    private void Read(Instance[] instances, IReadOnlyList<InstanceSpec> specs)
    {
        var chains = instances.Where(instance => instance.Component.BlockSeconds > 0)
            .ToDictionary(chain => chain.Name, chain => chain.Component.BlockSeconds, StringComparer.Ordinal);
        var shortest = chains.Values.Min();
        _blockSeconds = chains.Values.Append(_blockSeconds).Min();
        _slowestBlockSeconds = new[] { chains.Values.Max(), _slowestBlockSeconds }.Min();
        foreach (var (index, instance) in instances.Index())
        {
            var names = specs[index].Slots.Values.SelectMany(slot => slot);
            var ownBlock = instance.Component.BlockSeconds
                ?? names.Select(name => chains.GetValueOrDefault(name)).Min();
            _instances[index].Include(instance.Component, ownBlock ?? shortest ?? DefaultBlockSeconds);
        }
    }
}

/// <summary>The shortest tick limits and the longest response time of one instance.</summary>
internal sealed class InstanceNeeds(InstanceSpec instance)
{
    public InstanceSpec Instance => instance;

    /// <summary>The shortest limit that applies at all times, or null. The limits of an attack never do.</summary>
    public TickLimit? Limit { get; private set; }

    /// <summary>The shortest limit that applies under stress, or null. It may be <see cref="Limit"/>.</summary>
    public TickLimit? StressLimit { get; private set; }

    /// <summary>The shortest limit that must not be exceeded, or null.</summary>
    public TickLimit? RequiredLimit { get; private set; }

    /// <summary>The longest tick under stress in seconds. Infinite if there is no limit.</summary>
    public double LongestStressTick => StressLimit?.LongestTick ?? double.PositiveInfinity;

    /// <summary>The shortest response time above 0, in seconds. Infinite if there is none.</summary>
    public double ShortestResponseTime { get; private set; } = double.PositiveInfinity;

    /// <summary>The longest response time in seconds.</summary>
    public double ResponseTime { get; private set; }

    /// <summary>Includes the needs that the instance has with one set of parameter values.</summary>
    public void Include(Component component, double blockSeconds)
    {
        if (component.GetResponseTime(blockSeconds) is > 0 and var responseTime)
        {
            ResponseTime = Math.Max(ResponseTime, responseTime);
            ShortestResponseTime = Math.Min(ShortestResponseTime, responseTime);
        }

        foreach (var limit in component.GetTickLimits(blockSeconds).Where(limit => limit.LongestTick > 0))
        {
            RequiredLimit = limit.IsRequired ? GetShorter(RequiredLimit, limit) : RequiredLimit;
            StressLimit = GetShorter(StressLimit, limit);
            Limit = limit.AppliesOnlyUnderStress || component is Attack ? Limit : GetShorter(Limit, limit);
        }
    }

    private static TickLimit GetShorter(TickLimit? known, TickLimit limit) =>
        known?.LongestTick <= limit.LongestTick ? known : limit;
}
