using ScenarioGrid.Analysis.Assessment;
using ScenarioGrid.Engine.Campaigns;
using ScenarioGrid.Engine.Statistics;

namespace ScenarioGrid.Analysis.Search;

/// <summary>The result of a <see cref="ReverseStressTest"/> of one configuration.</summary>
public sealed record ReverseStressResult
{
    /// <summary>The campaign whose uncertainties were scaled.</summary>
    public required Campaign Campaign { get; init; }

    /// <summary>
    /// The campaign that was generated for the last round, which is one batch of stress cases. It has the same limits
    /// and no objectives. The estimates of every <see cref="StressEvaluation"/> are ordered by its measures and
    /// statistics.
    /// </summary>
    public required Campaign RoundCampaign { get; init; }

    /// <summary>The directions in which the stress was increased.</summary>
    public required IReadOnlyList<StressDirection> Directions { get; init; }

    /// <summary>The result of the configuration in the base case.</summary>
    public required StressEvaluation BaseCase { get; init; }

    /// <summary>
    /// The breaking point of each direction on its own, or null where no limit is violated. The list is empty if the
    /// base case already violates a limit.
    /// </summary>
    public required IReadOnlyList<BreakingPoint?> SingleStresses { get; init; }

    /// <summary>The mildest combination of stresses that violates a limit, or null if none was found.</summary>
    public required BreakingPoint? CombinedStress { get; init; }

    /// <summary>The stress cases that could not be computed. The test has no information about them.</summary>
    public required IReadOnlyList<StressEvaluation> FailedCases { get; init; }

    /// <summary>
    /// The assessment of the configuration in the base case. After <see cref="ReverseStressTest.RunAndAssessAsync"/>,
    /// it also covers the stress cases.
    /// </summary>
    public required RunAssessment Assessment { get; init; }

    /// <summary>All breaking points that were found: those of single stresses, then the combined one.</summary>
    public IEnumerable<BreakingPoint> BreakingPoints => SingleStresses.Append(CombinedStress).OfType<BreakingPoint>();

    /// <summary>The breaking point that is nearest to the base case, or null if there is none.</summary>
    public BreakingPoint? Nearest => BreakingPoints.MinBy(point => point.Evaluation.Distance);

    /// <summary>The uncertainties that the test did not vary, because they cannot be scaled.</summary>
    public IEnumerable<Axis> UnscaledUncertainties =>
        Campaign.StressCases.Axes.Where(axis => !Directions.Any(d => d.Inputs.Any(i => i.Axis.Name == axis.Name)));

    /// <summary>True if a stress case that could not be computed is milder than the nearest breaking point.</summary>
    public bool IsIncomplete =>
        FailedCases.Any(failed => failed.Distance < (Nearest?.Evaluation.Distance ?? double.PositiveInfinity));

    /// <summary>The status of the assessment, unless the test itself is incomplete.</summary>
    public RunStatus Status => IsIncomplete ? RunStatus.Incomplete : Assessment.Status;
}
