using System.Diagnostics;
using ScenarioGrid.Client.Contracts;
using ScenarioGrid.Grains.Execution;
using ScenarioGrid.Grains.Liveness;
using ScenarioGrid.ModelChecking;

namespace ScenarioGrid.Grains.ModelChecking;

/// <summary>A part of a check on the compute threads of a silo.</summary>
/// <param name="compute">The threads.</param>
/// <param name="room">Memory that checks may take.</param>
internal sealed class CheckPart(ComputePool compute, CheckRoom room) : IDisposable
{
    /// <summary>Bounds what one slice sends, whatever the model.</summary>
    private const int SuccessorsMost = 1 << 18;

    /// <summary>What a part takes beside its states.</summary>
    private const long OwnBytes = 4 << 20;

    private static readonly TimeSpan SliceTime = TimeSpan.FromMilliseconds(50);

    private StatePart? _part;
    private int _slice = 64, _sliceMost;
    private long _bytes;
    private string _owner = "";

    /// <summary>Takes the first state, if it falls to this part.</summary>
    public Task Start(CheckQuestion question, string owner, int part, int parts)
    {
        _owner = owner;
        _bytes = OwnBytes;
        room.Take(_owner, _bytes);
        return compute.Run(() =>
        {
            var model = question.Read();
            _sliceMost = Math.Max(1, SuccessorsMost / Math.Max(1, model.Actions.Count));
            _part = new StatePart(model, part, parts, long.MaxValue);
        });
    }

    /// <summary>Looks at as many states as take a moment: campaigns wait for the same threads.</summary>
    public Task<T> Slice<T>(Func<StatePart, int, T> act) => Do(part =>
    {
        var (since, states) = (Stopwatch.GetTimestamp(), _slice);
        var result = act(part, states);
        _slice = Stopwatch.GetElapsedTime(since) > SliceTime
            ? Math.Max(1, states / 2) : Math.Min(_sliceMost, 2 * states);
        return result;
    });

    /// <summary>Does something with the part, one thing at a time.</summary>
    /// <exception cref="GridException">LOST_PART: it was not started here. BUSY: it has no more room.</exception>
    public async Task<T> Do<T>(Func<StatePart, T> act)
    {
        var part = _part ?? throw new GridException(SpreadRunner.LostPart, "a part of the check was activated anew");
        T? result = default;
        await compute.Run(() =>
        {
            // Other parts hand over states while this one works.
            lock (part)
            {
                result = act(part);
                var more = OwnBytes + part.Bytes - _bytes;
                _bytes += more;
                room.Take(_owner, more);
            }
        });
        return result!;
    }

    public void Dispose()
    {
        room.Take(_owner, -_bytes);
        _part?.Dispose();
    }
}
