using ScenarioGrid.Analysis.Assessment;
using ScenarioGrid.Cli.Output;
using ScenarioGrid.Models;
using ScenarioGrid.Reporting;
using ScenarioGrid.Storage;

namespace ScenarioGrid.Cli.Tests.Commands;

/// <summary>A truncated table reports the number of omitted rows.</summary>
[Collection(SmallRun.Collection)]
public class OutcomePrinterTests(SmallRun run)
{
    [Theory]
    [InlineData(14, false, "14 of 41 cells", 15)]
    [InlineData(15, false, "15 of 41 cells, 1 of them not shown", 15)]
    [InlineData(15, true, "15 of 41 cells", 15)]
    [InlineData(20, true, "20 of 41 cells, 5 of them not shown", 15)]
    public async Task The_recommended_cell_is_listed_even_if_it_is_not_on_the_frontier(
        int members, bool isChosenOn, string line, int rows)
    {
        var outcome = await Outcome();
        var choice = outcome.Frontier.Recommendation!.Cell;
        var others = Enumerable.Range(100, 40).Select(i => choice with { Index = i });
        var firstMember = isChosenOn ? 0 : 1;
        var text = await PrintAsync(outcome with
        {
            Frontier = outcome.Frontier with
            {
                Cells = [choice, .. others],
                IsOnFrontier = [.. Enumerable.Range(0, 41).Select(i => i >= firstMember && i < firstMember + members)],
                MembershipProbability = new double[41],
            },
        });
        var legend = isChosenOn ? "the recommended cell" : "the recommended cell, which is not one of them";
        var heading = $"Pareto frontier (base case): {line}. \u25c6 marks {legend}.";
        Assert.Contains(heading, text);
        var first = Array.IndexOf(text, heading) + 2;
        var table = text[first..].TakeWhile(l => !l.StartsWith("Recommended", StringComparison.Ordinal));
        Assert.Equal(rows, table.Count());
        Assert.Single(table, l => l.StartsWith('\u25c6'));
    }

    [Fact]
    public async Task Without_objectives_the_first_cells_are_listed_and_the_others_counted()
    {
        var outcome = await Outcome();
        var text = await PrintAsync(outcome with { Frontier = outcome.Frontier with { Recommendation = null } });
        Assert.Contains("Cells not shown: 9; use --output csv to list all.", text);
    }

    private async Task<RunOutcome> Outcome()
    {
        using var folder = await RunFolder.OpenAsync(run.Run, BuiltInComponents.Catalog);
        return StoredRun.Analyse(folder, withSeries: false);
    }

    private static async Task<string[]> PrintAsync(RunOutcome outcome) => (await ConsoleRun.RunAsync(() =>
    {
        OutcomePrinter.Print(outcome, "table", new Terminal(noColor: true));
        return Task.FromResult(0);
    })).OutLines;
}
