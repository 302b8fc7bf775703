using ScenarioGrid.Models.Formulas.Risk;
using ScenarioGrid.Models.Portfolios.Parts;

namespace ScenarioGrid.Models.Portfolios;

/// <summary>The weights, risks and first trades of a <see cref="RiskParityPortfolio"/> at the initial prices.</summary>
/// <remarks>
/// As in the simulation, the sales come first. The purchases then aim at the targets of the remaining value, and are
/// scaled down together if the cash does not suffice. All arrays are in the order of the venues.
/// </remarks>
internal sealed class FundPlan
{
    /// <summary>Share of the portfolio's value below which a trade is a rounding error.</summary>
    private const double MinTradeShare = 1e-9;

    private readonly IReadOnlyList<IWiredInstance> _venues;
    private readonly Vec[] _covariance;
    private readonly double[] _prices;

    /// <summary>Plans the trades of a portfolio that has been started.</summary>
    public FundPlan(RiskParityPortfolio fund, IReadOnlyList<IWiredInstance> venues)
    {
        var tokens = Enumerable.Range(0, venues.Count).ToList();
        _venues = venues;
        _covariance = [.. Enumerable.Range(0, tokens.Count * tokens.Count).Select(k => fund.Covariances[k, 0])];
        _prices = [.. tokens.Select(token => fund.Prices[token][0][0])];
        Value = fund.Performance.InitialValue[0][0];
        Weights = [.. tokens.Select(token => fund.Tokens[token, 0][0] * _prices[token] / Value)];
        Targets = [.. tokens.Select(token => fund.Targets[token, 0][0])];
        Trades = new double[tokens.Count];
        Costs = new double?[tokens.Count];
        WeightsAfter = PlanTrades(fund.Cash[0][0]);
    }

    /// <summary>The value of the portfolio in dollars.</summary>
    public double Value { get; }

    /// <summary>The share of the value in each token.</summary>
    public double[] Weights { get; }

    /// <summary>The target weight of each token.</summary>
    public double[] Targets { get; }

    /// <summary>The weights after the trades. They differ from the targets because of the costs.</summary>
    public double[] WeightsAfter { get; }

    /// <summary>The dollars spent on each token, or the negative market value of a sale.</summary>
    public double[] Trades { get; }

    /// <summary>The cost of each trade. It is infinite if the venue cannot fill it, and null if unknown.</summary>
    public double?[] Costs { get; }

    /// <summary>Returns the tokens bought or, as a negative number, sold. Returns null if that is unknown.</summary>
    public double? GetTokensTraded(int token)
    {
        var marketValue = Trades[token] > 0 ? Trades[token] - Costs[token] : Trades[token];
        return marketValue is double.NegativeInfinity ? null : marketValue / _prices[token];
    }

    /// <summary>Returns the annual volatility of the portfolio with the given weights.</summary>
    public double GetVolatility(double[] weights) => RiskBudget.Volatility(_covariance, ToVectors(weights))[0];

    /// <summary>Returns a token's share of the variance of the portfolio with the given weights.</summary>
    public double GetRiskShare(double[] weights, int token) =>
        RiskBudget.RiskShare(_covariance, ToVectors(weights), token)[0];

    private static Vec[] ToVectors(double[] values) => [.. values.Select(value => new Vec(value))];

    /// <summary>Records the trades and their costs, and returns the resulting weights.</summary>
    private double[] PlanTrades(double cash)
    {
        double[] held = [.. Weights.Select(weight => weight * Value)];
        for (var token = 0; token < held.Length; token++)
        {
            var sale = Math.Max(held[token] - Targets[token] * Value, 0);
            cash += Execute(token, -sale);
            held[token] -= sale;
        }

        var valueAfterSales = cash + held.Sum();
        double[] wanted = [.. Targets.Zip(held, (target, value) => Math.Max(target * valueAfterSales - value, 0))];
        var affordableShare = Math.Min(Math.Max(cash, 0) / Math.Max(wanted.Sum(), double.Epsilon), 1);
        foreach (var (token, purchase) in wanted.Index().Where(item => item.Item > 0 && Trades[item.Index] == 0))
        {
            held[token] += Execute(token, affordableShare * purchase);
            cash -= affordableShare * purchase;
        }

        var valueAfter = cash + held.Sum();
        return [.. held.Select(value => value / valueAfter)];
    }

    /// <summary>Records a trade and its cost, and returns the market value that the fund receives.</summary>
    private double Execute(int token, double dollars)
    {
        var given = Math.Abs(dollars);
        if (given <= MinTradeShare * Value)
        {
            Costs[token] = 0;
            return given;
        }

        var isSale = dollars < 0;
        Trades[token] = dollars;
        if (VenueQuote.Find(_venues[token], isSale, isSale ? given / _prices[token] : given) is not { } quote)
        {
            Costs[token] = null;
            return given;
        }

        var received = isSale ? quote.AmountOut : quote.AmountOut * _prices[token];
        Costs[token] = quote.IsFilled ? given - received : double.PositiveInfinity;
        return received;
    }
}
