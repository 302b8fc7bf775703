namespace ScenarioGrid.Conventions.Tests.Deploy;

/// <summary>The Kubernetes objects declared in deploy/kubernetes.</summary>
internal static class Manifests
{
    public const string Folder = "deploy/kubernetes";
    public const string Template = $"{Folder}/secrets.template.yaml";

    public static readonly IReadOnlyList<YamlValue> All =
        [.. Repository.Files(Folder, ".yaml").SelectMany(YamlValue.Load)];

    /// <summary>Deployments and StatefulSets.</summary>
    public static IEnumerable<YamlValue> Workloads => All.Where(m => m["kind"].Text is "Deployment" or "StatefulSet");

    public static IEnumerable<YamlValue> OfKind(string kind) => All.Where(m => m["kind"].Text == kind);

    public static YamlValue Get(string kind, string name) =>
        OfKind(kind).Single(m => m["metadata"]["name"].Text == name);

    public static YamlValue Pod(YamlValue workload) => workload["spec"]["template"]["spec"];

    public static YamlValue Container(YamlValue workload) => Pod(workload)["containers"].Items.Single();

    public static IReadOnlyDictionary<string, string> Labels(YamlValue workload) =>
        workload["spec"]["template"]["metadata"]["labels"].Strings;

    /// <summary>Returns the workloads whose pods match a label selector. An empty selector matches all.</summary>
    public static IEnumerable<YamlValue> MatchSelector(IReadOnlyDictionary<string, string> labels) =>
        Workloads.Where(w => labels.All(l => Labels(w).GetValueOrDefault(l.Key) == l.Value));

    /// <summary>Returns the ports of a workload's container, by name.</summary>
    public static IReadOnlyDictionary<string, string> Ports(YamlValue workload) => Container(workload)["ports"].Items
        .ToDictionary(p => p["name"].Text, p => p["containerPort"].Text, StringComparer.Ordinal);

    /// <summary>Returns the environment variables of a workload's container, by name.</summary>
    public static IReadOnlyDictionary<string, YamlValue> Environment(YamlValue workload) =>
        Container(workload)["env"].Items
        .ToDictionary(e => e["name"].Text, e => e, StringComparer.Ordinal);
}
