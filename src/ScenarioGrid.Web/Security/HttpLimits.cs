using ScenarioGrid.Engine.Yaml;

namespace ScenarioGrid.Web.Security;

/// <summary>The rate, size and time limits of the HTTP server.</summary>
public sealed record HttpLimits
{
    /// <summary>Average number of requests per second for one token. A burst may be twice as large.</summary>
    public int RequestsPerSecond { get; init; } = 20;

    /// <summary>Submissions that one token may send in a minute.</summary>
    public int SubmitsPerMinute { get; init; } = 10;

    /// <summary>
    /// Failed authentications per minute from one address, after which further failures get status 429.
    /// </summary>
    public int FailuresPerMinute { get; init; } = 10;

    /// <summary>Maximum number of open event streams for one token.</summary>
    public int MaxStreams { get; init; } = 4;

    /// <summary>Maximum size of a request body, in bytes.</summary>
    public int MaxBodyBytes { get; init; } = SpecText.MaxBytes;

    /// <summary>The timeout of a request. It does not apply to event streams.</summary>
    public TimeSpan RequestTimeout { get; init; } = TimeSpan.FromSeconds(10);

    /// <summary>The timeout of a submission, including its wait for other bindings.</summary>
    public TimeSpan BindingTimeout { get; init; } = Client.Contracts.BindingTimeout.Value;

    /// <summary>The time within which a client must send its headers.</summary>
    public TimeSpan HeaderTimeout { get; init; } = TimeSpan.FromSeconds(10);

    /// <summary>The time for which a body may be transferred at less than 240 bytes per second.</summary>
    public TimeSpan SlowBodyGracePeriod { get; init; } = TimeSpan.FromSeconds(5);
}
