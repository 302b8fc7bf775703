namespace ScenarioGrid.Models.Tests;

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
    public void Values_used_by_live_protocols_are_within_bounds(string kind, string parameter, double value)
    {
        var metadata = BuiltInComponents.Catalog.Components[kind];
        var index = metadata.IndexOf(parameter);
        Assert.InRange(value, metadata.Parameters[index].Low, metadata.Parameters[index].High);
        double[] values = [.. metadata.Parameters.Select(p => p.Default)];
        values[index] = value;
        if (metadata.IndexOf("liquidationBonus") is >= 0 and var bonus)
        {
            // High liquidation thresholds are used for stablecoins, which have a low bonus.
            values[bonus] = 0.01;
        }

        Assert.Empty(metadata.Check(values));
    }

    [Fact]
    public void Price_feedback_requires_a_daily_volume()
    {
        var market = BuiltInComponents.Catalog.Components["gbm-market"];
        double[] values = [.. market.Parameters.Select(p => p.Default)];
        values[market.IndexOf("feedback")] = 0.5;
        Assert.Equal("dailyVolume", Assert.Single(market.Check(values)).Parameter);
        values[market.IndexOf("dailyVolume")] = 20e6;
        Assert.Empty(market.Check(values));
    }
}
