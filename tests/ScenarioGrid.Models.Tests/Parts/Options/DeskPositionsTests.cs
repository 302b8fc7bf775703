using ScenarioGrid.Kernel.Options;
using ScenarioGrid.Models.Formulas.Options;
using ScenarioGrid.Models.Options;

namespace ScenarioGrid.Models.Tests.Parts.Options;

/// <summary>A vault with the positions of a desk, on a flat surface whose volatility differs from the quotes.</summary>
public class DeskPositionsTests
{
    private const double Equity = 100_000;
    private const double Spot = 2000;
    private const double Hour = 3600;
    private const double Week = 7 / 365.0;

    private static readonly DeskHoldings Mixed = new(
        Spot, Coins: 5, [new(-20, 2002, null), new(10, 2010, Week)],
        [new(-100, -1, 1800, Week, 2010, 0.9), new(40, 1, 2100, 2 * Week, 2020, 0.6)]);

    [Theory]
    [InlineData(0, 0)]
    [InlineData(-0.15, 0.5)]
    [InlineData(0.2, -0.25)]
    public void An_instant_move_gives_the_profit_of_the_exact_valuation(double priceMove, double volatilityMove)
    {
        var (vault, harness) = Start(Mixed, seconds: 0.001);
        var variance = 0.25 * (1 + volatilityMove) * (1 + volatilityMove);

        harness.Set(vault.Book.Smile.CurrentVariance, variance).Set(vault.Book.Smile.LongRunVariance, variance);
        harness.Set(vault.OraclePrice, Spot * (1 + priceMove)).Step();

        Assert.Equal(DeskValuation.ComputeProfit(Mixed, priceMove, volatilityMove), GetProfit(vault), 0.01);
    }

    [Fact]
    public void The_delta_and_the_gamma_are_derivatives_of_the_value()
    {
        const double Move = 1e-4;
        var (vault, _) = Start(Mixed, seconds: 1);
        var up = DeskValuation.ComputeProfit(Mixed, Move, 0);
        var down = DeskValuation.ComputeProfit(Mixed, -Move, 0);

        Assert.Equal((down - up) / (2 * Move * Spot), vault.Delta.Span[0], 1e-3);
        Assert.Equal(-(up + down) / (Move * Move * Spot), vault.Size.Span[0] * vault.RelativeGamma.Span[0], 1e-2);
        Assert.Equal(-100 * DeskValuation.ComputeGreeks(Mixed).Vega, vault.Vega.Span[0], 1e-6);
    }

    [Fact]
    public void Contracts_settle_once_at_the_price_of_their_expiry()
    {
        var (vault, harness) = Start(Mixed, Hour);

        harness.Set(vault.OraclePrice, 1700).Step(7 * 24 + 1);
        Assert.Equal(40, vault.Size.Span[0]);
        harness.Set(vault.OraclePrice, 2300).Step(8 * 24);

        var options = -100 * (1800 - 1700) + 40 * (2300 - 2100) - DeskValuation.ComputeGreeks(Mixed).OptionValue;
        var futures = 10 * (1700 - 2010) - 20 * 2002 * 0.15;
        Assert.Equal(options + futures + 5 * 300, GetProfit(vault), 1e-6);
        Assert.Equal(0, vault.Size.Span[0]);
    }

    [Fact]
    public void A_desk_without_equity_is_closed_and_its_loss_stays()
    {
        var (vault, harness) = Start(Mixed, Hour);

        harness.Set(vault.OraclePrice, 500).Step();
        var badDebt = vault.Performance.BadDebt.Span[0];
        harness.Set(vault.OraclePrice, Spot).Step(15 * 24);

        Assert.True(badDebt > 0);
        Assert.Equal((1, 0, 0), (vault.IsRuined.Span[0], vault.Size.Span[0], vault.Delta.Span[0]));
        Assert.Equal(badDebt, vault.Performance.BadDebt.Span[0]);
    }

    [Fact]
    public void A_market_that_starts_at_another_price_is_rejected()
    {
        Assert.Empty(Start(Mixed, Hour).Vault.CheckStart());
        Assert.Single(Start(Mixed with { Spot = 2100 }, Hour).Vault.CheckStart());
    }

    private static double GetProfit(OptionVault vault) => vault.Performance.NetAssetValue.Span[0] - Equity;

    private static (OptionVault Vault, Harness Harness) Start(DeskHoldings holdings, double seconds)
    {
        var vault = new OptionVault(new()
        {
            Positions = new([new(Equity, holdings)]), Capital = new(Equity), MaintenanceMargin = new(0),
        });
        var smile = vault.Book.Smile;
        var harness = new Harness(vault, seconds: seconds).Set(vault.OraclePrice, Spot);
        harness.Set(smile.CurrentVariance, 0.25).Set(smile.LongRunVariance, 0.25).Set(smile.ReversionSpeed, 1);
        harness.Set(smile.Fading, 365).Set(smile.Curvature, 0).Set(smile.Decay, 0.1);
        return (vault, harness.Start());
    }
}
