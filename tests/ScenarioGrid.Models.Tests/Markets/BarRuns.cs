using ScenarioGrid.Models.Markets;

namespace ScenarioGrid.Models.Tests.Markets;

/// <summary>Supplies normal variates to markets that use historical bars.</summary>
internal static class BarRuns
{
    /// <summary>
    /// Fills the market's risk factor with standard normal draws for this tick, as the engine does in a real run. The
    /// number 99 is an arbitrary choice of random stream.
    /// </summary>
    public static void Draw(Market market, Harness run)
    {
        var now = run.Tick;
        for (var i = 0; i < now.Vectors; i++)
        {
            market.MarketPrice.Normal[i] = now.Normal(99, i);
        }
    }
}
