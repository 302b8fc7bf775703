using System.Globalization;
using System.Net;
using System.Net.NetworkInformation;
using System.Net.Sockets;
using System.Security.Cryptography.X509Certificates;
using ScenarioGrid.Client.Redis;
using ScenarioGrid.Client.Remote;
using ScenarioGrid.Client.Security;
using ScenarioGrid.Engine.Diagnostics;
using ScenarioGrid.Grains.Hosting;
using ScenarioGrid.Grains.JobStore;
using ScenarioGrid.Grains.Settings;
using ScenarioGrid.Hosting.Logging;
using ScenarioGrid.Web.Security;
using StackExchange.Redis;

namespace ScenarioGrid.Hosting.Settings;

/// <summary>The validated settings of a silo.</summary>
internal sealed record SiloSettings
{
    /// <summary>Host and port of Redis.</summary>
    public required DnsEndPoint Redis { get; init; }

    public string? RedisUser { get; init; }

    /// <summary>The file with the Redis password, or null. It is read for every new connection.</summary>
    public string? RedisPasswordFile { get; init; }

    public bool RedisTls { get; init; }

    /// <summary>True to accept a Redis configuration that can lose acknowledged writes.</summary>
    public bool RedisUnsafe { get; init; }

    public required string ClusterId { get; init; }

    public required string ServiceId { get; init; }

    /// <summary>The name of the silo in the membership table, or null to let Orleans choose one.</summary>
    public string? SiloName { get; init; }

    /// <summary>The certificate that every peer must present on the silo and gateway ports, or null.</summary>
    public X509Certificate2? Certificate { get; init; }

    /// <summary>True to accept silo and gateway ports without a certificate.</summary>
    public bool PortsUnsafe { get; init; }

    /// <summary>The address of the silo and gateway ports. It is never the wildcard address, because these ports give
    /// control of the cluster.</summary>
    public required IPAddress Address { get; init; }

    /// <summary>Port for other silos, never 0.</summary>
    public required int SiloPort { get; init; }

    /// <summary>Port for Orleans clients on the trusted network, never 0.</summary>
    public required int GatewayPort { get; init; }

    /// <summary>The settings of the HTTP server, or null if it is disabled.</summary>
    public HttpSettings? Http { get; init; }

    /// <summary>Number of worker threads.</summary>
    public required int Workers { get; init; }

    /// <summary>
    /// The time after which a worker thread that has not finished its time slice is considered stuck.
    /// </summary>
    public TimeSpan TimeSliceTimeout { get; init; }

    /// <summary>The time for which ended campaigns are kept, zero for ever, or null if none is set.</summary>
    public TimeSpan? Retention { get; init; }

    /// <summary>
    /// The quotas that a submission must stay within to be accepted, and the share of cells for replica verification.
    /// </summary>
    public required AdmissionLimits Limits { get; init; }

    /// <summary>The settings for registered instances and monitors.</summary>
    public MonitoringOptions Monitoring { get; init; } = new();

    /// <summary>The settings for the simulated values that the silo keeps.</summary>
    public ReuseOptions Reuse { get; init; } = new();

    public LogFormat LogFormat { get; init; }

    /// <summary>The URL to which metrics are exported by OTLP, or null.</summary>
    public Uri? Telemetry { get; init; }

    /// <summary>True to export metrics over HTTP, false to use gRPC.</summary>
    public bool TelemetryOverHttp { get; init; }

    /// <summary>Returns the silo's address and port. The text contains no secret.</summary>
    public override string ToString() => $"{Address}:{SiloPort}";

    /// <summary>Parses and validates the settings.</summary>
    /// <exception cref="SettingException">A setting is not valid.</exception>
    public static SiloSettings From(SettingSource source)
    {
        var address = ParseAddress(source);
        var telemetryOverHttp = IsTelemetryOverHttp(source);
        var sliceTimeout = TimeSpan.FromSeconds(ParseInteger(source, Setting.TimeSliceTimeoutSeconds, 1, 86_400));
        return new()
        {
            Redis = ParseRedis(source),
            RedisUser = source.GetText(Setting.RedisUser),
            RedisPasswordFile = source.GetText(Setting.RedisPasswordFile) is { } file
                ? CheckPasswordFile(source, file) : null,
            RedisTls = ParseBoolean(source, Setting.RedisTls),
            RedisUnsafe = ParseBoolean(source, Setting.RedisUnsafe),
            ClusterId = ParseName(source, Setting.ClusterId),
            ServiceId = ParseName(source, Setting.ServiceId),
            SiloName = source.GetText(Setting.SiloName) is null ? null : ParseName(source, Setting.SiloName),
            Certificate = LoadCertificate(source),
            PortsUnsafe = ParseBoolean(source, Setting.PortsUnsafe),
            Address = address,
            SiloPort = ParsePort(source, Setting.SiloPort, address),
            GatewayPort = ParsePort(source, Setting.GatewayPort, address),
            Http = HttpSettingsReader.Read(source),
            Workers = source.GetText(Setting.Workers) is null
                ? Environment.ProcessorCount : ParseInteger(source, Setting.Workers, 1, 1024),
            TimeSliceTimeout = sliceTimeout,
            Reuse = ParseReuse(source, sliceTimeout),
            Retention = source.GetText(Setting.RetentionDays) is null ? null : ParseRetention(source),
            Limits = new AdmissionLimits(
                ParseInteger(source, Setting.CampaignsPerOwner, 1, 1_000_000),
                ParseInteger(source, Setting.CellsWaiting, 1, int.MaxValue),
                VerifiedShare: ParseInteger(source, Setting.VerifiedPercent, 0, 100) / 100.0)
            {
                TableBytesPerOwner = (long)ParseInteger(source, Setting.TableMegabytesPerOwner, 0, 1_000_000) << 20,
            },
            Monitoring = MonitoringSettingsReader.Read(source),
            LogFormat = ParseLogFormat(source),
            Telemetry = ParseTelemetryUrl(source, telemetryOverHttp ? "/v1/metrics" : ""),
            TelemetryOverHttp = telemetryOverHttp,
        };
    }

    /// <summary>Returns the options for this silo's connections to Redis.</summary>
    public ConfigurationOptions CreateRedisOptions()
    {
        var options = RedisOptions.Parse(RedisOptions.FormatEndpoint(Redis), RedisPasswordFile);
        options.User = RedisUser;
        options.Ssl = RedisTls;
        return options;
    }

    /// <summary>Parses a setting as an integer within inclusive bounds.</summary>
    internal static int ParseInteger(SettingSource source, Setting setting, int min, int max)
    {
        var text = source.GetText(setting);
        return int.TryParse(text, NumberStyles.None, CultureInfo.InvariantCulture, out var number)
            && number >= min && number <= max
                ? number
                : throw source.CreateError(setting, $"'{text}' must be an integer from {min} to {max}");
    }

    /// <summary>Parses a setting as true or false.</summary>
    internal static bool ParseBoolean(SettingSource source, Setting setting) => source.GetText(setting) switch
    {
        "true" => true,
        "false" => false,
        var text => throw source.CreateError(setting, $"'{text}' must be true or false"),
    };

    private static ReuseOptions ParseReuse(SettingSource source, TimeSpan sliceTimeout)
    {
        // Waiting for values must not make a time slice count as stuck.
        var options = new ReuseOptions { SpansCampaigns = ParseInteger(source, Setting.Reuse, 0, 1) == 1 };
        return options.MaxWait > sliceTimeout / 4 ? options with { MaxWait = sliceTimeout / 4 } : options;
    }

    private static TimeSpan ParseRetention(SettingSource source)
    {
        const int MaxDays = 36_500;

        var text = source.GetText(Setting.RetentionDays);
        var isValid = double.TryParse(text, NumberStyles.AllowDecimalPoint, CultureInfo.InvariantCulture, out var days);
        return isValid && days is >= 0 and <= MaxDays
            ? TimeSpan.FromDays(days)
            : throw source.CreateError(Setting.RetentionDays, $"'{text}' must be a number from 0 to {MaxDays}");
    }

    private static LogFormat ParseLogFormat(SettingSource source) => source.GetText(Setting.LogFormat) switch
    {
        "text" => LogFormat.Text,
        "json" => LogFormat.Json,
        var text => throw source.CreateError(Setting.LogFormat, $"'{text}' must be text or json"),
    };

    private static string ParseName(SettingSource source, Setting setting)
    {
        var text = source.GetText(setting) ?? "";
        return SafeName.IsValid(text)
            ? text
            : throw source.CreateError(setting, $"'{text}' is not a valid name: {SafeName.Rule}");
    }

    private static DnsEndPoint ParseRedis(SettingSource source)
    {
        var text = source.GetText(Setting.Redis) ?? "";
        var colon = text.LastIndexOf(':');
        var host = colon > 0 ? text[..colon].Trim('[', ']') : "";
        if (host.Length == 0 || Uri.CheckHostName(host) == UriHostNameType.Unknown
            || !ushort.TryParse(text[(colon + 1)..], NumberStyles.None, CultureInfo.InvariantCulture, out var port)
            || port == 0)
        {
            // The message omits the value, because it may contain a password.
            throw source.CreateError(
                Setting.Redis, "must be host:port; put the password in a file (redisPasswordFile)");
        }

        return new(host, port);
    }

    private static string CheckPasswordFile(SettingSource source, string file)
    {
        if (SecretFile.CheckPrivate(file) is { } problem)
        {
            throw source.CreateError(Setting.RedisPasswordFile, problem);
        }

        return SecretFile.Read(file) is null
            ? throw source.CreateError(Setting.RedisPasswordFile, $"{file} is empty") : file;
    }

    private static X509Certificate2? LoadCertificate(SettingSource source)
    {
        try
        {
            return source.GetText(Setting.CertificateFile) is { } file ? ClusterCertificate.Load(file) : null;
        }
        catch (ClusterConnectionException e)
        {
            throw source.CreateError(Setting.CertificateFile, e.Message);
        }
    }

    private static IPAddress ParseAddress(SettingSource source)
    {
        var text = source.GetText(Setting.Address) ?? "";
        if (text == "auto")
        {
            return NetworkInterface.GetAllNetworkInterfaces()
                .Where(n => n.OperationalStatus == OperationalStatus.Up)
                .SelectMany(n => n.GetIPProperties().UnicastAddresses)
                .Select(u => u.Address)
                .FirstOrDefault(a => a.AddressFamily == AddressFamily.InterNetwork && !IPAddress.IsLoopback(a))
                ?? throw source.CreateError(Setting.Address, "auto found no address other than loopback");
        }

        if (!IPAddress.TryParse(text, out var address))
        {
            throw source.CreateError(Setting.Address, $"'{text}' must be an IP address or auto");
        }

        return address.Equals(IPAddress.Any) || address.Equals(IPAddress.IPv6Any)
            ? throw source.CreateError(
                Setting.Address, $"{text} would open the silo on every network; name one address, or auto")
            : address;
    }

    private static int ParsePort(SettingSource source, Setting setting, IPAddress address)
    {
        var port = ParseInteger(source, setting, 0, 65535);
        if (port > 0)
        {
            return port;
        }

        try
        {
            return FreePort.Reserve(address);
        }
        catch (SocketException e)
        {
            throw source.CreateError(Setting.Address, $"no port can be opened on {address}: {e.Message}");
        }
    }

    private static bool IsTelemetryOverHttp(SettingSource source) => source.GetText(Setting.TelemetryProtocol) switch
    {
        "grpc" => false,
        "http/protobuf" => true,
        var text => throw source.CreateError(Setting.TelemetryProtocol, $"'{text}' must be grpc or http/protobuf"),
    };

    /// <summary>Parses the collector's URL, or returns null if none is set.</summary>
    /// <param name="source">The settings.</param>
    /// <param name="path">The path that the protocol appends to the URL for metrics.</param>
    private static Uri? ParseTelemetryUrl(SettingSource source, string path) => source.GetText(Setting.Telemetry) switch
    {
        null => null,
        var text when Uri.TryCreate(text, UriKind.Absolute, out var uri) && uri.Scheme is "http" or "https" =>
            new UriBuilder(uri) { Path = uri.AbsolutePath.TrimEnd('/') + path }.Uri,
        _ => throw source.CreateError(Setting.Telemetry, "must be an http or https URL"),
    };
}
