namespace ScenarioGrid.Models.Parts.Routing;

/// <summary>The two sums whose ratio is the mean wait of a dollar, so that quiet time cannot hide a rush.</summary>
/// <remarks>
/// <code>
/// mean wait = sum(value requested * foreseen wait + value held up * tick) / sum(value requested)
/// </code>
/// <para>
/// A stoppage that no forecast included delays all the value that waits, whenever it was requested (Little's law).
/// Without any request, the result is the mean over time of the wait that a request would have.
/// </para>
/// </remarks>
public sealed class MeanWait : Part
{
    /// <summary>The weight of the mean, as seen from the owner of this part.</summary>
    public const string Weight = nameof(MeanWait) + "." + nameof(WaitingValue);

    /// <summary>The numerator of the mean, as seen from the owner of this part.</summary>
    public const string Total = nameof(MeanWait) + "." + nameof(WaitedDollarSeconds);

    /// <summary>Dollars per second of an imaginary flow that defines the mean if nothing is requested.</summary>
    private const double ProbeRate = 1e-9;

    /// <summary>Value requested in the tick.</summary>
    public Lane<Usd> WaitingValue { get; } = Lane.State<Usd>();

    /// <summary>Product of value and waiting time that the tick adds.</summary>
    public Lane<Number> WaitedDollarSeconds { get; } = Lane.State<Number>();

    /// <summary>Records a tick.</summary>
    /// <param name="tick">The current tick.</param>
    /// <param name="i">The vector of paths.</param>
    /// <param name="requested">Value requested.</param>
    /// <param name="foreseen">Mean wait of that value if nothing unforeseen happens.</param>
    /// <param name="heldUp">Mean value that an unforeseen stoppage delays for the whole tick.</param>
    /// <param name="current">Wait of a single request, including the age of any stoppage.</param>
    public void Record(in Tick tick, int i, Vec requested, Vec foreseen, Vec heldUp, Vec current)
    {
        var probe = ProbeRate * tick.Seconds;
        WaitingValue[i] = requested + probe;
        WaitedDollarSeconds[i] = requested * foreseen + heldUp * tick.Seconds + probe * current;
    }
}
