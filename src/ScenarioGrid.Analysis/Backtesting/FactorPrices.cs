using ScenarioGrid.Engine.Inputs.MarketData;

namespace ScenarioGrid.Analysis.Backtesting;

/// <summary>The prices of one price factor during an event.</summary>
/// <param name="Factor">The name of the factor, such as "ETH".</param>
/// <param name="Spot">The price at the start.</param>
/// <param name="Table">The bars, which have a start time.</param>
public sealed record FactorPrices(string Factor, double Spot, SeriesTable Table)
{
    /// <summary>The Unix time at which the first bar starts.</summary>
    public double Start => Table.Start!.Value;

    /// <summary>The Unix time at which the last bar ends.</summary>
    public double End => Start + Table.Series.Count * Table.Series.BarSeconds;
}
