using ScenarioGrid.Analysis.Assessment;
using ScenarioGrid.Analysis.Pareto;
using ScenarioGrid.Engine.Campaigns;
using ScenarioGrid.Reporting.Summary;
using ScenarioGrid.Storage;

namespace ScenarioGrid.Web.Pages;

/// <summary>A run as it is held against another: what it recommends, and what that comes to.</summary>
/// <param name="Run">Id of the run.</param>
/// <param name="Sentence">The first sentence of its report.</param>
/// <param name="Cell">The recommended cell; null where there is none.</param>
public sealed record ComparedRun(string Run, string Sentence, ComparedCell? Cell)
{
    /// <summary>The campaign.</summary>
    public required Campaign Campaign { get; init; }

    /// <summary>The cell with what its thresholds came to.</summary>
    internal EvaluatedCell? Choice { get; private init; }

    /// <summary>Reads it.</summary>
    /// <exception cref="RunFolderException">The run is damaged.</exception>
    public static ComparedRun Of(RunFolder folder)
    {
        ArgumentNullException.ThrowIfNull(folder);
        var results = folder.Results;
        var data = ExplorerModel.DataOf(folder, results);
        var number = data.Recommendation?.Cell.Index ?? (folder.Grid.Count == 1 ? 0 : null);
        var result = results.FirstOrDefault(r => r.Cell == number && r.Error is null);
        return new ComparedRun(folder.Id, ExecutiveSummary.First(data),
            result is null ? null : new ComparedCell(folder.Campaign, folder.Grid, result))
        {
            Campaign = folder.Campaign,
            Choice = result is null ? null : data.Cell(result.Cell),
        };
    }
}
