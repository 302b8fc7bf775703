using System.Net;
using System.Net.Http.Headers;
using System.Text;
using System.Text.Json;
using System.Text.Json.Serialization;
using Nethereum.JsonRpc.Client;
using Nethereum.JsonRpc.Client.RpcMessages;
using ScenarioGrid.Engine.Network;

namespace ScenarioGrid.Import.Rpc;

/// <summary>An HTTP transport for Nethereum that retries, bounds each response and hides the endpoint.</summary>
/// <remarks>Nethereum's own transport has one timeout per process, and puts the URL into its exceptions.</remarks>
internal sealed class RetryingRpcClient : ClientBase, IDisposable
{
    private const int MaxResponseBytes = 32 << 20;
    private const int MaxJsonDepth = 16;

    /// <summary>With the default delays, a busy provider gets about three minutes to recover.</summary>
    private const int MaxAttemptsWhenBusy = 11;

    /// <summary>A node that lags or restarts gets about 30 seconds.</summary>
    private const int MaxAttemptsInFault = 8;

    /// <summary>An answer that is probably final is doubted for about 4 seconds.</summary>
    private const int MaxAttemptsInDoubt = 5;

    private const int MaxAttemptsBeforeShrinking = 2;
    private const int MaxAttemptsOtherwise = 3;

    private static readonly JsonSerializerOptions Json =
        new() { DefaultIgnoreCondition = JsonIgnoreCondition.WhenWritingNull };

    private readonly RpcOptions _options;
    private readonly Action<string> _onLongWait;
    private readonly CancellationToken _stop;
    private readonly HttpClient _http;
    private bool _hasAnswered;

    /// <param name="options">The settings.</param>
    /// <param name="onLongWait">Receives a message before each wait of several seconds.</param>
    /// <param name="stop">Cancels all requests.</param>
    public RetryingRpcClient(RpcOptions options, Action<string> onLongWait, CancellationToken stop)
    {
        _options = options;
        _onLongWait = onLongWait;
        _stop = stop;

        var handler = options.Handler
            ?? HttpHandlers.Create(settings => settings.AutomaticDecompression = DecompressionMethods.All);
        _http = new HttpClient(handler, disposeHandler: options.Handler is null)
        {
            Timeout = options.Timeout,
            MaxResponseContentBufferSize = MaxResponseBytes,
        };
        _http.DefaultRequestHeaders.UserAgent.ParseAdd("ScenarioGrid");
        if (options.Endpoint.BasicCredentials is { } credentials)
        {
            _http.DefaultRequestHeaders.Authorization = new AuthenticationHeaderValue("Basic", credentials);
        }
    }

    /// <summary>The number of HTTP requests so far, including those that failed.</summary>
    public int RequestCount { get; private set; }

    public void Dispose() => _http.Dispose();

    /// <summary>Runs a request of Nethereum until it gives a usable result.</summary>
    /// <param name="request">Sends the request.</param>
    /// <param name="read">Converts the result, or throws an <see cref="RpcRejectionException"/>.</param>
    /// <param name="canShrink">True if the caller can make a smaller request, so that waiting is not the only remedy.
    /// </param>
    /// <exception cref="RpcRejectionException">The request failed, and retries did not help.</exception>
    public async Task<T> RequestAsync<TResult, T>(
        Func<IClient, Task<TResult>> request, Func<TResult, T> read, bool canShrink = false)
    {
        for (var attempt = 1; ; attempt++)
        {
            try
            {
                var value = read(await DecodeAsync(request));
                _hasAnswered = true;
                return value;
            }
            catch (RpcRejectionException e) when (attempt < GetMaxAttempts(e, canShrink))
            {
                await WaitAsync(attempt, e.Message, e.RetryAfter);
            }
        }
    }

    /// <summary>Waits after a failed attempt. The delay doubles with the attempt's number, which starts at 1.</summary>
    public Task WaitAsync(int attempt, string reason, TimeSpan? retryAfter = null)
    {
        var backoff = _options.RetryDelay * (1 << (attempt - 1));
        var wanted = retryAfter > backoff ? retryAfter.Value : backoff;
        var delay = wanted < _options.MaxRetryDelay ? wanted : _options.MaxRetryDelay;
        if (delay >= TimeSpan.FromSeconds(4))
        {
            _onLongWait($"waiting {delay.TotalSeconds:0} s for the provider ({reason})");
        }

        return Task.Delay(delay, _stop);
    }

    public override Task<RpcResponseMessage> SendAsync(RpcRequestMessage rpcRequestMessage, string? route = null) =>
        SendOnceAsync(rpcRequestMessage);

    /// <summary>Sends the requests one by one, because many providers limit or reject JSON-RPC batches.</summary>
    protected override async Task<RpcResponseMessage[]> SendAsync(RpcRequestMessage[] requests)
    {
        var responses = new List<RpcResponseMessage>();
        foreach (var request in requests)
        {
            responses.Add(await SendAsync(request));
        }

        return [.. responses];
    }

    private static RejectionCause Classify(HttpStatusCode status) => status switch
    {
        HttpStatusCode.TooManyRequests => RejectionCause.Busy,
        HttpStatusCode.ServiceUnavailable => RejectionCause.Unavailable,
        HttpStatusCode.Unauthorized or HttpStatusCode.Forbidden or HttpStatusCode.PaymentRequired =>
            RejectionCause.NotAllowed,
        HttpStatusCode.RequestEntityTooLarge => RejectionCause.TooLarge,
        HttpStatusCode.RequestTimeout or HttpStatusCode.GatewayTimeout => RejectionCause.Timeout,
        _ => RejectionCause.Unknown,
    };

    /// <summary>Returns the JSON value of a response, or an undefined value if it is not JSON.</summary>
    private static JsonElement Parse(byte[] body)
    {
        // The parser allocates for every value. The largest accepted response of logs has about 800,000.
        const int MaxValues = 1_000_000;
        if (body.AsSpan().CountAny(",[{"u8) > MaxValues)
        {
            throw new RpcRejectionException(RejectionCause.TooLarge, $"the response exceeds {MaxValues} values");
        }

        try
        {
            return JsonElement.Parse(body, new JsonDocumentOptions { MaxDepth = MaxJsonDepth });
        }
        catch (JsonException)
        {
            return default;
        }
    }

    private static JsonElement? FindField(JsonElement value, string name) =>
        value.ValueKind == JsonValueKind.Object && value.TryGetProperty(name, out var field) ? field : null;

    private int GetMaxAttempts(RpcRejectionException rejection, bool canShrink) => rejection.Cause switch
    {
        RejectionCause.Reverted => 1,
        RejectionCause.TooLarge when canShrink => 1,
        _ when canShrink && rejection.MayBeTooLarge => MaxAttemptsBeforeShrinking,
        RejectionCause.Busy or RejectionCause.Unavailable => MaxAttemptsWhenBusy,
        RejectionCause.Timeout or RejectionCause.NotAllowed => MaxAttemptsOtherwise,
        RejectionCause.Empty or RejectionCause.MissingState => MaxAttemptsInDoubt,

        // An endpoint that has never answered is probably wrong.
        _ => _hasAnswered ? MaxAttemptsInFault : MaxAttemptsInDoubt,
    };

    private async Task<T> DecodeAsync<T>(Func<IClient, Task<T>> request)
    {
        try
        {
            return await request(this);
        }
        catch (Exception e) when (e is not (RpcRejectionException or OperationCanceledException))
        {
            // Nethereum throws many types of exception, including Exception itself, with text from the node.
            throw new RpcRejectionException(RejectionCause.Unknown, "the node's result has the wrong format");
        }
    }

    private async Task<RpcResponseMessage> SendOnceAsync(RpcRequestMessage request)
    {
        _stop.ThrowIfCancellationRequested();
        RequestCount++;
        var json = JsonSerializer.Serialize(request, Json);
        using var content = new StringContent(json, Encoding.UTF8, "application/json");
        try
        {
            using var response = await _http.PostAsync(_options.Endpoint.Url, content, _stop);
            var body = Parse(await response.Content.ReadAsByteArrayAsync(_stop));
            var error = FindField(body, "error");
            var hasError = error is { ValueKind: not JsonValueKind.Null };
            if (!response.IsSuccessStatusCode || hasError || FindField(body, "result") is not { } result)
            {
                throw Reject(response, hasError ? error : null);
            }

            object? value = result.ValueKind == JsonValueKind.Null ? null : result;
            return new RpcResponseMessage(request.Id, value);
        }
        catch (HttpRequestException e) when (e.HttpRequestError == HttpRequestError.ConfigurationLimitExceeded)
        {
            throw new RpcRejectionException(RejectionCause.TooLarge, $"the response exceeds {MaxResponseBytes} bytes");
        }
        catch (Exception e) when (e is HttpRequestException or IOException or InvalidDataException)
        {
            // The exception's message may contain the host.
            var error = (e as HttpRequestException)?.HttpRequestError ?? HttpRequestError.InvalidResponse;

            // A node may close the connection because the request is too large.
            var cause = error == HttpRequestError.ResponseEnded ? RejectionCause.Unknown : RejectionCause.NoConnection;
            throw new RpcRejectionException(cause, $"no connection to the node: {error}");
        }
        catch (OperationCanceledException) when (!_stop.IsCancellationRequested)
        {
            throw new RpcRejectionException(
                RejectionCause.Timeout, $"the node did not answer within {_options.Timeout.TotalSeconds:0.###} s");
        }
    }

    private RpcRejectionException Reject(HttpResponseMessage response, JsonElement? error)
    {
        var cause = Classify(response.StatusCode);
        var message = response.IsSuccessStatusCode
            ? "the response is not JSON-RPC"
            : $"HTTP {(int)response.StatusCode}";
        if (error is { } fields)
        {
            var text = (FindField(fields, "message") ?? fields).ToString();
            var code = int.TryParse(FindField(fields, "code")?.ToString(), out var number) ? number : 0;
            var stated = RpcRejectionException.Classify(code, text[..Math.Min(text.Length, 1000)]);
            var isStatusDecisive = cause is RejectionCause.Busy or RejectionCause.Unavailable;
            cause = stated == RejectionCause.Unknown || isStatusDecisive ? cause : stated;
            message = $"the node answered: {_options.Endpoint.CleanMessage(text)}";
        }

        return new RpcRejectionException(cause, message) { RetryAfter = response.Headers.RetryAfter?.Delta };
    }
}
