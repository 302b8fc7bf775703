namespace ScenarioGrid.Models.Lending.Parts;

/// <summary>The loss rate of the loans that involve one asset. See <see cref="LossRates"/>.</summary>
internal sealed class AssetLossRate : Part
{
    /// <summary>
    /// Bad debt of the loans that the asset backs, or of those owed in it, as a share of these loans at the start. It
    /// is the larger of the two rates, and 0 without such loans.
    /// </summary>
    [Peak(nameof(PeakLossRate))] [CreditLoss] [LossRate]
    [HasExposure] [Bounds(0)] public Lane<Fraction> LossRate { get; } = Lane.Output<Fraction>(0, Aggregation.Final);

    /// <summary>Highest lossRate at any time, including open losses. It is complete in the last tick.</summary>
    public Lane<Fraction> PeakLossRate { get; } = Lane.Output<Fraction>();
}
