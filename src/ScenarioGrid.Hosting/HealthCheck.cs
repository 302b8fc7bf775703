using System.Net;
using ScenarioGrid.Engine.Network;
using ScenarioGrid.Hosting.Settings;

namespace ScenarioGrid.Hosting;

/// <summary>A client for the health endpoints. The container image has no other HTTP client, such as curl.</summary>
internal static class HealthCheck
{
    private static readonly TimeSpan RequestTimeout = TimeSpan.FromSeconds(5);

    /// <summary>Requests a URL once.</summary>
    /// <returns>The exit code: 0 if the status is 200, otherwise 1.</returns>
    public static async Task<int> RunAsync(string url)
    {
        if (!Uri.TryCreate(url, UriKind.Absolute, out var uri) || uri.Scheme is not ("http" or "https"))
        {
            await Console.Error.WriteLineAsync($"scenariogrid silo: {url} is not an HTTP URL");
            return SiloExitCode.Unhealthy;
        }

        using var client = new HttpClient(HttpHandlers.Create()) { Timeout = RequestTimeout };
        try
        {
            using var response = await client.GetAsync(uri);
            return response.StatusCode == HttpStatusCode.OK ? SiloExitCode.Ok : SiloExitCode.Unhealthy;
        }
        catch (Exception e) when (e is HttpRequestException or OperationCanceledException)
        {
            await Console.Error.WriteLineAsync($"scenariogrid silo: {uri}: {e.Message}");
            return SiloExitCode.Unhealthy;
        }
    }
}
