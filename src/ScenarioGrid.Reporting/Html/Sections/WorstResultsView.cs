using ScenarioGrid.Analysis.Pareto;
using ScenarioGrid.Reporting.Summary;

namespace ScenarioGrid.Reporting.Html.Sections;

/// <summary>The worst configurations, and those whose simulation ended with an error.</summary>
public sealed class WorstResultsView(ReportData data)
    : SectionView<WorstResultsSection, WorstResultsView>("worst", "Worst results")
{
    private const int MaxWorstRows = 10;
    private const int MaxErrorRows = 50;

    public override string Title => "Worst configurations and errors";

    /// <summary>The criterion by which configurations are ranked, or null if there is nothing to rank.</summary>
    public string? RankingNote
    {
        get
        {
            if (data.Cells.Count <= 1)
            {
                return null;
            }

            if (data.Campaign.Limits.Count > 0)
            {
                return data.Cells.All(data.IsCandidate)
                    ? VerdictText.DescribeCounts(data.Assessment.Counts, "configurations") + "."
                    : "The configurations with the largest relative violation of the limits.";
            }

            return data.Campaign.Objectives.Count == 0
                ? null
                : $"The worst configurations by {data.ObjectiveLabels[0]}.";
        }
    }

    public IEnumerable<ConfigurationRow> Worst =>
        Rank().ThenBy(cell => cell.Index).Take(MaxWorstRows).Select(cell => ConfigurationRow.Create(data, cell));

    public IReadOnlyList<ErrorRow> Errors => field ??=
    [
        .. data.Frontier.Failed.Take(MaxErrorRows).Select(result =>
            new ErrorRow(result.Cell, data.FormatSettings(data.Outcome.Grid.Settings(result.Cell)), result.Error!)),
    ];

    public string TraceCommand => $"scenariogrid trace {data.Outcome.Provenance.Run} --cell N";

    public string? OmittedErrorsNote => data.Frontier.Failed.Count > MaxErrorRows
        ? $"Showing {MaxErrorRows} of {data.Frontier.Failed.Count}. All are in cells.csv."
        : null;

    private IOrderedEnumerable<EvaluatedCell> Rank()
    {
        if (data.Campaign.Limits.Count > 0)
        {
            return data.Cells.Where(cell => !data.IsCandidate(cell))
                .OrderByDescending(cell => cell.Limits.Sum(limit => limit.EstimateViolation))
                .ThenByDescending(cell => cell.Limits.Sum(limit => limit.BoundViolation));
        }

        var sign = data.Campaign.Objectives[0].Maximise ? -1 : 1;
        return data.Cells.OrderByDescending(cell => sign * cell.Objectives[0].Value);
    }

    public sealed record ErrorRow(long Cell, string Settings, string Error);
}
