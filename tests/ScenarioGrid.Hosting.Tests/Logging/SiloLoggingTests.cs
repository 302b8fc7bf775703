using System.Text.Json;
using Microsoft.Extensions.Logging;
using ScenarioGrid.Hosting.Logging;

namespace ScenarioGrid.Hosting.Tests.Logging;

public sealed class SiloLoggingTests : IDisposable
{
    private readonly ManualTime _time = new();
    private ILoggerFactory? _factory;
    private CapturedLog _log = null!;

    public void Dispose() => _factory?.Dispose();

    [Fact]
    public void A_text_line_has_the_UTC_time_level_category_and_message()
    {
        CreateLogger("ScenarioGrid.X").LogInformation("cells {Cells}", 12);

        Assert.Equal($"2026-01-01T00:00:00.000Z info ScenarioGrid.X: cells 12{Environment.NewLine}", _log.Text);
    }

    [Fact]
    public void A_JSON_line_has_the_properties_and_scopes_of_the_event()
    {
        var logger = CreateLogger("ScenarioGrid.X", LogFormat.Json);

        using (logger.BeginScope("campaign {Campaign}", "peg-01"))
        {
            logger.LogInformation("cells {Cells}", 12);
        }

        using var line = JsonDocument.Parse(_log.Text);
        Assert.Equal(12, line.RootElement.GetProperty("State").GetProperty("Cells").GetInt32());
        Assert.Equal("peg-01", line.RootElement.GetProperty("Scopes")[0].GetProperty("Campaign").GetString());
    }

    [Theory]
    [InlineData(LogFormat.Text)]
    [InlineData(LogFormat.Json)]
    public void Neither_a_message_nor_an_exception_can_forge_a_line(LogFormat format)
    {
        var logger = CreateLogger("X", format);
        var error = new InvalidOperationException("a\nb", new IOException("inner"));

        logger.LogWarning(error, "{Input}", "one\r\ntwo\u2028three\u001b[31m\u0085");
        logger.LogError(error, "four");

        var lines = _log.Text.TrimEnd().Split(Environment.NewLine);
        Assert.Equal(2, lines.Length);
        Assert.All(lines, line => Assert.Contains("IOException: inner", line, StringComparison.Ordinal));
        Assert.All(lines, line => Assert.DoesNotContain(line, c => char.IsControl(c) || c == '\u2028'));
    }

    [Fact]
    public void Watchdog_warnings_are_ignored_only_in_the_first_minute()
    {
        var logger = CreateLogger("Orleans.Runtime.Watchdog");

        logger.LogWarning("stall");
        Assert.Equal("", _log.Text);

        _time.Advance(TimeSpan.FromMinutes(1));
        logger.LogWarning("stall");
        Assert.Contains("stall", _log.Text, StringComparison.Ordinal);
    }

    [Theory]
    [InlineData("ScenarioGrid.Grains.Scheduling.WorkerService", LogLevel.Information, true)]
    [InlineData("audit", LogLevel.Information, true)]
    [InlineData("Orleans.Runtime.MembershipService", LogLevel.Information, false)]
    [InlineData("Orleans.Runtime.MembershipService", LogLevel.Warning, true)]
    [InlineData("Orleans.Runtime.Watchdog", LogLevel.Error, true)]
    [InlineData("Microsoft.AspNetCore.Hosting.Diagnostics", LogLevel.Information, false)]
    [InlineData("Polly", LogLevel.Information, false)]
    public void Libraries_are_logged_from_warning_level_and_ScenarioGrid_from_information_level(
        string category, LogLevel level, bool isLogged)
    {
        CreateLogger(category).Log(level, "text");

        Assert.Equal(isLogged, _log.Text.Length > 0);
    }

    private ILogger CreateLogger(string category, LogFormat format = LogFormat.Text)
    {
        _factory = LoggerFactory.Create(logging => _log = CapturedLog.AddTo(logging.AddSiloConsole(format, _time)));
        return _factory.CreateLogger(category);
    }
}
