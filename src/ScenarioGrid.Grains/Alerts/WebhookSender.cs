using System.Globalization;
using System.Net.Http.Headers;
using System.Security.Cryptography;
using System.Text;
using ScenarioGrid.Engine.Network;
using ScenarioGrid.Grains.Settings;

namespace ScenarioGrid.Grains.Alerts;

/// <summary>The delivery of alerts by HTTP, signed according to the Standard Webhooks specification.</summary>
/// <remarks>
/// Redirects are not followed, so a silo contacts only the configured address. The URL is a secret, and the message of
/// an exception can contain part of it, so errors are reported by their category alone.
/// </remarks>
internal sealed class WebhookSender(MonitoringOptions options, TimeProvider time) : IAlertSender, IDisposable
{
    private const int TimeoutSeconds = 10;

    private readonly HttpClient _http = new(HttpHandlers.Create(settings =>
    {
        settings.UseCookies = false;
        settings.ActivityHeadersPropagator = null;
    }))
    {
        Timeout = TimeSpan.FromSeconds(TimeoutSeconds),
    };

    /// <summary>Returns the value of the header <c>webhook-signature</c>.</summary>
    public static string Sign(ReadOnlySpan<byte> key, string id, string timestamp, byte[] body)
    {
        byte[] content = [.. Encoding.UTF8.GetBytes($"{id}.{timestamp}."), .. body];
        return "v1," + Convert.ToBase64String(HMACSHA256.HashData(key, content));
    }

    public async Task<AlertFailure?> SendAsync(string webhook, string id, byte[] body)
    {
        if (!options.Webhooks.TryGetValue(webhook, out var target))
        {
            return new("this silo has no webhook of that name");
        }

        var timestamp = time.GetUtcNow().ToUnixTimeSeconds().ToString(CultureInfo.InvariantCulture);
        using var request = new HttpRequestMessage(HttpMethod.Post, target.Url);
        request.Content = new ByteArrayContent(body);
        request.Content.Headers.ContentType = new MediaTypeHeaderValue("application/json");
        request.Headers.Add("webhook-id", id);
        request.Headers.Add("webhook-timestamp", timestamp);
        request.Headers.Add("webhook-signature", Sign(target.SigningKey.Span, id, timestamp, body));
        request.Headers.Add("Idempotency-Key", id);
        try
        {
            using var response = await _http.SendAsync(request, HttpCompletionOption.ResponseHeadersRead);
            var reason = FormattableString.Invariant($"the webhook responded with HTTP {(int)response.StatusCode}");
            return response.IsSuccessStatusCode ? null : new(reason, GetWait(response.Headers.RetryAfter));
        }
        catch (HttpRequestException e)
        {
            return new($"the request failed ({e.HttpRequestError})");
        }
        catch (OperationCanceledException)
        {
            return new(FormattableString.Invariant($"the webhook did not respond within {TimeoutSeconds} s"));
        }
    }

    public void Dispose() => _http.Dispose();

    private TimeSpan GetWait(RetryConditionHeaderValue? header)
    {
        var wait = header?.Delta ?? header?.Date - time.GetUtcNow();
        return wait > TimeSpan.Zero ? wait.Value : TimeSpan.Zero;
    }
}
