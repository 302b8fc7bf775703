using ScenarioGrid.Engine.Campaigns;
using ScenarioGrid.Kernel.Components;
using ScenarioGrid.Kernel.Numerics;

namespace ScenarioGrid.Engine.Simulation;

/// <summary>Leads the paths of a group to a rare event: again and again, histories that have come nearer take the place
/// of others, and each path counts by a weight.</summary>
/// <remarks>
/// <code>
/// odds(s) = weight of the paths that have come as far as s, over that of all; at least 10^(-12 sqrt(t / horizon))
/// pull    = 1 / odds, summed over what rises and the judged events
/// copies  = paths (weight / all weights + 3 weight pull / sum of that) / 4        in the mean
/// weight' = weight / copies                                                       of each copy
/// </code>
/// <para>
/// A quarter of the paths stay where chance has them, so no weight is above some 4 and ordinary measures stay sharp;
/// the others spread evenly over the decades of the odds. Copies times their weight is in the mean what was there, and
/// their further random numbers are new, so every weighted sum is without bias, whatever the pull is made of: there are
/// no levels to be set or learned. Dividing by the sum of all weights, which is off by 1 to 2 % in a group, adds a bias
/// of less than a hundredth of the error.
/// </para>
/// <para>Sources: weighted ensembles, Huber and Kim, Biophysical Journal 70 (1996); free of bias for any choice of
/// copies, Zhang, Jasnow and Zuckerman, J. Chem. Phys. 132, 054107 (2010); selection at fixed times, Del Moral and
/// Garnier, Ann. Appl. Probab. 15 (2005); the quarter that is left alone, Hesterberg, Technometrics 37 (1995). That the
/// odds looked for fall with the root of time is own choice: it does as well as any for walks and for counts.</para>
/// </remarks>
internal sealed class Steering
{
    private const int Selections = 128;

    /// <summary>Twelve decades.</summary>
    private const double Depth = 27.631021115928547;

    private readonly Campaign _campaign;
    private readonly PhiloxKey _key;
    private readonly int[] _events;
    private readonly double[] _scores = new double[RareSpec.Group], _pull = new double[RareSpec.Group];
    private readonly int[] _order = new int[RareSpec.Group];
    private readonly List<(int From, int To)> _copies = [];

    public Steering(Campaign campaign)
    {
        _campaign = campaign;
        _key = KeyOf("");
        _events = [.. campaign.Objectives.Select(o => (o.Measure, o.Statistic))
            .Concat(campaign.Thresholds.Select(t => (t.Measure, t.Statistic)))
            .Where(j => j.Statistic == "prob" || campaign.Measures[j.Measure].Parts(j.Measure)
                .Any(m => campaign.Measures[m].Port is { IsHarm: true } or { IsEvent: true }))
            .Select(j => j.Measure).Distinct()];
    }

    /// <summary>Adds up what a measure has come to on each path; the past counts where asked.</summary>
    public delegate void Look(int measure, bool countsPast, Span<double> paths);

    /// <summary>What each path counts for; 1 in the mean.</summary>
    public double[] Weights { get; } = new double[RareSpec.Group];

    /// <summary>The path with which the history of each began.</summary>
    public ulong[] Histories { get; } = new ulong[RareSpec.Group];

    /// <summary>Random numbers that nothing but the copies to an instance use.</summary>
    public PhiloxKey KeyOf(string instance) => PhiloxKey.Of(_campaign.Seed, "rare:" + instance);

    /// <summary>Begins with paths as chance has them.</summary>
    public void Start(int firstPath)
    {
        Array.Fill(Weights, 1);
        for (var path = 0; path < Histories.Length; path++)
        {
            Histories[path] = (ulong)(firstPath + path);
        }
    }

    /// <summary>True after the ticks in which histories are chosen.</summary>
    public bool IsDue(int tick) => tick < _campaign.Ticks - 1
        && (tick + 1L) * Selections / _campaign.Ticks > (long)tick * Selections / _campaign.Ticks;

    /// <summary>Chooses after a tick which histories go on, how often, and in whose place.</summary>
    public (int From, int To)[] Select(in Tick tick, Look look)
    {
        var least = LaneMath.Exp(-Depth * Math.Sqrt((tick.Index + 1.0) / tick.Count));
        Array.Clear(_pull);
        foreach (var happened in _events)
        {
            Pull(happened, true, 1, least, look);
        }

        Pull(_campaign.Rare!.Measure, false, _campaign.Rare.Falls ? -1 : 1, least, look);
        Copy(tick.With(_key).Uniform(0, 0)[0]);
        return [.. _copies];
    }

    private void Pull(int measure, bool countsPast, int sign, double least, Look look)
    {
        Array.Clear(_scores);
        look(measure, countsPast, _scores);
        var all = 0.0;
        for (var path = 0; path < _scores.Length; path++)
        {
            (_scores[path], _order[path]) = (-sign * _scores[path], path);
            all += Weights[path];
        }

        Array.Sort(_scores, _order);
        var ahead = 0.0;
        for (var (first, next) = (0, 0); first < _order.Length; first = next)
        {
            for (; next < _order.Length && _scores[next].Equals(_scores[first]); next++)
            {
            }

            // Who have come equally far stand in the order of their numbers, not in that of the sorting.
            var equals = _order.AsSpan(first..next);
            equals.Sort();
            foreach (var path in equals)
            {
                ahead += Weights[path];
            }

            foreach (var path in equals)
            {
                _pull[path] += 1 / Math.Max(ahead / all, least);
            }
        }
    }

    /// <summary>One uniform settles all copies, path after path in the order of how far they have come: each gets its
    /// mean number of them, rounded up or down.</summary>
    private void Copy(double uniform)
    {
        var (all, pulled) = (0.0, 0.0);
        for (var path = 0; path < Weights.Length; path++)
        {
            all += Weights[path];
            pulled += Weights[path] * _pull[path];
        }

        var (sum, made) = (uniform, 0);
        Span<int> copies = stackalloc int[Weights.Length];
        foreach (var (place, path) in _order.Index())
        {
            var mean = Weights.Length * Weights[path] * (1 / all + 3 * _pull[path] / pulled) / 4;
            sum += mean;
            var until = place == _order.Length - 1 ? Weights.Length : Math.Min((int)sum, Weights.Length);
            (copies[path], made) = (until - made, until);
            Weights[path] /= mean;
        }

        _copies.Clear();
        var free = 0;
        for (var path = 0; path < copies.Length; path++)
        {
            for (; copies[path] > 1; copies[path]--, free++)
            {
                free += copies[free..].IndexOf(0);
                _copies.Add((path, free));
                (Weights[free], Histories[free]) = (Weights[path], Histories[path]);
            }
        }
    }
}
