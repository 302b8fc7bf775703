using ScenarioGrid.Analysis.Checks;
using ScenarioGrid.Analysis.Evidence;
using ScenarioGrid.Analysis.Gating;
using ScenarioGrid.Analysis.Pareto;
using ScenarioGrid.Analysis.Tactics;
using ScenarioGrid.Engine.Campaigns;
using ScenarioGrid.Engine.Cases;
using ScenarioGrid.Engine.Simulation;
using ScenarioGrid.Engine.Statistics;
using ScenarioGrid.Kernel.Components;

namespace ScenarioGrid.Analysis.PassChecks;

/// <summary>The simulations that the checks of one cell share. No request is simulated twice.</summary>
internal sealed class CellInspector(DecisionState state, EvaluatedCell cell, ICaseRunner runner) : ICaseRunner
{
    /// <summary>The paths that show whether a case needs a closer look (assumed).</summary>
    public const int ScreeningPaths = 16;

    private readonly Dictionary<string, CellResult> _known = [];
    private readonly Dictionary<CaseId, Continuation> _continuations = [];

    /// <summary>Creates an inspector that shares all that another knows, but has its own runner.</summary>
    private CellInspector(DecisionState state, CellInspector other, ICaseRunner runner)
        : this(state, other.Cell, runner)
    {
        _known = other._known;
        _continuations = other._continuations;
    }

    public int Workers => runner.Workers;

    public Campaign Campaign => state.Campaign;

    public EvaluatedCell Cell => cell;

    /// <summary>The result of the sweep, or null if the limits disregard an attack whose losses it contains.</summary>
    public CellResult? SweptResult => state.Evidence.ExcludedAttacks.Count == 0 ? state.GetResult(cell.Index) : null;

    /// <summary>The number of cells, including those that were added after the sweep.</summary>
    public long CellCount => state.Grid.Count;

    private WiringVariants Variants => field ??= new ScenarioPlan(Campaign).WiringVariants;

    /// <summary>Returns the result of a check whose simulation ended in an error.</summary>
    public static CaseCheck ReportError(RequiredCase required, PassCheck check) =>
        required.Withhold(check, CaseOutcome.NotTested, Finding.ForMissing(check));

    /// <summary>Returns the request for the first paths of a case, with the limited losses at their peaks.</summary>
    public CaseRequest CreateRequest(RequiredCase required, int paths) => required.Request with
    {
        Paths = Math.Min(paths, required.Request.Paths),
        MeasuresOnlyCriteria = !Campaign.Instances.Any(instance => instance.Kind.IsAttack),
        MeasuresPeaks = true,
        KeepsPathValues = true,
    };

    /// <summary>Returns that request with a continuation.</summary>
    public CaseRequest CreateRequest(RequiredCase required, int paths, Continuation continuation) =>
        CreateRequest(required, paths) with { Continuation = continuation };

    /// <summary>Returns the paths of a first look for a loss that may occur only in the tail.</summary>
    /// <remarks>Tactics that were carried over from other searches are numerous, so they are only screened.</remarks>
    public int GetTailPaths(RequiredCase required) =>
        required.Tactic is null || state.Evidence.IsBestTactic(required.Tactic)
            ? Campaign.Paths
            : ScreeningPaths;

    /// <summary>Returns the continuation that covers the declared delays of a case.</summary>
    public Continuation GetContinuation(RequiredCase required)
    {
        if (!_continuations.TryGetValue(required.Id, out var continuation))
        {
            continuation = Continuation.Create(Campaign, required.Request);
            _continuations.Add(required.Id, continuation);
        }

        return continuation;
    }

    /// <summary>
    /// Returns a function that analyses the campaign, with all its measures, as a case wires it. Cases with the same
    /// wiring share one analysis.
    /// </summary>
    public Func<RequiredCase, T> AnalyseByWiring<T>(Func<Campaign, T> analyse)
    {
        Dictionary<Wiring, T> analyses = [];
        return required =>
        {
            var settings = required.Request.Settings;
            var wiring = Variants.GetWiring(settings);
            if (!analyses.TryGetValue(wiring, out var analysis))
            {
                analysis = analyse(Variants.ResolveCampaign(Campaign.WithAllMeasures(), settings));
                analyses.Add(wiring, analysis);
            }

            return analysis;
        };
    }

    /// <summary>Returns the port that a measure reads in a case, which depends on the case's wiring.</summary>
    public PortInfo GetPort(RequiredCase required, int measure) =>
        Variants.ResolvePort(Campaign.Measures[measure], required.Request.Settings);

    /// <summary>Simulates the requests that are new, in one batch.</summary>
    public CellResult[] Run(params IEnumerable<CaseRequest> requests)
    {
        var keyed = requests.Select(request => (Key: request.ToJson(), Request: request)).ToList();
        var missing = keyed.Where(entry => !_known.ContainsKey(entry.Key)).DistinctBy(entry => entry.Key).ToList();
        var results = missing.Count == 0 ? [] : runner.Run(missing.ConvertAll(entry => entry.Request));
        foreach (var (entry, result) in missing.Zip(results))
        {
            _known[entry.Key] = result;
        }

        return [.. keyed.Select(entry => _known[entry.Key])];
    }

    IReadOnlyList<CellResult> ICaseRunner.Run(IReadOnlyList<CaseRequest> requests) => Run(requests);

    /// <summary>Examines items that do not need each other's results, in shared batches if workers are spare.</summary>
    /// <returns>The outcomes in order, up to the first that makes the others unnecessary.</returns>
    public List<TOutcome> ExamineUntil<TItem, TOutcome>(
        IReadOnlyList<TItem> items, Func<CellInspector, TItem, TOutcome> examine, Func<TOutcome, bool> isLast) =>
        LockstepRunner.RunUntil(items, this, (item, own) => examine(new CellInspector(state, this, own), item), isLast);

    /// <summary>Examines cases up to the first that withholds the pass.</summary>
    public List<CaseCheck> ExamineCases<T>(IReadOnlyList<T> cases, Func<CellInspector, T, CaseCheck> examine) =>
        ExamineUntil(cases, examine, Gate.WithholdsPass);

    /// <summary>Returns true if the tactic of a case loses more in a result than its attacker accepts.</summary>
    public bool IsRefusedByAttacker(RequiredCase required, CellResult result) => required.Tactic is { } tactic
        && ExcludingRunner.GetProfit(Campaign, result, tactic.Attack).High < -tactic.MaxLoss;
}
