using System.Runtime.InteropServices;
using ScenarioGrid.Engine.Campaigns;
using ScenarioGrid.Kernel.Components;
using ScenarioGrid.Kernel.Numerics;

namespace ScenarioGrid.Engine.Simulation;

/// <summary>
/// The accumulator of one measure over the ticks of a block. For each path it yields the port's final value, mean,
/// maximum, minimum or total.
/// </summary>
/// <remarks>
/// A time average weights each tick by its length. A mean per item (such as latency per request) weights each
/// tick by its number of items. If the measured event did not occur on a path, the value of that path is NaN.
/// </remarks>
internal sealed class MeasureAccumulator
{
    private readonly Lane _port;
    private readonly Aggregation _aggregation;
    private readonly double[] _values;
    private readonly Lane? _weights;
    private readonly Lane? _totals;
    private readonly bool _isWeightALevel;
    private readonly (Lane Lane, int Row)[] _events;
    private readonly double[] _counts;
    private readonly Lane? _ongoing;
    private readonly double _censoredValue;
    private readonly WorstHorizon? _worstHorizon;
    private readonly double[] _worst;
    private readonly double[] _latest;
    private double _duration;
    private int _ticks;

    /// <param name="port">The port to measure.</param>
    /// <param name="findLane">Returns the lane of the same instance with the given port name.</param>
    /// <param name="worstHorizon">The horizons of which the worst counts, or null.</param>
    public MeasureAccumulator(PortInfo port, Func<string, Lane> findLane, WorstHorizon? worstHorizon = null)
    {
        ArgumentNullException.ThrowIfNull(port);
        ArgumentNullException.ThrowIfNull(findLane);
        _port = findLane(port.Name);
        _aggregation = port.Aggregation;
        _values = new double[_port.Paths];
        _weights = port.MeanOver is { } weights ? findLane(weights) : null;
        _totals = port.MeanTotal is { } totals ? findLane(totals) : null;
        _isWeightALevel = port.IsMeanOverLevel;
        _events = _weights is not null ? [(_weights, 0)] : [.. port.DefinedWhen.Select(o => (findLane(o.Port), o.Row))];
        _counts = _events.Length == 0 ? [] : new double[_port.Paths];
        _ongoing = port.CensoredWhen is { } ongoing ? findLane(ongoing) : null;
        _censoredValue = port.Aggregation == Aggregation.Total ? double.PositiveInfinity : port.High;
        _worstHorizon = worstHorizon;
        _worst = worstHorizon is null ? [] : new double[_port.Paths];
        _latest = [.. _worst];
    }

    /// <summary>False if the measure only reads a final value, so that <see cref="Add"/> has no effect.</summary>
    public bool NeedsEveryTick => _aggregation != Aggregation.Final || _worstHorizon is not null;

    /// <summary>Sets <see cref="Lane.IsRead"/> on the lanes that the measure depends on.</summary>
    public void MarkLanesAsRead()
    {
        _port.IsRead = true;
        _totals?.IsRead = true;
        _ongoing?.IsRead = true;
        foreach (var (lane, _) in _events)
        {
            lane.IsRead = true;
        }
    }

    /// <summary>Resets the accumulator.</summary>
    public void Clear()
    {
        _duration = 0;
        _ticks = 0;
        Array.Fill(_worst, double.NaN);
        Array.Clear(_counts);
        Array.Fill(_values, _aggregation switch
        {
            Aggregation.Max => double.NegativeInfinity,
            Aggregation.Min => double.PositiveInfinity,
            _ => 0,
        });
    }

    /// <summary>Returns a copy of what has been accumulated, apart from the worst horizon.</summary>
    public Totals Save() => new([.. _values], [.. _counts], _duration, _ticks);

    /// <summary>Goes on from the totals of the same port and aggregation.</summary>
    public void Restore(Totals totals)
    {
        totals.Values.CopyTo(_values, 0);
        totals.Counts.CopyTo(_counts, 0);
        _duration = totals.Duration;
        _ticks = totals.Ticks;
    }

    /// <summary>Accumulates the tick that has just completed.</summary>
    /// <param name="duration">The length of the tick in any fixed unit, which is its weight in a time average.</param>
    public void Add(double duration)
    {
        Accumulate(duration);
        if (_worstHorizon is not null && _ticks >= _worstHorizon.FirstTick)
        {
            KeepWorst(_worstHorizon);
        }

        _ticks++;
    }

    private void KeepWorst(WorstHorizon horizon)
    {
        if (_aggregation != Aggregation.Final || _ongoing is not null || _events.Length > 0)
        {
            Read(_latest);
            _latest.CopyTo(_worst, 0);
            return;
        }

        var worst = MemoryMarshal.Cast<double, Vec>(_worst.AsSpan());
        ReadOnlySpan<Vec> now = MemoryMarshal.Cast<double, Vec>(_port.Span);
        for (var i = 0; i < worst.Length; i++)
        {
            worst[i] = Vec.Select(horizon.IsWorse(worst[i], now[i]), worst[i], now[i]);
        }
    }

    private void Accumulate(double duration)
    {
        if (_aggregation == Aggregation.Final)
        {
            return;
        }

        if (_weights is null)
        {
            CountEvents();
        }

        Span<Vec> accumulated = MemoryMarshal.Cast<double, Vec>(_values.AsSpan());
        ReadOnlySpan<Vec> now = MemoryMarshal.Cast<double, Vec>(_port.Span)[..accumulated.Length];
        if (_aggregation is Aggregation.Max or Aggregation.Min)
        {
            var isMax = _aggregation == Aggregation.Max;
            for (var i = 0; i < accumulated.Length; i++)
            {
                // NaN is propagated so that it is detected later.
                var next = now[i];
                var extreme = accumulated[i];
                var isMoreExtreme = isMax ? next > extreme : next < extreme;
                accumulated[i] = Vec.Select(isMoreExtreme | !Vec.Equal(next, next), next, extreme);
            }
        }
        else if (_weights is { } weights)
        {
            Span<Vec> counts = MemoryMarshal.Cast<double, Vec>(_counts.AsSpan());
            var scale = _isWeightALevel ? duration : 1;
            for (var i = 0; i < accumulated.Length; i++)
            {
                accumulated[i] += _totals is null ? now[i] * (weights[i] * scale) : _totals[i];
                counts[i] += weights[i] * scale;
            }
        }
        else if (_aggregation == Aggregation.Mean)
        {
            _duration += duration;
            for (var i = 0; i < accumulated.Length; i++)
            {
                accumulated[i] += now[i] * duration;
            }
        }
        else
        {
            RowSums.Add(_port.Span, _values);
        }
    }

    /// <summary>Writes the measure for the first paths of the block. A censored value is its upper bound.</summary>
    /// <param name="paths">Receives one value per path.</param>
    public void Read(Span<double> paths)
    {
        if (_aggregation == Aggregation.Final)
        {
            Array.Clear(_counts);
            CountEvents();
        }

        ReadOnlySpan<double> values = _aggregation == Aggregation.Final ? _port.Span : _values;
        values[..paths.Length].CopyTo(paths);
        for (var path = 0; path < paths.Length; path++)
        {
            if (IsCensored(path))
            {
                paths[path] = _censoredValue;
            }
            else if (!HasData(path))
            {
                paths[path] = double.NaN;
            }
            else if (_aggregation == Aggregation.Mean)
            {
                paths[path] /= _weights is null ? _duration : _counts[path];
            }

            if (_worstHorizon is not null && _worstHorizon.IsWorse(_worst[path], paths[path]))
            {
                paths[path] = _worst[path];
            }
        }
    }

    /// <summary>
    /// Returns the first path whose value is not finite although it is neither missing nor censored, or -1.
    /// </summary>
    /// <param name="paths">The values that <see cref="Read"/> has written.</param>
    /// <param name="unpaddedCount">The number of paths before the padding, which is ignored.</param>
    public int FindFault(ReadOnlySpan<double> paths, int unpaddedCount)
    {
        for (var path = 0; path < Math.Min(paths.Length, unpaddedCount); path++)
        {
            if (!double.IsFinite(paths[path]) && HasData(path) && !IsCensored(path))
            {
                return path;
            }
        }

        return -1;
    }

    /// <summary>Adds the port's current value, or its running total if the port is summed over time.</summary>
    /// <param name="paths">The per-path values to add to.</param>
    /// <param name="factor">The multiplier applied before adding.</param>
    public void AddCurrent(Span<double> paths, double factor)
    {
        ReadOnlySpan<double> now = _aggregation == Aggregation.Total ? _values : _port.Span;
        for (var path = 0; path < paths.Length; path++)
        {
            paths[path] += factor * now[path];
        }
    }

    /// <summary>
    /// Returns false if the measured event did not occur on the path. Returns true for a count of NaN, so that the
    /// fault is not hidden.
    /// </summary>
    public bool HasData(int path) => _counts.Length == 0 || !(_counts[path] <= 0);

    /// <summary>
    /// Returns true if the value is censored, which means that the measured episode has not ended yet.
    /// </summary>
    public bool IsCensored(int path) => _ongoing is not null && _ongoing.Span[path] > 0;

    private void CountEvents()
    {
        foreach (var (lane, row) in _events)
        {
            RowSums.Add(lane.Row(row), _counts);
        }
    }

    /// <summary>The state of an accumulator between two ticks.</summary>
    public sealed record Totals(double[] Values, double[] Counts, double Duration, int Ticks);
}
