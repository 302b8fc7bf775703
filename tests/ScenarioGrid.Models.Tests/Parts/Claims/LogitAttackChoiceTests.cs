using ScenarioGrid.Models.Parts.Claims;

namespace ScenarioGrid.Models.Tests.Parts.Claims;

public class LogitAttackChoiceTests
{
    [Theory]
    [InlineData(1, 1, 4, 0.5)]
    [InlineData(2, 1, 4, 1 / 17.0)]
    [InlineData(5, 1, 0, 0.5)]
    [InlineData(0, 1, 4, 1)]
    [InlineData(1, 0, 4, 0)]
    public void The_share_of_attackers_follows_the_logit_formula(
        double cost, double prize, double rationality, double share)
    {
        Assert.Equal(share, LogitAttackChoice.Share(cost, prize, rationality)[0], 1e-12);
        Assert.Equal(share > 0.4, LogitAttackChoice.Attacks(0.4, cost, prize, rationality).Any);
    }

    [Theory]
    [InlineData(1, 1)]
    [InlineData(0, 1)]
    [InlineData(1, 0)]
    [InlineData(2, 1)]
    public void The_default_rationality_is_four(double cost, double prize) =>
        Assert.Equal(LogitAttackChoice.Share(cost, prize, 4)[0], LogitAttackChoice.Share(cost, prize)[0], 1e-15);
}
