using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.Logging;
using Microsoft.Extensions.Logging.Console;
using ScenarioGrid.Web.Security;

namespace ScenarioGrid.Hosting.Logging;

/// <summary>The log configuration of a silo: all of its own events, and the warnings and errors of libraries.</summary>
internal static class SiloLogging
{
    public const string TimestampFormat = "yyyy-MM-ddTHH:mm:ss.fffZ";

    /// <summary>The time after start-up during which warnings of the Orleans watchdog are ignored.</summary>
    private static readonly TimeSpan WatchdogGracePeriod = TimeSpan.FromMinutes(1);

    /// <summary>Adds the console logger, which writes to standard error, and the silo's filters.</summary>
    public static ILoggingBuilder AddSiloConsole(this ILoggingBuilder logging, LogFormat format, TimeProvider time)
    {
        logging.Services.AddSingleton<ConsoleFormatter>(new SingleLineFormatter(time));
        logging.AddJsonConsole(options =>
        {
            options.IncludeScopes = true;
            options.UseUtcTimestamp = true;
            options.TimestampFormat = TimestampFormat;
        });
        logging.AddConsole(options =>
        {
            options.FormatterName =
                format == LogFormat.Json ? ConsoleFormatterNames.Json : SingleLineFormatter.FormatterName;
            options.LogToStandardErrorThreshold = LogLevel.Trace;
        });
        AddFilters(logging, time);
        return logging;
    }

    private static void AddFilters(ILoggingBuilder logging, TimeProvider time)
    {
        logging.SetMinimumLevel(LogLevel.Warning);
        logging.AddFilter("ScenarioGrid", LogLevel.Information);
        logging.AddFilter(AuditLog.Category, LogLevel.Information);

        // ASP.NET Core logs each denial under the handler's name, which would duplicate the audit log.
        logging.AddFilter(typeof(TokenAuthentication).FullName, LogLevel.Warning);

        // The program itself reports a failed start, in one line.
        logging.AddFilter("Microsoft.Extensions.Hosting.Internal.Host", LogLevel.Critical);

        // Orleans recommends server garbage collection at every start. Measurements showed no benefit from it.
        logging.AddFilter("Orleans.Runtime.Silo", LogLevel.Error);

        // Shortly after start-up, the watchdog wrongly reports the machine's uptime as a stall.
        var started = time.GetTimestamp();
        logging.AddFilter("Orleans.Runtime.Watchdog", level =>
            level >= (time.GetElapsedTime(started) < WatchdogGracePeriod ? LogLevel.Error : LogLevel.Warning));
    }
}
