using ScenarioGrid.Grains.Execution;
using ScenarioGrid.Models;

namespace ScenarioGrid.Grains.Tests.Execution;

public sealed class WarmUpTests
{
    [Theory]
    [InlineData(int.MaxValue)]
    [InlineData(3)]
    public async Task A_silo_is_warm_when_its_small_campaign_is_computed_or_real_work_has_come(int untilWork)
    {
        var (warmUp, windows) = (new WarmUp(BuiltInComponents.Catalog, new ManualTime()), 0);
        await warmUp.Run(
            action =>
            {
                Assert.False(warmUp.IsDone);
                action();
                windows++;
                return Task.CompletedTask;
            },
            () => windows >= untilWork);
        Assert.True(warmUp.IsDone);
        Assert.True(untilWork == 3 ? windows == 3 : windows > 100);
    }

    [Fact]
    public async Task A_slow_silo_is_ready_after_5_seconds_however_far_it_has_come()
    {
        var (time, windows) = (new ManualTime(), 0);
        var warmUp = new WarmUp(BuiltInComponents.Catalog, time);
        await warmUp.Run(
            action =>
            {
                action();
                time.Advance(TimeSpan.FromSeconds(1));
                windows++;
                return Task.CompletedTask;
            },
            () => false);
        Assert.Equal((true, 5), (warmUp.IsDone, windows));
    }
}
