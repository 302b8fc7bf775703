using System.Runtime.InteropServices;
using Orleans.Concurrency;
using ScenarioGrid.Client.Contracts;
using ScenarioGrid.Grains.Contracts;
using ScenarioGrid.Grains.Execution;
using ScenarioGrid.Grains.Liveness;
using ScenarioGrid.ModelChecking;

namespace ScenarioGrid.Grains.ModelChecking;

/// <inheritdoc cref="ICheckPartGrain"/>
[Reentrant]
[CollectionAgeLimit(Minutes = 5)]
public sealed class CheckPartGrain(ComputePool compute, CheckRoom room) : Grain, ICheckPartGrain, IDisposable
{
    private readonly CheckPart _part = new(compute, room);
    private ICheckPartGrain[] _all = [];

    public Task Start(CheckQuestion question, string owner, string check, int part, int parts)
    {
        _all = [.. SiloParts.Of(GrainFactory, check, parts)];
        return _part.Start(question, owner, part, parts);
    }

    public Task<LevelEnd> NextLevel() => _part.Do(part => part.NextLevel());

    public async Task<bool> Expand()
    {
        var (isMore, sent) = await _part.Slice((part, states) =>
            (part.Expand(states), _all.Select((_, p) =>
                MemoryMarshal.AsBytes(part.OutboxOf(p)).ToArray()).ToList()));
        await Task.WhenAll(_all.Zip(sent).Where(s => s.Second.Length > 0).Select(s => s.First.Take(s.Second)));
        return isMore;
    }

    public Task Take(byte[] states) => _part.Do(part =>
    {
        part.Take(MemoryMarshal.Cast<byte, ulong>(states));
        return true;
    });

    public async Task<Found?> Before(int level, ulong low, ulong high)
    {
        var (least, from) = ((Found?)null, 0L);
        while (await _part.Slice((part, states) =>
        {
            least = Found.First(least, part.Before(level, low, high, from, states));
            return (from += states) < part.CountOf(level);
        }))
        {
        }

        return least;
    }

    public Task End()
    {
        DeactivateOnIdle();
        return Task.CompletedTask;
    }

    public void Dispose() => _part.Dispose();
}
