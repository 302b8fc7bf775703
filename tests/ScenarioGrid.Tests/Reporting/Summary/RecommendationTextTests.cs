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
            Describe("change from zero", [CreateCell(0, 0, 10, 120), CreateCell(1, 100, 9, 120)]),
        ];
        return Verify(string.Join("\n\n", sections)).UseDirectory("../../Snapshots/Reporting").UseFileName("reasons");
    }

    private static string Describe(string title, EvaluatedCell[] cells)
    {
        var choice = Recommendation.Create(cells, ["window"], Objectives);
        return string.Join('\n', [$"# {title}", .. Text.GetReasons(choice), Text.Describe(choice.RunnersUp.Count > 0
            ? choice.RunnersUp[0]
            : RunnerUp.Compare(cells[0], choice.Cell, Objectives))]);
    }

    private static EvaluatedCell[] CreateSweep(double limit) =>
    [
        CreateCell(0, 200, 5, limit), CreateCell(1, 100, 10, limit), CreateCell(2, 40, 20, limit),
        CreateCell(3, 34, 40, limit), CreateCell(4, 30, 80, limit),
    ];

    private static EvaluatedCell CreateCell(long index, double badDebt, double lag, double limit)
    {
        var debt = Estimate.Exact(badDebt, 1000);
        var verdict = LimitVerdict.Evaluate($"badDebt < {limit}", debt, Comparison.Less, limit);
        return new EvaluatedCell(index, [10 * (index + 1)], [debt, Estimate.Exact(lag, 1000)], [verdict]);
    }
}
