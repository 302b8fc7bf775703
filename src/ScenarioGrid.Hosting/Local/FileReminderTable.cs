using System.Text.Json;

namespace ScenarioGrid.Hosting.Local;

/// <summary>An Orleans reminder table in a folder, for a silo that is the only one of its cluster.</summary>
/// <remarks>All reminders are kept in memory. A change is written to disk before it is acknowledged.</remarks>
internal sealed class FileReminderTable : IReminderTable
{
    private readonly Lock _lock = new();
    private readonly RecordFolder _records;
    private readonly Dictionary<string, ReminderEntry> _entries = [];

    /// <summary>Reads the reminders of a folder, which no other process may use.</summary>
    public FileReminderTable(string folder)
    {
        _records = new RecordFolder(folder);
        foreach (var record in _records.ReadAll())
        {
            Remember(JsonSerializer.Deserialize<Row>(record.Content.Span)!, record.ETag);
        }
    }

    public Task StartAsync(CancellationToken cancellationToken = default) => Task.CompletedTask;

    public Task<ReminderTableData> ReadRows(GrainId grainId) => FindAsync(entry => entry.GrainId == grainId);

    /// <summary>Returns the reminders whose grain has a hash in (begin, end], on a ring.</summary>
    public Task<ReminderTableData> ReadRows(uint begin, uint end) => FindAsync(entry =>
    {
        var hash = entry.GrainId.GetUniformHashCode();
        return begin < end ? hash > begin && hash <= end : hash > begin || hash <= end;
    });

    public Task<ReminderEntry?> ReadRow(GrainId grainId, string reminderName) =>
        AccessAsync(() => _entries.GetValueOrDefault(GetKey(grainId, reminderName)));

    public Task<string?> UpsertRow(ReminderEntry entry) => AccessAsync<string?>(() =>
    {
        var row = new Row(entry.GrainId.ToString(), entry.ReminderName, entry.StartAt, entry.Period);
        var eTag = _records.Write(GetKey(entry.GrainId, entry.ReminderName), JsonSerializer.SerializeToUtf8Bytes(row));
        Remember(row, eTag);
        return eTag;
    });

    public Task<bool> RemoveRow(GrainId grainId, string reminderName, string eTag) => AccessAsync(() =>
    {
        var key = GetKey(grainId, reminderName);
        if (!_entries.TryGetValue(key, out var entry) || entry.ETag != eTag)
        {
            return false;
        }

        _records.Delete(key);
        return _entries.Remove(key);
    });

    public Task TestOnlyClearTable() => throw new NotSupportedException("Delete the folder instead.");

    private static string GetKey(GrainId grainId, string reminderName) => $"{reminderName} {grainId}";

    private void Remember(Row row, string eTag)
    {
        var grainId = GrainId.Parse(row.Grain);
        _entries[GetKey(grainId, row.Name)] = new ReminderEntry
        {
            GrainId = grainId, ReminderName = row.Name, StartAt = row.StartAt, Period = row.Period, ETag = eTag,
        };
    }

    private Task<ReminderTableData> FindAsync(Func<ReminderEntry, bool> matches) =>
        AccessAsync(() => new ReminderTableData(_entries.Values.Where(matches).ToList()));

    private Task<T> AccessAsync<T>(Func<T> operation) => Task.Run(() =>
    {
        lock (_lock)
        {
            return operation();
        }
    });

    private sealed record Row(string Grain, string Name, DateTime StartAt, TimeSpan Period);
}
