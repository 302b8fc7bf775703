namespace ScenarioGrid.Import.Chains;

/// <summary>The number of blocks or calls in a request, adapted to the limits of a provider.</summary>
/// <remarks>
/// Sizes follow the series 1, 2, 5, 10, 20 and so on, because providers' limits are round numbers. The size grows again
/// after a number of successes, because a limit on results applies only to busy ranges. That number doubles after each
/// failed attempt to grow, so that a fixed limit wastes few requests.
/// </remarks>
/// <param name="max">The first and largest size.</param>
internal sealed class RequestSize(long max)
{
    private const int MaxSuccessesBeforeGrowth = 256;

    private static readonly long[] Series = CreateSeries();

    private readonly long _max = max;
    private int _successes;
    private int _successesBeforeGrowth = 4;
    private bool _hasJustGrown;

    public long Current { get; private set; } = max;

    public void RecordSuccess()
    {
        _hasJustGrown = false;
        _successes++;
        if (_successes >= _successesBeforeGrowth && Current < _max)
        {
            Current = Math.Min(Series.FirstOrDefault(size => size > Current, _max), _max);
            _successes = 0;
            _hasJustGrown = true;
        }
    }

    /// <summary>Reduces the size below that of a rejected request, which must be above 1.</summary>
    public void RecordRejection(long rejectedSize)
    {
        if (_hasJustGrown)
        {
            _successesBeforeGrowth = Math.Min(2 * _successesBeforeGrowth, MaxSuccessesBeforeGrowth);
        }

        Current = Series.Last(size => size < rejectedSize);
        _successes = 0;
        _hasJustGrown = false;
    }

    private static long[] CreateSeries()
    {
        var sizes = new List<long>();
        for (long power = 1; power <= 100_000_000; power *= 10)
        {
            sizes.AddRange(power, 2 * power, 5 * power);
        }

        return [.. sizes];
    }
}
