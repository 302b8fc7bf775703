using ScenarioGrid.Hosting.Retention;

namespace ScenarioGrid.Hosting.Tests.Retention;

public sealed class AgreedPeriodTests
{
    private readonly AgreedPeriod _rule = new();
    private DateTimeOffset _now = DateTimeOffset.UnixEpoch;

    [Theory]
    [InlineData(0, new[] { 0, 30, 0 }, 0)]
    [InlineData(90, new[] { 90, 1 }, 90)]
    [InlineData(30, new[] { 30, 0 }, 0)]
    [InlineData(0, new[] { 7, 30, 7 }, 30)]
    [InlineData(0, new[] { 30, 30 }, 30)]
    [InlineData(30, new[] { 7 }, 7)]
    public void The_longest_period_of_the_running_silos_applies(int before, int[] silos, int expected) =>
        Assert.Equal(expected, Run(before, silos, hours: 72));

    [Fact]
    public void A_silo_with_a_short_period_changes_nothing_while_the_others_are_down_for_some_hours()
    {
        Assert.Equal(0, Run(0, [30], hours: 20));
        Assert.Equal(0, Run(0, [0, 30], hours: 1));
        Assert.Equal(0, Run(0, [30], hours: 20));
    }

    /// <summary>Lets each silo report its days once an hour, and returns the days that apply at the end.</summary>
    private double Run(double days, int[] silos, int hours)
    {
        var period = TimeSpan.FromDays(days);
        for (var hour = 0; hour < hours; hour++)
        {
            _now += TimeSpan.FromHours(1);
            period = silos.Aggregate(period, (current, silo) => _rule.Update(current, TimeSpan.FromDays(silo), _now));
        }

        return period.TotalDays;
    }
}
