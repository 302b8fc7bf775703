using ScenarioGrid.Client.Redis;
using ScenarioGrid.Client.Remote;
using ScenarioGrid.Engine.Plugins;

namespace ScenarioGrid.Hosting.Settings;

/// <summary>A setting of the silo. It can be given as a flag, an environment variable or a key in a file.</summary>
/// <param name="Flag">The flag's name without the leading dashes, such as <c>redis-user</c>.</param>
/// <param name="Default">The default value, or null.</param>
/// <param name="Help">A one-line description for the help text.</param>
/// <param name="Variable">The environment variable, or null to derive its name from the flag.</param>
public sealed record Setting(string Flag, string? Default, string Help, string? Variable = null)
{
    /// <summary>The name of the environment variable, such as <c>SCENARIOGRID_REDIS_USER</c>.</summary>
    public string Environment => Variable ?? "SCENARIOGRID_" + Flag.Replace('-', '_').ToUpperInvariant();

    /// <summary>The key in the settings file, such as <c>redisUser</c>.</summary>
    public string Key { get; } = string.Concat(
        Flag.Split('-').Select((word, i) => i == 0 ? word : char.ToUpperInvariant(word[0]) + word[1..]));

    public static Setting Redis { get; } = new("redis", "127.0.0.1:6379", "host:port of Redis");

    public static Setting RedisUser { get; } = new("redis-user", null, "Redis user name", RedisOptions.UserVariable);

    public static Setting RedisPasswordFile { get; } = new(
        "redis-password-file", null, "file with the Redis password, readable only by its owner",
        RedisOptions.PasswordFileVariable);

    public static Setting RedisUnsafe { get; } = new(
        "redis-unsafe", "false", "true to accept a Redis that can lose data because it evicts keys or does not fsync");

    public static Setting RedisTls { get; } = new("redis-tls", "false", "true to connect to Redis over TLS");

    public static Setting ClusterId { get; } = new("cluster-id", "scenariogrid", "id shared by the silos of a cluster");

    public static Setting ServiceId { get; } = new(
        "service-id", RedisOptions.DefaultServiceId, "prefix of all keys in Redis", RedisOptions.ServiceIdVariable);

    public static Setting Address { get; } = new(
        "address", "127.0.0.1", "address for other silos and Orleans clients; auto: the first non-loopback address");

    public static Setting SiloName { get; } = new(
        "silo-name", null, "name by which the cluster's status shows this silo if it is lost; default: a random one");

    public static Setting SiloPort { get; } = new("silo-port", "11111", "port for other silos; 0: a free one");

    public static Setting GatewayPort { get; } = new(
        "gateway-port", "30000", "port for Orleans clients; 0: a free one");

    public static Setting CertificateFile { get; } = new(
        "certificate-file", null, "PKCS #12 file that all silos and Orleans clients share; required",
        ClusterCertificate.FileVariable);

    public static Setting PortsUnsafe { get; } = new(
        "ports-unsafe", "false", "true to run without a certificate; whoever reaches the two ports has full control");

    public static Setting Http { get; } = new("http", "http://127.0.0.1:8080", "URL of the HTTP server; none: no HTTP");

    public static Setting Hosts { get; } = new(
        "hosts", null, "host names that the HTTP server accepts in addition to localhost, comma separated");

    public static Setting TrustedProxies { get; } = new(
        "trusted-proxies", null, "addresses or networks whose X-Forwarded headers are trusted, comma separated");

    public static Setting TokensFile { get; } = new(
        "tokens-file", null, "file of accepted tokens; required unless http is none");

    public static Setting LocalFolder { get; } = new(
        "local-folder", null, "folder whose tokens are accepted too; 'cluster up' sets it");

    public static Setting RequestsPerSecond { get; } = new(
        "requests-per-second", "20", "HTTP requests per second and token on this silo; bursts may be twice as large");

    public static Setting SubmitsPerMinute { get; } = new(
        "submits-per-minute", "10", "campaigns that one token may submit to this silo in a minute");

    public static Setting OrleansDashboard { get; } = new(
        "orleans-dashboard", "false", "true to serve the Orleans dashboard to operators at /orleans (image only)");

    public static Setting Workers { get; } = new("workers", null, "number of worker threads; default: one per core");

    public static Setting TimeSliceTimeoutSeconds { get; } = new(
        "time-slice-timeout-seconds", "60", "time after which a worker thread is considered stuck and is replaced");

    public static Setting RetentionDays { get; } = new(
        "retention-days", null,
        "days for which ended campaigns are kept; 0: no limit; default: no limit, but 30 for the runs of monitors");

    public static Setting CampaignsPerOwner { get; } = new(
        "campaigns-per-owner", "8", "campaigns that one owner may have running");

    public static Setting TableMegabytesPerOwner { get; } = new(
        "table-megabytes-per-owner", "128", "MiB of tables, such as price series, that one owner may have stored");

    public static Setting CellsWaiting { get; } = new(
        "cells-waiting", "5000000", "maximum number of queued configurations of one owner");

    public static Setting VerifiedPercent { get; } = new(
        "verified-percent", "2",
        "percentage of configurations that two silos compute, in order to detect a faulty silo");

    public static Setting Reuse { get; } = new(
        "reuse", "1", "0: no campaign uses the paths that its owner's other campaigns have simulated");

    public static Setting ConnectionsFile { get; } = new(
        "connections-file", null, "file that names RPC endpoints and webhook targets, readable only by its owner");

    public static Setting MinIntervalSeconds { get; } = new(
        "min-interval-seconds", "60", "shortest time between scheduled refreshes or evaluations");

    public static Setting InstancesPerOwner { get; } = new(
        "instances-per-owner", "1000", "instances that one owner may register");

    public static Setting MonitorsPerOwner { get; } = new(
        "monitors-per-owner", "100", "monitors that one owner may have");

    public static Setting SnapshotMegabytesPerOwner { get; } = new(
        "snapshot-megabytes-per-owner", "256", "MiB of snapshots and their tables that one owner may have stored");

    public static Setting EvaluationMinutes { get; } = new(
        "evaluation-minutes", "60", "minutes after which a monitor cancels an evaluation and reports an error");

    public static Setting HistoryDays { get; } = new(
        "history-days", "365", "days for which old snapshots and the history of monitors are kept; 0: no limit");

    public static Setting PublicUrl { get; } = new(
        "public-url", null, "URL at which users open the pages, for links in alerts");

    public static Setting ImportCache { get; } = new(
        "import-cache", null, "folder in which refreshes cache the logs that they have scanned; default: no cache");

    public static Setting LogFormat { get; } = new(
        "log-format", "text", "text: one line per event; json: one JSON object per line, with scopes and properties");

    public static Setting Plugin { get; } = new(
        "plugin", null, "assemblies with more components, separated as in PATH; the flag can be repeated",
        PluginLoader.EnvironmentVariable);

    public static Setting Telemetry { get; } = new(
        "otlp-endpoint", null, "URL of the OpenTelemetry collector for metrics", "OTEL_EXPORTER_OTLP_ENDPOINT");

    public static Setting TelemetryProtocol { get; } = new(
        "otlp-protocol", "grpc", "protocol of the collector: grpc or http/protobuf", "OTEL_EXPORTER_OTLP_PROTOCOL");

    /// <summary>All settings, in the order in which they are shown.</summary>
    public static IReadOnlyList<Setting> All { get; } =
    [
        Redis, RedisUser, RedisPasswordFile, RedisTls, RedisUnsafe, ClusterId, ServiceId, Address, SiloPort,
        GatewayPort, Http, Hosts, TrustedProxies, TokensFile, RequestsPerSecond, SubmitsPerMinute, OrleansDashboard,
        Workers, TimeSliceTimeoutSeconds, RetentionDays, CampaignsPerOwner, CellsWaiting, VerifiedPercent, LogFormat,
        Telemetry, TelemetryProtocol, TableMegabytesPerOwner, Plugin, ConnectionsFile,
        MinIntervalSeconds, InstancesPerOwner, MonitorsPerOwner, SnapshotMegabytesPerOwner, HistoryDays, PublicUrl,
        EvaluationMinutes, ImportCache, CertificateFile, PortsUnsafe, LocalFolder, Reuse, SiloName,
    ];
}
