using Microsoft.Extensions.Logging;
using ScenarioGrid.Client.Monitoring;
using ScenarioGrid.Grains.Alerts;
using ScenarioGrid.Grains.Persistence;

namespace ScenarioGrid.Grains.Monitors;

/// <summary>The delivery of a monitor's outbox. Each webhook receives its alerts in order.</summary>
/// <remarks>
/// Each round starts with the oldest alert, so a webhook that was down receives all of them. An alert that keeps
/// failing lets later ones be tried. It is given up only if one of those is accepted, as it would then be out of date.
/// </remarks>
internal sealed class AlertDispatcher(StoredValue<MonitorRecord> stored, MonitorServices services)
{
    /// <summary>The number of failed attempts after which an alert no longer holds back later ones.</summary>
    private const int MaxBlockingAttempts = 3;

    /// <summary>The time after which a round ends at its next failure. It allows for one timeout.</summary>
    private static readonly TimeSpan MaxRoundTime = TimeSpan.FromSeconds(15);

    private static readonly TimeSpan FirstRetryDelay = TimeSpan.FromSeconds(1);
    private static readonly TimeSpan MaxRetryDelay = TimeSpan.FromMinutes(5);

    /// <summary>The keys of alerts that were accepted although the storage does not record it yet.</summary>
    private readonly HashSet<string> _accepted = [];

    /// <summary>The time of each webhook's next round. It applies while no newer alert has been added.</summary>
    private readonly Dictionary<string, (DateTimeOffset Time, string Newest)> _nextRounds = [];

    /// <summary>The time before which each webhook has asked to get no request, even for a newer alert.</summary>
    private readonly Dictionary<string, DateTimeOffset> _pauses = [];

    /// <summary>Sends the alerts that are due, and returns the time until the next attempt, or null for none.</summary>
    public async Task<TimeSpan?> DeliverAsync()
    {
        if (await stored.GetAsync() is not { Phase: MonitorPhase.Active } monitor)
        {
            return null;
        }

        // A webhook that an update has dropped may still have alerts.
        var queued = monitor.Outbox.SelectMany(entry => entry.Alerts).Select(alert => alert.Webhook);
        var delays = await Task.WhenAll(monitor.Definition.Webhooks.Union(queued).Select(DeliverAsync));
        return delays.Min();
    }

    /// <summary>Sends the alerts of a record that could not be stored, as far as the webhooks accept them.</summary>
    public async Task DeliverUnstoredAsync(MonitorRecord monitor)
    {
        foreach (var webhook in monitor.Definition.Webhooks)
        {
            var unstored = monitor;
            foreach (var (entry, alert) in monitor.GetPending(webhook))
            {
                if (IsPaused(webhook))
                {
                    break;
                }

                var error = await SendAsync(unstored, entry, alert);
                if (error is not null && alert.Attempts < MaxBlockingAttempts)
                {
                    break;
                }

                unstored = unstored.RecordAttempt(alert, error, unstored.CountMissed(alert), entry.Time);
            }
        }
    }

    private async Task<TimeSpan?> DeliverAsync(string webhook)
    {
        while (stored.Value is { Phase: MonitorPhase.Active } monitor && monitor.GetPending(webhook).Any())
        {
            var newest = monitor.GetPending(webhook).Last().Alert.Id;
            var next = _nextRounds.GetValueOrDefault(webhook);
            var wait = next.Time - services.Time.GetUtcNow();
            if (wait > TimeSpan.Zero && (next.Newest == newest || IsPaused(webhook)))
            {
                return wait;
            }

            await RunRoundAsync(monitor, webhook, newest);
        }

        return null;
    }

    /// <summary>Tries the waiting alerts in order, until one is accepted or must be tried again first.</summary>
    private async Task RunRoundAsync(MonitorRecord monitor, string webhook, string newest)
    {
        var end = services.Time.GetUtcNow() + MaxRoundTime;
        foreach (var (entry, alert) in monitor.GetPending(webhook))
        {
            var error = await SendAsync(monitor, entry, alert);
            var now = services.Time.GetUtcNow();
            var attempts = alert.Attempts + 1;
            _nextRounds[webhook] = (error is null ? now : GetRetryTime(alert, now), newest);
            await stored.UpdateAsync(current => current?.RecordAttempt(alert, error, monitor.CountMissed(alert), now));
            _accepted.Remove(alert.Id);
            if (error is null || attempts < MaxBlockingAttempts || now > end || IsPaused(webhook))
            {
                return;
            }
        }
    }

    private bool IsPaused(string webhook) => _pauses.GetValueOrDefault(webhook) > services.Time.GetUtcNow();

    /// <summary>Returns the time of the next attempt. The backoff starts at the end of any pause.</summary>
    private DateTimeOffset GetRetryTime(AlertDelivery alert, DateTimeOffset now)
    {
        var backoff = Backoff.GetDelay(alert.Attempts + 1, FirstRetryDelay, MaxRetryDelay);
        var start = new[] { now, _pauses.GetValueOrDefault(alert.Webhook) }.Max();
        return new[] { start + Backoff.AddJitter(backoff, alert.Id), now + MaxRetryDelay }.Min();
    }

    private async Task<string?> SendAsync(MonitorRecord monitor, MonitorEntry entry, AlertDelivery alert)
    {
        if (_accepted.Contains(alert.Id))
        {
            return null;
        }

        var name = monitor.Definition.Name;
        var superseded = monitor.CountMissed(alert);
        var message = AlertMessage.Create(monitor.Owner, name, entry, superseded, services.Options.PublicUrl);
        var failure = await services.Sender.SendAsync(alert.Webhook, alert.Id, message.ToJson());
        if (failure is null)
        {
            _accepted.Add(alert.Id);
        }
        else
        {
            _pauses[alert.Webhook] = services.Time.GetUtcNow() + new[] { failure.RetryAfter, MaxRetryDelay }.Min();
            services.Log.LogWarning("alert {Alert} of monitor {Monitor} of {Owner} did not reach {Webhook}: {Error}",
                alert.Id, name, monitor.Owner, alert.Webhook, failure.Reason);
        }

        return failure?.Reason;
    }
}
