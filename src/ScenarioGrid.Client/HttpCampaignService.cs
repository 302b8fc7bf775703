using System.Globalization;
using System.Net;
using System.Net.Http.Headers;
using System.Net.Http.Json;
using System.Text;
using System.Text.Json;
using ScenarioGrid.Client.Contracts;

namespace ScenarioGrid.Client;

/// <summary>A client for the HTTP API of a cluster.</summary>
/// <remarks>
/// The token identifies the user, so the <see cref="Caller"/> arguments are ignored. If a silo does not respond, the
/// next call goes to the next URL.
/// </remarks>
public sealed class HttpCampaignService : ICampaignService, IDisposable
{
    private const string Campaigns = "api/v1/campaigns";
    private const string Checks = "api/v1/checks";
    private static readonly TimeSpan ConnectTimeout = TimeSpan.FromSeconds(3);

    /// <summary>
    /// The timeout of a request. It is longer than the 10 s after which a silo itself reports a timeout.
    /// </summary>
    private static readonly TimeSpan CallTimeout = TimeSpan.FromSeconds(15);

    private readonly IReadOnlyList<Uri> _urls;
    private readonly HttpClient _http;
    private int _currentUrl;

    /// <summary>Creates a client.</summary>
    /// <param name="urls">The URLs of one or more silos of the same cluster.</param>
    /// <param name="token">The bearer token, or null.</param>
    public HttpCampaignService(IReadOnlyList<Uri> urls, string? token)
    {
        _urls = urls;

        // A redirect would carry the token to another host.
        var handler = new SocketsHttpHandler { ConnectTimeout = ConnectTimeout, AllowAutoRedirect = false };
        _http = new HttpClient(handler) { Timeout = CallTimeout };
        if (token is not null)
        {
            _http.DefaultRequestHeaders.Authorization = new AuthenticationHeaderValue("Bearer", token);
        }
    }

    public async Task<SubmitResponse> SubmitAsync(CampaignSubmission submission, Caller caller)
    {
        var partitioned = submission.IsPartitioned ? "true" : "false";
        var priority = submission.Priority.ToString().ToLowerInvariant();
        var query = $"?blockPaths={Format(submission.BlockPaths)}&partitioned={partitioned}&priority={priority}"
            + (submission.IsSweepOnly ? "&sweepOnly=true" : "")
            + (submission.Id is { } id ? $"&id={Uri.EscapeDataString(id)}" : "");
        var response = await RequestJsonAsync<SubmitDocument>(
            HttpMethod.Post, Campaigns + query, () => CreateYamlContent(submission.Text));
        return new SubmitResponse(response.Campaign, response.IsNew, response.Cells);
    }

    public async Task<int> WriteTableAsync(TableChunk chunk, Caller caller)
    {
        var path = $"{TablePath(chunk.Hash, chunk.Offset)}&length={Format(chunk.Length)}";
        var response = await RequestJsonAsync<TableUploadDocument>(
            HttpMethod.Put, path, () => new ByteArrayContent(chunk.Bytes));
        return response.Stored;
    }

    public async Task<TableChunk> ReadTableAsync(string hash, int offset, string? campaign, Caller caller)
    {
        var query = campaign is null ? "" : $"&campaign={Uri.EscapeDataString(campaign)}";
        var response = await RequestJsonAsync<TableChunkDocument>(HttpMethod.Get, TablePath(hash, offset) + query);
        return new TableChunk(hash, response.Length, offset, response.Bytes);
    }

    public async Task<CampaignStatus[]> ListAsync(Caller caller)
    {
        var response = await RequestJsonAsync<CampaignListDocument>(HttpMethod.Get, Campaigns);
        return [.. response.Campaigns.Select(campaign => campaign.ToStatus())];
    }

    public Task<CampaignStatus> GetStatusAsync(string campaign, Caller caller) =>
        RequestStatusAsync(HttpMethod.Get, campaign, "");

    public async Task<CampaignSubmission> GetSubmissionAsync(string campaign, Caller caller) =>
        (await RequestJsonAsync<SubmissionDocument>(HttpMethod.Get, CampaignPath(campaign) + "/submission"))
            .ToSubmission();

    public async Task<ShardPage> GetResultsAsync(string campaign, int shard, long from, Caller caller)
    {
        var bytes = await SendAsync(
            HttpMethod.Get, $"{CampaignPath(campaign)}/results?shard={Format(shard)}&from={Format(from)}",
            null, content => content.ReadAsByteArrayAsync());
        return ShardPageFormat.Read(bytes);
    }

    public Task<byte[]> GetDecisionAsync(string campaign, Caller caller) =>
        SendAsync(HttpMethod.Get, $"{CampaignPath(campaign)}/decision", null, body => body.ReadAsByteArrayAsync());

    public async Task<LogPage> GetLogAsync(string campaign, long from, Caller caller) =>
        (await RequestJsonAsync<LogDocument>(HttpMethod.Get, $"{CampaignPath(campaign)}/log?from={Format(from)}"))
            .ToPage();

    public Task<CampaignStatus> CancelAsync(string campaign, string reason, Caller caller) =>
        RequestStatusAsync(HttpMethod.Post, campaign, $"/cancel?reason={Uri.EscapeDataString(reason)}");

    public Task<CampaignStatus> RetryAsync(string campaign, Caller caller) =>
        RequestStatusAsync(HttpMethod.Post, campaign, "/retry");

    public Task RemoveAsync(string campaign, Caller caller) =>
        SendAsync(HttpMethod.Delete, CampaignPath(campaign), null, _ => Task.FromResult(true));

    public async Task<ClusterStatus> GetClusterStatusAsync(Caller caller) =>
        (await RequestJsonAsync<ClusterDocument>(HttpMethod.Get, "api/v1/cluster")).ToStatus();

    public Task DrainAsync(string silo, Caller caller) => SendAsync(
        HttpMethod.Post, $"api/v1/cluster/silos/{Uri.EscapeDataString(silo)}/drain", null, _ => Task.FromResult(true));

    public async Task<CheckJob> SubmitCheckAsync(CheckRequest request, Caller caller)
    {
        var constants = string.Concat(request.Constants.Select(c => $"&set={Uri.EscapeDataString(c)}"));
        var path = $"{Checks}?states={Format(request.MaxStates)}{constants}";
        var response = await RequestJsonAsync<CheckDocument>(
            HttpMethod.Post, path, () => CreateYamlContent(request.Text));
        return response.Check;
    }

    public async Task<CheckJob> PollCheckAsync(string check, Caller caller) =>
        (await RequestJsonAsync<CheckDocument>(HttpMethod.Get, $"{Checks}/{Uri.EscapeDataString(check)}")).Check;

    public async Task<CheckJob[]> ListChecksAsync(Caller caller) =>
        (await RequestJsonAsync<CheckListDocument>(HttpMethod.Get, Checks)).Checks;

    public async Task<CheckJob> CancelCheckAsync(string check, string reason, Caller caller)
    {
        var path = $"{Checks}/{Uri.EscapeDataString(check)}/cancel?reason={Uri.EscapeDataString(reason)}";
        return (await RequestJsonAsync<CheckDocument>(HttpMethod.Post, path)).Check;
    }

    public void Dispose() => _http.Dispose();

    private static ByteArrayContent CreateYamlContent(string text)
    {
        var body = new ByteArrayContent(Encoding.UTF8.GetBytes(text));
        body.Headers.ContentType = new MediaTypeHeaderValue("application/yaml");
        return body;
    }

    private static string Format(long number) => number.ToString(CultureInfo.InvariantCulture);

    private static string TablePath(string hash, int offset) =>
        $"api/v1/tables/{Uri.EscapeDataString(hash)}?offset={Format(offset)}";

    private static string CampaignPath(string campaign) => $"{Campaigns}/{Uri.EscapeDataString(campaign)}";

    private async Task<CampaignStatus> RequestStatusAsync(HttpMethod method, string campaign, string suffix) =>
        (await RequestJsonAsync<CampaignDocument>(method, CampaignPath(campaign) + suffix)).ToStatus();

    private async Task<T> RequestJsonAsync<T>(HttpMethod method, string path, Func<HttpContent>? body = null) =>
        await SendAsync(method, path, body, async content =>
            await content.ReadFromJsonAsync<T>(ApiDocuments.Options)
                ?? throw new JsonException("the response is empty"));

    private async Task<T> SendAsync<T>(
        HttpMethod method, string path, Func<HttpContent>? body, Func<HttpContent, Task<T>> read)
    {
        var urlIndex = _currentUrl;
        try
        {
            using var request = new HttpRequestMessage(method, new Uri(_urls[urlIndex], path));
            request.Content = body?.Invoke();
            using var response = await _http.SendAsync(request);
            return response.IsSuccessStatusCode
                ? await read(response.Content)
                : throw await CreateErrorAsync(response);
        }
        catch (Exception e) when (e is HttpRequestException or IOException or OperationCanceledException
            or LostConnectionException { IsBusy: false })
        {
            // Calls may run concurrently. Only the first one to fail advances the client to the next URL.
            Interlocked.CompareExchange(ref _currentUrl, (urlIndex + 1) % _urls.Count, urlIndex);
            throw e as LostConnectionException ?? new LostConnectionException(
                e is OperationCanceledException ? "the request timed out" : e.GetBaseException().Message);
        }
        catch (Exception e) when (e is JsonException or FormatException or NotSupportedException)
        {
            throw new GridException(
                GridErrorCode.Protocol,
                $"{_urls[urlIndex].Authority} does not respond like a ScenarioGrid cluster: {e.Message}");
        }
    }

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
