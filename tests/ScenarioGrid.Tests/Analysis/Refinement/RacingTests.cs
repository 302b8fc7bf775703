using ScenarioGrid.Analysis.Assessment;
using ScenarioGrid.Analysis.Evidence;
using ScenarioGrid.Analysis.Pareto;
using ScenarioGrid.Analysis.Records;
using ScenarioGrid.Analysis.Refinement;
using ScenarioGrid.Analysis.Selection;
using ScenarioGrid.Engine.Campaigns;
using ScenarioGrid.Engine.Diagnostics;
using ScenarioGrid.Engine.Simulation;
using ScenarioGrid.Engine.Statistics;
using ScenarioGrid.Kernel.Components;
using ScenarioGrid.Kernel.Units;

namespace ScenarioGrid.Tests.Analysis.Refinement;

/// <summary>Tests on a loss that is proportional to a decision and to an uncertainty.</summary>
public sealed class RacingTests
{
    internal const string Uncertain = "uncertainties: {book.multiple: [0.5, 4, 1.2]}";

    private static readonly ComponentCatalog Catalog = new(typeof(UniformLoss).Assembly);

    [Theory]
    [InlineData("uncertainties: {}", "512")]
    [InlineData("", "512")]
    [InlineData(Uncertain, "512")]
    [InlineData(Uncertain, "100")]
    [InlineData(Uncertain, "32")]
    [InlineData("uncertainties: {book.multiple: [3, 4, 1.2]}", "256")]
    public void A_cell_is_either_stopped_with_a_failure_or_has_its_exhaustive_result(string rest, string paths)
    {
        var campaign = Create(rest, paths);

        var raced = Sweep(campaign);
        var exhaustive = Sweep(campaign with { IsExhaustive = true });

        Assert.Contains(raced.Results, result => result.IsStopped);
        Assert.DoesNotContain(exhaustive.Results, result => result.IsStopped);
        foreach (var (cell, result) in raced.Results.Index())
        {
            Assert.Equal(exhaustive.Frontier.Cells[cell].Verdict, raced.Frontier.Cells[cell].Verdict);
            Assert.True(result.IsStopped
                ? raced.Frontier.Cells[cell].Verdict == Verdict.Fail
                : result.ToBytes().SequenceEqual(exhaustive.Results[cell].ToBytes()));
        }
    }

    [Fact]
    public void A_clear_failure_in_a_stress_case_stops_a_cell_before_its_base_case_is_complete()
    {
        var state = Sweep(Create(Uncertain));

        var stopped = state.Results.Where(result => result.IsStopped && result.StressCases.Count > 0).ToList();

        Assert.Contains(stopped, result => result.Paths == Racing.FirstPaths);
        Assert.All(stopped, result => Assert.True(CellResult.Read(result.ToBytes()).IsStopped));
    }

    [Theory]
    [InlineData(8)]
    [InlineData(24)]
    [InlineData(256)]
    public void Racing_does_not_depend_on_the_block_size(int blockPaths)
    {
        var campaign = Create(Uncertain);

        var results = CellRunner.Run(new ScenarioPlan(campaign, blockPaths));

        Assert.Equal(CellResult.Hash(Sweep(campaign).Results), CellResult.Hash(results));
    }

    [Fact]
    public void A_large_block_simulates_only_the_paths_that_a_test_needs()
    {
        var plan = new ScenarioPlan(Create("uncertainties: {}", "4096"), blockPaths: 4096);
        var runner = new CellRunner(plan, ScenarioFactory.CreateInstances(plan), [plan.Cells.Count - 1]);

        Assert.True(runner.RunToEnd()[0].IsStopped);
        Assert.Equal(Racing.FirstPaths * plan.Campaign.Ticks, runner.PathTicks);
    }

    [Theory]
    [InlineData("max", Comparison.Greater, 0.9999)]
    [InlineData("min", Comparison.Less, 0.0001)]
    public void An_extreme_that_further_paths_can_reach_stops_no_cell(string statistic, Comparison sign, double limit)
    {
        var campaign = Create("uncertainties: {}", "64k", statistic: statistic, levels: "1 USD, 1.00001 USD");
        campaign = campaign with { Limits = [campaign.Limits[0] with { Comparison = sign, Limit = limit }] };

        Assert.All(Sweep(campaign).Frontier.Cells, cell => Assert.True(cell.MeetsLimits));
    }

    [Theory]
    [InlineData("multiple", true)]
    [InlineData("scale", false)]
    public void The_pilot_run_combines_only_levels_that_are_known_to_be_adverse(string uncertainty, bool isCombined)
    {
        // The mean loss of the last cell is 2 USD. Either uncertainty doubles it, so only their combination fails.
        var campaign = Create(
            $"uncertainties: {{book.weakness: [2], book.{uncertainty}: [2]}}", limit: "5 USD", levels: "1 USD, 4 USD");

        var state = Sweep(campaign);

        Assert.Equal(Verdict.Fail, state.Frontier.Cells[1].Verdict);
        Assert.Equal(isCombined ? Racing.FirstPaths : campaign.Paths, state.Results[1].Paths);
    }

    [Fact]
    public void A_comparison_with_a_stopped_cell_is_undecided()
    {
        var state = Sweep(Create(Uncertain));
        var columns = RunColumns.From(state.Campaign);
        var limit = ChangeLimit.Parse("book.loss.mean > +100 USD", columns, new DiagnosticBag())!;
        ComparedCell GetCell(int cell) => new(columns, state.Results[cell]);
        Verdict Compare(int from, int to) =>
            ChangeAssessment.Compute(GetCell(from), GetCell(to), [limit], haveSameSettings: false).Verdict;

        Assert.Equal(Verdict.Pass, Compare(0, 1));
        Assert.Equal(Verdict.Undecided, Compare(0, 4));
        Assert.Equal(Verdict.Undecided, Compare(4, 0));
    }

    [Theory]
    [InlineData("current: {book.size: 20 USD}")]
    [InlineData("presets: {wide: {book.size: 20 USD}}")]
    [InlineData("exhaustive: true")]
    public void Named_cells_and_exhaustive_campaigns_are_not_stopped(string rest)
    {
        var last = Sweep(Create($"{Uncertain}\n{rest}")).Results[^1];

        Assert.Equal((false, 512), (last.IsStopped, last.Paths));
    }

    [Fact]
    public void A_sweep_of_circumstances_is_not_raced()
    {
        var campaign = TestCampaigns.Parse("""
            version: 1
            campaign: circumstances
            paths: 128
            scenario: {horizon: 1h, instances: {eth: {kind: gbm-market}}}
            sweep: {eth.spot: [1 USD, 2 USD]}
            limits: [eth.price.mean < 1 USD]
            """);

        Assert.False(Racing.AppliesTo(campaign));
    }

    [Fact]
    public void Stopped_cells_are_not_on_the_frontier()
    {
        var state = Sweep(Create(Uncertain));

        var frontier = Frontier.Compute(state.Campaign, state.Grid, state.Results);

        var members = frontier.Cells.Where((_, row) => frontier.IsOnFrontier[row]).ToList();
        Assert.NotEmpty(members);
        Assert.DoesNotContain(members, cell => cell.IsStopped);
    }

    [Fact]
    public void The_budgets_after_the_sweep_are_those_of_an_exhaustive_run()
    {
        var campaign = Create(Uncertain);

        var exhaustive = Sweep(campaign with { IsExhaustive = true }).Results;

        Assert.Equal(
            Racing.CountExhaustivePaths(campaign, exhaustive),
            Racing.CountExhaustivePaths(campaign, Sweep(campaign).Results));
    }

    [Theory]
    [InlineData("0.1 USD")]
    [InlineData("3 USD")]
    public void If_no_cell_passes_the_closest_one_has_its_exhaustive_result(string limit)
    {
        var campaign = Create(Uncertain, limit: limit, levels: "3 USD, 4 USD, 5 USD, 10 USD, 20 USD");
        var exhaustive = Sweep(campaign with { IsExhaustive = true });

        var state = new StepRig(campaign).Apply(new StoppedCellsStep());

        var closest = exhaustive.Frontier.Recommendation!;
        Assert.Equal(DecisionReason.NonePasses, closest.Reason);
        Assert.Equal(closest.Cell.Index, state.Frontier.Recommendation!.Cell.Index);
        Assert.Equal(
            exhaustive.Results[(int)closest.Cell.Index].ToBytes(), state.Results[(int)closest.Cell.Index].ToBytes());
    }

    [Fact]
    public void The_neighbours_of_the_recommendation_get_all_paths_of_the_base_case()
    {
        var campaign = Create(Uncertain);
        var rig = new StepRig(campaign);

        var state = rig.Apply(new NeighbourPathsStep());

        var neighbour = (int)state.Frontier.Recommendation!.Cell.Index + 1;
        Assert.Equal(Racing.FirstPaths, rig.Swept.Results[neighbour].Paths);
        Assert.Equal(
            Sweep(campaign with { IsExhaustive = true }).Results[neighbour].Estimates,
            state.Results[neighbour].Estimates);
    }

    /// <summary>The limit lies on the true value of the first cell, where a wrong stop is most likely.</summary>
    [Theory]
    [Trait("Length", "Long")]
    [InlineData("mean")]
    [InlineData("p90")]
    public void Racing_changes_the_status_less_often_than_the_confidence_level_allows(string statistic)
    {
        const int Seeds = 300;
        var campaign = Create("uncertainties: {}", statistic: statistic, levels: "3 USD, 20 USD");
        var precise = campaign with { Paths = 100_000, Seed = 0, IsExhaustive = true };
        var truth = CellRunner.Run(new ScenarioPlan(precise), [0])[0].GetBaseCriteria(campaign)[^1].Value;
        campaign = campaign with { Limits = [campaign.Limits[0] with { Limit = truth }] };
        var changed = 0;
        for (var seed = 1UL; seed <= Seeds; seed++)
        {
            var raced = Sweep(campaign with { Seed = seed });
            var exhaustive = Sweep(campaign with { Seed = seed, IsExhaustive = true });
            Assert.True(raced.Results[1].IsStopped);
            Assert.True(exhaustive.Frontier.Cells[0].MeetsLimits || !raced.Frontier.Cells[0].MeetsLimits);
            changed += raced.Frontier.Cells[0].Verdict == exhaustive.Frontier.Cells[0].Verdict ? 0 : 1;
        }

        // One side of a 95 % interval allows 2.5 %. Three early tests at three standard errors add about 0.4 %.
        Assert.InRange(changed, 0, 0.025 * Seeds);
    }

    private static DecisionState Sweep(Campaign campaign) => new StepRig(campaign).Swept;

    internal static Campaign Create(
        string rest, string paths = "512", string limit = "5 USD", string statistic = "mean",
        string levels = "1 USD, 1.5 USD, 2 USD, 6 USD, 20 USD") => TestCampaigns.Parse($$"""
        version: 1
        campaign: racing
        paths: {{paths}}
        scenario:
          horizon: 1h
          tick: 1h
          instances:
            book: {kind: uniform-loss}
        sweep:
          book.size: [{{levels}}]
        objectives: {income: maximise book.loss.mean}
        limits: [book.loss.{{statistic}} < {{limit}}]
        {{rest}}
        """, Catalog);
}

/// <summary>A loss that is uniformly distributed between 0 and the product of its parameters.</summary>
[Component("uniform-loss", Family.Lending)]
public sealed class UniformLoss(UniformLoss.Parameters p) : Component
{
    public sealed record Parameters
    {
        [Bounds(0, 100)] public Quantity<Usd> Size { get; init; } = new(1);

        [Bounds(0, 100), Uncertain("larger losses", AdverseDirection.Higher)]
        public Quantity<Number> Multiple { get; init; } = new(1);

        [Bounds(0, 100), Uncertain("a weaker market", AdverseDirection.Higher)]
        public Quantity<Number> Weakness { get; init; } = new(1);

        /// <summary>A factor whose adverse direction is not declared.</summary>
        [Bounds(0, 100)] public Quantity<Number> Scale { get; init; } = new(1);
    }

    public Lane<Usd> Loss { get; } = Lane.Output<Usd>(0, Aggregation.Final);

    public override void Step(in Tick tick)
    {
        for (var i = 0; i < tick.Vectors; i++)
        {
            Loss[i] = tick.Uniform(0, i) * (p.Size * p.Multiple * p.Weakness * p.Scale);
        }
    }
}
