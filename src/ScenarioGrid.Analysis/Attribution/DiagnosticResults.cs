namespace ScenarioGrid.Analysis.Attribution;

/// <summary>The results of <see cref="DiagnosticReruns"/>.</summary>
/// <param name="Series">The quantiles over time for the fan charts.</param>
/// <param name="Feedback">The effect of liquidation feedback loops.</param>
/// <param name="CostBenefits">The cost breakdowns of the changes from the current configuration.</param>
/// <param name="Service">The service level of the recommended cell, or null if no instance reports one.</param>
public sealed record DiagnosticResults(
    IReadOnlyList<CellSeries> Series,
    IReadOnlyList<FeedbackAttribution> Feedback,
    IReadOnlyList<CostBenefit> CostBenefits,
    ServiceCurve? Service)
{
    /// <summary>The results if no cell is simulated again.</summary>
    public static DiagnosticResults None { get; } = new([], [], [], null);

    /// <summary>The losses without stress in the assessed cells, or null if they were not simulated.</summary>
    public IReadOnlyList<CalmLoss>? CalmLosses { get; init; }

    /// <summary>The changes that help a failing configuration, with the largest effect on each limit first.</summary>
    public IReadOnlyList<InputEffect> Remedies { get; init; } = [];
}
