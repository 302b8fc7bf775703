using ScenarioGrid.Kernel.Numerics;
using ScenarioGrid.Models.Tests.References;

namespace ScenarioGrid.Tests.Kernel.Numerics;

public class CorrelationMatrixTests
{
    private static readonly double[][] Invalid = [[1, 0.9, 0.9], [0.9, 1, -0.9], [0.9, -0.9, 1]];

    /// <summary>The expected values are case E13 in src/ScenarioGrid.Models/References.</summary>
    [Fact]
    public void The_Cholesky_factor_of_three_assets_matches_the_reference()
    {
        var factor = CorrelationMatrix.CholeskyFactor([[1, 0.8, 0.6], [0.8, 1, 0.7], [0.6, 0.7, 1]])!;

        Assert.Equal((0.0, 0.0, 0.0), (factor[0][1], factor[0][2], factor[1][2]));
        ReferenceCases.Check("E13", factor[0][0], factor[1][0], factor[1][1], factor[2][0], factor[2][1], factor[2][2]);
    }

    [Theory]
    [InlineData(0.8)]
    [InlineData(1)]
    public void An_uncorrelated_market_leaves_the_factor_of_the_others_unchanged(double correlation)
    {
        var pair = CorrelationMatrix.CholeskyFactor([[1, correlation], [correlation, 1]])!;

        var factor = CorrelationMatrix.CholeskyFactor([[1, 0, correlation], [0, 1, 0], [correlation, 0, 1]]);

        Assert.Equal([[1, 0, 0], [0, 1, 0], [pair[1][0], 0, pair[1][1]]], factor);
        Assert.InRange(pair[1][1], 1e-4, 1);
    }

    [Fact]
    public void A_matrix_that_is_not_positive_semidefinite_is_rejected()
    {
        // A is strongly correlated with B and C, but B and C are strongly anticorrelated. The smallest eigenvalue is
        // -0.8.
        Assert.Null(CorrelationMatrix.CholeskyFactor(Invalid));
        Assert.Equal(-0.8, CorrelationMatrix.SmallestEigenvalue(Invalid), 1e-12);
    }

    [Fact]
    public void The_inconsistent_pairs_are_identified()
    {
        // The fourth asset is weakly correlated with the first and does not contribute to the inconsistency.
        double[][] fourAssets =
            [[1, 0.9, 0.9, 0.2], [0.9, 1, -0.9, 0], [0.9, -0.9, 1, 0], [0.2, 0, 0, 1]];

        Assert.Equal([(0, 1), (0, 2), (1, 2)], CorrelationMatrix.FindInconsistentPairs(fourAssets).Order());
    }

    [Theory]
    [InlineData(-2e-10, false)]
    [InlineData(-5e-11, true)]
    [InlineData(5e-9, true)]
    public void An_eigenvalue_below_0_by_more_than_rounding_error_is_rejected(double smallest, bool isAllowed)
    {
        // Two assets of correlation c have the eigenvalues 1 - c and 1 + c.
        double[][] pair = [[1, 1 - smallest], [1 - smallest, 1]];

        Assert.Equal(isAllowed, CorrelationMatrix.CholeskyFactor(pair) is not null);
    }

    [Fact]
    public void Perfectly_correlated_assets_are_separated_by_the_minimum_eigenvalue()
    {
        double[][] allOnes = [[1, 1, 1], [1, 1, 1], [1, 1, 1]];
        var factor = CorrelationMatrix.CholeskyFactor(allOnes)!;

        Assert.Equal(0, CorrelationMatrix.SmallestEigenvalue(allOnes), 1e-12);
        for (var i = 0; i < 3; i++)
        {
            Assert.Equal(1, factor[i].Sum(x => x * x), 1e-14);
            Assert.Equal(1, factor[i][0], 2 * CorrelationMatrix.MinEigenvalue);
            Assert.InRange(factor[i][i], 1e-5, 1);
        }
    }

    [Fact]
    public void A_positive_definite_matrix_is_not_clipped()
    {
        double[][] pair = [[1, 0.5], [0.5, 1]];

        Assert.Equal([1, 0, 0.5, Math.Sqrt(0.75)], CorrelationMatrix.CholeskyFactor(pair)!.SelectMany(row => row));
    }

    [Fact]
    public void The_factor_times_its_transpose_equals_the_matrix() =>
        Gen.Double[-1, 1].Array[4].Array[4].Sample(loadings =>
        {
            var matrix = CorrelationOf(loadings);
            var factor = CorrelationMatrix.CholeskyFactor(matrix);
            Assert.NotNull(factor);
            for (var i = 0; i < 4; i++)
            {
                for (var j = 0; j < 4; j++)
                {
                    var product = Enumerable.Range(0, 4).Sum(k => factor[i][k] * factor[j][k]);
                    Assert.Equal(matrix[i][j], product, 1e-9);
                }
            }
        });

    [Fact]
    public void Stressing_correlations_towards_1_keeps_a_matrix_valid() =>
        Gen.Select(Gen.Double[-1, 1].Array[4].Array[4], Gen.Double[0, 1]).Sample((loadings, weight) =>
        {
            var matrix = CorrelationOf(loadings);
            double[][] stressed = [.. matrix.Select(row => row.Select(x => (1 - weight) * x + weight).ToArray())];
            Assert.NotNull(CorrelationMatrix.CholeskyFactor(stressed));
            Assert.True(CorrelationMatrix.SmallestEigenvalue(stressed)
                >= (1 - weight) * CorrelationMatrix.SmallestEigenvalue(matrix) - 1e-12);
        });

    /// <summary>
    /// Returns the correlation matrix of four assets with the given loadings on four factors, plus idiosyncratic noise.
    /// </summary>
    private static double[][] CorrelationOf(double[][] loadings)
    {
        double Covariance(int i, int j) => loadings[i].Zip(loadings[j], (x, y) => x * y).Sum() + (i == j ? 0.01 : 0);
        return [.. Enumerable.Range(0, 4).Select(i => Enumerable.Range(0, 4)
            .Select(j => i == j ? 1 : Covariance(i, j) / Math.Sqrt(Covariance(i, i) * Covariance(j, j))).ToArray())];
    }
}
