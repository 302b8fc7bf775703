namespace ScenarioGrid.Engine.Statistics;

/// <summary>The kind of test that shows whether a statistic differs between two samples of paired paths.</summary>
public enum PairedTest
{
    /// <summary>A comparison of the values.</summary>
    Location,

    /// <summary>A comparison of how often the measure is above 0.</summary>
    Frequency,

    /// <summary>A comparison of the deviations from each sample's mean.</summary>
    Spread,

    /// <summary>A comparison of the tail in which the statistic lies, or else of the values.</summary>
    Tail,
}
