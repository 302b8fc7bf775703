using System.Text;
using ScenarioGrid.Grains.Settings;
using ScenarioGrid.Hosting.Settings;

namespace ScenarioGrid.Hosting.Tests.Settings;

public sealed class MonitoringSettingsTests : IDisposable
{
    private const string Canary = "canary";
    private const string Key = "canary-0123456789abcdef0123456789abcdef";

    private const string Valid = $"""
        endpoints:
          mainnet: https://node.example.org/v3/{Canary}
        webhooks:
          risk-team:
            url: https://hooks.example.org/{Canary}
            signingKey: {Key}
        """;

    private readonly string _file = Path.GetTempFileName();

    public void Dispose() => File.Delete(_file);

    [Fact]
    public void The_defaults_of_the_settings_are_those_of_the_options()
    {
        var options = MonitoringSettingsReader.Read(CreateSource());

        var expected = new MonitoringOptions
        {
            Endpoints = options.Endpoints, Webhooks = options.Webhooks, Retention = TimeSpan.FromDays(365),
        };
        Assert.Equal(expected, options);
        Assert.Empty(options.Endpoints);
        Assert.Empty(options.Webhooks);
    }

    [Fact]
    public void The_connections_file_names_endpoints_and_webhooks()
    {
        var options = MonitoringSettingsReader.Read(CreateSourceWithFile(Valid));

        Assert.Equal(["mainnet"], options.Endpoints.Keys);
        Assert.Equal(new Uri($"https://hooks.example.org/{Canary}"), options.Webhooks["risk-team"].Url);
        Assert.Equal(Encoding.UTF8.GetBytes(Key), options.Webhooks["risk-team"].SigningKey.ToArray());
    }

    [Theory]
    [InlineData("=")]
    [InlineData("")]
    public void A_key_in_the_standard_form_is_decoded(string padding)
    {
        var text = Valid.Replace(Key, "whsec_AAECAwQFBgcICQoLDA0ODxAREhMUFRYXGBkaGxwdHh8" + padding);
        var key = MonitoringSettingsReader.Read(CreateSourceWithFile(text)).Webhooks["risk-team"].SigningKey;
        Assert.Equal(Enumerable.Range(0, 32).Select(value => (byte)value), key.ToArray());
    }

    [Fact]
    public void The_table_of_settings_shows_the_names_of_connections_and_no_secret()
    {
        var source = CreateSourceWithFile(Valid);

        var table = SettingTable.FormatValues(source, SiloSettings.From(source));

        Assert.Contains("mainnet", table, StringComparison.Ordinal);
        Assert.Contains("risk-team", table, StringComparison.Ordinal);
        Assert.DoesNotContain(Canary, table, StringComparison.Ordinal);
    }

    [Theory]
    [InlineData("")]
    [InlineData("# Nothing is configured.\n")]
    [InlineData("endpoints:\nwebhooks: {}\n")]
    public void The_connections_file_may_be_empty(string text) =>
        Assert.Empty(MonitoringSettingsReader.Read(CreateSourceWithFile(text)).Endpoints);

    [Theory]
    [InlineData("https://node/canary", 1)]
    [InlineData("endpoints: {}\ncanary: 1", 2)]
    [InlineData("endpoints: https://node/canary", 1)]
    [InlineData("endpoints:\n  https://node/canary: mainnet", 2)]
    [InlineData("endpoints:\n  mainnet: wss://node/canary", 2)]
    [InlineData("endpoints:\n  mainnet: *canary", 2)]
    [InlineData("endpoints:\n  canary: http://a\n  canary: http://b", 3)]
    [InlineData("webhooks:\n  team: https://hooks/canary", 2)]
    [InlineData("webhooks:\n  team:\n    url: https://hooks/canary\n    signingKey: canary", 4)]
    [InlineData("webhooks:\n  team:\n    url: https://hooks\n    signingKey: whsec_canary00", 4)]
    [InlineData($"webhooks:\n  team:\n    url: https://hooks\n    signingKey: whsec_{Key}", 4)]
    [InlineData($"webhooks:\n  team:\n    url: https://me:canary@hooks\n    signingKey: {Key}", 3)]
    [InlineData($"webhooks:\n  team: {{url: 'https://hooks', signingKey: {Key}, canary: 1}}", 2)]
    public void An_error_in_the_connections_file_gives_the_line_and_does_not_quote_it(string text, int line)
    {
        var error = Assert.Throws<SettingException>(() => MonitoringSettingsReader.Read(CreateSourceWithFile(text)));

        Assert.Contains($"{_file}:{line}: ", error.Message, StringComparison.Ordinal);
        Assert.DoesNotContain(Canary, error.ToString(), StringComparison.Ordinal);
    }

    [SkippableFact]
    public void A_connections_file_that_others_can_read_is_rejected()
    {
        Skip.If(OperatingSystem.IsWindows(), "needs Unix permissions");
        var source = CreateSourceWithFile(Valid);
        if (!OperatingSystem.IsWindows())
        {
            File.SetUnixFileMode(_file, UnixFileMode.UserRead | UnixFileMode.GroupRead);
        }

        var error = Assert.Throws<SettingException>(() => MonitoringSettingsReader.Read(source));

        Assert.Contains($"chmod 600 {_file}", error.Message, StringComparison.Ordinal);
    }

    [Theory]
    [InlineData("--min-interval-seconds=0", "minIntervalSeconds")]
    [InlineData("--history-days=-1", "historyDays")]
    [InlineData("--public-url=https://me:canary@example.org", "publicUrl")]
    [InlineData("--import-cache=no-such-folder", "importCache")]
    [InlineData("--connections-file=no-such-file", "connectionsFile")]
    public void An_invalid_setting_is_named(string flag, string key)
    {
        var error = Assert.Throws<SettingException>(() => MonitoringSettingsReader.Read(CreateSource(flag)));

        Assert.StartsWith(key, error.Message, StringComparison.Ordinal);
        Assert.DoesNotContain(Canary, error.Message, StringComparison.Ordinal);
    }

    private static SettingSource CreateSource(params string[] flags) => SettingSource.Read(flags, _ => null, "");

    private SettingSource CreateSourceWithFile(string text)
    {
        File.WriteAllText(_file, text);
        return CreateSource("--connections-file", _file);
    }
}
