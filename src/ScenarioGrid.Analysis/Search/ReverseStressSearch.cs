using ScenarioGrid.Engine.Statistics;

namespace ScenarioGrid.Analysis.Search;

/// <summary>Runs one configuration in several stress cases.</summary>
/// <param name="cases">For each stress case, the severity in each stress direction.</param>
/// <param name="phase">The phase of the search, for progress output.</param>
public delegate Task<IReadOnlyList<StressEvaluation>> StressCaseRun(IReadOnlyList<double[]> cases, SearchPhase phase);

/// <summary>The result of a configuration in one stress case of a reverse stress test.</summary>
/// <param name="Severities">
/// The severity in each stress direction. A value of 1 is the severity declared in the campaign.
/// </param>
/// <param name="Result">The estimates of all measures, or an error if the case could not be run.</param>
/// <param name="Limits">The verdict of each limit.</param>
public sealed record StressEvaluation(double[] Severities, CellResult Result, IReadOnlyList<LimitVerdict> Limits)
{
    /// <summary>Euclidean distance from the base case. It treats the stress directions as independent.</summary>
    public double Distance => Math.Sqrt(Severities.Sum(s => s * s));

    /// <summary>True if a point estimate violates its limit.</summary>
    public bool ViolatesLimit => Limits.Any(t => t.Margin < 0);
}

/// <summary>The mildest stress case along a direction in which a configuration violates a limit.</summary>
/// <param name="Evaluation">The stress case and its result.</param>
/// <param name="LastPassDistance">The largest smaller distance up to which every limit passes at 95 %
/// confidence.</param>
/// <param name="FirstFailureDistance">
/// The first distance, at or beyond this point, at which a limit fails at 95 % confidence. It is infinite if none was
/// found.
/// </param>
public sealed record BreakingPoint(StressEvaluation Evaluation, double LastPassDistance, double FirstFailureDistance);

/// <summary>A reverse stress test, which finds the smallest stress at which a configuration violates a limit.</summary>
/// <remarks>
/// <code>
/// single     increase each stress d until an estimate violates its limit, at r_d times the declared severity
/// combined   find the failing case with the smallest distance = sqrt(sum_d severity_d^2). If the failure boundary
///            were a plane, the severities would be proportional to 1 / r_d. The search starts in that direction
///            and rotates it to reduce the distance.
/// </code>
/// <para>
/// All cases use common random numbers, so the breaking point is stable. Each direction is scanned outwards from the
/// base case and the first failure is reported, although more severe cases may pass again.
/// </para>
/// </remarks>
/// <param name="maxSeverities">The maximum severity in each stress direction.</param>
/// <param name="run">Runs the stress cases.</param>
public sealed class ReverseStressSearch(IReadOnlyList<double> maxSeverities, StressCaseRun run)
{
    /// <summary>Initial step size for rotating the direction.</summary>
    private const double InitialRotation = 0.5;

    /// <summary>Smallest step size for rotating the direction.</summary>
    private const double MinRotation = 0.1;

    /// <summary>Number of points inserted into a bracket in each round.</summary>
    private const int PointsPerBracket = 4;

    /// <summary>Number of rounds per direction.</summary>
    private const int Rounds = 3;

    private static readonly double[] ScanDistances = [0.25, 0.5, 0.75, 1, 1.5, 2, 3, 4, 6, 8, 12, 16];

    /// <summary>Largest severity that is tried, as a multiple of the declared severity.</summary>
    public static double MaxDistance => ScanDistances[^1];

    /// <summary>Evaluates the configuration in the base case.</summary>
    public async Task<StressEvaluation> EvaluateBaseCaseAsync() =>
        (await run([new double[maxSeverities.Count]], SearchPhase.BaseCase))[0];

    /// <summary>
    /// Finds the breaking point of each single stress direction. An entry is null if no limit is violated.
    /// </summary>
    public Task<BreakingPoint?[]> SearchSingleAsync() => SearchAlongAsync(
        [.. maxSeverities.Select((_, d) => maxSeverities.Select((_, i) => i == d ? 1.0 : 0).ToArray())],
        SearchPhase.SingleStresses);

    /// <summary>Finds the mildest combined stress that violates a limit, or null if there is none.</summary>
    /// <param name="single">The result of <see cref="SearchSingleAsync"/>.</param>
    public async Task<BreakingPoint?> SearchCombinedAsync(IReadOnlyList<BreakingPoint?> single)
    {
        double[] line = [.. single.Select(p => p is null ? 0 : 1 / p.Evaluation.Distance)];
        line = line.Any(s => s > 0) ? line : [.. maxSeverities.Select(_ => 1.0)];
        var best = (await SearchAlongAsync([Normalise(line)], SearchPhase.CombinedStress))[0];
        for (var turn = InitialRotation; best is not null && turn >= MinRotation; turn /= 2)
        {
            var current = Normalise(best.Evaluation.Severities);
            double[] Rotate(int axis, double step) =>
                Normalise([.. current.Select((value, i) => i == axis ? Math.Max(0, value + step) : value)]);
            double[][] rotated = [.. Enumerable.Range(0, current.Length)
                .SelectMany(axis => new[] { Rotate(axis, turn), Rotate(axis, -turn) })
                .Where(l => l.All(double.IsFinite))];
            var nearer = (await SearchAlongAsync(rotated, SearchPhase.OtherCombinations)).OfType<BreakingPoint>()
                .Where(p => p.Evaluation.Distance < best.Evaluation.Distance).MinBy(p => p.Evaluation.Distance);
            best = nearer ?? best;
        }

        return best;
    }

    private static double[] Normalise(double[] line)
    {
        var length = Math.Sqrt(line.Sum(s => s * s));
        return [.. line.Select(s => s / length)];
    }

    private async Task<BreakingPoint?[]> SearchAlongAsync(double[][] lines, SearchPhase phase)
    {
        var tried = lines.Select(_ => new SortedDictionary<double, StressEvaluation>()).ToArray();
        for (var round = 0; round < Rounds; round++)
        {
            (int Line, double At)[] requests =
                [.. lines.Index().SelectMany(l => GetNextDistances(l.Item, tried[l.Index], round)
                .Select(at => (l.Index, at)))];
            if (requests.Length == 0)
            {
                break;
            }

            double[][] severities = [.. requests.Select(a => lines[a.Line].Select(s => s * a.At).ToArray())];
            var cases = await run(severities, phase);
            foreach (var ((line, at), evaluation) in requests.Zip(cases).Where(w => w.Second.Result.Error is null))
            {
                tried[line][at] = evaluation;
            }
        }

        return [.. tried.Select(FindBreakingPoint)];
    }

    /// <summary>
    /// Returns the distances to try next. The first round scans the whole direction. Later rounds refine the bracket
    /// between the last pass and the first failure.
    /// </summary>
    private IEnumerable<double> GetNextDistances(
        double[] line, SortedDictionary<double, StressEvaluation> tried, int round)
    {
        if (round == 0)
        {
            var end = line.Zip(maxSeverities).Where(l => l.First > 0).Min(l => l.Second / l.First);
            return ScanDistances.Where(at => at < end).Append(Math.Min(end, ScanDistances[^1])).Distinct();
        }

        var failing = FindFirstFailure(tried)?.Key ?? 0;
        var passing = tried.Keys.Where(at => at < failing).DefaultIfEmpty(0).Last();
        return failing == 0
            ? []
            : Enumerable.Range(1, PointsPerBracket).Select(
                i => passing + (failing - passing) * i / (PointsPerBracket + 1));
    }

    /// <summary>
    /// Returns the first case that fails at 95 % confidence, or from which all point estimates violate a limit. An
    /// isolated violation could be sampling error.
    /// </summary>
    private static KeyValuePair<double, StressEvaluation>? FindFirstFailure(
        SortedDictionary<double, StressEvaluation> tried)
    {
        foreach (var (at, evaluation) in tried.Where(t => t.Value.ViolatesLimit))
        {
            if (evaluation.Limits.Any(t => t.Verdict == Verdict.Fail)
                || tried.All(t => t.Key < at || t.Value.ViolatesLimit))
            {
                return new(at, evaluation);
            }
        }

        return null;
    }

    private static BreakingPoint? FindBreakingPoint(SortedDictionary<double, StressEvaluation> tried)
    {
        if (FindFirstFailure(tried) is not var (at, failing))
        {
            return null;
        }

        var lastPass = tried.TakeWhile(t => t.Value.Limits.All(v => v.Verdict == Verdict.Pass))
            .Select(t => t.Key).Where(d => d < at).DefaultIfEmpty(0).Last();
        var firstFailure = tried.Where(t => t.Key >= at && t.Value.Limits.Any(v => v.Verdict == Verdict.Fail))
            .Select(t => t.Key).DefaultIfEmpty(double.PositiveInfinity).First();
        return new BreakingPoint(failing, lastPass, firstFailure);
    }
}
