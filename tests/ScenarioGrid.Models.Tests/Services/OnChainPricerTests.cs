using ScenarioGrid.Models.Formulas.Options;
using ScenarioGrid.Models.Services;
using Parameters = ScenarioGrid.Models.Services.OnChainPricer.Parameters;

namespace ScenarioGrid.Models.Tests.Services;

public class OnChainPricerTests
{
    // At 4,800 gas per price, 33 scenarios cost 3.2M gas for 20 options and 9.5M gas for 60.
    [Theory]
    [InlineData(20, 3.2e6)]
    [InlineData(60, 9.5e6)]
    public void A_margin_check_costs_the_gas_of_all_its_prices(int positions, double expected)
    {
        var (pricer, _) = Create(new()
        {
            Positions = new(positions), PositionGas = new(0), Keepers = new() { LiquidationGas = new(0) },
        });

        Assert.Equal(expected, pricer.AccountGas.Span[0], 0.03 * expected);
    }

    [Fact]
    public void The_largest_account_depends_on_the_library()
    {
        int Largest(OnChainLibrary library) => Enumerable.Range(1, 300).Last(n =>
            Create(new() { Library = library, Positions = new(n) }).Pricer.FitsGasLimit.Span[0] > 0);

        Assert.Equal((93, 128, 23), (Largest(OnChainLibrary.LyraUtils), Largest(OnChainLibrary.Solady),
            Largest(OnChainLibrary.Premia)));
    }

    [Fact]
    public void An_account_above_the_gas_limit_cannot_be_liquidated()
    {
        double IncludedShare(int positions, double blocks)
        {
            var (pricer, harness) = Create(
                new() { Positions = new(positions), Keepers = new() { KeeperLatency = new(0) } });
            harness.Set(pricer.Keepers.Inclusion, 0.5).Set(pricer.Keepers.Blocks, blocks).Step();
            return pricer.IncludedInTick.Span[0];
        }

        Assert.Equal(0, IncludedShare(positions: 94, blocks: 300));
        Assert.Equal(1, IncludedShare(positions: 40, blocks: 300), 1e-12);
        Assert.InRange(IncludedShare(positions: 40, blocks: 1), 0.3, 0.4);
        Assert.True(IncludedShare(positions: 80, blocks: 1) < IncludedShare(positions: 40, blocks: 1));
    }

    [Fact]
    public void The_liquidation_cost_share_includes_gas_and_pricing_error()
    {
        var (pricer, harness) = Create(new() { Library = OnChainLibrary.Premia, Positions = new(20) });
        harness.Set(pricer.Keepers.GasCost.GasPrice, 10).Set(pricer.Keepers.GasCost.NativePrice, 3000).Step();

        // The base gas of a liquidation, plus 20 positions that are each read and then priced in 33 scenarios.
        var gas = 350_000 + 20 * (20_000 + 33 * 20_400);

        Assert.Equal(gas * 10e-9 * 3000, pricer.LiquidationCost.Span[0], 1e-9);
        Assert.Equal(0.571 / 2000 * 500_000, pricer.PriceError.Span[0], 5.0);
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
