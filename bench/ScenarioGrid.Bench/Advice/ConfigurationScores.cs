using ScenarioGrid.Analysis.Pareto;

namespace ScenarioGrid.Bench.Advice;

/// <summary>Scores of configurations in one stress case, from 0 to 1.</summary>
public static class ConfigurationScores
{
    /// <summary>
    /// Computes each configuration's score. A configuration that violates a limit scores 0. Otherwise the score is the
    /// mean of its objectives, each scaled from 0 (worst passing configuration) to 1 (best).
    /// </summary>
    /// <param name="costs">
    /// Each configuration's objectives as costs to minimise, or null if it violates a limit.
    /// </param>
    /// <returns>The scores, or null if no configuration passes.</returns>
    public static double[]? Compute(IReadOnlyList<double[]?> costs)
    {
        int[] passing = [.. Enumerable.Range(0, costs.Count).Where(d => costs[d] is not null)];
        if (passing.Length == 0)
        {
            return null;
        }

        var scores = new double[costs.Count];
        var scaled = ObjectiveMatrix.Normalise([.. costs.OfType<double[]>()]);
        for (var i = 0; i < passing.Length; i++)
        {
            scores[passing[i]] = 1 - scaled[i].Average();
        }

        return scores;
    }
}
