using System.Globalization;
using System.Text.Json;
using ScenarioGrid.Analysis.Search;
using ScenarioGrid.Analysis.Selection;
using ScenarioGrid.Engine.Campaigns;
using ScenarioGrid.Engine.Loading;
using ScenarioGrid.Engine.Simulation;
using ScenarioGrid.Engine.Statistics;

namespace ScenarioGrid.Bench.Commands;

/// <summary>The commands that count the evaluations until a configuration meets the limits.</summary>
internal static class FirstPass
{
    private const int Seeds = 5;

    /// <summary>Counts the evaluations of the adaptive search, up to the end of the round that has a pass.</summary>
    public static int Run(Campaign campaign)
    {
        var plan = new ScenarioPlan(campaign);
        var screening = new ScenarioPlan(campaign.WithPaths(AdaptiveSearch.GetScreeningPaths(campaign)));
        for (var seed = 0UL; seed < Seeds; seed++)
        {
            var evaluations = 0;
            Task<IReadOnlyList<CellResult>> RunRoundAsync(IReadOnlyList<long> cells, bool isScreening, SearchPhase _)
            {
                var results = CellRunner.Run(isScreening ? screening : plan, cells);
                evaluations += cells.Count;
                return !isScreening && results.Any(result => MeetsLimits(plan, result))
                    ? throw new OperationCanceledException()
                    : Task.FromResult(results);
            }

            var search = new AdaptiveSearch(campaign, RunRoundAsync) { Seed = seed }.RunAsync();
            var outcome = search.IsCanceled ? "passes" : "finds nothing";
            Console.WriteLine($"seed {seed}: {outcome} after {evaluations} evaluations");
            if (search.Exception is { } fault)
            {
                throw fault;
            }
        }

        return 0;
    }

    /// <summary>Evaluates cells for another program, with one line of JSON for each number that it reads.</summary>
    /// <remarks>The first line lists the number of levels of each axis.</remarks>
    public static int Serve(Campaign campaign)
    {
        var plan = new ScenarioPlan(campaign);
        Console.WriteLine(JsonSerializer.Serialize(plan.Cells.Axes.Select(axis => axis.Levels)));
        while (Console.ReadLine() is { } line)
        {
            var result = CellRunner.Run(plan, [long.Parse(line, CultureInfo.InvariantCulture)])[0];
            var cell = result.Error is null ? Frontier.EvaluateCell(campaign, plan.Cells, result) : null;
            var excess = LimitExcess.Measure(campaign, result, cell).Aggregate(double.MaxNumber);
            Console.WriteLine(JsonSerializer.Serialize(new { excess, passes = MeetsLimits(plan, result) }));
        }

        return 0;
    }

    private static bool MeetsLimits(ScenarioPlan plan, CellResult result) =>
        result.Error is null && Frontier.EvaluateCell(plan.Campaign, plan.Cells, result).MeetsLimits;
}
