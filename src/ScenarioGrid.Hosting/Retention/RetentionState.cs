namespace ScenarioGrid.Hosting.Retention;

/// <summary>The persistent state of the retention grain.</summary>
[GenerateSerializer]
[Alias("ScenarioGrid.RetentionState")]
internal sealed class RetentionState
{
    /// <summary>The retention period. Zero means no limit.</summary>
    [Id(0)]
    public TimeSpan Period { get; set; }

    /// <summary>Number of campaigns deleted so far.</summary>
    [Id(1)]
    public long DeletedCount { get; set; }
}
