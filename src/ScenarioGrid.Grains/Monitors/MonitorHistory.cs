using ScenarioGrid.Client.Monitoring;
using ScenarioGrid.Grains.Persistence;

namespace ScenarioGrid.Grains.Monitors;

/// <summary>The history of a monitor. Its newest entries are in the monitor's state, and the others in pages.</summary>
/// <remarks>A page is stored before its entries leave the state, so an interrupted move loses nothing.</remarks>
internal sealed class MonitorHistory(StoredValue<MonitorRecord> stored, MonitorServices services)
{
    /// <summary>The number of entries in a stored page.</summary>
    public const int PageSize = 32;

    /// <summary>The most limits, inputs, changes, warnings and alerts in a response, to stay below 8 MiB.</summary>
    private const int MaxResponseItems = 6000;

    /// <summary>The time of the newest entry in the oldest page, so that retention need not read it each time.
    /// </summary>
    private PageEnd? _oldestPage;

    /// <summary>Returns the number of the page to which an entry belongs.</summary>
    public static long GetPage(long entry) => (entry - 1) / PageSize;

    /// <summary>Returns up to <paramref name="count"/> entries below a number, newest first.</summary>
    public async Task<MonitorHistoryPage> ReadAsync(MonitorRecord monitor, long? before, int count)
    {
        var end = Math.Min(before ?? long.MaxValue, monitor.Entries + 1);
        var cutoff = GetCutoff();
        var entries = new List<MonitorEntry>();
        var items = 0;
        for (var page = GetPage(end - 1); page >= monitor.FirstPage; page--)
        {
            var candidates = page < GetFirstRecentPage(monitor)
                ? await services.Archive.ReadPageAsync(monitor, page)
                : monitor.Recent.Where(entry => GetPage(entry.Number) == page);
            foreach (var entry in candidates.Where(entry => entry.Number < end).Reverse())
            {
                if (entry.Time < cutoff)
                {
                    return new MonitorHistoryPage([.. entries], Next: null);
                }

                if (entries.Count == count || items > MaxResponseItems)
                {
                    return new MonitorHistoryPage([.. entries], entries[^1].Number);
                }

                entries.Add(monitor.WithDeliveries(entry));
                items += entry.Limits.Length + entry.Inputs.Length + entry.Changes.Length + entry.Alerts.Length;
                items += entry.NewWarnings.Length + entry.KnownWarnings.Length;
            }
        }

        return new MonitorHistoryPage([.. entries], Next: null);
    }

    /// <summary>Moves entries into pages, records finished deliveries and deletes expired entries.</summary>
    /// <remarks>Calls must not overlap. The steps are in this order because a page is never stored twice.</remarks>
    public async Task MaintainAsync()
    {
        while (stored.Value is { Recent: [var first, ..] } monitor
            && GetPage(first.Number) < GetPage(monitor.Entries + 1))
        {
            var page = GetPage(first.Number);
            bool IsInPage(MonitorEntry entry) => GetPage(entry.Number) == page;
            await services.Archive.CreatePageAsync(monitor, page, [.. monitor.Recent.Where(IsInPage)]);
            await stored.UpdateAsync(current => current! with { Recent = [.. current.Recent.SkipWhile(IsInPage)] });
        }

        foreach (var entry in stored.Value!.Outbox)
        {
            if (entry.Alerts.Any(alert => alert.State == AlertDeliveryState.Pending))
            {
                continue;
            }

            if (GetPage(entry.Number) < GetFirstRecentPage(stored.Value))
            {
                await services.Archive.ReplaceEntryAsync(stored.Value, entry);
            }

            await stored.UpdateAsync(current => current!.Settle(entry));
        }

        await DeleteExpiredAsync();
    }

    /// <summary>Deletes every page, including one whose entries have not left the state yet.</summary>
    public async Task DeleteAllAsync(MonitorRecord monitor)
    {
        for (var page = monitor.FirstPage; page < GetPage(monitor.Entries + 1); page++)
        {
            await services.Archive.DeletePageAsync(monitor, page);
        }
    }

    private static long GetFirstRecentPage(MonitorRecord monitor) =>
        GetPage(monitor.Recent is [var first, ..] ? first.Number : monitor.Entries + 1);

    private DateTimeOffset GetCutoff() => services.Options.EffectiveRetention is { Ticks: > 0 } period
        ? services.Time.GetUtcNow() - period
        : DateTimeOffset.MinValue;

    private async Task DeleteExpiredAsync()
    {
        var cutoff = GetCutoff();
        if (cutoff == DateTimeOffset.MinValue)
        {
            return;
        }

        while (stored.Value is { } monitor && monitor.FirstPage < GetFirstRecentPage(monitor))
        {
            if (_oldestPage?.Token != monitor.Token || _oldestPage.Page != monitor.FirstPage)
            {
                var entries = await services.Archive.ReadPageAsync(monitor, monitor.FirstPage);
                _oldestPage = new PageEnd(monitor.Token, monitor.FirstPage, entries.LastOrDefault()?.Time ?? default);
            }

            if (_oldestPage.Time >= cutoff)
            {
                return;
            }

            await services.Archive.DeletePageAsync(monitor, monitor.FirstPage);
            await stored.UpdateAsync(current => current! with { FirstPage = monitor.FirstPage + 1 });
        }

        await stored.UpdateAsync(current => current!.Recent is [var first, ..] && first.Time < cutoff
            ? current with { Recent = [.. current.Recent.SkipWhile(entry => entry.Time < cutoff)] }
            : current);
    }

    private sealed record PageEnd(string Token, long Page, DateTimeOffset Time);
}
