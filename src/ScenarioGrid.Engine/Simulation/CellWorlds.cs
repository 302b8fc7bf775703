using ScenarioGrid.Engine.Campaigns;
using ScenarioGrid.Engine.Statistics;

namespace ScenarioGrid.Engine.Simulation;

/// <summary>The worlds that one cell meets, one after the other: the scenario as written, and, unless a threshold
/// breaks there, what may come.</summary>
/// <remarks>All worlds use the same random numbers. Which of them a cell meets depends on nothing but the
/// cell.</remarks>
public sealed class CellWorlds
{
    /// <summary>Widens the intervals of early looks.</summary>
    private const double CautionOfLooks = 1.5;

    /// <summary>Standard error of an objective, over its value, that needs no more paths.</summary>
    private const double ErrorOfObjectives = 0.01;

    private readonly ScenarioPlan _plan;
    private readonly Statistic[] _statistics;
    private readonly IReadOnlyList<(int Measure, int Statistic)> _judged;
    private readonly long _cell;
    private readonly double[] _design;
    private readonly List<Estimate[]> _others = [];
    private readonly float[][] _meanNoise;
    private readonly List<float[][]> _noises = [];
    private readonly double[][] _values;
    private readonly IPathValues? _kept;
    private readonly IReadOnlyList<WorldPaths> _known;
    private readonly List<WorldPaths> _paths = [];
    private float[][] _noise = [];
    private CellResult? _expected;
    private int _pathsDone;

    /// <summary>A cell before its first world.</summary>
    /// <param name="plan">The campaign.</param>
    /// <param name="cell">Number of the cell.</param>
    /// <param name="values">Where whoever runs a world leaves its measures: for each one value per path, as many as the
    /// campaign has at most.</param>
    /// <param name="kept">What its paths came to in an earlier run; takes what they come to now.</param>
    public CellWorlds(ScenarioPlan plan, long cell, double[][] values, IPathValues? kept = null)
    {
        (_plan, _cell, _design) = (plan, cell, plan.Cells.Settings(cell));
        (_values, _kept, _known) = (values, kept, kept?.Read(cell) ?? []);
        _statistics = CellStatistics.Named(plan.Campaign.Statistics);
        _judged = plan.Campaign.Judged();
        _meanNoise = [.. Enumerable.Range(0, Worlds.IsAsked ? plan.Campaign.Objectives.Count : 0)
            .Select(_ => new float[SharedNoise.Groups])];
        Enter(_design, plan.Campaign.PathsFirst);
    }

    /// <summary>Settings of the world to be run: those of the cell, then those of the uncertainties.</summary>
    public double[] Settings { get; private set; } = [];

    /// <summary>Paths of the world to be run.</summary>
    public int Paths { get; private set; }

    /// <summary>The first block to be run of it: those before are there, where a world only gets more paths. A block
    /// that was cut short is run again, whole.</summary>
    public int FirstBlock => _pathsDone >= Paths ? Blocks : _pathsDone / _plan.BlockPaths;

    /// <summary>Blocks of the world to be run.</summary>
    public int Blocks => (Paths + _plan.BlockPaths - 1) / _plan.BlockPaths;

    private Worlds Worlds => _plan.Campaign.Worlds;

    private bool IsToday => _cell == _plan.Campaign.Current && Worlds.IsAsked;

    /// <summary>Takes the measures of the world just run.</summary>
    /// <returns>True when another world is to be run, or more of this one.</returns>
    public bool Take()
    {
        var (judged, noise) = Judge();
        if (NeedsMore(judged))
        {
            (_pathsDone, Paths) = (Math.Max(_pathsDone, Paths), (int)Math.Min(2L * Paths, _plan.Campaign.Paths));
            return true;
        }

        Keep();
        Count(noise);
        if (_expected is null)
        {
            _noise = noise;
            _expected = CellStatistics.Of(
                _cell, _plan.Campaign.Measures.Select((_, m) => _plan.SampleOf(m, _values, Paths)), _statistics);

            // Others that fail here meet no other world; but today's settings are what all are compared with.
            return (!Verdicts(judged).Any(v => v.Verdict == Verdict.Fail) || IsToday) && Next();
        }

        _others.Add(judged);
        return Next();
    }

    /// <summary>Adds the noise of a world to that of the mean over all.</summary>
    private void Count(float[][] noise)
    {
        for (var j = 0; j < _meanNoise.Length; j++)
        {
            _meanNoise[j] = [.. _meanNoise[j].Zip(noise[j], (sum, n) => sum + n)];
        }

        _noises.Add(noise);
    }

    /// <summary>Leaves out a world that the cell cannot be in: there a rule between parameters breaks.</summary>
    /// <returns>False where the world cannot be left out; else <paramref name="isMore"/> says if another one is to be
    /// run.</returns>
    public bool Skip(out bool isMore)
    {
        isMore = false;
        if (_expected is null || Worlds.IsAsked)
        {
            return false;
        }

        _others.Add([]);
        isMore = Next();
        return true;
    }

    /// <summary>What the cell came to, once no world is left.</summary>
    public CellResult End()
    {
        if (_paths.Count > 0)
        {
            _kept!.Write(_cell, _paths);
        }

        return _expected! with
        {
            Worlds = [.. _others],
            Noise = [.. _noise, .. _meanNoise.Select(sum => Array.ConvertAll(sum, n => n / (1 + _others.Count)))],
        };
    }

    /// <summary>Keeps all of the expected world, and of others what is judged.</summary>
    private void Keep()
    {
        if (_kept is { HasRoom: true })
        {
            _paths.Add(new WorldPaths(Settings, [.. _values.Select((v, m) =>
                _expected is null || _judged.Any(j => j.Measure == m) ? v[..Paths] : null)]));
        }
    }

    /// <summary>What is judged and its noise, one measure after the other: so no more than one sorted copy is kept.
    /// </summary>
    private (Estimate[] Estimates, float[][] Noise) Judge()
    {
        var (estimates, noise) = (new Estimate[_judged.Count], new float[_judged.Count][]);
        foreach (var ofMeasure in _judged.Index().GroupBy(j => j.Item.Measure))
        {
            var paths = _values[ofMeasure.Key].AsSpan(0, Paths);
            var sample = _plan.SampleOf(ofMeasure.Key, _values, Paths);
            foreach (var (j, (_, number)) in ofMeasure)
            {
                estimates[j] = _statistics[number].Of(sample);
                noise[j] = SharedNoise.Of(_statistics[number], sample, paths, estimates[j].StandardError);
            }
        }

        return (estimates, noise);
    }

    /// <summary>Whether the paths so far do not decide on the cell: what surely fails needs no more, what passes needs
    /// them until its objectives are known well enough to choose.</summary>
    /// <remarks>Who looks often is wrong more often, so each look but the last asks for half as much again of the
    /// interval, and takes nothing that has not happened yet for impossible. In worlds that only help to choose every
    /// cell has the same number of paths.</remarks>
    private bool NeedsMore(Estimate[] judged)
    {
        if (Paths == _plan.Campaign.Paths || (_expected is not null && !Worlds.IsAsked))
        {
            return false;
        }

        bool IsUnseen(int j) => judged[j] is { StandardError: 0, Value: var value }
            && !_statistics[_judged[j].Statistic].BoundsTheUnseen
            && _plan.Campaign.BoundsOf(_judged[j].Measure) is var (lowest, highest)
            && (value == 0 || value <= lowest || value >= highest);
        var verdicts = Verdicts([.. judged.Select((e, j) => !e.HasData || IsUnseen(j)
            ? Estimate.Unbounded(e.Value, e.Paths)
            : e with
            {
                Low = e.Value - CautionOfLooks * (e.Value - e.Low),
                High = e.Value + CautionOfLooks * (e.High - e.Value),
            })]);
        return !verdicts.Any(v => v.Verdict == Verdict.Fail)
            && (verdicts.Any(v => v.Verdict == Verdict.Undecided)
                || Enumerable.Range(0, _plan.Campaign.Objectives.Count).Any(o =>
                    IsUnseen(o) || judged[o].StandardError > ErrorOfObjectives * Math.Abs(judged[o].Value)));
    }

    private bool Next()
    {
        if (_others.Count == Worlds.All.Count)
        {
            return false;
        }

        var settings = Worlds.All[_others.Count].Settings ?? Worst();
        var same = Worlds.All.ToList().FindIndex(w => w.Settings is { } met && met.SequenceEqual(settings));
        if (Worlds.All[_others.Count].Settings is null && same >= 0)
        {
            // What is worst together is one of the worlds it has met: it counts again, or the cell would hold in fewer
            // than those which met another.
            _others.Add(_others[same]);
            Count(_noises[same + 1]);
            return Next();
        }

        Enter([.. _design, .. settings], Worlds.PathsOf(_plan.Campaign.PathsFirst));
        return true;
    }

    /// <summary>Goes on to a world, and puts in what is known of it.</summary>
    private void Enter(double[] settings, int paths)
    {
        (Settings, Paths, _pathsDone) = (settings, paths, 0);
        if (_known.FirstOrDefault(w => w.Settings.AsSpan().SequenceEqual(settings)) is { } world)
        {
            _pathsDone = Math.Min(world.Count, _plan.Campaign.Paths);
            foreach (var (known, values) in world.Values.Zip(_values))
            {
                known?.AsSpan(0, _pathsDone).CopyTo(values);
            }
        }
    }

    /// <summary>Each uncertainty as it was worst alone for this cell; among equally bad levels the last.</summary>
    private double[] Worst()
    {
        double[] worst = [.. Worlds.Expected];
        var margins = new double[worst.Length];
        Array.Fill(margins, Margin([.. _judged.Select(
            j => _expected!.At(j.Measure, j.Statistic, _statistics.Length))]));
        for (var w = 0; w < _others.Count; w++)
        {
            var (uncertainty, margin) = (Worlds.All[w].Uncertainty, Margin(_others[w]));
            if (uncertainty >= 0 && margin <= margins[uncertainty])
            {
                (margins[uncertainty], worst[uncertainty]) = (margin, Worlds.All[w].Settings![uncertainty]);
            }
        }

        // Where another is in its place, the settings of an instance say nothing: the worse of the two comes.
        foreach (var (s, standIn) in Worlds.Axes.Index().Where(a => a.Item.Target == AxisTarget.StandIn))
        {
            foreach (var (own, _) in Worlds.Axes.Index()
                .Where(a => a.Item.Target == AxisTarget.Instance && a.Item.Owner == standIn.Owner))
            {
                var idle = margins[own] < margins[s] ? s : own;
                worst[idle] = Worlds.Expected[idle];
            }
        }

        return worst;
    }

    private double Margin(Estimate[] judged) => Verdicts(judged).Select(v => v.Margin).DefaultIfEmpty().Min();

    private ThresholdVerdict[] Verdicts(Estimate[] judged) => WorldVerdict.Of(_plan.Campaign, judged);
}
