using System.Text.Json.Serialization;
using ScenarioGrid.Engine.Diagnostics;
using ScenarioGrid.Kernel.Components;
using ScenarioGrid.Kernel.Units;

namespace ScenarioGrid.Engine.Campaigns;

/// <summary>The ticks of a scenario, which all paths and configurations share. All times are in seconds.</summary>
/// <remarks>
/// <para>
/// The horizon is divided into base ticks of equal length. Where shorter ticks are needed, a base tick is split into
/// equal parts, and those parts are split again, down to the finest tick. The numbers of parts are the prime factors of
/// the ratio of the two lengths, in ascending order. For example, a base tick of 30m is split into ticks of 15m, 5m, 1m
/// and 12s. Every tick therefore starts at a multiple of its own length.
/// </para>
/// <para>
/// A tick's random numbers depend on its start and length, but not on its ordinal. Splitting one base tick therefore
/// leaves the random numbers of the others unchanged.
/// </para>
/// </remarks>
[JsonConverter(typeof(TimeGridConverter))]
public sealed class TimeGrid
{
    // Lengths that differ by less than this share are equal. It absorbs the rounding of decimal fractions.
    private const double Tolerance = 1e-9;

    private readonly int _baseTicks;
    private readonly int[] _splits;
    private readonly long _unitsPerBaseTick;
    private readonly List<Segment> _segments = [];

    private TimeGrid(double baseTick, int baseTicks, int[] splits)
    {
        BaseTick = baseTick;
        _baseTicks = baseTicks;
        _splits = splits;
        _unitsPerBaseTick = splits.Aggregate(1L, (product, parts) => product * parts);
    }

    /// <summary>Length of a tick that is not split. This is the campaign's <c>tick</c>.</summary>
    public double BaseTick { get; }

    /// <summary>Number of ticks.</summary>
    public int Count { get; private set; }

    /// <summary>Length of the scenario.</summary>
    public double Horizon => _baseTicks * BaseTick;

    /// <summary>Length of the longest tick.</summary>
    public double LongestTick => GetLength(_segments.Max(segment => segment.Units));

    /// <summary>Length of the shortest tick.</summary>
    public double ShortestTick => GetLength(_segments.Min(segment => segment.Units));

    /// <summary>True if all ticks have the same length.</summary>
    public bool IsUniform => _segments.Count == 1;

    /// <summary>Returns the tick with the given zero-based ordinal.</summary>
    public TickTime this[int index]
    {
        get
        {
            ArgumentOutOfRangeException.ThrowIfNegative(index);
            ArgumentOutOfRangeException.ThrowIfGreaterThanOrEqual(index, Count);
            var number = FindSegment(index);
            var segment = _segments[number];
            var position = segment.GetPosition(index);
            var previous = index == segment.FirstIndex && number > 0 ? _segments[number - 1] : segment;
            var isLastOfSegment = number + 1 < _segments.Count && _segments[number + 1].FirstIndex == index + 1;
            var next = isLastOfSegment ? _segments[number + 1] : segment;
            return new TickTime
            {
                Index = index,
                Count = Count,
                Start = GetTime(position),
                End = GetTime(position + segment.Units),
                Seconds = GetLength(segment.Units),
                PreviousStart = GetTime(position - previous.Units),
                PreviousSeconds = GetLength(previous.Units),
                NextSeconds = GetLength(next.Units),
                Horizon = Horizon,
                RandomCounter = GetRandomCounter(position, segment.Units),
            };
        }
    }

    /// <summary>Returns numbers that are equal for two grids only if all their ticks are equal.</summary>
    internal IEnumerable<long> GetDefinition() =>
    [
        BitConverter.DoubleToInt64Bits(BaseTick), _baseTicks, Count, _splits.Length, .. _splits.Select(n => (long)n),
        .. _segments.SelectMany(segment => new[] { segment.FirstIndex, segment.FirstPosition, segment.Units }),
    ];

    /// <summary>Creates the grid that has the given <see cref="GetDefinition"/>.</summary>
    internal static TimeGrid FromDefinition(long[] definition)
    {
        const int HeaderLength = 4;
        const int SegmentLength = 3;
        int[] splits = [.. definition.Skip(HeaderLength).Take((int)definition[3]).Select(parts => (int)parts)];
        var baseTick = BitConverter.Int64BitsToDouble(definition[0]);
        var grid = new TimeGrid(baseTick, (int)definition[1], splits) { Count = (int)definition[2] };
        var segments = definition.Skip(HeaderLength + splits.Length).Chunk(SegmentLength);
        grid._segments.AddRange(segments.Select(fields => new Segment((int)fields[0], fields[1], fields[2])));
        return grid;
    }

    /// <summary>Creates a grid in which all ticks have the same length.</summary>
    public static TimeGrid Uniform(double tick, int count)
    {
        ArgumentOutOfRangeException.ThrowIfNegativeOrZero(tick);
        ArgumentOutOfRangeException.ThrowIfNegativeOrZero(count);
        var grid = new TimeGrid(tick, count, []);
        grid.Append(position: 0, units: 1, count);
        return grid;
    }

    /// <summary>Creates a grid whose base ticks are split where shorter ticks are needed.</summary>
    /// <param name="baseTick">Length of a base tick.</param>
    /// <param name="baseTicks">Number of base ticks.</param>
    /// <param name="finestTick">
    /// Length below which no tick is split. If it does not divide the base tick, the next shorter length that does is
    /// used.
    /// </param>
    /// <param name="getLongestTick">
    /// Returns the longest tick that is acceptable everywhere from a start time up to an end time. The interval can
    /// span many base ticks.
    /// </param>
    /// <exception cref="OverflowException">The grid would have more than <see cref="int.MaxValue"/> ticks.</exception>
    public static TimeGrid Create(
        double baseTick, int baseTicks, double finestTick, Func<double, double, double> getLongestTick)
    {
        ArgumentOutOfRangeException.ThrowIfNegativeOrZero(baseTick);
        ArgumentOutOfRangeException.ThrowIfNegativeOrZero(baseTicks);
        ArgumentNullException.ThrowIfNull(getLongestTick);
        var grid = new TimeGrid(baseTick, baseTicks, GetSplits(baseTick, finestTick));
        grid.AppendBaseTicks(first: 0, baseTicks, getLongestTick);
        return grid;
    }

    /// <summary>
    /// Returns a grid in which no tick is longer than the given length. Every tick of this grid consists of one or more
    /// whole ticks of the result.
    /// </summary>
    /// <exception cref="OverflowException">The grid would have more than <see cref="int.MaxValue"/> ticks.</exception>
    public TimeGrid Refine(double longestTick) => Refine(_ => longestTick);

    /// <summary>
    /// Returns a grid in which every tick of this grid consists of one or more whole ticks of a limited length.
    /// </summary>
    /// <param name="getLongestPart">
    /// Returns the longest acceptable part of a tick of the given length. It must not decrease with that length.
    /// </param>
    /// <exception cref="OverflowException">The grid would have more than <see cref="int.MaxValue"/> ticks.</exception>
    public TimeGrid Refine(Func<double, double> getLongestPart)
    {
        ArgumentNullException.ThrowIfNull(getLongestPart);
        var addedSplits = GetSplits(GetLength(1), getLongestPart(ShortestTick));
        var refined = new TimeGrid(BaseTick, _baseTicks, [.. _splits, .. addedSplits]);
        var scale = refined._unitsPerBaseTick / _unitsPerBaseTick;
        foreach (var (number, segment) in _segments.Index())
        {
            var longestPart = getLongestPart(GetLength(segment.Units));
            var longestUnits = refined._unitsPerBaseTick;
            foreach (var parts in refined._splits)
            {
                longestUnits /= Fits(refined.GetLength(longestUnits), longestPart) ? 1 : parts;
            }

            var count = (number + 1 < _segments.Count ? _segments[number + 1].FirstIndex : Count) - segment.FirstIndex;
            var units = Math.Min(segment.Units * scale, longestUnits);
            refined.Append(segment.FirstPosition * scale, units, count * (segment.Units * scale / units));
        }

        return refined;
    }

    /// <summary>
    /// Returns the ordinal of the tick that contains a time. Times outside the horizon give the first or last tick.
    /// </summary>
    public int IndexAt(double seconds)
    {
        var low = 0;
        var high = Count - 1;
        while (low < high)
        {
            var middle = low + (high - low + 1) / 2;
            if (GetStart(middle) <= seconds)
            {
                low = middle;
            }
            else
            {
                high = middle - 1;
            }
        }

        return low;
    }

    /// <summary>Returns the start of a tick. The ordinal <see cref="Count"/> gives the horizon.</summary>
    public double GetStart(int index) => GetTime(_segments[FindSegment(index)].GetPosition(index));

    /// <summary>
    /// Describes the grid, as in "480 ticks of 30 min" or "1,250 ticks of 30 min, down to 12 s around shocks and
    /// attacks".
    /// </summary>
    public string Describe()
    {
        var longest = QuantityFormat.Text(LongestTick, Second.Info);
        var text = FormattableString.Invariant($"{Count:N0} {(Count == 1 ? "tick" : "ticks")} of {longest}");
        return IsUniform
            ? text
            : $"{text}, down to {QuantityFormat.Text(ShortestTick, Second.Info)} around shocks and attacks";
    }

    /// <summary>Returns this grid followed by the later ticks of a longer one with the same base tick.</summary>
    internal TimeGrid Extend(TimeGrid longer)
    {
        double GetLongestTick(double start, double end) => longer[longer.IndexAt((start + end) / 2)].Seconds;
        var extended = new TimeGrid(BaseTick, longer._baseTicks, _splits) { Count = Count };
        extended._segments.AddRange(_segments);
        for (var tick = _baseTicks; tick < longer._baseTicks; tick++)
        {
            extended.AppendBaseTicks(tick, count: 1, GetLongestTick);
        }

        return extended;
    }

    /// <summary>Returns the grid with further base ticks, merged into about a given number of longer ticks.</summary>
    internal TimeGrid ExtendCoarsely(int baseTicks, int maxTicks)
    {
        var extended = new TimeGrid(BaseTick, _baseTicks + baseTicks, _splits) { Count = Count };
        extended._segments.AddRange(_segments);
        var merged = (baseTicks - 1L) / maxTicks + 1;
        for (long tick = _baseTicks; tick < extended._baseTicks; tick += merged)
        {
            var length = Math.Min(merged, extended._baseTicks - tick);
            extended.Append(tick * _unitsPerBaseTick, length * _unitsPerBaseTick, count: 1);
        }

        return extended;
    }

    private static bool Fits(double length, double limit) => length <= limit * (1 + Tolerance);

    /// <summary>Returns the prime factors of the number of parts into which a tick must be split.</summary>
    private static int[] GetSplits(double tick, double finestTick)
    {
        ArgumentOutOfRangeException.ThrowIfNegativeOrZero(finestTick);
        var remaining = checked((int)Math.Ceiling(tick / finestTick * (1 - Tolerance)));
        var factors = new List<int>();
        for (var factor = 2; (long)factor * factor <= remaining; factor++)
        {
            for (; remaining % factor == 0; remaining /= factor)
            {
                factors.Add(factor);
            }
        }

        return remaining > 1 ? [.. factors, remaining] : [.. factors];
    }

    /// <summary>Appends a range of base ticks. It is halved until it needs no splitting or is a single tick.</summary>
    private void AppendBaseTicks(int first, int count, Func<double, double, double> getLongestTick)
    {
        if (count == 1)
        {
            AppendTick(first * _unitsPerBaseTick, _unitsPerBaseTick, depth: 0, getLongestTick);
        }
        else if (_splits.Length == 0 || Fits(BaseTick, getLongestTick(first * BaseTick, (first + count) * BaseTick)))
        {
            Append(first * _unitsPerBaseTick, _unitsPerBaseTick, count);
        }
        else
        {
            AppendBaseTicks(first, count / 2, getLongestTick);
            AppendBaseTicks(first + count / 2, count - count / 2, getLongestTick);
        }
    }

    /// <summary>Appends one tick, or its parts if it is too long.</summary>
    private void AppendTick(long position, long units, int depth, Func<double, double, double> getLongestTick)
    {
        WorkBudget.Check();
        if (units == 1 || Fits(GetLength(units), getLongestTick(GetTime(position), GetTime(position + units))))
        {
            Append(position, units, count: 1);
            return;
        }

        var partUnits = units / _splits[depth];
        for (var part = 0; part < _splits[depth]; part++)
        {
            AppendTick(position + part * partUnits, partUnits, depth + 1, getLongestTick);
        }
    }

    private void Append(long position, long units, long count)
    {
        if (_segments.Count == 0 || _segments[^1].Units != units)
        {
            _segments.Add(new Segment(Count, position, units));
        }

        Count = checked((int)(Count + count));
    }

    private int FindSegment(int index)
    {
        var low = 0;
        var high = _segments.Count - 1;
        while (low < high)
        {
            var middle = (low + high + 1) / 2;
            if (_segments[middle].FirstIndex <= index)
            {
                low = middle;
            }
            else
            {
                high = middle - 1;
            }
        }

        return low;
    }

    /// <summary>
    /// Converts a position to a time. The fraction of the base tick is reduced first, so that a grid and its refinement
    /// give exactly the same time for the same instant.
    /// </summary>
    private double GetTime(long position)
    {
        var (baseTick, offset) = Math.DivRem(position, _unitsPerBaseTick);
        var divisor = _unitsPerBaseTick;
        for (var rest = Math.Abs(offset); rest != 0;)
        {
            var remainder = divisor % rest;
            divisor = rest;
            rest = remainder;
        }

        return baseTick * BaseTick + offset / divisor * BaseTick / (_unitsPerBaseTick / divisor);
    }

    private double GetLength(long units) =>
        units > _unitsPerBaseTick ? BaseTick * (units / _unitsPerBaseTick) : BaseTick / (_unitsPerBaseTick / units);

    /// <summary>
    /// Combines the number of the base tick with the number of the part. The n parts of one depth have the numbers from
    /// n - 1 to 2n - 2, which differ from those of other depths because n at least doubles with each split.
    /// </summary>
    private ulong GetRandomCounter(long position, long units)
    {
        var (baseTick, offset) = Math.DivRem(position, _unitsPerBaseTick);
        var part = _unitsPerBaseTick / units - 1 + offset / units;
        return (ulong)(part & int.MaxValue) << 32 | (ulong)baseTick;
    }

    /// <summary>Consecutive ticks of the same length. Positions and lengths are counted in finest ticks.</summary>
    private readonly record struct Segment(int FirstIndex, long FirstPosition, long Units)
    {
        public long GetPosition(int index) => FirstPosition + (index - FirstIndex) * Units;
    }
}
