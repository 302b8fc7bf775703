namespace ScenarioGrid.Models.Services.Parts;

/// <summary>A queue discipline, which determines the order in which requests are served.</summary>
public enum QueueDiscipline
{
    /// <summary>First come, first served.</summary>
    Fifo,

    /// <summary>Critical requests have priority, and bypass the rate limit and the throttle.</summary>
    CriticalFirst,

    /// <summary>Critical requests and cancellations have priority, as in a matching engine.</summary>
    CancelsFirst,
}

/// <summary>Parameters of service times and request priorities.</summary>
public sealed record ServingParameters : PartParameters, IConstrainedParameters
{
    /// <summary>Requests that a server completes per second while busy.</summary>
    [Bounds(0.001, 1e6)] public Quantity<PerSecond> ServiceRate { get; init; } = new(100);

    /// <summary>
    /// Squared coefficient of variation of the service time. Typical values are 4 for RPC and 0.25 for a matching
    /// engine (unverified).
    /// </summary>
    [Bounds(0.05, 25)] public Quantity<Number> ServiceVariability { get; init; } = new(1);

    /// <summary>Maximum number of requests at one server. Further requests are rejected.</summary>
    [RiskTerm(Looser.Neither)]
    [Bounds(1, 1_000_000, IsInteger = true)] public Quantity<Count> QueueLimit { get; init; } = new(200);

    /// <summary>
    /// Share of requests that are critical, such as liquidations, oracle updates and withdrawals (assumed, not
    /// calibrated).
    /// </summary>
    [Bounds(0.001, 0.9)] public Quantity<Fraction> CriticalShare { get; init; } = new(0.05);

    /// <summary>Share of requests that are cancellations (assumed, not calibrated).</summary>
    [Bounds(0, 0.99)] public Quantity<Fraction> CancelShare { get; init; } = new(0.1);

    /// <summary>Order in which requests are served.</summary>
    public QueueDiscipline Priority { get; init; } = QueueDiscipline.CriticalFirst;

    /// <summary>
    /// Share of requests that are hedged. The slowest requests are also sent to a second server. 0 disables hedging.
    /// </summary>
    [Bounds(0, 0.5)] public Quantity<Fraction> Hedge { get; init; } = new(0);

    /// <summary>Requests per second that a server completes, net of the cost of hedged copies.</summary>
    public double EffectiveRate => ServiceRate / (1 + Hedge);

    /// <summary>Share of requests that have priority.</summary>
    public double PriorityShare => Priority switch
    {
        QueueDiscipline.CriticalFirst => CriticalShare,
        QueueDiscipline.CancelsFirst => CriticalShare + CancelShare,
        _ => 0,
    };

    /// <summary>Share of requests that bypass the rate limit and the throttle.</summary>
    public double ExemptShare => Priority == QueueDiscipline.Fifo ? 0 : CriticalShare;

    /// <inheritdoc/>
    public IEnumerable<(string Parameter, string Message)> Check()
    {
        if (CriticalShare + CancelShare > 1)
        {
            yield return ("cancelShare", $"cancelShare is {CancelShare.Value:0.####}; with criticalShare, "
                + $"{CriticalShare.Value:0.####}, it must not be above 1");
        }
    }
}
