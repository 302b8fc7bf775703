namespace ScenarioGrid.Cli.Output;

/// <summary>A kind of long work. JSON progress contains its name in lower case.</summary>
internal enum ProgressPhase
{
    Simulate,
    Decide,
    Search,
    Backtest,
    Verify,
    Explore,
    Import,
    Fetch,
    Wait,
    Analyse,
}

/// <summary>The state of long work.</summary>
/// <param name="Phase">The kind of work.</param>
/// <param name="Text">The description for a person.</param>
/// <param name="Done">The number of finished items, or null if the work is not counted.</param>
/// <param name="Total">The number of all items, or null if it is unknown.</param>
internal sealed record ProgressUpdate(ProgressPhase Phase, string Text, long? Done = null, long? Total = null)
{
    /// <summary>The checks that follow the sweep of a run.</summary>
    public static ProgressUpdate Deciding { get; } =
        new(ProgressPhase.Decide, "testing the recommendation") { IsLoggedByDefault = true };

    /// <summary>The completed fraction, or null if it is unknown.</summary>
    public double? Fraction { get; init; } = Total == 0 ? 1 : (double?)Done / Total;

    /// <summary>The step within the phase, or null. A new step is always reported.</summary>
    public string? Step { get; init; }

    /// <summary>Whether redirected output contains the update even without <c>--progress</c>.</summary>
    public bool IsLoggedByDefault { get; init; }
}
