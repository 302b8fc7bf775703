using ScenarioGrid.Models.Parts.Time;

namespace ScenarioGrid.Models.Chains.Parts;

/// <summary>Median of the last 24 hourly values, which a bidder with a fixed rule uses as its reference.</summary>
/// <remarks>
/// <code>
/// sample(h mod 24) = value          whenever an hour h ends
/// median           = mean of the 12th and the 13th of the 24 samples in order
/// </code>
/// <para>Once an hour, each sample is ranked by comparing it with all others. The samples are not kept sorted.</para>
/// <para>Source: definition of the median.</para>
/// </remarks>
/// <param name="isEnabled">False if the median is not used, in which case no samples are kept.</param>
public sealed class DailyMedian<TUnit>(bool isEnabled = true) : Part
    where TUnit : IUnit
{
    private const int Samples = 24;
    private const double Hour = 3600;

    /// <summary>The value at the end of each of the last 24 hours.</summary>
    public RingBuffer<TUnit> Hours { get; } = new(isEnabled ? Samples : 1);

    /// <summary>Median of the hourly values.</summary>
    public Lane<TUnit> MedianOfDay { get; } = Lane.State<TUnit>();

    /// <summary>Initialises the history as if the value had been constant for a day.</summary>
    public void Start(int i, Vec value)
    {
        MedianOfDay[i] = value;
        Hours.Fill(i, value);
    }

    /// <summary>Counts the hours that end within a tick.</summary>
    public void Begin(in Tick tick) =>
        Hours.Begin(Math.Floor(tick.Start / Hour + 1e-9), Math.Floor(tick.End / Hour + 1e-9));

    /// <summary>Records the end-of-tick value for each hour that ends within the tick.</summary>
    public void Record(int i, Vec value)
    {
        if (isEnabled && Hours.OpenedCount > 0)
        {
            Hours.Open(i, value);
            MedianOfDay[i] = MedianOf(Hours.Slots, i);
        }
    }

    private static Vec MedianOf(Lane samples, int i)
    {
        var sum = Vec.Zero;
        for (var sample = 0; sample < Samples; sample++)
        {
            var value = samples[sample, i];
            var rank = Vec.Zero;
            for (var other = 0; other < Samples; other++)
            {
                var otherValue = samples[other, i];
                rank += (other < sample ? otherValue <= value : otherValue < value).ToIndicator();
            }

            sum += Vec.Where(Vec.Equal(rank, Samples / 2 - 1) | Vec.Equal(rank, Samples / 2), value);
        }

        return 0.5 * sum;
    }
}
