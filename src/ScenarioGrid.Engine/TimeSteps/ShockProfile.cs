using ScenarioGrid.Engine.Campaigns;
using ScenarioGrid.Kernel.Components;
using ScenarioGrid.Kernel.Numerics;

namespace ScenarioGrid.Engine.TimeSteps;

/// <summary>The course of one shock from its onset to the horizon, divided into monotone pieces.</summary>
/// <remarks>
/// Times are seconds of the scenario since the onset, so they include the time scale. The peak is the largest distance
/// of the stress input from its neutral value. The length is the time for which that distance is at least half the peak
/// (the full width at half maximum).
/// </remarks>
public sealed class ShockProfile
{
    /// <summary>The largest share by which a grid may change the length or the peak of a shock.</summary>
    public const double MaxDistortion = 0.1;

    /// <summary>The largest share of its peak by which a shock changes within one tick (assumed).</summary>
    private const double MaxShareOfPeakPerTick = 0.05;

    /// <summary>Stands in for a multiplier of 0, which has no logarithm.</summary>
    private const double MinMultiplier = 1e-9;

    private const int BisectionSteps = 60;

    private readonly Shock _shock;
    private readonly EffectiveStress _timing;
    private readonly double _neutral;

    /// <summary>The ends of the pieces, in the shock's own time.</summary>
    private readonly double[] _ends;

    private readonly double _peak;
    private readonly List<(double Start, double End)> _nearPeak;

    public ShockProfile(Shock shock, EffectiveStress timing, double horizon)
    {
        _shock = shock;
        _timing = timing;
        _neutral = shock.ValueAt(0, severity: 0);
        var duration = Math.Max(0, horizon - timing.Onset) / timing.Scale;
        var breakpoints = shock.GetBreakpoints(timing.Severity) ?? BreakpointScan.Find(GetDistance, duration);
        Breakpoints = [.. breakpoints.Select(time => time * timing.Scale)];
        _ends = duration > 0 ? [.. breakpoints.Where(t => t > 0 && t < duration).Distinct().Order(), duration] : [];
        var extremes = GetPieces().SelectMany(piece => (double[])[piece.First, piece.Last]).ToArray();
        _peak = extremes.Select(GetDistance).DefaultIfEmpty().MaxBy(Math.Abs);
        PeakLevel = extremes.Select(time => Math.Abs(GetLevel(time))).DefaultIfEmpty().Max();
        MaxChangePerTick = Math.Min(shock.MaxChangePerTick, MaxShareOfPeakPerTick * PeakLevel);
        Periods = FindPeriodsAbove(0.5);
        _nearPeak = FindPeriodsAbove(1 - MaxDistortion);
    }

    /// <summary>The breakpoints in the order of their declaration, including those beyond the horizon.</summary>
    public IReadOnlyList<double> Breakpoints { get; }

    /// <summary>True if the shock changes its stress input by a finite amount within the horizon.</summary>
    public bool HasEffect => _peak != 0 && double.IsFinite(_peak);

    /// <summary>The largest absolute increment, or logarithm of a multiplier, within the horizon.</summary>
    public double PeakLevel { get; }

    /// <summary>The largest change within one tick. For a multiplier, it applies to the logarithm.</summary>
    public double MaxChangePerTick { get; }

    /// <summary>The periods in which the shock has at least half its peak.</summary>
    public IReadOnlyList<(double Start, double End)> Periods { get; }

    /// <summary>The total length of the <see cref="Periods"/>.</summary>
    public double Length => Periods.Sum(period => period.End - period.Start);

    /// <summary>
    /// The longest tick at the <see cref="CriticalTimes"/> that preserves the length and the peak for any onset.
    /// </summary>
    public double RequiredTick =>
        Math.Min(MaxDistortion * Length / Periods.Count, _nearPeak.Max(period => period.End - period.Start));

    /// <summary>The times at which the length of the tick determines the simulated length and peak.</summary>
    public IEnumerable<double> CriticalTimes => Periods.SelectMany(period => (double[])[period.Start, period.End])
        .Append(_nearPeak.MaxBy(period => period.End - period.Start).Start);

    /// <summary>Returns the times at which the stress input jumps by more than one tick may span.</summary>
    public IEnumerable<double> FindJumps()
    {
        var before = 0.0;
        foreach (var (first, last) in GetPieces())
        {
            if (Math.Abs(GetLevel(first) - before) > MaxChangePerTick)
            {
                yield return first * _timing.Scale;
            }

            before = GetLevel(last);
        }
    }

    /// <summary>Returns the periods in which the stress input changes at a nearly constant rate, in order.</summary>
    /// <param name="shortest">The length below which a period is not divided further.</param>
    internal List<ShockPhase> FindPhases(double shortest)
    {
        var phases = new List<ShockPhase>();
        foreach (var (first, last) in GetPieces())
        {
            AddPhases(first, last, shortest / _timing.Scale, phases);
        }

        return phases;
    }

    /// <summary>
    /// Returns how a grid distorts the shock, as a phrase that follows "would", or null if it does not. A tick applies
    /// the value that the shock has at its start.
    /// </summary>
    public string? FindDistortion(TimeGrid grid)
    {
        double GetNextStart(double elapsed)
        {
            var time = _timing.Onset + elapsed;
            var index = grid.IndexAt(time);
            return grid.GetStart(grid.GetStart(index) < time ? index + 1 : index);
        }

        double GetSimulatedLength((double Start, double End) period) =>
            GetNextStart(period.End) - GetNextStart(period.Start);

        var simulated = Periods.Sum(GetSimulatedLength);
        if (simulated == 0)
        {
            return "skip it";
        }

        if (Math.Abs(simulated - Length) > MaxDistortion * Length * (1 + 1e-6))
        {
            return $"change its length from {TickLengths.Format(Length)} to {TickLengths.Format(simulated)}";
        }

        return _nearPeak.Sum(GetSimulatedLength) == 0 ? "miss its peak by more than 10 %" : null;
    }

    /// <summary>Returns the first and the last instant of each piece, in the shock's own time.</summary>
    private IEnumerable<(double First, double Last)> GetPieces() =>
        _ends.Select((end, piece) => (piece == 0 ? 0 : _ends[piece - 1], Math.BitDecrement(end)));

    private double GetDistance(double time) => _shock.ValueAt(time, _timing.Severity) - _neutral;

    /// <summary>Returns an increment, or the logarithm of a multiplier.</summary>
    private double GetLevel(double time) => _neutral == 0
        ? GetDistance(time)
        : LaneMath.Log(Math.Max(_shock.ValueAt(time, _timing.Severity), MinMultiplier));

    private void AddPhases(double first, double last, double shortest, List<ShockPhase> phases)
    {
        var from = GetLevel(first);
        var to = GetLevel(last);
        var change = Math.Abs(to - from);
        if (change == 0 || !double.IsFinite(change))
        {
            return;
        }

        bool IsNearChord(double share) =>
            Math.Abs(GetLevel(first + share * (last - first)) - from - share * (to - from)) <= 0.05 * change;

        var isLinear = IsNearChord(0.25) && IsNearChord(0.5) && IsNearChord(0.75);
        if (isLinear || change <= MaxChangePerTick || last - first <= shortest)
        {
            var longestTick = (last - first) * _timing.Scale * MaxChangePerTick / change;
            var window = new TickWindow(first * _timing.Scale, last * _timing.Scale, longestTick);
            phases.Add(new ShockPhase(window, IsBuildingUp: Math.Abs(to) > Math.Abs(from)));
            return;
        }

        var middle = (first + last) / 2;
        AddPhases(first, middle, shortest, phases);
        AddPhases(middle, last, shortest, phases);
    }

    private List<(double Start, double End)> FindPeriodsAbove(double shareOfPeak)
    {
        bool IsAbove(double time) => GetDistance(time) / _peak >= shareOfPeak;

        var periods = new List<(double Start, double End)>();
        foreach (var (first, last) in GetPieces().Where(piece => IsAbove(piece.First) || IsAbove(piece.Last)))
        {
            var start = (IsAbove(first) ? first : FindCrossing(first, last, IsAbove)) * _timing.Scale;
            var end = (IsAbove(last) ? Math.BitIncrement(last) : FindCrossing(first, last, IsAbove)) * _timing.Scale;
            if (periods.Count > 0 && periods[^1].End == start)
            {
                start = periods[^1].Start;
                periods.RemoveAt(periods.Count - 1);
            }

            periods.Add((start, end));
        }

        return periods;
    }

    /// <summary>Returns the first time at which a condition differs from its initial value, by bisection.</summary>
    private static double FindCrossing(double low, double high, Func<double, bool> condition)
    {
        var initial = condition(low);
        for (var step = 0; step < BisectionSteps; step++)
        {
            var middle = (low + high) / 2;
            if (condition(middle) == initial)
            {
                low = middle;
            }
            else
            {
                high = middle;
            }
        }

        return high;
    }
}

/// <summary>A period in which a shock changes its stress input at a nearly constant rate.</summary>
/// <param name="Window">The period since the onset, with the tick that spans the largest acceptable change.</param>
/// <param name="IsBuildingUp">True if the stress input moves away from its neutral value.</param>
internal readonly record struct ShockPhase(TickWindow Window, bool IsBuildingUp);
