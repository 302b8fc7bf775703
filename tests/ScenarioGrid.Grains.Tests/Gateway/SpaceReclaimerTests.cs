using Microsoft.Extensions.Logging.Abstractions;
using ScenarioGrid.Client.Contracts;
using ScenarioGrid.Engine.Campaigns;
using ScenarioGrid.Grains.Gateway;
using ScenarioGrid.Grains.JobStore;

namespace ScenarioGrid.Grains.Tests.Gateway;

/// <summary>Tests which runs make room in a quota that holds four tables of the usual size.</summary>
public sealed class SpaceReclaimerTests : IMonitorRunLists
{
    private const int TableBytes = 100;

    private static readonly Caller Ann = new("ann", Role.Submitter) { IsMonitor = true };

    private readonly ManualTime _time = new();
    private readonly CampaignRepository _campaigns;
    private readonly SpaceReclaimer _space;

    /// <summary>The monitor still lists a run whose id a person has reused.</summary>
    private MonitorRunList[] _lists = [new(Needed: [], Routine: ["second", "first", "shared", "personal"])];

    public SpaceReclaimerTests()
    {
        var limits = new AdmissionLimits { TableBytesPerOwner = 4 * TableBytes };
        _campaigns = new CampaignRepository(new MemoryStore(_time), limits);
        _space = new SpaceReclaimer(_campaigns, NullLogger<SpaceReclaimer>.Instance, this);
    }

    [Theory]
    [InlineData(1, "alert personal shared second")]
    [InlineData(2, "alert personal shared")]
    [InlineData(3, "personal shared")]
    public async Task Routine_runs_go_first_and_only_those_whose_tables_free_space(int tables, string kept)
    {
        await FillQuotaAsync();

        await UploadAsync(CreateTable(seed: 9, tables * TableBytes));

        Assert.Equal(kept, await ListAsync());
    }

    [Theory]
    [InlineData(true, "alert personal shared second"), InlineData(false, "personal shared first second")]
    public async Task The_latest_run_of_a_monitor_stays_until_the_monitor_is_removed(bool hasMonitor, string kept)
    {
        await FillQuotaAsync();
        _lists = hasMonitor ? [new(Needed: ["alert"], Routine: [])] : [];

        await UploadAsync(CreateTable(seed: 9));

        Assert.Equal(kept, await ListAsync());
    }

    [Fact]
    public async Task The_table_of_a_person_displaces_only_routine_runs()
    {
        await FillQuotaAsync();
        var person = Ann with { IsMonitor = false };

        await Assert.ThrowsAsync<GridException>(() => UploadAsync(CreateTable(seed: 9, 3 * TableBytes), person));
        await UploadAsync(CreateTable(seed: 9), person);

        Assert.Equal("alert personal shared second", await ListAsync());
    }

    [Fact]
    public async Task Older_runs_stay_if_a_large_one_must_go_anyway()
    {
        await AddRunAsync("old", CreateTable(seed: 1, length: 5));
        await AddRunAsync("alert", CreateTable(seed: 2, length: 5));
        await AddRunAsync("large", CreateTable(seed: 3, 3 * TableBytes));

        await UploadAsync(CreateTable(seed: 9, 3 * TableBytes));

        Assert.Equal("old alert", await ListAsync());
    }

    [Fact]
    public async Task A_run_that_must_go_frees_all_of_its_tables()
    {
        await AddRunAsync("alert", CreateTable(seed: 1, length: 80));
        await AddRunAsync("large", CreateTable(seed: 2, length: 160), CreateTable(seed: 3, length: 160));

        await UploadAsync(CreateTable(seed: 9, length: 240));

        Assert.Equal("alert", await ListAsync());
    }

    [Fact]
    public async Task Nothing_is_removed_for_a_table_that_would_still_not_fit()
    {
        await FillQuotaAsync();

        var error = await Assert.ThrowsAsync<GridException>(() => UploadAsync(CreateTable(9, 3 * TableBytes + 1)));

        Assert.Equal((GridErrorCode.Busy, Shortage.TableQuota), (error.Code, error.Shortage));
        Assert.Equal("alert personal shared first second", await ListAsync());
    }

    [Theory]
    [InlineData(Shortage.StoreMemory, "alert personal")]
    [InlineData(Shortage.None, "alert personal shared first second")]
    public async Task A_full_store_costs_only_routine_runs_and_another_refusal_costs_none(Shortage lack, string kept)
    {
        await FillQuotaAsync();
        var refusal = new GridException(GridErrorCode.Busy, "refused") { Shortage = lack };

        await Assert.ThrowsAsync<GridException>(() => _space.RunAsync(Ann, 0, () => Task.FromException<int>(refusal)));

        Assert.Equal(kept, await ListAsync());
    }

    Task<MonitorRunList[]> IMonitorRunLists.ReadAsync(string owner) => Task.FromResult(_lists);

    private static Table CreateTable(byte seed, int length = TableBytes) =>
        new(Enumerable.Repeat(seed, length).ToArray());

    private async Task FillQuotaAsync()
    {
        await AddRunAsync("alert", CreateTable(seed: 1));
        await AddRunAsync("personal", CreateTable(seed: 2));
        await AddRunAsync("shared", CreateTable(seed: 2));
        await AddRunAsync("first", CreateTable(seed: 3));
        await AddRunAsync("second", CreateTable(seed: 4));
    }

    private async Task AddRunAsync(string id, params Table[] tables)
    {
        _time.Advance(TimeSpan.FromSeconds(1));
        foreach (var table in tables)
        {
            await UploadAsync(table);
        }

        var references = string.Join(", ", tables.Select(table => table.Reference));
        var submission = new CampaignSubmission($"positions: [{references}]", BlockPaths: 64, Id: id);
        await _campaigns.AcceptAsync(submission, id, cells: 1, Ann.Name, engine: "1", isOfMonitor: id != "personal");
        await _campaigns.CancelAsync(id, "ended");
    }

    private Task<int> UploadAsync(Table table, Caller? caller = null)
    {
        var chunk = new TableChunk(table.Hash, table.Bytes.Length, Offset: 0, table.Bytes.ToArray());
        return _space.RunAsync(caller ?? Ann, chunk.Length, () => _campaigns.Tables.WriteAsync(Ann.Name, chunk));
    }

    private async Task<string> ListAsync() =>
        string.Join(' ', (await _campaigns.ListAsync(isActive: false)).Reverse().Select(record => record.Id));
}
