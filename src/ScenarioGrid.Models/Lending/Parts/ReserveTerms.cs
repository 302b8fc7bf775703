using ScenarioGrid.Kernel.Positions;

namespace ScenarioGrid.Models.Lending.Parts;

/// <summary>The descriptions of the switches and rates of an asset, which campaigns set under assets.NAME.</summary>
internal sealed record ReserveTerms
{
    /// <summary>True if the reserve accepts no deposits and makes no loans.</summary>
    [RiskTerm(Looser.Lower, BookTerm.Frozen, UsedIf = nameof(Borrowers.Parameters.BorrowersAdapt))]
    public bool Frozen { get; init; }

    /// <summary>True if the asset is lent outside modes.</summary>
    [RiskTerm(Looser.Higher, BookTerm.Borrowable, UsedIf = nameof(Borrowers.Parameters.BorrowersAdapt))]
    public bool Borrowable { get; init; }

    /// <summary>Borrow rate at utilisation 0.</summary>
    [RiskTerm(Looser.Neutral)]
    public double RateBase { get; init; }

    /// <summary>Utilisation above which the borrow rate rises steeply (optimal usage).</summary>
    [RiskTerm(Looser.Neutral)]
    public double RateKink { get; init; }

    /// <summary>Increase in the borrow rate up to the kink (slope1).</summary>
    [RiskTerm(Looser.Neutral)]
    public double RateSlope { get; init; }

    /// <summary>Increase in the borrow rate from the kink to utilisation 1 (slope2).</summary>
    [RiskTerm(Looser.Neutral)]
    public double RateSlopeHigh { get; init; }

    /// <summary>Share of the interest that the protocol keeps.</summary>
    [RiskTerm(Looser.Neutral)]
    public double ReserveFactor { get; init; }
}
