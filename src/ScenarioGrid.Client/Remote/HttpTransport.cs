using System.Globalization;
using System.Net;
using System.Net.Http.Headers;
using System.Net.Sockets;
using System.Security.Authentication;
using System.Text;
using System.Text.Json;
using ScenarioGrid.Client.Contracts;
using ScenarioGrid.Engine.Network;

namespace ScenarioGrid.Client.Remote;

/// <summary>A connection to the HTTP API of a cluster, which the clients of its services share.</summary>
/// <remarks>If a silo does not respond, the next call goes to the next URL.</remarks>
public sealed class HttpTransport : IDisposable
{
    private const int MaxResponseBytes = 256 << 20;
    private const string Yaml = "application/yaml";

    private static readonly TimeSpan ConnectTimeout = TimeSpan.FromSeconds(3);

    /// <summary>
    /// The timeout of a request. It is longer than the 10 s after which a silo itself reports a timeout.
    /// </summary>
    private static readonly TimeSpan CallTimeout = TimeSpan.FromSeconds(15);

    private readonly IReadOnlyList<Uri> _urls;
    private readonly HttpClient _http;
    private int _currentUrl;
    private volatile bool _hasConnected;

    /// <summary>Creates a connection.</summary>
    /// <param name="urls">The URLs of one or more silos of the same cluster.</param>
    /// <param name="token">The bearer token, or null.</param>
    public HttpTransport(IReadOnlyList<Uri> urls, string? token)
    {
        _urls = urls;
        var handler = HttpHandlers.Create(settings => settings.ConnectTimeout = ConnectTimeout);
        _http = new HttpClient(handler)
        {
            Timeout = Timeout.InfiniteTimeSpan, MaxResponseContentBufferSize = MaxResponseBytes,
        };
        if (token is not null)
        {
            _http.DefaultRequestHeaders.Authorization = new AuthenticationHeaderValue("Bearer", token);
        }
    }

    public void Dispose() => _http.Dispose();

    internal static string Format(long number) => number.ToString(CultureInfo.InvariantCulture);

    /// <summary>Formats the parameters that are not null as a query string, which may be empty.</summary>
    internal static string FormatQuery(params (string Name, object? Value)[] parameters)
    {
        var pairs = parameters.Where(parameter => parameter.Value is not null).Select(parameter =>
            $"{parameter.Name}={Uri.EscapeDataString(FormattableString.Invariant($"{parameter.Value}"))}").ToList();
        return pairs.Count == 0 ? "" : "?" + string.Join('&', pairs);
    }

    internal static ByteArrayContent CreateYamlContent(string text)
    {
        var body = new ByteArrayContent(Encoding.UTF8.GetBytes(text));
        body.Headers.ContentType = new MediaTypeHeaderValue(Yaml);
        return body;
    }

    /// <summary>Sends a request whose response has no content.</summary>
    internal Task SendAsync(HttpMethod method, string path) =>
        SendAsync(method, path, null, _ => Task.FromResult(true));

    internal static JsonContent CreateJsonContent(object value) =>
        JsonContent.Create(value, options: ApiDocuments.Options);

    /// <summary>Sends a value as JSON, and reads the response as JSON.</summary>
    internal Task<T> SendJsonAsync<T>(HttpMethod method, string path, object value) =>
        RequestJsonAsync<T>(method, path, () => CreateJsonContent(value));

    internal Task<T> RequestJsonAsync<T>(HttpMethod method, string path, Func<HttpContent>? body = null) =>
        SendAsync(method, path, body, ReadJsonAsync<T>);

    /// <summary>Sends a campaign or an instance, which the silo may take long to bind, and reads the response as JSON.
    /// </summary>
    internal Task<T> SendForBindingAsync<T>(
        HttpMethod method, string path, Func<HttpContent> body, CancellationToken stop) =>
        SendAsync(method, path, body, ReadJsonAsync<T>, isBound: true, stop);

    internal async Task<T> SendAsync<T>(
        HttpMethod method, string path, Func<HttpContent>? body, Func<HttpContent, Task<T>> read, bool isBound = false,
        CancellationToken stop = default)
    {
        var urlIndex = _currentUrl;
        try
        {
            using var request = new HttpRequestMessage(method, new Uri(_urls[urlIndex], path));
            request.Content = body?.Invoke();
            using var timeout = CancellationTokenSource.CreateLinkedTokenSource(stop);
            timeout.CancelAfter(CallTimeout);
            if (isBound && _urls.Count > 1)
            {
                // A frozen silo would otherwise be noticed only after the long timeout, when it is too late to retry.
                using var probe = await _http.GetAsync(new Uri(_urls[urlIndex], "health/live"), timeout.Token);
            }

            timeout.CancelAfter(isBound ? BindingTimeout.Value : CallTimeout);
            using var response = await _http.SendAsync(request, timeout.Token);
            _hasConnected = true;
            return response.IsSuccessStatusCode
                ? await read(response.Content)
                : throw await CreateErrorAsync(response);
        }
        catch (HttpRequestException e) when (e.HttpRequestError == HttpRequestError.ConfigurationLimitExceeded)
        {
            throw new GridException(GridErrorCode.Protocol, $"the response of {_urls[urlIndex].Authority} exceeds "
                + $"{MaxResponseBytes >> 20} MiB; check that it is a ScenarioGrid cluster");
        }
        catch (HttpRequestException e) when (FindLastingProblem(e) is { } problem)
        {
            throw new ClusterConnectionException(ConnectionFailure.Unreachable, problem);
        }
        catch (Exception e) when (e is HttpRequestException or IOException or OperationCanceledException
            or LostConnectionException { IsBusy: false })
        {
            stop.ThrowIfCancellationRequested();

            // Calls may run concurrently. Only the first one to fail advances the client to the next URL.
            Interlocked.CompareExchange(ref _currentUrl, (urlIndex + 1) % _urls.Count, urlIndex);
            var reason = e is OperationCanceledException ? "the request timed out" : e.GetBaseException().Message;
            throw e as LostConnectionException ?? new LostConnectionException(Explain(e, _urls[urlIndex]) ?? reason);
        }
        catch (Exception e) when (e is JsonException or FormatException or NotSupportedException)
        {
            throw new GridException(
                GridErrorCode.Protocol,
                $"{_urls[urlIndex].Authority} does not respond like a ScenarioGrid cluster: {e.Message}");
        }
    }

    /// <summary>Describes an unknown host or a failed TLS handshake. Returns null for any other error.</summary>
    internal static string? Explain(Exception error, Uri url) => error.InnerException switch
    {
        SocketException { SocketErrorCode: SocketError.HostNotFound } =>
            $"the host {url.Host} is unknown; check the address of the cluster",
        AuthenticationException tls => $"{url.Authority} has no certificate that this machine accepts "
            + $"({tls.Message.TrimEnd('.')}); check the address, or add its issuer to the trusted certificates",
        _ => null,
    };

    /// <remarks>Waiting helps if another silo may respond, or if this one has done so before.</remarks>
    private string? FindLastingProblem(Exception error) =>
        !_hasConnected && _urls is [var url] ? Explain(error, url) : null;

    private static async Task<T> ReadJsonAsync<T>(HttpContent content) =>
        await content.ReadFromJsonAsync<T>(ApiDocuments.Options) ?? throw new JsonException("the response is empty");

    /// <summary>
    /// Converts an error response to an exception. Transient errors become a <see cref="LostConnectionException"/>.
    /// </summary>
    private static async Task<Exception> CreateErrorAsync(HttpResponseMessage response)
    {
        var problem = await ReadProblemAsync(response);
        var wait = response.Headers.RetryAfter?.Delta;
        if (problem is not null)
        {
            return GridErrorCodeText.Parse(problem.Code) switch
            {
                GridErrorCode.StoreDown or GridErrorCode.Timeout =>
                    new LostConnectionException(problem.Detail, wait: wait),
                GridErrorCode.RateLimited => new LostConnectionException(problem.Detail, isBusy: true, wait),
                _ => GridException.FromResponse(problem.Code, problem.Detail),
            };
        }

        return response.StatusCode switch
        {
            HttpStatusCode.BadGateway or HttpStatusCode.ServiceUnavailable or HttpStatusCode.GatewayTimeout =>
                new LostConnectionException($"HTTP {(int)response.StatusCode}", wait: wait),
            HttpStatusCode.Unauthorized => new GridException(GridErrorCode.Unauthenticated, "a token is needed"),
            _ => new GridException(GridErrorCode.Protocol, $"HTTP {(int)response.StatusCode} from "
                + $"{response.RequestMessage!.RequestUri!.Authority}, which may not be a ScenarioGrid cluster"),
        };
    }

    private static async Task<ProblemDocument?> ReadProblemAsync(HttpResponseMessage response)
    {
        try
        {
            var problem = await response.Content.ReadFromJsonAsync<ProblemDocument>(ApiDocuments.Options);
            return problem is { Code.Length: > 0 } ? problem : null;
        }
        catch (Exception e) when (e is JsonException or NotSupportedException)
        {
            return null;
        }
    }
}
