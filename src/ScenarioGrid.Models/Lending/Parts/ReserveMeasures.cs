namespace ScenarioGrid.Models.Lending.Parts;

/// <summary>The measures of one material reserve.</summary>
/// <remarks>Their names must differ from those of a book's exact figures, such as utilisation.WETH.</remarks>
internal sealed class ReserveMeasures : Part
{
    /// <summary>Amount of the asset that its reserve can pay out, at the book's price.</summary>
    [Bounds(0)] public Lane<Usd> Cash { get; } = Lane.Output<Usd>(0, Aggregation.Min);

    /// <summary>The reserve's debt divided by the sum of its debt and cash. At 1, it is fully lent.</summary>
    [Bounds(0, 1)] public Lane<Fraction> ReserveUtilisation { get; } = Lane.Output<Fraction>(0, Aggregation.Max);

    /// <summary>Interest rate paid by the borrowers of the asset.</summary>
    [Bounds(0)] public Lane<PerYear> ReserveRate { get; } = Lane.Output<PerYear>(0, Aggregation.Mean);

    /// <summary>Amount owed to the depositors of the asset, at the book's price.</summary>
    [Bounds(0)] public Lane<Usd> Deposits { get; } = Lane.Output<Usd>(0, Aggregation.Final);

    /// <summary>Largest net share of the reserve's initial deposits that depositors have withdrawn.</summary>
    [Bounds(0, 1)] public Lane<Fraction> DepositFlight { get; } = Lane.Output<Fraction>(0, Aggregation.Final);

    /// <summary>The part of badDebt that was owed in the asset, before any fund pays.</summary>
    [Peak(nameof(PeakReserveLoss))] [CreditLoss]
    [HasExposure] [Bounds(0)] public Lane<Usd> ReserveLoss { get; } = Lane.Output<Usd>(0, Aggregation.Final);

    /// <summary>Upper estimate of reserveLoss had bad debt stayed at its peak. It is set in the last tick.</summary>
    public Lane<Usd> PeakReserveLoss { get; } = Lane.Output<Usd>();

    /// <summary>Share of the asset's deposits that socialised losses have removed.</summary>
    public Lane<Fraction> WrittenOffShare { get; } = Lane.State<Fraction>();

    /// <summary>Share of the asset's deposits that is lost after all funds have paid.</summary>
    [Peak(nameof(PeakHaircut))] [CreditLoss]
    [HasExposure] [Bounds(0)] public Lane<Fraction> Haircut { get; } = Lane.Output<Fraction>(0, Aggregation.Final);

    /// <summary>Upper estimate of haircut had bad debt stayed at its peak. It is set in the last tick.</summary>
    public Lane<Fraction> PeakHaircut { get; } = Lane.Output<Fraction>();

    /// <summary>Cumulative loans of the asset to attackers, at the book's price.</summary>
    [Bounds(0)] public Lane<Usd> AttackBorrowed { get; } = Lane.Output<Usd>(0, Aggregation.Final);
}
