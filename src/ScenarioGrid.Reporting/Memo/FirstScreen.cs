using ScenarioGrid.Analysis.Pareto;
using ScenarioGrid.Engine.Statistics;
using ScenarioGrid.Kernel.Units;
using ScenarioGrid.Reporting.Formatting;
using ScenarioGrid.Reporting.Summary;

namespace ScenarioGrid.Reporting.Memo;

/// <summary>A heading and the clauses that complete it.</summary>
/// <param name="Heading">The start of a sentence, such as "A limit breaks if".</param>
/// <param name="Clauses">The alternative ends of the sentence, at least one.</param>
public sealed record ClauseList(string Heading, IReadOnlyList<string> Clauses)
{
    /// <summary>Returns the clauses as the end of one sentence.</summary>
    public string JoinClauses() => string.Join(", or if ", Clauses);
}

/// <summary>The parts that follow the verdict in the terminal, the report and the post, in this order.</summary>
/// <remarks>Only <see cref="Map"/> and <see cref="Breaks"/> depend on the stress map, which is computed last.</remarks>
public sealed record FirstScreen
{
    private const int MaxClauses = 3;

    /// <summary>The screen of a run that has no reliable result.</summary>
    public static FirstScreen Empty { get; } = new();

    /// <summary>The scenario and the bound that decides the status. It is empty without limits.</summary>
    public string Scenario { get; init; } = "";

    /// <summary>The figures that change or decide.</summary>
    public IReadOnlyList<MemoNote> KeyFigures { get; init; } = [];

    /// <summary>True if the attack routes take the place of the map, because exact figures decide.</summary>
    public bool LeadsWithRoutes { get; init; }

    /// <summary>The stress map, or null.</summary>
    public MapPanel? Map { get; init; }

    /// <summary>The options against the deciding limit, or null.</summary>
    public OptionsPanel? Options { get; init; }

    /// <summary>The circumstances in which the reported configuration breaks a limit, or would meet it.</summary>
    public IReadOnlyList<ClauseList> Breaks { get; init; } = [];

    /// <summary>The key figures as a table with one row, or no table if there are none.</summary>
    public IEnumerable<MemoTable> FigureTables => KeyFigures.Count == 0
        ? []
        : [new([.. KeyFigures.Select(f => new MemoColumn(f.Label))], [new([.. KeyFigures.Select(f => f.Text)])])];

    /// <summary>Creates the screen of a memo that has all its other blocks.</summary>
    internal static FirstScreen Create(MemoContext context, DecisionMemo memo)
    {
        if (context.IsUnreliable || context.Cells.Count == 0)
        {
            return Empty;
        }

        if (context.Limits.Count == 0)
        {
            return new FirstScreen { KeyFigures = KeyFigureList.Create(context, memo, deciding: null) };
        }

        // A figure that has a sentence of its own is in the verdict already.
        var cell = memo.JudgesProposal ? context.Data.Reported! : context.Cells[0];
        var results = context.ListResults(cell);
        var simulated = LimitResult.FindTightest(context.Campaign, results.Where(r => !r.Outcome.IsExact));
        var tightest = LimitResult.FindTightest(
            context.Campaign, results.Where(result => !context.HasOwnSentence(context.Limits[result.Limit])));
        var exact = tightest is { Outcome.IsExact: true } ? tightest : null;
        var deciding = context.Limits[(tightest ?? context.FindWorst(cell)).Limit];

        var map = context.Data.Outcome.Map is { } computed
            ? new MapPanel(context.Campaign, computed, DescribeSubject(context))
            : null;
        return new FirstScreen
        {
            Scenario = new ScenarioText(context, cell).Describe(exact, simulated),
            KeyFigures = KeyFigureList.Create(context, memo, deciding),
            LeadsWithRoutes = !memo.Routes.IsEmpty && deciding.IsExact,
            Map = map,
            Options = OptionsPanel.Create(context, deciding),
            Breaks = [.. ListBreaks(context, map).Where(list => list.Clauses.Count > 0)],
        };
    }

    private static string DescribeSubject(MemoContext context) =>
        context.Data.Cells.Count > 1 ? $", {context.GetRole(context.Data.Reported!).ToLowerInvariant()} terms" : "";

    private static IEnumerable<ClauseList> ListBreaks(MemoContext context, MapPanel? map)
    {
        var cell = context.Data.Reported!;
        var limit = map switch
        {
            { BreachesExactLimit: true } => "another limit",
            _ when context.Limits.Count == 1 => "the limit",
            _ => "a limit",
        };
        var subject = context.Cells.Count > 1 ? "After the change, with" : "With";
        var edges = map?.DescribeEdges() ?? [];
        if (map is { HoldsAsTested: false })
        {
            yield return new ClauseList("In the base case, the simulated limits would hold if", edges);
        }
        else if (map is { BreachesExactLimit: true } || cell.Limits.All(result => result.Verdict != Verdict.Fail))
        {
            var cases = cell.BrokenCases.Select(result => $"{context.NameCase(result.Name)} occurs").Take(1);
            string[] condition = cell.Assumptions is { Holds: false } check
                ? [ConditionText.DescribeBreach(context.Campaign, check)]
                : [];
            string[] clauses = [.. condition, .. cases, .. edges];
            var heading = $"{subject} all else as tested, {limit} breaks if";
            yield return new ClauseList(heading, [.. clauses.Take(MaxClauses)]);
        }

        if (edges.Count == 0 && map is { HoldsAsTested: true } && map.DescribeHarshest() is { } harshest)
        {
            yield return new ClauseList("No square of the map breaks a limit in the base case, even if", [harshest]);
        }

        var routes = context.Data.GetExposure(cell).Routes.Where(item => item.Route.Takes > 0);
        if (routes.MaxBy(item => item.Route.Takes) is { Route: var route, Instance: var instance })
        {
            var takes = Figures.FormatIfKnown(route.Takes, Usd.Info);
            var name = Prose.Quote($"{instance}: {route.Name}");
            var clause = $"{takes} by route {name}, which needs {RoutesBlock.FormatNeeds(route)}";
            yield return new ClauseList("Before any shock, the largest listed theft is", [clause]);
        }
    }
}
