using ScenarioGrid.Analysis.Assessment;
using ScenarioGrid.Analysis.Records;
using ScenarioGrid.Engine.Campaigns;
using ScenarioGrid.Engine.Statistics;
using ScenarioGrid.Kernel.Units;
using ScenarioGrid.Reporting.Formatting;
using ScenarioGrid.Reporting.Summary;
using ScenarioGrid.Runs;

namespace ScenarioGrid.Reporting.Comparisons;

/// <summary>One limit of a configuration as its run judged it, in the worst case and under every check.</summary>
/// <param name="Column">The limit.</param>
/// <param name="Unit">The unit of its figure.</param>
/// <param name="Figure">The deciding figure, or null if the run's report does not have the configuration.</param>
/// <param name="CellReason">The reason for the status of the whole configuration.</param>
public sealed record JudgedLimit(CriterionColumn Column, UnitInfo Unit, StoredLimit? Figure, StatusReason CellReason)
{
    /// <summary>The condition, such as "&lt; $16M".</summary>
    public string Condition => $"{Column.Symbol} {Figures.FormatExact(Column.Limit!.Value, Unit)}";

    public string ValueText
    {
        get
        {
            if (Figure is null)
            {
                return "not in the report";
            }

            var bound = Column.IsLowerBetter == true ? "≥ " : "≤ ";
            var value = Figures.FormatPrecise(Figure.Value, Unit, Column.Limit!.Value);
            return (Figure.IsPartial ? bound : "") + value + (Figure.IsMedian ? " (median)" : "");
        }
    }

    /// <summary>The case and the conditions of the figure, or an empty text.</summary>
    public string Case
    {
        get
        {
            var reading = Reading.Missing with { Source = Source, StressCaseLabel = Figure?.StressCase };
            return Figure is null ? "" : SettingLabels.ToLowerCase(ReadingText.NameCase(reading));
        }
    }

    /// <summary>The verdict in words, or an empty text without a figure.</summary>
    /// <remarks>A limit that is met is no pass while a check of its configuration is open.</remarks>
    public TextValue VerdictText => Figure switch
    {
        null => "",
        { Mark: Verdict.Pass } when !IsDecided => new TextValue("met", Verdict.Pass),
        _ => VerdictWords.FromReason(Judge(Figure.Mark)).ToTextValue(),
    };

    /// <summary>The status of the whole configuration in words.</summary>
    public TextValue CellText => VerdictWords.FromReason(CellReason).ToTextValue();

    private bool IsDecided => CellReason.GetStatus() is RunStatus.Pass or RunStatus.Fail;

    private ReadingSource Source =>
        Enum.GetValues<ReadingSource>().FirstOrDefault(source => JsonValues.ToCode(source) == Figure?.Source);

    /// <summary>Returns the limits of a configuration.</summary>
    public static IReadOnlyList<JudgedLimit> List(ComparedCell cell, StoredReport? report)
    {
        var figures = report?.ListLimits(cell.Result.Cell) ?? [];
        var reason = report?.ListReasons().GetValueOrDefault(cell.Result.Cell) ?? StatusReason.Unfinished;
        JudgedLimit Create(CriterionColumn limit, StoredLimit? figure) =>
            new(limit, cell.Columns.GetUnit(limit.Measure, limit.Statistic), figure, reason);
        return [.. cell.Columns.Limits.Select((limit, index) => Create(limit, figures.ElementAtOrDefault(index)))];
    }

    /// <summary>Pairs the limits on the same figure. A side without such a limit is null.</summary>
    public static IEnumerable<ComparedLimit> Pair(IReadOnlyList<JudgedLimit> from, IReadOnlyList<JudgedLimit> to)
    {
        static object GetKey(JudgedLimit limit) =>
            (limit.Column.Measure, limit.Column.Statistic, limit.Column.IsLowerBetter);

        var before = from.ToLookup(GetKey);
        var after = to.ToLookup(GetKey);
        foreach (var limit in to.Concat(from).DistinctBy(GetKey))
        {
            var key = GetKey(limit);
            for (var index = 0; index < Math.Max(before[key].Count(), after[key].Count()); index++)
            {
                yield return new ComparedLimit(
                    limit.Column.Label, before[key].ElementAtOrDefault(index), after[key].ElementAtOrDefault(index));
            }
        }
    }

    private StatusReason Judge(Verdict? mark) => mark switch
    {
        Verdict.Fail => StatusReason.Breach,
        Verdict.Pass => StatusReason.Checked,
        Verdict.Undecided when IsDecided || Source <= ReadingSource.Tactic => StatusReason.Inconclusive,
        _ => IsDecided ? StatusReason.NotChecked : CellReason,
    };
}

/// <summary>The limits of two configurations on one figure.</summary>
/// <param name="Label">The label of the figure.</param>
/// <param name="From">The baseline's limit, or null.</param>
/// <param name="To">The other limit, or null.</param>
public sealed record ComparedLimit(string Label, JudgedLimit? From, JudgedLimit? To);
