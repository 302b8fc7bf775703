using ScenarioGrid.Models.Shocks;

namespace ScenarioGrid.Models.Tests.Shocks;

public class ValidatorsOfflineTests
{
    [Fact]
    public void A_share_of_the_stake_is_offline_for_the_duration()
    {
        var shock = new ValidatorsOffline(new() { Share = new(0.6), For = new(3600) });
        Assert.Equal(0.6, shock.ValueAt(seconds: 0, severity: 1));
        Assert.Equal(0.3, shock.ValueAt(seconds: 3599, severity: 0.5));
        Assert.Equal(1, shock.ValueAt(seconds: 0, severity: 2));
        Assert.Equal(0, shock.ValueAt(seconds: 3600, severity: 1));
    }
}
