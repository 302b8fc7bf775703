namespace ScenarioGrid.Engine.Statistics;

/// <summary>The kind of test that decides a limit on a statistic.</summary>
public enum LimitTest
{
    /// <summary>An approximate interval that reflects only the values that occurred.</summary>
    ObservedValues,

    /// <summary>An interval that allows for one more path, which loses the whole exposure.</summary>
    UnobservedLoss,

    /// <summary>An exact binomial test of the number of paths on which the measure is above 0.</summary>
    EventCount,

    /// <summary>An exact binomial test of the number of paths that breach the limit.</summary>
    BreachCount,

    /// <summary>A comparison with the highest path, which further paths can only raise.</summary>
    HighestPath,

    /// <summary>A comparison with the lowest path, which further paths can only lower.</summary>
    LowestPath,
}
