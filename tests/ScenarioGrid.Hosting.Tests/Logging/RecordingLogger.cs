using Microsoft.Extensions.Logging;

namespace ScenarioGrid.Hosting.Tests.Logging;

/// <summary>A logger that records each message, prefixed with its level.</summary>
internal sealed class RecordingLogger<T> : ILogger<T>
{
    public List<string> Messages { get; } = [];

    public IDisposable? BeginScope<TState>(TState state)
        where TState : notnull => null;

    public bool IsEnabled(LogLevel logLevel) => true;

    public void Log<TState>(
        LogLevel logLevel, EventId eventId, TState state, Exception? exception,
        Func<TState, Exception?, string> formatter) => Messages.Add($"{logLevel} {formatter(state, exception)}");
}
