using System.Globalization;
using ScenarioGrid.Client.Contracts;
using ScenarioGrid.Client.Monitoring;
using static ScenarioGrid.Client.Remote.HttpTransport;

namespace ScenarioGrid.Client.Remote;

/// <summary>A client for the routes under <c>/api/v1/instances</c>.</summary>
/// <remarks>The token identifies the user, so the <see cref="Caller"/> arguments are ignored.</remarks>
/// <param name="http">The connection.</param>
public sealed class HttpRegistryService(HttpTransport http) : IRegistryService
{
    private const string Instances = "api/v1/instances";

    public async Task<int> WriteInstanceTableAsync(string instance, TableChunk chunk, Caller caller)
    {
        var path = TablePath(instance, chunk.Hash) + FormatQuery(("offset", chunk.Offset), ("length", chunk.Length));
        var response = await http.RequestJsonAsync<TableUploadDocument>(
            HttpMethod.Put, path, () => new ByteArrayContent(chunk.Bytes));
        return response.Stored;
    }

    public async Task<TableChunk> ReadInstanceTableAsync(string instance, string hash, int offset, Caller caller)
    {
        var response = await GetAsync<TableChunkDocument>(TablePath(instance, hash) + FormatQuery(("offset", offset)));
        return new TableChunk(hash, response.Length, offset, response.Bytes);
    }

    public Task<PushResponse> PushSnapshotAsync(
        string instance, SnapshotContent content, Caller caller, CancellationToken stop = default) =>
        http.SendForBindingAsync<PushResponse>(
            HttpMethod.Post, $"{InstancePath(instance)}/snapshots", () => CreateJsonContent(content), stop);

    public Task<InstanceStatus[]> ListInstancesAsync(Caller caller) => GetAsync<InstanceStatus[]>(Instances);

    public Task<InstanceStatus> GetInstanceAsync(string instance, Caller caller) =>
        GetAsync<InstanceStatus>(InstancePath(instance));

    public Task<SnapshotSummary[]> ListSnapshotsAsync(string instance, int? before, Caller caller) =>
        GetAsync<SnapshotSummary[]>($"{InstancePath(instance)}/snapshots{FormatQuery(("before", before))}");

    public Task<Snapshot> GetSnapshotAsync(string instance, SnapshotSelector selector, Caller caller)
    {
        var time = selector.At?.ToString("O", CultureInfo.InvariantCulture);
        var query = FormatQuery(("version", selector.Version), ("at", time));
        return GetAsync<Snapshot>($"{InstancePath(instance)}/snapshot{query}");
    }

    public Task<InstanceAnswers> GetAnswersAsync(string instance, int? version, Caller caller) =>
        GetAsync<InstanceAnswers>($"{InstancePath(instance)}/answers{FormatQuery(("version", version))}");

    public Task<RouterSplit> GetSplitAsync(string instance, double? sale, Caller caller) =>
        GetAsync<RouterSplit>($"{InstancePath(instance)}/split{FormatQuery(("sale", sale))}");

    public Task<SystemExposure> GetExposureAsync(string subject, Caller caller) =>
        GetAsync<SystemExposure>($"api/v1/exposure/{Uri.EscapeDataString(subject)}");

    public Task<SnapshotDiff> DiffSnapshotsAsync(string instance, int? from, int? to, Caller caller) =>
        GetAsync<SnapshotDiff>($"{InstancePath(instance)}/diff{FormatQuery(("from", from), ("to", to))}");

    public Task<InstanceStatus> SetRefreshAsync(string instance, RefreshSchedule? schedule, Caller caller)
    {
        var path = $"{InstancePath(instance)}/schedule";
        return schedule is null
            ? http.RequestJsonAsync<InstanceStatus>(HttpMethod.Delete, path)
            : http.SendJsonAsync<InstanceStatus>(HttpMethod.Put, path, schedule);
    }

    public Task<InstanceStatus> RefreshInstanceAsync(string instance, Caller caller) =>
        http.RequestJsonAsync<InstanceStatus>(HttpMethod.Post, $"{InstancePath(instance)}/refresh");

    public Task RemoveInstanceAsync(string instance, Caller caller) =>
        http.SendAsync(HttpMethod.Delete, InstancePath(instance));

    private static string InstancePath(string instance) => $"{Instances}/{Uri.EscapeDataString(instance)}";

    private static string TablePath(string instance, string hash) =>
        $"{InstancePath(instance)}/tables/{Uri.EscapeDataString(hash)}";

    private Task<T> GetAsync<T>(string path) => http.RequestJsonAsync<T>(HttpMethod.Get, path);
}
