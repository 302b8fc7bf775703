using ScenarioGrid.Analysis.Pareto;

namespace ScenarioGrid.Bench.Advice;

/// <summary>What designs are worth in a world, from 0 to 1.</summary>
public static class Worth
{
    /// <summary>Worth of each design: 0 where a threshold fails, else the mean over the objectives, each from 0 for the
    /// worst to 1 for the best design that passes there.</summary>
    /// <param name="costs">For each design its objectives, less being better; null where a threshold fails.</param>
    /// <returns>Null where no design passes.</returns>
    public static double[]? Of(IReadOnlyList<double[]?> costs)
    {
        int[] passing = [.. Enumerable.Range(0, costs.Count).Where(d => costs[d] is not null)];
        if (passing.Length == 0)
        {
            return null;
        }

        var (worths, scaled) = (new double[costs.Count], Rows.Normalised([.. costs.OfType<double[]>()]));
        for (var i = 0; i < passing.Length; i++)
        {
            worths[passing[i]] = 1 - scaled[i].Average();
        }

        return worths;
    }
}
