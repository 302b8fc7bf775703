using ScenarioGrid.Client.Monitoring;

namespace ScenarioGrid.Monitoring.Monitors;

/// <summary>The changes to the outbox of a monitor.</summary>
internal static class OutboxRules
{
    /// <summary>The most alerts that wait for one webhook. Above it, the oldest is superseded.</summary>
    public const int MaxPendingAlerts = 50;

    /// <summary>Adds an alert about an entry for each webhook of the monitor.</summary>
    public static MonitorRecord Enqueue(this MonitorRecord monitor, MonitorEntry entry)
    {
        var webhooks = monitor.Definition.Webhooks;
        if (webhooks.Length == 0)
        {
            return monitor;
        }

        // The key includes the state, because an alert about an outage is sent before its entry can be stored. If the
        // silo then fails, another event takes the number of that entry.
        AlertDelivery CreateAlert(string webhook, int index) => new(webhook,
            FormattableString.Invariant($"msg_{monitor.Token}_{entry.Number}_{entry.State}_{index}").ToLowerInvariant(),
            AlertDeliveryState.Pending);
        var queued = entry with { Alerts = [.. webhooks.Select(CreateAlert)] };
        return webhooks.Aggregate(monitor with { Outbox = [.. monitor.Outbox, queued] }, SupersedeExcess);
    }

    /// <summary>Returns the alerts that a webhook has not accepted yet, oldest first.</summary>
    public static IEnumerable<(MonitorEntry Entry, AlertDelivery Alert)> GetPending(
        this MonitorRecord monitor, string webhook) =>
        from entry in monitor.Outbox
        from alert in entry.Alerts
        where alert.Webhook == webhook && alert.State == AlertDeliveryState.Pending
        select (entry, alert);

    /// <summary>Returns the number of alerts that wait for any webhook.</summary>
    public static int CountPending(this MonitorRecord monitor) =>
        monitor.Outbox.Sum(entry => entry.Alerts.Count(alert => alert.State == AlertDeliveryState.Pending));

    /// <summary>Records an attempt to deliver an alert.</summary>
    /// <param name="monitor">The monitor.</param>
    /// <param name="sent">The alert.</param>
    /// <param name="error">The reason why the attempt failed, or null if it succeeded.</param>
    /// <param name="reportedSuperseded">The number of superseded alerts that the message reported.</param>
    /// <param name="now">The time of the attempt.</param>
    public static MonitorRecord RecordAttempt(
        this MonitorRecord monitor, AlertDelivery sent, string? error, int reportedSuperseded, DateTimeOffset now)
    {
        if (monitor.GetPending(sent.Webhook).All(pending => pending.Alert.Id != sent.Id))
        {
            return monitor;
        }

        var attempted = sent with { Attempts = sent.Attempts + 1, Error = error };
        return error is not null
            ? monitor.Replace(attempted)
            : monitor.Replace(attempted with { State = AlertDeliveryState.Delivered, DeliveredAt = now })
                .AddSuperseded(sent.Webhook, -reportedSuperseded);
    }

    /// <summary>Returns an entry with the present state of its deliveries.</summary>
    public static MonitorEntry WithDeliveries(this MonitorRecord monitor, MonitorEntry entry) =>
        Array.Find(monitor.Outbox, queued => queued.Number == entry.Number) ?? entry;

    /// <summary>Moves an entry whose deliveries have ended from the outbox into the recent history.</summary>
    public static MonitorRecord Settle(this MonitorRecord monitor, MonitorEntry settled)
    {
        MonitorEntry? Update(MonitorEntry? entry) => entry?.Number == settled.Number ? settled : entry;
        return monitor with
        {
            Outbox = [.. monitor.Outbox.Where(entry => entry.Number != settled.Number)],
            Recent = [.. monitor.Recent.Select(entry => Update(entry)!)],
            LastEvaluation = Update(monitor.LastEvaluation),
            LastSweep = Update(monitor.LastSweep),
        };
    }

    private static MonitorRecord SupersedeExcess(MonitorRecord monitor, string webhook)
    {
        var pending = monitor.GetPending(webhook).ToList();
        if (pending.Count <= MaxPendingAlerts)
        {
            return monitor;
        }

        var oldest = pending[0].Alert;
        return monitor.Replace(oldest with { State = AlertDeliveryState.Superseded }).AddSuperseded(webhook, 1);
    }

    private static MonitorRecord AddSuperseded(this MonitorRecord monitor, string webhook, int count) => monitor with
    {
        Superseded = new Dictionary<string, int>(monitor.Superseded)
        {
            [webhook] = Math.Max(0, monitor.Superseded.GetValueOrDefault(webhook) + count),
        },
    };

    private static MonitorRecord Replace(this MonitorRecord monitor, AlertDelivery changed)
    {
        MonitorEntry Update(MonitorEntry entry) =>
            entry with { Alerts = [.. entry.Alerts.Select(alert => alert.Id == changed.Id ? changed : alert)] };
        return monitor with { Outbox = [.. monitor.Outbox.Select(Update)] };
    }
}
