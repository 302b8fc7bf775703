using System.Diagnostics.CodeAnalysis;
using ScenarioGrid.Engine.Campaigns;
using ScenarioGrid.Engine.Statistics;

namespace ScenarioGrid.Engine.Simulation;

/// <summary>The sequence of cases in which one cell is evaluated: first the base case, then the stress cases.</summary>
/// <remarks>
/// <para>
/// The stress cases are skipped if a limit fails in the base case. All cases use the same random numbers. The sequence
/// depends only on the cell itself, not on other cells.
/// </para>
/// <para>
/// With <see cref="Racing"/>, a case starts with few paths and doubles them, and the sequence ends as soon as the cell
/// fails. If there are stress cases, a pilot run first tries all cases on the first paths, because a
/// failure in the last case would otherwise be found only after the others are complete.
/// </para>
/// </remarks>
public sealed class StressCaseSequence
{
    private readonly ScenarioPlan _plan;
    private readonly IReadOnlyList<(int Measure, int Statistic)> _criteria;
    private readonly long _cell;
    private readonly double[] _cellSettings;
    private readonly List<Estimate[]> _stressResults = [];
    private readonly double[][] _values;
    private readonly IPathSink? _sink;
    private readonly List<StressCasePaths> _cachedCases = [];
    private readonly List<StressCasePaths> _recordedPaths = [];
    private readonly List<(double[] Settings, CaseExposure Exposure)> _exposures = [];
    private readonly bool _isRaced;
    private CaseEstimator _estimator;
    private bool _isPilot;
    private bool _isStopped;
    private float[][] _baseResiduals = [];
    private CellResult? _baseResult;
    private bool _hasFailedCase;

    /// <summary>Creates the sequence, positioned at the base case.</summary>
    /// <param name="plan">The campaign's plan.</param>
    /// <param name="cell">The cell number.</param>
    /// <param name="values">
    /// The buffer that the caller fills when it runs a case. It has one array per measure, with room for the campaign's
    /// paths.
    /// </param>
    /// <param name="sink">Receives the values of the paths with the result. May be null.</param>
    public StressCaseSequence(ScenarioPlan plan, long cell, double[][] values, IPathSink? sink = null)
    {
        _plan = plan;
        _cell = cell;
        _cellSettings = plan.Cells.Settings(cell);
        _values = values;
        _sink = sink;
        _criteria = plan.Facts.Criteria;
        _isRaced = Racing.AppliesTo(plan, cell);
        BeginCase(_cellSettings);
        _isPilot = IsInterim && StressCases.All.Count > 0;
    }

    /// <summary>
    /// Settings of the current case: the cell's settings, followed by the values of the uncertainties.
    /// </summary>
    public double[] Settings { get; private set; } = [];

    /// <summary>The amounts at risk in the current case.</summary>
    internal CaseExposure Exposure { get; private set; }

    /// <summary>Number of paths required for the current case.</summary>
    public int Paths { get; private set; }

    /// <summary>
    /// Index of the first block that still has to be run for the current case. Complete blocks are reused when the
    /// number of paths grows. A partial block is run again in full.
    /// </summary>
    public int FirstBlock => PathsDone >= Paths ? Blocks : PathsDone / _plan.BlockPaths;

    /// <summary>The number of paths of the current case whose values are already in the buffer.</summary>
    internal int PathsDone { get; set; }

    /// <summary>Total number of blocks in the current case.</summary>
    public int Blocks => (Paths + _plan.BlockPaths - 1) / _plan.BlockPaths;

    private StressCaseSet StressCases => _plan.Campaign.StressCases;

    private bool IsCompared => _cell == _plan.Campaign.Current || _cell == _plan.Campaign.Proposal;

    /// <summary>The number of paths that the current case gets, unless racing stops it.</summary>
    private int RequiredPaths => _plan.Campaign.Paths;

    private bool IsInterim => Paths < RequiredPaths;

    /// <summary>True if a raced cell fails whatever its remaining stress cases show.</summary>
    private bool HasFailedStressCases => _isRaced && _hasFailedCase;

    /// <summary>Evaluates the case that has just been run and moves to the next step.</summary>
    /// <returns>True if another case, or more paths of this case, must be run.</returns>
    public bool Advance()
    {
        if (_plan.OmitsEstimates || _plan.ValuesFrom is not null)
        {
            var skipped = (_plan.ValuesFrom ?? 0) - _plan.FirstSimulatedPath;
            var columns = _plan.ValueColumns.Select(measure => _values[measure][skipped..]);
            _baseResult = new CellResult(_cell, [], Error: null) { PathValues = [.. columns] };
            return false;
        }

        var (estimates, residuals) = EstimateCriteria();
        var isInterim = IsInterim;
        var isBaseCase = _baseResult is null;
        var fails = Fails(estimates);
        if (isInterim && !_isPilot && !fails)
        {
            PathsDone = Math.Max(PathsDone, Paths);
            Paths = Math.Min(2 * Paths, RequiredPaths);
            return true;
        }

        // The current configuration and the proposal are compared in every stress case, even if they fail.
        Record(estimates, residuals);
        _hasFailedCase |= fails && !isBaseCase;
        if (isBaseCase ? fails && !IsCompared : HasFailedStressCases)
        {
            _isStopped = isInterim || (!isBaseCase && _stressResults.Count < StressCases.All.Count);
            return false;
        }

        // A base case that breaches a limit will probably fail with more paths, so its stress cases are not tried yet.
        var skipsPilot = _isPilot && isBaseCase && Array.Exists(EvaluateLimits(estimates), limit => limit.Margin < 0);
        if (!skipsPilot && MoveNext())
        {
            return true;
        }

        if (!_isPilot)
        {
            return false;
        }

        EndPilot();
        return true;
    }

    /// <summary>Handles an error in a stress case of the pilot run by starting again with the base case.</summary>
    /// <remarks>The error only counts if the cell does not fail the base case, which is not yet known.</remarks>
    /// <returns>False in any other case, whose error becomes the result of the cell.</returns>
    public bool TryRestart()
    {
        if (!_isPilot || _baseResult is null)
        {
            return false;
        }

        EndPilot();
        return true;
    }

    /// <summary>Returns the cell's result. Call this after the last case.</summary>
    public CellResult Complete()
    {
        if (_recordedPaths.Count > 0)
        {
            _sink?.Write(_cell, _recordedPaths);
        }

        return _baseResult! with
        {
            StressCases = [.. _stressResults],
            Residuals = _baseResiduals,
            IsStopped = _isStopped,
            PathValues = _plan.KeepsPathValues ? CopyPathValues() : _baseResult.PathValues,
        };
    }

    /// <summary>Returns the stated stress cases that will probably follow the current case, and their paths.</summary>
    /// <remarks>They are certain to follow unless the cell is raced or has a fault.</remarks>
    internal (double[][] Cases, int Paths) GetLikelyCases()
    {
        var isBaseCase = _baseResult is null;
        var following = StressCases.All.Skip(isBaseCase ? 0 : _stressResults.Count + 1);
        var stated = following.Where(stress => stress.Settings is not null && (IsCompared || !isBaseCase));
        return ([.. stated.Select(double[] (stress) => [.. _cellSettings, .. stress.Settings!])],
            _isPilot ? Paths : RequiredPaths);
    }

    /// <summary>Returns the most paths that are known of a case, or null.</summary>
    internal StressCasePaths? FindCached(double[] settings) =>
        _cachedCases.Where(cached => cached.Settings.AsSpan().SequenceEqual(settings)).MaxBy(cached => cached.Count);

    /// <summary>Supplies values of a case that has not begun.</summary>
    internal void AddCached(StressCasePaths paths) => _cachedCases.Add(paths);

    private double[][] CopyPathValues() => [.. _plan.Campaign.Limits.Select(limit => _values[limit.Measure][..Paths])];

    /// <summary>Stores the result of the current case.</summary>
    private void Record(Estimate[] estimates, float[][] residuals)
    {
        RecordPaths();
        if (_baseResult is not null)
        {
            _stressResults.Add(estimates);
            return;
        }

        _baseResiduals = residuals;
        _baseResult = new CellResult(_cell, _estimator.EvaluateAll(Paths), Error: null);
    }

    /// <summary>
    /// Collects the values of the paths: of all measures in the base case, and of those used by objectives and limits
    /// in a stress case.
    /// </summary>
    private void RecordPaths()
    {
        if (_isPilot || _sink is not null)
        {
            _recordedPaths.Add(new StressCasePaths(Settings, [.. _values.Select((v, m) =>
                _baseResult is null || _plan.IsUsedByCriteria[m] ? v[..Paths] : null)]));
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
            var sample = _estimator.CreateSample(criteriaOfMeasure.Key, Paths);
            foreach (var (j, (measure, statistic)) in criteriaOfMeasure)
            {
                estimates[j] = _estimator.Evaluate(measure, statistic, sample, Paths);
                var error = estimates[j].StandardError;
                residuals[j] = BatchResiduals.Compute(_estimator.Statistics[statistic], sample, paths, error);
            }
        }

        return (estimates, residuals);
    }

    /// <summary>Returns true if the current case fails. With fewer than its required paths, it must do so clearly.
    /// </summary>
    private bool Fails(Estimate[] estimates)
    {
        var fails = Array.Exists(EvaluateLimits(estimates), IsFailure);
        return fails && (!IsInterim || Array.Exists(EvaluateInterim(estimates), IsFailure));
    }

    /// <summary>Returns the verdicts of a test that is followed by further tests of the same case.</summary>
    /// <remarks>
    /// Repeated testing raises the error rate. Such a test therefore widens the intervals, and treats an event that
    /// has not been observed yet as undetermined.
    /// </remarks>
    private LimitVerdict[] EvaluateInterim(Estimate[] estimates)
    {
        Estimate Widen(Estimate estimate, int criterion)
        {
            if (!estimate.HasData || (estimate.Low == estimate.High && IsUnobserved(estimate, criterion)))
            {
                return Estimate.Unbounded(estimate.Value, estimate.Paths);
            }

            var (measure, statistic) = _criteria[criterion];
            return _estimator.Statistics[statistic]
                .WidenForInterimTest(estimate, _estimator.CreateSample(measure, Paths));
        }

        return EvaluateLimits([.. estimates.Select(Widen)]);
    }

    private bool IsUnobserved(Estimate estimate, int criterion) => estimate is { StandardError: 0, Value: var value }
        && !_estimator.Statistics[_criteria[criterion].Statistic].BoundsUnobservedEvents
        && _plan.Campaign.GetBounds(_criteria[criterion].Measure) is var (lowest, highest)
        && (value == 0 || value <= lowest || value >= highest);

    private static bool IsFailure(LimitVerdict limit) => limit.Verdict == Verdict.Fail;

    /// <summary>Starts again with the base case. The paths of the pilot run are reused.</summary>
    private void EndPilot()
    {
        _cachedCases.AddRange(_recordedPaths);
        _recordedPaths.Clear();
        _stressResults.Clear();
        _hasFailedCase = false;
        _baseResult = null;
        _isPilot = false;
        BeginCase(_cellSettings);
    }

    /// <summary>Moves to the next stress case. Returns false if there is none.</summary>
    private bool MoveNext()
    {
        if (_stressResults.Count == StressCases.All.Count)
        {
            return false;
        }

        var statistics = _estimator.Statistics.Length;
        Estimate[] baseCase = [.. _criteria.Select(j => _baseResult!.At(j.Measure, j.Statistic, statistics))];
        var settings = StressCaseSettings.Get(_plan.Campaign, _stressResults.Count, baseCase, _stressResults);
        var isCombined = StressCases.All[_stressResults.Count].Settings is null;
        if (_isPilot && isCombined && !StressCaseSettings.HasKnownDirections(StressCases, settings))
        {
            // All paths could select other levels than the first ones did, and those need not be worse.
            return false;
        }

        var equalCase = StressCases.All.ToList()
            .FindIndex(c => c.Settings is { } other && other.SequenceEqual(settings));
        if (isCombined && equalCase >= 0)
        {
            // The combined worst case equals a case that has already been run. Its result is counted again, so that
            // every cell is evaluated in the same number of cases.
            _stressResults.Add(_stressResults[equalCase]);
            return MoveNext();
        }

        BeginCase([.. _cellSettings, .. settings]);
        return true;
    }

    /// <summary>Starts a case and loads any cached values for it.</summary>
    [MemberNotNull(nameof(_estimator), nameof(Exposure))]
    private void BeginCase(double[] settings)
    {
        // A case begins again after the pilot run, whose first block is not repeated.
        var (_, earlier) = _exposures.Find(known => known.Settings.AsSpan().SequenceEqual(settings));
        Exposure = earlier ?? new CaseExposure(_plan, settings);
        _exposures.Add((settings, Exposure));
        _estimator = new CaseEstimator(_plan, settings, _values, Exposure);
        Settings = settings;
        Paths = _isRaced ? Racing.GetFirstPaths(_plan.Campaign) : RequiredPaths;
        PathsDone = _plan.ValuesFrom ?? 0;
        if (FindCached(settings) is { } cached)
        {
            PathsDone = Math.Min(cached.Count, _plan.Campaign.Paths);
            foreach (var (known, values) in cached.Values.Zip(_values))
            {
                known?.AsSpan(0, PathsDone).CopyTo(values);
            }
        }
    }

    /// <summary>Returns the verdicts that can end the evaluation of the cell.</summary>
    /// <remarks>A large cap often exceeds an exact limit, but its simulated losses are part of the answer.</remarks>
    private LimitVerdict[] EvaluateLimits(Estimate[] estimates)
    {
        var verdicts = StressCaseVerdict.Evaluate(_plan.Campaign, estimates);
        var simulated = Array.FindAll(verdicts, verdict => !verdict.IsExact);
        return _plan.Campaign.SweptCap is not null && simulated.Length > 0 ? simulated : verdicts;
    }
}
