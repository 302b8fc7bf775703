using ScenarioGrid.Client.Contracts;
using ScenarioGrid.Client.Monitoring;
using ScenarioGrid.Engine.Campaigns;
using ScenarioGrid.Grains.Instances;
using static ScenarioGrid.Grains.Tests.Instances.TestSnapshots;

namespace ScenarioGrid.Grains.Tests.Instances;

[Collection(nameof(RegistryFixture))]
public sealed class HistoryTests(RegistryFixture fixture)
{
    private readonly Caller _user = CreateUser();

    private IRegistryService Registry => fixture.Cluster.Registry;

    [Fact]
    public async Task Repeated_content_renews_the_age_and_adds_no_version()
    {
        Assert.True((await PushAsync(Pool(10))).IsNewVersion);
        var records = fixture.GetRecords(_user);
        Assert.False((await PushAsync(Pool(10))).IsNewVersion);
        var later = await PushAsync(Pool(10, block: 2));
        var earlier = await PushAsync(Pool(10, block: 1));

        Assert.Equal((1, Start, Start.AddDays(2)),
            (later.Snapshot.Version, later.Snapshot.DataTime, later.Snapshot.ConfirmedTime));
        Assert.Equal(later, earlier);
        Assert.Equal(records.Order(), fixture.GetRecords(_user).Order());
    }

    [Fact]
    public async Task Older_data_another_chain_or_another_kind_never_replaces_the_latest_version()
    {
        await PushAsync(Pool(10));
        await PushAsync(Pool(20, block: 5));
        var otherChain = Pool(30, block: 6);
        SnapshotContent[] rejected =
        [
            Pool(30, block: 4),
            Pool(10),
            Pool(10, block: 4),
            Pool(30, block: 4) with { DataTime = Start.AddDays(6) },
            otherChain with { Block = otherChain.Block! with { ChainId = 2 } },
            Create("kind: order-book-venue", block: 6),
            Create("kind: multisig-bridge", block: 6),
        ];
        foreach (var content in rejected)
        {
            await AssertFailsAsync(GridErrorCode.Conflict, () => PushAsync(content));
        }

        Assert.Equal(2, (await Registry.GetInstanceAsync("pool", _user)).Latest!.Version);
    }

    [Theory]
    [InlineData("kind: constant-product-venu")]
    [InlineData("kind: merton-jump-market")]
    [InlineData("[kind]")]
    [InlineData("{kind: constant-product-venue, fee: 90 %}")]
    [InlineData("{kind: constant-product-venue, market: eth}")]
    [InlineData("{kind: constant-product-venue, liquidty: 1M USD}")]
    [InlineData("{kind: cdp-lending, positions: {file: positions.csv, assets: assets.csv}}")]
    public async Task An_invalid_definition_registers_nothing(string definition)
    {
        await AssertFailsAsync(GridErrorCode.Invalid, () => PushAsync(Create(definition)));
        Assert.Empty(await Registry.ListInstancesAsync(_user));
        Assert.Empty(fixture.GetRecords(_user));
    }

    [Fact]
    public Task Data_from_the_future_is_rejected() => AssertFailsAsync(GridErrorCode.Invalid,
        () => PushAsync(Pool(1) with { DataTime = fixture.Cluster.Clock.GetUtcNow().AddDays(1) }));

    [Fact]
    public async Task Data_from_a_clock_that_is_ahead_does_not_block_the_next_push()
    {
        await PushAsync(Pool(1) with { DataTime = fixture.Cluster.Clock.GetUtcNow().AddMinutes(10) });

        Assert.True((await PushAsync(Pool(2) with { DataTime = fixture.Cluster.Clock.GetUtcNow() })).IsNewVersion);
    }

    [Fact]
    public async Task Versions_are_read_from_storage_by_number_and_by_time()
    {
        await PushAsync(Pool(10));
        await PushAsync(Pool(20, block: 5));
        await fixture.Cluster.DeactivateAllAsync();
        async Task<string> ReadAsync(SnapshotSelector selector) =>
            (await Registry.GetSnapshotAsync("pool", selector, _user)).Content.Definition;

        Assert.Equal(Pool(20).Definition, await ReadAsync(SnapshotSelector.Latest));
        Assert.Equal(Pool(10).Definition, await ReadAsync(new(Version: 1)));
        Assert.Equal(Pool(10).Definition, await ReadAsync(new(At: Start.AddDays(4))));
        await AssertFailsAsync(GridErrorCode.UnknownSnapshot, () => ReadAsync(new(At: Start.AddDays(-1))));
        Assert.Equal([1], (await Registry.ListSnapshotsAsync("pool", before: 2, _user)).Select(item => item.Version));
    }

    [Fact]
    public async Task Only_the_owner_and_operators_see_an_instance_and_a_viewer_changes_nothing()
    {
        await PushAsync(Pool(10));
        var other = CreateUser();
        var id = $"{_user.Name}:pool";

        Assert.Empty(await Registry.ListInstancesAsync(other));
        await AssertFailsAsync(GridErrorCode.UnknownInstance, () => Registry.GetInstanceAsync("pool", other));
        await AssertFailsAsync(GridErrorCode.UnknownInstance, () => Registry.GetInstanceAsync(id, other));
        await AssertFailsAsync(GridErrorCode.UnknownInstance, () => Registry.PushSnapshotAsync(id, Pool(1), other));
        await AssertFailsAsync(
            GridErrorCode.Forbidden, () => Registry.RemoveInstanceAsync("pool", _user with { Role = Role.Viewer }));
        Assert.Contains(await Registry.ListInstancesAsync(Caller.Local), status => status.Id == id);
    }

    [Fact]
    public async Task An_owner_cannot_exceed_the_quotas()
    {
        foreach (var name in new[] { "a", "b", "c" })
        {
            await Registry.PushSnapshotAsync(name, Pool(1), _user);
        }

        await AssertFailsAsync(GridErrorCode.Busy, () => PushAsync(Pool(1)));
        var large = new PreparedSnapshot(Pool(2), new TableSet([new Table(new byte[1 << 20])]));
        await AssertFailsAsync(GridErrorCode.Busy, () => SnapshotTransfer.PushAsync(Registry, "a", large, _user));
        await Registry.RemoveInstanceAsync("b", _user);
        await PushAsync(Pool(1));
    }

    [Fact]
    public async Task A_full_quota_evicts_the_oldest_versions_only_if_that_makes_enough_room()
    {
        Task UploadAsync(string name, long bytes) => TableTransfer.UploadAsync(
            new Table(new byte[bytes]), chunk => Registry.WriteInstanceTableAsync(name, chunk, _user));
        async Task<int[]> ListAsync() =>
            [.. (await Registry.ListSnapshotsAsync("pool", null, _user)).Select(summary => summary.Version)];
        for (var block = 1; block <= 3; block++)
        {
            await PushAsync(Pool(block, block));
        }

        var index = fixture.Cluster.Grains.GetGrain<IInstanceIndexGrain>(_user.Name);
        await UploadAsync("other", await index.GetFreeBytesAsync() - 100);
        await PushAsync(Pool(4, block: 4));
        Assert.Equal("4 3 2", string.Join(' ', await ListAsync()));

        await AssertFailsAsync(GridErrorCode.Busy, () => UploadAsync("pool", 100_000));
        Assert.Equal("4 3 2", string.Join(' ', await ListAsync()));

        await UploadAsync("pool", await index.GetFreeBytesAsync() + 1);
        Assert.Equal("4 3", string.Join(' ', await ListAsync()));
    }

    [Fact]
    public async Task An_upload_is_verified_and_expires_if_no_snapshot_uses_it()
    {
        var table = new Table(new byte[TableChunk.MaxBytes + 1]);
        Task<int> WriteAsync(TableChunk chunk) => Registry.WriteInstanceTableAsync("pool", chunk, _user);
        await AssertFailsAsync(GridErrorCode.Invalid, () => WriteAsync(new TableChunk(table.Hash, 1, 0, [1])));
        await TableTransfer.UploadAsync(table, WriteAsync);
        Assert.Equal(2, fixture.GetRecords(_user, "table-chunk").Length);

        fixture.Cluster.Clock.Advance(TimeSpan.FromHours(2));
        var list = fixture.Cluster.Grains.GetGrain<ITableListGrain>($"{_user.Name}:pool");
        await list.AsReference<IRemindable>().ReceiveReminder("", default);
        Assert.Empty(fixture.GetRecords(_user));
    }

    [Fact]
    public async Task Retention_deletes_old_versions_with_their_tables_but_never_the_latest()
    {
        for (var block = 1; block <= 7; block++)
        {
            await PushAsync(Pool(block, block));
        }

        Assert.Equal(5, fixture.GetRecords(_user, "table-chunk").Length);
        fixture.Cluster.Clock.Advance(TimeSpan.FromDays(11));
        await fixture.RemindAsync(_user, "pool");

        Assert.Equal([7], (await Registry.ListSnapshotsAsync("pool", null, _user)).Select(item => item.Version));
        Assert.Single(fixture.GetRecords(_user, "table-chunk"));
        Assert.NotNull((await Registry.GetAnswersAsync("pool", null, _user)).Depth);
    }

    [Fact]
    public async Task An_instance_is_removed_only_if_no_monitor_uses_it_and_its_versions_are_not_used_again()
    {
        await SnapshotTransfer.PushAsync(Registry, "pool", Lender(40), _user);
        var service = (RegistryService)Registry;
        await service.SubscribeAsync(_user.Name, "pool", "daily", GrainId.Create("monitor", "daily"));
        await AssertFailsAsync(GridErrorCode.Conflict, () => Registry.RemoveInstanceAsync("pool", _user));

        await service.UnsubscribeAsync(_user.Name, "pool", "daily");
        await Registry.RemoveInstanceAsync("pool", _user);
        Assert.Empty(fixture.GetRecords(_user));
        Assert.Equal(2, (await PushAsync(Pool(10))).Snapshot.Version);
    }

    [Theory]
    [InlineData(false)]
    [InlineData(true)]
    public async Task A_push_that_is_repeated_after_a_failure_of_any_write_gives_one_complete_version(bool isApplied)
    {
        var lender = Lender(40);
        var storage = fixture.Cluster.Storage;
        var remaining = 0;
        for (var failing = 1; remaining <= 0; failing++)
        {
            var user = CreateUser();
            remaining = failing;
            void Fail(string key)
            {
                if (key.Contains(user.Name) && Interlocked.Decrement(ref remaining) == 0)
                {
                    throw new IOException("the storage is down");
                }
            }

            storage.BeforeWrite = isApplied ? null : Fail;
            storage.AfterWrite = isApplied ? Fail : null;
            var error = await Record.ExceptionAsync(() => SnapshotTransfer.PushAsync(Registry, "aave", lender, user));
            storage.BeforeWrite = null;
            storage.AfterWrite = null;
            Assert.True(error is null or GridException { Code: GridErrorCode.StoreDown }, $"write {failing}: {error}");

            Assert.Equal(1, (await SnapshotTransfer.PushAsync(Registry, "aave", lender, user)).Snapshot.Version);
            var snapshot = await Registry.GetSnapshotAsync("aave", SnapshotSelector.Latest, user);
            Assert.Single((await SnapshotTransfer.DownloadAsync(Registry, "aave", snapshot.Content, user)).All);
        }
    }

    private Task<PushResponse> PushAsync(SnapshotContent content) => Registry.PushSnapshotAsync("pool", content, _user);
}
