using ScenarioGrid.Analysis.Assessment;
using ScenarioGrid.Analysis.Checks;
using ScenarioGrid.Reporting.Summary;

namespace ScenarioGrid.Tests.Reporting;

/// <summary>Selects the sentences of a report by the codes of their findings.</summary>
internal static class FindingSentences
{
    public static List<string> GetSentences(this ReportData data, params FindingCode[] codes) =>
    [
        .. FindingText.GetNotes(data, data.Assessment.Findings.Where(finding => codes.Contains(finding.Code)))
            .Select(note => note.ToString()),
    ];
}
