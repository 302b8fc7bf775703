using ScenarioGrid.Kernel.Numerics;

namespace ScenarioGrid.Engine.Campaigns;

/// <summary>Helpers for the correlation matrix of named markets.</summary>
public static class Correlation
{
    private const int MaxListedPairs = 20;

    /// <summary>Builds the correlation matrix of the named markets. Unlisted pairs are uncorrelated.</summary>
    public static double[][] BuildMatrix(IReadOnlyList<string> names, IEnumerable<CorrelationSpec> pairs)
    {
        var indexByName = names.Index().ToDictionary(p => p.Item, p => p.Index, StringComparer.Ordinal);
        var matrix = new double[names.Count][];
        for (var i = 0; i < matrix.Length; i++)
        {
            matrix[i] = new double[matrix.Length];
            matrix[i][i] = 1;
        }

        foreach (var pair in pairs)
        {
            var i = indexByName[pair.First];
            var j = indexByName[pair.Second];
            matrix[i][j] = pair.Value;
            matrix[j][i] = pair.Value;
        }

        return matrix;
    }

    /// <summary>Describes why a matrix is invalid, listing the conflicting pairs with the worst first.</summary>
    /// <param name="names">Names of the markets.</param>
    /// <param name="matrix">Their correlation matrix, which is not positive semidefinite.</param>
    public static string DescribeInvalidMatrix(IReadOnlyList<string> names, double[][] matrix)
    {
        var pairs = CorrelationMatrix.FindInconsistentPairs(matrix).Take(MaxListedPairs)
            .Select(p => FormattableString.Invariant(
                $"{names[p.First]} with {names[p.Second]} {matrix[p.First][p.Second]:0.###}"));
        var eigenvalue = FormattableString.Invariant($"{CorrelationMatrix.SmallestEigenvalue(matrix):0.00}");
        return $"the correlation matrix is not positive semidefinite (smallest eigenvalue {eigenvalue}); "
            + $"move these correlations closer to 0: {string.Join(", ", pairs)}";
    }
}
