using System.Net;
using ScenarioGrid.Client.Security;
using ScenarioGrid.Hosting.Settings;

namespace ScenarioGrid.Hosting.Tests.Settings;

public sealed class SiloSettingsTests : IDisposable
{
    private readonly string _folder = Directory.CreateTempSubdirectory("scenariogrid-settings-").FullName;
    private readonly Dictionary<string, string> _variables = [];

    private string ConfigFile => Path.Combine(_folder, SettingSource.FileName);

    public void Dispose() => Directory.Delete(_folder, recursive: true);

    [Fact]
    public void The_order_of_precedence_is_flag_environment_file_default()
    {
        Assert.Equal(("127.0.0.1:6379", "default"), Redis());
        File.WriteAllText(ConfigFile, "redis: file:1\nworkers: 3\n");
        Assert.Equal(("file:1", SettingSource.FileName), Redis());
        _variables["SCENARIOGRID_REDIS"] = "variable:2";
        Assert.Equal(("variable:2", "SCENARIOGRID_REDIS"), Redis());
        Assert.Equal(("flag:3", "--redis"), Redis("--redis", "flag:3"));
        Assert.Equal(("flag:4", "--redis"), Redis("--redis=flag:4"));
        Assert.Equal(3, Settings().Workers);
    }

    [Fact]
    public void Seconds_and_percentages_are_converted()
    {
        Assert.Equal(TimeSpan.FromSeconds(7), Settings("--time-slice-timeout-seconds", "7").TimeSliceTimeout);
        Assert.Equal(0.3, Settings("--verified-percent", "30").Limits.VerifiedShare);
    }

    [Fact]
    public void Reuse_can_be_turned_off_and_waits_for_less_than_a_time_slice_may_take()
    {
        Assert.True(Settings().Reuse.SpansCampaigns);
        Assert.False(Settings("--reuse", "0").Reuse.SpansCampaigns);
        Assert.Equal(0.25, Settings("--time-slice-timeout-seconds", "1").Reuse.MaxWait.TotalSeconds);
    }

    [Fact]
    public void Every_setting_has_its_documented_names()
    {
        Assert.Equal(
            [
                "SCENARIOGRID_REDIS", "SCENARIOGRID_REDIS_USER", "SCENARIOGRID_REDIS_PASSWORD_FILE",
                "SCENARIOGRID_REDIS_TLS", "SCENARIOGRID_REDIS_UNSAFE",
                "SCENARIOGRID_CLUSTER_ID", "SCENARIOGRID_SERVICE_ID", "SCENARIOGRID_ADDRESS",
                "SCENARIOGRID_SILO_PORT", "SCENARIOGRID_GATEWAY_PORT", "SCENARIOGRID_HTTP", "SCENARIOGRID_HOSTS",
                "SCENARIOGRID_TRUSTED_PROXIES",
                "SCENARIOGRID_TOKENS_FILE", "SCENARIOGRID_REQUESTS_PER_SECOND", "SCENARIOGRID_SUBMITS_PER_MINUTE",
                "SCENARIOGRID_ORLEANS_DASHBOARD",
                "SCENARIOGRID_WORKERS", "SCENARIOGRID_TIME_SLICE_TIMEOUT_SECONDS", "SCENARIOGRID_RETENTION_DAYS",
                "SCENARIOGRID_CAMPAIGNS_PER_OWNER", "SCENARIOGRID_CELLS_WAITING", "SCENARIOGRID_VERIFIED_PERCENT",
                "SCENARIOGRID_LOG_FORMAT",
                "OTEL_EXPORTER_OTLP_ENDPOINT", "OTEL_EXPORTER_OTLP_PROTOCOL",
                "SCENARIOGRID_TABLE_MEGABYTES_PER_OWNER", "SCENARIOGRID_PLUGINS",
                "SCENARIOGRID_CONNECTIONS_FILE", "SCENARIOGRID_MIN_INTERVAL_SECONDS",
                "SCENARIOGRID_INSTANCES_PER_OWNER", "SCENARIOGRID_MONITORS_PER_OWNER",
                "SCENARIOGRID_SNAPSHOT_MEGABYTES_PER_OWNER", "SCENARIOGRID_HISTORY_DAYS", "SCENARIOGRID_PUBLIC_URL",
                "SCENARIOGRID_EVALUATION_MINUTES", "SCENARIOGRID_IMPORT_CACHE",
                "SCENARIOGRID_CERTIFICATE_FILE", "SCENARIOGRID_PORTS_UNSAFE", "SCENARIOGRID_LOCAL_FOLDER",
                "SCENARIOGRID_REUSE", "SCENARIOGRID_SILO_NAME",
            ],
            Setting.All.Select(s => s.Environment));
        Assert.Equal("redisPasswordFile", Setting.RedisPasswordFile.Key);
    }

    [Fact]
    public void The_defaults_are_loopback_one_worker_per_core_and_no_tokens()
    {
        var settings = Settings();
        Assert.Equal(new DnsEndPoint("127.0.0.1", 6379), settings.Redis);
        Assert.Equal((11111, 30000), (settings.SiloPort, settings.GatewayPort));
        Assert.Equal(IPAddress.Loopback, settings.Address);
        Assert.Equal(Environment.ProcessorCount, settings.Workers);
        Assert.Equal((IPAddress.Loopback, 8080), (settings.Http!.Address, settings.Http.Port));
        Assert.Null(settings.Http.TokensFile);
        Assert.Equal((20, 10), (settings.Http.Limits.RequestsPerSecond, settings.Http.Limits.SubmitsPerMinute));
    }

    [Fact]
    public void Trusted_proxies_are_addresses_or_networks()
    {
        var proxies = Settings("--trusted-proxies", "10.0.0.0/8, 192.0.2.7,::1").Http!.TrustedProxies;

        Assert.Equal(["10.0.0.0/8", "192.0.2.7/32", "::1/128"], proxies.Select(proxy => proxy.ToString()));
        Assert.Empty(Settings().Http!.TrustedProxies);
        Assert.Throws<SettingException>(() => Settings("--trusted-proxies", "ingress"));
    }

    [Theory]
    [InlineData("redis.internal:6380", "Unspecified/redis.internal:6380")]
    [InlineData("192.0.2.1:6380", "192.0.2.1:6380")]
    [InlineData("[2001:db8::1]:6380", "[2001:db8::1]:6380")]
    public void The_Redis_options_use_the_configured_address(string text, string endpoint) => Assert.Equal(
        endpoint, Assert.Single(Settings("--redis", text).CreateRedisOptions().EndPoints).ToString());

    [Theory]
    [InlineData("grpc", "http://collector:4317", "http://collector:4317/")]
    [InlineData("http/protobuf", "http://collector:4318", "http://collector:4318/v1/metrics")]
    [InlineData("http/protobuf", "https://collector/otlp/", "https://collector/otlp/v1/metrics")]
    public void The_metrics_URL_depends_on_the_protocol(string protocol, string endpoint, string address)
    {
        var settings = Settings("--otlp-protocol", protocol, "--otlp-endpoint", endpoint);
        Assert.Equal(new Uri(address), settings.Telemetry);
        Assert.Equal(protocol != "grpc", settings.TelemetryOverHttp);
    }

    [Theory]
    [InlineData("--otlp-protocol", "http", "grpc or http/protobuf")]
    [InlineData("--http", "https://127.0.0.1:8080", "terminate TLS")]
    [InlineData("--http", "http://grid.example:8080", "must be an IP address or localhost")]
    [InlineData("--http", "yes", "http://ADDRESS:PORT")]
    [InlineData("--address", "0.0.0.0", "every network")]
    [InlineData("--address", "::", "every network")]
    [InlineData("--address", "here", "IP address or auto")]
    [InlineData("--silo-port", "70000", "integer")]
    [InlineData("--silo-port", "-1", "integer")]
    [InlineData("--workers", "0", "integer")]
    [InlineData("--log-format", "xml", "text or json")]
    [InlineData("--redis", "user:canary@host", "host:port")]
    [InlineData("--redis", "host:6379,password=canary", "host:port")]
    [InlineData("--redis", "host", "host:port")]
    [InlineData("--redis-tls", "yes", "true or false")]
    [InlineData("--cluster-id", "a/b", "letters")]
    [InlineData("--redis-password-file", "/nonexistent", "does not exist")]
    [InlineData("--tokens-file", "/nonexistent", "does not exist")]
    [InlineData("--otlp-endpoint", "here", "http or https")]
    public void The_error_for_an_invalid_setting_names_its_origin(string flag, string value, string part)
    {
        var error = Assert.Throws<SettingException>(() => Settings(flag, value));
        Assert.Contains(part, error.Message, StringComparison.Ordinal);
        Assert.Contains($"({flag})", error.Message, StringComparison.Ordinal);
        Assert.DoesNotContain('\n', error.Message);
        Assert.DoesNotContain("canary", error.Message, StringComparison.Ordinal);
    }

    [Theory]
    [InlineData("--reddis", "did you mean '--redis'?")]
    [InlineData("redis", "unknown flag")]
    [InlineData("--redis", "needs a value")]
    public void An_unknown_or_incomplete_flag_is_rejected(string flag, string part) =>
        Assert.Contains(part, Assert.Throws<SettingException>(() => Settings(flag)).Message, StringComparison.Ordinal);

    [Theory]
    [InlineData("redsi: a:1\n", "did you mean 'redis'?")]
    [InlineData("redis: [a, b]\n", "must be a single value")]
    [InlineData("redis: a:1\nredis: b:1\n", "redis")]
    [InlineData("redis: {", "scenariogrid.config.yaml:")]
    public void The_error_for_an_invalid_settings_file_names_the_file(string text, string part)
    {
        File.WriteAllText(ConfigFile, text);
        var error = Assert.Throws<SettingException>(() => Settings());
        Assert.Contains(part, error.Message, StringComparison.Ordinal);
        Assert.Contains(SettingSource.FileName, error.Message, StringComparison.Ordinal);
    }

    [Fact]
    public void Keys_of_other_programs_and_an_empty_file_are_ignored()
    {
        File.WriteAllText(ConfigFile, "theme: dark\nredis: a:1\n");
        Assert.Equal("a", Settings().Redis.Host);
        File.WriteAllText(ConfigFile, "");
        Assert.Equal("127.0.0.1", Settings().Redis.Host);
    }

    [Fact]
    public void Port_0_selects_a_free_port_and_auto_selects_one_external_address()
    {
        var settings = Settings("--silo-port", "0", "--gateway-port", "0");
        Assert.NotEqual(0, settings.SiloPort);
        Assert.NotEqual(0, settings.GatewayPort);
        var address = ResolveAutoAddress();
        Assert.False(IPAddress.IsLoopback(address) || address.Equals(IPAddress.Any));
    }

    [Fact]
    public void The_table_shows_every_value_with_its_origin_and_no_secret()
    {
        var secret = WriteSecretFile("canary-1\n", UnixFileMode.UserRead);
        string[] flags = ["--redis-password-file", secret, "--otlp-endpoint", "http://user:canary-2@otel:4317"];
        var source = SettingSource.Read(flags, _variables.GetValueOrDefault, ConfigFile);
        var settings = SiloSettings.From(source);
        Assert.Equal("canary-1", settings.CreateRedisOptions().Password);
        var table = SettingTable.FormatValues(source, settings);
        Assert.DoesNotContain("canary", table, StringComparison.Ordinal);
        Assert.DoesNotContain("canary", settings.ToString(), StringComparison.Ordinal);
        Assert.Matches("(?m)^redisPassword +\\(hidden\\) +redisPasswordFile\\r?$", table);
        Assert.Matches("(?m)^siloPort +11111 +default\\r?$", table);
        Assert.All(Setting.All, s => Assert.Contains(s.Key, table, StringComparison.Ordinal));
        Assert.All(
            Setting.All, s => Assert.Contains(s.Environment, SettingTable.FormatHelp(), StringComparison.Ordinal));
    }

    [SkippableTheory]
    [InlineData(UnixFileMode.UserRead, true)]
    [InlineData(UnixFileMode.UserRead | UnixFileMode.UserWrite, true)]
    [InlineData(UnixFileMode.UserRead | UnixFileMode.GroupRead, false)]
    [InlineData(UnixFileMode.UserRead | UnixFileMode.OtherRead, false)]
    public void A_password_file_that_other_users_can_read_is_rejected(UnixFileMode mode, bool isAccepted)
    {
        Skip.If(OperatingSystem.IsWindows(), "needs Unix modes");
        var problem = SecretFile.CheckPrivate(WriteSecretFile("x", mode));
        Assert.Equal(isAccepted, problem is null);
        Assert.True(isAccepted || problem!.Contains("chmod 600", StringComparison.Ordinal));
    }

    private static IPAddress ResolveAutoAddress()
    {
        try
        {
            return SiloSettings.From(SettingSource.Read(["--address", "auto"], _ => null, "none")).Address;
        }
        catch (SettingException e) when (e.Message.Contains("other than loopback", StringComparison.Ordinal))
        {
            // This machine has no network, which was reported correctly.
            return IPAddress.Parse("192.0.2.1");
        }
    }

    private string WriteSecretFile(string text, UnixFileMode mode)
    {
        var file = Path.Combine(_folder, Guid.NewGuid().ToString("N"));
        File.WriteAllText(file, text);
        if (!OperatingSystem.IsWindows())
        {
            File.SetUnixFileMode(file, mode);
        }

        return file;
    }

    private (string?, string) Redis(params string[] flags)
    {
        var value = SettingSource.Read(flags, _variables.GetValueOrDefault, ConfigFile).Values
            .Single(v => v.Setting == Setting.Redis);
        return (value.Value, value.Origin);
    }

    private SiloSettings Settings(params string[] flags) =>
        SiloSettings.From(SettingSource.Read(flags, _variables.GetValueOrDefault, ConfigFile));
}
