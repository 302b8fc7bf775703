namespace ScenarioGrid.Models.Parts.Services;

/// <summary>What is served first.</summary>
public enum ServiceOrder
{
    /// <summary>First come, first served.</summary>
    Fifo,

    /// <summary>Critical requests first; neither rate limit nor throttle holds them back.</summary>
    CriticalFirst,

    /// <summary>Critical requests and cancellations first, as in a matching engine.</summary>
    CancelsFirst,
}

/// <summary>How fast servers serve, and whom first.</summary>
public sealed record ServingParameters : PartParameters, IChecked
{
    /// <summary>Requests that a server completes per second while busy.</summary>
    [Bounds(0.001, 1e6)] public Quantity<PerSecond> ServiceRate { get; init; } = new(100);

    /// <summary>Squared coefficient of variation of the service time; RPC 4, matching engine 0.25
    /// (unverified).</summary>
    [Bounds(0.05, 25)] public Quantity<Number> ServiceVariability { get; init; } = new(1);

    /// <summary>Requests that a server holds at most; more are rejected.</summary>
    [Bounds(1, 1_000_000, Whole = true)] public Quantity<Count> QueueLimit { get; init; } = new(200);

    /// <summary>Share of critical requests: liquidations, oracle updates, withdrawals (own assumption).</summary>
    [Bounds(0.001, 0.9)] public Quantity<Fraction> CriticalShare { get; init; } = new(0.05);

    /// <summary>Share of cancellations (own assumption).</summary>
    [Bounds(0, 0.99)] public Quantity<Fraction> CancelShare { get; init; } = new(0.1);

    /// <summary>What is served first.</summary>
    public ServiceOrder Priority { get; init; } = ServiceOrder.CriticalFirst;

    /// <summary>Share of requests, the slowest, that is asked of a second server too; 0 is none.</summary>
    [Bounds(0, 0.5)] public Quantity<Fraction> Hedge { get; init; } = new(0);

    /// <summary>Requests a second of a server, less what copies of requests cost.</summary>
    public double Rate => ServiceRate / (1 + Hedge);

    /// <summary>Share of the requests that go first.</summary>
    public double UrgentShare => Priority switch
    {
        ServiceOrder.CriticalFirst => CriticalShare,
        ServiceOrder.CancelsFirst => CriticalShare + CancelShare,
        _ => 0,
    };

    /// <summary>Share of the requests that neither rate limit nor throttle holds back.</summary>
    public double ExemptShare => Priority == ServiceOrder.Fifo ? 0 : CriticalShare;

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
