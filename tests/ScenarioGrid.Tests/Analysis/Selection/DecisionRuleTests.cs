using ScenarioGrid.Analysis.Pareto;
using ScenarioGrid.Analysis.Selection;
using ScenarioGrid.Engine.Campaigns;
using ScenarioGrid.Engine.Statistics;

namespace ScenarioGrid.Tests.Analysis.Selection;

/// <summary>
/// Tests the rule on a grid of two settings with the levels 0 to 4. The only limit is that a risk stays below 10.
/// </summary>
public class DecisionRuleTests
{
    private const double Passing = 5;
    private const double Undecided = 10.5;
    private const double Failing = 20;

    private static readonly Campaign Campaign = TestCampaigns.Parse("""
        version: 1
        campaign: rule
        paths: 8
        scenario: {horizon: 1d, tick: 1h, instances: {bridge: {kind: multisig-bridge, limit: both,
          dailyLimit: 10M USD, bucketCapacity: 5M USD, bucketRate: 200 USD/s}}}
        sweep:
          bridge.dailyLimit: {from: 0 USD, to: 4 USD, steps: 5}
          bridge.bucketCapacity: {from: 0 USD, to: 4 USD, steps: 5}
        """);

    private static readonly Objective Loss = new("loss", "loss", Direction.Minimise);
    private static readonly Objective Yield = new("yield", "yield", Direction.Maximise);

    [Fact]
    public void A_passing_configuration_is_kept_and_a_better_one_is_an_option()
    {
        var advice = Decide([2, 2], CreateGrid((x, y) => 100 + 10 * x + 10 * y, (_, _) => Passing));

        Assert.Equal((RecommendedAction.Keep, 12), (advice.Action, advice.Cell.Index));
        Assert.Empty(advice.Changes);
        Assert.False(advice.IsProvisional);
        Assert.Equal((0, 40), (advice.Options[0].Cell.Index, advice.Options[0].Gain!.Value.Value));
    }

    [Fact]
    public void A_setting_that_affects_nothing_stays_as_it_is()
    {
        var advice = Decide([0, 3], CreateGrid((x, y) => 100 + 10 * x + 0.1 * y, (x, _) => x < 2 ? Failing : Passing));

        Assert.Equal([2, 3], advice.Cell.Settings);
        var change = Assert.Single(advice.Changes);
        Assert.Equal((0, 0, 2, ChangeReason.Limit), (change.Axis, change.Current, change.Recommended, change.Reason));
    }

    [Fact]
    public void A_costly_change_that_a_limit_forces_to_the_end_of_its_range_is_not_provisional()
    {
        var advice = Decide([0, 2], CreateGrid((x, _) => 100 + 10 * x, (x, _) => x < 4 ? Failing : Passing));

        Assert.Equal([4, 2], advice.Cell.Settings);
        Assert.False(advice.IsProvisional);
    }

    [Fact]
    public void A_second_change_is_made_if_it_clearly_improves_the_goal_and_is_provisional_at_the_end_of_its_range()
    {
        var advice = Decide([0, 1], CreateGrid((x, y) => 100 + 10 * x - 10 * y, (x, _) => x < 2 ? Failing : Passing));

        Assert.Equal([2, 4], advice.Cell.Settings);
        Assert.Equal([ChangeReason.Limit, ChangeReason.Goal], advice.Changes.Select(change => change.Reason));
        Assert.Equal([1], advice.ProvisionalAxes);
        Assert.Contains(advice.Options, option => option is { Kind: OptionKind.SmallestChange, Cell.Index: 11 });
    }

    [Theory]
    [InlineData(null, 0)]
    [InlineData(5.0, 0)]
    [InlineData(20.0, 4)]
    public void Another_objective_counts_only_at_its_price(double? worth, double expected)
    {
        var cells = CreateGrid((x, _) => 100 + 10 * x, (_, _) => Passing)
            .Select(cell => cell with { Objectives = [cell.Objectives[0], Estimate.Exact(cell.Settings[0], 8)] });
        var rule = new DecisionRule([Loss, Yield with { Worth = worth }], Campaign.Sweep.Axes, currentSettings: null);

        var advice = rule.Apply([.. cells]);

        Assert.Equal((DecisionReason.NoCurrent, expected), (advice.Reason, advice.Cell.Settings[0]));
    }

    [Fact]
    public void A_configuration_that_fails_a_stress_case_is_neither_recommended_nor_an_option()
    {
        var cells = CreateGrid((x, _) => 100 + 10 * x, (x, _) => x < 1 ? Failing : Passing)
            .Select(cell => AddCase(cell, cell.Settings[0] < 3 ? Failing : Passing));

        var advice = Decide([0, 2], [.. cells]);

        Assert.Equal([3, 2], advice.Cell.Settings);
        Assert.DoesNotContain(advice.Options, option => option.Cell.BrokenCases.Any());
    }

    [Fact]
    public void An_undecided_current_configuration_is_neither_kept_nor_changed()
    {
        var advice = Decide([1, 1], CreateGrid((_, _) => 100, (x, _) => x < 2 ? Undecided : Passing));

        Assert.Equal((RecommendedAction.None, DecisionReason.CurrentUndecided), (advice.Action, advice.Reason));
        Assert.False(advice.Cell.MeetsLimits);
        Assert.Equal(new UndecidedCase(6, null), advice.Undecided[0]);
        Assert.Equal([2, 1], advice.Options[0].Cell.Settings);
    }

    [Fact]
    public void An_undecided_configuration_that_would_win_is_listed_but_not_recommended()
    {
        double[] risks = [Failing, Undecided, Passing, Passing, Undecided];

        var advice = Decide([0, 2], CreateGrid((x, _) => 100 + 10 * x, (x, _) => risks[(int)x]));

        Assert.Equal([2, 2], advice.Cell.Settings);
        Assert.Equal(new UndecidedCase(7, null), advice.Undecided[0]);
        Assert.All(advice.Undecided, undecided => Assert.InRange(undecided.Cell, 5, 9));
        Assert.Contains(advice.Options, option => option is { Cell.Verdict: Verdict.Undecided, Cell.Index: 7 });
    }

    [Fact]
    public void If_nothing_passes_the_closest_configuration_is_reported_without_an_action()
    {
        var advice = Decide([0, 1], CreateGrid((_, _) => 100, (x, _) => Failing - x));

        Assert.Equal((RecommendedAction.None, 21), (advice.Action, advice.Cell.Index));
        Assert.Empty(advice.Changes);
    }

    [Theory]
    [InlineData(Passing, 24)]
    [InlineData(Failing, 23)]
    public void An_unbounded_interval_does_not_hide_which_configuration_is_closest(double stressRisk, long closest)
    {
        var unbounded = LimitVerdict.Evaluate("tail < 10", Estimate.Unbounded(1, 8), Comparison.Less, 10);
        EvaluatedCell[] cells = [.. CreateGrid((x, y) => 100 + x + y, (x, y) => x == 4 && y > 2 ? Passing : Failing)
            .Select(cell => cell with { Limits = [.. cell.Limits, unbounded] })];
        cells[23] = AddCase(cells[23], Failing);
        cells[24] = AddCase(cells[24], 2 * stressRisk - 5);

        Assert.Equal(closest, Decide([0, 0], cells).Cell.Index);
    }

    [Fact]
    public void No_action_is_recommended_if_the_current_configuration_has_no_result_or_was_not_attacked()
    {
        var cells = CreateGrid((_, _) => 100, (_, _) => Passing);

        Assert.Equal(DecisionReason.CurrentNotEvaluated, Decide([0, 0], cells[1..]).Reason);
        Assert.Equal(DecisionReason.Untested, Decide([0, 0], [cells[0] with { InfeasibleAttacks = ["push"] }]).Reason);
    }

    [Fact]
    public void A_step_limit_gives_a_next_step_and_missing_cells_are_requested()
    {
        Axis[] axes = [Campaign.Sweep.Axes[0] with { MaxStep = 1.1 }, Campaign.Sweep.Axes[1]];
        var cells = CreateGrid((x, _) => 100 + 10 * x, (x, _) => x < 3 ? Failing : Passing);
        var current = cells[0] with { Index = 25, Settings = [0.1, 1.4], IsSwept = false };

        var advice = new DecisionRule([Loss], axes, current.Settings).Apply([.. cells, current]);

        Assert.Equal([3, 1], advice.Cell.Settings);
        Assert.Equal(3, advice.StepCount);
        Assert.Equal([[0.1, 1], [3, 1.4], [1.2, 1]], advice.MissingSettings);

        var reverted = cells[16] with { Index = 26, Settings = [3, 1.4], IsSwept = false };
        Assert.Equal(26, Decide(current.Settings, [.. cells, current, reverted]).Cell.Index);
    }

    [Fact]
    public void Without_objectives_the_smallest_passing_change_is_recommended()
    {
        var cells = CreateGrid((_, _) => 0, (x, y) => x + 2 * y < 4 ? Failing : Passing);

        var advice = new DecisionRule([], Campaign.Sweep.Axes, [0, 0]).Apply(cells);

        Assert.Equal([0, 2], advice.Cell.Settings);
        Assert.Null(advice.PrimaryObjective);
    }

    [Theory]
    [InlineData(0.1, RecommendedAction.Keep)]
    [InlineData(1.5, RecommendedAction.Change)]
    [InlineData(10, RecommendedAction.Change)]
    public void Without_limits_only_a_clearly_better_goal_justifies_a_change(double slope, RecommendedAction expected)
    {
        var cells = CreateGrid((x, _) => 100 + slope * x, (_, _) => 0).Select(cell => cell with { Limits = [] });

        Assert.Equal(expected, Decide([2, 2], [.. cells]).Action);
    }

    [Fact]
    public void Without_a_current_configuration_equal_goals_are_decided_by_passing_neighbours() => Assert.Equal(
        3, Decide(null, CreateGrid((x, _) => 100 + 0.1 * x, (x, _) => x < 2 ? Failing : Passing)).Cell.Settings[0]);

    [Fact]
    public void A_configuration_without_data_is_not_equal_to_one_with_data()
    {
        var cells = CreateGrid((_, _) => 100, (x, _) => x < 1 ? Failing : Passing);
        cells[5] = cells[5] with { Objectives = [Estimate.NoData] };

        Assert.Equal([2, 0], Decide([0, 0], cells).Cell.Settings);
    }

    [Fact]
    public void The_error_of_a_priced_gain_matches_that_of_the_per_path_differences()
    {
        var random = new Random(1);
        double[] common = [.. Enumerable.Range(0, BatchResiduals.BatchCount).Select(_ => random.NextDouble())];
        double[] Draw() => [.. common.Select(shared => shared + random.NextDouble())];
        double[][] paths = [Draw(), Draw(), Draw(), Draw()];
        static float[] GetResiduals(double[] values) => [.. values.Select(
            value => (float)((value - values.Average()) / Math.Sqrt(values.Length * (values.Length - 1))))];
        EvaluatedCell CreateCell(double[][] values) =>
            new(0, [], [.. values.Select(v => Estimate.Exact(v.Average(), v.Length))], [])
            {
                Residuals = [.. values.Select(GetResiduals)],
            };
        double[] gains = [.. common.Select((_, i) => paths[0][i] - 3 * paths[1][i] - paths[2][i] + 3 * paths[3][i])];

        var gain = new Goal([Loss, Yield with { Worth = 3 }]).GetGain(CreateCell(paths[2..]), CreateCell(paths[..2]));

        Assert.Equal(gains.Average(), gain.Value, 1e-12);
        Assert.Equal(Math.Sqrt(GetResiduals(gains).Sum(residual => residual * residual)), gain.StandardError, 1e-6);
    }

    [Fact]
    public void On_random_grids_every_change_is_needed_and_the_order_of_the_cells_does_not_matter()
    {
        double[] risks = [Passing, Passing, Undecided, Failing];
        for (var seed = 0; seed < 200; seed++)
        {
            var random = new Random(seed);
            double DrawRisk() => risks[random.Next(risks.Length)];
            EvaluatedCell[] cells = [.. CreateGrid((_, _) => 100 + random.Next(12), (_, _) => DrawRisk())
                .Select(cell => AddCase(cell, DrawRisk()))];
            var current = cells[random.Next(cells.Length)].Settings;

            var advice = Decide(current, cells);
            random.Shuffle(cells);

            Assert.Equal(advice.Cell.Index, Decide(current, cells).Cell.Index);
            Assert.True(advice.Action == RecommendedAction.None || advice.Cell.MeetsLimits, $"seed {seed}");
            Assert.All(advice.Changes.Select(change => change.Reverted!), reverted => Assert.True(
                !reverted.MeetsLimits || reverted.Objectives[0].Value > 1.02 * advice.Cell.Objectives[0].Value,
                $"seed {seed}"));
        }
    }

    private static Recommendation Decide(double[]? current, EvaluatedCell[] cells) =>
        new DecisionRule([Loss], Campaign.Sweep.Axes, current).Apply(cells);

    private static EvaluatedCell[] CreateGrid(Func<double, double, double> loss, Func<double, double, double> risk) =>
    [
        .. from x in Enumerable.Range(0, 5)
           from y in Enumerable.Range(0, 5)
           select new EvaluatedCell(5 * x + y, [x, y], [Estimate.Exact(loss(x, y), 8)], [Judge(risk(x, y))]),
    ];

    private static EvaluatedCell AddCase(EvaluatedCell cell, double risk)
    {
        var limit = Judge(risk);
        var result = new StressCaseResult("stress", cell.Objectives, [limit], limit.Verdict == Verdict.Pass);
        return cell with { StressCases = [result] };
    }

    private static LimitVerdict Judge(double risk) =>
        LimitVerdict.Evaluate("risk < 10", new Estimate(risk, risk - 1, risk + 1, 0.5, 8), Comparison.Less, 10);
}
