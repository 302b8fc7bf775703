using ScenarioGrid.Analysis.Assessment;
using ScenarioGrid.Analysis.Records;
using ScenarioGrid.Engine.Statistics;
using ScenarioGrid.Reporting.Comparisons;
using ScenarioGrid.Reporting.Formatting;
using ScenarioGrid.Reporting.Html.Components;
using ScenarioGrid.Reporting.Summary;

namespace ScenarioGrid.Web.Pages;

/// <summary>View model of the page that compares the recommendations, results and campaigns of two runs.</summary>
/// <remarks>
/// Differences are measured from the baseline run to the candidate run. "Baseline" here does not mean a campaign's
/// current configuration.
/// </remarks>
public sealed class CompareView : IPageView
{
    private const string NotSet = "not set";

    private readonly ComparedRun _baseline;
    private readonly ComparedRun _candidate;

    internal CompareView(ComparedRun baseline, ComparedRun candidate, bool takesChoices)
    {
        TakesChoices = takesChoices;
        _baseline = baseline;
        _candidate = candidate;
    }

    internal static PageFrame SharedFrame { get; } = new("Compare two runs", PageUrls.Compare);

    public PageFrame Frame => SharedFrame;

    public string BaselineId => _baseline.Id;

    public string CandidateId => _candidate.Id;

    /// <summary>True if the chosen configurations are compared even in runs that have today's.</summary>
    public bool TakesChoices { get; }

    /// <summary>True if <see cref="TakesChoices"/> makes a difference.</summary>
    public bool HasOtherChoice => _baseline.HasOtherChoice || _candidate.HasOtherChoice;

    public IEnumerable<RunHeadline> Headlines => new[] { _baseline, _candidate }
        .Select(run => new RunHeadline(run.Id, run.Headline, run.CellName, run.Verdict));

    public bool HasRecommendations => _baseline.Cell is not null && _candidate.Cell is not null;

    /// <summary>The compared value of every parameter that either run sweeps.</summary>
    public IReadOnlyList<ValueRow> Settings => field ??=
    [
        .. _baseline.Columns.Sweep.Settings.Concat(_candidate.Columns.Sweep.Settings).DistinctBy(axis => axis.Name)
            .Select(CreateSettingRow),
    ];

    public IReadOnlyList<ComparedLimit> Limits => field ??= [.. JudgedLimit.Pair(_baseline.Limits, _candidate.Limits)];

    public IReadOnlyList<MeasureRow> Measures => field ??=
    [
        .. CellComparison.Compare(_baseline.Cell!, _baseline.Settings, _candidate.Cell!, _candidate.Settings, [])
            .Measures.Select(CreateMeasureRow),
    ];

    public IReadOnlyList<ValueRow> CampaignDifferences => field ??=
    [
        .. CampaignComparison.Compare(_baseline.Settings, _candidate.Settings)
            .Select(difference => new ValueRow(difference.Name, difference.From ?? NotSet, difference.To ?? NotSet)),
    ];

    /// <summary>Formats a setting of the compared cell in the same way whether or not the run sweeps it.</summary>
    private static string FormatSetting(ComparedRun run, SettingColumn setting)
    {
        var cell = run.Cell!;
        var grid = cell.Columns.Grid;
        var position = grid.Axes.ToList().FindIndex(swept => swept.Name == setting.Name);
        if (position >= 0)
        {
            return ConfigurationText.FormatValue(grid.Axes[position], grid.Settings(cell.Result.Cell)[position]);
        }

        var texts = SettingsText.Format(run.Settings.Fullest, cell);
        var names = setting.Members?.Select(member => member.Name) ?? [setting.Name];
        var values = names.Select(name => texts.GetValueOrDefault(name, NotSet)).Distinct().ToList();
        return values is [var common]
            ? Figures.WithDollarSign(SettingsText.ToDailyFlow(common))
            : "differs by instance";
    }

    private static Outcome CreateOutcome(ComparedRun run, ComparedMeasure measure, Estimate estimate)
    {
        var applicable = run.Columns.Limits.Where(limit => limit.Is(measure.Measure, measure.Statistic));
        double[] bounds = [.. applicable.Select(limit => limit.Limit!.Value)];
        var value = Figures.FormatPrecise(estimate.Value, measure.Unit, bounds);
        return new Outcome(value, Figures.FormatInterval(estimate, measure.Unit, bounds));
    }

    private ValueRow CreateSettingRow(SettingColumn setting) => new(
        setting.Label,
        FormatSetting(_baseline, setting),
        FormatSetting(_candidate, setting));

    private MeasureRow CreateMeasureRow(ComparedMeasure measure)
    {
        var style = measure.ChangeText is "better" or "worse" ? measure.ChangeText : "same";
        (string, Outcome)[] outcomes =
        [
            (_baseline.Id, CreateOutcome(_baseline, measure, measure.From)),
            (_candidate.Id, CreateOutcome(_candidate, measure, measure.To)),
        ];
        var change = new ChangeView(measure.DifferenceText, style, measure.ChangeText);
        return new MeasureRow(Prose.Capitalise(measure.Label), outcomes, change, measure.IntervalText);
    }

    public sealed record RunHeadline(string Id, string Text, string Cell, BadgeView? Verdict);

    public sealed record ValueRow(string Name, string Baseline, string Candidate);

    public sealed record MeasureRow(
        string Label, IEnumerable<(string Run, Outcome Outcome)> Outcomes, ChangeView Change, string ChangeInterval);

    public sealed record Outcome(string Value, string Interval);
}
