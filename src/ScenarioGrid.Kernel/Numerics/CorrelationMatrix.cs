namespace ScenarioGrid.Kernel.Numerics;

/// <summary>Validation and Cholesky factorisation of correlation matrices.</summary>
/// <remarks>
/// <para>
/// The Cholesky factor L of a correlation matrix rho turns a vector G of independent standard normal variates into a
/// vector Z with these correlations. A prime marks the transpose.
/// </para>
/// <code>
/// L * L' = rho
/// Z = L * G
/// </code>
/// <para>
/// A matrix with an eigenvalue below -1e-10 is rejected. Otherwise, eigenvalues below 1e-8 are clipped (raised to
/// 1e-8), and the matrix is rebuilt from them and rescaled to a unit diagonal before it is factorised.
/// </para>
/// <para>
/// With this clipping, perfectly correlated assets differ by 1e-4 standard deviations, and the factorisation needs no
/// pivoting.
/// </para>
/// <para>Source: N. J. Higham, "Computing the nearest correlation matrix - a problem from finance", IMA Journal of
/// Numerical Analysis 22 (2002), introduction; eigenvalues by cyclic Jacobi: G. H. Golub and C. F. Van Loan, "Matrix
/// Computations", section 8.5.</para>
/// </remarks>
public static class CorrelationMatrix
{
    /// <summary>Eigenvalue below which a matrix is rejected, because rounding error cannot explain it.</summary>
    public const double RejectionEigenvalue = -1e-10;

    /// <summary>Eigenvalues below this are raised to it.</summary>
    public const double MinEigenvalue = 1e-8;

    /// <summary>An eigenvalue that exceeds <see cref="MinEigenvalue"/> by far more than rounding error.</summary>
    private const double SafeEigenvalue = 1e-6;

    private const int JacobiIterations = 60;

    /// <summary>
    /// Computes the lower triangular Cholesky factor L, with L * L' equal to the matrix. Very small eigenvalues are
    /// clipped first.
    /// </summary>
    /// <param name="matrix">Symmetric, unit diagonal, [n][n].</param>
    /// <returns>The factor, or null when the matrix is not positive semidefinite.</returns>
    public static double[][]? CholeskyFactor(double[][] matrix)
    {
        ArgumentNullException.ThrowIfNull(matrix);
        // The work is cubic in the size of the matrix, and most markets of a large scenario have no correlations.
        var correlated = FindCorrelated(matrix);
        if (Factorise(Select(matrix, correlated)) is not { } part)
        {
            return null;
        }

        var factor = CreateIdentity(matrix.Length);
        foreach (var (i, row) in correlated.Index())
        {
            foreach (var (j, column) in correlated.Index())
            {
                factor[row][column] = part[i][j];
            }
        }

        return factor;
    }

    /// <summary>Returns the smallest eigenvalue of a symmetric matrix.</summary>
    /// <param name="matrix">Symmetric, [n][n], n at least 1.</param>
    public static double SmallestEigenvalue(double[][] matrix) => Decompose(matrix).Values.Min();

    /// <summary>Returns the pairs whose correlations make a matrix invalid, largest contribution first.</summary>
    /// <remarks>
    /// If w is the eigenvector of the smallest eigenvalue, that eigenvalue is the sum of the terms matrix[i][j] * w[i]
    /// * w[j]. A pair (i, j) is reported when its term is below one tenth of the most negative term. Moving its
    /// correlation towards 0 would raise the eigenvalue.
    /// </remarks>
    /// <param name="matrix">Symmetric, unit diagonal, [n][n].</param>
    public static IReadOnlyList<(int First, int Second)> FindInconsistentPairs(double[][] matrix)
    {
        ArgumentNullException.ThrowIfNull(matrix);
        var (values, vectors) = Decompose(matrix);
        var indices = Enumerable.Range(0, matrix.Length).ToArray();
        var smallest = Array.IndexOf(values, values.Min());
        double Term(int i, int j) => matrix[i][j] * vectors[i][smallest] * vectors[j][smallest];
        var pairs = indices.SelectMany(i => indices.Where(j => j > i).Select(j => (i, j)))
            .OrderBy(p => Math.Round(Term(p.i, p.j), 9)).ToArray();
        return pairs.Length == 0 ? [] : [.. pairs.Where(p => Term(p.i, p.j) < 0.1 * Term(pairs[0].i, pairs[0].j))];
    }

    private static int[] FindCorrelated(double[][] matrix) => [.. Enumerable.Range(0, matrix.Length)
        .Where(row => matrix[row].AsSpan().Count(0.0) < matrix.Length - 1)];

    private static double[][] Select(double[][] matrix, int[] indices) =>
        Array.ConvertAll(indices, row => Array.ConvertAll(indices, column => matrix[row][column]));

    private static double[][] CreateIdentity(int size)
    {
        var identity = new double[size][];
        for (var i = 0; i < size; i++)
        {
            identity[i] = new double[size];
            identity[i][i] = 1;
        }

        return identity;
    }

    private static double[][]? Factorise(double[][] matrix)
    {
        if (IsWellConditioned(matrix))
        {
            return Cholesky(matrix);
        }

        var (values, vectors) = Decompose(matrix);
        var smallest = values.Min();
        if (smallest < RejectionEigenvalue)
        {
            return null;
        }

        return Cholesky(smallest < MinEigenvalue ? ClipEigenvalues(values, vectors) : matrix);
    }

    /// <summary>Returns true if no eigenvalue needs clipping. This is far cheaper than computing them.</summary>
    /// <remarks>All eigenvalues exceed a shift if the matrix less that shift has a factor with a positive diagonal.
    /// </remarks>
    private static bool IsWellConditioned(double[][] matrix) =>
        Cholesky(matrix, shift: SafeEigenvalue).Index().All(row => row.Item[row.Index] > 0);

    private static double[][] Cholesky(double[][] matrix, double shift = 0)
    {
        var n = matrix.Length;
        var factor = new double[n][];
        for (var row = 0; row < n; row++)
        {
            factor[row] = new double[n];
            for (var column = 0; column <= row; column++)
            {
                var rest = row == column ? matrix[row][column] - shift : matrix[row][column];
                for (var k = 0; k < column; k++)
                {
                    rest -= factor[row][k] * factor[column][k];
                }

                factor[row][column] = row == column ? Math.Sqrt(Math.Max(rest, 0)) : rest / factor[column][column];
            }
        }

        return factor;
    }

    private static double[][] ClipEigenvalues(double[] values, double[][] vectors)
    {
        var n = values.Length;
        var raised = new double[n][];
        for (var i = 0; i < n; i++)
        {
            raised[i] = new double[n];
            for (var j = 0; j < n; j++)
            {
                for (var k = 0; k < n; k++)
                {
                    raised[i][j] += vectors[i][k] * Math.Max(values[k], MinEigenvalue) * vectors[j][k];
                }
            }
        }

        double[] scale = [.. Enumerable.Range(0, n).Select(i => Math.Sqrt(raised[i][i]))];
        for (var i = 0; i < n; i++)
        {
            for (var j = 0; j < n; j++)
            {
                raised[i][j] = i == j ? 1 : raised[i][j] / (scale[i] * scale[j]);
            }
        }

        return raised;
    }

    /// <summary>Computes the eigenvalues and the eigenvectors (as columns) by the cyclic Jacobi method.</summary>
    private static (double[] Values, double[][] Vectors) Decompose(double[][] matrix)
    {
        ArgumentNullException.ThrowIfNull(matrix);
        var n = matrix.Length;
        double[][] a = [.. matrix.Select(r => r.ToArray())];
        var vectors = CreateIdentity(n);
        for (var iteration = 0; iteration < JacobiIterations; iteration++)
        {
            for (var p = 0; p < n; p++)
            {
                for (var q = p + 1; q < n; q++)
                {
                    Rotate(a, vectors, p, q);
                }
            }
        }

        return ([.. Enumerable.Range(0, n).Select(i => a[i][i])], vectors);
    }

    /// <summary>
    /// Applies the Jacobi rotation that makes a[p][q] zero. Its tangent, cosine and sine are t, c and s.
    /// </summary>
    private static void Rotate(double[][] a, double[][] vectors, int p, int q)
    {
        if (Math.Abs(a[p][q]) < 1e-300)
        {
            return;
        }

        var theta = (a[q][q] - a[p][p]) / (2 * a[p][q]);
        var t = (theta >= 0 ? 1 : -1) / (Math.Abs(theta) + Math.Sqrt(theta * theta + 1));
        var c = 1 / Math.Sqrt(t * t + 1);
        var s = t * c;
        for (var k = 0; k < a.Length; k++)
        {
            var inColumnP = a[k][p];
            a[k][p] = c * inColumnP - s * a[k][q];
            a[k][q] = s * inColumnP + c * a[k][q];
            var atP = vectors[k][p];
            var atQ = vectors[k][q];
            vectors[k][p] = c * atP - s * atQ;
            vectors[k][q] = s * atP + c * atQ;
        }

        for (var k = 0; k < a.Length; k++)
        {
            var inRowP = a[p][k];
            a[p][k] = c * inRowP - s * a[q][k];
            a[q][k] = s * inRowP + c * a[q][k];
        }
    }
}
