using ScenarioGrid.Engine.Campaigns;
using ScenarioGrid.Kernel.Components;
using ScenarioGrid.Kernel.Numerics;

namespace ScenarioGrid.Engine.Simulation;

/// <summary>
/// Importance splitting by the weighted ensemble method. At fixed times, paths of a group that are closer to the rare
/// event are cloned in place of others, and the path weights are adjusted to compensate.
/// </summary>
/// <remarks>
/// <para>
/// A score is the value of a measure on a path. The scores are the measure named by <c>rareEvent</c> and the losses and
/// events that objectives and limits use. For one score, tailShare is the share of the total weight on the paths that
/// score at least as high as this path. A path's importance is the sum of 1 / max(tailShare, minProbability) over all
/// scores. Then, with sums taken over the paths of the group:
/// </para>
/// <code>
/// progress        = (time / horizon + ticksDone / ticks) / 2
/// minProbability  = 10^(-12 * sqrt(progress))
/// weightShare     = weight / sum(weight)
/// importanceShare = weight * importance / sum(weight * importance)
/// expectedCopies  = groupSize * (weightShare + 3 * importanceShare) / 4
/// weightOfCopy    = weight / expectedCopies
/// </code>
/// <para>
/// A quarter of the paths are allocated in proportion to their weight. This keeps every weight below about 4, so
/// ordinary measures remain precise. The other paths are spread evenly over the orders of magnitude of the probability.
/// Resampling preserves the expected weight of each path, and copies continue with fresh random numbers. Every weighted
/// sum is therefore unbiased for any importance function, and no splitting levels have to be set or learned.
/// Normalising by the total weight, which varies by 1 to 2 % in a group, adds a bias of less than 1 % of the standard
/// error.
/// </para>
/// <para>
/// Sources: weighted ensembles, Huber and Kim, Biophysical Journal 70 (1996); unbiasedness for any resampling rule,
/// Zhang, Jasnow and Zuckerman, J. Chem. Phys. 132, 054107 (2010); selection at fixed times, Del Moral and Garnier,
/// Ann. Appl. Probab. 15 (2005); the defensive mixture, Hesterberg, Technometrics 37 (1995). The square root of time in
/// the probability floor is a heuristic. It performed as well as any alternative for random walks and counting
/// processes.
/// </para>
/// </remarks>
internal sealed class WeightedEnsembleResampler
{
    private const int ResamplingSteps = 128;

    /// <summary>ln(10^12), which makes the final probability floor 10^-12.</summary>
    private const double LogProbabilityRange = 27.631021115928547;

    private readonly Campaign _campaign;
    private readonly PhiloxKey _key;
    private readonly int[] _events;
    private readonly double[] _scores = new double[RareEventSpec.GroupSize];
    private readonly double[] _importance = new double[RareEventSpec.GroupSize];
    private readonly int[] _order = new int[RareEventSpec.GroupSize];
    private readonly List<(int From, int To)> _copies = [];

    public WeightedEnsembleResampler(Campaign campaign)
    {
        _campaign = campaign;
        _key = GetKey("");
        bool IsLossOrEvent(int measure) => campaign.Measures[measure].GetMeasuredTerms(measure)
            .Any(m => campaign.Measures[m].Port is { IsLossOrForcedTransfer: true } or { IsEvent: true });
        var criteria = campaign.Objectives.Select(o => (o.Measure, o.Statistic))
            .Concat(campaign.Limits.Select(t => (t.Measure, t.Statistic)));
        _events = [.. criteria.Where(c => c.Statistic == "prob" || IsLossOrEvent(c.Measure))
            .Select(c => c.Measure).Distinct()];
    }

    /// <summary>Adds a measure's score to each path, using either its accumulated or its current value.</summary>
    public delegate void ScoreReader(int measure, bool includeHistory, Span<double> paths);

    /// <summary>Weight of each path. The expected weight is 1.</summary>
    public double[] Weights { get; } = new double[RareEventSpec.GroupSize];

    /// <summary>Index of the original path from which each path descends.</summary>
    public ulong[] Ancestors { get; } = new ulong[RareEventSpec.GroupSize];

    /// <summary>Returns the key of a random stream that is reserved for cloning paths of the given instance.</summary>
    public PhiloxKey GetKey(string instance) => PhiloxKey.Create(_campaign.Seed, "rare:" + instance);

    /// <summary>Starts a group of independent paths with equal weights.</summary>
    public void Start(int firstPath)
    {
        Array.Fill(Weights, 1);
        for (var path = 0; path < Ancestors.Length; path++)
        {
            Ancestors[path] = (ulong)(firstPath + path);
        }
    }

    /// <summary>Returns true if the paths are resampled after this tick.</summary>
    public bool IsDue(int tick) => tick < _campaign.Ticks - 1 && CountSteps(tick + 1) > CountSteps(tick);

    /// <summary>Resamples the group and returns the paths to clone, each with the path it replaces.</summary>
    public (int From, int To)[] Resample(in Tick tick, ScoreReader readScores)
    {
        var minProbability = LaneMath.Exp(-LogProbabilityRange * Math.Sqrt(GetProgress(tick.Index + 1)));
        Array.Clear(_importance);
        foreach (var measure in _events)
        {
            AddImportance(measure, includeHistory: true, sign: 1, minProbability, readScores);
        }

        var sign = _campaign.RareEvent!.Falls ? -1 : 1;
        AddImportance(_campaign.RareEvent.Measure, includeHistory: false, sign, minProbability, readScores);
        AllocateCopies(tick.WithKey(_key).Uniform(0, 0)[0]);
        return [.. _copies];
    }

    /// <summary>
    /// Returns the mean of the share of the horizon and the share of the ticks that precede a tick. Rare events build
    /// up both in long calm periods and in the short ticks around shocks, so each gets half of the resampling steps.
    /// </summary>
    private double GetProgress(int tick) =>
        (_campaign.Grid.GetStart(tick) / _campaign.Grid.Horizon + (double)tick / _campaign.Ticks) / 2;

    private int CountSteps(int ticksDone) => (int)(ResamplingSteps * GetProgress(ticksDone) + 1e-9);

    private void AddImportance(
        int measure, bool includeHistory, int sign, double minProbability, ScoreReader readScores)
    {
        Array.Clear(_scores);
        readScores(measure, includeHistory, _scores);
        var totalWeight = 0.0;
        for (var path = 0; path < _scores.Length; path++)
        {
            _scores[path] = -sign * _scores[path];
            _order[path] = path;
            totalWeight += Weights[path];
        }

        Array.Sort(_scores, _order);
        var tailWeight = 0.0;
        var next = 0;
        for (var first = 0; first < _order.Length; first = next)
        {
            while (next < _order.Length && _scores[next].Equals(_scores[first]))
            {
                next++;
            }

            // Ties are ordered by path index, because Array.Sort is not stable.
            var ties = _order.AsSpan(first..next);
            ties.Sort();
            foreach (var path in ties)
            {
                tailWeight += Weights[path];
            }

            foreach (var path in ties)
            {
                _importance[path] += 1 / Math.Max(tailWeight / totalWeight, minProbability);
            }
        }
    }

    /// <summary>
    /// Performs systematic resampling in order of score, with a single uniform variate. Each path gets its expected
    /// number of copies, rounded up or down.
    /// </summary>
    private void AllocateCopies(double uniform)
    {
        var totalWeight = 0.0;
        var totalImportance = 0.0;
        for (var path = 0; path < Weights.Length; path++)
        {
            totalWeight += Weights[path];
            totalImportance += Weights[path] * _importance[path];
        }

        var cumulativeCopies = uniform;
        var assigned = 0;
        Span<int> copies = stackalloc int[Weights.Length];
        foreach (var (rank, path) in _order.Index())
        {
            var expectedCopies =
                Weights.Length * Weights[path] * (1 / totalWeight + 3 * _importance[path] / totalImportance) / 4;
            cumulativeCopies += expectedCopies;
            var until = rank == _order.Length - 1 ? Weights.Length : Math.Min((int)cumulativeCopies, Weights.Length);
            copies[path] = until - assigned;
            assigned = until;
            Weights[path] /= expectedCopies;
        }

        _copies.Clear();
        var droppedPath = 0;
        for (var path = 0; path < copies.Length; path++)
        {
            for (; copies[path] > 1; copies[path]--, droppedPath++)
            {
                droppedPath += copies[droppedPath..].IndexOf(0);
                _copies.Add((path, droppedPath));
                Weights[droppedPath] = Weights[path];
                Ancestors[droppedPath] = Ancestors[path];
            }
        }
    }
}
