using ScenarioGrid.Client.Contracts;
using ScenarioGrid.Engine.Campaigns;
using ScenarioGrid.Grains.JobStore;

namespace ScenarioGrid.Grains.Tests.JobStore;

public sealed class TableRepositoryTests
{
    private const int Chunk = TableChunk.MaxBytes;

    private readonly SettableTime _time = new();
    private readonly MemoryStore _store;
    private readonly CampaignRepository _campaigns;

    public TableRepositoryTests()
    {
        _store = new MemoryStore(_time);
        _campaigns = new CampaignRepository(_store, new AdmissionLimits { TableBytesPerOwner = 4 * Chunk });
    }

    private TableRepository Tables => _campaigns.Tables;

    [Fact]
    public async Task An_upload_continues_where_it_stopped_and_ignores_repeated_chunks()
    {
        var table = CreateTable(seed: 1, length: 2 * Chunk + 5);
        Assert.Equal(Chunk, await WriteAsync("ann", table, 0));
        Assert.Equal(Chunk, await WriteAsync("ann", table, 0));
        Assert.Equal(Chunk, await WriteAsync("ann", table, 2 * Chunk));
        await AssertErrorAsync(GridErrorCode.TableMissing, () => Tables.LoadAsync("ann", [table.Hash]));
        await AssertErrorAsync(GridErrorCode.TableMissing, () => AcceptAsync("ann", "early", table));

        await UploadAsync("ann", table);

        var loaded = await Tables.LoadAsync("ann", [table.Hash]);
        Assert.Equal(table.Bytes.ToArray(), loaded.Find(table.Hash)!.Bytes.ToArray());
        Assert.Same(loaded.Find(table.Hash), (await Tables.LoadAsync("ann", [table.Hash])).Find(table.Hash));
    }

    [Fact]
    public async Task Bytes_that_do_not_match_the_hash_are_rejected_and_deleted()
    {
        var table = CreateTable(seed: 1, length: Chunk + 5);
        await Tables.WriteAsync("ann", new TableChunk(table.Hash, Chunk + 5, 0, new byte[Chunk]));
        await AssertErrorAsync(GridErrorCode.Invalid, () => WriteAsync("ann", table, Chunk));
        Assert.False(await IsStoredAsync("ann", table));

        await UploadAsync("ann", table);
        await Tables.LoadAsync("ann", [table.Hash]);
    }

    [Fact]
    public async Task A_table_that_the_store_has_damaged_is_not_used()
    {
        var table = CreateTable(seed: 1, length: 10);
        await UploadAsync("ann", table);
        await _store.ApplyAsync(new StoreChange(StoreKeys.TableChunk("ann", table.Hash, 0), 1, new byte[10]));
        await AssertErrorAsync(GridErrorCode.TableDamaged, () => Tables.LoadAsync("ann", [table.Hash]));
    }

    [Theory]
    [InlineData("../bob", 10, 0, 10)]
    [InlineData(null, Table.MaxBytes + 1, 0, Chunk)]
    [InlineData(null, 0, 0, 0)]
    [InlineData(null, Chunk, 5, 10)]
    [InlineData(null, Chunk, -Chunk, Chunk)]
    [InlineData(null, 2 * Chunk, 0, 10)]
    public Task A_malformed_chunk_is_rejected(string? hash, int tableLength, int offset, int chunkLength)
    {
        var chunk = new TableChunk(hash ?? new string('a', 64), tableLength, offset, new byte[chunkLength]);
        return AssertErrorAsync(GridErrorCode.Invalid, () => Tables.WriteAsync("ann", chunk));
    }

    [Fact]
    public async Task Concurrent_uploads_do_not_exceed_the_quota_and_other_owners_are_unaffected()
    {
        var errors = await Task.WhenAll(Enumerable.Range(0, 8).Select(seed =>
            Task.Run(() => Record.ExceptionAsync(() => UploadAsync("ann", CreateTable(seed, 2 * Chunk))))));

        // The quota of four chunks has room for two of the eight tables.
        Assert.Equal(2, errors.Count(error => error is null));
        Assert.Equal(6, errors.Count(error => error is GridException { Code: GridErrorCode.Busy }));
        await UploadAsync("bob", CreateTable(seed: 0, length: 4 * Chunk));
    }

    [Fact]
    public async Task A_hash_gives_no_access_to_the_table_of_another_owner_or_campaign()
    {
        var table = CreateTable(seed: 1, length: 10);
        await UploadAsync("ann", table);
        await AcceptAsync("ann", "first", table);

        Assert.Equal(0, await Tables.WriteAsync("bob", new TableChunk(table.Hash, 10, 0, [])));
        await AssertErrorAsync(GridErrorCode.TableMissing, () => Tables.ReadAsync("bob", table.Hash, 0));
        await AssertErrorAsync(GridErrorCode.TableMissing, () => AcceptAsync("bob", "stolen", table));
        await AssertErrorAsync(GridErrorCode.TableMissing, () => Tables.ReadAsync("ann", table.Hash, 0, "other"));
        Assert.Equal(10, (await Tables.ReadAsync("ann", table.Hash, 0, "first")).Length);
    }

    [Fact]
    public async Task A_table_is_deleted_with_its_last_campaign_and_an_unused_upload_expires()
    {
        var used = CreateTable(seed: 1, length: 2 * Chunk);
        var unused = CreateTable(seed: 2, length: 2 * Chunk);
        await UploadAsync("ann", used);
        await WriteAsync("ann", unused, 0);
        await AcceptAsync("ann", "first", used);
        await AcceptAsync("ann", "second", used);

        await Tables.SweepAsync();
        Assert.True(await IsStoredAsync("ann", unused));
        _time.Now += 2 * TableRepository.UnusedLifetime;
        await Tables.SweepAsync();
        Assert.False(await IsStoredAsync("ann", unused));

        await RemoveAsync("first");
        await Tables.LoadAsync("ann", [used.Hash]);
        await RemoveAsync("second");
        Assert.False(await IsStoredAsync("ann", used));
        await UploadAsync("ann", CreateTable(seed: 3, length: 4 * Chunk));
    }

    [Fact]
    public async Task A_campaign_is_never_accepted_without_its_table_while_another_is_removed()
    {
        var table = CreateTable(seed: 1, length: 10);
        for (var round = 0; round < 200; round++)
        {
            await UploadAsync("ann", table);
            await AcceptAsync("ann", "old", table);
            var removal = Task.Run(() => RemoveAsync("old"));
            var error = await Record.ExceptionAsync(() => AcceptAsync("ann", "new", table));
            await removal;

            Assert.True(error is null or GridException { Code: GridErrorCode.TableMissing }, error?.ToString());
            Assert.Equal(error is null, await IsStoredAsync("ann", table));
            await RemoveAsync("new");
        }
    }

    private static Table CreateTable(int seed, int length)
    {
        var bytes = new byte[length];
        new Random(seed).NextBytes(bytes);
        return new Table(bytes);
    }

    private static async Task AssertErrorAsync(GridErrorCode code, Func<Task> call) =>
        Assert.Equal(code, (await Assert.ThrowsAsync<GridException>(call)).Code);

    private Task<int> WriteAsync(string owner, Table table, int offset)
    {
        var bytes = table.Bytes.Slice(offset, Math.Min(Chunk, table.Bytes.Length - offset)).ToArray();
        return Tables.WriteAsync(owner, new TableChunk(table.Hash, table.Bytes.Length, offset, bytes));
    }

    private async Task UploadAsync(string owner, Table table)
    {
        for (var offset = 0; offset < table.Bytes.Length;)
        {
            offset = await WriteAsync(owner, table, offset);
        }
    }

    private Task<SubmitResponse> AcceptAsync(string owner, string id, Table table) =>
        _campaigns.AcceptAsync(new CampaignSubmission($"positions: {table.Reference}", 8, Id: id), id, 1, owner, "1");

    private async Task RemoveAsync(string id)
    {
        await _campaigns.CancelAsync(id, "test");
        await _campaigns.RemoveAsync(id);
    }

    private async Task<bool> IsStoredAsync(string owner, Table table) =>
        (await _store.ReadAsync(StoreKeys.TableChunk(owner, table.Hash, 0)))[0].Value is not null;

    private sealed class SettableTime : TimeProvider
    {
        public DateTimeOffset Now { get; set; } = DateTimeOffset.UnixEpoch.AddYears(55);

        public override DateTimeOffset GetUtcNow() => Now;
    }
}
