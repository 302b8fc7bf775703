using System.Text;
using ScenarioGrid.Client.Contracts;
using ScenarioGrid.Grains.JobStore;

namespace ScenarioGrid.Grains.Tests.JobStore;

/// <summary>
/// The contract tests that every job store must pass. The tests of each implementation derive from this class.
/// </summary>
/// <remarks>
/// A change is written as <c>new(key, expectedVersion, value, effects)</c>. One-letter keys show the type of their
/// value: "r" and "p" are records, "c" is a group of counters, "s" is a set and "l" is a list.
/// </remarks>
public abstract class JobStoreContract
{
    /// <summary>Bytes that would be corrupted if they were treated as text.</summary>
    private static readonly byte[] Binary = [0, 255, 13, 10, 0, 128, 36, 0];

    /// <summary>An empty store.</summary>
    protected abstract IJobStore Store { get; }

    /// <summary>Returns a second connection to the same store, as another silo would have.</summary>
    protected virtual Task<IJobStore> ConnectAgain() => Task.FromResult(Store);

    [Fact]
    public async Task A_missing_record_has_version_0_and_no_content() =>
        Assert.Equal([default, default], await Store.ReadAsync("nobody", "nothing"));

    [Fact]
    public async Task Reading_no_keys_returns_no_records() => Assert.Empty(await Store.ReadAsync());

    [Fact]
    public async Task A_change_is_applied_only_at_the_expected_version()
    {
        Assert.True(await Store.ApplyAsync(new("r", 0, Bytes("first"))));
        Assert.False(await Store.ApplyAsync(new("r", 0, Bytes("late"))));
        Assert.False(await Store.ApplyAsync(new("r", 2, Bytes("early"))));
        await AssertRecord("r", "first", 1);
        Assert.True(await Store.ApplyAsync(new("r", 1, Bytes("second"))));
        await AssertRecord("r", "second", 2);
    }

    [Fact]
    public async Task A_change_has_no_effect_unless_all_its_preconditions_hold()
    {
        StoreChange Change(params StoreEffect[] effects) => new("r", 0, Bytes("made"), effects);
        Assert.False(await Store.ApplyAsync(Change(
            new StoreEffect.Include("s", "m"), new StoreEffect.Require("life", Binary))));
        Assert.True(await Store.ApplyAsync(new("life", 0, Binary)));
        Assert.False(await Store.ApplyAsync(Change(
            new StoreEffect.Include("s", "m"), new StoreEffect.Require("life", Bytes("other")))));
        Assert.Empty(await Store.GetMembersAsync("s"));
        Assert.Equal([default], await Store.ReadAsync("r"));
        Assert.True(await Store.ApplyAsync(Change(
            new StoreEffect.Include("s", "m"), new StoreEffect.Require("life", Binary))));
        await AssertRecord("r", "made", 1);
        Assert.Equal(["m"], await Store.GetMembersAsync("s"));
    }

    [Fact]
    public async Task A_change_with_a_null_value_deletes_the_record()
    {
        Assert.False(await Store.ApplyAsync(new("r", 1, null)));
        Assert.True(await Store.ApplyAsync(new("r", 0, Bytes("here"))));
        Assert.True(await Store.ApplyAsync(new("r", 1, null)));
        Assert.Equal([default], await Store.ReadAsync("r"));
        Assert.True(await Store.ApplyAsync(new("r", 0, null)));
        Assert.True(await Store.ApplyAsync(new("r", 0, Bytes("again"))));
        await AssertRecord("r", "again", 1);
    }

    [Fact]
    public async Task Records_are_read_in_the_order_of_their_keys()
    {
        await Store.ApplyAsync(new("b", 0, Bytes("two")));
        await Store.ApplyAsync(new("a", 0, Bytes("one")));
        var read = await Store.ReadAsync("b", "missing", "a", "b");
        Assert.Equal(["two", "", "one", "two"], read.Select(r => Encoding.UTF8.GetString(r.Value ?? [])));
        Assert.Equal([1, 0, 1, 1], read.Select(r => r.Version));
    }

    [Fact]
    public async Task Binary_values_are_returned_unchanged()
    {
        await Store.ApplyAsync(
            new("r", 0, Binary, new StoreEffect.Put("p", Binary), new StoreEffect.Append("l", Binary)));
        await Store.ApplyAsync(new("empty", 0, [], new StoreEffect.Append("l", [])));
        var read = await Store.ReadAsync("r", "p", "empty");
        Assert.Equal(Binary, read[0].Value);
        Assert.Equal(Binary, read[1].Value);
        Assert.Equal([], read[2].Value!);
        Assert.Equal([Binary, []], (await Store.GetEntriesAsync("l", from: 0, maxCount: 10)).Values);
    }

    [Fact]
    public async Task Keys_and_names_may_contain_any_characters()
    {
        const string name = "Zürich / 東京 %{}*:\0.";
        await Store.ApplyAsync(new(name, 0, [1], new StoreEffect.Include(name + "s", name),
            new StoreEffect.Add(name + "c", name, 3)));
        Assert.Equal(1, (await Store.ReadAsync(name))[0].Version);
        Assert.Equal([name], await Store.GetMembersAsync(name + "s"));
        Assert.Equal(3, (await Store.GetCountersAsync(name + "c"))[name]);
    }

    [Fact]
    public async Task All_effects_are_applied_with_their_change()
    {
        await Store.ApplyAsync(new("gone", 0, Bytes("x"), new StoreEffect.Include("set", "old")));
        Assert.True(await Store.ApplyAsync(ChangeWithManyEffects(expected: 0)));
        await AssertRecord("put", "value", 1);
        Assert.Equal([default], await Store.ReadAsync("gone"));
        Assert.Equal(new() { ["done"] = 5, ["left"] = -2 }, await Store.GetCountersAsync("counters"));
        Assert.Equal(["new"], await Store.GetMembersAsync("set"));
        Assert.Equal([Bytes("entry")], (await Store.GetEntriesAsync("list", from: 0, maxCount: 10)).Values);
    }

    [Fact]
    public async Task No_effect_is_applied_when_the_version_differs()
    {
        await Store.ApplyAsync(new("gone", 0, Bytes("x"), new StoreEffect.Include("set", "old")));
        Assert.False(await Store.ApplyAsync(ChangeWithManyEffects(expected: 7)));
        Assert.Equal([0, 0, 1], (await Store.ReadAsync("main", "put", "gone")).Select(r => r.Version));
        Assert.Empty(await Store.GetCountersAsync("counters"));
        Assert.Equal(["old"], await Store.GetMembersAsync("set"));
        Assert.Empty((await Store.GetEntriesAsync("list", from: 0, maxCount: 10)).Values);
    }

    [Fact]
    public async Task A_put_increments_the_version_unconditionally()
    {
        await Store.ApplyAsync(new("other", 0, null, new StoreEffect.Put("r", Bytes("1"))));
        await Store.ApplyAsync(new("other", 0, null, new StoreEffect.Put("r", Bytes("2"))));
        await AssertRecord("r", "2", 2);
        Assert.False(await Store.ApplyAsync(new("r", 1, Bytes("stale"))));
    }

    [Fact]
    public async Task A_delete_removes_a_key_of_any_type()
    {
        await Store.ApplyAsync(new("r", 0, [1], new StoreEffect.Put("p", [1]), new StoreEffect.Add("c", "x", 1),
            new StoreEffect.Include("s", "m"), new StoreEffect.Append("l", [1])));
        await Store.ApplyAsync(new("r", 1, null,
            [.. "p c s l missing".Split(' ').Select(k => new StoreEffect.Delete(k))]));
        Assert.Equal([default, default], await Store.ReadAsync("r", "p"));
        Assert.Empty(await Store.GetCountersAsync("c"));
        Assert.Empty(await Store.GetMembersAsync("s"));
        await Store.ApplyAsync(new("r", 0, null, new StoreEffect.Append("l", [2])));
        Assert.Equal([[2]], (await Store.GetEntriesAsync("l", from: 0, maxCount: 10)).Values);
    }

    [Fact]
    public async Task List_positions_do_not_change_when_the_list_is_trimmed()
    {
        for (byte i = 0; i < 10; i++)
        {
            await Store.ApplyAsync(new("r", i, [i], new StoreEffect.Append("l", [i], MaxLength: 4)));
        }

        Assert.Equal([[6], [7], [8], [9]], (await Store.GetEntriesAsync("l", from: 6, maxCount: 10)).Values);
        Assert.Equal([[7], [8]], (await Store.GetEntriesAsync("l", from: 7, maxCount: 2)).Values);
        Assert.Equal([[6], [7]], (await Store.GetEntriesAsync("l", from: 0, maxCount: 2)).Values);
        Assert.Equal(8, (await Store.GetEntriesAsync("l", from: 0, maxCount: 2)).Next);
        Assert.Equal(10, (await Store.GetEntriesAsync("l", from: 0, maxCount: 9)).Next);
        Assert.Equal(9, (await Store.GetEntriesAsync("l", from: 9, maxCount: 0)).Next);
        Assert.Empty((await Store.GetEntriesAsync("l", from: 10, maxCount: 5)).Values);
        Assert.Empty((await Store.GetEntriesAsync("l", from: 6, maxCount: 0)).Values);
    }

    [Fact]
    public Task A_list_matches_a_naive_implementation() => Gen.Int[0, 6].Array[0, 40].SampleAsync(async limits =>
    {
        var key = $"list {Guid.NewGuid()}";
        var all = new List<byte[]>();
        var firstKept = 0;
        foreach (var maxLength in limits)
        {
            var entry = BitConverter.GetBytes(all.Count);
            await Store.ApplyAsync(new("other", 0, null, new StoreEffect.Append(key, entry, maxLength)));
            all.Add(entry);
            firstKept = maxLength > 0 ? Math.Max(firstKept, all.Count - maxLength) : firstKept;
            var from = all.Count * 2 / 3;
            var expected = all.Skip(Math.Max(from, firstKept)).Take(3);
            Assert.Equal(expected, (await Store.GetEntriesAsync(key, from, 3)).Values);
            Assert.Equal(all.Skip(firstKept), (await Store.GetEntriesAsync(key, from: 0, maxCount: 100)).Values);
        }
    }, iter: 20);

    [Fact]
    public async Task Concurrent_writers_lose_no_updates()
    {
        const int writers = 8;
        const int writesPerWriter = 50;
        await Task.WhenAll(Enumerable.Range(0, writers).Select(w => Task.Run(async () =>
        {
            var silo = await ConnectAgain();
            for (var done = 0; done < writesPerWriter;)
            {
                var read = (await silo.ReadAsync("sum"))[0];
                var sum = read.Value is null ? 0 : BitConverter.ToInt32(read.Value);
                var isApplied = await silo.ApplyAsync(new("sum", read.Version, BitConverter.GetBytes(sum + 1),
                    new StoreEffect.Add("counts", $"writer {w}", 1), new StoreEffect.Append("log", [(byte)w])));
                done += isApplied ? 1 : 0;
            }
        })));
        var end = (await Store.ReadAsync("sum"))[0];
        Assert.Equal(writers * writesPerWriter, BitConverter.ToInt32(end.Value!));
        Assert.Equal(writers * writesPerWriter, end.Version);
        Assert.All((await Store.GetCountersAsync("counts")).Values, c => Assert.Equal(writesPerWriter, c));
        Assert.Equal(writers * writesPerWriter, (await Store.GetEntriesAsync("log", 0, int.MaxValue)).Values.Length);
    }

    [Fact]
    public async Task The_first_proposed_epoch_is_kept()
    {
        Assert.Null(await Store.GetOrSetEpochAsync(null));
        Assert.Equal("one", await Store.GetOrSetEpochAsync("one"));
        Assert.Equal("one", await Store.GetOrSetEpochAsync("two"));
        Assert.Equal("one", await Store.GetOrSetEpochAsync(null));
    }

    [Fact]
    public async Task Accessing_a_key_as_the_wrong_type_fails()
    {
        await Store.ApplyAsync(new("r", 0, [1], new StoreEffect.Include("s", "m")));
        await Assert.ThrowsAsync<StoreException>(() => Store.GetCountersAsync("s"));
        await Assert.ThrowsAsync<StoreException>(() => Store.GetMembersAsync("r"));
        await Assert.ThrowsAsync<StoreException>(() => Store.ApplyAsync(new("s", 0, [1])));
    }

    private static StoreChange ChangeWithManyEffects(long expected)
    {
        StoreEffect[] effects =
        [
            new StoreEffect.Put("put", Bytes("value")),
            new StoreEffect.Delete("gone"),
            new StoreEffect.Add("counters", "done", 2),
            new StoreEffect.Add("counters", "done", 3),
            new StoreEffect.Add("counters", "left", -2),
            new StoreEffect.Include("set", "new"),
            new StoreEffect.Exclude("set", "old"),
            new StoreEffect.Exclude("set", "never"),
            new StoreEffect.Append("list", Bytes("entry")),
        ];
        return new StoreChange("main", expected, Bytes("main"), effects);
    }

    private static byte[] Bytes(string text) => Encoding.UTF8.GetBytes(text);

    private async Task AssertRecord(string key, string value, long version)
    {
        var read = (await Store.ReadAsync(key))[0];
        Assert.Equal((value, version), (Encoding.UTF8.GetString(read.Value!), read.Version));
    }
}
