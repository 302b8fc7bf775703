using ScenarioGrid.Engine.Statistics;
using ScenarioGrid.Kernel.Numerics;

namespace ScenarioGrid.Analysis.Pareto;

/// <summary>The robustness of the frontier to sampling error.</summary>
/// <remarks>
/// Each random draw is a Philox function of (seed, cell, objective, draw), so the results are reproducible. Estimates
/// are resampled from normal distributions (a parametric bootstrap). The batch residuals (<see cref="BatchResiduals"/>)
/// preserve the correlation between cells that common random numbers cause.
/// </remarks>
public static class FrontierProbability
{
    private const uint NormalDraws = 1;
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

    /// <summary>Returns a uniform variate in (0, 1), from 52 random bits.</summary>
    private static double Uniform(int cell, int objective, int draw, uint purpose, PhiloxKey key)
    {
        var words = Philox.Generate(new((uint)cell, (uint)objective, (uint)draw, purpose), key);
        return ((((ulong)words.W0 << 20) | (words.W1 >> 12)) + 0.5) * TwoToMinus52;
    }
}
