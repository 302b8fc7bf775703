using ScenarioGrid.Analysis.Assessment;
using ScenarioGrid.Analysis.Attribution;
using ScenarioGrid.Analysis.Evidence;
using ScenarioGrid.Analysis.Selection;
using ScenarioGrid.Engine.Campaigns;
using ScenarioGrid.Engine.Cases;
using ScenarioGrid.Engine.Statistics;

namespace ScenarioGrid.Analysis.Deciding;

/// <summary>The decision of a sweep whose results are read one at a time. Its memory use is bounded.</summary>
/// <remarks>
/// The decision is made among a shortlist: the current configuration, the presets and the most promising cells. The
/// shortlist holds every cell unless their results exceed <see cref="MaxShortlistBytes"/>. The other cells are only
/// counted. The size of the shortlist depends on the campaign alone, so every process makes the same decision. This
/// class is not thread-safe.
/// </remarks>
public sealed class SweepDecision
{
    /// <summary>The number of cells above which a run has no report, because that needs all cells in memory.</summary>
    public const long MaxRankedCells = 200_000;

    private const long MaxShortlistBytes = 256L << 20;
    private const int MinShortlistCells = 256;

    private readonly Campaign _campaign;
    private readonly CellGrid _grid;
    private readonly Goal _goal;
    private readonly long _capacity;
    private readonly RunAssessor _omitted;
    private readonly List<CellResult> _named = [];

    /// <summary>The shortlist without the named cells. The least promising cell is dequeued first.</summary>
    private readonly PriorityQueue<CellResult, Promise> _candidates = new();

    /// <summary>Creates the decision of a campaign without any results.</summary>
    public SweepDecision(Campaign campaign)
    {
        _campaign = campaign;
        _grid = new CellGrid(campaign.Sweep, campaign.Seed);
        _goal = DecisionRule.Create(campaign, _grid).Goal;
        _omitted = RunAssessor.Create(campaign, _grid);
        var criteria = campaign.CriterionStatistics().Count;
        var resultBytes = CellResult.GetByteCount(
            campaign.Measures.Count * campaign.Statistics.Count, campaign.StressCases.All.Count, criteria, criteria);
        _capacity = _grid.Count > MaxRankedCells
            ? MinShortlistCells
            : Math.Max(MinShortlistCells, MaxShortlistBytes / resultBytes);
        ShortlistBytes = Math.Min(_capacity, _grid.Count) * resultBytes;
    }

    /// <summary>The size in bytes of the results that the decision keeps once every cell has been added.</summary>
    public long ShortlistBytes { get; }

    /// <summary>The work of a search that replaces the decision, or null. Only the search uses its evidence.</summary>
    internal Func<IReadOnlyList<CellResult>, ICaseRunner, CancellationToken, DecisionEvidence>? SearchWork
    {
        get;
        init;
    }

    /// <summary>True if the shortlist has room for every cell.</summary>
    public bool KeepsAllCells => _grid.Count <= _capacity;

    private IReadOnlyList<CellResult> Shortlist =>
        [.. _named.Concat(_candidates.UnorderedItems.Select(item => item.Element)).OrderBy(result => result.Cell)];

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
        if (_campaign.GetCellName(result.Cell) is not null)
        {
            _named.Add(result);
            return;
        }

        _candidates.Enqueue(result, GetPromise(result));
        if (_candidates.Count > _capacity)
        {
            _omitted.Add(_candidates.Dequeue());
        }
    }

    /// <summary>Runs the <see cref="DecisionProcess"/> on the shortlist. Every cell must have been added.</summary>
    /// <param name="runner">The executor of further cases of the campaign.</param>
    /// <param name="forReport">True to add the <see cref="DiagnosticReruns"/>, unless the run is too large.</param>
    /// <param name="stop">Cancels the process between its steps.</param>
    public DecisionEvidence GatherEvidence(ICaseRunner runner, bool forReport, CancellationToken stop)
    {
        var appending = new AppendingRunner(_campaign, runner);
        if (SearchWork is not null)
        {
            return SearchWork(Shortlist, appending, stop);
        }

        var evidence = DecisionProcess.Run(_campaign, Shortlist, appending, stop);
        if (!forReport || _grid.Count > MaxRankedCells)
        {
            return evidence;
        }

        var state = GetState(evidence);
        return evidence with { Reruns = DiagnosticReruns.Run(state.Campaign, state.Frontier, runner) };
    }

    /// <summary>Returns the shortlist combined with the evidence.</summary>
    public DecisionState GetState(DecisionEvidence evidence) =>
        new(_campaign, Shortlist, SearchWork is null ? evidence : DecisionEvidence.None);

    /// <summary>Returns the verdict of the run and its findings. Every host obtains them here.</summary>
    /// <param name="evidence">The evidence for these results. While it is pending, the run is incomplete.</param>
    /// <param name="isFinished">True if the run has completed.</param>
    /// <param name="disputedCells">The number of cells on which silos disagree.</param>
    public RunAssessment Assess(DecisionEvidence evidence, bool isFinished, long disputedCells) =>
        RunAssessor.Assess(GetState(evidence), isFinished && !evidence.IsPending, disputedCells, _omitted);

    private Promise GetPromise(CellResult result)
    {
        if (KeepsAllCells || result.Error is not null)
        {
            return new Promise(Rank: int.MaxValue, Fragility: 0, Cost: 0, result.Cell);
        }

        var cell = Frontier.EvaluateCell(_campaign, _grid, result);
        return new Promise(Frontier.Rank(cell), CellRanking.GetFragility(cell), _goal.GetCost(cell), result.Cell);
    }

    /// <summary>The sort key of a cell. A larger value in any field makes the cell less promising.</summary>
    private readonly record struct Promise(int Rank, int Fragility, double Cost, long Cell) : IComparable<Promise>
    {
        public int CompareTo(Promise other) =>
            (other.Rank, other.Fragility, other.Cost, other.Cell).CompareTo((Rank, Fragility, Cost, Cell));
    }
}
