using ScenarioGrid.Engine.Statistics;

namespace ScenarioGrid.Analysis.Search;

/// <summary>Runs one configuration in several stress cases.</summary>
/// <param name="cases">For each stress case, the severity in each stress direction.</param>
/// <param name="phase">The phase of the search, for progress output.</param>
public delegate Task<IReadOnlyList<StressEvaluation>> StressCaseRun(IReadOnlyList<double[]> cases, SearchPhase phase);

/// <summary>The result of a configuration in one stress case of a reverse stress test.</summary>
/// <param name="Severities">
/// The severity in each <see cref="StressDirection"/>, as a multiple of its steps: 0 is the base case, and 1 is the
/// stress case that defines the direction. This is not the <c>severity</c> of an entry of the stress schedule.
/// </param>
/// <param name="Result">The estimates of all measures, or an error if the case could not be run.</param>
/// <param name="Limits">The verdict of each limit.</param>
public sealed record StressEvaluation(double[] Severities, CellResult Result, IReadOnlyList<LimitVerdict> Limits)
{
    /// <summary>Euclidean distance from the base case. It treats the stress directions as independent.</summary>
    public double Distance => Math.Sqrt(Severities.Sum(s => s * s));

    /// <summary>True if a point estimate violates its limit.</summary>
    public bool ViolatesLimit => Limits.Any(t => t.Margin < 0);

    /// <summary>True if a limit fails at 95 % confidence.</summary>
    public bool FailsLimit => Limits.Any(t => t.Verdict == Verdict.Fail);
}

/// <summary>The mildest stress case along a direction in which a configuration violates a limit.</summary>
/// <param name="Evaluation">The stress case and its result.</param>
/// <param name="LastPassDistance">
/// The largest distance tried before this point up to which every limit passes at 95 % confidence, or 0 if there is
/// none.
/// </param>
/// <param name="FirstFailureDistance">
/// The first distance, at or beyond this point, at which a limit fails at 95 % confidence. It is infinite if none was
/// found.
/// </param>
public sealed record BreakingPoint(StressEvaluation Evaluation, double LastPassDistance, double FirstFailureDistance);

/// <summary>The distances along a direction between which its breaking point lies.</summary>
/// <param name="Low">The largest distance tried below <paramref name="High"/>, or 0.</param>
/// <param name="High">The first distance at which a limit is violated, or infinity if there is none.</param>
public readonly record struct Bracket(double Low, double High);

/// <summary>The state of a reverse stress test after one of its rounds.</summary>
/// <param name="Phase">The phase of the round.</param>
/// <param name="Brackets">The bracket of each direction of this phase.</param>
/// <param name="CasesDone">The number of stress cases that have been run.</param>
/// <param name="MaxCasesLeft">An upper bound on the number of stress cases that remain.</param>
public sealed record ReverseStressProgress(
    SearchPhase Phase, IReadOnlyList<Bracket> Brackets, int CasesDone, int MaxCasesLeft);

/// <summary>A reverse stress test, which finds the smallest stress at which a configuration violates a limit.</summary>
/// <remarks>
/// <para>
/// The search first increases each stress alone until an estimate violates its limit. The severity at which this
/// happens is the breaking point of that stress.
/// </para>
/// <para>
/// It then looks for the failing combination of stresses with the smallest distance from the base case, which is the
/// square root of the sum of the squared severities. If the boundary between passing and failing were a plane, each
/// severity of that combination would be inversely proportional to the breaking point of its stress. The search starts
/// in this direction and rotates it to reduce the distance.
/// </para>
/// <para>
/// All cases use common random numbers, so the breaking point is stable. Each direction is scanned outwards from the
/// base case and the first failure is reported, although more severe cases may pass again.
/// </para>
/// </remarks>
/// <param name="maxSeverities">The maximum severity in each stress direction.</param>
/// <param name="run">Runs the stress cases.</param>
public sealed class ReverseStressSearch(IReadOnlyList<double> maxSeverities, StressCaseRun run)
{
    /// <summary>Number of points that each round tries between the last pass and the first failure.</summary>
    private const int PointsPerBracket = 4;

    /// <summary>Number of rounds that narrow the bracket of a direction.</summary>
    private const int Refinements = 2;

    private static readonly double[] ScanDistances = [0.25, 0.5, 0.75, 1, 1.5, 2, 3, 4, 6, 8, 12, 16];

    /// <summary>The distances after which a scan looks whether it has found a failure.</summary>
    private static readonly double[] ScanStops = [1, 4, 16];

    /// <summary>The step sizes by which the direction of the combined stress is rotated, one after the other.</summary>
    private static readonly double[] Rotations = [0.5, 0.25, 0.125];

    private int _casesDone;

    /// <summary>
    /// Largest distance from the base case that is tried (see <see cref="StressEvaluation.Distance"/>).
    /// </summary>
    public static double MaxDistance => ScanDistances[^1];

    private static int MaxCasesPerDirection => ScanDistances.Length + Refinements * PointsPerBracket;

    /// <summary>Receives the state of the search after each round, or null.</summary>
    public Action<ReverseStressProgress>? Progress { get; init; }

    /// <summary>Evaluates the configuration in the base case.</summary>
    public async Task<StressEvaluation> EvaluateBaseCaseAsync() =>
        (await run([new double[maxSeverities.Count]], SearchPhase.BaseCase))[0];

    /// <summary>
    /// Finds the breaking point of each single stress direction. An entry is null if no limit is violated.
    /// </summary>
    public Task<BreakingPoint?[]> SearchSingleAsync() => SearchAlongAsync(
        [.. maxSeverities.Select((_, d) => maxSeverities.Select((_, i) => i == d ? 1.0 : 0).ToArray())],
        SearchPhase.SingleStresses, maxSeverities.Count > 1 ? 1 + CountRotated(Rotations.Length) : 0);

    /// <summary>Finds the mildest combined stress that violates a limit, or null if there is none.</summary>
    /// <param name="single">The result of <see cref="SearchSingleAsync"/>.</param>
    public async Task<BreakingPoint?> SearchCombinedAsync(IReadOnlyList<BreakingPoint?> single)
    {
        double[] direction = [.. single.Select(p => p is null ? 0 : 1 / p.Evaluation.Distance)];
        direction = direction.Any(s => s > 0) ? direction : [.. maxSeverities.Select(_ => 1.0)];
        var later = CountRotated(Rotations.Length);
        var best = (await SearchAlongAsync([Normalise(direction)], SearchPhase.CombinedStress, later))[0];
        for (var index = 0; best is not null && index < Rotations.Length; index++)
        {
            var rotation = Rotations[index];
            var current = Normalise(best.Evaluation.Severities);
            double[] Rotate(int axis, double step) =>
                Normalise([.. current.Select((value, i) => i == axis ? Math.Max(0, value + step) : value)]);
            double[][] rotated = [.. Enumerable.Range(0, current.Length)
                .SelectMany(axis => new[] { Rotate(axis, rotation), Rotate(axis, -rotation) })
                .Where(l => l.All(double.IsFinite) && !l.SequenceEqual(Normalise(current)))];
            later = CountRotated(Rotations.Length - index - 1);
            var points = await SearchAlongAsync(
                rotated, SearchPhase.OtherCombinations, later, best.Evaluation.Distance);
            var nearer = points.OfType<BreakingPoint>()
                .Where(p => p.Evaluation.Distance < best.Evaluation.Distance)
                .MinBy(p => p.Evaluation.Distance);
            best = nearer ?? best;
        }

        return best;
    }

    private static double[] Normalise(double[] direction)
    {
        var length = Math.Sqrt(direction.Sum(s => s * s));
        return [.. direction.Select(s => s / length)];
    }

    private int CountRotated(int rotations) => 2 * maxSeverities.Count * rotations;

    /// <summary>Finds the breaking point of each direction.</summary>
    /// <param name="directions">The directions, each of length 1.</param>
    /// <param name="phase">The phase of the search.</param>
    /// <param name="later">The largest number of directions that the search may try afterwards.</param>
    /// <param name="within">The distance beyond which a breaking point is of no use, and may be left inexact.</param>
    private async Task<BreakingPoint?[]> SearchAlongAsync(
        double[][] directions, SearchPhase phase, int later, double within = double.PositiveInfinity)
    {
        var tried = directions.Select(_ => new SortedDictionary<double, StressEvaluation>()).ToArray();
        var unscanned = Array.ConvertAll(directions, direction => new Queue<double>(GetScanDistances(direction)));
        double[] stops = double.IsFinite(within) ? [within, MaxDistance] : ScanStops;
        for (var round = 0; round < stops.Length + Refinements; round++)
        {
            (int Direction, double Distance)[] requests =
            [
                .. from index in Enumerable.Range(0, directions.Length)
                   from distance in round < stops.Length
                       ? TakeUpTo(unscanned[index], stops[round])
                       : Refine(tried[index], within)
                   select (index, distance),
            ];
            if (requests.Length == 0)
            {
                continue;
            }

            double[][] severities =
                [.. requests.Select(r => directions[r.Direction].Select(share => share * r.Distance).ToArray())];
            var cases = await run(severities, phase);
            var computed = requests.Zip(cases).Where(pair => pair.Second.Result.Error is null);
            foreach (var ((direction, distance), evaluation) in computed)
            {
                tried[direction][distance] = evaluation;
                if (evaluation.ViolatesLimit ? evaluation.FailsLimit : distance >= within)
                {
                    unscanned[direction].Clear();
                }
            }

            _casesDone += requests.Length;
            Bracket[] brackets = [.. tried.Select(FindBracket)];
            var open = tried.Zip(unscanned).Count(one => one.Second.Count > 0 || Refine(one.First, within).Any());
            var refinements = open * Math.Min(Refinements, stops.Length + Refinements - round - 1) * PointsPerBracket;
            var left = unscanned.Sum(scan => scan.Count) + refinements + later * MaxCasesPerDirection;
            Progress?.Invoke(new(phase, brackets, _casesDone, left));
        }

        return [.. tried.Select(FindBreakingPoint)];
    }

    private IEnumerable<double> GetScanDistances(double[] direction)
    {
        var end = direction.Zip(maxSeverities).Where(l => l.First > 0).Min(l => l.Second / l.First);
        return ScanDistances.Where(distance => distance < end).Append(Math.Min(end, MaxDistance)).Distinct();
    }

    /// <summary>Removes distances from a scan, up to the first that reaches a stop.</summary>
    private static IEnumerable<double> TakeUpTo(Queue<double> scan, double stop)
    {
        var distance = 0.0;
        while (distance < stop && scan.TryDequeue(out distance))
        {
            yield return distance;
        }
    }

    /// <summary>Returns distances between the last pass and the first failure, if a useful one can be there.</summary>
    private static IEnumerable<double> Refine(SortedDictionary<double, StressEvaluation> tried, double within)
    {
        var (passing, failing) = FindBracket(tried);
        return double.IsInfinity(failing) || passing >= within
            ? []
            : Enumerable.Range(1, PointsPerBracket)
                .Select(i => passing + (failing - passing) * i / (PointsPerBracket + 1));
    }

    private static Bracket FindBracket(SortedDictionary<double, StressEvaluation> tried)
    {
        var failing = FindFirstFailure(tried)?.Key ?? double.PositiveInfinity;
        return new Bracket(tried.Keys.Where(distance => distance < failing).DefaultIfEmpty(0).Last(), failing);
    }

    /// <summary>
    /// Returns the first case that fails at 95 % confidence, or from which all point estimates violate a limit. An
    /// isolated violation could be sampling error.
    /// </summary>
    private static KeyValuePair<double, StressEvaluation>? FindFirstFailure(
        SortedDictionary<double, StressEvaluation> tried)
    {
        foreach (var (distance, evaluation) in tried.Where(t => t.Value.ViolatesLimit))
        {
            if (evaluation.FailsLimit || tried.All(t => t.Key < distance || t.Value.ViolatesLimit))
            {
                return new(distance, evaluation);
            }
        }

        return null;
    }

    private static BreakingPoint? FindBreakingPoint(SortedDictionary<double, StressEvaluation> tried)
    {
        if (FindFirstFailure(tried) is not var (distance, failing))
        {
            return null;
        }

        var lastPass = tried.TakeWhile(t => t.Value.Limits.All(v => v.Verdict == Verdict.Pass))
            .Select(t => t.Key).Where(d => d < distance).DefaultIfEmpty(0).Last();
        var firstFailure = tried.Where(t => t.Key >= distance && t.Value.FailsLimit)
            .Select(t => t.Key).DefaultIfEmpty(double.PositiveInfinity).First();
        return new BreakingPoint(failing, lastPass, firstFailure);
    }
}
