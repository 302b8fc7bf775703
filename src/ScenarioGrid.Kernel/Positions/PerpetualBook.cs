using ScenarioGrid.Kernel.Inputs;

namespace ScenarioGrid.Kernel.Positions;

/// <summary>The open positions in one market of a perpetual futures exchange at one time.</summary>
/// <param name="MarkPrice">The mark price at the time of the book, in dollars per token.</param>
/// <param name="Positions">The rows. In a reduced book, a row may be the sum of several positions.</param>
public sealed record PerpetualBook(double MarkPrice, IReadOnlyList<PerpetualPosition> Positions) : IInputData
{
    /// <summary>Returns the value of all long or of all short positions at the mark price.</summary>
    public double GetOpenInterest(bool isLong) =>
        Positions.Where(position => position.Size > 0 == isLong).Sum(position => position.GetValue(MarkPrice));
}
