using ScenarioGrid.Analysis.Pareto;
using ScenarioGrid.Analysis.Selection;
using ScenarioGrid.Engine.Statistics;
using ScenarioGrid.Reporting.Summary;

namespace ScenarioGrid.Tests.Reporting.Summary;

public class RecommendationTextTests
{
    private static readonly Objective[] Objectives =
        [new("robustness", "bad debt", Direction.Minimise), new("scalability", "lag", Direction.Minimise)];

    private static readonly RecommendationText Text = new(
        ["window"], Objectives, (_, value) => $"{value} min", (_, value) => $"{value} USD");

    [Fact]
    public Task The_wording_of_every_rule_matches_the_snapshot()
    {
        static EvaluatedCell Stressed(EvaluatedCell cell) =>
            cell with { StressCases = [new("thinner pools", cell.Objectives, cell.Limits, cell.Passes)] };

        string[] sections =
        [
            Describe("knee", CreateSweep(limit: 120)),
            Describe("nearest to the ideal", CreateSweep(limit: 37)),
            Describe("least violation", CreateSweep(limit: 20)),
            Describe("stress cases", [.. CreateSweep(limit: 120).Select(Stressed)]),
            Describe(
                "change from zero",
                [CreateCell(0, badDebt: 0, lag: 10, limit: 120), CreateCell(1, badDebt: 100, lag: 9, limit: 120)]),
        ];
        return Verify(string.Join("\n\n", sections)).UseDirectory("../../Snapshots/Reporting").UseFileName("reasons");
    }

    private static string Describe(string title, EvaluatedCell[] cells)
    {
        var choice = Recommendation.Create(cells, ["window"], Objectives);
        var alternative = choice.RunnersUp.Count > 0
            ? choice.RunnersUp[0]
            : RunnerUp.Compare(cells[0], choice.Cell, Objectives);
        return string.Join('\n', [$"# {title}", .. Text.GetReasons(choice), Text.Describe(alternative)]);
    }

    private static EvaluatedCell[] CreateSweep(double limit) =>
    [
        CreateCell(0, badDebt: 200, lag: 5, limit),
        CreateCell(1, badDebt: 100, lag: 10, limit),
        CreateCell(2, badDebt: 40, lag: 20, limit),
        CreateCell(3, badDebt: 34, lag: 40, limit),
        CreateCell(4, badDebt: 30, lag: 80, limit),
    ];

    private static EvaluatedCell CreateCell(long index, double badDebt, double lag, double limit)
    {
        var debt = Estimate.Exact(badDebt, 1000);
        var verdict = LimitVerdict.Evaluate($"badDebt < {limit}", debt, Comparison.Less, limit);
        return new EvaluatedCell(index, [10 * (index + 1)], [debt, Estimate.Exact(lag, 1000)], [verdict]);
    }
}
