using ScenarioGrid.Models;
using ScenarioGrid.Testing;
using Xunit;

namespace Cppi.Tests;

public class CppiVaultTests
{
    private const double Hour = 3600;

    // The cushion is 200,000 USD, so the vault invests 800,000 USD.
    private static readonly CppiVault.Parameters Frictionless = new()
    {
        Capital = new(1_000_000),
        Floor = new(0.8),
        Multiplier = new(4),
        RebalanceInterval = new(Hour),
        TradingCost = new(0),
    };

    [Fact]
    public void The_vault_satisfies_the_common_properties() =>
        CommonProperties.Verify<CppiVault>(BuiltInComponents.Assembly);

    [Theory]
    [InlineData(0.20, 0)]
    [InlineData(0.25, 0)]
    [InlineData(0.30, 40_000)]
    public void The_floor_is_breached_only_by_a_gap_larger_than_one_over_the_multiplier(double gap, double shortfall)
    {
        var vault = new CppiVault(Frictionless);
        var harness = new Harness(vault, seconds: Hour).Start();

        Step(harness, vault, marketPrice: 100, oraclePrice: 100);
        Step(harness, vault, marketPrice: 100 * (1 - gap), oraclePrice: 100 * (1 - gap));

        Assert.Equal(shortfall, vault.Shortfall.Span[0], tolerance: 1e-6);
    }

    [Fact]
    public void The_cushion_follows_the_formula_of_Black_and_Perold_in_a_smooth_decline()
    {
        // Without volatility and interest, continuous rebalancing gives cushion(T) = cushion(0) (P(T) / P(0))^m.
        const int Steps = 10_000;
        var vault = new CppiVault(Frictionless);
        var harness = new Harness(vault, seconds: Hour).Start();

        for (var step = 0; step <= Steps; step++)
        {
            var price = 100 * Math.Pow(0.5, (double)step / Steps);
            Step(harness, vault, price, price);
        }

        // Rebalancing in discrete steps lowers the cushion by about 0.03 %.
        Assert.Equal(200_000 * Math.Pow(0.5, 4), vault.Value.Span[0] - 800_000, tolerance: 5);
    }

    [Fact]
    public void A_frozen_oracle_lets_a_gradual_decline_breach_the_floor()
    {
        var vault = new CppiVault(Frictionless);
        var harness = new Harness(vault, seconds: Hour).Start();

        for (var price = 100; price >= 50; price--)
        {
            Step(harness, vault, marketPrice: price, oraclePrice: 100);
        }

        Assert.Equal(200_000, vault.Shortfall.Span[0], tolerance: 1e-6);
    }

    [Fact]
    public void The_first_purchase_costs_its_share_of_the_value_traded()
    {
        var vault = new CppiVault(Frictionless with { TradingCost = new(0.01) });

        Step(new Harness(vault, seconds: Hour).Start(), vault, marketPrice: 100, oraclePrice: 100);

        Assert.Equal(992_000, vault.Value.Span[0], tolerance: 1e-6);
    }

    private static void Step(Harness harness, CppiVault vault, double marketPrice, double oraclePrice) =>
        harness.Set(vault.MarketPrice, marketPrice).Set(vault.OraclePrice, oraclePrice).Step();
}
