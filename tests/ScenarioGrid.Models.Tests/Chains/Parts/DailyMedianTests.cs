using ScenarioGrid.Models.Chains.Parts;

namespace ScenarioGrid.Models.Tests.Chains.Parts;

public class DailyMedianTests
{
    [Fact]
    public void The_result_matches_the_median_of_the_sorted_values_including_ties() =>
        Gen.Select(Gen.Double[-5, 5].Array[24], Gen.Int[0, 3]).Sample((values, ties) =>
        {
            double[] sample = [.. values.Select(v => ties == 0 ? v : Math.Floor(v / ties))];
            var day = new DailyMedian<Number>();
            day.CreateHarness();
            for (var hour = 0; hour < sample.Length; hour++)
            {
                Record(day, hour, seconds: 3600, sample[hour]);
            }

            double[] sorted = [.. sample.Order()];
            Assert.Equal(0.5 * (sorted[11] + sorted[12]), day.MedianOfDay.Span[0], 1e-15);
        });

    [Fact]
    public void A_value_is_recorded_when_an_hour_ends_and_for_every_hour_of_a_long_tick()
    {
        var day = new DailyMedian<Number>();
        day.CreateHarness();
        foreach (var (index, seconds, expected) in (ReadOnlySpan<(int, double, int)>)
            [(298, 12, 0), (299, 12, 1), (300, 12, 0), (0, 3600, 1), (5, 21_600, 6), (0, 200_000, 24)])
        {
            Record(day, index, seconds, value: 0);
            Assert.Equal(expected, day.Hours.OpenedCount);
        }

        // Hours 20 to 25 wrap around the end of the ring buffer.
        Record(day, index: 4, seconds: 18_000, value: 7);
        Assert.Equal([7.0, 7.0, 0.0], [day.Hours[0, 0][0], day.Hours[4, 0][0], day.Hours[5, 0][0]]);
        Record(day, index: 0, seconds: 200_000, value: 3);
        Assert.Equal(3, day.MedianOfDay.Span[0]);
    }

    private static void Record(DailyMedian<Number> day, int index, double seconds, double value)
    {
        day.Begin(new Tick(index, 1000, seconds, 0, 8, default, default));
        day.Record(0, value);
    }
}
