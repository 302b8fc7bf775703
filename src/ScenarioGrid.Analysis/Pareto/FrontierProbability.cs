using ScenarioGrid.Engine.Statistics;
using ScenarioGrid.Kernel.Numerics;

namespace ScenarioGrid.Analysis.Pareto;

/// <summary>
/// The robustness of the frontier to sampling error, and of a ranking to the weights of the objectives.
/// </summary>
/// <remarks>
/// Each random draw is a Philox function of (seed, cell, objective, draw), so the results are reproducible. Estimates
/// are resampled from normal distributions (a parametric bootstrap). The batch residuals (<see cref="BatchResiduals"/>)
/// preserve the correlation between cells that common random numbers cause.
/// </remarks>
public static class FrontierProbability
{
    private const uint NormalDraws = 1;
    private const uint WeightDraws = 2;
    private const uint SharedDraws = 3;
    private const double TwoToMinus52 = 2.220446049250313e-16;

    /// <summary>Returns the share of bootstrap draws in which each cell is on the frontier, from 0 to 1.</summary>
    /// <param name="cells">Objective estimates of each cell; a cell with an infinite standard error stays at its
    /// value.</param>
    /// <param name="directions">Direction of each objective.</param>
    /// <param name="draws">
    /// The number of draws, at least 1. The standard error of a share is at most 0.5 / sqrt(draws).
    /// </param>
    /// <param name="seed">Seed of the campaign.</param>
    /// <param name="shared">The batch residuals of each cell's objectives, or null for independent cells.</param>
    /// <param name="indifference">
    /// Half of the indifference margin (see <see cref="Difference"/>) for each cell and objective, or null for none.
    /// </param>
    public static double[] Compute(
        IReadOnlyList<Estimate[]> cells, IReadOnlyList<Direction> directions, int draws, ulong seed,
        IReadOnlyList<IReadOnlyList<float[]>>? shared = null, IReadOnlyList<double[]>? indifference = null)
    {
        ArgumentOutOfRangeException.ThrowIfLessThan(draws, 1);
        var key = PhiloxKey.Create(seed, "frontier-membership");
        var counts = new int[cells.Count];
        var resampled = cells.Select(c => new double[c.Length]).ToArray();
        var batchNormals = new double[BatchResiduals.BatchCount];
        for (var draw = 0; draw < draws; draw++)
        {
            for (var batch = 0; batch < batchNormals.Length; batch++)
            {
                batchNormals[batch] = Gaussian.Inverse(Uniform(batch, objective: 0, draw, SharedDraws, key));
            }

            for (var i = 0; i < resampled.Length; i++)
            {
                for (var j = 0; j < resampled[i].Length; j++)
                {
                    var estimate = cells[i][j];
                    var noise = 0.0;
                    if (shared?[i].ElementAtOrDefault(j) is { } residuals && Array.Exists(residuals, n => n != 0))
                    {
                        for (var batch = 0; batch < batchNormals.Length; batch++)
                        {
                            noise += residuals[batch] * batchNormals[batch];
                        }
                    }
                    else if (estimate.StandardError is > 0 and < double.PositiveInfinity)
                    {
                        noise = estimate.StandardError * Gaussian.Inverse(Uniform(i, j, draw, NormalDraws, key));
                    }

                    resampled[i][j] = estimate.Value + noise;
                }
            }

            var kept = indifference is null
                ? Dominance.FindNonDominated(resampled, directions)
                : UncertainDominance.FindNonDominated(resampled, indifference, directions);
            for (var i = 0; i < kept.Length; i++)
            {
                counts[i] += kept[i] ? 1 : 0;
            }
        }

        return [.. counts.Select(c => (double)c / draws)];
    }

    /// <summary>Measures how strongly the ranking of cells depends on the weights of the objectives.</summary>
    /// <param name="values">One row per cell, one column per objective.</param>
    /// <param name="directions">Direction of each objective.</param>
    /// <param name="draws">
    /// The number of weight vectors, drawn uniformly from the simplex (a flat Dirichlet distribution).
    /// </param>
    /// <param name="seed">Seed of the campaign.</param>
    /// <returns>
    /// Mean Kendall tau-a between the order under equal weights and under drawn ones (1: weights do not matter), and
    /// the share of draws in which each cell comes first. Scores are weighted sums of objectives normalised to [0, 1].
    /// </returns>
    public static (double KendallTau, double[] FirstShare) RankStability(
        IReadOnlyList<double[]> values, IReadOnlyList<Direction> directions, int draws, ulong seed)
    {
        ArgumentOutOfRangeException.ThrowIfLessThan(draws, 1);
        var key = PhiloxKey.Create(seed, "frontier-weights");
        var rows = ObjectiveMatrix.Normalise(ObjectiveMatrix.ToMinimisation(values, directions));
        var weights = new double[directions.Count];
        Array.Fill(weights, 1.0);
        var equalWeightScores = Scores(rows, weights);
        var sum = 0.0;
        var firstPlaces = new double[rows.Length];
        for (var draw = 0; draw < draws; draw++)
        {
            for (var j = 0; j < weights.Length; j++)
            {
                // Normalised exponential variates are uniform on the simplex. Normalising would not change the ranking,
                // so it is omitted.
                weights[j] = -LaneMath.Log(Uniform(0, j, draw, WeightDraws, key));
            }

            var scores = Scores(rows, weights);
            sum += KendallTau(equalWeightScores, scores);
            firstPlaces[Array.IndexOf(scores, scores.Min())]++;
        }

        return (sum / draws, [.. firstPlaces.Select(f => f / draws)]);
    }

    /// <summary>
    /// Computes Kendall's tau-a: (concordant - discordant pairs) / all pairs. Returns 1 for fewer than two items.
    /// </summary>
    /// <remarks>
    /// The O(n^2) algorithm is fast enough for frontiers. Tied pairs are neither concordant nor discordant.
    /// </remarks>
    internal static double KendallTau(double[] a, double[] b)
    {
        long concordance = 0;
        for (var i = 1; i < a.Length; i++)
        {
            for (var k = 0; k < i; k++)
            {
                concordance += a[i].CompareTo(a[k]) * b[i].CompareTo(b[k]);
            }
        }

        return a.Length < 2 ? 1 : concordance / (0.5 * a.Length * (a.Length - 1));
    }

    private static double[] Scores(double[][] rows, double[] weights)
    {
        var scores = new double[rows.Length];
        for (var i = 0; i < rows.Length; i++)
        {
            for (var j = 0; j < weights.Length; j++)
            {
                scores[i] += weights[j] * rows[i][j];
            }
        }

        return scores;
    }

    /// <summary>Returns a uniform variate in (0, 1), from 52 random bits.</summary>
    private static double Uniform(int cell, int objective, int draw, uint purpose, PhiloxKey key)
    {
        var words = Philox.Generate(new((uint)cell, (uint)objective, (uint)draw, purpose), key);
        return ((((ulong)words.W0 << 20) | (words.W1 >> 12)) + 0.5) * TwoToMinus52;
    }
}
