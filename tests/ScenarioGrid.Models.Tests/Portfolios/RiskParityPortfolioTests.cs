using ScenarioGrid.Models.Portfolios;
using static ScenarioGrid.Models.Portfolios.RiskParityPortfolio;

namespace ScenarioGrid.Models.Tests.Portfolios;

public class RiskParityPortfolioTests
{
    private const double Day = 86_400;

    private static readonly Parameters Plain = new()
    {
        Value = new(100), Interval = new(Day), TargetVolatility = new(Quantity.None), InitialCorrelation = new(0.5),
    };

    /// <summary>
    /// The volatilities are 20 and 40 %. Both risk-based schemes hold two thirds in the less volatile token. With equal
    /// weights, the more volatile token contributes (0.16 + 0.04) / (0.04 + 0.16 + 0.08) of the risk.
    /// </summary>
    [Theory]
    [InlineData(Rule.EqualRisk, 2.0 / 3, 0.5)]
    [InlineData(Rule.InverseVolatility, 2.0 / 3, 0.5)]
    [InlineData(Rule.EqualWeight, 0.5, 0.2 / 0.28)]
    public void Weights_follow_the_selected_scheme(Rule rule, double firstWeight, double largestRisk)
    {
        var p = Plain with { Weights = rule, Lookback = new(365 * Day) };
        var (portfolio, harness) = Run(p, variances: [0.04, 0.16]);
        Assert.Equal(firstWeight * 100, portfolio.Tokens[0, 0][0], 1e-5);
        harness.Step();
        Assert.Equal(largestRisk, portfolio.LargestRisk[0][0], 1e-5);
    }

    /// <summary>A target of 15 % at a volatility of 62 % puts 24.2 % in tokens.</summary>
    [Fact]
    public void The_portfolio_holds_dollars_when_volatility_exceeds_the_target()
    {
        var p = Plain with { TargetVolatility = new(0.15), InitialCorrelation = new(1) };
        var (portfolio, _) = Run(p, variances: [0.62 * 0.62, 0.62 * 0.62]);
        Assert.Equal(1 - 0.241935483871, portfolio.Cash[0][0] / 100, 1e-7);
    }

    /// <summary>
    /// One of two equal holdings rises to 75. The portfolio sells 12.5 of it at a fee of 0.3 %, and spends the proceeds
    /// in the next tick.
    /// </summary>
    [Fact]
    public void Sales_pay_for_purchases()
    {
        var p = Plain with { Weights = Rule.EqualWeight, Interval = new(2 * Day) };
        var (portfolio, harness) = Run(p, variances: [0.04, 0.04]);
        harness.Set(portfolio.Prices[0], 1.5).Set(portfolio.Sales.AveragePrice[0], 1.5 * 0.997).Step(2);
        Assert.Equal((12.5 / 1.5, 0), (portfolio.Sales.Order[0][0][0], portfolio.Purchases.Order[1][0][0]), Near);
        harness.Step();
        Assert.Equal((0, 12.5 * 0.997), (portfolio.Sales.Order[0][0][0], portfolio.Purchases.Order[1][0][0]), Near);
        Assert.Equal(12.5 * 0.003, portfolio.TradingCost[0][0], 1e-12);
        harness.Step();
        Assert.Equal(0, portfolio.Cash[0][0], 1e-12);
        Assert.Equal(125 - 12.5 * 0.003, portfolio.Performance.NetAssetValue[0][0], 1e-12);
    }

    /// <summary>
    /// The weights are 0.6 and 0.4. After returns of 25 and -10 %, two trades of 8.4 out of 111 restore them, and a fee
    /// of 0.3 % on both costs 0.0504. The volatilities are so high that the returns barely change the estimates.
    /// </summary>
    [Fact]
    public void Fees_are_paid_on_both_sides()
    {
        var p = Plain with
        {
            Weights = Rule.InverseVolatility, Interval = new(2 * Day), Lookback = new(365 * Day),
        };
        var (portfolio, harness) = Run(p, variances: [40 * 40, 60 * 60]);
        harness.Set(portfolio.Prices[0], 1.25).Set(portfolio.Sales.AveragePrice[0], 1.25 * 0.997);
        harness.Set(portfolio.Prices[1], 0.9).Set(portfolio.Purchases.AveragePrice[1], 0.9 / 0.997).Step(4);
        Assert.Equal(110.94957, portfolio.Performance.NetAssetValue[0][0], 1e-3);
        Assert.Equal(0.6, portfolio.Tokens[0, 0][0] * 1.25 / portfolio.Performance.NetAssetValue[0][0], 1e-3);
    }

    /// <summary>
    /// Two tokens fall by a tenth in one day. With a decay of 0.94, their daily covariance becomes 0.06 * ln(0.9)^2.
    /// </summary>
    [Fact]
    public void A_joint_fall_raises_the_estimated_covariance()
    {
        var p = Plain with { InitialCorrelation = new(0), Lookback = new(Day * Math.Log(2) / -Math.Log(0.94)) };
        var (portfolio, harness) = Run(p, variances: [0.04, 0.04]);
        harness.Set(portfolio.Prices[0], 0.9).Set(portfolio.Prices[1], 0.9).Step();
        var added = 0.06 * 365 * Math.Log(0.9) * Math.Log(0.9);
        var variance = portfolio.Covariances[0, 0][0];
        var covariance = portfolio.Covariances[1, 0][0];
        Assert.Equal((0.94 * 0.04 + added, added), (variance, covariance), Near);
    }

    private static bool Near((double A, double B) x, (double A, double B) y) =>
        Math.Abs(x.A - y.A) < 1e-8 && Math.Abs(x.B - y.B) < 1e-8;

    /// <summary>Starts a portfolio of two tokens priced at one, on venues that fill every order.</summary>
    private static (RiskParityPortfolio Portfolio, Harness Harness) Run(Parameters p, double[] variances)
    {
        var portfolio = new RiskParityPortfolio(p);
        var harness = new Harness(portfolio, seconds: Day);
        for (var a = 0; a < variances.Length; a++)
        {
            harness.Set(portfolio.Prices[a], 1).Set(portfolio.MarketVariances[a], variances[a]);
            harness.Set(portfolio.Sales.Fill[a], 1).Set(portfolio.Sales.AveragePrice[a], 1);
            harness.Set(portfolio.Purchases.Fill[a], 1).Set(portfolio.Purchases.AveragePrice[a], 1);
        }

        return (portfolio, harness.Start());
    }
}
