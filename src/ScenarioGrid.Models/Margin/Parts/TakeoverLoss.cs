namespace ScenarioGrid.Models.Margin.Parts;

/// <summary>Totals of the takeovers in a tick for which liquidators must be paid.</summary>
public record struct TakeoverLoss
{
    /// <summary>Payment that the liquidators require.</summary>
    public Vec Amount { get; set; }

    /// <summary>Part of that payment which is their discount and their cost of hedging.</summary>
    public Vec Charges { get; set; }

    /// <summary>Notional value of the positions at the market price.</summary>
    public Vec Notional { get; set; }
}
