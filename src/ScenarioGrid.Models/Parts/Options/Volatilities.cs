namespace ScenarioGrid.Models.Parts.Options;

/// <summary>The state of a volatility surface by which options are valued.</summary>
public enum Volatilities
{
    /// <summary>The volatilities at which options trade now. Measures and simulated agents use them.</summary>
    Present,

    /// <summary>The latest publication, which can be stale. Only the logic of contracts may use it.</summary>
    Published,
}
