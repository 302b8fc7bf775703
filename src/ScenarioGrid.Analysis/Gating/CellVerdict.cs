using ScenarioGrid.Engine.Statistics;

namespace ScenarioGrid.Analysis.Gating;

/// <summary>The status of one configuration and its reason, as the gate has determined them.</summary>
public sealed record CellVerdict
{
    internal CellVerdict(StatusReason reason, StatusReason basis)
    {
        Reason = reason;
        Basis = basis;
    }

    /// <summary>The verdict of a configuration that could not be computed.</summary>
    public static CellVerdict Error { get; } = new(StatusReason.Error, StatusReason.Error);

    /// <summary>The status. Only <see cref="RunStatus.Pass"/> means that the configuration passes.</summary>
    public RunStatus Status => Reason.GetStatus();

    /// <summary>The reason for the status.</summary>
    public StatusReason Reason { get; }

    /// <summary>The result of the limits and checks. It differs from the reason only for a proposal.</summary>
    /// <remarks>
    /// A proposal that lowers the risk can have the basis <see cref="StatusReason.Breach"/>. The basis of one that
    /// inherits a breach is the result of the other limits.
    /// </remarks>
    public StatusReason Basis { get; }
}
