using ScenarioGrid.Engine.Sharing;

namespace ScenarioGrid.Tests.Engine.Sharing;

/// <summary>Tests of the capacity of the store and of its eviction.</summary>
public sealed class RecordingStoreTests
{
    private const long Capacity = 100_000;
    private const long MostOfCapacity = 90_000;

    private readonly RecordingStore _store = new(Capacity);

    [Theory]
    [InlineData(null, Capacity, true)]
    [InlineData("0", 0, true)]
    [InlineData("4096", 1L << 32, true)]
    [InlineData("-1", Capacity, false)]
    [InlineData("1 GB", Capacity, false)]
    [InlineData("65537", Capacity, false)]
    public void The_capacity_is_an_integer_number_of_mebibytes(string? text, long capacity, bool isValid)
    {
        Assert.Equal(isValid, _store.Configure(text) is null);
        Assert.Equal(capacity, _store.Capacity);
    }

    [Fact]
    public void A_full_store_keeps_a_block_that_is_in_use()
    {
        var first = Open(1);
        Assert.True(_store.TryReserve(first, MostOfCapacity));
        for (var round = 0; round < 100; round++)
        {
            Assert.False(_store.TryReserve(Open(2), MostOfCapacity));
            Assert.Same(first, Open(1));
        }
    }

    [Fact]
    public void An_idle_block_gives_way_to_another()
    {
        var first = Open(1);
        Assert.True(_store.TryReserve(first, MostOfCapacity));
        Assert.Contains(Enumerable.Range(0, 100), _ => _store.TryReserve(Open(2), MostOfCapacity));
        Assert.False(_store.TryReserve(first, bytes: 1));
        Assert.InRange(_store.Bytes, MostOfCapacity, Capacity);
    }

    [Fact]
    public void A_block_that_is_often_refused_room_starts_again()
    {
        Assert.True(_store.TryReserve(Open(1), MostOfCapacity));
        var refusals = Enumerable.Range(0, 100).TakeWhile(_ =>
        {
            var recorder = new Recorder(_store, Open(1));
            var hasRoom = recorder.TryReserve(MostOfCapacity);
            recorder.Complete();
            return !hasRoom;
        });
        Assert.InRange(refusals.Count(), 4, 20);
    }

    private BlockRecordings Open(int block) =>
        _store.Open(new ContentKeyBuilder().Add(block).Build(), blocksPerCase: 2, creates: true)!;
}
