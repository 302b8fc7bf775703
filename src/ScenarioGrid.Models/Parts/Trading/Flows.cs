namespace ScenarioGrid.Models.Parts.Trading;

/// <summary>Accumulators for a venue's inflows, outflows, volume and fees during a tick.</summary>
public struct Flows
{
    public Vec BaseIn;
    public Vec BaseOut;
    public Vec QuoteIn;
    public Vec QuoteOut;
    public Vec Volume;
    public Vec Fees;

    /// <summary>
    /// Records a change in the base held, as an inflow if it is positive and otherwise as an outflow.
    /// </summary>
    public void AddBase(Vec change)
    {
        var inflow = Vec.Max(change, 0);
        BaseIn += inflow;
        BaseOut += inflow - change;
    }

    /// <summary>
    /// Records a change in the quote held, as an inflow if it is positive and otherwise as an outflow.
    /// </summary>
    public void AddQuote(Vec change)
    {
        var inflow = Vec.Max(change, 0);
        QuoteIn += inflow;
        QuoteOut += inflow - change;
    }
}
