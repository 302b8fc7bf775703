using ScenarioGrid.Analysis.Pareto;
using ScenarioGrid.Analysis.Selection;
using ScenarioGrid.Engine.Campaigns;
using ScenarioGrid.Engine.Statistics;

namespace ScenarioGrid.Analysis.Deciding;

/// <summary>The most promising cells of a sweep that is too large to be kept whole.</summary>
/// <remarks>
/// Each part of the decision looks for other cells, so each has a ranking with a share of the places. A cell stays
/// while it has a place in any ranking. The rankings are total orders, so the order of arrival has no effect.
/// </remarks>
internal sealed class Shortlist
{
    private const int MaxHeadroomBands = 16;
    private const int MaxDistanceBands = 32;

    /// <summary>Changes of this many settings or more share their bands.</summary>
    private const int MaxChangeCount = 4;

    private readonly Campaign _campaign;
    private readonly Goal _goal;
    private readonly CellRanking _changes;

    private readonly Ranking<Promise> _best;
    private readonly Ranking<(Shortfall, Promise)> _closestToPassing;
    private readonly Ranking<(int, ((double, int), long))>? _harshest;
    private readonly Ranking<long> _errors;

    /// <summary>The checks may reject every cell near a limit. The best cells with more headroom remain.</summary>
    private readonly Ranking<Promise>[] _byHeadroom;

    /// <summary>Among cells that are equally good within sampling error, the smallest change is recommended.</summary>
    private readonly Ranking<Promise>[] _byChange;

    /// <param name="campaign">The campaign.</param>
    /// <param name="grid">Its cells.</param>
    /// <param name="capacity">The number of places, which is at least 32.</param>
    public Shortlist(Campaign campaign, CellGrid grid, int capacity)
    {
        static Ranking<Promise>[] CreateBands(int bands, int places) =>
            [.. Enumerable.Range(0, bands).Select(_ => new Ranking<Promise>(places / bands))];

        var rule = DecisionRule.Create(campaign, grid);
        _campaign = campaign;
        _goal = rule.Goal;
        _changes = new CellRanking(rule, cells: []);
        var eighth = capacity / 8;
        _best = new(4 * eighth);
        _closestToPassing = new(eighth);
        _errors = new(eighth);
        _byHeadroom = CreateBands(Math.Min(eighth, MaxHeadroomBands), eighth);

        // A sweep of circumstances changes nothing. Its status depends on the worst of them.
        var isDecision = campaign.VariesOnlyDecisions;
        _harshest = isDecision ? null : new(2 * eighth);
        var distanceBands = Math.Min(2 * eighth / MaxChangeCount, MaxDistanceBands);
        _byChange = CreateBands(MaxChangeCount * distanceBands, isDecision ? 2 * eighth : 0);
    }

    /// <summary>The results that have a place, in any order. One may occur several times.</summary>
    public IEnumerable<CellResult> Results =>
    [
        .. _best.Results, .. _closestToPassing.Results, .. _harshest?.Results ?? [], .. _errors.Results,
        .. _byHeadroom.Concat(_byChange).SelectMany(band => band.Results),
    ];

    /// <summary>Offers the result of a cell that could not be computed.</summary>
    public void AddError(CellResult result) => _errors.Offer(result, result.Cell);

    /// <summary>Offers a cell to every ranking.</summary>
    public void Add(CellResult result, EvaluatedCell cell)
    {
        var rank = Frontier.Rank(cell);
        var breach = cell.Verdict == Verdict.Fail ? cell.Limits.Sum(limit => limit.EstimateViolation) : 0;
        var change = _changes.GetChangeSize(cell);
        var promise = new Promise(
            rank, breach, CellRanking.GetFragility(cell), _goal.GetCost(cell), change, -cell.Margin, cell.Index);
        _best.Offer(result, promise);
        _harshest?.Offer(result, (-rank, Circumstances.GetMildness(_campaign, cell)));
        if (!cell.MeetsLimits)
        {
            _closestToPassing.Offer(result, (Shortfall.From(cell), promise));
            return;
        }

        _byHeadroom[FindBand(cell.Margin, _byHeadroom.Length)].Offer(result, promise);
        if (change.Count > 0)
        {
            var bands = _byChange.Length / MaxChangeCount;
            var first = (Math.Min(change.Count, MaxChangeCount) - 1) * bands;
            _byChange[first + FindBand(change.Distance / change.Count, bands)].Offer(result, promise);
        }
    }

    /// <summary>Returns the band of a share from 0 to 1. The last band also takes larger values.</summary>
    private static int FindBand(double share, int bands) => (int)Math.Clamp(share * bands, 0, bands - 1);

    /// <summary>The order of preference. A larger value in any field makes the cell less promising.</summary>
    private readonly record struct Promise(
        int Rank, double Breach, int Fragility, double Cost, (int, double) Change, double Tightness, long Cell)
        : IComparable<Promise>
    {
        public int CompareTo(Promise other) => (Rank, Breach, Fragility, Cost, Change, Tightness, Cell).CompareTo(
            (other.Rank, other.Breach, other.Fragility, other.Cost, other.Change, other.Tightness, other.Cell));
    }

    /// <summary>The results with the smallest keys.</summary>
    private sealed class Ranking<TKey>(int places)
        where TKey : IComparable<TKey>
    {
        private readonly PriorityQueue<CellResult, TKey> _largestFirst =
            new(Comparer<TKey>.Create((first, second) => second.CompareTo(first)));

        public IEnumerable<CellResult> Results => _largestFirst.UnorderedItems.Select(item => item.Element);

        public void Offer(CellResult result, TKey key)
        {
            if (_largestFirst.Count < places)
            {
                _largestFirst.Enqueue(result, key);
            }
            else
            {
                _largestFirst.EnqueueDequeue(result, key);
            }
        }
    }
}
