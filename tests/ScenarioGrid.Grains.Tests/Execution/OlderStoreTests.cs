using System.Reflection;
using System.Text.Json;
using Microsoft.Extensions.Logging.Abstractions;
using ScenarioGrid.Grains.JobStore;
using ScenarioGrid.Grains.Liveness;
using ScenarioGrid.Grains.Tests.Scheduling;

namespace ScenarioGrid.Grains.Tests.Execution;

/// <summary>A store that comes back as an older copy of itself: restored, or from a replica that lagged.</summary>
public sealed class OlderStoreTests
{
    private static readonly TimeSpan s_second = TimeSpan.FromSeconds(1);

    private readonly ManualTime _time = new();
    private readonly WatchedStore _store;
    private readonly SiloPulse _pulse;
    private readonly Neighbours _neighbours;

    public OlderStoreTests()
    {
        var store = DispatchProxy.Create<ILedgerStore, WatchedStore>();
        _store = (WatchedStore)(object)store;
        _store.Inner = new MemoryStore(_time);
        _pulse = new SiloPulse(store, "here", 1, "1", _time, new SiloFence(), NullLogger<SiloPulse>.Instance);
        _neighbours = new Neighbours(_pulse, _time);
    }

    [Theory]
    [InlineData(true, 0.001)]
    [InlineData(false, 0.001)]
    [InlineData(true, 5)]
    public async Task Nobody_counts_as_dead_by_it_until_all_had_the_time_to_speak_again(
        bool isBeatFirst, double outageSeconds)
    {
        var copy = new MemoryStore(_time);
        _store.Asked = (what, with) => typeof(ILedgerStore).GetMethod(what)!.Invoke(copy, with);
        await _pulse.Start();
        await Second("there");
        await Second("left");
        _store.Asked = (_, _) => { };
        for (var i = 0; i < 20; i++)
        {
            await Second("there");
        }

        Assert.True(_neighbours.MayJudge(await _neighbours.Look(TimeSpan.Zero)));
        _store.Inner = copy;
        _time.Advance(TimeSpan.FromSeconds(outageSeconds));
        if (isBeatFirst)
        {
            await _pulse.Beat();
        }

        var view = await _neighbours.Look(TimeSpan.Zero);
        Assert.True(view.Silos.IsGone("there"));
        Assert.False(_neighbours.MayJudge(view));
        for (var i = 0; i < 10; i++)
        {
            await Second("there");
            Assert.False(_neighbours.MayJudge(await _neighbours.Look(TimeSpan.Zero)));
        }

        // What the copy says of silos that left since then blames no cell for their silence.
        await Second("there");
        view = await _neighbours.Look(TimeSpan.Zero);
        Assert.True(_neighbours.MayJudge(view));
        var old = new ShardLease(1, 0, "left", 0, 0, false, new CellSet([1]));
        Assert.Equal(Holder.Idle, view.Silos.HolderOf(old, "job", 0, double.MaxValue));
    }

    private async Task Second(string other)
    {
        _time.Advance(s_second);
        await ((ILedgerStore)(object)_store).Beat(other, JsonSerializer.SerializeToUtf8Bytes(
            new SiloPulse.Words("1", 0, SiloPulse.Working, 0, 0, [SiloPulse.SlotView.Idle], "host")));
        await _pulse.Beat();
    }
}
