using System.Runtime.CompilerServices;
using System.Runtime.InteropServices;

namespace ScenarioGrid.ModelChecking;

/// <summary>
/// A state that the search found, such as the first violation of an invariant or a predecessor in a trace.
/// </summary>
/// <param name="Level">The breadth-first level of the state. The initial state has level 0.</param>
/// <param name="Low">First word of the state.</param>
/// <param name="High">Second word.</param>
/// <param name="Action">The action that leads from it to the next state of a trace, or -1.</param>
internal readonly record struct FoundState(int Level, ulong Low, ulong High, int Action = -1)
{
    /// <summary>
    /// Returns the state with the lower level, or the smaller state in a tie. The result does not depend on the order
    /// of discovery.
    /// </summary>
    public static FoundState? Earliest(FoundState? one, FoundState? other)
    {
        if (one is not { } a || other is not { } b)
        {
            return one ?? other;
        }

        return (a.Level, a.High, a.Low, a.Action).CompareTo((b.Level, b.High, b.Low, b.Action)) <= 0 ? a : b;
    }
}

/// <summary>
/// One hash partition of a model's state space. It expands the states that it owns and forwards successors that belong
/// to other partitions.
/// </summary>
/// <remarks>
/// All partitions finish a level before the next one begins. The counts, the depth and the first violation therefore do
/// not depend on the number of partitions.
/// </remarks>
internal sealed class StatePartition : IDisposable
{
    private const int BatchSize = 256;
    private const int SentCacheBits = 15;

    private readonly CheckModel _model;
    private readonly int _part;
    private readonly int _parts;
    private readonly StateSet _seen;
    private readonly StateLog _log;
    private readonly List<long> _levelStarts = [0];
    private readonly Successors _successors = new();
    private readonly List<ulong>[] _outboxes;

    // A cache of the states sent recently, because most successors are found many times. Entry 0 starts with a key that
    // belongs to another entry, so that no entry matches a state before that state was sent.
    private readonly (ulong Key, ulong High)[] _sent = new (ulong, ulong)[1 << SentCacheBits];
    private readonly SearchEvents _events;
    private readonly StateRule[] _rules;
    private readonly int[] _enabledEvents;

    // The level of each entry of Firsts, for a quick test in the inner loops.
    private readonly int[] _firstLevels;
    private readonly ulong[] _keys = new ulong[BatchSize];
    private readonly ulong[] _lows = new ulong[BatchSize];
    private readonly ulong[] _highs = new ulong[BatchSize];
    private int _pending;
    private long _cursor;

    /// <param name="model">The model.</param>
    /// <param name="part">The index of this partition.</param>
    /// <param name="parts">The number of partitions.</param>
    /// <param name="memory">The memory limit in bytes for the state log. Older states are spilled to a file.</param>
    public StatePartition(CheckModel model, int part, int parts, long memory)
    {
        _model = model;
        _part = part;
        _parts = parts;
        _sent[0] = (ulong.MaxValue, 0);
        _seen = new StateSet(model.Layout.IsWide);
        _events = model.Events;
        _rules = [.. model.Rules];
        _enabledEvents = [.. model.DeclarationOfAction.Select(_events.Enabled)];
        _firstLevels = [.. Enumerable.Repeat(int.MaxValue, _events.Count)];
        _outboxes = [.. Enumerable.Range(0, parts).Select(_ => new List<ulong>())];
        var bytesPerChunk = (model.Layout.IsWide ? 16L : 8) * StateLog.ChunkStates;
        _log = new StateLog(model.Layout.IsWide, (int)Math.Clamp(memory / bytesPerChunk, 2, int.MaxValue));
        Firsts = new FoundState?[_events.Count];
        var start = model.Layout.InitialState;
        var (low, high) = model.Canonicalise((ulong)start, (ulong)(start >> 64));
        if (GetOwner(StateSet.ComputeKey(low, high)) == part)
        {
            Generated = 1;
            Insert(StateSet.ComputeKey(low, high), low, high);
        }
    }

    /// <summary>Number of distinct states in this partition.</summary>
    public long Distinct => _seen.Count;

    /// <summary>Number of states generated, including duplicates and the initial state.</summary>
    public long Generated { get; private set; }

    /// <summary>Bytes of memory.</summary>
    public long Bytes => _seen.Bytes + _log.Bytes;

    /// <summary>The first state for each event: a rule is decided, a premise is true, an action is enabled, no action
    /// is enabled, or an evaluation is undefined.</summary>
    public FoundState?[] Firsts { get; }

    /// <summary>Ends the current level. The newly found states become the next frontier.</summary>
    public LevelSummary NextLevel()
    {
        _cursor = _levelStarts[^1];
        _levelStarts.Add(_log.Count);
        return new LevelSummary(_log.Count - _cursor, Distinct, Generated, Bytes, Firsts);
    }

    /// <summary>Expands up to the given number of frontier states.</summary>
    /// <returns>True if the current level has more states to expand.</returns>
    public bool Expand(int states)
    {
        foreach (var outbox in _outboxes)
        {
            outbox.Clear();
        }

        for (var end = Math.Min(_levelStarts[^1], _cursor + states); _cursor < end; _cursor++)
        {
            var (low, high) = _log[_cursor];
            var level = _levelStarts.Count - 2;
            var error = _model.FindSuccessors(low, high, _successors);
            Generated += _successors.Count;
            if (_successors.Count == 0)
            {
                Record(error is null ? _events.Deadlock : _events.Error, level, low, high);
            }

            for (var i = 0; i < _successors.Count; i++)
            {
                var (nextLow, nextHigh, action) = _successors[i];
                Record(_enabledEvents[action], level, low, high);
                (nextLow, nextHigh) = _model.Canonicalise(nextLow, nextHigh);
                Send(StateSet.ComputeKey(nextLow, nextHigh), nextLow, nextHigh);
            }
        }

        Flush();
        return _cursor < _levelStarts[^1];
    }

    /// <summary>Returns the successors that belong to another partition, as two words per state.</summary>
    public ReadOnlySpan<ulong> GetOutbox(int part) => CollectionsMarshal.AsSpan(_outboxes[part]);

    /// <summary>Receives states from another partition.</summary>
    public void Receive(ReadOnlySpan<ulong> states)
    {
        for (var i = 0; i < states.Length; i += 2)
        {
            Enqueue(StateSet.ComputeKey(states[i], states[i + 1]), states[i], states[i + 1]);
        }

        Flush();
    }

    /// <summary>
    /// Finds the smallest predecessor of a state in the given level, with the action that connects them. Returns null
    /// if this partition has none.
    /// </summary>
    /// <param name="level">The level.</param>
    /// <param name="low">First word of the state.</param>
    /// <param name="high">Second word.</param>
    public FoundState? FindPredecessor(int level, ulong low, ulong high)
    {
        FoundState? smallest = null;
        for (var index = _levelStarts[level]; index < _levelStarts[level + 1]; index++)
        {
            var (candidateLow, candidateHigh) = _log[index];
            _model.FindSuccessors(candidateLow, candidateHigh, _successors);
            for (var i = 0; i < _successors.Count; i++)
            {
                var (nextLow, nextHigh, action) = _successors[i];
                if (_model.Canonicalise(nextLow, nextHigh) == (low, high))
                {
                    var predecessor = new FoundState(level, candidateLow, candidateHigh, action);
                    smallest = FoundState.Earliest(smallest, predecessor);
                }
            }
        }

        return smallest;
    }

    public void Dispose() => _log.Dispose();

    private int GetOwner(ulong key) => _parts == 1 ? 0 : (int)((uint)key % (uint)_parts);

    private void Send(ulong key, ulong low, ulong high)
    {
        var owner = GetOwner(key);
        if (owner == _part)
        {
            Enqueue(key, low, high);
        }
        else if (_sent[key >> (64 - SentCacheBits)] != (key, high))
        {
            _sent[key >> (64 - SentCacheBits)] = (key, high);
            _outboxes[owner].Add(low);
            _outboxes[owner].Add(high);
        }
    }

    /// <summary>
    /// Buffers a state and prefetches its hash table entry, so that batched insertion avoids cache misses.
    /// </summary>
    private void Enqueue(ulong key, ulong low, ulong high)
    {
        _seen.Prefetch(key);
        _keys[_pending] = key;
        _lows[_pending] = low;
        _highs[_pending] = high;
        if (++_pending == BatchSize)
        {
            Flush();
        }
    }

    private void Flush()
    {
        for (var i = 0; i < _pending; i++)
        {
            Insert(_keys[i], _lows[i], _highs[i]);
        }

        _pending = 0;
    }

    private void Insert(ulong key, ulong low, ulong high)
    {
        if (!_seen.Add(key, high))
        {
            return;
        }

        _log.Add(low, high);
        var level = _levelStarts.Count - 1;
        for (var rule = 0; rule < _rules.Length; rule++)
        {
            try
            {
                Evaluate(rule, level, low, high);
            }
            catch (EvaluationException)
            {
                Record(_events.Error, level, low, high);
            }
        }
    }

    private void Evaluate(int index, int level, ulong low, ulong high)
    {
        var rule = _rules[index];
        if (rule.IsTrue(low, high) == rule.IsGoal)
        {
            Record(index, level, low, high);
            return;
        }

        for (var premise = 0; premise < rule.Premises.Count; premise++)
        {
            var premiseEvent = _events.Premise(index, premise);
            if (level <= _firstLevels[premiseEvent] && rule.Premises[premise].IsTrue(low, high))
            {
                Record(premiseEvent, level, low, high);
            }
        }
    }

    [MethodImpl(MethodImplOptions.AggressiveInlining)]
    private void Record(int searchEvent, int level, ulong low, ulong high)
    {
        if (level <= _firstLevels[searchEvent])
        {
            _firstLevels[searchEvent] = level;
            Firsts[searchEvent] = FoundState.Earliest(Firsts[searchEvent], new FoundState(level, low, high));
        }
    }
}
