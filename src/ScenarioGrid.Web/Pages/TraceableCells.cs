using ScenarioGrid.Analysis.Selection;
using ScenarioGrid.Engine.Campaigns;
using ScenarioGrid.Reporting.Tracing;
using ScenarioGrid.Storage;

namespace ScenarioGrid.Web.Pages;

/// <summary>The cells of a run whose paths can be traced.</summary>
/// <param name="Campaign">The campaign.</param>
/// <param name="Grid">Its cells.</param>
/// <param name="Recommendation">The recommendation from the results so far, or null if there is none.</param>
public sealed record TraceableCells(Campaign Campaign, CellGrid Grid, Recommendation? Recommendation)
{
    /// <summary>The cell that is shown by default.</summary>
    public long DefaultCell => Recommendation?.Cell.Index ?? Campaign.Current ?? 0;

    /// <summary>The stress cases that can be replayed. A combined case has no fixed values, and is left out.</summary>
    public IReadOnlyList<StressCase> StressCases { get; } =
        [.. Campaign.StressCases.All.Where(stressCase => stressCase.Settings is not null)];

    /// <summary>The path that is shown by default.</summary>
    public string DefaultPath => PathChoice.CanRank(Campaign) ? PathChoice.Worst : "0";

    /// <summary>Reads the cells and the recommendation of a run.</summary>
    public static TraceableCells Read(RunFolder folder)
    {
        ArgumentNullException.ThrowIfNull(folder);
        if (folder.IsLarge)
        {
            return new TraceableCells(folder.Campaign, folder.Grid, null);
        }

        var state = StoredDecision.GetState(folder);
        return new TraceableCells(state.Campaign, state.Grid, state.Frontier.Recommendation);
    }
}
