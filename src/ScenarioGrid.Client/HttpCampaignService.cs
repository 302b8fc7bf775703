using System.Globalization;
using System.Net;
using System.Net.Http.Headers;
using System.Net.Http.Json;
using System.Text;
using System.Text.Json;
using ScenarioGrid.Client.Contracts;

namespace ScenarioGrid.Client;

/// <summary>A cluster over HTTP. Who asks is said by the token alone, so the callers of methods are not sent.</summary>
/// <remarks>When a front does not answer, the next call goes to the next one.</remarks>
public sealed class HttpCampaignService : ICampaignService, IDisposable
{
    private const string Campaigns = "api/v1/campaigns";
    private const string Checks = "api/v1/checks";
    private static readonly TimeSpan ConnectTime = TimeSpan.FromSeconds(3);

    /// <summary>A front answers or refuses within 10 s.</summary>
    private static readonly TimeSpan CallTime = TimeSpan.FromSeconds(15);

    private readonly IReadOnlyList<Uri> _fronts;
    private readonly HttpClient _http;
    private int _front;

    /// <param name="fronts">Addresses of one cluster.</param>
    /// <param name="token">Bearer token, or null.</param>
    public HttpCampaignService(IReadOnlyList<Uri> fronts, string? token)
    {
        _fronts = fronts;

        // A redirect would carry the token to another host.
        var handler = new SocketsHttpHandler { ConnectTimeout = ConnectTime, AllowAutoRedirect = false };
        _http = new HttpClient(handler) { Timeout = CallTime };
        if (token is not null)
        {
            _http.DefaultRequestHeaders.Authorization = new AuthenticationHeaderValue("Bearer", token);
        }
    }

    public async Task<SubmitResponse> SubmitAsync(CampaignSubmission submission, Caller caller)
    {
        var query = $"?blockPaths={Text(submission.BlockPaths)}&spread={(submission.Spread ? "true" : "false")}"
            + $"&priority={submission.Priority.ToString().ToLowerInvariant()}"
            + (submission.Id is { } id ? $"&id={Uri.EscapeDataString(id)}" : "");
        var answer = await JsonAsync<SubmitDocument>(HttpMethod.Post, Campaigns + query, () => Yaml(submission.Text));
        return new SubmitResponse(answer.Campaign, answer.IsNew, answer.Cells);
    }

    public async Task<int> WriteTableAsync(TableChunk chunk, Caller caller)
    {
        var path = $"{TablePath(chunk.Hash, chunk.Offset)}&length={Text(chunk.Length)}";
        var answer = await JsonAsync<TableUploadDocument>(
            HttpMethod.Put, path, () => new ByteArrayContent(chunk.Bytes));
        return answer.Stored;
    }

    public async Task<TableChunk> ReadTableAsync(string hash, int offset, string? campaign, Caller caller)
    {
        var query = campaign is null ? "" : $"&campaign={Uri.EscapeDataString(campaign)}";
        var answer = await JsonAsync<TableChunkDocument>(HttpMethod.Get, TablePath(hash, offset) + query);
        return new TableChunk(hash, answer.Length, offset, answer.Bytes);
    }

    public async Task<CampaignStatus[]> ListAsync(Caller caller) =>
        [.. (await JsonAsync<CampaignListDocument>(HttpMethod.Get, Campaigns)).Campaigns.Select(c => c.ToStatus())];

    public Task<CampaignStatus> GetStatusAsync(string campaign, Caller caller) =>
        StatusAsync(HttpMethod.Get, campaign, "");

    public async Task<CampaignSubmission> GetSubmissionAsync(string campaign, Caller caller) =>
        (await JsonAsync<SubmissionDocument>(HttpMethod.Get, Path(campaign) + "/submission")).ToSubmission();

    public async Task<ShardPage> GetResultsAsync(string campaign, int shard, long from, Caller caller)
    {
        var bytes = await SendAsync(HttpMethod.Get, $"{Path(campaign)}/results?shard={Text(shard)}&from={Text(from)}",
            null, content => content.ReadAsByteArrayAsync());
        return ResultsWire.Read(bytes);
    }

    public async Task<LogPage> GetLogAsync(string campaign, long from, Caller caller) =>
        (await JsonAsync<LogDocument>(HttpMethod.Get, $"{Path(campaign)}/log?from={Text(from)}")).ToPage();

    public Task<CampaignStatus> CancelAsync(string campaign, string reason, Caller caller) =>
        StatusAsync(HttpMethod.Post, campaign, $"/cancel?reason={Uri.EscapeDataString(reason)}");

    public Task<CampaignStatus> RetryAsync(string campaign, Caller caller) =>
        StatusAsync(HttpMethod.Post, campaign, "/retry");

    public Task RemoveAsync(string campaign, Caller caller) =>
        SendAsync(HttpMethod.Delete, Path(campaign), null, _ => Task.FromResult(true));

    public async Task<ClusterStatus> GetClusterStatusAsync(Caller caller) =>
        (await JsonAsync<ClusterDocument>(HttpMethod.Get, "api/v1/cluster")).ToStatus();

    public Task DrainAsync(string silo, Caller caller) => SendAsync(
        HttpMethod.Post, $"api/v1/cluster/silos/{Uri.EscapeDataString(silo)}/drain", null, _ => Task.FromResult(true));

    public async Task<CheckJob> SubmitCheckAsync(CheckRequest request, Caller caller)
    {
        var constants = string.Concat(request.Constants.Select(c => $"&set={Uri.EscapeDataString(c)}"));
        var path = $"{Checks}?states={Text(request.StatesMost)}{constants}";
        return (await JsonAsync<CheckDocument>(HttpMethod.Post, path, () => Yaml(request.Text))).Check;
    }

    public async Task<CheckJob> PollCheckAsync(string check, Caller caller) =>
        (await JsonAsync<CheckDocument>(HttpMethod.Get, $"{Checks}/{Uri.EscapeDataString(check)}")).Check;

    public async Task<CheckJob[]> ListChecksAsync(Caller caller) =>
        (await JsonAsync<CheckListDocument>(HttpMethod.Get, Checks)).Checks;

    public async Task<CheckJob> CancelCheckAsync(string check, string reason, Caller caller)
    {
        var path = $"{Checks}/{Uri.EscapeDataString(check)}/cancel?reason={Uri.EscapeDataString(reason)}";
        return (await JsonAsync<CheckDocument>(HttpMethod.Post, path)).Check;
    }

    public void Dispose() => _http.Dispose();

    private static ByteArrayContent Yaml(string text)
    {
        var body = new ByteArrayContent(Encoding.UTF8.GetBytes(text));
        body.Headers.ContentType = new MediaTypeHeaderValue("application/yaml");
        return body;
    }

    private static string Text(long number) => number.ToString(CultureInfo.InvariantCulture);

    private static string TablePath(string hash, int offset) =>
        $"api/v1/tables/{Uri.EscapeDataString(hash)}?offset={Text(offset)}";

    private static string Path(string campaign) => $"{Campaigns}/{Uri.EscapeDataString(campaign)}";

    private async Task<CampaignStatus> StatusAsync(HttpMethod method, string campaign, string verb) =>
        (await JsonAsync<CampaignDocument>(method, Path(campaign) + verb)).ToStatus();

    private async Task<T> JsonAsync<T>(HttpMethod method, string path, Func<HttpContent>? body = null) =>
        await SendAsync(method, path, body, async content =>
            await content.ReadFromJsonAsync<T>(ApiDocuments.Options)
                ?? throw new JsonException("the answer is empty"));

    private async Task<T> SendAsync<T>(
        HttpMethod method, string path, Func<HttpContent>? body, Func<HttpContent, Task<T>> read)
    {
        var front = _front;
        try
        {
            using var request = new HttpRequestMessage(method, new Uri(_fronts[front], path));
            request.Content = body?.Invoke();
            using var response = await _http.SendAsync(request);
            return response.IsSuccessStatusCode
                ? await read(response.Content)
                : throw await RefusalAsync(response);
        }
        catch (Exception e) when (e is HttpRequestException or IOException or OperationCanceledException
            or LostConnectionException { IsBusy: false })
        {
            // Calls run one after another or on purpose together; whichever fails first moves all to the next front.
            Interlocked.CompareExchange(ref _front, (front + 1) % _fronts.Count, front);
            throw e as LostConnectionException ?? new LostConnectionException(
                e is OperationCanceledException ? "no answer in time" : Innermost(e).Message);
        }
        catch (Exception e) when (e is JsonException or FormatException or NotSupportedException)
        {
            throw new GridException(
                GridErrorCode.Protocol,
                $"{_fronts[front].Authority} does not answer like a ScenarioGrid cluster: {e.Message}");
        }
    }

    /// <summary>What a refusal says: codes that pass with time are worth asking again.</summary>
    private static async Task<Exception> RefusalAsync(HttpResponseMessage response)
    {
        var problem = await ProblemAsync(response);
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

    private static async Task<ProblemDocument?> ProblemAsync(HttpResponseMessage response)
    {
        try
        {
            return await response.Content.ReadFromJsonAsync<ProblemDocument>(ApiDocuments.Options) is
                { Code.Length: > 0 } problem ? problem : null;
        }
        catch (Exception e) when (e is JsonException or NotSupportedException)
        {
            return null;
        }
    }

    private static Exception Innermost(Exception e) => e.InnerException is null ? e : Innermost(e.InnerException);
}
