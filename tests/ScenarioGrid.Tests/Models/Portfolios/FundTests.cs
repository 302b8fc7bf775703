using ScenarioGrid.Engine.Campaigns;
using ScenarioGrid.Engine.Loading;
using ScenarioGrid.Engine.Simulation;
using ScenarioGrid.Tests.Engine.Simulation;
using static ScenarioGrid.Tests.Models.Portfolios.TwelveTokenFund;

namespace ScenarioGrid.Tests.Models.Portfolios;

/// <summary>A fund's own holdings, compared with plain calculations that share no code with the component.</summary>
public sealed class FundTests : IDisposable
{
    private static readonly double Value = Cash + Tokens.Sum(GetValue);

    private readonly TwelveTokenFund _fund = new();

    [Fact]
    public void The_weights_and_risk_shares_follow_from_the_holdings_and_the_correlations_of_the_scenario()
    {
        double[] weights = [.. Tokens.Select(token => GetValue(token) / Value)];
        double[] targets = [.. Tokens.Select(GetTarget)];

        var figures = GetFigures(_fund.Load(Holdings));

        AssertByToken(figures, "weight", token => weights[token], 1e-12);
        AssertByToken(figures, "targetWeight", token => targets[token], 1e-12);
        AssertByToken(figures, "riskShare", token => GetContribution(weights, token) / GetVariance(weights), 1e-9);
        double[] after = [.. Tokens.Select(token => figures[$"weightAfter.{GetName(token)}"])];
        AssertByToken(figures, "riskShareAfter", token => GetContribution(after, token) / GetVariance(after), 1e-9);
        Assert.Equal(Math.Sqrt(GetVariance(weights)), figures["initialVolatility"], 1e-9);
        Assert.Equal(Cash / Value, figures["weight.cash"], 1e-9);
        Assert.Equal(Value, figures["value"], 1e-6);
    }

    /// <summary>The reference is cyclical coordinate descent (Griveau-Billion, Richard and Roncalli, 2013).</summary>
    [Fact]
    public void Equal_risk_divides_the_share_that_the_cash_target_leaves()
    {
        double[] x = [.. Tokens.Select(_ => 1.0)];
        for (var step = 0; step < 500 * Count; step++)
        {
            var token = step % Count;
            var own = GetCovariance(token, token);
            var others = Tokens.Where(other => other != token).Sum(other => GetCovariance(token, other) * x[other]);
            x[token] = (Math.Sqrt(others * others + 4 * own) - others) / (2 * own);
        }

        var figures = GetFigures(_fund.Load(Holdings, "fund.weights=equal-risk"));

        AssertByToken(figures, "targetWeight", token => (1 - CashTarget) * x[token] / x.Sum(), 1e-7);
    }

    [Fact]
    public void The_trades_cost_what_the_constant_product_formula_gives_and_what_the_simulation_pays()
    {
        double GetCost(int token, double dollars)
        {
            var reserve = GetLiquidity(token) / 2;
            return dollars - reserve * (1 - Fee) * dollars / (reserve + (1 - Fee) * dollars);
        }

        double[] sales = [.. Tokens.Select(token => Math.Max(GetValue(token) - GetTarget(token) * Value, 0))];
        var remaining = Value - Tokens.Sum(token => GetCost(token, sales[token]));
        double[] purchases = [.. Tokens.Select(token => Math.Max(GetTarget(token) * remaining - GetValue(token), 0))];
        var campaign = _fund.Load(Holdings);

        var figures = GetFigures(campaign);
        var simulated = CampaignRun.Means(campaign);

        AssertByToken(figures, "trade", token => purchases[token] + sales[token], 1e-3);
        double GetValueBought(int token) => purchases[token] - GetCost(token, purchases[token]);
        AssertByToken(figures, "tokensBought", token => GetValueBought(token) / GetPrice(token), 1e-3);
        AssertByToken(figures, "tokensSold", token => sales[token] / GetPrice(token), 1e-3);
        AssertByToken(figures, "tradeCost", token => GetCost(token, purchases[token] + sales[token]), 1e-3);
        var total = figures["initialTradingCost"];
        double GetValueAfter(int token) =>
            GetValue(token) - sales[token] + purchases[token] - GetCost(token, purchases[token]);
        AssertByToken(figures, "weightAfter", token => GetValueAfter(token) / (Value - total), 1e-9);
        Assert.Equal(total, simulated("fund.tradingCost"), 0.005 * total);
        Assert.Equal(Value - total, simulated("fund.netAssetValue"), 0.005 * total);
    }

    [Fact]
    public void A_fund_that_holds_never_trades()
    {
        var campaign = _fund.Load(Holdings, "fund.weights=hold", "scenario.horizon=8d", "scenario.tick=1d");

        Assert.Equal(0, GetFigures(campaign)["initialTurnover"]);
        Assert.Equal(0, CampaignRun.Means(campaign)("fund.tradingCost"));
    }

    [Fact]
    public void A_campaign_can_replace_the_targets_of_the_file()
    {
        var figures = GetFigures(_fund.Load(Holdings, "fund.targets.T0=12 %", "fund.targets.cash=2 %"));

        Assert.Equal(0.12, figures["targetWeight.T0"], 1e-12);
        Assert.Equal(0.02, figures["targetWeight.cash"], 1e-9);
    }

    [Theory]
    [InlineData("T1,19000,0.06", "T1,19000,0.16", "sum to 110 %")]
    [InlineData("T1,19000,0.06", "T1,19000,0.03\nDOGE,5,0.03", "DOGE has no market")]
    [InlineData("T1,19000,0.06\nT2,18000,0.1", "T2,18000,0.16", "trades t1")]
    [InlineData("T1,19000,0.06", "T1,19000,0.03\nt1,5,0.03", "same asset")]
    [InlineData("T1,19000,0.06", "T1,-19000,0.06", "negative")]
    [InlineData("T1,19000,0.06", "T1,,0.06", "amount or a value")]
    [InlineData("T1,19000,0.06", "T1,19000,6", "fraction")]
    public void A_mistake_in_the_holdings_gets_one_message(string text, string replacement, string expected)
    {
        var holdings = Holdings.Replace(text, replacement, StringComparison.Ordinal);

        var exception = Assert.Throws<CampaignException>(() => _fund.Load(holdings));

        Assert.Contains(expected, Assert.Single(exception.Diagnostics).Message, StringComparison.Ordinal);
    }

    [Fact]
    public void Targets_of_the_campaign_that_do_not_sum_to_one_get_one_message()
    {
        var exception = Assert.Throws<CampaignException>(() => _fund.Load(Holdings, "fund.targets.T0=15 %"));

        Assert.Contains("sum to 105 %", Assert.Single(exception.Diagnostics).Message, StringComparison.Ordinal);
    }

    public void Dispose() => _fund.Dispose();

    private static double GetValue(int token) => GetAmount(token) * GetPrice(token);

    private static double GetCovariance(int first, int second) =>
        GetCorrelation(first, second) * GetVolatility(first) * GetVolatility(second);

    private static double GetContribution(double[] weights, int token) =>
        weights[token] * Tokens.Sum(other => GetCovariance(token, other) * weights[other]);

    private static double GetVariance(double[] weights) => Tokens.Sum(token => GetContribution(weights, token));

    private static Dictionary<string, double> GetFigures(Campaign campaign) =>
        new ExactAnalysis(new ScenarioPlan(campaign), []).GetFigures("fund")
            .ToDictionary(figure => figure.Name, figure => figure.Compute() ?? double.NaN);

    private static void AssertByToken(
        Dictionary<string, double> figures, string family, Func<int, double> getExpected, double tolerance) =>
        Assert.All(Tokens, token => Assert.Equal(getExpected(token), figures[$"{family}.{GetName(token)}"], tolerance));
}
