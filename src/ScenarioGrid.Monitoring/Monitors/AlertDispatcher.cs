using Microsoft.Extensions.Logging;
using ScenarioGrid.Client.Monitoring;
using ScenarioGrid.Monitoring.Alerts;
using ScenarioGrid.Monitoring.Persistence;

namespace ScenarioGrid.Monitoring.Monitors;

/// <summary>The delivery of a monitor's outbox. Each webhook receives its alerts in order and at least once.</summary>
internal sealed class AlertDispatcher(StoredValue<MonitorRecord> stored, MonitorServices services)
{
    private static readonly TimeSpan FirstRetryDelay = TimeSpan.FromSeconds(1);
    private static readonly TimeSpan MaxRetryDelay = TimeSpan.FromMinutes(5);

    /// <summary>The keys of alerts that were accepted although the storage does not record it yet.</summary>
    private readonly HashSet<string> _accepted = [];

    private readonly Dictionary<string, DateTimeOffset> _nextAttempts = [];

    /// <summary>Sends the alerts that are due, and returns the time until the next attempt, or null for none.</summary>
    public async Task<TimeSpan?> DeliverAsync()
    {
        if (await stored.GetAsync() is not { Phase: MonitorPhase.Active } monitor)
        {
            return null;
        }

        var delays = await Task.WhenAll(monitor.Definition.Webhooks.Select(DeliverAsync));
        return delays.Min();
    }

    /// <summary>Sends the alerts of a record that could not be stored, as far as the webhooks accept them.</summary>
    public async Task DeliverUnstoredAsync(MonitorRecord monitor)
    {
        foreach (var webhook in monitor.Definition.Webhooks)
        {
            foreach (var (entry, alert) in monitor.GetPending(webhook))
            {
                if (await SendAsync(monitor, entry, alert) is not null)
                {
                    break;
                }
            }
        }
    }

    private async Task<TimeSpan?> DeliverAsync(string webhook)
    {
        while (stored.Value is { Phase: MonitorPhase.Active } monitor && monitor.GetPending(webhook).Any())
        {
            var wait = _nextAttempts.GetValueOrDefault(webhook) - services.Time.GetUtcNow();
            if (wait > TimeSpan.Zero)
            {
                return wait;
            }

            var (entry, alert) = monitor.GetPending(webhook).First();
            var error = await SendAsync(monitor, entry, alert);
            var now = services.Time.GetUtcNow();
            if (error is not null)
            {
                _nextAttempts[webhook] = now + Backoff.GetDelay(alert.Attempts + 1, FirstRetryDelay, MaxRetryDelay);
            }

            var reported = monitor.Superseded.GetValueOrDefault(webhook);
            await stored.UpdateAsync(current => current?.RecordAttempt(alert, error, reported, now));
            _accepted.Remove(alert.Id);
        }

        return null;
    }

    private async Task<string?> SendAsync(MonitorRecord monitor, MonitorEntry entry, AlertDelivery alert)
    {
        if (_accepted.Contains(alert.Id))
        {
            return null;
        }

        var name = monitor.Definition.Name;
        var superseded = monitor.Superseded.GetValueOrDefault(alert.Webhook);
        var message = AlertMessage.Create(monitor.Owner, name, entry, superseded, services.Options.PublicUrl);
        var error = await services.Sender.SendAsync(alert.Webhook, alert.Id, message.ToJson());
        if (error is null)
        {
            _accepted.Add(alert.Id);
        }
        else
        {
            services.Log.LogWarning("alert {Alert} of monitor {Monitor} of {Owner} did not reach {Webhook}: {Error}",
                alert.Id, name, monitor.Owner, alert.Webhook, error);
        }

        return error;
    }
}
