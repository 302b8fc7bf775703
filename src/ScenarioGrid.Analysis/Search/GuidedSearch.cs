using ScenarioGrid.Analysis.Selection;
using ScenarioGrid.Engine.Campaigns;
using ScenarioGrid.Engine.Statistics;

namespace ScenarioGrid.Analysis.Search;

/// <summary>The choice of the next few cells of a search, from a model of the results so far.</summary>
/// <remarks>
/// Each <see cref="LimitExcess"/> and the cost get a <see cref="ResponseSurface"/> through the cells around the best
/// one. The next cells are those with the smallest predicted excess and, among those with none, the lowest cost. Each
/// must keep another distance from all earlier cells, so that a round both refines and explores (Regis, Constrained
/// optimization by radial basis function interpolation, Engineering Optimization 46, 2014).
/// </remarks>
/// <param name="campaign">The campaign.</param>
/// <param name="grid">Its cells.</param>
/// <param name="space">Their geometry.</param>
internal sealed class GuidedSearch(Campaign campaign, CellGrid grid, SearchSpace space)
{
    /// <summary>The number of cells in a round that follows progress. Each round without any adds half as many.
    /// </summary>
    private const int RoundCells = 4;

    /// <summary>The number of rounds without progress that end the search once a cell meets the limits.</summary>
    private const int Patience = 2;

    /// <summary>The same number while none does.</summary>
    private const int PatienceWithoutPass = 6;

    /// <summary>The share of the excess, or of the range of costs, that counts as progress.</summary>
    private const double MinProgress = 0.01;

    /// <summary>The number of cells that a model interpolates. Its work is cubic in them.</summary>
    private const int MaxModelCells = 100;

    /// <summary>The number of excesses that are modelled. The largest in the best cell are taken first.</summary>
    private const int MaxSurfaces = 24;

    /// <summary>The number of times that candidates are drawn, each time around the best one so far.</summary>
    private const int Refinements = 3;

    /// <summary>The distance from a result within which the model is trusted. It shrinks without progress.</summary>
    private const double TrustRadius = 0.06;

    /// <summary>The distances from earlier cells that the exploring cells of a round keep in turn.</summary>
    private static readonly double[] Distances = [0.02, 0.06, 0.18, 0.01, 0.1, 0.3];

    private readonly DecisionRule _rule = DecisionRule.Create(campaign, grid);
    private readonly SortedDictionary<long, Observation> _seen = [];
    private Merit? _lastProgress;
    private int _idleRounds;
    private int _turn;

    /// <summary>True if a cell of the sweep has no excess.</summary>
    public bool HasPass => _seen.Values.Any(cell => cell.Merit.Excess == 0);

    /// <summary>Returns the cells of the first round, which are enough to show the slope along every axis.</summary>
    public List<long> Begin() => space.Draw(Math.Max(RoundCells, space.Dimensions + 2));

    /// <summary>Returns the cells of the next round, or none if the search has stopped making progress.</summary>
    /// <param name="results">All results so far.</param>
    public List<long> ChooseRound(IEnumerable<CellResult> results)
    {
        foreach (var result in results.Where(result => space.Contains(result.Cell) && !_seen.ContainsKey(result.Cell)))
        {
            _seen.Add(result.Cell, Observe(result));
        }

        var best = _seen.Values.MinBy(cell => cell.Merit)!;
        _idleRounds = IsProgress(best.Merit) ? 0 : _idleRounds + 1;
        _lastProgress = _idleRounds == 0 ? best.Merit : _lastProgress;
        if (_idleRounds >= (HasPass ? Patience : PatienceWithoutPass))
        {
            return [];
        }

        var candidates = DrawCandidates(best);
        var chosen = new List<long>();
        for (var place = 0; place < RoundCells + _idleRounds * RoundCells / 2; place++)
        {
            var next = Choose(candidates, place) ?? candidates.MaxBy(cell => cell.Clearance);
            if (next is not { Clearance: > 0 })
            {
                break;
            }

            chosen.Add(next.Cell);
            foreach (var cell in candidates)
            {
                cell.Clearance = Math.Min(cell.Clearance, space.GetDistance(cell.Position, next.Position));
            }
        }

        return chosen;
    }

    /// <summary>Returns the most promising candidate for a place in a round, or null if none is far enough.</summary>
    private Candidate? Choose(List<Candidate> candidates, int place)
    {
        // The model is accurate only near its data, so one cell of each round stays there.
        var radius = TrustRadius / (1 + _idleRounds);
        if (place == 1 && candidates.Find(cell => cell.Clearance > 0 && cell.Clearance <= radius) is { } trusted)
        {
            return trusted;
        }

        var distance = place == 0 ? 0 : Distances[_turn++ % Distances.Length];
        return candidates.Find(cell => cell.Clearance > distance);
    }

    private bool IsProgress(Merit best)
    {
        if (_lastProgress is not { } last || last.Excess > 0)
        {
            return !(best.Excess >= (1 - MinProgress) * _lastProgress?.Excess);
        }

        var costs = _seen.Values.Select(cell => cell.Merit.Cost).Where(double.IsFinite).DefaultIfEmpty().ToList();
        return best.Cost < last.Cost - MinProgress * (costs.Max() - costs.Min());
    }

    private Observation Observe(CellResult result)
    {
        var cell = result.Error is null ? Frontier.EvaluateCell(campaign, grid, result) : null;
        var excesses = LimitExcess.Measure(campaign, result, cell);
        var worst = excesses.Aggregate(double.MaxNumber);

        // Without a goal the rule prefers the smallest change. Without current settings too, headroom is what counts.
        var cost = (cell, _rule) switch
        {
            (null, _) => double.PositiveInfinity,
            (_, { Goal.PrimaryObjective: not null }) => _rule.Goal.GetCost(cell),
            (_, { CurrentSettings: not null }) => new CellRanking(_rule, []).GetChangeSize(cell).Distance,
            _ => worst,
        };
        var merit = new Merit(cell is null ? double.MaxValue : Math.Max(worst, 0), cost);
        return new Observation(result.Cell, space.GetPosition(result.Cell), excesses, merit);
    }

    /// <summary>Returns cells without a result, with the most promising first.</summary>
    private List<Candidate> DrawCandidates(Observation best)
    {
        var predict = Fit(best);
        double[][] taken = [.. _seen.Values.Select(cell => cell.Position)];
        var candidates = new Dictionary<long, Candidate>();
        var centre = best.Cell;
        for (var refinement = 0; refinement < Refinements; refinement++)
        {
            var untried = space.DrawAround(centre).Where(cell => !_seen.ContainsKey(cell));
            foreach (var cell in untried.Where(cell => !candidates.ContainsKey(cell)))
            {
                var position = space.GetPosition(cell);
                var clearance = taken.Min(other => space.GetDistance(position, other));
                candidates.Add(cell, new Candidate(cell, position, predict(position)) { Clearance = clearance });
            }

            centre = candidates.Values.MinBy(cell => (cell.Merit, cell.Cell))?.Cell ?? centre;
        }

        return [.. candidates.Values.OrderBy(cell => (cell.Merit, -cell.Clearance, cell.Cell))];
    }

    /// <summary>Returns the model of the cells around the best one, which predicts the merit of a position.</summary>
    private Func<double[], Merit> Fit(Observation best)
    {
        Observation[] near =
            [.. _seen.Values.OrderBy(cell => space.GetDistance(cell.Position, best.Position)).Take(MaxModelCells)];
        double[] Correlate(double[] position) =>
            Array.ConvertAll(near, cell => ResponseSurface.GetCorrelation(space.GetDistance(position, cell.Position)));
        var correlations = Array.ConvertAll(near, cell => Correlate(cell.Position));
        ResponseSurface Interpolate(Func<Observation, double> read) => new(correlations, [.. near.Select(read)]);

        var breached = Enumerable.Range(0, best.Excesses.Length).Where(i => near.Any(cell => cell.Excesses[i] > 0));
        var largest = breached.OrderByDescending(i => best.Excesses[i]).Take(MaxSurfaces);
        ResponseSurface[] excesses = [.. largest.Select(i => Interpolate(cell => cell.Excesses[i]))];
        var cost = Interpolate(cell => cell.Merit.Cost);
        var hasPass = best.Merit.Excess == 0;
        return position =>
        {
            var own = Correlate(position);
            var excess = excesses.Select(surface => surface.Predict(own)).DefaultIfEmpty().Max();

            // Until a cell passes, the model is trusted most where it predicts the most headroom.
            return new Merit(hasPass ? Math.Max(excess, 0) : excess, cost.Predict(own));
        };
    }

    /// <summary>The standing of a cell. Its fields are compared in order, and smaller is better.</summary>
    private readonly record struct Merit(double Excess, double Cost) : IComparable<Merit>
    {
        public int CompareTo(Merit other) => (Excess, Cost).CompareTo((other.Excess, other.Cost));
    }

    private sealed record Observation(long Cell, double[] Position, double[] Excesses, Merit Merit);

    private sealed record Candidate(long Cell, double[] Position, Merit Merit)
    {
        /// <summary>The distance from the nearest cell that has a result or is chosen.</summary>
        public double Clearance { get; set; }
    }
}
