using ScenarioGrid.Engine.Statistics;

namespace ScenarioGrid.Analysis.Search;

/// <summary>Runs one setting in worlds.</summary>
/// <param name="worlds">For each world how hard each hardship comes.</param>
/// <param name="why">What is looked at, for people.</param>
public delegate Task<IReadOnlyList<TriedWorld>> WorldRun(IReadOnlyList<double[]> worlds, string why);

/// <summary>What a setting came to in a world.</summary>
/// <param name="Shares">How hard each hardship came: 1 is as hard as the campaign names it.</param>
/// <param name="Result">All measures; an error where the world cannot be run.</param>
/// <param name="Thresholds">Each threshold.</param>
public sealed record TriedWorld(double[] Shares, CellResult Result, IReadOnlyList<ThresholdVerdict> Thresholds)
{
    /// <summary>How far out the world is: hardships come independently of each other.</summary>
    public double Distance => Math.Sqrt(Shares.Sum(s => s * s));

    /// <summary>True where an estimate is beyond its limit.</summary>
    public bool Breaks => Thresholds.Any(t => t.Margin < 0);
}

/// <summary>The nearest world on a line that breaks a setting.</summary>
/// <param name="World">The world.</param>
/// <param name="Holds">The last distance before it at which every threshold surely holds.</param>
/// <param name="Fails">The first distance from it on at which one surely does not; infinite where none was
/// seen.</param>
public sealed record BreakingPoint(TriedWorld World, double Holds, double Fails);

/// <summary>Finds the smallest shock that breaks a setting.</summary>
/// <remarks>
/// <code>
/// alone      each hardship grows until an estimate is beyond its limit:  r_d times as hard as the campaign names it
/// together   the nearest world that breaks, distance = sqrt(sum_d share_d^2):  were the limit a plane, its shares
///            would be as 1 / r_d, so the search begins there and turns the line while that brings it nearer
/// </code>
/// <para>All worlds share their random numbers, so that the point does not jump. A line is looked at from its
/// beginning, and the first world that breaks counts: beyond it there may be some that hold again.</para>
/// </remarks>
/// <param name="most">For each hardship how hard it can come.</param>
/// <param name="run">Runs worlds.</param>
public sealed class BreakSearch(IReadOnlyList<double> most, WorldRun run)
{
    /// <summary>How far a turn of the line goes, first and last.</summary>
    private const double TurnFirst = 0.5, TurnLast = 0.1;

    /// <summary>Worlds between two that are known, and how often a line is divided.</summary>
    private const int Inside = 4, Rounds = 3;

    private static readonly double[] First = [0.25, 0.5, 0.75, 1, 1.5, 2, 3, 4, 6, 8, 12, 16];

    /// <summary>How many times as hard as named anything is tried.</summary>
    public static double Farthest => First[^1];

    /// <summary>The setting in the scenario as written.</summary>
    public async Task<TriedWorld> Expected() => (await run([new double[most.Count]], "the scenario as written"))[0];

    /// <summary>Where each hardship alone breaks the setting; null where it does not.</summary>
    public Task<BreakingPoint?[]> Alone() => Along(
        [.. most.Select((_, d) => most.Select((_, i) => i == d ? 1.0 : 0).ToArray())], "each alone");

    /// <summary>The nearest world in which hardships together break the setting; null where none does.</summary>
    /// <param name="alone">What <see cref="Alone"/> found.</param>
    public async Task<BreakingPoint?> Together(IReadOnlyList<BreakingPoint?> alone)
    {
        double[] line = [.. alone.Select(p => p is null ? 0 : 1 / p.World.Distance)];
        line = line.Any(s => s > 0) ? line : [.. most.Select(_ => 1.0)];
        var best = (await Along([Normal(line)], "all together"))[0];
        for (var turn = TurnFirst; best is not null && turn >= TurnLast; turn /= 2)
        {
            var own = Normal(best.World.Shares);
            double[][] turned = [.. own.Index().SelectMany(s => new[] { turn, -turn }.Select(by =>
                Normal([.. own.Select((o, i) => i == s.Index ? Math.Max(0, o + by) : o)])))
                .Where(l => l.All(double.IsFinite))];
            var nearer = (await Along(turned, "other mixtures")).OfType<BreakingPoint>()
                .Where(p => p.World.Distance < best.World.Distance).MinBy(p => p.World.Distance);
            best = nearer ?? best;
        }

        return best;
    }

    private static double[] Normal(double[] line)
    {
        var length = Math.Sqrt(line.Sum(s => s * s));
        return [.. line.Select(s => s / length)];
    }

    private async Task<BreakingPoint?[]> Along(double[][] lines, string why)
    {
        var tried = lines.Select(_ => new SortedDictionary<double, TriedWorld>()).ToArray();
        for (var round = 0; round < Rounds; round++)
        {
            (int Line, double At)[] asked = [.. lines.Index().SelectMany(l => Points(l.Item, tried[l.Index], round)
                .Select(at => (l.Index, at)))];
            if (asked.Length == 0)
            {
                break;
            }

            var worlds = await run([.. asked.Select(a => lines[a.Line].Select(s => s * a.At).ToArray())], why);
            foreach (var ((line, at), world) in asked.Zip(worlds).Where(w => w.Second.Result.Error is null))
            {
                tried[line][at] = world;
            }
        }

        return [.. tried.Select(Found)];
    }

    /// <summary>Distances to try next: all over the line, then between the last that holds and the first that does
    /// not.</summary>
    private IEnumerable<double> Points(double[] line, SortedDictionary<double, TriedWorld> tried, int round)
    {
        if (round == 0)
        {
            var end = line.Zip(most).Where(l => l.First > 0).Min(l => l.Second / l.First);
            return First.Where(at => at < end).Append(Math.Min(end, First[^1])).Distinct();
        }

        var broken = FirstBroken(tried)?.Key ?? 0;
        var held = tried.Keys.Where(at => at < broken).DefaultIfEmpty(0).Last();
        return broken == 0 ? [] : Enumerable.Range(1, Inside).Select(i => held + (broken - held) * i / (Inside + 1));
    }

    /// <summary>The first world that surely breaks, or from which on all do: an estimate alone may be luck.</summary>
    private static KeyValuePair<double, TriedWorld>? FirstBroken(SortedDictionary<double, TriedWorld> tried)
    {
        foreach (var (at, world) in tried.Where(t => t.Value.Breaks))
        {
            if (world.Thresholds.Any(t => t.Verdict == Verdict.Fail) || tried.All(t => t.Key < at || t.Value.Breaks))
            {
                return new(at, world);
            }
        }

        return null;
    }

    private static BreakingPoint? Found(SortedDictionary<double, TriedWorld> tried)
    {
        if (FirstBroken(tried) is not var (at, broken))
        {
            return null;
        }

        return new BreakingPoint(
            broken,
            tried.TakeWhile(t => t.Value.Thresholds.All(v => v.Verdict == Verdict.Pass)).Select(t => t.Key)
                .Where(d => d < at).DefaultIfEmpty(0).Last(),
            tried.Where(t => t.Key >= at && t.Value.Thresholds.Any(v => v.Verdict == Verdict.Fail))
                .Select(t => t.Key).DefaultIfEmpty(double.PositiveInfinity).First());
    }
}
