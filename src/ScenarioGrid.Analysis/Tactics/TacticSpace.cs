using System.Collections.Concurrent;
using ScenarioGrid.Analysis.Pareto;
using ScenarioGrid.Engine.Campaigns;
using ScenarioGrid.Engine.Cases;
using ScenarioGrid.Engine.Diagnostics;
using ScenarioGrid.Engine.Simulation;
using ScenarioGrid.Kernel.Components;
using ScenarioGrid.Kernel.Numerics;

namespace ScenarioGrid.Analysis.Tactics;

/// <summary>The unpinned tactics of one attack in one configuration and case.</summary>
/// <remarks>
/// The onset is the last dimension. Its positions span the horizon, so that a position is the same time in every
/// configuration, and an onset is brought forward if the attack could not finish. The scenario is started once, however
/// many tactics are tried. Any number of threads may use a space.
/// </remarks>
internal sealed class TacticSpace
{
    /// <summary>The number of short ticks between the end of an attack and the horizon, for its settlement.</summary>
    private const int SettlementTicks = 8;

    private const string RepeatParameter = "repeat";

    private readonly Campaign _campaign;
    private readonly int _attack;
    private readonly double[] _values;
    private readonly ConcurrentDictionary<string, double> _durations = new(StringComparer.Ordinal);
    private readonly List<TacticDimension> _dimensions = [];
    private readonly AttackSurroundings? _surroundings;
    private OnsetScale? _onset;

    /// <param name="campaign">The campaign.</param>
    /// <param name="settings">The settings of the cell, followed by those of the stress case, if any.</param>
    /// <param name="attack">The index of the attack among the instances.</param>
    public TacticSpace(Campaign campaign, double[] settings, int attack)
    {
        _campaign = campaign with { Measures = [] };
        _attack = attack;
        var plan = new ScenarioPlan(_campaign, Vec.MaxWidth);
        _values = plan.GetParameterValues(attack, settings);
        var gate = Attack.Kind.IndexOf(WellKnownNames.Parameters.Rational);
        var gateKey = $"{Attack.Name}.{WellKnownNames.Parameters.Rational}";
        HasGate = gate >= 0 && _values[gate] != 0 && plan.Axes.All(axis => !axis.Sets(gateKey));
        MaxLoss = GetMaxLoss(plan, settings, attack);
        try
        {
            _surroundings = new AttackSurroundings(plan, settings, attack, out var started);
            AddParameters(started, _surroundings.BlockSeconds);
            AddOnset(plan.GetSchedule(settings));
        }
        catch (Exception exception) when (exception is not (OutOfMemoryException or WorkCancelledException))
        {
            Error = $"{Attack.Name} could not list its tactics: {exception.Message}";
        }
    }

    /// <summary>The dimensions of a <see cref="Tactic"/>.</summary>
    public IReadOnlyList<TacticDimension> Dimensions => _dimensions;

    /// <summary>True if a search may turn off the attacker's own test of profitability.</summary>
    public bool HasGate { get; }

    /// <summary>
    /// The loss that the attacker accepts in USD. It is infinite for an attacker who is not rational.
    /// </summary>
    public double MaxLoss { get; }

    /// <summary>The reason why the space is incomplete, such as a defect of a plug-in, or null.</summary>
    public string? Error { get; }

    /// <summary>The index of the onset among the dimensions, or null if it is pinned.</summary>
    public int? OnsetDimension => _onset is null ? null : _dimensions.Count - 1;

    /// <summary>The positions of the onset at which other entries of the stress schedule begin.</summary>
    public IReadOnlyList<double> StressOnsets { get; private set; } = [];

    /// <summary>The tactic in the campaign file.</summary>
    public Tactic Written => new(new double?[_dimensions.Count], IsGated: true);

    /// <summary>The inputs of each tactic that outlasts the horizon, and is therefore outside the dimensions.</summary>
    public List<InputOverride[]> SlowTactics { get; } = [];

    private InstanceSpec Attack => _campaign.Instances[_attack];

    /// <summary>Returns the <see cref="MaxLoss"/> of an attack without starting its scenario.</summary>
    public static double GetMaxLoss(ScenarioPlan plan, double[] settings, int attack)
    {
        var kind = plan.Campaign.Instances[attack].Kind;
        var gate = kind.IndexOf(WellKnownNames.Parameters.Rational);
        var resources = plan.GetAttackParameters(attack, settings, plan.GetSchedule(settings)).Values;
        return gate < 0 || plan.GetParameterValues(attack, settings)[gate] != 0
            ? resources.ElementAtOrDefault(kind.IndexOf(WellKnownNames.Parameters.MaxLoss))
            : double.PositiveInfinity;
    }

    /// <summary>Returns the inputs that make the attack use a tactic, or null if its rules forbid them.</summary>
    public IReadOnlyList<InputOverride>? GetOverrides(Tactic tactic)
    {
        double[] values = [.. _values];
        var overrides = new List<InputOverride>();
        foreach (var (dimension, position) in _dimensions.Zip(tactic.Positions))
        {
            var value = dimension.GetValue(position);
            if (dimension.Name == WellKnownNames.Onset)
            {
                value = Math.Min(value, _onset!.GetLatest(GetDuration(values)));
            }
            else
            {
                values[Attack.Kind.IndexOf(dimension.Name)] = value;
            }

            overrides.Add(new InputOverride(Attack.Name, dimension.Name, value));
        }

        if (HasGate && !tactic.IsGated)
        {
            overrides.Add(new InputOverride(Attack.Name, WellKnownNames.Parameters.Rational, 0));
        }

        return Attack.Kind.Check(values).Any() ? null : overrides;
    }

    /// <summary>Returns a tactic in the form that carries over to other configurations.</summary>
    public IReadOnlyList<TacticPosition> Export(Tactic tactic) =>
    [
        .. _dimensions.Zip(tactic.Positions)
            .Where(pair => pair.Second is not null)
            .Select(pair => new TacticPosition(pair.First.Name, pair.Second!.Value)),
    ];

    /// <summary>Returns the tactic with the positions that were found in another configuration or case.</summary>
    public Tactic Import(IReadOnlyList<TacticPosition> positions) => new(
        [.. _dimensions.Select(dimension => positions.FirstOrDefault(p => p.Parameter == dimension.Name)?.Position)],
        IsGated: true);

    private void AddParameters(Attack attack, double blockSeconds)
    {
        var unpinned = attack.GetTacticRanges(blockSeconds).Where(r => !Attack.PinnedTactics.Contains(r.Parameter));
        foreach (var ranges in unpinned.GroupBy(range => range.Parameter))
        {
            var index = Attack.Kind.IndexOf(ranges.Key);
            if (index < 0 || Attack.Kind.Parameters[index] is not { Role: ParameterRole.Tactic } parameter)
            {
                throw new InvalidOperationException($"{ranges.Key} has a range but is not a tactic");
            }

            var permitted = ranges.Select(range => Restrict(range, parameter));
            var isChoice = parameter.Unit is null;
            _dimensions.Add(new TacticDimension(permitted, _values[index], isChoice, parameter.IsInteger));
        }

        foreach (var tactic in attack.GetSlowTactics())
        {
            var free = tactic.Where(setting => !Attack.PinnedTactics.Contains(setting.Key));
            var changed = free.Where(setting => setting.Value != _values[Attack.Kind.IndexOf(setting.Key)]).ToList();
            if (changed.Count > 0)
            {
                SlowTactics.Add([.. changed.Select(item => new InputOverride(Attack.Name, item.Key, item.Value))]);
            }
        }
    }

    private static TacticRange Restrict(TacticRange range, ParameterInfo parameter)
    {
        var low = Math.Clamp(range.Low, parameter.Low, parameter.High);
        var high = Math.Clamp(range.High, parameter.Low, parameter.High);
        var fitsScale = range.Scale switch
        {
            TacticScale.Logarithmic => low > 0,
            TacticScale.LogDistanceFromOne => low > 1 || high < 1,
            _ => true,
        };
        return low == high || (low < high && double.IsFinite(high - low) && fitsScale)
            ? range with { Low = low, High = high }
            : throw new InvalidOperationException(FormattableString.Invariant(
                $"{range.Low} to {range.High} is not a valid {range.Scale} range of {range.Parameter}"));
    }

    private void AddOnset(StressTimes schedule)
    {
        if (Attack.PinnedTactics.Contains(WellKnownNames.Onset))
        {
            return;
        }

        // The entries that follow the attack move with it and must also begin within the horizon.
        var atZero = schedule.With([new ScheduleChange(Attack.Name, 0, 0)]);
        var atOne = schedule.With([new ScheduleChange(Attack.Name, 0, 1)]);
        var entries = _campaign.Shocks.Select(shock => shock.Name)
            .Concat(_campaign.Instances.Where(instance => instance.Kind.IsAttack).Select(attack => attack.Name))
            .ToLookup(name => atOne.Of(name).Onset > atZero.Of(name).Onset, name => atZero.Of(name).Onset);
        var earliest = atZero.Of(Attack.Name).Onset;
        var scale = Attack.Time is { IsNested: true, After: { } parent } ? schedule.Of(parent).Scale : 1;
        var grid = _campaign.Grid;
        var shortTick = _campaign.StressTick ?? Math.Min(grid.BaseTick, Math.Max(_campaign.BlockSeconds, 12));
        var available = grid.Horizon - SettlementTicks * shortTick - earliest;
        _onset = new OnsetScale(available, entries[true].Append(earliest).Max() - earliest, scale);
        var range = new TacticRange(WellKnownNames.Onset, 0, _onset.GetLatest(0));
        var dimension = new TacticDimension([range], Attack.Time!.At, isChoice: false, isInteger: true);
        _dimensions.Add(dimension);
        StressOnsets = [.. entries[false].Select(time => dimension.GetPosition((time - earliest) / scale)).Distinct()];
    }

    /// <summary>Returns the seconds that the first attempt needs. Later ones need not fit the horizon.</summary>
    private double GetDuration(double[] tactic)
    {
        var repeat = Attack.Kind.IndexOf(RepeatParameter);
        double[] values = [.. tactic.Select((value, index) => index == repeat ? 0 : value)];
        var key = string.Join(' ', values.Select(BitConverter.DoubleToInt64Bits));
        return _durations.GetOrAdd(key, _ => ComputeDuration(values));
    }

    private double ComputeDuration(double[] values)
    {
        try
        {
            return double.MaxNumber(_surroundings!.Start(values).GetResponseTime(_surroundings.BlockSeconds), 0);
        }
        catch (Exception exception) when (exception is not (OutOfMemoryException or WorkCancelledException))
        {
            // Such a tactic fails again when it is simulated, and the search reports that error.
            return 0;
        }
    }

    /// <summary>The relation between the key <c>at</c> and the time that remains for the attack.</summary>
    /// <param name="Available">The seconds from the earliest onset to the time by which the attack must end.</param>
    /// <param name="LastFollower">The seconds from the onset to that of the last entry that follows the attack.</param>
    /// <param name="Scale">The seconds by which the onset moves per second of <c>at</c>.</param>
    private sealed record OnsetScale(double Available, double LastFollower, double Scale)
    {
        public double GetLatest(double duration) =>
            Math.Max(0, Math.Floor((Available - Math.Max(duration, LastFollower)) / Scale));
    }
}
