using System.Text.RegularExpressions;

namespace ScenarioGrid.Conventions.Tests.Deploy;

/// <summary>What the silo offers to those who run it: its settings and its metrics.</summary>
internal static partial class SiloContract
{
    public const int HttpPort = 8080, SiloPort = 11111, GatewayPort = 30000, RedisPort = 6379;

    /// <summary>A silo that is asked to stop finishes at most this much work.</summary>
    public const int DrainSeconds = 10;

    /// <summary>Environment variables of the silo's settings, as its source declares them.</summary>
    public static readonly IReadOnlySet<string> Settings = SettingDeclaration()
        .Matches(Repository.Read("src/ScenarioGrid.Silo/Settings/Setting.cs"))
        .Select(m => m.Groups[2].Success ? m.Groups[2].Value : Variable(m.Groups[1].Value))
        .ToHashSet(StringComparer.Ordinal);

    /// <summary>What Orleans' Kubernetes hosting reads.</summary>
    public static readonly IReadOnlySet<string> HostingSettings = new HashSet<string>(StringComparer.Ordinal)
    {
        "POD_NAME", "POD_NAMESPACE", "POD_IP", "ORLEANS_SERVICE_ID", "ORLEANS_CLUSTER_ID",
    };

    private static readonly IReadOnlyList<(string Kind, string Name)> Instruments =
        [.. new[] { "GridMeter", "GridGauges" }
            .SelectMany(f => InstrumentDeclaration().Matches(Repository.Read($"src/ScenarioGrid.Grains/Work/{f}.cs")))
            .Select(m => (m.Groups[1].Value, MetricOf(m.Groups[1].Value, m.Groups[2].Value, m.Groups[3].Value)))];

    /// <summary>Every instrument of the silo's meter, by the name that Prometheus has for it.</summary>
    public static readonly IReadOnlySet<string> Metrics =
        Instruments.Select(i => i.Name).ToHashSet(StringComparer.Ordinal);

    private static readonly string[] Histograms =
        [.. Instruments.Where(i => i.Kind == "Histogram").Select(i => i.Name)];

    /// <summary>Metrics that an expression of Prometheus names; a bucket is named by its histogram.</summary>
    public static IEnumerable<string> FindMetrics(string expression) =>
        MetricName().Matches(expression).Select(m => m.Value).Select(name => Histograms.FirstOrDefault(
            h => name == $"{h}_bucket" || name == $"{h}_sum" || name == $"{h}_count") ?? name);

    /// <summary>Scripts of a command that a container of Redis would not find.</summary>
    public static IEnumerable<string> FindMissingScripts(IEnumerable<string> command) => command
        .Where(w => w.StartsWith("/etc/redis/", StringComparison.Ordinal))
        .Where(w => !Repository.Exists($"deploy/redis/{Path.GetFileName(w)}"));

    /// <summary>True when a name belongs to an image and says which version of it.</summary>
    public static bool IsPinned(string image) => VersionTag().IsMatch(image);

    private static string MetricOf(string kind, string name, string unit) =>
        name.Replace('.', '_') + (kind, unit) switch
        {
            ("Counter", _) => "_total",
            (_, "ms") => "_milliseconds",
            (_, "s") => "_seconds",
            _ => "",
        };

    private static string Variable(string flag) => "SCENARIOGRID_" + flag.Replace('-', '_').ToUpperInvariant();

    [GeneratedRegex("""static Setting \w+ \{ get; \} = new\(\s*"([a-z-]+)"(?:[^{}]*?, "(OTEL_[A-Z_]+)")?""")]
    private static partial Regex SettingDeclaration();

    [GeneratedRegex("""Create(?:Observable)?(Counter|Histogram|Gauge)(?:<\w+>)?\(\s*"([a-z_.]+)"(?:, "(\w+)")?""")]
    private static partial Regex InstrumentDeclaration();

    [GeneratedRegex(@"\bscenariogrid_\w+")]
    private static partial Regex MetricName();

    [GeneratedRegex(@"^[^:]+:v?\d+\.\d+[\w.-]*(@sha256:[0-9a-f]{64})?$")]
    private static partial Regex VersionTag();
}
