using ScenarioGrid.Models.Shocks;

namespace ScenarioGrid.Models.Tests.Shocks;

public class ValidatorsOfflineTests
{
    [Fact]
    public void A_share_of_the_stake_is_offline_for_the_duration()
    {
        var shock = new ValidatorsOffline(new() { Share = new(0.6), For = new(3600) });
        Assert.Equal(
            [0.6, 0.3, 1, 0], new[] { shock.ValueAt(0, 1), shock.ValueAt(3599, 0.5), shock.ValueAt(0, 2),
                shock.ValueAt(3600, 1) });
    }
}
