using ScenarioGrid.Client.Monitoring;

namespace ScenarioGrid.Grains.Monitors;

/// <summary>The changes to the outbox of a monitor.</summary>
internal static class OutboxRules
{
    /// <summary>The most alerts that wait for one webhook. Above it, the oldest is superseded.</summary>
    public const int MaxPendingAlerts = 50;

    /// <summary>The most attempts to deliver an alert to a webhook that an update has dropped.</summary>
    private const int MaxAttemptsAfterDrop = 3;

    /// <summary>Adds an alert about an entry for each of some webhooks.</summary>
    public static MonitorRecord Enqueue(this MonitorRecord monitor, MonitorEntry entry, string[] webhooks)
    {
        if (webhooks.Length == 0)
        {
            return monitor;
        }

        // An alert about an outage can be sent before its entry is stored, so its key does not use the entry's number.
        var key = entry.Reason == monitor.Outage
            ? FormattableString.Invariant($"outage{monitor.Outages}")
            : FormattableString.Invariant($"{entry.Number}_{entry.State}");
        AlertDelivery CreateAlert(string webhook, int index) => new(webhook,
            FormattableString.Invariant($"msg_{monitor.Token}_{key}_{index}").ToLowerInvariant(),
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

    /// <summary>Returns the number of earlier alerts that a webhook has missed if it accepts this one.</summary>
    public static int CountMissed(this MonitorRecord monitor, AlertDelivery alert) =>
        monitor.Superseded.GetValueOrDefault(alert.Webhook) + monitor.GetEarlier(alert).Count();

    /// <summary>Records an attempt to deliver an alert. A success supersedes the alerts that it has overtaken.
    /// </summary>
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
        var isDropped = !monitor.Definition.Webhooks.Contains(sent.Webhook);
        if (error is not null && isDropped && attempted.Attempts >= MaxAttemptsAfterDrop)
        {
            return Supersede(monitor, attempted);
        }

        return error is not null
            ? monitor.Replace(attempted)
            : monitor.GetEarlier(sent).Aggregate(monitor, Supersede)
                .Replace(attempted with { State = AlertDeliveryState.Delivered, DeliveredAt = now })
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
        return pending.Count <= MaxPendingAlerts ? monitor : Supersede(monitor, pending[0].Alert);
    }

    private static MonitorRecord Supersede(MonitorRecord monitor, AlertDelivery alert) =>
        monitor.Replace(alert with { State = AlertDeliveryState.Superseded }).AddSuperseded(alert.Webhook, 1);

    private static IEnumerable<AlertDelivery> GetEarlier(this MonitorRecord monitor, AlertDelivery alert) =>
        monitor.GetPending(alert.Webhook).Select(pending => pending.Alert).TakeWhile(other => other.Id != alert.Id);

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
