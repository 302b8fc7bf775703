using ScenarioGrid.Client.Contracts;
using static ScenarioGrid.Client.Remote.HttpTransport;

namespace ScenarioGrid.Client.Remote;

/// <summary>A client for the HTTP API of a cluster.</summary>
/// <remarks>
/// The token identifies the user, so the <see cref="Caller"/> arguments are ignored. If a silo does not respond, the
/// next call goes to the next URL.
/// </remarks>
public sealed class HttpCampaignService : ICampaignService, IDisposable
{
    private const string Campaigns = "api/v1/campaigns";

    private readonly HttpTransport _http;

    /// <summary>Creates a client.</summary>
    /// <param name="urls">The URLs of one or more silos of the same cluster.</param>
    /// <param name="token">The bearer token, or null.</param>
    public HttpCampaignService(IReadOnlyList<Uri> urls, string? token) => _http = new HttpTransport(urls, token);

    /// <summary>The connection, which is closed with this client. Clients of other services may share it.</summary>
    public HttpTransport Transport => _http;

    public async Task<SubmitResponse> SubmitAsync(
        CampaignSubmission submission, Caller caller, CancellationToken stop = default)
    {
        var partitioned = submission.IsPartitioned ? "true" : "false";
        var priority = submission.Priority.ToString().ToLowerInvariant();
        var query = $"?blockPaths={Format(submission.BlockPaths)}&partitioned={partitioned}&priority={priority}"
            + (submission.FollowUp is { } followUp ? $"&followUp={Uri.EscapeDataString(followUp)}" : "")
            + (submission.WantsMap ? "&map=true" : "")
            + (submission.Id is { } id ? $"&id={Uri.EscapeDataString(id)}" : "");
        var response = await _http.SendForBindingAsync<SubmitDocument>(
            HttpMethod.Post, Campaigns + query, () => CreateYamlContent(submission.Text), stop);
        return new SubmitResponse(response.Campaign, response.IsNew, response.Cells);
    }

    /// <summary>Returns a secret that logs in one browser at this silo, as the parameter <c>secret</c> of a page.
    /// </summary>
    public async Task<string> CreateLoginSecretAsync() =>
        (await _http.RequestJsonAsync<LoginSecretDocument>(HttpMethod.Post, "api/v1/login-secrets")).Secret;

    public async Task<int> WriteTableAsync(TableChunk chunk, Caller caller)
    {
        var path = $"{TablePath(chunk.Hash, chunk.Offset)}&length={Format(chunk.Length)}";
        var response = await _http.RequestJsonAsync<TableUploadDocument>(
            HttpMethod.Put, path, () => new ByteArrayContent(chunk.Bytes));
        return response.Stored;
    }

    public async Task<TableChunk> ReadTableAsync(string hash, int offset, string? campaign, Caller caller)
    {
        var query = campaign is null ? "" : $"&campaign={Uri.EscapeDataString(campaign)}";
        var path = TablePath(hash, offset) + query;
        var response = await _http.RequestJsonAsync<TableChunkDocument>(HttpMethod.Get, path);
        return new TableChunk(hash, response.Length, offset, response.Bytes);
    }

    public async Task<CampaignStatus[]> ListAsync(Caller caller)
    {
        var response = await _http.RequestJsonAsync<CampaignListDocument>(HttpMethod.Get, Campaigns);
        return [.. response.Campaigns.Select(campaign => campaign.ToStatus())];
    }

    public Task<CampaignStatus> GetStatusAsync(string campaign, Caller caller) =>
        RequestStatusAsync(HttpMethod.Get, campaign, "");

    public async Task<CampaignSubmission> GetSubmissionAsync(string campaign, Caller caller) =>
        (await _http.RequestJsonAsync<SubmissionDocument>(HttpMethod.Get, CampaignPath(campaign) + "/submission"))
            .ToSubmission();

    public async Task<ShardPage> GetResultsAsync(string campaign, int shard, long from, Caller caller)
    {
        var bytes = await _http.SendAsync(
            HttpMethod.Get, $"{CampaignPath(campaign)}/results?shard={Format(shard)}&from={Format(from)}",
            null, content => content.ReadAsByteArrayAsync());
        return ShardPageFormat.Read(bytes);
    }

    public Task<byte[]> GetDecisionAsync(string campaign, Caller caller) => _http.SendAsync(
        HttpMethod.Get, $"{CampaignPath(campaign)}/decision", null, body => body.ReadAsByteArrayAsync());

    public Task<byte[]> GetRecordAsync(string campaign, Caller caller) => _http.SendAsync(
        HttpMethod.Get, $"{CampaignPath(campaign)}/record", null, body => body.ReadAsByteArrayAsync());

    public Task<byte[]> GetMapAsync(string campaign, Caller caller) => _http.SendAsync(
        HttpMethod.Get, $"{CampaignPath(campaign)}/map", null, body => body.ReadAsByteArrayAsync());

    public async Task<LogPage> GetLogAsync(string campaign, long from, Caller caller)
    {
        var path = $"{CampaignPath(campaign)}/log?from={Format(from)}";
        return (await _http.RequestJsonAsync<LogDocument>(HttpMethod.Get, path)).ToPage();
    }

    public Task<CampaignStatus> CancelAsync(string campaign, string reason, Caller caller) =>
        RequestStatusAsync(HttpMethod.Post, campaign, $"/cancel?reason={Uri.EscapeDataString(reason)}");

    public Task<CampaignStatus> RetryAsync(string campaign, Caller caller) =>
        RequestStatusAsync(HttpMethod.Post, campaign, "/retry");

    public Task RemoveAsync(string campaign, Caller caller) =>
        _http.SendAsync(HttpMethod.Delete, CampaignPath(campaign));

    public async Task<ClusterStatus> GetClusterStatusAsync(Caller caller) =>
        (await _http.RequestJsonAsync<ClusterDocument>(HttpMethod.Get, "api/v1/cluster")).ToStatus();

    public Task DrainAsync(string silo, Caller caller) => _http.SendAsync(
        HttpMethod.Post, $"api/v1/cluster/silos/{Uri.EscapeDataString(silo)}/drain");

    public void Dispose() => _http.Dispose();

    private static string TablePath(string hash, int offset) =>
        $"api/v1/tables/{Uri.EscapeDataString(hash)}?offset={Format(offset)}";

    private static string CampaignPath(string campaign) => $"{Campaigns}/{Uri.EscapeDataString(campaign)}";

    private async Task<CampaignStatus> RequestStatusAsync(HttpMethod method, string campaign, string suffix) =>
        (await _http.RequestJsonAsync<CampaignDocument>(method, CampaignPath(campaign) + suffix)).ToStatus();
}
