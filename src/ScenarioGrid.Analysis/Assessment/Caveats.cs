using ScenarioGrid.Analysis.Checks;
using ScenarioGrid.Analysis.Exposure;
using ScenarioGrid.Analysis.Pareto;
using ScenarioGrid.Engine.Campaigns;
using ScenarioGrid.Engine.Simulation;

namespace ScenarioGrid.Analysis.Assessment;

/// <summary>The configuration that a run describes, as the subject of the findings that qualify its verdict.</summary>
/// <param name="Context">The results.</param>
/// <param name="Assessment">The verdict, with the reasons for it.</param>
/// <param name="Cell">The proposal, or else the reported configuration.</param>
/// <param name="Change">The proposed change, or null.</param>
internal sealed record Caveats(
    AssessmentContext Context, RunAssessment Assessment, EvaluatedCell Cell, ProposedChange? Change)
{
    public Campaign Campaign => Context.Campaign;

    public ExposureCache Exposures => ExposureCache.Of(Campaign);

    /// <summary>The system of the described configuration in the base case.</summary>
    public WiredSystem Wired => field ??= new WiredSystem(Exposures.Plan, Cell.Settings);

    /// <summary>The current configuration and then the described one, each once.</summary>
    public IEnumerable<EvaluatedCell> ComparedCells =>
        new[] { Context.Current, Cell }.OfType<EvaluatedCell>().DistinctBy(cell => cell.Index);

    /// <summary>Returns what remains at risk, what is assumed and what was not tested. None changes the status.
    /// </summary>
    public static IEnumerable<Finding> List(AssessmentContext context, RunAssessment assessment)
    {
        var change = assessment.FindChange(context.Campaign, context.Frontier);
        if ((change?.Proposal ?? context.Reported) is not { } cell)
        {
            return FormulaFindings.List(context, cell: null);
        }

        var run = new Caveats(context, assessment, cell, change);
        return
        [
            .. assessment.IsUnreliable ? [] : new DecisionFindings(run).List(),
            .. new RiskFindings(run).List(),
            .. new ScopeFindings(run).List(),
            .. FormulaFindings.List(context, cell),
        ];
    }

    /// <summary>Creates a finding that is only for information.</summary>
    public static Finding Note(FindingCode code, string? subject = null, long? cell = null) =>
        new(code, FindingSeverity.Info) { Subject = subject, Cell = cell };

    /// <summary>Creates a finding that should be read before acting.</summary>
    public static Finding Warn(FindingCode code, string? subject = null, long? cell = null) =>
        Note(code, subject, cell) with { Severity = FindingSeverity.Warning };
}
