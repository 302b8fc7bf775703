using System.Text.Json;
using System.Text.Json.Nodes;
using ScenarioGrid.Client.Contracts;
using ScenarioGrid.Client.Monitoring;

namespace ScenarioGrid.Cli.Output;

/// <summary>The data that <c>monitor show</c> prints.</summary>
/// <param name="Status">The state of the monitor.</param>
/// <param name="History">Its latest entries, newest first.</param>
/// <param name="Outdated">
/// The reasons why a pass does not describe the current data, such as a snapshot that has not been evaluated yet.
/// </param>
internal sealed record MonitorDetails(MonitorStatus Status, MonitorEntry[] History, string[] Outdated)
{
    /// <summary>Reads a monitor. A pass is compared with the registry, which may have changed since.</summary>
    public static async Task<MonitorDetails> ReadAsync(
        IMonitorService monitors, IRegistryService registry, string name, int entries, Caller caller)
    {
        var status = await monitors.GetStatusAsync(name, caller);
        var history = await monitors.GetHistoryAsync(name, status.Entries + 1, entries, caller);
        return new MonitorDetails(status, history.Entries, await FindOutdatedAsync(status, registry, caller));
    }

    /// <summary>Returns the reasons why a pass is outdated. There are none for any other state.</summary>
    public static async Task<string[]> FindOutdatedAsync(MonitorStatus status, IRegistryService registry, Caller caller)
    {
        var evaluated = status.State == MonitorState.Pass ? status.LastEvaluation?.Inputs : null;
        var outdated = new List<string>();
        foreach (var input in (evaluated ?? []).Where(input => !input.IsFixed))
        {
            var instance = await registry.GetInstanceAsync($"{status.Owner}:{input.Instance}", caller);
            if (instance.Latest?.Version != input.Version)
            {
                outdated.Add($"version {instance.Latest?.Version} of {input.Instance} has not been evaluated yet");
            }

            if (instance.Refresh?.Error is { } error)
            {
                outdated.Add($"the latest refresh of {input.Instance} failed: {error}");
            }
        }

        return [.. outdated];
    }

    /// <summary>Returns the exit code, which is 0 only for a pass on the current data.</summary>
    public int GetExitCode() => Status.State switch
    {
        MonitorState.Pass when Outdated.Length == 0 => ExitCode.Ok,
        MonitorState.Fail => ExitCode.LimitViolated,
        MonitorState.Error => ExitCode.Failed,
        _ => ExitCode.Undecided,
    };

    /// <summary>Returns the properties of the status, followed by <c>outdated</c> and <c>history</c>.</summary>
    public JsonNode ToJson()
    {
        var json = JsonSerializer.SerializeToNode(Status, ApiDocuments.Options)!;
        json["outdated"] = JsonSerializer.SerializeToNode(Outdated, ApiDocuments.Options);
        json["history"] = JsonSerializer.SerializeToNode(History, ApiDocuments.Options);
        return json;
    }
}
