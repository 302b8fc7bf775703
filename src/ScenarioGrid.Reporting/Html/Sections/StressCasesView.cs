using ScenarioGrid.Analysis.Pareto;
using ScenarioGrid.Engine.Campaigns;
using ScenarioGrid.Kernel.Components;
using ScenarioGrid.Reporting.Summary;

namespace ScenarioGrid.Reporting.Html.Sections;

/// <summary>A matrix of the configurations and the stress cases that they pass or fail.</summary>
public sealed class StressCasesView(ReportData data)
    : SectionView<StressCasesSection, StressCasesView>("stress-cases", "Stress cases")
{
    private const int MaxConfigurations = 12;
    private const int MaxCases = 10;

    private readonly List<EvaluatedCell> _evaluated = [.. data.Cells.Where(cell => cell.StressCases.Count > 0)];

    public override string Title => "Stress cases";

    public override bool HasContent => _evaluated.Count > 0;

    public string ConfigurationTitle => data.Axes.Count == 0
        ? "configuration"
        : string.Join(", ", data.Axes.Select(axis => DisplayNames.FromIdentifier(axis.Field)));

    public IEnumerable<string> CaseTitles =>
        ShownCases.Select(name => SettingLabels.ToLowerCase(StressCaseText.GetLabel(data.Campaign, name)));

    /// <summary>
    /// The recommendation, its runners-up, the current configuration and the presets, followed by the configurations
    /// that pass the most stress cases.
    /// </summary>
    public IEnumerable<Row> Rows
    {
        get
        {
            var recommended = data.Recommendation is { } recommendation
                ? recommendation.Options.Select(other => other.Cell).Prepend(recommendation.Cell)
                : [];
            var ranked = _evaluated.OrderByDescending(data.IsCandidate)
                .ThenByDescending(cell => cell.PassedCaseCount).ThenBy(cell => cell.Index);
            return recommended.Concat(data.NamedCells).Concat(ranked).Where(cell => cell.StressCases.Count > 0)
                .DistinctBy(cell => cell.Index).Take(MaxConfigurations).Select(CreateRow);
        }
    }

    public string? OmittedConfigurationsNote => _evaluated.Count > MaxConfigurations
        ? $"Showing {MaxConfigurations} of {_evaluated.Count} configurations, starting with the recommendation."
        : null;

    public string? OmittedCasesNote => AllCases.Count > MaxCases
        ? $"Showing the {MaxCases} of {AllCases.Count} stress cases with the most failures."
        : null;

    private string? ProvisionalText =>
        data.Assessment.ProvisionalReason is { } reason ? VerdictWords.FromReason(reason).Text : null;

    private List<string> AllCases =>
        field ??= [.. data.Campaign.StressCases.All.Select(stressCase => stressCase.Name).Where(WasEvaluated)];

    private List<string> ShownCases => field ??=
    [
        .. AllCases.Index().OrderByDescending(entry => CountFailures(entry.Item)).Take(MaxCases)
            .OrderBy(entry => entry.Index).Select(entry => entry.Item),
    ];

    private Mark CreateMark(EvaluatedCell cell, string name) =>
        HiddenLossText.FindLabel(cell, name) is { } label
            ? new Mark("?", "unknown", $"{label}: {name}")
            : CreateMarkOfLimits(cell, name);

    private Mark CreateMarkOfLimits(EvaluatedCell cell, string name) =>
        cell.StressCases.FirstOrDefault(result => result.Name == name) switch
        {
            { Fails: false } when ProvisionalText is { } text => new Mark("?", "unknown", $"{text}: {name}"),
            { IsInconclusive: true } => new Mark("?", "unknown", $"undecided, needs more paths: {name}"),
            { IsAccepted: true } => new Mark("\u2713", "passes", $"passes: {name}"),
            { } => new Mark("\u2717", "fails", $"fails: {name}"),
            null => new Mark("\u2013", "unknown", $"not evaluated: {name}"),
        };

    private bool WasEvaluated(string name) =>
        _evaluated.Exists(cell => cell.StressCases.Any(result => result.Name == name));

    private int CountFailures(string name) =>
        _evaluated.Count(cell => cell.StressCases.Any(result => result.Name == name && result.Fails));

    private Row CreateRow(EvaluatedCell cell)
    {
        var marker = data.Recommendation?.Cell.Index == cell.Index ? "\u25c6 " : "";
        var prefix = data.Campaign.GetCellName(cell.Index) is { } name ? $"{name}: " : "";
        var settings = data.Axes.Count == 0
            ? "as in the campaign file"
            : string.Join(", ", cell.Settings.Select((value, axis) => data.Label(axis, value)));
        var marks = ShownCases.Select(stressCase => CreateMark(cell, stressCase));
        return new Row(cell.Index, marker + prefix + settings, Summarise(cell), [.. marks]);
    }

    private string Summarise(EvaluatedCell cell)
    {
        var failures = cell.StressCases.Where(result => result.Fails).ToList();
        if (failures.Count > 0)
        {
            var example = StressCaseText.GetPhrase(data.Campaign, failures[0].Name);
            return failures.Count == 1 ? $"fails with {example}" : $"fails {failures.Count} cases, including {example}";
        }

        var doubt = ProvisionalText ?? "undecided in some cases";
        return cell.StressCases.Any(result => result.IsInconclusive) ? doubt : "no failures";
    }

    public sealed record Row(long Cell, string Configuration, string Summary, IReadOnlyList<Mark> Marks);

    public sealed record Mark(string Symbol, string Style, string Tooltip);
}
