using ScenarioGrid.Engine.Diagnostics;
using ScenarioGrid.Engine.Statistics;
using ScenarioGrid.Reporting.Formatting;
using ScenarioGrid.Reporting.Html.Components;
using ScenarioGrid.Reporting.Tracing;

namespace ScenarioGrid.Web.Pages;

/// <summary>The cell and path that a URL selects, with links to other selections.</summary>
/// <param name="run">The id of the run.</param>
/// <param name="configurations">The configurations of the run.</param>
/// <param name="cell">The requested cell, which may not exist.</param>
/// <param name="path">The requested path, which may not exist: a number, "worst" or "median".</param>
public sealed class PathSelection(string run, TraceableCells configurations, long cell, string path)
{
    private const int MaxListedCells = 2_000;

    public string Run => run;

    public string PageUrl => PageUrls.ForRun(run) + PageUrls.Replay;

    public long Cell => cell;

    public string Path => path;

    /// <summary>The requested case, which may not exist. It is an index into <see cref="CaseNames"/>.</summary>
    public long Case { get; init; }

    /// <summary>The arguments by which a command finds the run.</summary>
    public required IReadOnlyList<string> RunArguments { get; init; }

    /// <summary>The names of the base case and of the stress cases, in each named case.</summary>
    public IReadOnlyList<string> CaseNames { get; } =
    [
        .. from named in configurations.Campaign.NamedCases
           from name in configurations.Campaign.StressCases.All.Select(c => c.Name).Prepend("")
           select JoinNames(named.Name, name),
    ];

    /// <summary>The position of the selected stress case in the campaign, or null for the base case.</summary>
    internal int? StressCase => (int)Case % CasesPerName is > 0 and var number ? number - 1 : null;

    /// <summary>The position of the selected named case.</summary>
    internal int NamedCase => (int)Case / CasesPerName;

    private int CasesPerName => configurations.Campaign.StressCases.All.Count + 1;

    public long MaxCell => configurations.Grid.Count - 1;

    public long MaxPath => configurations.Campaign.Paths - 1;

    /// <summary>The error message if the cell, case or path does not exist, otherwise null.</summary>
    public string? Error
    {
        get
        {
            if (cell < 0 || cell > MaxCell)
            {
                return $"There is no configuration {cell}. Choose 0 to {MaxCell}.";
            }

            if (Case < 0 || Case >= CaseNames.Count)
            {
                return $"There is no case {Case}. Choose 0 to {CaseNames.Count - 1}.";
            }

            var names = RankedPaths.Length > 0 ? ", worst or median" : "";
            return PathChoice.Exists(configurations.Campaign, path)
                ? null
                : $"There is no path '{path}'. Choose 0 to {MaxPath}{names}.";
        }
    }

    /// <summary>Links to the recommended and the current configuration.</summary>
    public IEnumerable<LinkView> CellLinks
    {
        get
        {
            if (configurations.Recommendation is { } recommendation)
            {
                yield return CreateLink(configurations.ChoiceName, recommendation.Cell.Index, path);
            }

            if (configurations.Campaign.Current is { } current)
            {
                yield return CreateLink("current", current, path);
            }
        }
    }

    /// <summary>Links to the worst and the median path.</summary>
    public IEnumerable<LinkView> PathLinks => RankedPaths.Select(name => CreateLink(name, cell, name));

    /// <summary>True if a list can hold all configurations. Otherwise the user types the number of one.</summary>
    public bool ListsCells => configurations.Grid.Count <= MaxListedCells;

    /// <summary>The settings of the cell, and the ways in which the replay differs from the run.</summary>
    public IEnumerable<string> Notes
    {
        get
        {
            if (configurations.Grid.Axes.Count > 0)
            {
                yield return DescribeCell(cell);
            }

            // A tactic within the limits can have the tightest figure by chance, because it has other paths.
            if (configurations.Tightest is { Attack: { } attack, Verdict: not Verdict.Pass } tightest
                && cell == configurations.DefaultCell && configurations.Campaign.NamedCases[NamedCase].Includes(attack))
            {
                var verb = tightest.Verdict == Verdict.Fail ? "breaches" : "may breach";
                yield return $"The run found a tactic for {attack} that {verb} a limit. "
                    + "This path has the one in the file.";
            }
        }
    }

    private string[] RankedPaths =>
        PathChoice.CanRank(configurations.Campaign) ? [PathChoice.Worst, PathChoice.Median] : [];

    /// <summary>Returns the number of a configuration with its values.</summary>
    public string NameCell(long number) => $"{number}: {DescribeCell(number)}";

    /// <summary>Returns the values of a configuration, such as "Outflow limit 12M USD, Supply cap 10M USD".</summary>
    public string DescribeCell(long number)
    {
        var grid = configurations.Grid;
        var values = grid.Axes.Zip(grid.Settings(number), (axis, value) => $"{axis.Label} {axis.FormatValue(value)}");
        return grid.Axes.Count == 0 ? "As in the campaign" : string.Join(", ", values);
    }

    /// <summary>Returns the command that replays a path of the selected configuration and case.</summary>
    internal string FormatCommand(string traced)
    {
        string[] named = configurations.Campaign.NamedCases[NamedCase].Name is [_, ..] name ? ["--case", name] : [];
        string[] stress = StressCase is { } index ? ["--stress-case", $"{index + 1}"] : [];
        return ShellCommand.Format(
            ["trace", .. RunArguments, "--cell", $"{cell}", "--path", traced, .. named, .. stress]);
    }

    /// <summary>Returns a title such as "Current, path 3: the worst of 64 by bad debt".</summary>
    internal string CreateTitle(PathSeries series)
    {
        var recommendation = configurations.Recommendation;
        var choice = recommendation?.Cell.Index == cell ? configurations.ChoiceName : null;
        var name = configurations.Campaign.GetCellName(cell) ?? choice;
        var subject = name is null ? $"Configuration {cell}" : Prose.Capitalise(name);
        var inCase = Case > 0 || CaseNames.Count > CasesPerName ? $" with {CaseNames[(int)Case]}" : "";
        return $"{subject}{inCase}, path {series.Choice.Path}{series.Choice.Reason}";
    }

    private static string JoinNames(string namedCase, string stressCase) => (namedCase, stressCase) switch
    {
        ("", "") => "scenario",
        ("", _) or (_, "") => namedCase + stressCase,
        _ => $"{namedCase}, {stressCase}",
    };

    private LinkView CreateLink(string text, long toCell, string toPath) =>
        new(text, PageUrl + PageUrls.CreatePathQuery(toCell, toPath, Case), toCell == cell && toPath == path);
}
