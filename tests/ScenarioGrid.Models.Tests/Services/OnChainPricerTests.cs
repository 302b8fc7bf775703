using ScenarioGrid.Models.Services;
using Parameters = ScenarioGrid.Models.Services.OnChainPricer.Parameters;

namespace ScenarioGrid.Models.Tests.Services;

public class OnChainPricerTests
{
    /// <summary>The gas of a liquidator's bid on Derive's contracts. See tests/cases/options/derive-gas.csv.</summary>
    [Theory]
    [InlineData(20, 5_253_391)]
    [InlineData(40, 9_841_846)]
    [InlineData(60, 14_450_594)]
    [InlineData(64, 15_374_798)]
    [InlineData(80, 19_076_859)]
    [InlineData(80, 19_226_801)]
    [InlineData(96, 22_793_981)]
    public void The_default_gas_is_within_one_percent_of_the_measured_gas(int positions, double measured) =>
        Assert.Equal(measured, Create(new() { Positions = new(positions) }).Pricer.AccountGas.Span[0], 0.01 * measured);

    [Theory]
    [InlineData(60e6, 70)]
    [InlineData(10e6, 40)]
    public void The_largest_account_fits_both_a_transaction_and_a_block(double blockGasLimit, int expected)
    {
        bool Fits(int positions)
        {
            var (pricer, harness) = Create(new() { Positions = new(positions) });
            harness.Set(pricer.BlockGasLimit, blockGasLimit).Step();
            return pricer.FitsGasLimit.Span[0] > 0;
        }

        Assert.Equal(expected, Enumerable.Range(1, 100).Last(Fits));
    }

    [Fact]
    public void An_account_above_the_gas_limit_cannot_be_liquidated()
    {
        double IncludedShare(int positions, double blocks)
        {
            var keepers = new Parameters().Keepers with { KeeperLatency = new(0) };
            var (pricer, harness) = Create(new() { Positions = new(positions), Keepers = keepers });
            harness.Set(pricer.Keepers.Inclusion, 0.5).Set(pricer.Keepers.Blocks, blocks).Step();
            return pricer.IncludedInTick.Span[0];
        }

        Assert.Equal(0, IncludedShare(positions: 71, blocks: 300));
        Assert.Equal(1, IncludedShare(positions: 40, blocks: 300), 1e-12);
        Assert.InRange(IncludedShare(positions: 40, blocks: 1), 0.2, 0.3);
        Assert.True(IncludedShare(positions: 60, blocks: 1) < IncludedShare(positions: 40, blocks: 1));
    }

    [Fact]
    public void The_liquidation_cost_share_includes_gas_and_pricing_error()
    {
        var (pricer, harness) = Create(new() { PricingError = new(0.0003), Positions = new(20) });
        harness.Set(pricer.Keepers.GasCost.GasPrice, 10).Set(pricer.Keepers.GasCost.NativePrice, 3000).Step();

        Assert.Equal(157.02, pricer.LiquidationCost.Span[0], 1e-9);
        Assert.Equal(150, pricer.PriceError.Span[0], 1e-9);
        Assert.Equal((pricer.LiquidationCost.Span[0] + pricer.PriceError.Span[0]) / 500_000,
            pricer.CostShare.Span[0], 1e-15);
    }

    [Fact]
    public void A_book_in_four_accounts_needs_twice_the_margin() =>
        Assert.Equal(2, Create(new() { Positions = new(30) }).Pricer.SplitMarginMultiple.Span[0]);

    private static (OnChainPricer Pricer, Harness Harness) Create(Parameters p)
    {
        var pricer = new OnChainPricer(p);
        var harness = new Harness(pricer);
        harness.Set(pricer.Keepers.ChainIsUp, 1).Set(pricer.Keepers.Inclusion, 1).Set(pricer.Keepers.Blocks, 1);
        return (pricer, harness.Start().Step());
    }
}
