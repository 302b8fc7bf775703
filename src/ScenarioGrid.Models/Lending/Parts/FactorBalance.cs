namespace ScenarioGrid.Models.Lending.Parts;

/// <summary>A lender's balances and losses in one price factor. Balances are valued at the book's prices.</summary>
internal sealed class FactorBalance : Part
{
    /// <summary>Collateral of all rows.</summary>
    [Balance("base")] public Lane<Usd> Pledged { get; } = Lane.State<Usd>();

    /// <summary>Seized collateral that the protocol holds.</summary>
    [Balance("base")] public Lane<Usd> Held { get; } = Lane.State<Usd>();

    /// <summary>Collateral pledged in this tick.</summary>
    [Inflow("base")] public Lane<Usd> BaseIn { get; } = Lane.State<Usd>();

    /// <summary>Collateral paid to keepers or sold by borrowers in this tick.</summary>
    [Outflow("base")] public Lane<Usd> BaseOut { get; } = Lane.State<Usd>();

    /// <summary>Debt of all rows, including interest.</summary>
    public Lane<Usd> Owed { get; } = Lane.State<Usd>();

    /// <summary>
    /// Liquidated debt that collateral of this factor backed. An account's debt is attributed to its factors in
    /// proportion to the market value of its collateral.
    /// </summary>
    [Cumulative] [CreditLoss]
    [HasExposure] [Bounds(0)] public Lane<Usd> Liquidated { get; } = Lane.Output<Usd>(0, Aggregation.Final);

    /// <summary>
    /// Bad debt of accounts that pledged collateral of this factor, attributed like the liquidated debt. That of
    /// accounts without any collateral counts under USD.
    /// </summary>
    [Peak(nameof(PeakBadDebt))] [CreditLoss]
    [HasExposure] [Bounds(0)] public Lane<Usd> BadDebt { get; } = Lane.Output<Usd>(0, Aggregation.Final);

    /// <summary>Upper estimate of badDebt had bad debt stayed at its peak. It is set in the last tick.</summary>
    public Lane<Usd> PeakBadDebt { get; } = Lane.Output<Usd>();
}
