using System.Collections.Concurrent;
using ScenarioGrid.Kernel.Components;

namespace ScenarioGrid.Tests.Properties;

/// <summary>The scenarios of one kind, each drawn and run once for all laws that look at it.</summary>
internal sealed class Trials
{
    /// <summary>Kinds kept: the one under test, and one broken on purpose beside it.</summary>
    private const int KindsMost = 2;

    private static readonly List<Trials> Kept = [];

    private readonly ComponentKind _kind;
    private readonly ConcurrentDictionary<int, Trial> _trials = new();

    private Trials(ComponentKind kind) => _kind = kind;

    /// <summary>The scenario of the usual size with this number, its length drawn too.</summary>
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

/// <summary>A scenario and what a plain run of it in one block gives.</summary>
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
