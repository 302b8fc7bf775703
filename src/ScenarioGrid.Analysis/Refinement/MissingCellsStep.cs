using ScenarioGrid.Analysis.Evidence;
using ScenarioGrid.Engine.Campaigns;
using ScenarioGrid.Engine.Cases;
using ScenarioGrid.Engine.Statistics;

namespace ScenarioGrid.Analysis.Refinement;

/// <summary>
/// The evaluation of the configurations that the decision rule needs and the sweep lacks: the recommendation with one
/// change reverted, and the next step towards it.
/// </summary>
/// <remarks>
/// They become cells like any other. One that violates a constraint between parameters or cannot be simulated is
/// recorded as a <see cref="RejectedCell"/> instead, because the campaign did not ask for it.
/// </remarks>
internal sealed class MissingCellsStep : IDecisionStep
{
    /// <summary>The number of cells that may be added for each axis (assumed).</summary>
    /// <remarks>An added cell can become the recommendation, which then needs reversions of its own.</remarks>
    private const int MaxCellsPerAxis = 4;

    /// <inheritdoc/>
    public string Name => "added configurations";

    /// <inheritdoc/>
    public DecisionEvidence? Advance(DecisionState state, ICaseRunner runner)
    {
        var evidence = state.Evidence;

        // A cell of the sweep that ended with an error would do so again.
        var failed = state.Frontier.Failed.Select(cell => new RejectedCell(state.Grid.Settings(cell.Cell), cell.Error));
        var missing = (state.Frontier.Recommendation?.MissingSettings ?? [])
            .Where(settings => !evidence.RejectedCells.Concat(failed).Any(cell => cell.HasSettings(settings)))
            .ToList();
        if (missing.Count == 0)
        {
            return null;
        }

        var room = MaxCellsPerAxis * state.Grid.Axes.Count - evidence.ExtraCells.Count;
        var results = Evaluate(state, [.. missing.Take(room)], runner);
        var added = missing.Zip(results).Where(cell => cell.Second.Error is null).ToList();
        var rejected = missing.Zip(results, (settings, result) => new RejectedCell(settings, result.Error))
            .Where(cell => cell.Error is not null)
            .Concat(missing.Skip(room).Select(settings => new RejectedCell(settings, Error: null)));
        var numbered = added.Select((cell, index) => cell.Second with { Cell = state.Grid.Count + index });
        return evidence.WithResults(numbered) with
        {
            ExtraCells = [.. evidence.ExtraCells, .. added.Select(cell => cell.First)],
            RejectedCells = [.. evidence.RejectedCells, .. rejected],
        };
    }

    /// <summary>Evaluates configurations in the base case and the stress cases.</summary>
    private static CellResult[] Evaluate(DecisionState state, double[][] cells, ICaseRunner runner)
    {
        if (cells.Length == 0)
        {
            return [];
        }

        var campaign = DecisionState.AddCells(state.Campaign, cells);
        var results = runner.Run([.. cells.Select(settings => new CaseRequest(settings, campaign.Paths))])
            .Select((result, index) => result with { Cell = state.Grid.Count + index });
        return StressCaseCompletion.Complete(campaign, new CellGrid(campaign.Sweep, campaign.Seed), results, runner);
    }
}
