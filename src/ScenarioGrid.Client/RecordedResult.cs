using ScenarioGrid.Analysis;
using ScenarioGrid.Analysis.Assessment;
using ScenarioGrid.Analysis.Deciding;
using ScenarioGrid.Analysis.Selection;
using ScenarioGrid.Engine.Statistics;
using ScenarioGrid.Runs;

namespace ScenarioGrid.Client;

/// <summary>The result of a completed campaign of another version, from its record.</summary>
internal static class RecordedResult
{
    /// <summary>Reads the verdict and the results of the shortlist. Without a report, the first cells replace that.
    /// </summary>
    public static async Task<CampaignResult> ReadAsync(ClusterRecord record, CancellationToken stop)
    {
        var results = await RecordedResults.OpenAsync(record);
        var report = await record.ReadReportAsync();
        var reasons = report?.ListReasons() ?? [];
        var capacity = SweepDecision.GetCapacity(results.Columns);
        bool IsKept(CellResult result) => reasons.ContainsKey(result.Cell)
            || (report is null && (result.Cell < capacity || results.Columns.GetCellName(result.Cell) is not null));
        var kept = await results.ReadAsync(stop).Where(IsKept).ToListAsync(stop);

        var status = record.Status;
        var counts = new CellCounts(
            status.Cells, status.Done, status.Failed, status.Passing ?? 0, NotChecked: 0, status.Open ?? 0,
            status.DisputedCells);
        var assessment = report?.GetAssessment(record.Reason) ?? new RunAssessment(record.Reason, null, counts, []);
        (long, DecisionReason)? choice = report is { ChosenCell: { } cell, ChoiceReason: { } why } ? (cell, why) : null;
        return new CampaignResult(results.Columns, kept, assessment, reasons, choice, status.ResultHash!);
    }
}
