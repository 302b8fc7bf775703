namespace ScenarioGrid.Kernel.Components;

/// <summary>A component that needs the names and the correlations of the markets whose prices it reads.</summary>
public interface IMarketObserver
{
    /// <summary>The inputs that read the prices of the markets.</summary>
    LaneList ObservedPrices { get; }

    /// <summary>Receives the markets in the order of their prices. The engine calls this before the start.</summary>
    /// <param name="names">The names of the markets. A substitute has the name of the market that it replaces.</param>
    /// <param name="correlations">
    /// The correlation matrix of the returns, apart from systemic jumps. Recorded prices have the correlation of their
    /// data, and a token that follows an underlying asset has that asset's correlations.
    /// </param>
    void Observe(IReadOnlyList<string> names, double[][] correlations);
}
