using ScenarioGrid.Reporting.Formatting;

namespace ScenarioGrid.Tests.Reporting.Formatting;

public class ProseTests
{
    [Theory]
    [InlineData(86_400, "1 day")]
    [InlineData(54 * 3600, "54 hours")]
    [InlineData(5400, "90 minutes")]
    [InlineData(2.4, "2.4 seconds")]
    [InlineData(1.1, "1.1 seconds")]
    [InlineData(0.3, "300 milliseconds")]
    [InlineData(0, "0 seconds")]
    public void Durations_in_settings_are_exact_and_spelled_out(double seconds, string expected) =>
        Assert.Equal(expected, Prose.Duration(seconds));
}
