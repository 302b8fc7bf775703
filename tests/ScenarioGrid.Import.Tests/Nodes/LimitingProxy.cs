using System.Net;
using System.Text.Json.Nodes;

namespace ScenarioGrid.Import.Tests.Nodes;

/// <summary>A proxy that behaves like a public provider. By default it limits log ranges to 100 blocks, and rejects
/// every seventh request in one of five ways.</summary>
/// <param name="inner">A fake node, or null to send the requests over HTTP.</param>
internal sealed class LimitingProxy(HttpMessageHandler? inner = null)
    : DelegatingHandler(inner ?? new SocketsHttpHandler())
{
    private const int WaysToReject = 5;

    public int MaxLogRange { get; init; } = 100;

    /// <summary>The distance between rejected requests.</summary>
    public int RejectEvery { get; init; } = 7;

    /// <summary>The number of logs after which a response is cut without an error.</summary>
    public int MaxLogs { get; init; } = int.MaxValue;

    /// <summary>The longest request, in characters.</summary>
    public int MaxRequestLength { get; init; } = int.MaxValue;

    /// <summary>Is called with the method of each request before it is handled.</summary>
    public Action<string> OnRequest { get; init; } = _ => { };

    public int RequestCount { get; private set; }

    public static HttpResponseMessage CreateError(int code, string message, HttpStatusCode status = HttpStatusCode.OK)
    {
        var body = new JsonObject { ["id"] = 1, ["error"] = new JsonObject { ["code"] = code, ["message"] = message } };
        return new HttpResponseMessage(status) { Content = new StringContent(body.ToJsonString()) };
    }

    protected override async Task<HttpResponseMessage> SendAsync(
        HttpRequestMessage request, CancellationToken cancellationToken)
    {
        var text = await request.Content!.ReadAsStringAsync(cancellationToken);
        var message = JsonNode.Parse(text)!;
        OnRequest((string)message["method"]!);
        RequestCount++;
        if (RequestCount % RejectEvery == 0)
        {
            return Reject(RequestCount / RejectEvery % WaysToReject);
        }

        if (text.Length > MaxRequestLength)
        {
            return new HttpResponseMessage(HttpStatusCode.RequestEntityTooLarge);
        }

        if ((string)message["method"]! != "eth_getLogs")
        {
            return await base.SendAsync(request, cancellationToken);
        }

        long GetBlock(string key) => Convert.ToInt64((string)message["params"]![0]![key]!, 16);
        if (GetBlock("toBlock") - GetBlock("fromBlock") >= MaxLogRange)
        {
            return CreateError(-32602, $"eth_getLogs is limited to a {MaxLogRange} range", HttpStatusCode.BadRequest);
        }

        using var response = await base.SendAsync(request, cancellationToken);
        var answer = JsonNode.Parse(await response.Content.ReadAsStringAsync(cancellationToken))!;
        var logs = answer["result"]!.AsArray();
        logs.RemoveRange(Math.Min(MaxLogs, logs.Count), Math.Max(logs.Count - MaxLogs, 0));
        return new HttpResponseMessage(HttpStatusCode.OK) { Content = new StringContent(answer.ToJsonString()) };
    }

    private static HttpResponseMessage Reject(int way) => way switch
    {
        1 => new HttpResponseMessage(HttpStatusCode.TooManyRequests),
        2 => CreateError(-32005, "project ID request rate exceeded"),
        3 => CreateError(-32603, "internal error"),
        4 => throw new TaskCanceledException("The request timed out."),
        _ => throw new HttpRequestException(HttpRequestError.ConnectionError),
    };
}
