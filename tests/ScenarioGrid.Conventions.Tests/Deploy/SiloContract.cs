using System.Text.RegularExpressions;

namespace ScenarioGrid.Conventions.Tests.Deploy;

/// <summary>The operational interface of the silo: its ports, settings and metrics.</summary>
internal static partial class SiloContract
{
    public const int HttpPort = 8080;
    public const int SiloPort = 11111;
    public const int GatewayPort = 30000;
    public const int RedisPort = 6379;

    /// <summary>The longest time for which a silo keeps working after it is asked to stop.</summary>
    public const int DrainSeconds = 10;

    /// <summary>The environment variables of the silo's settings, read from its source code.</summary>
    public static readonly IReadOnlySet<string> Settings = SettingDeclaration()
        .Matches(Repository.Read("src/ScenarioGrid.Hosting/Settings/Setting.cs"))
        .Select(m => m.Groups[2].Success ? m.Groups[2].Value : ToVariableName(m.Groups[1].Value))
        .ToHashSet(StringComparer.Ordinal);

    private static readonly IReadOnlyList<(string Kind, string Name)> Instruments =
        [.. new[] { "Grains/Telemetry/GridMeter", "Grains/Scheduling/GridGauges", "Grains/Monitors/MonitorGauges" }
            .SelectMany(f => InstrumentDeclaration().Matches(Repository.Read($"src/ScenarioGrid.{f}.cs")))
            .Select(ParseInstrument)];

    /// <summary>The Prometheus names of all instruments of the silo's meter.</summary>
    public static readonly IReadOnlySet<string> Metrics =
        Instruments.Select(i => i.Name).ToHashSet(StringComparer.Ordinal);

    private static readonly string[] Histograms =
        [.. Instruments.Where(i => i.Kind == "Histogram").Select(i => i.Name)];

    /// <summary>
    /// Returns the metrics that a PromQL expression uses. The bucket, sum and count series of a histogram are returned
    /// as the name of the histogram.
    /// </summary>
    public static IEnumerable<string> FindMetrics(string expression) =>
        MetricName().Matches(expression).Select(m => m.Value).Select(name => Histograms.FirstOrDefault(
            h => name == $"{h}_bucket" || name == $"{h}_sum" || name == $"{h}_count") ?? name);

    /// <summary>Returns the files in a command that would not exist in the Redis container.</summary>
    public static IEnumerable<string> FindMissingScripts(IEnumerable<string> command) => command
        .Where(w => w.StartsWith("/etc/redis/", StringComparison.Ordinal))
        .Where(w => !Repository.Exists($"deploy/redis/{Path.GetFileName(w)}"));

    /// <summary>Returns true if an image name includes a version tag.</summary>
    public static bool IsPinned(string image) => VersionTag().IsMatch(image);

    private static (string Kind, string Name) ParseInstrument(Match declaration)
    {
        var kind = declaration.Groups[1].Value;
        return (kind, ToPrometheusName(kind, declaration.Groups[2].Value, declaration.Groups[3].Value));
    }

    private static string ToPrometheusName(string kind, string name, string unit) =>
        name.Replace('.', '_') + (kind, unit) switch
        {
            ("Counter", _) => "_total",
            (_, "ms") => "_milliseconds",
            (_, "s") => "_seconds",
            _ => "",
        };

    private static string ToVariableName(string flag) => "SCENARIOGRID_" + flag.Replace('-', '_').ToUpperInvariant();

    [GeneratedRegex("""static Setting \w+ \{ get; \} = new\(\s*"([a-z-]+)"(?:[^{}]*?, "(OTEL_[A-Z_]+)")?""")]
    private static partial Regex SettingDeclaration();

    [GeneratedRegex("""Create(?:Observable)?(Counter|Histogram|Gauge)(?:<\w+>)?\(\s*"([a-z_.]+)"(?:, "(\w+)")?""")]
    private static partial Regex InstrumentDeclaration();

    [GeneratedRegex(@"\bscenariogrid_\w+")]
    private static partial Regex MetricName();

    [GeneratedRegex(@"^[^:]+:v?\d+\.\d+[\w.-]*(@sha256:[0-9a-f]{64})?$")]
    private static partial Regex VersionTag();
}
