using ScenarioGrid.Engine.Simulation;
using ScenarioGrid.Kernel.Numerics;

namespace ScenarioGrid.Testing.Convergence;

/// <summary>The statistics over time of one output or push, for each path of a run.</summary>
internal sealed class PortRecord
{
    private static readonly string[] OrderTimingSuffixes = ["Pace", "Paced", "Steady"];

    private readonly Lane _lane;
    private readonly Lane? _weights;
    private readonly Lane? _totals;
    private readonly int _row;
    private readonly Sums[] _sums;

    private PortRecord(PortInfo port, Instance instance)
    {
        Port = port;
        _lane = instance.Port(port.Name)[0];
        _weights = port.MeanOver is null ? null : instance.Port(port.MeanOver)[0];
        _totals = port.MeanTotal is null ? null : instance.Port(port.MeanTotal)[0];

        // The middle row represents a table, such as a depth ladder.
        _row = _lane.Rows / 2;
        _sums = new Sums[_lane.Vectors];
        for (var i = 0; i < _sums.Length; i++)
        {
            _sums[i].Lowest = double.PositiveInfinity;
            _sums[i].Highest = double.NegativeInfinity;
        }
    }

    public PortInfo Port { get; }

    /// <summary>The value after the last tick.</summary>
    public Sample Final => new(_lane.Row(_row).ToArray());

    /// <summary>The mean over time, or over items if the port is averaged over them.</summary>
    public Sample Mean => Read(sums => sums.Weighted / sums.Weight);

    /// <summary>The sum over the ticks.</summary>
    public Sample Total => Read(sums => sums.Total);

    /// <summary>The mean over time of the sum so far. It is larger if the same total accrues earlier.</summary>
    public Sample MeanRunningTotal => Read(sums => sums.MeanRunningTotal);

    public Sample Lowest => Read(sums => sums.Lowest);

    public Sample Highest => Read(sums => sums.Highest);

    /// <summary>The mean over the paths of the highest value minus the lowest.</summary>
    public double Range => Read(sums => sums.Highest - sums.Lowest).Mean;

    /// <summary>The mean over the paths of the sum of absolute values.</summary>
    public double GrossTotal => Read(sums => sums.GrossTotal).Mean;

    /// <summary>True if the paths differ.</summary>
    public bool IsRandom => Total.IsRandom;

    /// <summary>Creates a record for each output and push.</summary>
    public static PortRecord[] CreateAll(Instance instance) =>
    [
        .. from port in instance.Kind.Ports
           where port.Kind == LaneKind.Output || (port.Kind == LaneKind.Push && !IsOrderTiming(port))
           select new PortRecord(port, instance),
    ];

    /// <summary>Adds the values after a tick.</summary>
    public void Add(in TickTime time)
    {
        var remainingShare = 1 - (time.Start + time.End) / (2 * time.Horizon);
        for (var i = 0; i < _sums.Length; i++)
        {
            ref var sums = ref _sums[i];
            var value = _lane[_row, i];
            var scale = Port.IsMeanOverLevel ? time.Seconds : 1;
            Vec weight = _weights is null ? time.Seconds : _weights[i] * scale;
            sums.Weighted += _totals is null ? value * weight : _totals[i];
            sums.Weight += weight;
            sums.Total += value;
            sums.GrossTotal += Vec.Abs(value);
            sums.MeanRunningTotal += value * remainingShare;
            sums.Lowest = Vec.Min(sums.Lowest, value);
            sums.Highest = Vec.Max(sums.Highest, value);
        }
    }

    /// <summary>Returns true for a push that describes how an order is spread over the blocks of a tick.</summary>
    private static bool IsOrderTiming(PortInfo push) =>
        OrderTimingSuffixes.Any(suffix => push.Route!.Port.EndsWith(suffix, StringComparison.Ordinal));

    /// <summary>Returns a statistic of the paths on which the port is defined.</summary>
    private Sample Read(Func<Sums, Vec> select)
    {
        var values = new List<double>(_lane.Paths);
        foreach (var sums in _sums)
        {
            var vector = select(sums);
            for (var path = 0; path < Vec.Width; path++)
            {
                if (sums.Weight[path] > 0)
                {
                    values.Add(vector[path]);
                }
            }
        }

        return new Sample([.. values]);
    }

    private struct Sums
    {
        public Vec Weighted;
        public Vec Weight;
        public Vec Total;
        public Vec GrossTotal;
        public Vec MeanRunningTotal;
        public Vec Lowest;
        public Vec Highest;
    }
}
