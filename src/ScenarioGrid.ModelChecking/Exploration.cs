namespace ScenarioGrid.ModelChecking;

/// <summary>How far an exploration is.</summary>
/// <param name="Distinct">States found.</param>
/// <param name="Generated">Steps taken, and the first state.</param>
/// <param name="Depth">Levels.</param>
/// <param name="Frontier">States of the last level.</param>
public readonly record struct ExplorationProgress(long Distinct, long Generated, int Depth, long Frontier);

/// <summary>What parts say when a level ends.</summary>
/// <param name="Frontier">States that are looked at next.</param>
/// <param name="Distinct">States found.</param>
/// <param name="Generated">Successors found, and the first state.</param>
/// <param name="Bytes">Memory.</param>
/// <param name="Firsts">As <see cref="StatePart.Firsts"/>.</param>
public sealed record LevelEnd(long Frontier, long Distinct, long Generated, long Bytes, Found?[] Firsts)
{
    /// <summary>What all parts say together.</summary>
    public static LevelEnd Of(IEnumerable<LevelEnd> parts) => parts.Aggregate((a, b) => new LevelEnd(
        a.Frontier + b.Frontier, a.Distinct + b.Distinct, a.Generated + b.Generated, a.Bytes + b.Bytes,
        [.. a.Firsts.Zip(b.Firsts, Found.First)]));
}

/// <summary>All parts of the states, wherever they are.</summary>
public interface IStateParts
{
    /// <summary>Ends a level in every part.</summary>
    Task<LevelEnd> NextLevel();

    /// <summary>Finds the successors of some states of each part, and hands them to those that they fall to.</summary>
    /// <returns>True while there are more of this level.</returns>
    Task<bool> Expand();

    /// <summary>The least state of a level from which an action leads to this one, and that action.</summary>
    Task<Found> Before(int level, ulong low, ulong high);
}

/// <summary>Visits every reachable state, level by level.</summary>
public static class Exploration
{
    /// <summary>Explores a model on this machine.</summary>
    /// <param name="model">The model.</param>
    /// <param name="threads">Parts that work side by side.</param>
    /// <param name="statesMost">States after which it gives up.</param>
    /// <param name="memory">Bytes for the states themselves; the set of those seen comes on top.</param>
    /// <param name="progress">Hears of every level.</param>
    /// <param name="stop">Stops.</param>
    public static CheckOutcome Run(
        CheckModel model, int threads, long statesMost, long memory, Action<ExplorationProgress> progress,
        CancellationToken stop)
    {
        using var parts = new ThreadParts(model, threads, memory);
        var outcome = Run(model, parts, statesMost, progress, stop).GetAwaiter().GetResult();
        return LivenessChecker.Decide(model, outcome, stop: stop);
    }

    /// <summary>Explores a model in parts. What must follow is left open: <see cref="LivenessChecker.Decide"/>.</summary>
    /// <param name="model">The model.</param>
    /// <param name="parts">Its parts, which are new.</param>
    /// <param name="statesMost">States after which it gives up.</param>
    /// <param name="progress">Hears of every level.</param>
    /// <param name="stop">Stops.</param>
    public static async Task<CheckOutcome> Run(
        CheckModel model, IStateParts parts, long statesMost, Action<ExplorationProgress> progress,
        CancellationToken stop)
    {
        ArgumentNullException.ThrowIfNull(model);
        ArgumentNullException.ThrowIfNull(parts);
        ArgumentNullException.ThrowIfNull(progress);
        var (depth, isWhole) = (0, true);
        LevelEnd now;
        for (; (now = await parts.NextLevel()).Frontier > 0; depth++)
        {
            progress(new ExplorationProgress(now.Distinct, now.Generated, depth + 1, now.Frontier));
            if (now.Distinct > statesMost || now.Firsts[model.Events.Error] is not null)
            {
                (isWhole, depth) = (false, depth + 1);
                break;
            }

            while (await parts.Expand())
            {
                stop.ThrowIfCancellationRequested();
            }
        }

        // An error in the last level leaves no frontier, but the successors of its state are unknown.
        var isExhaustive = isWhole && now.Firsts[model.Events.Error] is null;
        var rules = await new OutcomeBuilder(model, parts, now.Firsts, isExhaustive).BuildAsync();
        var counts = new ExplorationProgress(now.Distinct, now.Generated, depth, 0);
        return new CheckOutcome(isExhaustive, counts, now.Bytes, rules);
    }
}

/// <summary>Parts that are threads of this process. Every call is done when it returns.</summary>
internal sealed class ThreadParts(CheckModel model, int threads, long memory) : IStateParts, IDisposable
{
    private const int ChunkStates = 1 << 17;

    private readonly StatePart[] _parts =
        [.. Enumerable.Range(0, threads).Select(p => new StatePart(model, p, threads, memory / threads))];

    public Task<LevelEnd> NextLevel() => Task.FromResult(LevelEnd.Of(_parts.Select(p => p.NextLevel())));

    public Task<bool> Expand()
    {
        if (_parts is [var one])
        {
            return Task.FromResult(one.Expand(ChunkStates));
        }

        var more = new bool[_parts.Length];
        Parallel.For(0, _parts.Length, p => more[p] = _parts[p].Expand(ChunkStates));
        Parallel.For(0, _parts.Length, p => Array.ForEach(_parts, from => _parts[p].Take(from.OutboxOf(p))));
        return Task.FromResult(more.Contains(true));
    }

    public Task<Found> Before(int level, ulong low, ulong high) => Task.FromResult(_parts.Select(
        p => p.Before(level, low, high, 0, long.MaxValue)).Aggregate(Found.First)!.Value);

    public void Dispose() => Array.ForEach(_parts, p => p.Dispose());
}
