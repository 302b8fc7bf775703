using ScenarioGrid.Analysis.Assessment;
using ScenarioGrid.Engine.Statistics;

namespace ScenarioGrid.Reporting.Comparisons;

/// <summary>A comparison of two cells for display: the settings that differ and their effect on the results.</summary>
/// <param name="Settings">The settings that differ.</param>
/// <param name="Assessment">The changes in the results.</param>
public sealed record CellComparison(IReadOnlyList<SettingDifference> Settings, ChangeAssessment Assessment)
{
    /// <inheritdoc cref="ChangeAssessment.Measures"/>
    public IReadOnlyList<ComparedMeasure> Measures => Assessment.Measures;

    /// <inheritdoc cref="ChangeAssessment.Limits"/>
    public IReadOnlyList<LimitVerdict> Limits => Assessment.Limits;

    /// <inheritdoc cref="ChangeAssessment.Verdict"/>
    public Verdict Verdict => Assessment.Verdict;

    /// <summary>Compares a baseline cell with another cell, and evaluates limits on the changes.</summary>
    public static CellComparison Compare(
        ComparedCell from, KnownSettings fromRun, ComparedCell to, KnownSettings toRun,
        IReadOnlyList<ChangeLimit> limits)
    {
        var settings = CampaignComparison.CompareScenarios(
            fromRun, toRun, run => SettingsText.Format(run, from), run => SettingsText.Format(run, to));
        var swept = from.Columns.Grid.Axes.Concat(to.Columns.Grid.Axes).ToLookup(axis => axis.Name);
        settings.RemoveAll(setting => swept[setting.Name].ToList() is [{ Unit: { } unit }, ..] axes
            && setting.IsRespelling(unit, isRounded: axes.Count == 1));

        var assessment = ChangeAssessment.Compute(from, to, limits, haveSameSettings: settings.Count == 0);
        var questions = CampaignComparison.CompareQuestions(fromRun, toRun);
        return new CellComparison([.. settings.Select(setting => setting.ToDailyFlows()), .. questions], assessment);
    }
}
