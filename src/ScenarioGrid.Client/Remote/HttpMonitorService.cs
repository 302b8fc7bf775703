using ScenarioGrid.Client.Contracts;
using ScenarioGrid.Client.Monitoring;
using static ScenarioGrid.Client.Remote.HttpTransport;

namespace ScenarioGrid.Client.Remote;

/// <summary>A client for the routes under <c>/api/v1/monitors</c>.</summary>
/// <remarks>The token identifies the user, so the <see cref="Caller"/> arguments are ignored.</remarks>
/// <param name="http">The connection.</param>
public sealed class HttpMonitorService(HttpTransport http) : IMonitorService
{
    private const string Monitors = "api/v1/monitors";

    public Task<MonitorStatus> AddAsync(MonitorDefinition definition, Caller caller, CancellationToken stop = default)
    {
        var query = FormatQuery(
        [
            ("intervalSeconds", definition.Interval?.TotalSeconds),
            ("maxDataAgeSeconds", definition.MaxDataAge.TotalSeconds),
            .. definition.Webhooks.Select(webhook => ("webhook", (object?)webhook)),
        ]);
        return http.SendForBindingAsync<MonitorStatus>(
            HttpMethod.Put, MonitorPath(definition.Name) + query, () => CreateYamlContent(definition.Text), stop);
    }

    public Task<MonitorStatus[]> ListAsync(Caller caller) =>
        http.RequestJsonAsync<MonitorStatus[]>(HttpMethod.Get, Monitors);

    public Task<MonitorStatus> GetStatusAsync(string monitor, Caller caller) =>
        http.RequestJsonAsync<MonitorStatus>(HttpMethod.Get, MonitorPath(monitor));

    public Task<MonitorHistoryPage> GetHistoryAsync(string monitor, long? before, int count, Caller caller) =>
        http.RequestJsonAsync<MonitorHistoryPage>(
            HttpMethod.Get, $"{MonitorPath(monitor)}/history{FormatQuery(("before", before), ("count", count))}");

    public Task<MonitorStatus> PauseAsync(string monitor, Caller caller) =>
        http.RequestJsonAsync<MonitorStatus>(HttpMethod.Post, $"{MonitorPath(monitor)}/pause");

    public Task<MonitorStatus> ResumeAsync(string monitor, Caller caller) =>
        http.RequestJsonAsync<MonitorStatus>(HttpMethod.Post, $"{MonitorPath(monitor)}/resume");

    public Task<MonitorStatus> ConfirmAsync(string monitor, long evaluation, Caller caller) =>
        http.RequestJsonAsync<MonitorStatus>(
            HttpMethod.Post, $"{MonitorPath(monitor)}/confirm{FormatQuery(("evaluation", evaluation))}");

    public Task RemoveAsync(string monitor, Caller caller) => http.SendAsync(HttpMethod.Delete, MonitorPath(monitor));

    private static string MonitorPath(string monitor) => $"{Monitors}/{Uri.EscapeDataString(monitor)}";
}
