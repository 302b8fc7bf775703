namespace ScenarioGrid.Models.Parts.Custody;

/// <summary>Parameters of a bridge's signers, whose quorums have fallen more often than those of councils.</summary>
public sealed record BridgeKeyParameters : KeyParameters
{
    /// <summary>
    /// Common-cause failures per year that compromise all keys at once, such as a shared cloud account or build system.
    /// Bridges listed on L2BEAT lost four quorums in 87 years. Bugs are counted in bugRate.
    /// </summary>
    [DisplayName("rate of common-cause failures")] [Sourced(TheftRecord.Source, IsEstimate = true)]
    [Plausible(TheftRecord.MinQuorumRate, TheftRecord.MaxQuorumRate)]
    [Bounds(0, 1000), Uncertain("weaker keys", AdverseDirection.Higher)]
    public override Quantity<PerYear> CommonCause { get; init; } = new(TheftRecord.QuorumRate);

    /// <summary>Returns the range of a rate that includes commonCause, or null if that is not the default.</summary>
    internal (double Low, double High)? FindRange(double rate)
    {
        var otherCauses = rate - CommonCause;
        return CommonCause.Value == TheftRecord.QuorumRate
            ? (otherCauses + TheftRecord.MinQuorumRate, otherCauses + TheftRecord.MaxQuorumRate)
            : null;
    }
}
