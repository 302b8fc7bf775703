using ScenarioGrid.Client.Contracts;
using ScenarioGrid.Client.Monitoring;
using ScenarioGrid.Engine.Campaigns;
using ScenarioGrid.Engine.Loading;
using ScenarioGrid.Grains.Instances;

namespace ScenarioGrid.Grains.Monitors;

/// <summary>The history pages, tables and directory of monitors, all of which are grains.</summary>
internal sealed class MonitorArchive(IGrainFactory grains) : IMonitorArchive
{
    public IMonitorDirectoryGrain Directory => grains.GetGrain<IMonitorDirectoryGrain>(0);

    public Task<MonitorEntry[]> ReadPageAsync(MonitorRecord monitor, long page) => GetPage(monitor, page).ReadAsync();

    public Task CreatePageAsync(MonitorRecord monitor, long page, MonitorEntry[] entries) =>
        GetPage(monitor, page).CreateAsync(entries);

    public Task ReplaceEntryAsync(MonitorRecord monitor, MonitorEntry entry) =>
        GetPage(monitor, MonitorHistory.GetPage(entry.Number)).ReplaceAsync(entry);

    public Task DeletePageAsync(MonitorRecord monitor, long page) => GetPage(monitor, page).DeleteAsync();

    public Task RegisterAsync(MonitorRecord monitor) =>
        Directory.AddAsync(MonitorKey.From(monitor).ToString(), monitor.Tables.Values.Sum(length => (long)length));

    public async Task UnregisterAsync(MonitorRecord monitor)
    {
        await DeleteTablesAsync(monitor);
        await Directory.RemoveAsync(MonitorKey.From(monitor).ToString());
    }

    public async Task DeleteTablesAsync(MonitorRecord monitor)
    {
        foreach (var (hash, length) in monitor.Tables)
        {
            for (var offset = 0; offset < length; offset += TableChunk.MaxBytes)
            {
                await GetChunk(monitor, hash, offset).WriteAsync(null);
            }
        }
    }

    /// <summary>Stores the tables that the text of a monitor refers to.</summary>
    public async Task WriteTablesAsync(MonitorRecord monitor, TableSet tables)
    {
        foreach (var table in tables.All)
        {
            var length = table.Bytes.Length;
            for (var offset = 0; offset < length; offset += TableChunk.MaxBytes)
            {
                var bytes = table.Bytes.Slice(offset, Math.Min(TableChunk.MaxBytes, length - offset)).ToArray();
                var chunk = new TableChunk(table.Hash, length, offset, bytes);
                await GetChunk(monitor, table.Hash, offset).WriteAsync(chunk);
            }
        }
    }

    /// <summary>Reads and verifies the tables that the text of a monitor refers to.</summary>
    /// <exception cref="GridException">TABLE_MISSING, TABLE_DAMAGED.</exception>
    public Task<TableSet> ReadTablesAsync(MonitorRecord monitor) => TableTransfer.AssembleAsync(
        [.. TableReferences.Find(monitor.Definition.Text)],
        async (hash, offset) => await GetChunk(monitor, hash, offset).ReadAsync() ?? throw new GridException(
            GridErrorCode.TableMissing, $"the monitor has lost table {hash}; add the monitor again"));

    private IMonitorPageGrain GetPage(MonitorRecord monitor, long page) => grains.GetGrain<IMonitorPageGrain>(
        FormattableString.Invariant($"{MonitorKey.From(monitor)}:{monitor.Token}:{page}"));

    private ITableChunkGrain GetChunk(MonitorRecord monitor, string hash, int offset) =>
        grains.GetGrain<ITableChunkGrain>(
            FormattableString.Invariant($"monitor@{MonitorKey.From(monitor)}:{monitor.Token}:{hash}:{offset}"));
}
