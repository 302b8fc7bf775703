using Microsoft.Extensions.Logging;
using Microsoft.Extensions.Logging.Abstractions;
using Microsoft.Extensions.Logging.Console;

namespace ScenarioGrid.Hosting.Logging;

/// <summary>The console formatter that writes the UTC time, level, category and message on one line.</summary>
/// <remarks>
/// Messages contain text from clients, such as request paths. The framework's simple formatter passes carriage returns
/// and terminal escape sequences through, which would let a client forge or hide log lines. This formatter replaces
/// all control characters with spaces.
/// </remarks>
internal sealed class SingleLineFormatter(TimeProvider time) : ConsoleFormatter(FormatterName)
{
    public const string FormatterName = "single-line";

    public override void Write<TState>(
        in LogEntry<TState> logEntry, IExternalScopeProvider? scopeProvider, TextWriter textWriter)
    {
        var message = logEntry.Formatter(logEntry.State, logEntry.Exception);
        if (logEntry.Exception is { } exception)
        {
            // Stack traces are logged only for errors.
            message += logEntry.LogLevel >= LogLevel.Error ? $": {exception}" : $": {Summarise(exception)}";
        }

        var timestamp = time.GetUtcNow().ToString(SiloLogging.TimestampFormat, null);
        var line = $"{timestamp} {GetLevelName(logEntry.LogLevel)} {logEntry.Category}: {message}";
        textWriter.WriteLine(string.Concat(line.Select(c => IsUnsafe(c) ? ' ' : c)));
    }

    private static bool IsUnsafe(char c) => char.IsControl(c) || c is '\u2028' or '\u2029';

    private static string Summarise(Exception e) =>
        $"{e.GetType().Name}: {e.Message}" + (e.InnerException is { } inner ? $" <- {Summarise(inner)}" : "");

    private static string GetLevelName(LogLevel level) => level switch
    {
        LogLevel.Critical => "critical",
        LogLevel.Error => "error",
        LogLevel.Warning => "warning",
        LogLevel.Information => "info",
        _ => "debug",
    };
}
