using ScenarioGrid.Models.Attacks.Parts;

namespace ScenarioGrid.Models.Tests.Attacks.Parts;

/// <summary>
/// The attacker buys 400,000 tokens at 50 USD. Reference values come from an independent script with 40-digit
/// precision.
/// </summary>
public class TokenPurchaseTests
{
    [Fact]
    public void Buying_two_fifths_of_a_pool_costs_two_thirds_more_than_the_spot_value()
    {
        var cost = TokenPurchase.SingleOrderCost(tokens: 4e5, reserveBase: 1e6, reserveQuote: 5e7, gamma: 0.997);
        Assert.Equal(33_433_634.236, cost[0], 1e-3);
    }

    [Fact]
    public void Buying_two_days_of_volume_adds_the_square_root_of_two_daily_deviations()
    {
        var cost = TokenPurchase.GradualCost(tokens: 4e5, price: 50, days: 2, deviation: 0.05, gamma: 1);
        Assert.Equal(21_414_213.5624, cost[0], 1e-3);
    }

    [Fact]
    public void The_average_price_impact_along_the_purchase_equals_the_impact_paid()
    {
        const int Steps = 100_000;
        var paid = Enumerable.Range(0, Steps)
            .Average(n => Math.Exp(TokenPurchase.LogPriceImpact(2 * (n + 0.5) / Steps, 0.05)[0]));
        Assert.Equal(1 + 0.05 * Math.Sqrt(2), paid, 1e-6);
    }

    [Fact]
    public void A_purchase_of_the_whole_pool_is_unaffordable()
    {
        var cost = TokenPurchase.SingleOrderCost(tokens: 1e6, reserveBase: 1e6, reserveQuote: 5e7, gamma: 1);
        Assert.Equal(TokenPurchase.Unaffordable, cost[0]);
    }
}
