using System.Security.Cryptography;
using Microsoft.AspNetCore.Http;
using Microsoft.Extensions.Logging;
using ScenarioGrid.Client.Contracts;
using ScenarioGrid.Client.Monitoring;

namespace ScenarioGrid.Web.Security;

/// <summary>
/// The log of changes and denied requests. Each event names the user, the token and the client address.
/// </summary>
/// <remarks>
/// The cluster completes a change even if the client disconnects. The event is therefore logged when the change
/// completes, whether or not the request is still active.
/// </remarks>
public sealed class AuditLog(ILoggerFactory loggers)
{
    /// <summary>The log category of audit events.</summary>
    public const string Category = "audit";

    private readonly ILogger _log = loggers.CreateLogger(Category);

    /// <summary>Logs the submission of a campaign once it is accepted.</summary>
    /// <param name="context">The request.</param>
    /// <param name="spec">The bytes of the campaign file; their hash is logged.</param>
    /// <param name="task">The pending response.</param>
    public Task LogSubmissionAsync(HttpContext context, byte[] spec, Task<SubmitResponse> task) =>
        LogWhenDoneAsync(context, task, by => _log.LogInformation(
            "submit campaign={Campaign} spec={Hash} by={Name} token={Token} from={Address}",
            task.Result.Campaign, Convert.ToHexStringLower(SHA256.HashData(spec)), by.Name, by.Token, by.Address));

    /// <summary>Logs the cancellation, retry or removal of a campaign once it is stored.</summary>
    public Task LogChangeAsync(HttpContext context, string action, string campaign, Task change) =>
        LogWhenDoneAsync(context, change, by => _log.LogInformation(
            "{Action} campaign={Campaign} by={Name} token={Token} from={Address}",
            action, campaign, by.Name, by.Token, by.Address));

    /// <summary>Logs the first chunk of a table once it is stored.</summary>
    public Task LogUploadAsync(HttpContext context, TableChunk chunk, Task change) =>
        LogWhenDoneAsync(context, change, by => _log.LogInformation(
            "upload table={Hash} bytes={Length} by={Name} token={Token} from={Address}",
            chunk.Hash, chunk.Length, by.Name, by.Token, by.Address));

    /// <summary>Logs a snapshot once it is stored.</summary>
    public Task LogPushAsync(HttpContext context, string instance, Task<PushResponse> task) =>
        LogWhenDoneAsync(context, task, by => _log.LogInformation(
            "push instance={Instance} version={Version} snapshot={Hash} by={Name} token={Token} from={Address}",
            instance, task.Result.Snapshot.Version, task.Result.Snapshot.Hash, by.Name, by.Token, by.Address));

    /// <summary>Logs a refresh schedule once it is stored.</summary>
    public Task LogScheduleAsync(HttpContext context, string instance, RefreshSchedule schedule, Task change) =>
        LogWhenDoneAsync(context, change, by => _log.LogInformation(
            "schedule instance={Instance} endpoint={Endpoint} import={Import} contract={Contract} by={Name} "
                + "token={Token} from={Address}",
            instance, schedule.Endpoint, schedule.Import, schedule.Address, by.Name, by.Token, by.Address));

    /// <summary>Logs a refresh, the end of a schedule or the removal of an instance once it is stored.</summary>
    public Task LogInstanceChangeAsync(HttpContext context, string action, string instance, Task change) =>
        LogWhenDoneAsync(context, change, by => _log.LogInformation(
            "{Action} instance={Instance} by={Name} token={Token} from={Address}",
            action, instance, by.Name, by.Token, by.Address));

    /// <summary>Logs a new monitor once it is stored.</summary>
    /// <param name="context">The request.</param>
    /// <param name="monitor">The monitor.</param>
    /// <param name="spec">The bytes of the campaign file; their hash is logged.</param>
    /// <param name="change">The pending response.</param>
    public Task LogMonitorAdditionAsync(HttpContext context, MonitorDefinition monitor, byte[] spec, Task change) =>
        LogWhenDoneAsync(context, change, by => _log.LogInformation(
            "add monitor={Monitor} spec={Hash} webhooks={Webhooks} by={Name} token={Token} from={Address}",
            monitor.Name, Convert.ToHexStringLower(SHA256.HashData(spec)), string.Join(',', monitor.Webhooks),
            by.Name, by.Token, by.Address));

    /// <summary>Logs that a monitor was paused, resumed or removed, once the change is stored.</summary>
    public Task LogMonitorChangeAsync(HttpContext context, string action, string monitor, Task change) =>
        LogWhenDoneAsync(context, change, by => _log.LogInformation(
            "{Action} monitor={Monitor} by={Name} token={Token} from={Address}",
            action, monitor, by.Name, by.Token, by.Address));

    /// <summary>Logs a request to drain a silo once it is stored.</summary>
    public Task LogDrainAsync(HttpContext context, string silo, Task change) => LogWhenDoneAsync(context, change, by =>
        _log.LogInformation(
            "drain silo={Silo} by={Name} token={Token} from={Address}", silo, by.Name, by.Token, by.Address));

    /// <summary>Logs a request that was denied.</summary>
    public void LogDenial(HttpContext context, string reason)
    {
        var by = Requester.From(context);
        _log.LogWarning(
            "denied {Method} {Path} by={Name} token={Token} from={Address}: {Reason}",
            context.Request.Method, context.Request.Path.Value, by.Name, by.Token, by.Address, reason);
    }

    private static Task LogWhenDoneAsync(HttpContext context, Task change, Action<Requester> write)
    {
        var by = Requester.From(context);
        return WaitAndLogAsync().WaitAsync(context.RequestAborted);

        async Task WaitAndLogAsync()
        {
            await change;
            write(by);
        }
    }

    /// <summary>
    /// The identity of the client, copied from the request so that it can be logged after the request ends.
    /// </summary>
    private sealed record Requester(string Name, string Token, string Address)
    {
        public static Requester From(HttpContext context) => new(
            context.User.Identity?.Name ?? "-", context.GetTokenId() ?? "-",
            context.Connection.RemoteIpAddress?.ToString() ?? "-");
    }
}
