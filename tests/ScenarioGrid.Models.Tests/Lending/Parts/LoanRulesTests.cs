using ScenarioGrid.Kernel.Positions;
using ScenarioGrid.Models.Lending.Parts;

namespace ScenarioGrid.Models.Tests.Lending.Parts;

public class LoanRulesTests
{
    private static readonly LoanRules Rules = new(
        Threshold: 0.8, LoanToValue: 0.75, PenaltyPerDebt: 0.05,
        new RateCurve(Base: 0, Kink: 0.9, Slope: 0.04, SlopeHigh: 0.6));

    [Fact]
    public void A_protocol_keeps_all_interest_by_default()
    {
        Assert.Equal(1, Rules.ReserveFactor);
        Assert.Null(Rules.Supply);
        Assert.Equal(0, Rules.SupplyRateAt(utilisation: 0.5, borrowRate: 0.04)[0]);
    }

    /// <summary>
    /// Half of the deposits is lent at 4 %. That is 2 % on all deposits, of which the reserve takes a tenth.
    /// </summary>
    [Fact]
    public void Suppliers_earn_the_borrow_interest_less_the_reserve_factor()
    {
        var rules = Rules with { ReserveFactor = 0.1 };
        Assert.Equal(0.018, rules.SupplyRateAt(utilisation: 0.5, borrowRate: 0.04)[0], 1e-15);
    }

    [Fact]
    public void A_separate_supply_curve_does_not_depend_on_the_borrow_rate()
    {
        var rules = Rules with { Supply = RateCurve.Comet(rateBase: 0, kink: 0.8, low: 0.0325, high: 0.4) };
        Assert.Equal(0.01625, rules.SupplyRateAt(utilisation: 0.5, borrowRate: 0.04)[0], 1e-15);
        Assert.Equal(0.01625, rules.SupplyRateAt(utilisation: 0.5, borrowRate: 0.5)[0], 1e-15);
    }
}
