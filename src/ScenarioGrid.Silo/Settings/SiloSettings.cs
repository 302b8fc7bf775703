using System.Globalization;
using System.Net;
using System.Net.NetworkInformation;
using System.Net.Sockets;
using ScenarioGrid.Client.Redis;
using ScenarioGrid.Client.Security;
using ScenarioGrid.Engine.Diagnostics;
using ScenarioGrid.Grains.JobStore;
using ScenarioGrid.Web.Security;
using StackExchange.Redis;

namespace ScenarioGrid.Silo.Settings;

/// <summary>The settings of a silo, checked.</summary>
public sealed record SiloSettings
{
    /// <summary>Host and port of Redis.</summary>
    public required DnsEndPoint Redis { get; init; }

    public string? RedisUser { get; init; }

    /// <summary>File with the password of Redis, which every new connection reads; null for none.</summary>
    public string? RedisPasswordFile { get; init; }

    public bool RedisTls { get; init; }

    /// <summary>True when Redis may lose what it answered.</summary>
    public bool RedisUnsafe { get; init; }

    public required string ClusterId { get; init; }

    public required string ServiceId { get; init; }

    /// <summary>One address, never all of them: the ports on it are open to whoever reaches it.</summary>
    public required IPAddress Address { get; init; }

    /// <summary>Port for other silos, never 0.</summary>
    public required int SiloPort { get; init; }

    /// <summary>Port for clients inside the trust zone, never 0.</summary>
    public required int GatewayPort { get; init; }

    /// <summary>The way in over HTTP; null for none.</summary>
    public HttpSettings? Http { get; init; }

    /// <summary>Worker slots.</summary>
    public required int Workers { get; init; }

    /// <summary>Time after which a worker's thread counts as stuck.</summary>
    public TimeSpan WindowMost { get; init; }

    /// <summary>Time that the results of an ended campaign are kept; zero for ever.</summary>
    public TimeSpan Retention { get; init; }

    /// <summary>How much work the cluster takes on.</summary>
    public required AdmissionLimits Limits { get; init; }

    public bool Kubernetes { get; init; }

    /// <summary>Where the metrics go by OpenTelemetry; null for nowhere.</summary>
    public Uri? Telemetry { get; init; }

    /// <summary>True when they go there over HTTP, false over gRPC.</summary>
    public bool TelemetryOverHttp { get; init; }

    /// <summary>Name of the silo; the password is not in it.</summary>
    public override string ToString() => $"{Address}:{SiloPort}";

    /// <summary>Checks the settings.</summary>
    /// <exception cref="SettingException">The first that cannot be used.</exception>
    public static SiloSettings From(SettingSource source)
    {
        var address = AddressOf(source);
        var telemetryOverHttp = TelemetryOverHttpOf(source);
        return new()
        {
            Redis = RedisOf(source),
            RedisUser = source.Text(Setting.RedisUser),
            RedisPasswordFile = source.Text(Setting.RedisPasswordFile) is { } file ? Secret(source, file) : null,
            RedisTls = Flag(source, Setting.RedisTls),
            RedisUnsafe = Flag(source, Setting.RedisUnsafe),
            ClusterId = Name(source, Setting.ClusterId),
            ServiceId = Name(source, Setting.ServiceId),
            Address = address,
            SiloPort = Port(source, Setting.SiloPort, address),
            GatewayPort = Port(source, Setting.GatewayPort, address),
            Http = HttpSettingsReader.Read(source),
            Workers = source.Text(Setting.Workers) is null
                ? Environment.ProcessorCount : Number(source, Setting.Workers, 1, 1024),
            WindowMost = TimeSpan.FromSeconds(Number(source, Setting.WindowSeconds, 1, 86_400)),
            Retention = TimeSpan.FromDays(Number(source, Setting.RetentionDays, 0, 36_500)),
            Limits = new AdmissionLimits(
                Number(source, Setting.CampaignsPerOwner, 1, 1_000_000),
                Number(source, Setting.CellsWaiting, 1, int.MaxValue),
                VerifiedShare: Number(source, Setting.CheckedPercent, 0, 100) / 100.0)
            {
                TableBytesPerOwner = (long)Number(source, Setting.TableMegabytesPerOwner, 0, 1_000_000) << 20,
            },
            Kubernetes = Flag(source, Setting.Kubernetes),
            Telemetry = TelemetryOf(source, telemetryOverHttp ? "/v1/metrics" : ""),
            TelemetryOverHttp = telemetryOverHttp,
        };
    }

    /// <summary>Returns the options for this silo's connections to Redis.</summary>
    public ConfigurationOptions CreateRedisOptions()
    {
        var options = RedisOptions.Parse(RedisOptions.Text(Redis), RedisPasswordFile);
        options.User = RedisUser;
        options.Ssl = RedisTls;
        return options;
    }

    /// <summary>A whole number within bounds.</summary>
    internal static int Number(SettingSource source, Setting setting, int least, int most)
    {
        var text = source.Text(setting);
        return int.TryParse(text, NumberStyles.None, CultureInfo.InvariantCulture, out var number)
            && number >= least && number <= most
                ? number
                : throw source.Wrong(setting, $"'{text}' must be a whole number from {least} to {most}");
    }

    /// <summary>True or false.</summary>
    internal static bool Flag(SettingSource source, Setting setting) => source.Text(setting) switch
    {
        "true" => true,
        "false" => false,
        var text => throw source.Wrong(setting, $"'{text}' must be true or false"),
    };

    private static string Name(SettingSource source, Setting setting)
    {
        var text = source.Text(setting) ?? "";
        return SafeName.IsValid(text) ? text : throw source.Wrong(setting, $"'{text}' is no name: {SafeName.Rule}");
    }

    private static DnsEndPoint RedisOf(SettingSource source)
    {
        var text = source.Text(Setting.Redis) ?? "";
        var colon = text.LastIndexOf(':');
        var host = colon > 0 ? text[..colon].Trim('[', ']') : "";
        if (host.Length == 0 || Uri.CheckHostName(host) == UriHostNameType.Unknown
            || !ushort.TryParse(text[(colon + 1)..], NumberStyles.None, CultureInfo.InvariantCulture, out var port)
            || port == 0)
        {
            // The text is not repeated: people put passwords there.
            throw source.Wrong(Setting.Redis, "must be host:port; the password goes into a file (redisPasswordFile)");
        }

        return new(host, port);
    }

    private static string Secret(SettingSource source, string file) =>
        SecretFile.Problem(file) is { } problem ? throw source.Wrong(Setting.RedisPasswordFile, problem)
        : SecretFile.Read(file) is null ? throw source.Wrong(Setting.RedisPasswordFile, $"{file} is empty")
        : file;

    private static IPAddress AddressOf(SettingSource source)
    {
        var text = source.Text(Setting.Address) ?? "";
        if (text == "auto")
        {
            return NetworkInterface.GetAllNetworkInterfaces()
                .Where(n => n.OperationalStatus == OperationalStatus.Up)
                .SelectMany(n => n.GetIPProperties().UnicastAddresses)
                .Select(u => u.Address)
                .FirstOrDefault(a => a.AddressFamily == AddressFamily.InterNetwork && !IPAddress.IsLoopback(a))
                ?? throw source.Wrong(Setting.Address, "auto finds no address but loopback");
        }

        if (!IPAddress.TryParse(text, out var address))
        {
            throw source.Wrong(Setting.Address, $"'{text}' must be an IP address or auto");
        }

        return address.Equals(IPAddress.Any) || address.Equals(IPAddress.IPv6Any)
            ? throw source.Wrong(
                Setting.Address, $"{text} would open the silo on every network; name one address, or auto")
            : address;
    }

    private static int Port(SettingSource source, Setting setting, IPAddress address)
    {
        var port = Number(source, setting, 0, 65535);
        if (port > 0)
        {
            return port;
        }

        try
        {
            using var listener = new TcpListener(address, 0);
            listener.Start();
            return ((IPEndPoint)listener.LocalEndpoint).Port;
        }
        catch (SocketException e)
        {
            throw source.Wrong(Setting.Address, $"no port can be opened on {address}: {e.Message}");
        }
    }

    private static bool TelemetryOverHttpOf(SettingSource source) => source.Text(Setting.TelemetryProtocol) switch
    {
        "grpc" => false,
        "http/protobuf" => true,
        var text => throw source.Wrong(Setting.TelemetryProtocol, $"'{text}' must be grpc or http/protobuf"),
    };

    /// <param name="source">The settings.</param>
    /// <param name="path">What the protocol adds to the address for metrics.</param>
    private static Uri? TelemetryOf(SettingSource source, string path) => source.Text(Setting.Telemetry) switch
    {
        null => null,
        var text when Uri.TryCreate(text, UriKind.Absolute, out var uri) && uri.Scheme is "http" or "https" =>
            new UriBuilder(uri) { Path = uri.AbsolutePath.TrimEnd('/') + path }.Uri,
        _ => throw source.Wrong(Setting.Telemetry, "must be an http or https address"),
    };
}
