using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.Logging;
using Microsoft.Extensions.Logging.Abstractions;
using Microsoft.Extensions.Logging.Console;
using Microsoft.Extensions.Options;
using ScenarioGrid.Web.Security;

namespace ScenarioGrid.Hosting.Tests.Logging;

/// <summary>A replacement for the console that collects the output of the configured formatter in memory.</summary>
internal sealed class CapturedLog : ILoggerProvider, ISupportExternalScope
{
    private readonly Lock _lock = new();
    private readonly StringWriter _writer = new();
    private readonly TaskCompletionSource _audited = new(TaskCreationOptions.RunContinuationsAsynchronously);
    private ConsoleFormatter _formatter = null!;
    private IExternalScopeProvider? _scopes;

    /// <summary>Everything that has been logged so far.</summary>
    public string Text
    {
        get
        {
            lock (_lock)
            {
                return _writer.ToString();
            }
        }
    }

    /// <summary>A task that completes once the log has an audit event.</summary>
    public Task Audited => _audited.Task;

    /// <summary>Replaces the console provider. The formatter and the filters stay as they were configured.</summary>
    public static CapturedLog AddTo(ILoggingBuilder logging)
    {
        var log = new CapturedLog();
        logging.ClearProviders().Services.AddSingleton<ILoggerProvider>(services =>
        {
            var name = services.GetRequiredService<IOptions<ConsoleLoggerOptions>>().Value.FormatterName;
            log._formatter = services.GetServices<ConsoleFormatter>().Single(formatter => formatter.Name == name);
            return log;
        });
        return log;
    }

    public ILogger CreateLogger(string categoryName) => new Logger(this, categoryName);

    public void SetScopeProvider(IExternalScopeProvider scopeProvider) => _scopes = scopeProvider;

    public void Dispose()
    {
        // The text stays readable after the host has been disposed of.
    }

    private sealed class Logger(CapturedLog log, string category) : ILogger
    {
        public IDisposable? BeginScope<TState>(TState state)
            where TState : notnull => log._scopes?.Push(state);

        public bool IsEnabled(LogLevel logLevel) => true;

        public void Log<TState>(
            LogLevel logLevel, EventId eventId, TState state, Exception? exception,
            Func<TState, Exception?, string> formatter)
        {
            var entry = new LogEntry<TState>(logLevel, category, eventId, state, exception, formatter);
            lock (log._lock)
            {
                log._formatter.Write(entry, log._scopes, log._writer);
                if (category == AuditLog.Category)
                {
                    log._audited.TrySetResult();
                }
            }
        }
    }
}
