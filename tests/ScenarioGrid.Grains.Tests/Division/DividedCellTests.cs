using ScenarioGrid.Bench;
using ScenarioGrid.Engine.Cases;
using ScenarioGrid.Engine.Simulation;
using ScenarioGrid.Engine.Statistics;

namespace ScenarioGrid.Grains.Tests.Division;

/// <summary>Tests of divided cells in one process.</summary>
public sealed class DividedCellTests
{
    private const int Ticks = 130;
    private const string StressCases = "uncertainties: {walk.scale: [2, 3]}\nlimits: [walk.value.mean < 50]";
    private const string Sweep = "sweep: {walk.failingScale: [0, 3]}";

    private static readonly Dictionary<string, string> Campaigns = new()
    {
        ["base case"] = RandomWalk.CreateCampaign(1100, Ticks),
        ["stress cases"] = RandomWalk.CreateCampaign(1100, Ticks, lines: StressCases),
        ["racing"] = RandomWalk.CreateCampaign(1500, Ticks, lines: $"{StressCases}\n{Sweep}"),
        ["fault"] = RandomWalk.CreateCampaign(1100, Ticks, ", failsFrom: 700"),
        ["fault in a stress case"] =
            RandomWalk.CreateCampaign(1100, Ticks, ", failsFrom: 700, failingScale: 3", StressCases),
        ["fault in the pilot run"] =
            RandomWalk.CreateCampaign(300, Ticks, ", failsFrom: 20", $"{StressCases}\n{Sweep}"),
    };

    [Theory]
    [InlineData("base case", 8, 64), InlineData("base case", 64, 2), InlineData("base case", 256, 200)]
    [InlineData("stress cases", 24, 200), InlineData("racing", 64, 64)]
    [InlineData("fault", 64, 200), InlineData("fault in a stress case", 64, 7)]
    [InlineData("fault in the pilot run", 64, 64)]
    public void A_divided_cell_has_the_same_bytes_and_the_same_error_as_a_whole_one(
        string campaign, int blockPaths, int workers)
    {
        var plan = new ScenarioPlan(ReferenceCampaign.Read(Campaigns[campaign]), blockPaths);
        var expected = CellRunner.Run(plan)[^1];
        var runner = new CountingRunner(plan, workers);

        var result = DividedCell.Run(plan, expected.Cell, runner);

        Assert.Equal(campaign.StartsWith("fault", StringComparison.Ordinal), expected.Error is not null);
        Assert.Equal(expected.Error, result.Error);
        Assert.Equal(expected.ToBytes(), result.ToBytes());
        Assert.True(runner.Batches.Max(batch => batch.Count) > 1);
    }

    [Fact]
    public void The_stated_stress_cases_share_a_batch_and_no_path_is_simulated_twice()
    {
        var plan = new ScenarioPlan(ReferenceCampaign.Read(Campaigns["stress cases"]));
        var runner = new CountingRunner(plan, workers: 8);

        DividedCell.Run(plan, cell: 0, runner);

        var scales = runner.Batches.Select(batch => batch.SelectMany(request => request.Settings).Distinct());
        Assert.Equal([[], [2.0, 3.0]], scales);
        Assert.Equal(3 * 1100, runner.Batches.SelectMany(batch => batch).Sum(range => range.Paths - range.ValuesFrom));
    }

    [Fact]
    [Trait("Length", "Long")]
    public void The_values_of_a_large_cell_arrive_in_bounded_batches_and_results()
    {
        const int Paths = 1_000_000;
        var sums = Enumerable.Range(2, 5)
            .Select(n => $"m{n}: {string.Join(" + ", Enumerable.Repeat("walk.value", n))}");
        var text = RandomWalk.CreateCampaign(Paths, ticks: 2, lines: $"measures: {{{string.Join(", ", sums)}}}");
        var plan = new ScenarioPlan(ReferenceCampaign.Read(text));
        var runner = new CountingRunner(plan, workers: 2);
        long GetBytes(CaseRequest range) => 8L * plan.Campaign.Measures.Count * (range.Paths - range.ValuesFrom!.Value);

        Assert.Equal(CellRunner.Run(plan)[0].ToBytes(), DividedCell.Run(plan, cell: 0, runner).ToBytes());
        Assert.True(runner.Batches.Count > 1);
        Assert.All(runner.Batches, batch => Assert.InRange(batch.Sum(GetBytes), 1, 32 << 20));
        Assert.All(runner.Batches.SelectMany(batch => batch), range => Assert.InRange(GetBytes(range), 1, 2 << 20));
    }

    [Fact]
    [Trait("Length", "Long")]
    public async Task The_library_divides_a_cell_and_counts_each_path_once()
    {
        var plan = new ScenarioPlan(ReferenceCampaign.Read(RandomWalk.CreateCampaign(8192, 1000, lines: StressCases)));
        var pathTicks = 0L;
        var workers = new LocalWorkers(plan, workers: 3, (_, added) => Interlocked.Add(ref pathTicks, added))
        {
            Policy = new DivisionPolicy(MinSeconds: 0),
        };

        var results = await workers.RunAsync(CancellationToken.None);

        Assert.Equal(CellResult.Hash(CellRunner.Run(plan)), CellResult.Hash(results));
        Assert.Equal(3 * 8192 * 1000, pathTicks);
    }

    private sealed class CountingRunner : DividingRunner
    {
        private readonly int _blockPaths;

        public CountingRunner(ScenarioPlan plan, int workers)
            : base(plan.Campaign)
        {
            _blockPaths = plan.BlockPaths;
            Workers = workers;
            Rate.Add(seconds: 1, pathTicks: 1);
        }

        public override int Workers { get; }

        public List<IReadOnlyList<CaseRequest>> Batches { get; } = [];

        protected override void Simulate(IReadOnlyList<CaseRequest> tasks, Action<int, CellResult> report)
        {
            Batches.AddRange(tasks.Count > 0 ? [tasks] : []);
            foreach (var (index, task) in tasks.Index().Reverse())
            {
                report(index, CellRunner.Run(CaseSimulator.CreatePlan(Campaign, task, _blockPaths))[0]);
            }
        }
    }
}
