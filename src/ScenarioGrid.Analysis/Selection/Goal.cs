using ScenarioGrid.Analysis.Pareto;
using ScenarioGrid.Engine.Statistics;

namespace ScenarioGrid.Analysis.Selection;

/// <summary>The quantity that ranks configurations: the primary objective plus the priced ones.</summary>
/// <remarks>
/// With sign = 1 for an objective to minimise and -1 for one to maximise, and all values from the base case:
/// <code>
/// cost = sign[0] * value[0] + sum(worth[j] * sign[j] * value[j])
/// </code>
/// Two costs are equal unless they differ by more than two paired standard errors plus the indifference margin of the
/// primary objective (see <see cref="Difference"/>). Without a primary objective, all costs are equal.
/// </remarks>
public sealed class Goal
{
    private readonly IReadOnlyList<Objective> _objectives;

    /// <param name="objectives">The objectives, with the primary one first.</param>
    public Goal(IReadOnlyList<Objective> objectives)
    {
        ArgumentNullException.ThrowIfNull(objectives);
        _objectives = objectives;
        PrimaryObjective = objectives is [{ IsReportOnly: false }, ..] ? 0 : null;
        double GetWorth(Objective objective, int index) => index == PrimaryObjective ? 1 : objective.Worth ?? 0;
        Weights = [.. objectives.Select((o, j) => (o.Direction == Direction.Minimise ? 1 : -1) * GetWorth(o, j))];
    }

    /// <summary>The index of the primary objective, or null if there is none.</summary>
    public int? PrimaryObjective { get; }

    /// <summary>The factor of each objective in the cost. It is 0 for those that do not enter the choice.</summary>
    public IReadOnlyList<double> Weights { get; }

    /// <summary>Returns the cost of a cell, for which lower is better. It is infinite if a term has no data.</summary>
    public double GetCost(EvaluatedCell cell) => GetCost(cell, Weights);

    /// <summary>Returns the cost of a cell without the terms that none of some rivals has an interval for.</summary>
    public Func<EvaluatedCell, double> GetSupportedCost(IReadOnlyList<EvaluatedCell> rivals)
    {
        var weights = GetSupportedWeights(rivals);
        return cell => GetCost(cell, weights);
    }

    /// <summary>Estimates the improvement from a reference cell to another cell, paired by path.</summary>
    public Estimate GetGain(EvaluatedCell cell, EvaluatedCell reference) => GetGain(cell, reference, Weights);

    /// <summary>Returns true if a cell is better than a reference by more than noise and indifference.</summary>
    public bool IsClearlyBetter(EvaluatedCell cell, EvaluatedCell reference)
    {
        if (PrimaryObjective is not { } primary)
        {
            return false;
        }

        // A cell without data has an unbounded error, but must not count as equal to one that has data.
        if (GetGain(cell, reference).Value is var whole && double.IsInfinity(whole))
        {
            return whole > 0;
        }

        // A figure that neither cell's paths support can count against a change, but never for it.
        var supported = GetSupportedWeights([cell, reference]);
        var gain = GetGain(cell, reference, supported);
        foreach (var (j, weight) in Weights.Index().Where(term => term.Item != supported[term.Index]))
        {
            var term = weight * (reference.Objectives[j].Value - cell.Objectives[j].Value);
            gain = gain with { Value = gain.Value + Math.Min(term, 0) };
        }

        var difference = new Difference(
            reference.Objectives[primary], cell.Objectives[primary], gain, _objectives[primary].UpperBound);
        return gain.Value > 0 && difference.ExceedsError;
    }

    private static double GetCost(EvaluatedCell cell, IReadOnlyList<double> weights)
    {
        var cost = 0.0;
        for (var j = 0; j < weights.Count; j++)
        {
            cost += weights[j] == 0 ? 0 : weights[j] * cell.Objectives[j].Value;
        }

        return double.IsNaN(cost) ? double.PositiveInfinity : cost;
    }

    private static Estimate GetGain(EvaluatedCell cell, EvaluatedCell reference, IReadOnlyList<double> weights)
    {
        var (before, residualsBefore) = EstimateCost(reference, weights);
        var (after, residualsAfter) = EstimateCost(cell, weights);
        return BatchResiduals.Difference(before, residualsBefore, after, residualsAfter);
    }

    private double[] GetSupportedWeights(IReadOnlyList<EvaluatedCell> cells) =>
        [.. Weights.Select((weight, term) => cells.Any(cell => cell.Objectives[term].HasInterval) ? weight : 0)];

    /// <summary>Estimates the cost and its batch residuals, which are weighted sums over its terms.</summary>
    private static (Estimate Cost, float[] Residuals) EstimateCost(EvaluatedCell cell, IReadOnlyList<double> weights)
    {
        var residuals = new double[BatchResiduals.BatchCount];
        var unpairedError = 0.0;
        var paths = int.MaxValue;
        foreach (var (j, weight) in weights.Index().Where(term => term.Item != 0))
        {
            paths = Math.Min(paths, cell.Objectives[j].Paths);
            if (cell.Residuals.ElementAtOrDefault(j) is { } ofTerm && Array.Exists(ofTerm, residual => residual != 0))
            {
                for (var batch = 0; batch < residuals.Length; batch++)
                {
                    residuals[batch] += weight * ofTerm[batch];
                }
            }
            else
            {
                // The correlation of such a term with the others is unknown, so its error is added in full.
                unpairedError += Math.Abs(weight) * cell.Objectives[j].StandardError;
            }
        }

        var error = unpairedError + Math.Sqrt(residuals.Aggregate(0.0, (sum, residual) => sum + residual * residual));
        var cost = Estimate.Exact(GetCost(cell, weights), paths) with { StandardError = error };
        return (cost, Array.ConvertAll(residuals, residual => unpairedError > 0 ? 0 : (float)residual));
    }
}
