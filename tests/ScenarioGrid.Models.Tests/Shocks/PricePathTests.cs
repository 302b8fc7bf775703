using ScenarioGrid.Kernel.MarketData;
using ScenarioGrid.Models.Shocks;

namespace ScenarioGrid.Models.Tests.Shocks;

[Trait("Covers", "EveryKind")]
public class PricePathTests
{
    private const double Hour = 3600;

    [Fact]
    public void The_shock_satisfies_the_common_invariants() => ShockInvariants.Check("price-path");

    /// <summary>The expected ratios are closes and lows from the hourly data.</summary>
    [Theory]
    [InlineData(CrisisShape.BlackThursday2020, CrisisAsset.Eth, 4, 0.9248)]
    [InlineData(CrisisShape.BlackThursday2020, CrisisAsset.Eth, 20, 0.5373)]
    [InlineData(CrisisShape.BlackThursday2020, CrisisAsset.Eth, 22, 0.4767)]
    [InlineData(CrisisShape.BlackThursday2020, CrisisAsset.Eth, 48, 0.7242)]
    [InlineData(CrisisShape.BlackThursday2020, CrisisAsset.Btc, 22, 0.5207)]
    [InlineData(CrisisShape.BlackThursday2020, CrisisAsset.Btc, 48, 0.7108)]
    [InlineData(CrisisShape.May2021, CrisisAsset.Eth, 14, 0.5797)]
    [InlineData(CrisisShape.May2021, CrisisAsset.Btc, 14, 0.6891)]
    [InlineData(CrisisShape.Luna2022, CrisisAsset.Eth, 126, 0.6316)]
    [InlineData(CrisisShape.Luna2022, CrisisAsset.Btc, 72, 0.8363)]
    [InlineData(CrisisShape.June2022, CrisisAsset.Eth, 204, 0.4921)]
    [InlineData(CrisisShape.June2022, CrisisAsset.Btc, 216, 0.6298)]
    [InlineData(CrisisShape.Ftx2022, CrisisAsset.Eth, 90, 0.6590)]
    [InlineData(CrisisShape.Ftx2022, CrisisAsset.Btc, 120, 0.8250)]
    [InlineData(CrisisShape.Svb2023, CrisisAsset.Eth, 72, 1.1141)]
    public void The_path_passes_through_the_historical_prices(
        CrisisShape shape, CrisisAsset asset, double hours, double ratio)
    {
        var shock = new PricePath(new() { Shape = shape, Asset = asset });

        Assert.Equal(ratio, Math.Exp(shock.ValueAt(seconds: hours * Hour, severity: 1)), 1e-12);
        Assert.Equal(ratio * ratio, Math.Exp(shock.ValueAt(seconds: hours * Hour, severity: 2)), 1e-12);
    }

    [Fact]
    public void The_path_starts_at_the_current_price_and_is_log_linear_between_points()
    {
        var shock = new PricePath(new());

        Assert.Equal(0, shock.ValueAt(seconds: 0, severity: 1));
        Assert.Equal(Math.Log(0.9248) / 4, shock.ValueAt(seconds: Hour, severity: 1), 1e-15);
        Assert.Equal((Math.Log(0.5373) + Math.Log(0.4767)) / 2, shock.ValueAt(seconds: 21 * Hour, severity: 1), 1e-12);
    }

    /// <summary>No point of the Black Thursday path lies below the historical low.</summary>
    [Fact]
    public void The_lowest_point_is_the_recorded_low()
    {
        var shock = new PricePath(new());
        var low = Enumerable.Range(0, 48 * 60).Min(minute => Math.Exp(shock.ValueAt(minute * 60, severity: 1)));

        Assert.Equal(0.4767, low, 1e-12);
    }

    [Fact]
    public void The_final_shift_is_permanent_or_decays_with_the_release_half_life()
    {
        var held = new PricePath(new());
        var released = new PricePath(new() { ReleaseHalfLife = new(10 * Hour) });

        Assert.Equal(Math.Log(0.7242), held.ValueAt(seconds: 1000 * Hour, severity: 1), 1e-15);
        Assert.Equal(Math.Log(0.7242), released.ValueAt(seconds: 48 * Hour, severity: 1), 1e-15);
        Assert.Equal(Math.Log(0.7242) / 4, released.ValueAt(seconds: 68 * Hour, severity: 1), 1e-14);
    }

    [Fact]
    public void A_crisis_without_data_for_the_asset_is_rejected()
    {
        var kind = BuiltInComponents.Catalog.Shocks["price-path"];
        var shape = kind.IndexOf("shape");
        var asset = kind.IndexOf("asset");
        double[] values = [.. kind.Parameters.Select(p => p.Default)];
        Assert.Equal("black-thursday-2020", kind.Parameters[shape].Choices![0]);
        Assert.Empty(kind.Check(values));

        values[shape] = kind.Parameters[shape].Choices!.ToList().IndexOf("svb-2023");
        values[asset] = kind.Parameters[asset].Choices!.ToList().IndexOf("btc");
        Assert.Equal("asset", Assert.Single(kind.Check(values)).Parameter);
    }
}
