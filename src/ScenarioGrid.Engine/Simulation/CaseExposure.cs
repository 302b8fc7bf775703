using System.Collections.Concurrent;
using ScenarioGrid.Engine.Campaigns;
using ScenarioGrid.Engine.Statistics;
using ScenarioGrid.Kernel.Components;
using ScenarioGrid.Kernel.Numerics;
using ScenarioGrid.Kernel.Units;

namespace ScenarioGrid.Engine.Simulation;

/// <summary>The amounts at risk in one case (see <see cref="Component.GetExposure"/>).</summary>
/// <remarks>The exposure of a flag or a share is its range. The instances are started only when needed.</remarks>
/// <param name="plan">The plan of the campaign.</param>
/// <param name="settings">The settings of the case.</param>
public sealed class CaseExposure(ScenarioPlan plan, double[] settings)
{
    /// <summary>The largest upper bound of a port that is a share. It includes a tolerance for rounding.</summary>
    private const double MaxShare = 1.001;

    private readonly Dictionary<MeasureSpec, double> _amounts = new(ReferenceEqualityComparer.Instance);
    private Instance[]? _instances;

    /// <summary>The stored amounts of the case, or null to compute them.</summary>
    internal StoredFacts? Facts { get; set; }

    /// <summary>The amounts that equal cases of a campaign have found, by question. May be null.</summary>
    internal ConcurrentDictionary<object, double>? Shared { get; set; }

    private Instance[] Instances => _instances ??= Facts?.Start() ?? Start(plan.Campaign, settings);

    /// <summary>Returns true if the test of a limit allows for a path that loses the whole exposure.</summary>
    public static bool AppliesTo(Campaign campaign, LimitSpec limit) =>
        Tests(limit) && IsExposed(campaign, limit.Measure, limit.AdverseSign);

    /// <summary>Returns true if a path that loses an exposure moves a measure upwards (1) or downwards (-1).</summary>
    public static bool IsExposed(Campaign campaign, int measure, int sign) =>
        IsExposed(campaign, measure, sign, new Lazy<HashSet<int>>(() => StressReach.FindRobbed(campaign)));

    /// <summary>Returns the path that the limits on one side of a measure must allow for, or null.</summary>
    /// <param name="measure">The index of the measure.</param>
    /// <param name="sign">1 for upper limits, and -1 for lower limits.</param>
    public WorstPath? FindWorstPath(int measure, int sign) =>
        plan.Facts.HasWorstPath(measure, sign) ? GetWorstPath(measure, sign) : null;

    /// <summary>Returns true if the test of a limit would allow for the loss of an exposure.</summary>
    internal static bool Tests(LimitSpec limit) =>
        limit.CoversEveryPath() || limit.Estimator.LimitTest == LimitTest.UnobservedLoss;

    internal static bool IsExposed(Campaign campaign, int measure, int sign, Lazy<HashSet<int>> robbed) =>
        GetExposedTerms(campaign, measure, sign, robbed).Any();

    /// <summary>Returns the measured ports through which an exposure moves a measure to one side.</summary>
    internal static IEnumerable<MeasureSpec> GetExposedTerms(
        Campaign campaign, int measure, int sign, Lazy<HashSet<int>> robbed) => GetTerms(campaign, measure)
        .Where(term => IsExposed(term.Measure, sign * term.Factor, robbed)).Select(term => term.Measure);

    /// <summary>Reads what the objectives and limits need from a simulation, which saves another start.</summary>
    /// <param name="started">The instances of a named case, before the first tick of the first block.</param>
    internal void ReadFrom(Instance[] started)
    {
        // An attack that this named case omits has no resources in it.
        bool Differs(Instance instance, int index) => instance.Kind.IsAttack
            && plan.GetAttackParameters(index, settings, plan.GetSchedule(settings)) is var (values, onset)
            && !instance.IsBoundTo(values, onset, instance.Paths);
        if (_instances is not null || started.Where(Differs).Any())
        {
            return;
        }

        _instances = started;
        try
        {
            Array.ForEach(plan.Facts.ExposedTerms, term => GetAmount(term));
        }
        finally
        {
            _instances = null;
        }
    }

    /// <summary>Returns true if a port is a flag or a share, whose exposure is its range.</summary>
    internal static bool IsShare(PortInfo port) => (port.IsFlag || port.IsEvent || port.Unit == Fraction.Info)
        && port is { High: > 0 and <= MaxShare, Aggregation: not Aggregation.Total };

    /// <summary>Returns the path that loses every exposure on one side of a measure.</summary>
    internal WorstPath GetWorstPath(int measure, int sign)
    {
        var campaign = plan.Campaign;
        var extreme = plan.GetFixedAmount(campaign.Measures[measure], settings, Facts);
        var increment = 0.0;
        var isComplete = true;
        foreach (var (term, factor) in GetTerms(campaign, measure))
        {
            if (!IsExposed(term, sign * factor, plan.Facts.Robbed))
            {
                isComplete = false;
                continue;
            }

            var amount = GetAmount(term);
            extreme += sign * factor > 0 ? factor * amount : 0;
            increment += sign * Math.Abs(factor) * amount;
        }

        return isComplete ? new WorstPath(extreme) : new WorstPath(increment, IsIncrement: true);
    }

    private static bool IsExposed(MeasureSpec measure, double direction, Lazy<HashSet<int>> robbed)
    {
        var port = measure.Port;
        if (direction <= 0)
        {
            return IsShare(port) && port.Low == 0;
        }

        return IsShare(port) || port.HasExposure || (port.IsExpectedLoss && robbed.Value.Contains(measure.Instance));
    }

    private static IEnumerable<(MeasureSpec Measure, double Factor)> GetTerms(Campaign campaign, int measure) =>
        campaign.Measures[measure] is { IsSum: true } sum
            ? sum.Terms.Select(term => campaign.Measures[term]).Zip(sum.Factors).Where(term => term.Second != 0)
            : [(campaign.Measures[measure], 1)];

    /// <summary>Starts the instances of a case on one vector of paths.</summary>
    internal static Instance[] Start(Campaign campaign, double[] settings)
    {
        var small = new ScenarioPlan(campaign, Vec.MaxWidth);
        var instances = ScenarioFactory.CreateInstances(small);
        ScenarioFactory.StartBlock(small, settings, instances, blockIndex: 0, last: null, Vec.MaxWidth);
        return instances;
    }

    /// <summary>Returns the exposure of a measured port, or infinity if no instance declares it.</summary>
    private double GetAmount(MeasureSpec measure)
    {
        if (IsShare(measure.Port) || measure.Port.Unit == Fraction.Info)
        {
            return Math.Min(measure.Port.High, 1);
        }

        if (!_amounts.TryGetValue(measure, out var amount))
        {
            var (instance, item) = plan.WiringVariants.ResolveMeasure(measure, settings);
            var port = measure.Port.Name;
            double Find() =>
                FindAmount(instance, Instances[instance].Port(port)[item], [instance]) ?? double.PositiveInfinity;

            var question = (instance, port, item);
            amount = Facts?.GetOrAdd(question, Find) ?? Shared?.GetOrAdd(question, _ => Find()) ?? Find();
            _amounts.Add(measure, amount);
        }

        return amount;
    }

    private double? FindAmount(int instance, Lane? loss, HashSet<int> visited)
    {
        var specs = plan.WiringVariants.ResolveSlots(settings);
        var amount = Instances[instance].Component.GetExposure(loss, plan.Campaign.Grid.Horizon);
        if (amount is not null && !specs[instance].Kind.IsAttack)
        {
            return amount;
        }

        foreach (var (index, other) in specs.Index())
        {
            var canLose = !other.Kind.IsAttack && other.Kind.Ports.Any(port => port.HasExposure);
            var isConnected = RefersTo(specs[instance], other) || RefersTo(other, specs[instance]);
            if (canLose && isConnected && visited.Add(index) && FindAmount(index, null, visited) is { } connected)
            {
                amount = (amount ?? 0) + connected;
            }
        }

        return amount;
    }

    /// <summary>Returns true if one instance has another in a slot, other than as the chain that it runs on.</summary>
    private bool RefersTo(InstanceSpec source, InstanceSpec target) => source.Slots
        .Where(slot => slot.Key != WellKnownNames.Slots.Chain)
        .SelectMany(slot => slot.Value)
        .Any(name => plan.WiringVariants.ResolveInstance(name, settings) == target.Name);
}
