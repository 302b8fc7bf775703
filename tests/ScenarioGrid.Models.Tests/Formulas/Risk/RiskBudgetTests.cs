using ScenarioGrid.Models.Formulas.Risk;

namespace ScenarioGrid.Models.Tests.Formulas.Risk;

public class RiskBudgetTests
{
    private static readonly double[] EqualBudgets = [0.25, 0.25, 0.25, 0.25];

    /// <summary>
    /// The example of Maillard, Roncalli and Teiletche (2010). Volatilities are 10 to 40 %, and the correlation is 0.8
    /// between the first two assets and -0.5 between the last two. The published weights are 38.4 %, 19.2 %, 24.3 % and
    /// 18.2 %. Further digits were computed independently.
    /// </summary>
    private static readonly Vec[] Published = Matrix([0.1, 0.2, 0.3, 0.4], (0, 1, 0.8), (2, 3, -0.5));

    /// <summary>Bitcoin, ether, a smaller token and a stablecoin (assumed, not calibrated).</summary>
    private static readonly Vec[] Tokens = Matrix([0.55, 0.72, 0.95, 0.05],
        (0, 1, 0.82), (0, 2, 0.70), (1, 2, 0.78), (0, 3, 0.02), (1, 3, 0.01));

    [Fact]
    public void Risk_parity_weights_match_the_paper() => Check(Published, EqualBudgets, 0.1029340369284,
        0.383612506284, 0.191806253142, 0.2426178517566, 0.1819633888174);

    [Fact]
    public void Equal_correlations_give_inverse_volatility_weights() => Check(
        Matrix([0.1, 0.2, 0.3, 0.4], (0, 1, 0.5), (0, 2, 0.5), (0, 3, 0.5), (1, 2, 0.5), (1, 3, 0.5), (2, 3, 0.5)),
        EqualBudgets, 0.1517893276881, 0.48, 0.24, 0.16, 0.12);

    /// <summary>
    /// The portfolio has equal weights in the three volatile tokens. The expected value was computed independently.
    /// </summary>
    [Fact]
    public void Three_correlated_tokens_give_little_diversification()
    {
        var three = Matrix([0.55, 0.72, 0.95], (0, 1, 0.82), (0, 2, 0.70), (1, 2, 0.78));
        Assert.Equal(0.6807985507231, RiskBudget.Volatility(three, [1 / 3.0, 1 / 3.0, 1 / 3.0])[0], 1e-13);
    }

    /// <summary>The expected values were computed independently.</summary>
    [Fact]
    public void A_stablecoin_receives_most_of_the_weight()
    {
        Check(Tokens, EqualBudgets, 0.08897535718039,
            0.05065369385064, 0.03777618241634, 0.03006970779421, 0.8815004159388);
        Check(Tokens, [0.5, 0.3, 0.15, 0.05], null,
            0.162955828416, 0.07667955333374, 0.03255575936409, 0.7278088588862);
    }

    /// <summary>
    /// The minimum-variance weights are proportional to the inverse covariance matrix times a vector of ones. The
    /// expected values were computed independently.
    /// </summary>
    [Fact]
    public void The_linear_solver_gives_the_minimum_variance_weights()
    {
        Vec[] weights = [1, 1, 1, 1];
        RiskBudget.SolveLinearSystem([.. Published], weights);
        var sum = weights.Sum(w => w[0]);
        double[] expected = [1.046511627907, -0.2616279069767, 0.1279069767442, 0.08720930232558];
        Assert.All(expected.Zip(weights), pair => Assert.Equal(pair.First, pair.Second[0] / sum, 1e-12));
        Assert.Equal(0.07924058156931, 1 / Math.Sqrt(sum), 1e-13);
    }

    /// <summary>The four risk contributions add up to 1, so they are all equal if none exceeds a quarter.</summary>
    [Fact]
    public void Every_token_contributes_its_risk_budget()
    {
        Vec[] solution = [1, 1, 1, 1];
        RiskBudget.Solve(Published, EqualBudgets, solution);
        Assert.Equal(0.25, RiskBudget.MaxRiskContribution(Published, solution)[0], 1e-14);
    }

    /// <summary>The cold start has perfectly correlated tokens whose volatilities differ by a factor of 1000.</summary>
    [Fact]
    public void The_solver_converges_from_a_cold_start_and_within_four_steps_from_a_warm_start()
    {
        var correlated = Matrix([0.001, 1, 1], (0, 1, 1), (0, 2, 1), (1, 2, 1));
        Vec[] solution = [1, 1, 1];
        Assert.InRange(RiskBudget.Solve(correlated, [0.01, 0.01, 0.98], solution), 1, 40);
        Assert.Equal(0.98, RiskBudget.MaxRiskContribution(correlated, solution)[0], 1e-12);

        Vec[] warmStart = [1, 1, 1, 1];
        RiskBudget.Solve(Tokens, EqualBudgets, warmStart);
        var after = Matrix([0.56, 0.73, 0.94, 0.05],
            (0, 1, 0.83), (0, 2, 0.71), (1, 2, 0.78), (0, 3, 0.02), (1, 3, 0.01));
        Assert.InRange(RiskBudget.Solve(after, EqualBudgets, warmStart), 1, 4);
    }

    private static void Check(Vec[] covariance, double[] budgets, double? volatility, params double[] expected)
    {
        Vec[] solution = [.. expected.Select(_ => new Vec(1.0))];
        RiskBudget.Solve(covariance, budgets, solution);
        var sum = solution.Sum(v => v[0]);
        Assert.All(expected.Zip(solution), pair => Assert.Equal(pair.First, pair.Second[0] / sum, 1e-12));
        if (volatility is { } known)
        {
            Assert.Equal(known, RiskBudget.Volatility(covariance, solution)[0] / sum, 1e-13);
        }
    }

    private static Vec[] Matrix(double[] volatilities, params (int A, int B, double Correlation)[] pairs)
    {
        var n = volatilities.Length;
        var matrix = new Vec[n * n];
        for (var a = 0; a < n; a++)
        {
            matrix[a * n + a] = volatilities[a] * volatilities[a];
        }

        foreach (var (a, b, correlation) in pairs)
        {
            matrix[a * n + b] = correlation * volatilities[a] * volatilities[b];
            matrix[b * n + a] = matrix[a * n + b];
        }

        return matrix;
    }
}
