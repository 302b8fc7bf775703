using ScenarioGrid.Engine.Campaigns;
using ScenarioGrid.Engine.Statistics;

namespace ScenarioGrid.Engine.Simulation;

/// <summary>The sequence of cases in which one cell is evaluated: first the base case, then the stress cases.</summary>
/// <remarks>
/// The stress cases are skipped if a limit fails in the base case. All cases use the same random numbers. The sequence
/// depends only on the cell itself, not on other cells.
/// </remarks>
public sealed class StressCaseSequence
{
    /// <summary>Relative standard error at which an objective needs no more paths.</summary>
    private const double TargetRelativeError = 0.01;

    private readonly ScenarioPlan _plan;
    private readonly Statistic[] _statistics;
    private readonly IReadOnlyList<(int Measure, int Statistic)> _criteria;
    private readonly long _cell;
    private readonly double[] _cellSettings;
    private readonly List<Estimate[]> _stressResults = [];
    private readonly double[][] _values;
    private readonly IPathValueCache? _pathCache;
    private readonly IReadOnlyList<StressCasePaths> _cachedCases;
    private readonly List<StressCasePaths> _pathsToCache = [];
    private float[][] _baseResiduals = [];
    private CellResult? _baseResult;
    private int _pathsDone;

    /// <summary>Creates the sequence, positioned at the base case.</summary>
    /// <param name="plan">The campaign's plan.</param>
    /// <param name="cell">The cell number.</param>
    /// <param name="values">
    /// The buffer that the caller fills when it runs a case. It has one array per measure, with room for the campaign's
    /// maximum number of paths.
    /// </param>
    /// <param name="pathCache">
    /// The cache that supplies per-path values from an earlier run and receives the new ones.
    /// </param>
    public StressCaseSequence(ScenarioPlan plan, long cell, double[][] values, IPathValueCache? pathCache = null)
    {
        _plan = plan;
        _cell = cell;
        _cellSettings = plan.Cells.Settings(cell);
        _values = values;
        _pathCache = pathCache;
        _cachedCases = pathCache?.Read(cell) ?? [];
        _statistics = CellStatistics.FromNames(plan.Campaign.Statistics);
        _criteria = plan.Campaign.CriterionStatistics();
        BeginCase(_cellSettings, plan.Campaign.InitialPaths);
    }

    /// <summary>
    /// Settings of the current case: the cell's settings, followed by the values of the uncertainties.
    /// </summary>
    public double[] Settings { get; private set; } = [];

    /// <summary>Number of paths required for the current case.</summary>
    public int Paths { get; private set; }

    /// <summary>
    /// Index of the first block that still has to be run for the current case. Complete blocks are reused when the
    /// number of paths grows. A partial block is run again in full.
    /// </summary>
    public int FirstBlock => _pathsDone >= Paths ? Blocks : _pathsDone / _plan.BlockPaths;

    /// <summary>Total number of blocks in the current case.</summary>
    public int Blocks => (Paths + _plan.BlockPaths - 1) / _plan.BlockPaths;

    private StressCaseSet StressCases => _plan.Campaign.StressCases;

    private bool IsBaseline => _cell == _plan.Campaign.Current && StressCases.IsUserDefined;

    /// <summary>Evaluates the case that has just been run and moves to the next step.</summary>
    /// <returns>True if another case, or more paths of this case, must be run.</returns>
    public bool Advance()
    {
        var (estimates, residuals) = EstimateCriteria();
        if (NeedsMorePaths(estimates))
        {
            _pathsDone = Math.Max(_pathsDone, Paths);
            Paths = (int)Math.Min(2L * Paths, _plan.Campaign.Paths);
            return true;
        }

        CachePaths();
        if (_baseResult is null)
        {
            _baseResiduals = residuals;
            _baseResult = CellStatistics.Compute(
                _cell, _plan.Campaign.Measures.Select((_, m) => _plan.CreateSample(m, _values, Paths)), _statistics);

            // A cell that fails the base case skips the stress cases. The current configuration is an exception,
            // because it is the baseline for all comparisons.
            return (!EvaluateLimits(estimates).Any(v => v.Verdict == Verdict.Fail) || IsBaseline) && MoveNext();
        }

        _stressResults.Add(estimates);
        return MoveNext();
    }

    /// <summary>
    /// Skips a default stress case that the cell cannot be run in, for example because it violates a constraint between
    /// parameters.
    /// </summary>
    /// <returns>
    /// False if the case is mandatory. Otherwise true, and <paramref name="hasMore"/> indicates whether another case
    /// must be run.
    /// </returns>
    public bool TrySkip(out bool hasMore)
    {
        hasMore = false;
        if (_baseResult is null || StressCases.IsUserDefined)
        {
            return false;
        }

        _stressResults.Add([]);
        hasMore = MoveNext();
        return true;
    }

    /// <summary>Returns the cell's result. Call this after the last case.</summary>
    public CellResult Complete()
    {
        if (_pathsToCache.Count > 0)
        {
            _pathCache!.Write(_cell, _pathsToCache);
        }

        return _baseResult! with { StressCases = [.. _stressResults], Residuals = _baseResiduals };
    }

    /// <summary>
    /// Collects per-path values for the cache: all measures in the base case, and only the measures used by objectives
    /// and limits in a stress case.
    /// </summary>
    private void CachePaths()
    {
        if (_pathCache is { HasRoom: true })
        {
            _pathsToCache.Add(new StressCasePaths(Settings, [.. _values.Select((v, m) =>
                _baseResult is null || _criteria.Any(j => j.Measure == m) ? v[..Paths] : null)]));
        }
    }

    /// <summary>
    /// Computes the estimates and batch residuals of all objectives and limits. Measures are processed one at a time,
    /// so that only one sorted copy is in memory.
    /// </summary>
    private (Estimate[] Estimates, float[][] Residuals) EstimateCriteria()
    {
        var estimates = new Estimate[_criteria.Count];
        var residuals = new float[_criteria.Count][];
        foreach (var criteriaOfMeasure in _criteria.Index().GroupBy(j => j.Item.Measure))
        {
            var paths = _values[criteriaOfMeasure.Key].AsSpan(0, Paths);
            var sample = _plan.CreateSample(criteriaOfMeasure.Key, _values, Paths);
            foreach (var (j, (_, statistic)) in criteriaOfMeasure)
            {
                estimates[j] = _statistics[statistic].Evaluate(sample);
                var error = estimates[j].StandardError;
                residuals[j] = BatchResiduals.Compute(_statistics[statistic], sample, paths, error);
            }
        }

        return (estimates, residuals);
    }

    /// <summary>
    /// Returns true if the case needs more paths (sequential sampling). A cell that fails at 95 % confidence needs no
    /// more. Any other cell needs more until all its limits pass and its objectives are precise enough.
    /// </summary>
    /// <remarks>
    /// Repeated testing raises the error rate. Every test before the maximum number of paths therefore widens the
    /// intervals by 50 %, and treats an event that has not been observed yet as undetermined. Default stress cases only
    /// help to rank cells, so they use the same number of paths for every cell.
    /// </remarks>
    private bool NeedsMorePaths(Estimate[] estimates)
    {
        if (Paths == _plan.Campaign.Paths || (_baseResult is not null && !StressCases.IsUserDefined))
        {
            return false;
        }

        bool IsUnobserved(int j) => estimates[j] is { StandardError: 0, Value: var value }
            && !_statistics[_criteria[j].Statistic].BoundsUnobservedEvents
            && _plan.Campaign.GetBounds(_criteria[j].Measure) is var (lowest, highest)
            && (value == 0 || value <= lowest || value >= highest);
        var verdicts = EvaluateLimits([.. estimates.Select((e, j) =>
            !e.HasData || IsUnobserved(j) ? Estimate.Unbounded(e.Value, e.Paths) : e.WidenForRepeatedTest())]);
        if (verdicts.Any(v => v.Verdict == Verdict.Fail))
        {
            return false;
        }

        bool IsImprecise(int j) =>
            IsUnobserved(j) || estimates[j].StandardError > TargetRelativeError * Math.Abs(estimates[j].Value);
        return verdicts.Any(v => v.Verdict == Verdict.Undecided)
            || Enumerable.Range(0, _plan.Campaign.Objectives.Count).Any(IsImprecise);
    }

    /// <summary>Moves to the next stress case. Returns false if there is none.</summary>
    private bool MoveNext()
    {
        if (_stressResults.Count == StressCases.All.Count)
        {
            return false;
        }

        Estimate[] baseCase = [.. _criteria.Select(j => _baseResult!.At(j.Measure, j.Statistic, _statistics.Length))];
        var settings = StressCaseSettings.Get(_plan.Campaign, _stressResults.Count, baseCase, _stressResults);
        var equalCase = StressCases.All.ToList()
            .FindIndex(c => c.Settings is { } other && other.SequenceEqual(settings));
        if (StressCases.All[_stressResults.Count].Settings is null && equalCase >= 0)
        {
            // The combined worst case equals a case that has already been run. Its result is counted again, so that
            // every cell is evaluated in the same number of cases.
            _stressResults.Add(_stressResults[equalCase]);
            return MoveNext();
        }

        BeginCase([.. _cellSettings, .. settings], StressCases.GetPathCount(_plan.Campaign.InitialPaths));
        return true;
    }

    /// <summary>Starts a case and loads any cached values for it.</summary>
    private void BeginCase(double[] settings, int paths)
    {
        Settings = settings;
        Paths = paths;
        _pathsDone = 0;
        if (_cachedCases.FirstOrDefault(w => w.Settings.AsSpan().SequenceEqual(settings)) is { } cached)
        {
            _pathsDone = Math.Min(cached.Count, _plan.Campaign.Paths);
            foreach (var (known, values) in cached.Values.Zip(_values))
            {
                known?.AsSpan(0, _pathsDone).CopyTo(values);
            }
        }
    }

    private LimitVerdict[] EvaluateLimits(Estimate[] estimates) =>
        StressCaseVerdict.Evaluate(_plan.Campaign, estimates);
}
