namespace ScenarioGrid.Models.Tests.Kernel;

public class ParameterBoundsTests
{
    [Theory]
    [InlineData("cdp-lending", "liquidationThreshold", 0.975)]
    [InlineData("cdp-lending", "ratioHigh", 2)]
    [InlineData("compound-lending", "liquidationThreshold", 0.99)]
    [InlineData("maker-lending", "liquidationRatio", 1.01)]
    [InlineData("perpetual-margin", "fundingCap", 350)]
    [InlineData("perpetual-margin", "initialMargin", 0.001)]
    [InlineData("proof-of-stake-chain", "feeDenominator", 250)]
    [InlineData("proof-of-stake-chain", "referenceBaseFee", 1e-6)]
    [InlineData("proof-of-stake-chain", "slot", 0.1)]
    [InlineData("twap-oracle", "staleAge", 90_000)]
    [InlineData("weighted-venue", "weightBase", 0.99)]
    [InlineData("service-pool", "cancelShare", 0.9)]
    public void Settings_in_production_are_allowed(string kind, string parameter, double value)
    {
        var known = BuiltInComponents.Catalog.Components[kind];
        var index = known.IndexOf(parameter);
        Assert.InRange(value, known.Parameters[index].Low, known.Parameters[index].High);
        double[] values = [.. known.Parameters.Select(p => p.Default)];
        values[index] = value;
        if (known.IndexOf("liquidationBonus") is >= 0 and var bonus)
        {
            // High thresholds go with the low bonus of stablecoins.
            values[bonus] = 0.01;
        }

        Assert.Empty(known.Check(values));
    }

    [Fact]
    public void Feedback_needs_the_volume_of_its_market()
    {
        var market = BuiltInComponents.Catalog.Components["gbm-market"];
        double[] values = [.. market.Parameters.Select(p => p.Default)];
        values[market.IndexOf("feedback")] = 0.5;
        Assert.Equal("dailyVolume", Assert.Single(market.Check(values)).Parameter);
        values[market.IndexOf("dailyVolume")] = 20e6;
        Assert.Empty(market.Check(values));
    }
}
