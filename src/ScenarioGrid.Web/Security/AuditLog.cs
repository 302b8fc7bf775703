using System.Security.Cryptography;
using Microsoft.AspNetCore.Http;
using Microsoft.Extensions.Logging;
using ScenarioGrid.Client.Contracts;

namespace ScenarioGrid.Web.Security;

/// <summary>One line per submission, end of a campaign, and denial: who, what, from where.</summary>
/// <remarks>What the grid was asked to change it changes, also when the caller does not wait for the answer. So the
/// line is written when the change is made, and only the request ends with its caller.</remarks>
public sealed class AuditLog(ILoggerFactory loggers)
{
    /// <summary>The log category of audit events.</summary>
    public const string Category = "audit";

    private readonly ILogger _log = loggers.CreateLogger(Category);

    /// <summary>A campaign is handed in.</summary>
    /// <param name="context">The request.</param>
    /// <param name="spec">The bytes of its text; their hash is logged.</param>
    /// <param name="answer">What the grid will answer.</param>
    public Task SubmittedAsync(HttpContext context, byte[] spec, Task<SubmitResponse> answer) =>
        MadeAsync(context, answer, by =>
        _log.LogInformation(
            "submit campaign={Campaign} spec={Hash} by={Name} token={Token} from={Address}",
            answer.Result.Campaign, Convert.ToHexStringLower(SHA256.HashData(spec)), by.Name, by.Token, by.Address));

    /// <summary>A campaign is cancelled, retried or removed.</summary>
    public Task ChangedAsync(HttpContext context, string what, string campaign, Task change) =>
        MadeAsync(context, change, by =>
        _log.LogInformation(
            "{What} campaign={Campaign} by={Name} token={Token} from={Address}",
            what, campaign, by.Name, by.Token, by.Address));

    /// <summary>Logs the submission of a model check once it is admitted.</summary>
    /// <param name="context">The request.</param>
    /// <param name="model">The bytes of the model file; their hash is logged.</param>
    /// <param name="answer">The grid's pending answer.</param>
    public Task CheckSubmittedAsync(HttpContext context, byte[] model, Task<CheckJob> answer) =>
        MadeAsync(context, answer, by => _log.LogInformation(
            "submit check={Check} spec={Hash} by={Name} token={Token} from={Address}",
            answer.Result.Id, Convert.ToHexStringLower(SHA256.HashData(model)), by.Name, by.Token, by.Address));

    /// <summary>Logs the cancellation of a model check once it is stored.</summary>
    public Task CheckCancelledAsync(HttpContext context, string check, Task change) =>
        MadeAsync(context, change, by => _log.LogInformation(
            "cancel check={Check} by={Name} token={Token} from={Address}", check, by.Name, by.Token, by.Address));

    /// <summary>Logs the first chunk of a table once it is stored.</summary>
    public Task UploadStartedAsync(HttpContext context, TableChunk chunk, Task change) =>
        MadeAsync(context, change, by =>
        _log.LogInformation(
            "upload table={Hash} bytes={Length} by={Name} token={Token} from={Address}",
            chunk.Hash, chunk.Length, by.Name, by.Token, by.Address));

    /// <summary>A silo is asked to end.</summary>
    public Task DrainedAsync(HttpContext context, string silo, Task change) => MadeAsync(context, change, by =>
        _log.LogInformation(
            "drain silo={Silo} by={Name} token={Token} from={Address}", silo, by.Name, by.Token, by.Address));

    /// <summary>A request was refused.</summary>
    public void Denied(HttpContext context, string why)
    {
        var by = By.Of(context);
        _log.LogWarning(
            "denied {Method} {Path} by={Name} token={Token} from={Address}: {Why}",
            context.Request.Method, context.Request.Path.Value, by.Name, by.Token, by.Address, why);
    }

    private static Task MadeAsync(HttpContext context, Task change, Action<By> write)
    {
        var by = By.Of(context);
        return Write().WaitAsync(context.RequestAborted);

        async Task Write()
        {
            await change;
            write(by);
        }
    }

    /// <summary>Who asks, as it is known while the request lasts.</summary>
    private sealed record By(string Name, string Token, string Address)
    {
        public static By Of(HttpContext context) => new(
            context.User.Identity?.Name ?? "-", context.TokenIdOf() ?? "-",
            context.Connection.RemoteIpAddress?.ToString() ?? "-");
    }
}
