using System.Globalization;
using ScenarioGrid.Reporting.Findings;
using ScenarioGrid.Reporting.Summary;

namespace ScenarioGrid.Tests.Reporting.Findings;

public class SweptLineTests
{
    private const double Limit = 18;

    /// <remarks>A loss that starts with ≥ is a bound, because the stress cases were skipped.</remarks>
    [Theory]
    [InlineData("≥53 ≥68 230 150", "above")]
    [InlineData("150 230 ≥68 ≥53", "below")]
    [InlineData("≥53 400 230 150", "above")]
    [InlineData("30 40 26 21", "above")]
    [InlineData("21 26 40 30", "below")]
    [InlineData("420 330 230 150", "above")]
    [InlineData("150 230 330 420", "below")]
    [InlineData("≥53 ≥68 151 150", null)]
    [InlineData("30 40 20 21", null)]
    public void A_trend_is_followed_only_from_the_best_complete_figure(string losses, string? expected)
    {
        var sample = SampleOutcome.OneAxis().Summarise();
        var line = losses.Split(' ').Select((loss, index) => sample.Configurations[index] with
        {
            Settings = [3600 + 60 * index],
            Limits = [Read(loss)],
        }).ToList();
        var summary = sample with
        {
            Limits = [sample.Limits[0] with { IsHigherBetter = false }],
            Configurations = line,
        };

        var range = new SweptLine(summary, line[0], 0).FindRange();

        Assert.Equal(expected, range?.Split(' ').Single(word => word is "above" or "below" or "between"));
    }

    private static Reading Read(string loss)
    {
        var value = double.Parse(loss.TrimStart('≥'), CultureInfo.InvariantCulture);
        return new Reading(value, value, value, ReadingSource.Simulation)
        {
            Headroom = Limit - value,
            IsPartial = loss.StartsWith('≥'),
        };
    }
}
