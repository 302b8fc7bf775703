using MathNet.Numerics.LinearAlgebra;
using MathNet.Numerics.Optimization;
using ScenarioGrid.Kernel.Components;

namespace ScenarioGrid.Analysis.Calibration;

/// <summary>The result of maximising a likelihood.</summary>
/// <param name="Values">The parameter values.</param>
/// <param name="LogLikelihood">The log-likelihood of the values.</param>
/// <param name="HasConverged">False if the search ended while the likelihood was still rising.</param>
internal sealed record LikelihoodFit(double[] Values, double LogLikelihood, bool HasConverged);

/// <summary>The maximum likelihood estimator of a price model, with bounds and robust standard errors.</summary>
/// <remarks>
/// <para>
/// Each round holds the parameters that press against a bound, and runs BFGS on the others. Its variables are scaled by
/// the outer product of the scores, so that a unit is about one standard error (Berndt, Hall, Hall and Hausman, 1974).
/// </para>
/// <para>
/// The covariance is the sandwich of H. White, "Maximum likelihood estimation of misspecified models", Econometrica 50
/// (1982). Scores are summed over blocks of bars, so it also allows for serial dependence that the model omits.
/// </para>
/// </remarks>
/// <param name="model">The model and its sample.</param>
/// <param name="catalog">The component kinds, which declare the bounds.</param>
/// <param name="stop">Cancels the estimation.</param>
internal sealed class MaximumLikelihood(PriceModel model, ComponentCatalog catalog, CancellationToken stop)
{
    private const int MaxRounds = 12;
    private const int IterationsPerRound = 15;
    private const double GradientStep = 1e-6;

    /// <summary>A gain in log-likelihood that corresponds to a move of a fifth of a standard error.</summary>
    private const double Tolerance = 0.02;

    /// <summary>The parameters, starting with the mean.</summary>
    public ModelParameter[] Parameters { get; } = model.GetParameters(catalog.Components[model.Kind]);

    /// <summary>Maximises the likelihood from the best of the model's starting values.</summary>
    /// <param name="candidate">Further starting values, such as an estimate from a part of the sample.</param>
    public LikelihoodFit Maximise(double[]? candidate = null)
    {
        var starts = model.GetStartingValues().Append(candidate).OfType<double[]>().Select(ToCoordinates).ToList();
        var totals = Array.ConvertAll(Evaluate(starts), blocks => blocks.Sum());
        var best = Differentiate(starts[Array.IndexOf(totals, totals.Max())]);
        var hasConverged = false;
        for (var round = 0; round < MaxRounds && !hasConverged; round++)
        {
            var next = Improve(best);
            hasConverged = next.LogLikelihood - best.LogLikelihood < Tolerance;
            best = next;
        }

        var values = model.Normalise(ToValues(best.Coordinates));
        double[] bounded = [.. Parameters.Zip(values, (p, value) => Math.Clamp(value, p.Low, p.High))];
        return new LikelihoodFit(bounded, best.LogLikelihood, hasConverged);
    }

    /// <summary>Returns true if a value is one of the bounds of its parameter.</summary>
    public bool IsAtBound(double[] values, int index) =>
        values[index] <= Parameters[index].Low || values[index] >= Parameters[index].High;

    /// <summary>
    /// Computes the standard errors of an estimate. The result is NaN for a parameter that is at a bound or that the
    /// likelihood does not determine. The other errors are conditional on such parameters.
    /// </summary>
    public double[] ComputeStandardErrors(double[] values)
    {
        var point = Differentiate(ToCoordinates(values));
        var scoreProducts = point.Scores.TransposeThisAndMultiply(point.Scores);
        var free = Enumerable.Range(0, values.Length).Where(i => !IsAtBound(values, i)).ToList();
        var steps = Parameters.Select((p, i) => GetHessianStep(p, point.Coordinates[i], scoreProducts[i, i])).ToArray();
        var information = ComputeInformation(point, steps, free);
        var errors = Array.ConvertAll(values, _ => double.NaN);
        while (free.Count > 0)
        {
            var curvature = Matrix<double>.Build.Dense(free.Count, free.Count, (i, j) => information[free[i], free[j]]);
            var decomposition = curvature.Evd(Symmetricity.Symmetric);
            if (decomposition.EigenValues[0].Real > 1e-7)
            {
                var scores = Matrix<double>.Build.DenseOfColumnVectors(
                    free.Select(i => point.Scores.Column(i) * steps[i]));
                var deviations = (scores * curvature.Inverse()).ColumnNorms(2);
                foreach (var (column, i) in free.Index())
                {
                    errors[i] = deviations[column] * steps[i] * Parameters[i].GetSlope(values[i]);
                }

                break;
            }

            free.RemoveAt(decomposition.EigenVectors.Column(0).AbsoluteMaximumIndex());
        }

        return errors;
    }

    /// <summary>Returns a step of a fraction of a standard error that stays within the bounds.</summary>
    private static double GetHessianStep(ModelParameter parameter, double coordinate, double scoreSquares)
    {
        var room = Math.Min(coordinate - parameter.LowCoordinate, parameter.HighCoordinate - coordinate);
        return Math.Min(room, 0.2 / Math.Sqrt(1 + scoreSquares));
    }

    /// <summary>Computes the negative Hessian by central differences, in units of the steps.</summary>
    private double[,] ComputeInformation(Point point, double[] steps, List<int> free)
    {
        double[] Move((int First, int Second) pair, int sign) =>
            [.. point.Coordinates.Select((x, i) => i == pair.First || i == pair.Second ? x + sign * steps[i] : x)];
        var pairs = free.SelectMany(i => free.Where(j => j > i).Select(j => (i, j))).ToList();
        pairs.InsertRange(0, free.Select(i => (i, i)));
        var results = Evaluate([.. pairs.SelectMany(pair => new[] { Move(pair, 1), Move(pair, -1) })]);
        var information = new double[steps.Length, steps.Length];
        foreach (var (index, (i, j)) in pairs.Index())
        {
            var fall = 2 * point.LogLikelihood - results[2 * index].Sum() - results[2 * index + 1].Sum();
            information[i, j] = i == j ? fall : (fall - information[i, i] - information[j, j]) / 2;
            information[j, i] = information[i, j];
        }

        return information;
    }

    /// <summary>Runs one round of the search, and returns the best point that it evaluated.</summary>
    private Point Improve(Point start)
    {
        var gradient = start.Scores.ColumnSums();
        bool IsFree(int i) => gradient[i] > 0
            ? start.Coordinates[i] < Parameters[i].HighCoordinate
            : start.Coordinates[i] > Parameters[i].LowCoordinate;
        var free = Enumerable.Range(0, Parameters.Length).Where(IsFree).ToList();
        if (free.Count == 0)
        {
            return start;
        }

        // The identity matrix limits the first step in directions about which the sample has no information.
        var selection = Matrix<double>.Build.Dense(Parameters.Length, free.Count, (i, j) => i == free[j] ? 1 : 0);
        var scores = start.Scores * selection;
        var information = scores.TransposeThisAndMultiply(scores) + Matrix<double>.Build.DenseIdentity(free.Count);
        var basis = selection * information.Cholesky().Factor.Inverse().Transpose();
        var best = start;
        var objective = ObjectiveFunction.Gradient(step =>
        {
            double[] coordinates = [.. (basis * step).Zip(start.Coordinates, (move, x) => x + move)];
            var point = step.AbsoluteMaximum() == 0 ? start : Differentiate(coordinates);
            best = point.LogLikelihood > best.LogLikelihood ? point : best;

            // The likelihood is constant beyond a bound.
            var slopes = point.Scores.ColumnSums().MapIndexed((i, x) => coordinates[i] == point.Coordinates[i] ? x : 0);
            return (start.LogLikelihood - point.LogLikelihood, -basis.TransposeThisAndMultiply(slopes));
        });
        try
        {
            var minimiser = new BfgsMinimizer(Tolerance, parameterTolerance: 1e-3, 1e-6, IterationsPerRound);
            minimiser.FindMinimum(objective, Vector<double>.Build.Dense(free.Count));
        }
        catch (OptimizationException)
        {
            // The round used up its iterations or stalled at a bound. The next one starts from its best point.
        }

        return best;
    }

    /// <summary>Moves coordinates into the bounds, and computes the scores there by forward differences.</summary>
    private Point Differentiate(double[] unbounded)
    {
        var coordinates = Parameters.Zip(unbounded, (p, x) => Math.Clamp(x, p.LowCoordinate, p.HighCoordinate))
            .ToArray();
        double GetStep(int i) => coordinates[i] + GradientStep < Parameters[i].HighCoordinate
            ? GradientStep
            : -GradientStep;
        double[] Move(int moved) => [.. coordinates.Select((x, i) => i == moved ? x + GetStep(i) : x)];
        double[] steps = [.. Enumerable.Range(0, coordinates.Length).Select(GetStep)];
        var results = Evaluate([coordinates, .. Enumerable.Range(0, coordinates.Length).Select(Move)]);
        var scores = Matrix<double>.Build.Dense(
            ReturnSample.Blocks, steps.Length, (block, i) => (results[i + 1][block] - results[0][block]) / steps[i]);
        return new Point(coordinates, results[0].Sum(), scores);
    }

    private double[][] Evaluate(List<double[]> coordinates)
    {
        stop.ThrowIfCancellationRequested();
        return model.ComputeLogLikelihoods(coordinates.ConvertAll(ToValues));
    }

    private double[] ToCoordinates(double[] values) => [.. Parameters.Zip(values, (p, x) => p.ToCoordinate(x))];

    private double[] ToValues(double[] coordinates) => [.. Parameters.Zip(coordinates, (p, x) => p.ToValue(x))];

    /// <summary>Coordinates, their log-likelihood, and its derivatives with one row for each block.</summary>
    private sealed record Point(double[] Coordinates, double LogLikelihood, Matrix<double> Scores);
}
