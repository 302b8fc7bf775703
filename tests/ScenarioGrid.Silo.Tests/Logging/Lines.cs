using Microsoft.Extensions.Logging;

namespace ScenarioGrid.Silo.Tests.Logging;

/// <summary>A logger that records each message, prefixed with its level.</summary>
internal sealed class Lines<T> : ILogger<T>
{
    public List<string> All { get; } = [];

    public IDisposable? BeginScope<TState>(TState state)
        where TState : notnull => null;

    public bool IsEnabled(LogLevel logLevel) => true;

    public void Log<TState>(
        LogLevel logLevel, EventId eventId, TState state, Exception? exception,
        Func<TState, Exception?, string> formatter) => All.Add($"{logLevel} {formatter(state, exception)}");
}
