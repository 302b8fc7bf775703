using ScenarioGrid.Engine.Campaigns;
using ScenarioGrid.Engine.Diagnostics;
using ScenarioGrid.Engine.Simulation;

namespace ScenarioGrid.Engine.TimeSteps;

/// <summary>The forms that each shock and attack takes across all cells and stress cases.</summary>
/// <remarks>
/// Only the axes that affect an entry of the stress schedule are combined, so the work does not grow with the number of
/// cells. If these axes have too many combinations, a sample is taken, and each of its variants also covers the
/// settings up to the next one.
/// </remarks>
internal sealed class StressVariants(ScenarioPlan plan, SettingValues values)
{
    private const int MaxCombinations = 256;

    /// <summary>The number of values that <see cref="AxisSample.Thin"/> does not reduce.</summary>
    private const int MinThinnedValues = 3;

    /// <summary>An exponential wait exceeds this multiple of its mean with a probability of 2e-9.</summary>
    private const double MaxWaitInMeans = 20;

    private readonly double _horizon = plan.Campaign.Grid.Horizon;

    private readonly Dictionary<string, StressTime> _declared = plan.Campaign.Shocks.Select(s => (s.Name, s.Time))
        .Concat(plan.Campaign.Crises.Select(crisis => (crisis.Name, crisis.Time)))
        .Concat(plan.Campaign.Instances.Where(i => i.Time is not null).Select(i => (i.Name, Time: i.Time!)))
        .ToDictionary(entry => entry.Name, entry => entry.Time, StringComparer.Ordinal);

    /// <summary>The names of the shocks examined so far that declare no breakpoints.</summary>
    public SortedSet<string> ScannedShocks { get; } = new(StringComparer.Ordinal);

    /// <summary>Returns the variants of a shock that have an effect within the horizon.</summary>
    public IEnumerable<ShockVariant> GetVariants(ShockSpec shock)
    {
        foreach (var (settings, next) in Combine(shock.Name))
        {
            var timing = GetTiming(shock.Name, settings);
            if (CreateProfile(shock, settings, timing) is not { HasEffect: true } profile)
            {
                continue;
            }

            var nextProfile = next is null || next == settings
                ? profile
                : CreateProfile(shock, next, GetTiming(shock.Name, next) with { Onset = timing.Onset }) ?? profile;
            var shifts = nextProfile.Breakpoints.Zip(profile.Breakpoints, (later, earlier) => later - earlier);
            var criticalShifts = nextProfile.HasEffect
                ? nextProfile.CriticalTimes.Zip(profile.CriticalTimes, (later, earlier) => later - earlier)
                : [];
            yield return new ShockVariant(shock.Name, profile, GetOnsets(shock.Name, timing, next))
            {
                BreakpointSpread = Math.Min(_horizon, shifts.Append(0).Max()),
                CriticalSpread = Math.Min(_horizon, criticalShifts.Append(0).Max()),
            };
        }
    }

    /// <summary>Returns the onsets that an attack can have within the horizon.</summary>
    public IEnumerable<OnsetRange> GetOnsets(InstanceSpec attack)
    {
        var onsets =
            from combination in Combine(attack.Name)
            let timing = GetTiming(attack.Name, combination.Settings)
            where timing.Severity > 0 && timing.Onset < _horizon
            select GetOnsets(attack.Name, timing, combination.Next);
        return onsets.Distinct();
    }

    private EffectiveStress GetTiming(string name, double[] settings) => plan.GetSchedule(settings).Of(name);

    private ShockProfile? CreateProfile(ShockSpec shock, double[] settings, EffectiveStress timing)
    {
        var parameters = plan.GetParameterValues(shock, settings);
        if (shock.Kind.Check(parameters).Any())
        {
            return null;
        }

        try
        {
            var created = shock.Kind.CreateShock(parameters);
            if (created.GetBreakpoints(timing.Severity) is null)
            {
                ScannedShocks.Add(shock.Name);
            }

            return new ShockProfile(created, timing, _horizon);
        }
        catch (Exception exception) when (exception is not (OutOfMemoryException or WorkCancelledException))
        {
            // A defective plug-in fails again when it is simulated, and the run reports the error for that cell.
            return null;
        }
    }

    private OnsetRange GetOnsets(string name, EffectiveStress timing, double[]? next)
    {
        if (next is null)
        {
            return new OnsetRange(timing.Onset, _horizon);
        }

        var latest = GetTiming(name, next);
        var delay = latest.Jitters.Sum(jitter => jitter.IsWait ? MaxWaitInMeans * jitter.Seconds : jitter.Seconds);
        return new OnsetRange(timing.Onset, Math.Min(_horizon, latest.Onset + delay));
    }

    /// <summary>
    /// Returns the combinations of the settings that affect an entry. Each comes with the settings up to which it
    /// stands for omitted combinations. These are the same array if none are omitted, and null if they are unbounded.
    /// </summary>
    private IEnumerable<(double[] Settings, double[]? Next)> Combine(string name)
    {
        var samples = Sample(name);
        var count = CountCombinations(samples);
        if (count > MaxCombinations * MinThinnedValues)
        {
            return CombineExtremes(samples).Select(settings => (settings, (double[]?)null));
        }

        return Enumerable.Range(0, (int)count).Select(combination => GetCombination(samples, combination));
    }

    private (double[] Settings, double[]? Next) GetCombination(List<AxisSample> samples, int combination)
    {
        double[] settings = [.. values.First];
        double[] next = [.. values.First];
        foreach (var (axis, levels, isComplete) in samples)
        {
            var level = combination % levels.Length;
            combination /= levels.Length;
            settings[axis] = levels[level];
            next[axis] = levels[isComplete ? level : Math.Min(level + 1, levels.Length - 1)];
        }

        return (settings, next.SequenceEqual(settings) ? settings : next);
    }

    /// <summary>Returns all settings at one end of their range, with each in turn at each of its values.</summary>
    private IEnumerable<double[]> CombineExtremes(List<AxisSample> samples)
    {
        foreach (var end in (Index[])[0, ^1])
        {
            foreach (var (axis, value) in samples.SelectMany(s => s.Values, (sample, value) => (sample.Axis, value)))
            {
                double[] settings = [.. values.First];
                samples.ForEach(sample => settings[sample.Axis] = sample.Values[end]);
                settings[axis] = value;
                yield return settings;
            }
        }
    }

    private static double CountCombinations(List<AxisSample> samples) =>
        samples.Aggregate(1.0, (product, sample) => product * sample.Values.Length);

    /// <summary>Returns the values of the axes that affect an entry, thinned to few combinations.</summary>
    private List<AxisSample> Sample(string name)
    {
        var samples = plan.Axes.Index().Where(axis => Affects(axis.Item, name))
            .Select(axis => KeepLongestDelay(axis.Item, values.GetValues(axis.Index))).ToList();
        while (CountCombinations(samples) > MaxCombinations)
        {
            var thinnable = samples.Where(
                sample => sample.Values.Length > MinThinnedValues && plan.Axes[sample.Axis].Unit is not null);
            if (thinnable.MaxBy(sample => sample.Values.Length) is not { } largest)
            {
                break;
            }

            samples[samples.IndexOf(largest)] = largest.Thin();
        }

        return samples;
    }

    /// <summary>Reduces a random delay to its longest value, whose onsets include those of the shorter ones.</summary>
    private static AxisSample KeepLongestDelay(Axis axis, AxisSample sample) =>
        axis is { Target: AxisTarget.Schedule, Parameter: StressTime.JitterField or StressTime.WaitField }
            ? sample with { Values = [sample.Values[^1]] }
            : sample;

    private bool Affects(Axis axis, string name)
    {
        if (axis.Target != AxisTarget.Schedule)
        {
            return axis.Target == AxisTarget.Shock && axis.HasOwner(name);
        }

        var time = _declared[name];
        var isPassedOn = time.IsNested || axis.Parameter != StressTime.SeverityField;
        return axis.HasOwner(name) || (time.After is not null && isPassedOn && Affects(axis, time.After));
    }
}

/// <summary>The earliest and the latest onset of a variant, in seconds from the start of the scenario.</summary>
internal readonly record struct OnsetRange(double Earliest, double Latest)
{
    /// <summary>Returns the part of the scenario in which a window, given as times since the onset, can lie.</summary>
    public TickWindow Place(TickWindow window) =>
        window with { Start = Earliest + window.Start, End = Latest + window.End };
}

/// <summary>A shock with one set of parameter values and timing.</summary>
/// <param name="Name">The name of the shock.</param>
/// <param name="Profile">Its course from the earliest onset.</param>
/// <param name="Onsets">Its onsets, including random delays.</param>
internal sealed record ShockVariant(string Name, ShockProfile Profile, OnsetRange Onsets)
{
    /// <summary>The longest delay of a breakpoint in the omitted variants that this one covers, in seconds.</summary>
    public double BreakpointSpread { get; init; }

    /// <summary>The same delay for the <see cref="ShockProfile.CriticalTimes"/>.</summary>
    public double CriticalSpread { get; init; }

    /// <summary>Returns how a grid distorts the shock, as a phrase that follows "would", or null.</summary>
    /// <param name="grid">The grid.</param>
    /// <param name="finestTick">The length down to which the grid splits ticks where a shock requires it.</param>
    public string? FindDistortion(TimeGrid grid, double finestTick)
    {
        if (TickLengths.Fits(finestTick, Profile.RequiredTick))
        {
            return null;
        }

        return Onsets.Latest > Onsets.Earliest || CriticalSpread > 0
            ? "change its length or peak by more than 10 % on some paths or in some configurations"
            : Profile.FindDistortion(grid);
    }
}
