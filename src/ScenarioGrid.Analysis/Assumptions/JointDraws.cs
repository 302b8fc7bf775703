using ScenarioGrid.Analysis.Pareto;
using ScenarioGrid.Engine.Cases;
using ScenarioGrid.Engine.Statistics;
using Correlation = MathNet.Numerics.Statistics.Correlation;

namespace ScenarioGrid.Analysis.Assumptions;

/// <summary>A growing sample of one case in which all assumed inputs are drawn together.</summary>
/// <remarks>
/// A limit is judged by its estimate, because a confidence bound would reject two breaches in 3,072 paths, and so most
/// sound markets. The paths of one draw are correlated, so together they count as two in the decision to stop. See
/// docs/method/assumptions.md for the error rates.
/// </remarks>
internal sealed class JointDraws(VariedCase varied)
{
    private const int MinDraws = 32;
    private const int MaxDraws = 384;
    private const int MinPathsPerDraw = 8;
    private const int MaxDrivers = 5;
    private const uint FirstSeedOffset = 0x5C00_0000;

    /// <summary>The standard errors that a correlation needs in order to stand out among a hundred inputs.</summary>
    private const double CriticalValue = 3.2;

    private readonly List<double[]> _values = [];
    private readonly List<CellResult> _results = [];
    private int _attempts;

    public VariedCase Case => varied;

    /// <summary>The reason why the draws cannot be judged, or null.</summary>
    public string? Error { get; private set; }

    private int FullDraws => Math.Clamp(varied.Stated.Paths, MinDraws, MaxDraws);

    /// <summary>The paths of a draw. Together, the draws have at least twice the stated paths.</summary>
    private int PathsPerDraw =>
        MinPathsPerDraw * (int)Math.Ceiling(2.0 * varied.Stated.Paths / (FullDraws * MinPathsPerDraw));

    /// <summary>Returns the expected paths for one case that holds, given its paths at the stated values.</summary>
    public static int EstimatePaths(int paths) =>
        Math.Max(paths, Math.Clamp(paths, MinDraws, MaxDraws) * MinPathsPerDraw / 2);

    /// <summary>Adds the next round of draws to several samples, in one batch.</summary>
    public static void Extend(IReadOnlyList<JointDraws> samples, ICaseRunner runner)
    {
        var draws = samples.SelectMany(sample => sample.GetNextRound()
            .Select(number => (Sample: sample, Number: number, Values: sample.Case.Draw(number)))).ToList();
        var results = runner.Run([.. draws.Select(draw => draw.Sample.CreateRequest(draw.Number, draw.Values))]);
        foreach (var (draw, result) in draws.Zip(results))
        {
            draw.Sample.Add(draw.Values, result);
        }
    }

    /// <summary>Returns the requests for the fewest draws, each with the fewest paths.</summary>
    public static IEnumerable<CaseRequest> CreateSmallestSample(VariedCase varied)
    {
        var draws = new JointDraws(varied);
        return draws.GetNextRound()
            .Select(number => draws.CreateRequest(number, varied.Draw(number)) with { Paths = MinPathsPerDraw });
    }

    /// <summary>Makes the first draws of a case. Equal numbers give equal values and paths in all cells.</summary>
    public static JointDraws Repeat(VariedCase varied, int count, ICaseRunner runner)
    {
        var draws = new JointDraws(varied);
        while (draws.Error is null && draws._results.Count < Math.Min(count, draws.FullDraws))
        {
            Extend([draws], runner);
        }

        return draws;
    }

    public LimitSample GetSample(int limit) => new(varied.Campaign, limit, _results);

    /// <summary>Returns true if more draws are not allowed, or are unlikely to change the answer for a limit.</summary>
    public bool IsDecided(int limit)
    {
        var sample = GetSample(limit);
        return _results.Count >= FullDraws
            || ((!sample.Holds || _results.Count >= GetFewestToHold(limit)) && sample.IsClear(PathsPerDraw / 2));
    }

    /// <summary>Returns the further draws that some limits need before they can hold.</summary>
    public IEnumerable<CaseRequest> ListNeededDraws(IEnumerable<int> limits)
    {
        var end = _results.Count;
        while (end < Math.Min(limits.Max(GetFewestToHold), FullDraws))
        {
            end += CountNextRound(end);
        }

        return Enumerable.Range(_attempts, end - _results.Count).Select(n => CreateRequest(n, varied.Draw(n)));
    }

    /// <summary>Returns the check whose figures are those of a sample of this case.</summary>
    public AssumptionCheck Describe(long cell, int limit, LimitSample sample) => new(cell, sample.Holds)
    {
        Inputs = varied.Assumptions.Sum(assumption => assumption.Range.Owners.Count),
        Draws = _results.Count,
        Limit = limit,
        StressCase = varied.Name,
        Case = varied.Stated,
        Value = sample.Value,
        BreachShare = sample.BreachShare,
        Drivers = [.. FindDrivers(limit).OrderByDescending(driver => Math.Abs(driver.Correlation)).Take(MaxDrivers)],
    };

    private IEnumerable<AssumptionDriver> FindDrivers(int limit)
    {
        var harm = _results.ConvertAll(result => new LimitSample(varied.Campaign, limit, result).MeanHarm);
        foreach (var (index, assumption) in varied.Assumptions.Index())
        {
            var correlation = Correlation.Spearman(_values.Select(values => values[index]), harm);
            if (double.IsFinite(correlation))
            {
                var isSignificant = Math.Abs(correlation) * Math.Sqrt(harm.Count) > CriticalValue;
                yield return new AssumptionDriver(assumption.Range, correlation, isSignificant);
            }
        }
    }

    /// <remarks>Only the intervals of percentiles and probabilities allow for a loss that no draw has shown.</remarks>
    private int GetFewestToHold(int limit) =>
        varied.Campaign.Limits[limit].Estimator.BoundsUnobservedEvents ? 2 * MinDraws : FullDraws / 2;

    private IEnumerable<int> GetNextRound() => Enumerable.Range(_attempts, CountNextRound(_results.Count));

    /// <summary>Returns the size of the next round, which brings the total to 32, 64, 128, 192 and so on.</summary>
    private int CountNextRound(int draws) => Math.Min(Math.Clamp(draws, MinDraws, 2 * MinDraws), FullDraws - draws);

    private CaseRequest CreateRequest(int number, double[] values) =>
        varied.CreateRequest(varied.Set(values), PathsPerDraw) with
        {
            SeedOffset = FirstSeedOffset + (uint)number,
            HasOwnTimeGrid = true,
            OmitsEstimates = true,
        };

    private void Add(double[] values, CellResult result)
    {
        _attempts++;
        if (result.Error is null)
        {
            _values.Add(values);
            _results.Add(result);
        }
        else if (!VariedCase.ViolatesConstraint(result) || _attempts >= MinDraws + 4 * _results.Count)
        {
            // A violated constraint only calls for another draw, unless hardly any draw satisfies it.
            Error ??= result.Error;
        }
    }
}
