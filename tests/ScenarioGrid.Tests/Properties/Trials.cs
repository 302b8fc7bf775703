using System.Collections.Concurrent;
using ScenarioGrid.Kernel.Components;

namespace ScenarioGrid.Tests.Properties;

/// <summary>A cache of one kind's scenarios, so that each is generated and run once for all properties.</summary>
internal sealed class Trials
{
    /// <summary>Number of cached kinds: the one under test and a deliberately broken one tested in parallel.</summary>
    private const int KindsMost = 2;

    private static readonly List<Trials> Kept = [];

    private readonly ComponentKind _kind;
    private readonly ConcurrentDictionary<int, Trial> _trials = new();

    private Trials(ComponentKind kind) => _kind = kind;

    /// <summary>Returns the standard-size scenario with the given number.</summary>
    public static Trial Of(ComponentKind kind, int seed) => Of(kind)._trials.GetOrAdd(seed, s =>
        new Trial(() => LawCase.DrawUsual(kind, s)));

    private static Trials Of(ComponentKind kind)
    {
        lock (Kept)
        {
            var trials = Kept.Find(t => t._kind == kind) ?? new Trials(kind);
            Kept.Remove(trials);
            Kept.Add(trials);
            Kept.RemoveRange(0, Math.Max(0, Kept.Count - KindsMost));
            return trials;
        }
    }
}

/// <summary>A scenario and the recording of its reference run in a single block.</summary>
internal sealed class Trial
{
    private readonly Lazy<LawCase> _case;
    private readonly Lazy<Recording> _recording;

    public Trial(Func<LawCase> draw)
    {
        _case = new Lazy<LawCase>(draw);
        _recording = new Lazy<Recording>(() => new LawRun(Case, Case.Paths).Record());
    }

    public LawCase Case => _case.Value;

    public Recording Recording => _recording.Value;
}
