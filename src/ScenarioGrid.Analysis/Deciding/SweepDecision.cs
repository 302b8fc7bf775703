using ScenarioGrid.Analysis.Assessment;
using ScenarioGrid.Analysis.Attribution;
using ScenarioGrid.Analysis.Evidence;
using ScenarioGrid.Analysis.Forecasting;
using ScenarioGrid.Analysis.Records;
using ScenarioGrid.Analysis.Selection;
using ScenarioGrid.Analysis.Sensitivity;
using ScenarioGrid.Engine.Campaigns;
using ScenarioGrid.Engine.Cases;
using ScenarioGrid.Engine.Statistics;

namespace ScenarioGrid.Analysis.Deciding;

/// <summary>The decision of a sweep whose results are read one at a time. Its memory use is bounded.</summary>
/// <remarks>
/// The decision is made among a shortlist, which every report then shows. It has every cell if they fit into
/// <see cref="MaxShortlistBytes"/>. Otherwise it has the current configuration, the presets and the most promising
/// cells, and a <see cref="GridTable"/> has the verdicts of the others.
/// Its size depends on the campaign alone, so every process makes the same
/// decision. Several threads may read a decision once its last result has been added.
/// </remarks>
public sealed class SweepDecision
{
    /// <summary>The memory for a shortlist. The pages of a silo with 1 GiB can hold several.</summary>
    private const long MaxShortlistBytes = 32L << 20;

    /// <summary>The memory for the objects that the decision and a report derive from one cell.</summary>
    private const int DerivedBytes = 4096;

    private const int MinShortlistCells = 32;

    private readonly Campaign _campaign;
    private readonly CellGrid _grid;

    /// <summary>The named cells or, if there is room for them, all cells.</summary>
    private readonly List<CellResult> _kept = [];

    /// <summary>The choice among the other cells, or null if all are kept.</summary>
    private readonly Shortlist? _promising;

    /// <summary>The counts of all cells. It stays empty if all are kept.</summary>
    private readonly RunAssessor _counts;

    /// <summary>The verdicts and objectives of all cells, or null if all are kept.</summary>
    private readonly GridTable? _table;

    /// <summary>Creates the decision of a campaign without any results.</summary>
    public SweepDecision(Campaign campaign)
        : this(campaign, GetCapacity(campaign))
    {
    }

    /// <summary>Creates a decision with a given number of places on its shortlist.</summary>
    internal SweepDecision(Campaign campaign, int capacity)
    {
        _campaign = campaign;
        _grid = new CellGrid(campaign.Sweep, campaign.Seed);
        _counts = RunAssessor.Create(campaign, _grid);
        _promising = _grid.Count <= capacity ? null : new Shortlist(campaign, _grid, capacity);
        Omitted = _promising is null ? null : new OutcomeIndex(campaign, _grid.Count);
        _table = _promising is null ? null : new GridTable(campaign, _grid);
        ShortlistBytes = Math.Min(capacity, _grid.Count) * GetCellBytes(campaign)
            + (_promising is null ? 0 : sizeof(int) * _grid.Count + GridTable.GetBytes(campaign, _grid));
    }

    /// <summary>The size in bytes of the shortlist once every cell has been added.</summary>
    public long ShortlistBytes { get; }

    /// <summary>The outcomes of all cells, or null if the shortlist has room for every cell.</summary>
    public OutcomeIndex? Omitted { get; }

    /// <summary>True if the shortlist has room for every cell.</summary>
    public bool KeepsAllCells => _promising is null;

    /// <summary>True if the stress map follows the decision, so that idle workers may start on it.</summary>
    public bool ExpectsMap { get; set; }

    /// <summary>The results on the shortlist, in cell order.</summary>
    public IReadOnlyList<CellResult> Results =>
        [.. _kept.Concat(_promising?.Results ?? []).DistinctBy(result => result.Cell).OrderBy(result => result.Cell)];

    /// <summary>Returns the number of places on the shortlist of a campaign, apart from those of named cells.</summary>
    public static int GetCapacity(Campaign campaign) => CountPlaces(GetCellBytes(campaign));

    /// <inheritdoc cref="GetCapacity(Campaign)"/>
    public static int GetCapacity(RunColumns columns) => CountPlaces(DerivedBytes + columns.ResultBytes);

    /// <summary>Creates the decision of a campaign from its results.</summary>
    public static SweepDecision Create(Campaign campaign, IEnumerable<CellResult> results)
    {
        var decision = new SweepDecision(campaign);
        foreach (var result in results)
        {
            decision.Add(result);
        }

        return decision;
    }

    /// <summary>Adds the result of one cell. Cells may be added in any order, each once.</summary>
    public void Add(CellResult result)
    {
        if (_promising is null || _campaign.GetCellName(result.Cell) is not null)
        {
            _kept.Add(result);
        }

        if (_promising is null)
        {
            return;
        }

        if (result.Error is not null)
        {
            _counts.Add(result);
            _promising.AddError(result);
            return;
        }

        var cell = Frontier.EvaluateCell(_campaign, _grid, result);
        Omitted!.Add(cell, result, _counts.Add(cell));
        _promising.Add(result, cell);
        _table!.Add(cell);
    }

    /// <summary>Runs the <see cref="DecisionProcess"/> on a sweep that keeps all its cells.</summary>
    /// <exception cref="InvalidOperationException">The sweep is too large for that.</exception>
    public DecisionEvidence GatherEvidence(ICaseRunner runner, bool forReport, CancellationToken stop) =>
        GatherEvidence(runner, _ => throw new InvalidOperationException("A cell was left out."), forReport, stop);

    /// <summary>Runs the <see cref="DecisionProcess"/> on the shortlist. Every cell must have been added.</summary>
    /// <param name="runner">The executor of further cases of the campaign.</param>
    /// <param name="readSwept">Returns the result of a cell that is not on the shortlist.</param>
    /// <param name="forReport">True to add the <see cref="DiagnosticReruns"/>.</param>
    /// <param name="stop">Cancels the process between its steps.</param>
    public DecisionEvidence GatherEvidence(
        ICaseRunner runner, Func<long, CellResult> readSwept, bool forReport, CancellationToken stop)
    {
        using var followed = new OutlookRunner(_campaign, runner, forReport, TimeProvider.System);
        using var lookahead = new Lookahead(runner)
        {
            ExpectsReport = forReport, ExpectsMap = ExpectsMap, StateChanged = followed.Observe,
        };
        var omitted = KeepsAllCells ? null : readSwept;
        var evidence = DecisionProcess.Run(_campaign, Results, omitted, followed, lookahead, stop);
        if (!forReport)
        {
            return evidence;
        }

        var state = GetState(evidence);
        var reruns = DiagnosticReruns.Run(state.Campaign, state.Frontier, followed);
        return evidence with { Reruns = reruns with { Remedies = RemedySearch.Run(state, followed) } };
    }

    /// <summary>Returns the shortlist combined with the evidence.</summary>
    public DecisionState GetState(DecisionEvidence evidence) => new(_campaign, Results, evidence);

    /// <summary>Returns the verdict of the run and its findings. Every host obtains them here.</summary>
    /// <param name="evidence">The evidence for these results. While it is pending, the run is incomplete.</param>
    /// <param name="isFinished">True if the run has completed.</param>
    /// <param name="disputedCells">The number of cells on which silos disagree.</param>
    public RunAssessment Assess(DecisionEvidence evidence, bool isFinished, long disputedCells)
    {
        var state = GetState(evidence);
        var omitted = KeepsAllCells ? null : _counts.Without(state.SweepResults.Concat(state.Evidence.Recalled));
        return RunAssessor.Assess(state, isFinished && !evidence.IsPending, disputedCells, omitted, _table);
    }

    /// <summary>Returns the recommendation with the Pareto frontier and the sensitivities.</summary>
    /// <remarks>A shortlist has no frontier, because it was chosen by its results.</remarks>
    public Frontier ComputeFrontier(DecisionState state)
    {
        if (KeepsAllCells || state.Results.Count - state.Evidence.ExtraCells.Count == _counts.Done)
        {
            return Frontier.Compute(state.Campaign, state.Grid, state.Results, state.Evidence);
        }

        return state.Frontier with { Effects = _table!.With(state.Frontier.Cells).AnalyseAll() };
    }

    private static int CountPlaces(long cellBytes) => (int)Math.Max(MinShortlistCells, MaxShortlistBytes / cellBytes);

    private static long GetCellBytes(Campaign campaign)
    {
        var criteria = campaign.CriterionStatistics().Count;
        var estimates = campaign.Measures.Count * campaign.Statistics.Count;
        return DerivedBytes + CellResult.GetByteCount(estimates, campaign.StressCases.All.Count, criteria, criteria);
    }
}
