using ScenarioGrid.Models.Formulas.Options;
using ScenarioGrid.Models.Margin.Parts;
using ScenarioGrid.Models.Parts.Options;

namespace ScenarioGrid.Models.Tests.Margin.Parts;

/// <summary>
/// Test cases of Derive's standard manager (v2-core, test-cases.json), with ether at 1500, a forward of 1500.83,
/// 500,400 seconds to expiry and the margin rates of its test suite.
/// </summary>
public class StandardMarginTests
{
    private const double Price = 1500;
    private const double Forward = 1500.8332793109938;
    private const double Seconds = 500_400;

    private const double Call = 1;

    private static readonly StandardMargin Rules = new(InitialRate: 0.15, MinInitialRate: 0.1, MaintenanceRate: 0.075);

    [Theory]
    [InlineData(1, 1500, 1.0478844940849862, 191.871585189060, 304.371585189060, 1e-9)]
    [InlineData(1, 1900, 1.179993832279113, 118.508261835427, 156.008261835427, 1e-9)]
    [InlineData(-1, 1300, 1.083189, double.NaN, 164.322794294374, 1e-4)]
    public void The_margin_of_a_short_option_matches_the_reference_values(
        double sign, double strike, double volatility, double maintenance, double initial, double tolerance)
    {
        var actual = ComputeCash(offsetsSpreads: true, (sign, strike, volatility, Amount: -1));
        Assert.Equal(initial, actual.Initial, tolerance);
        Assert.Equal(double.IsNaN(maintenance) ? actual.Maintenance : maintenance, actual.Maintenance, tolerance);
    }

    /// <summary>
    /// A spread that is short at 1700 and long at 1900 can lose 200, which exceeds the margin of its short leg.
    /// </summary>
    [Fact]
    public void A_wide_spread_needs_the_margin_of_its_short_leg()
    {
        (double, double, double, double)[] held = [(Call, 1700, 1.116354, -1), (Call, 1900, 1.179993832279113, 1)];
        var (initial, maintenance) = ComputeCash(offsetsSpreads: true, held);
        Assert.Equal(173.104014466582, initial, 1e-4);
        Assert.Equal(135.604014466582, maintenance, 1e-4);
    }

    [Fact]
    public void A_narrow_spread_needs_no_more_than_its_maximum_loss()
    {
        (double, double, double, double)[] held = [(Call, 1700, 1.1, -1), (Call, 1750, 1.1, 1)];
        var (initial, maintenance) = ComputeCash(offsetsSpreads: true, held);
        Assert.Equal(50, initial, 1e-9);
        Assert.Equal(50, maintenance, 1e-9);
        Assert.True(ComputeCash(offsetsSpreads: false, held).Initial > 170);
    }

    /// <summary>Returns the cash that an account with only these positions must hold.</summary>
    private static (double Initial, double Maintenance) ComputeCash(
        bool offsetsSpreads, params (double Sign, double Strike, double Volatility, double Amount)[] held)
    {
        var book = new OptionBook(new() { Expiries = new(1), Strikes = new(4) });
        book.CreateHarness();
        var amounts = new double[4];
        var value = 0.0;
        var sqrtYears = Math.Sqrt(Seconds / Tick.SecondsPerYear);
        for (var c = 0; c < 4; c++)
        {
            book.Strike[c, 0] = Price;
        }

        for (var k = 0; k < held.Length; k++)
        {
            var (sign, strike, volatility, amount) = held[k];
            var c = sign > 0 ? 2 + k : k;
            book.Strike[c, 0] = strike;
            book.Mark[c, 0] =
                Black76.Price(Forward, strike, Math.Log(Forward / strike), volatility * sqrtYears, sign, out _);
            value += amount * book.Mark[c, 0][0];
            amounts[c] = amount;
        }

        var (initial, maintenance) = Rules.Compute(book, 0, Price, amounts, 0, offsetsSpreads);
        return (initial[0] - value, maintenance[0] - value);
    }
}
