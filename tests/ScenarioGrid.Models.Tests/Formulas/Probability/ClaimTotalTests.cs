using ScenarioGrid.Models.Formulas.Probability;

namespace ScenarioGrid.Models.Tests.Formulas.Probability;

/// <summary>Three claims of 1 in the mean; numbers of an independent script of 40 digits.</summary>
public class ClaimTotalTests
{
    private const double Near = 1e-11;

    private static readonly ClaimTotal Year = new(3, 1);

    [Fact]
    public void Four_of_five_years_cost_at_most_five() =>
        Reference.AssertClose(0.814938772487, Year.AtMost(5), Near);

    [Fact]
    public void One_year_of_a_hundred_costs_more_than_ten_and_a_half() =>
        Reference.AssertClose(10.7063757046, Year.Quantile(0.99), Near);

    [Fact]
    public void What_goes_beyond_five_is_an_eighth_of_all() =>
        Reference.AssertClose(0.378085256071, Year.Above(5), Near);

    [Fact]
    public void A_year_without_claims_costs_nothing()
    {
        var none = new ClaimTotal(0, 1);
        Assert.Equal((1, 0, 0), (none.AtMost(0), none.Above(0), none.Quantile(0.99)));
        Assert.Equal(0, Year.Quantile(0.01));
        Assert.Equal(3, Year.Above(0), 1e-12);
    }
}
