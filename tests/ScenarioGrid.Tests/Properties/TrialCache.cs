using System.Collections.Concurrent;
using ScenarioGrid.Kernel.Components;

namespace ScenarioGrid.Tests.Properties;

/// <summary>A cache of one kind's scenarios, so that each is generated and run once for all properties.</summary>
internal sealed class TrialCache
{
    /// <summary>Number of cached kinds: the one under test and a deliberately broken one tested in parallel.</summary>
    private const int MaxKinds = 2;

    private static readonly List<TrialCache> Cached = [];

    private readonly ComponentKind _kind;
    private readonly ConcurrentDictionary<int, Trial> _trials = new();

    private TrialCache(ComponentKind kind) => _kind = kind;

    /// <summary>Returns the standard-size scenario with the given number.</summary>
    public static Trial Get(ComponentKind kind, int seed) => Get(kind)._trials.GetOrAdd(seed, s =>
        new Trial(() => PropertyCase.DrawStandard(kind, s)));

    private static TrialCache Get(ComponentKind kind)
    {
        lock (Cached)
        {
            var trials = Cached.Find(t => t._kind == kind) ?? new TrialCache(kind);
            Cached.Remove(trials);
            Cached.Add(trials);
            Cached.RemoveRange(0, Math.Max(0, Cached.Count - MaxKinds));
            return trials;
        }
    }
}

/// <summary>A scenario and the recording of its reference run in a single block.</summary>
internal sealed class Trial
{
    private readonly Lazy<PropertyCase> _case;
    private readonly Lazy<Recording> _recording;

    public Trial(Func<PropertyCase> draw)
    {
        _case = new Lazy<PropertyCase>(draw);
        _recording = new Lazy<Recording>(() => new PropertyRun(Case, Case.Paths).Record());
    }

    public PropertyCase Case => _case.Value;

    public Recording Recording => _recording.Value;
}
