using System.Runtime.InteropServices;
using ScenarioGrid.Kernel.Components;
using ScenarioGrid.Kernel.Numerics;

namespace ScenarioGrid.Engine.Simulation;

/// <summary>
/// One measure over the ticks of a block: the port's final, mean, largest, smallest or summed value on each path.
/// </summary>
/// <remarks>A mean over things divides total by total: each tick counts as much as the lane of things has in it. Where
/// what is measured did not happen on a path, its value is not-a-number.</remarks>
public sealed class MeasureLanes
{
    private readonly Lane _port;
    private readonly Over _over;
    private readonly double[] _values;
    private readonly Lane? _things;
    private readonly (Lane Lane, int Row)[] _events;
    private readonly double[] _counts;
    private readonly Lane? _lasts;

    /// <param name="port">What is measured.</param>
    /// <param name="laneOf">Finds a lane of the same instance by the name of its port.</param>
    public MeasureLanes(PortInfo port, Func<string, Lane> laneOf)
    {
        ArgumentNullException.ThrowIfNull(port);
        ArgumentNullException.ThrowIfNull(laneOf);
        _port = laneOf(port.Name);
        _over = port.Over;
        _values = new double[_port.Paths];
        _things = port.MeanOver is { } things ? laneOf(things) : null;
        _events = _things is not null ? [(_things, 0)] : [.. port.OnlyWith.Select(o => (laneOf(o.Port), o.Row))];
        _counts = _events.Length == 0 ? [] : new double[_port.Paths];
        _lasts = port.EndlessWith is { } lasts ? laneOf(lasts) : null;
    }

    /// <summary>Forgets all ticks.</summary>
    public void Clear()
    {
        Array.Clear(_counts);
        Array.Fill(_values, _over switch
        {
            Over.Max => double.NegativeInfinity,
            Over.Min => double.PositiveInfinity,
            _ => 0,
        });
    }

    /// <summary>Takes the tick just made.</summary>
    public void Add()
    {
        if (_over == Over.Final)
        {
            return;
        }

        Count();
        Span<Vec> so = MemoryMarshal.Cast<double, Vec>(_values.AsSpan());
        ReadOnlySpan<Vec> now = MemoryMarshal.Cast<double, Vec>(_port.Span)[..so.Length];
        if (_over is Over.Max or Over.Min)
        {
            var isMax = _over == Over.Max;
            for (var i = 0; i < so.Length; i++)
            {
                // What is not a number is taken, so that it is found.
                Vec next = now[i], best = so[i];
                so[i] = Vec.Select((isMax ? next > best : next < best) | !Vec.Equal(next, next), next, best);
            }
        }
        else if (_things is { } things)
        {
            for (var i = 0; i < so.Length; i++)
            {
                so[i] += now[i] * things[i];
            }
        }
        else
        {
            RowSums.Add(_port.Span, _values);
        }
    }

    /// <summary>Writes the measure of the first paths of the block; infinite where it has not ended.</summary>
    /// <param name="ticks">Ticks taken, for means.</param>
    /// <param name="paths">Receives one value per path.</param>
    public void Read(int ticks, Span<double> paths)
    {
        if (_over == Over.Final)
        {
            Array.Clear(_counts);
            Count();
        }

        ReadOnlySpan<double> values = _over == Over.Final ? _port.Span : _values;
        values[..paths.Length].CopyTo(paths);
        for (var path = 0; path < paths.Length; path++)
        {
            if (!HasData(path))
            {
                paths[path] = double.NaN;
            }
            else if (IsEndless(path))
            {
                paths[path] = double.PositiveInfinity;
            }
            else if (_over == Over.Mean)
            {
                paths[path] /= _things is null ? ticks : _counts[path];
            }
        }
    }

    /// <summary>Adds the port itself as it is now; of what is added up over time, all until now.</summary>
    /// <param name="paths">One value per path.</param>
    /// <param name="factor">Multiplies it.</param>
    public void AddNow(Span<double> paths, double factor)
    {
        ReadOnlySpan<double> now = _over == Over.Total ? _values : _port.Span;
        for (var path = 0; path < paths.Length; path++)
        {
            paths[path] += factor * now[path];
        }
    }

    /// <summary>Adds what the port has come to so far: of a flow its sum, of others what they are now, or, where the
    /// past counts, what is measured of them.</summary>
    public void AddSoFar(Span<double> paths, bool countsPast)
    {
        var isNow = _over == Over.Final || (_over != Over.Total && !countsPast);
        for (var path = 0; path < paths.Length; path++)
        {
            paths[path] += isNow ? _port.Span[path] : _values[path];
        }
    }

    /// <summary>Copies the past of some paths over that of others.</summary>
    public void Copy(ReadOnlySpan<(int From, int To)> paths)
    {
        foreach (var (from, to) in paths)
        {
            _values[to] = _values[from];
            if (_counts.Length > 0)
            {
                _counts[to] = _counts[from];
            }
        }
    }

    /// <summary>False where nothing happened on the path that could be measured; true where it is not known because a
    /// count is broken.</summary>
    public bool HasData(int path) => _counts.Length == 0 || !(_counts[path] <= 0);

    /// <summary>True where what is measured has not ended yet.</summary>
    public bool IsEndless(int path) => _lasts is not null && _lasts.Span[path] > 0;

    private void Count()
    {
        foreach (var (lane, row) in _events)
        {
            RowSums.Add(lane.Row(row), _counts);
        }
    }
}
