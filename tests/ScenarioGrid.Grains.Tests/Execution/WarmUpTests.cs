using ScenarioGrid.Grains.Execution;
using ScenarioGrid.Models;

namespace ScenarioGrid.Grains.Tests.Execution;

public sealed class WarmUpTests
{
    [Theory]
    [Trait("Length", "Long")]
    [InlineData(int.MaxValue)]
    [InlineData(3)]
    public async Task The_warm_up_ends_when_its_campaign_is_computed_or_real_work_arrives(int slicesUntilWork)
    {
        var warmUp = new WarmUp(BuiltInComponents.Catalog, new ManualTime());
        var slices = 0;
        await warmUp.RunAsync(
            action =>
            {
                Assert.False(warmUp.IsDone);
                action();
                slices++;
                return Task.CompletedTask;
            },
            () => slices >= slicesUntilWork);
        Assert.True(warmUp.IsDone);
        Assert.True(slicesUntilWork == 3 ? slices == 3 : slices > 100);
    }

    [Fact]
    [Trait("Length", "Long")]
    public async Task The_warm_up_ends_after_5_seconds_on_a_slow_silo()
    {
        var time = new ManualTime();
        var slices = 0;
        var warmUp = new WarmUp(BuiltInComponents.Catalog, time);
        await warmUp.RunAsync(
            action =>
            {
                action();
                time.Advance(TimeSpan.FromSeconds(1));
                slices++;
                return Task.CompletedTask;
            },
            () => false);
        Assert.Equal((true, 5), (warmUp.IsDone, slices));
    }
}
