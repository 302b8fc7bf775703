using ScenarioGrid.Analysis.Assumptions;
using ScenarioGrid.Analysis.Changes;
using ScenarioGrid.Analysis.Checks;
using ScenarioGrid.Analysis.Convergence;
using ScenarioGrid.Analysis.Evidence;
using ScenarioGrid.Analysis.Gating;
using ScenarioGrid.Analysis.Pareto;
using ScenarioGrid.Analysis.PassChecks;
using ScenarioGrid.Analysis.Selection;
using ScenarioGrid.Analysis.Tactics;
using ScenarioGrid.Engine.Campaigns;
using ScenarioGrid.Engine.Cases;
using ScenarioGrid.Engine.Simulation;
using ScenarioGrid.Engine.Statistics;

namespace ScenarioGrid.Analysis.Forecasting;

/// <summary>The runner of a decision that gives its host an <see cref="Outlook"/>. It changes no request.</summary>
/// <remarks>
/// The steps are those that the present state calls for, so more appear when a check rejects a configuration. Their
/// time is their <see cref="CheckWork"/> at the measured speed of the tasks, less the batches that have been sent.
/// </remarks>
internal sealed class OutlookRunner : ICaseRunner, IDisposable
{
    private const string Tactics = TacticStep.StepName;
    private const string Assumptions = AssumptionStep.StepName;
    private const string RiskReduction = RiskReductionStep.StepName;
    private const string Conditions = ConditionStep.StepName;
    private const string TimeStep = TimeStepChecker.StepName;

    /// <summary>The share of a batch that is taken to remain once it is overdue.</summary>
    private const double MinShareLeft = 0.05;

    private readonly Lock _lock = new();
    private readonly Campaign _campaign;
    private readonly ICaseRunner _inner;
    private readonly bool _hasReport;
    private readonly TimeProvider _time;
    private DecisionState? _state;
    private double? _exhaustive;
    private Continuation? _continuation;

    /// <summary>The step in progress, followed by those that remain. It is replaced and never changed.</summary>
    private string[] _steps = [];

    private bool _isStateNew;
    private double _sentPaths;
    private double _batchPaths;
    private long _batchStart;

    /// <param name="campaign">The campaign.</param>
    /// <param name="inner">The host's runner.</param>
    /// <param name="hasReport">True if the simulations for the report follow the decision.</param>
    /// <param name="time">The clock.</param>
    public OutlookRunner(Campaign campaign, ICaseRunner inner, bool hasReport, TimeProvider time)
    {
        _campaign = campaign;
        _inner = inner;
        _hasReport = hasReport;
        _time = time;
        inner.Follow(GetOutlook);
    }

    public int Workers => _inner.Workers;

    public double SecondsPerPathTick => _inner.SecondsPerPathTick;

    /// <summary>Receives the state from which the next step starts.</summary>
    public void Observe(DecisionState state)
    {
        _state = state;
        _isStateNew = true;
    }

    public void BeginStep(string name)
    {
        if (_isStateNew || _steps.FirstOrDefault() != name)
        {
            _isStateNew = false;
            var later = ListDue(name);
            later.Remove(name);
            lock (_lock)
            {
                _exhaustive ??= _state is null ? 0 : Racing.CountExhaustivePaths(_campaign, _state.Results);
                _steps = [name, .. later];
                _sentPaths = 0;
                _batchPaths = 0;
            }
        }

        _inner.BeginStep(name);
    }

    public IReadOnlyList<CellResult> Run(IReadOnlyList<CaseRequest> requests)
    {
        lock (_lock)
        {
            _continuation ??= requests.Select(request => request.Continuation).FirstOrDefault(c => c is not null);
            _batchPaths = requests.Sum(CountPaths);
            _sentPaths += _batchPaths;
            _batchStart = _time.GetTimestamp();
        }

        return _inner.Run(requests);
    }

    public Guess? CreateGuess() => _inner.CreateGuess();

    public void Dispose()
    {
        lock (_lock)
        {
            _steps = [];
            _state = null;
        }
    }

    /// <remarks>The other steps are never listed in advance. Their time is that of the batch in progress.</remarks>
    private static ForecastStage GetTypicalWork(CheckWork work, string step) => step switch
    {
        Tactics => work.Search,
        _ when step == PassCheckStep.HiddenLosses.Name => work.HiddenLosses,
        Assumptions => work.Assumptions,
        _ when step == PassCheckStep.Confirmation.Name => work.Confirmation,
        RiskReduction => work.RiskReduction,
        Conditions => work.Conditions,
        TimeStep => work.TimeStep,
        WorkMeter.Report => work.Report,
        _ => default,
    };

    /// <summary>Returns the work of a request, in paths up to the horizon. A screening of markets is cheap.</summary>
    private double CountPaths(CaseRequest request)
    {
        var grid = request.Block?.Grid ?? _campaign.Grid;
        var paths = request.Block is { ScreensMarkets: true } ? 0 : request.Paths - request.KnownPaths;
        return (double)paths * (request.Continuation?.EstimateTicks(grid) ?? grid.Count) / _campaign.Ticks;
    }

    /// <summary>Returns the steps that are due, in the order in which the decision takes them.</summary>
    private List<string> ListDue(string current)
    {
        List<string> due = [];
        if (current is not (TimeStep or WorkMeter.Report) && _state is { } state)
        {
            due.AddRange(_campaign.Limits.Count > 0 ? ListChecks(state) : []);
            due.Add(TimeStep);
        }

        return _hasReport ? [.. due, WorkMeter.Report] : due;
    }

    private List<string> ListChecks(DecisionState state)
    {
        var deciding = state.Frontier.FindDeciding(_campaign).ToList();
        IEnumerable<string> Repeat(string step, Func<EvaluatedCell, bool> isDue) =>
            deciding.Where(cell => cell.MeetsLimits && isDue(cell)).Select(_ => step);

        bool LacksConfirmation(EvaluatedCell cell) => RequiredCase.LacksResult(cell, PassCheck.Confirmation)
            && ConfirmationCheck.Applies(_campaign, state.Grid.Count, cell.Index);

        var isCompared = state.Frontier.Recommendation is
            { IsProposal: true, Cell.Change: null or { LowersRisk: null, HasNoEffect: false } };
        var due = Enumerable.Repeat(Tactics, deciding.Sum(cell => CountMissingSearches(state, cell))).ToList();
        due.AddRange(Repeat(PassCheckStep.HiddenLosses.Name, c => RequiredCase.LacksResult(c, PassCheck.Horizon)));
        due.AddRange(Repeat(Assumptions, cell => cell.Assumptions is null));
        due.AddRange(Repeat(PassCheckStep.Confirmation.Name, LacksConfirmation));
        due.AddRange(Enumerable.Repeat(RiskReduction, isCompared ? 1 : 0));
        due.AddRange(Repeat(Conditions, cell => cell.Assumptions is { Holds: false, Condition: null, Inputs: > 0 }));
        return due;
    }

    /// <remarks>A cell that breaches a limit gets at most one search. Checks begin only after the last one.</remarks>
    private int CountMissingSearches(DecisionState state, EvaluatedCell cell)
    {
        var all = state.Evidence.Checks.Count > 0 ? 0 : CheckWork.CountSearches(_campaign);
        var done = state.Evidence.TacticSearches.Count(search => !cell.MeetsLimits || search.Cell == cell.Index);
        return Math.Max(0, (cell.MeetsLimits ? all : Math.Min(all, 1)) - done);
    }

    /// <summary>Returns the outlook, or null outside the steps. Any thread may call this.</summary>
    private Outlook? GetOutlook()
    {
        var pathSeconds = SecondsPerPathTick * _campaign.Ticks;
        var workers = Math.Max(1, Workers);
        lock (_lock)
        {
            if (_steps.Length == 0)
            {
                return null;
            }

            return new Outlook(_steps, pathSeconds > 0 ? Math.Ceiling(EstimateSeconds(pathSeconds, workers)) : null);
        }
    }

    private double EstimateSeconds(double pathSeconds, int workers)
    {
        var factor = _continuation?.EstimateTicks(_campaign.Grid) / (double)_campaign.Ticks
            ?? TaskCosts.UsualContinuationFactor;

        // The measured speed includes the set-up and the narrow blocks of the tasks so far.
        var costs = new TaskCosts(pathSeconds, TaskCosts.SmallCasePaths * pathSeconds, factor);
        var work = new CheckWork(_campaign, _exhaustive!.Value, costs, _continuation?.HasUnfinishedStress ?? true);
        var stages = Array.ConvertAll(_steps, step => GetTypicalWork(work, step));

        var isOneBatch = _steps[0] is TimeStep or WorkMeter.Report && _batchPaths > 0;
        var typicalPaths = isOneBatch ? 0 : stages[0].CpuSeconds / pathSeconds;
        stages[0] = (typicalPaths > _sentPaths ? 1 - _sentPaths / typicalPaths : 0) * stages[0];
        if (_batchPaths > 0)
        {
            var batch = costs.PredictCases(_batchPaths, rounds: 1);
            var doneShare = _time.GetElapsedTime(_batchStart).TotalSeconds / batch.GetSeconds(workers);
            stages[0] += Math.Max(1 - doneShare, MinShareLeft) * batch;
        }

        // The checks wait for the tactic searches, and for the steps that may change the recommendation.
        var inSequence = 1 + Array.LastIndexOf(_steps, Tactics);
        return stages[..inSequence].Sum(stage => stage.GetSeconds(workers))
            + ForecastStage.GetSeconds(stages[inSequence..], workers);
    }
}
