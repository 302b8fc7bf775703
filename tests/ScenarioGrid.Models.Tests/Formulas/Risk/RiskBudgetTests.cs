using ScenarioGrid.Models.Formulas.Risk;

namespace ScenarioGrid.Models.Tests.Formulas.Risk;

public class RiskBudgetTests
{
    private static readonly double[] Quarters = [0.25, 0.25, 0.25, 0.25];

    /// <summary>Volatilities of 10 to 40 %, correlations 0.8 of the first two and -0.5 of the others: 38.4, 19.2, 24.3
    /// and 18.2 % in Maillard, Roncalli and Teiletche (2010), more digits by independent evaluation.</summary>
    private static readonly Vec[] Published = Matrix([0.1, 0.2, 0.3, 0.4], (0, 1, 0.8), (2, 3, -0.5));

    /// <summary>Bitcoin, ether, a smaller token and a stable one (own assumption).</summary>
    private static readonly Vec[] Tokens = Matrix([0.55, 0.72, 0.95, 0.05],
        (0, 1, 0.82), (0, 2, 0.70), (1, 2, 0.78), (0, 3, 0.02), (1, 3, 0.01));

    [Fact]
    public void Equal_risks_are_those_of_the_paper() => Check(Published, Quarters, 0.1029340369284,
        0.383612506284, 0.191806253142, 0.2426178517566, 0.1819633888174);

    /// <summary>One correlation for all pairs: weights go by the inverse volatility.</summary>
    [Fact]
    public void Equal_correlations_leave_the_volatilities_alone() => Check(
        Matrix([0.1, 0.2, 0.3, 0.4], (0, 1, 0.5), (0, 2, 0.5), (0, 3, 0.5), (1, 2, 0.5), (1, 3, 0.5), (2, 3, 0.5)),
        Quarters, 0.1517893276881, 0.48, 0.24, 0.16, 0.12);

    /// <summary>Equal parts of the three wild ones: independent evaluation.</summary>
    [Fact]
    public void Three_tokens_that_move_together_are_hardly_calmer_than_one()
    {
        var three = Matrix([0.55, 0.72, 0.95], (0, 1, 0.82), (0, 2, 0.70), (1, 2, 0.78));
        Assert.Equal(0.6807985507231, RiskBudget.Volatility(three, [1 / 3.0, 1 / 3.0, 1 / 3.0])[0], 1e-13);
    }

    /// <summary>Independent evaluation.</summary>
    [Fact]
    public void A_stable_token_gets_most_of_the_money()
    {
        Check(Tokens, Quarters, 0.08897535718039,
            0.05065369385064, 0.03777618241634, 0.03006970779421, 0.8815004159388);
        Check(Tokens, [0.5, 0.3, 0.15, 0.05], null,
            0.162955828416, 0.07667955333374, 0.03255575936409, 0.7278088588862);
    }

    /// <summary>The weights of least variance are S^-1 1: independent evaluation.</summary>
    [Fact]
    public void The_system_of_a_step_is_solved()
    {
        Vec[] weights = [1, 1, 1, 1];
        RiskBudget.Eliminate([.. Published], weights);
        var sum = weights.Sum(w => w[0]);
        double[] expected = [1.046511627907, -0.2616279069767, 0.1279069767442, 0.08720930232558];
        Assert.All(expected.Zip(weights), pair => Assert.Equal(pair.First, pair.Second[0] / sum, 1e-12));
        Assert.Equal(0.07924058156931, 1 / Math.Sqrt(sum), 1e-13);
    }

    /// <summary>Parts of the variance add up to it: where none is above a quarter, all four are one.</summary>
    [Fact]
    public void Every_token_bears_its_part()
    {
        Vec[] x = [1, 1, 1, 1];
        RiskBudget.Solve(Published, Quarters, x);
        Assert.Equal(0.25, RiskBudget.LargestPart(Published, x)[0], 1e-14);
    }

    /// <summary>Tokens that are one, a thousandfold apart; and a solution from near in four steps.</summary>
    [Fact]
    public void A_solution_is_found_from_far_and_soon_from_near()
    {
        var same = Matrix([0.001, 1, 1], (0, 1, 1), (0, 2, 1), (1, 2, 1));
        Vec[] x = [1, 1, 1];
        Assert.InRange(RiskBudget.Solve(same, [0.01, 0.01, 0.98], x), 1, 40);
        Assert.Equal(0.98, RiskBudget.LargestPart(same, x)[0], 1e-12);

        Vec[] near = [1, 1, 1, 1];
        RiskBudget.Solve(Tokens, Quarters, near);
        var after = Matrix([0.56, 0.73, 0.94, 0.05],
            (0, 1, 0.83), (0, 2, 0.71), (1, 2, 0.78), (0, 3, 0.02), (1, 3, 0.01));
        Assert.InRange(RiskBudget.Solve(after, Quarters, near), 1, 4);
    }

    private static void Check(Vec[] covariance, double[] budgets, double? volatility, params double[] expected)
    {
        Vec[] x = [.. expected.Select(_ => new Vec(1.0))];
        RiskBudget.Solve(covariance, budgets, x);
        var sum = x.Sum(v => v[0]);
        Assert.All(expected.Zip(x), pair => Assert.Equal(pair.First, pair.Second[0] / sum, 1e-12));
        if (volatility is { } known)
        {
            Assert.Equal(known, RiskBudget.Volatility(covariance, x)[0] / sum, 1e-13);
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
            matrix[a * n + b] = matrix[b * n + a] = correlation * volatilities[a] * volatilities[b];
        }

        return matrix;
    }
}
