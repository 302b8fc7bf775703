using ScenarioGrid.Analysis.Pareto;
using ScenarioGrid.Analysis.StressMaps;
using ScenarioGrid.Engine.Campaigns;
using ScenarioGrid.Engine.Statistics;
using ScenarioGrid.Reporting.Formatting;
using ScenarioGrid.Reporting.Summary;

namespace ScenarioGrid.Reporting.Tables;

/// <summary>A <see cref="StressMap"/> as formatted text.</summary>
public sealed class MapPanel
{
    /// <summary>The heading of the panel.</summary>
    public const string Title = "Which stress does it survive?";

    private const string Over = "\u2717";

    private readonly Campaign _campaign;
    private readonly StressMap _map;
    private readonly StressPhrases _phrases;
    private readonly Metric[] _limits;

    /// <summary>The exact limits that the tested square does not meet. They would hide every edge.</summary>
    private readonly int[] _breachedExact;

    /// <summary>Formats a map.</summary>
    /// <param name="campaign">The campaign to which its settings refer.</param>
    /// <param name="map">The map.</param>
    public MapPanel(Campaign campaign, StressMap map)
    {
        _campaign = campaign;
        _map = map;
        _phrases = new StressPhrases(new ScenarioInputs(campaign, map.Settings));
        _limits = Metric.FromLimits(campaign);
        var tested = LimitResult.Evaluate(campaign, map.At(TestedRow, map.Columns.Tested));
        var unmet = tested.Where(result => result.Verdict != Verdict.Pass).Select(result => result.Limit);
        _breachedExact = [.. unmet.Where(limit => campaign.Limits[limit].IsExact)];

        Caption = $"{_limits[map.Limit].Label}, limit {_limits[map.Limit].LimitText}, estimated on {DescribePaths()}";
        ColumnTitle = _phrases.Describe(map.Columns, level: null);
        RowTitle = map.Rows is null ? "" : _phrases.Describe(map.Rows, level: null);
        Columns = [.. map.Columns.Levels.Select(level => Figures.Compact(_phrases.FormatLevel(map.Columns, level)))];
        Rows = [.. Enumerable.Range(0, RowCount).Select(CreateRow)];
    }

    /// <summary>The figure in the squares, with its limit and the paths behind it.</summary>
    public string Caption { get; }

    /// <summary>The stress that grows from left to right, with an ellipsis in place of its level.</summary>
    public string ColumnTitle { get; }

    /// <summary>The stress that grows from top to bottom. It is empty if the map has a single row.</summary>
    public string RowTitle { get; }

    /// <summary>The level of each column.</summary>
    public IReadOnlyList<string> Columns { get; }

    /// <summary>The rows, each with its level followed by its squares. The tested square is in brackets.</summary>
    public IReadOnlyList<TextRow> Rows { get; }

    /// <summary>The notice of exact limits that the tested square breaches, or null.</summary>
    /// <remarks>The squares then have no colour, and their marks cover only the other limits.</remarks>
    public string? Banner
    {
        get
        {
            var labels = _breachedExact.Select(limit => MeasureLabels.Get(_campaign, _campaign.Limits[limit].Measure));
            return _breachedExact.Length == 0
                ? null
                : $"{Over} Breached before any simulation: {Prose.List(labels)}. The map shows only the other limits.";
        }
    }

    /// <summary>The explanation of the marks, and of what the map leaves out.</summary>
    public static string Legend =>
        $"[ ] your scenario, ? too close to call, {Over} breach. Peak losses, all other shocks, no stress cases.";

    /// <summary>The map as a table, whose first heading is the title of the rows.</summary>
    public TextTable Table =>
        new([new TextColumn(RowTitle), .. Columns.Select(level => new TextColumn(level, IsNumeric: true))], Rows);

    private int RowCount => _map.Rows?.Levels.Length ?? 1;

    private int TestedRow => _map.Rows?.Tested ?? 0;

    private string DescribePaths()
    {
        var paths = _map.Squares.Where(square => square.Length > 0).Select(square => square[_map.Limit].Paths).ToList();
        return paths.Distinct().Count() > 1
            ? FormattableString.Invariant($"{paths.Min():N0} to {paths.Max():N0} paths")
            : Prose.Count(paths.FirstOrDefault(), "path");
    }

    /// <summary>Returns the limit that decides the mark of a square that has estimates.</summary>
    private LimitResult FindMark(int square)
    {
        var results = _map.Evaluate(_campaign, square).ExceptBy(_breachedExact, result => result.Limit);
        return LimitResult.FindTightest(_campaign, results)!;
    }

    private TextRow CreateRow(int row)
    {
        var level = _map.Rows is null ? "" : _phrases.FormatLevel(_map.Rows, _map.Rows.Levels[row]);
        return new TextRow([Figures.Compact(level), .. Columns.Select((_, column) => CreateSquare(row, column))]);
    }

    private TextValue CreateSquare(int row, int column)
    {
        var index = row * Columns.Count + column;
        var square = _map.Squares[index];
        if (square.Length == 0)
        {
            return new TextValue("error", Verdict.Undecided);
        }

        var deciding = FindMark(index);
        var verdict = deciding.Verdict;
        var mark = verdict switch
        {
            Verdict.Pass => "",
            Verdict.Fail => $" {Over}",
            _ => " ?",
        };

        // A marked square never shows a figure that is within its limit.
        var shown = IsDecidedByOther(index) ? deciding.Limit : _map.Limit;
        var name = shown == _map.Limit ? "" : $" {GetName(_limits[shown])}";
        var text = Figures.Compact(_limits[shown].FormatSampled(square[shown])) + mark + name;
        Verdict? colour = _breachedExact.Length == 0 ? verdict : null;
        var isTested = row == TestedRow && column == _map.Columns.Tested;
        return new TextValue(isTested ? $"[{text}]" : text, colour) { IsTested = isTested };
    }

    private string GetName(Metric limit) => _limits.Count(other => other.ShortLabel == limit.ShortLabel) > 1
        ? SettingLabels.ToLowerCase(limit.Label)
        : limit.ShortLabel;

    private bool IsDecidedByOther(int square) =>
        FindMark(square).Verdict is not Verdict.Pass and var mark
        && _map.Evaluate(_campaign, square)[_map.Limit].Verdict != mark;
}
