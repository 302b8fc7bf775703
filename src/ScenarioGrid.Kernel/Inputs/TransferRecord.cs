namespace ScenarioGrid.Kernel.Inputs;

/// <summary>One recorded request for a withdrawal.</summary>
/// <param name="Time">The time in seconds since a midnight.</param>
/// <param name="Amount">The value in USD.</param>
public readonly record struct Transfer(double Time, double Amount);

/// <summary>The withdrawals of a bridge over whole days. The record repeats after its last day.</summary>
public sealed class TransferRecord : IInputData
{
    /// <summary>The length of a day in seconds.</summary>
    public const double DaySeconds = 86_400;

    private readonly Transfer[] _transfers;
    private readonly double[] _amountsBefore;

    private TransferRecord(Transfer[] sorted, int days)
    {
        _transfers = sorted;
        _amountsBefore = new double[sorted.Length + 1];
        for (var row = 0; row < sorted.Length; row++)
        {
            _amountsBefore[row + 1] = _amountsBefore[row] + sorted[row].Amount;
        }

        Days = days;
    }

    /// <summary>The transfers in order of time, which counts from the start of the first day.</summary>
    public IReadOnlyList<Transfer> Transfers => _transfers;

    /// <summary>The number of days, including those without transfers.</summary>
    public int Days { get; }

    /// <summary>The sum of all amounts, in USD.</summary>
    public double Total => _amountsBefore[^1];

    /// <summary>The mean flow in USD per second.</summary>
    public double MeanRate => Total / (Days * DaySeconds);

    /// <summary>Creates the record from the day of the earliest transfer to that of the latest.</summary>
    /// <param name="transfers">At least one transfer, in any order.</param>
    public static TransferRecord Create(IEnumerable<Transfer> transfers)
    {
        Transfer[] sorted = [.. transfers.OrderBy(transfer => transfer.Time).ThenBy(transfer => transfer.Amount)];
        ArgumentOutOfRangeException.ThrowIfZero(sorted.Length, nameof(transfers));
        var start = Math.Floor(sorted[0].Time / DaySeconds) * DaySeconds;
        var shifted = Array.ConvertAll(sorted, transfer => transfer with { Time = transfer.Time - start });
        return new TransferRecord(shifted, (int)(shifted[^1].Time / DaySeconds) + 1);
    }

    /// <summary>Returns the record of the same days with only the matching transfers.</summary>
    public TransferRecord Filter(Predicate<Transfer> matches) => new(Array.FindAll(_transfers, matches), Days);

    /// <summary>Returns the largest sum of one calendar day, in USD.</summary>
    public double FindBusiestDay() =>
        Enumerable.Range(0, Days).Max(day => SumBefore((day + 1) * DaySeconds) - SumBefore(day * DaySeconds));

    /// <summary>Returns the sum of the transfers before a time, which may lie in a repetition of the record.</summary>
    public double SumBefore(double time) => SumFirst(CountBefore(time));

    /// <summary>Returns the sum of the first rows of the repeating record.</summary>
    public double SumFirst(long rows) =>
        rows == 0 ? 0 : rows / _transfers.Length * Total + _amountsBefore[rows % _transfers.Length];

    /// <summary>Returns the time of a row of the repeating record.</summary>
    public double GetTime(long row) =>
        row / _transfers.Length * Days * DaySeconds + _transfers[row % _transfers.Length].Time;

    /// <summary>Returns the number of rows of the repeating record before a time.</summary>
    public long CountBefore(double time)
    {
        var repetitions = Math.Floor(time / (Days * DaySeconds));
        var remainder = time - repetitions * Days * DaySeconds;

        // Array.BinarySearch would return any one of several transfers with the same time.
        var low = 0;
        var high = _transfers.Length;
        while (low < high)
        {
            var middle = (low + high) / 2;
            if (_transfers[middle].Time < remainder)
            {
                low = middle + 1;
            }
            else
            {
                high = middle;
            }
        }

        return (long)repetitions * _transfers.Length + low;
    }
}
