using ScenarioGrid.Engine.Campaigns;

namespace ScenarioGrid.Analysis.Pareto;

/// <summary>The results of checks after the sweep that can change the verdicts of cells.</summary>
public interface ICellEvidence
{
    /// <summary>Returns the cells with the verdicts that follow from the checks.</summary>
    IEnumerable<EvaluatedCell> ApplyTo(Campaign campaign, IEnumerable<EvaluatedCell> cells);
}
