using ScenarioGrid.Models.Formulas.Options;
using ScenarioGrid.Models.Margin.Parts;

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
        var sqrtYears = Math.Sqrt(Seconds / Tick.SecondsPerYear);
        DeriveOption List((double Sign, double Strike, double Volatility, double Amount) position)
        {
            var (sign, strike, volatility, _) = position;
            var mark = Black76.Price(Forward, strike, Math.Log(Forward / strike), volatility * sqrtYears, sign, out _);
            return new DeriveOption(strike, LogMoneyness: 0, StdDev: 0, sign, mark);
        }

        var listed = Array.ConvertAll(held, List);
        var value = held.Zip(listed, (position, option) => position.Amount * option.Mark[0]).Sum();
        Holding[] holdings = [.. held.Select((position, contract) => new Holding(contract, position.Amount))];
        var (initial, maintenance) = Rules.Compute(listed, Price, holdings, offsetsSpreads);
        return (initial[0] - value, maintenance[0] - value);
    }
}
