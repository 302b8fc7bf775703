using System.Numerics;

namespace ScenarioGrid.Models.Tests.References;

/// <summary>
/// The oracle of a Uniswap v3 pool, in the integer arithmetic of the contract. It is a ring buffer of cumulative ticks,
/// which is written by the first interaction in a block and read by interpolation. A tick here is Uniswap's price step
/// of 0.01 %.
/// </summary>
/// <remarks>
/// Source: Uniswap v3-core @d8b1c635, libraries/Oracle.sol. Unlike in the contract, timestamps do not overflow.
/// </remarks>
public sealed class TickAccumulator
{
    private readonly List<Observation> _observations = [];
    private int _newest;
    private int _cardinalityNext = 1;

    /// <summary>Initialises the buffer with one observation.</summary>
    /// <param name="time">Time of the block, in seconds.</param>
    /// <param name="tick">Tick of the pool.</param>
    /// <param name="liquidity">Liquidity in range.</param>
    public TickAccumulator(long time, int tick, UInt128 liquidity)
    {
        Tick = tick;
        Liquidity = liquidity;
        _observations.Add(new Observation(time, 0, 0));
    }

    /// <summary>Current tick of the pool.</summary>
    public int Tick { get; private set; }

    /// <summary>Current liquidity of the pool.</summary>
    public UInt128 Liquidity { get; private set; }

    /// <summary>
    /// Increases the number of observations that the buffer can store. It takes effect when the write position reaches
    /// the end.
    /// </summary>
    public void Grow(int cardinality) => _cardinalityNext = Math.Max(_cardinalityNext, cardinality);

    /// <summary>
    /// Records an interaction with the pool. It accumulates the previous tick, and then applies the new tick and
    /// liquidity.
    /// </summary>
    public void Update(long time, int tick, UInt128 liquidity)
    {
        var last = _observations[_newest];
        if (last.Time != time)
        {
            var isAtEnd = _newest == _observations.Count - 1;
            var next = Transform(last, time);
            if (isAtEnd && _observations.Count < _cardinalityNext)
            {
                _observations.Add(next);
                _newest++;
            }
            else
            {
                _newest = (_newest + 1) % _observations.Count;
                _observations[_newest] = next;
            }
        }

        Tick = tick;
        Liquidity = liquidity;
    }

    /// <summary>
    /// Returns the cumulative tick and the seconds per liquidity (with 128 fractional bits) at a given number of
    /// seconds before a time.
    /// </summary>
    /// <exception cref="InvalidOperationException">
    /// The time precedes the oldest observation. The contract reverts with OLD in this case.
    /// </exception>
    public (long Tick, BigInteger SecondsPerLiquidity) Observe(long time, long secondsAgo)
    {
        var newest = _observations[_newest];
        var target = time - secondsAgo;
        if (target >= newest.Time)
        {
            var now = target == newest.Time ? newest : Transform(newest, target);
            return (now.CumulativeTick, now.SecondsPerLiquidity);
        }

        var count = _observations.Count;
        var oldest = _observations[(_newest + 1) % count];
        if (target < oldest.Time)
        {
            throw new InvalidOperationException(
                $"OLD: time {target} precedes the oldest observation, at {oldest.Time}");
        }

        var k = 1;
        while (_observations[(_newest + 1 + k) % count].Time < target)
        {
            k++;
        }

        var before = _observations[(_newest + k) % count];
        var after = _observations[(_newest + 1 + k) % count];
        return Between(before, after, target);
    }

    /// <summary>Returns the mean tick over a period that ends now, rounded down.</summary>
    public static long MeanTick(long cumulativeThen, long cumulativeNow, long seconds)
    {
        var difference = cumulativeNow - cumulativeThen;
        var mean = difference / seconds;
        return difference < 0 && difference % seconds != 0 ? mean - 1 : mean;
    }

    private static (long Tick, BigInteger SecondsPerLiquidity) Between(
        Observation before, Observation after, long target)
    {
        if (target == after.Time)
        {
            return (after.CumulativeTick, after.SecondsPerLiquidity);
        }

        // The contract divides first. The mean tick between two observations is an integer, so this is exact.
        var span = after.Time - before.Time;
        var part = target - before.Time;
        return (before.CumulativeTick + (after.CumulativeTick - before.CumulativeTick) / span * part,
            before.SecondsPerLiquidity + (after.SecondsPerLiquidity - before.SecondsPerLiquidity) * part / span);
    }

    private Observation Transform(Observation last, long time)
    {
        var seconds = time - last.Time;
        var liquidity = Liquidity > 0 ? (BigInteger)Liquidity : BigInteger.One;
        return new Observation(
            time,
            last.CumulativeTick + Tick * seconds,
            last.SecondsPerLiquidity + ((BigInteger)seconds << 128) / liquidity);
    }

    private readonly record struct Observation(long Time, long CumulativeTick, BigInteger SecondsPerLiquidity);
}
