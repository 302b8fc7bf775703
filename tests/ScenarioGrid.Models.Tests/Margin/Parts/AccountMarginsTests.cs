using ScenarioGrid.Kernel.Options;
using ScenarioGrid.Models.Margin.Parts;

namespace ScenarioGrid.Models.Tests.Margin.Parts;

public class AccountMarginsTests
{
    /// <summary>Derive's worst regular scenario is a move of 18 %. An initial add-on is a third higher.</summary>
    [Theory]
    [InlineData(10, 0, 0.015)]
    [InlineData(0, -10, 0.03)]
    [InlineData(-10, 0, 0.03)]
    public void The_portfolio_margin_of_a_linear_position_is_its_worst_loss_plus_an_add_on(
        double coins, double perpetuals, double addOn)
    {
        var margin = Compute(new(2000, coins, [new(perpetuals, 2000, null)], []), hasPortfolioMargin: true);

        Assert.Equal(20_000 * (0.18 + addOn * 4 / 3), margin.Initial, 1e-6);
        Assert.Equal(20_000 * (0.8 * 0.18 + addOn), margin.Maintenance, 1e-6);
    }

    [Fact]
    public void A_lone_perpetual_has_the_standard_margin()
    {
        var account = new OptionAccount(Equity: 1, new(2000, 0, [new(10, 2000, null)], []));

        var margin = AccountMargins.Compute(new([account]), new())[0];

        Assert.Equal(2000, margin.Initial, 1e-9);
        Assert.Equal(1300, margin.Maintenance, 1e-9);
    }

    [Fact]
    public void The_margin_does_not_depend_on_the_order_of_options_and_falls_with_a_hedge()
    {
        DeskOption[] puts = [new(-10, -1, 2000, 0.1, 2005, 0.6), new(-10, -1, 1800, 0.2, 2010, 0.7)];
        var hedge = puts[0] with { Size = 10, Strike = 1900 };
        static double GetMargin(DeskOption[] options) => Compute(new(2000, 0, [], options), true).Maintenance;

        Assert.Equal(GetMargin([hedge, .. puts]), GetMargin([.. puts, hedge]), 1e-9);
        Assert.True(GetMargin([.. puts, hedge]) < 0.7 * GetMargin(puts));
    }

    [Theory]
    [InlineData(1000, 1040, false)]
    [InlineData(1000, 1100, true)]
    [InlineData(null, 1100, false)]
    public void A_stated_margin_must_be_within_five_per_cent(int? stated, double computed, bool isMismatch) =>
        Assert.Equal(isMismatch, AccountMargins.FindMismatch([(stated, computed)]) is not null);

    private static MarginRequirement Compute(DeskHoldings holdings, bool hasPortfolioMargin) =>
        AccountMargins.Compute(new([new(Equity: 1, holdings) { HasPortfolioMargin = hasPortfolioMargin }]), new())[0];
}
