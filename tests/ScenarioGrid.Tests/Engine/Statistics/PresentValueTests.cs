using ScenarioGrid.Engine.Statistics;

namespace ScenarioGrid.Tests.Engine.Statistics;

public class PresentValueTests
{
    // security.md section 12, row CB-1; source S36 (the example of Excel's NPV).
    [Fact]
    public void Flows_are_worth_what_a_spreadsheet_says() =>
        Assert.Equal(1188.4434123352, PresentValue.Of(0.1, -10_000, 3000, 4200, 6800), 1e-9);

    // Rows CB-9 and CB-10; computed independently.
    [Theory]
    [InlineData(0.08, 5, 3.99271003708)]
    [InlineData(0.12, 10, 5.65022302841)]
    public void A_dollar_a_year_is_worth_an_annuity(double rate, int years, double value) =>
        Assert.Equal(value, PresentValue.Of(rate, Enumerable.Repeat(1.0, years)), 1e-9);

    // Row CB-10: it saves 2M, costs 600k a year and 3M at once.
    [Fact]
    public void A_saving_pays_for_what_it_costs_at_once() =>
        Assert.Equal(2_307_101.47717, PresentValue.Of(0.1, Enumerable.Repeat(1.4e6, 5)) - 3e6, 1e-4);
}
