using MathNet.Numerics.LinearAlgebra;
using MathNet.Numerics.Statistics;
using ScenarioGrid.Kernel.MarketSnapshots;

namespace ScenarioGrid.Engine.Inputs.MarketData;

/// <summary>A quote for a sale.</summary>
/// <param name="Size">The value sold in dollars, at the price without impact.</param>
/// <param name="Impact">The share of that value that the seller loses, on average over the whole sale.</param>
internal readonly record struct ImpactQuote(double Size, double Impact);

/// <summary>The fit of a marginal price impact that never falls with size to noisy quotes of average impact.</summary>
/// <remarks>
/// <para>
/// Quotes of similar size form a group, which has their median size x(k) and median impact. The marginal impact rises
/// by a step w(k) of at least 0 at the previous group's size, so the average impact of a sale of x is:
/// </para>
/// <code>
/// impact(x) = sum over k of w(k) * max(1 - x(k-1) / x, 0)
/// </code>
/// <para>
/// The steps minimise the squared relative errors. Consistent quotes are reproduced exactly. Between two of them, the
/// cost is interpolated linearly, which is the highest cost that a rising marginal impact allows.
/// </para>
/// <para>Source: Lawson and Hanson, "Solving least squares problems" (1974), algorithm NNLS.</para>
/// </remarks>
internal sealed class ImpactFit
{
    /// <summary>The largest ratio between the sizes in one group.</summary>
    private const double GroupRatio = 1.25;

    /// <summary>The impact below which errors count in absolute terms, because quotes are mostly noise.</summary>
    private const double NoiseLevel = 0.001;

    /// <summary>The marginal impact from which a sale receives practically nothing more.</summary>
    private const double MaxMarginalImpact = 0.99;

    /// <summary>The decimals to which rates are rounded, so that they do not depend on the processor.</summary>
    private const int RateDecimals = 6;

    private const double Tolerance = 1e-9;

    public ImpactFit(IEnumerable<ImpactQuote> quotes)
    {
        var groups = Group(quotes);
        Medians = [.. groups.Select(group => new ImpactQuote(
            group.Select(quote => quote.Size).Median(), Math.Max(group.Select(quote => quote.Impact).Median(), 0)))];

        // Dividing an error by the group's own impact would favour groups that are low by chance.
        double ScaleOf(int k) => Medians.Take(k + 1).Max(median => median.Impact) + NoiseLevel;
        double[] weights = [.. groups.Select((group, k) => Math.Sqrt(group.Count) / ScaleOf(k))];
        var design = Matrix<double>.Build.Dense(
            groups.Count, groups.Count, (row, k) => weights[row] * Math.Max(1 - StartOf(k) / Medians[row].Size, 0));
        var target = Vector<double>.Build.Dense(groups.Count, row => weights[row] * Medians[row].Impact);
        Bands = CreateBands(SolveNonNegative(design, target));
    }

    /// <summary>The median size and impact of each group, by ascending size.</summary>
    public IReadOnlyList<ImpactQuote> Medians { get; }

    /// <summary>The fitted depth. It ends at the last group, or where a further sale receives nothing.</summary>
    public IReadOnlyList<DepthBand> Bands { get; }

    /// <summary>Returns the fitted average impact of a sale. The part beyond the last band receives nothing.</summary>
    public double ImpactAt(double size)
    {
        var remaining = size;
        var proceeds = 0.0;
        foreach (var band in Bands)
        {
            var sold = Math.Min(remaining, band.Size);
            proceeds += sold * band.StartRate;
            remaining -= sold;
        }

        return 1 - proceeds / size;
    }

    private static List<List<ImpactQuote>> Group(IEnumerable<ImpactQuote> quotes)
    {
        var groups = new List<List<ImpactQuote>>();
        foreach (var quote in quotes.OrderByDescending(quote => quote.Size))
        {
            if (groups.Count == 0 || quote.Size * GroupRatio <= groups[^1][0].Size)
            {
                groups.Add([]);
            }

            groups[^1].Add(quote);
        }

        groups.Reverse();
        return groups;
    }

    /// <summary>Solves a least-squares problem whose unknowns must not be negative, by the active-set method.</summary>
    private static Vector<double> SolveNonNegative(Matrix<double> design, Vector<double> target)
    {
        var solution = Vector<double>.Build.Dense(design.ColumnCount);
        var free = new SortedSet<int>();
        for (var iteration = 0; iteration < 3 * design.ColumnCount && free.Count < design.ColumnCount; iteration++)
        {
            var gradient = design.TransposeThisAndMultiply(target - design * solution);
            var steepest = Enumerable.Range(0, gradient.Count).Except(free).MaxBy(k => gradient[k]);
            if (gradient[steepest] <= Tolerance)
            {
                break;
            }

            free.Add(steepest);
            var trial = SolveFor(free, design, target);
            while (free.Any(k => trial[k] < 0))
            {
                // Move towards the trial solution until the first unknown reaches 0, and fix that unknown.
                double ShareOfStep(int k) => solution[k] / (solution[k] - trial[k]);
                var blocking = free.Where(k => trial[k] < 0).MinBy(ShareOfStep);
                solution = (solution + ShareOfStep(blocking) * (trial - solution)).PointwiseMaximum(0);
                free.Remove(blocking);
                trial = SolveFor(free, design, target);
            }

            solution = trial;
        }

        return solution;
    }

    /// <summary>Returns the least-squares solution in which all unknowns but the free ones are 0.</summary>
    private static Vector<double> SolveFor(SortedSet<int> free, Matrix<double> design, Vector<double> target)
    {
        var solution = Vector<double>.Build.Dense(design.ColumnCount);
        if (free.Count > 0)
        {
            var values = Matrix<double>.Build.DenseOfColumnVectors(free.Select(design.Column)).QR().Solve(target);
            foreach (var (position, k) in free.Index())
            {
                solution[k] = values[position];
            }
        }

        return solution;
    }

    private double StartOf(int group) => group == 0 ? 0 : Medians[group - 1].Size;

    private List<DepthBand> CreateBands(Vector<double> steps)
    {
        var bands = new List<DepthBand>();
        var marginalImpact = 0.0;
        for (var k = 0; k < steps.Count && marginalImpact + steps[k] < MaxMarginalImpact; k++)
        {
            marginalImpact += steps[k];
            var rate = Math.Round(1 - marginalImpact, RateDecimals);
            bands.Add(new DepthBand(Medians[k].Size - StartOf(k), rate, rate));
        }

        return bands;
    }
}
