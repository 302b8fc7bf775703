using ScenarioGrid.Models.Lending;
using ScenarioGrid.Models.Lending.Parts;

namespace ScenarioGrid.Models.Tests.Lending;

public class LendingParametersTests
{
    public static TheoryData<string, IConstrainedParameters> Published => new()
    {
        { "Aave WETH", new CdpLending.Parameters() },
        { "Aave DAI", Aave(loanToValue: 0.75, threshold: 0.80, bonus: 0.05) },
        { "Aave USDC", Aave(loanToValue: 0.80, threshold: 0.85, bonus: 0.05) },
        { "Aave AAVE", Aave(loanToValue: 0.50, threshold: 0.65, bonus: 0.10) },
        { "Comet WETH", new CompoundLending.Parameters() },
        { "Comet WBTC", Comet(loanToValue: 0.70, threshold: 0.77, liquidationFactor: 0.95) },
        { "Comet COMP", Comet(loanToValue: 0.65, threshold: 0.70, liquidationFactor: 0.93) },
        { "Comet UNI", Comet(loanToValue: 0.75, threshold: 0.81, liquidationFactor: 0.93) },
        { "Comet LINK", Comet(loanToValue: 0.79, threshold: 0.85, liquidationFactor: 0.93) },
        { "Maker clip", new MakerLending.Parameters() },
        { "Maker flip", new MakerLending.Parameters().With(new { Auction = AuctionKind.Flip, Hole = 1e12 }) },
        { "Liquity", new LiquityLending.Parameters() },
    };

    [Theory]
    [MemberData(nameof(Published))]
    public void Published_parameters_are_valid(string name, IConstrainedParameters parameters) =>
        Assert.True(!parameters.Check().Any(), name);

    [Fact]
    public void Inconsistent_ratios_and_health_factors_are_rejected()
    {
        var problems = new MakerLending.Parameters().With(new
        {
            LiquidationRatio = 3, RatioHigh = 3, TopUpHealthFactor = 1.5, ReleverageHealthFactor = 1.2,
        }).Check().ToArray();
        Assert.Equal(["ratioHigh", "targetHealth", "releverageHealthFactor"], problems.Select(q => q.Parameter));

        // The weakest cohort has a ratio of 1.02 * 3.
        Assert.Contains("3.06", problems[0].Message, StringComparison.Ordinal);
    }

    [Fact]
    public void A_critical_ratio_below_the_minimum_ratio_is_rejected() => Assert.Equal("criticalRatio",
        new LiquityLending.Parameters { CriticalRatio = new(1.05) }.Check().Single().Parameter);

    private static CdpLending.Parameters Aave(double loanToValue, double threshold, double bonus) => new()
    {
        LiquidationThreshold = new(threshold), BorrowGap = new(threshold - loanToValue), LiquidationBonus = new(bonus),
    };

    private static CompoundLending.Parameters Comet(
        double loanToValue, double threshold, double liquidationFactor) => new()
    {
        BorrowFactor = new(loanToValue), LiquidationThreshold = new(threshold),
        LiquidationFactor = new(liquidationFactor),
    };
}
