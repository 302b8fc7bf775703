using ScenarioGrid.Analysis;
using ScenarioGrid.Bench;
using ScenarioGrid.Engine.Cases;
using ScenarioGrid.Engine.Sharing;
using ScenarioGrid.Engine.Simulation;
using ScenarioGrid.Engine.Statistics;

namespace ScenarioGrid.Grains.Tests.Splitting;

/// <summary>Tests of split cells in one process. Most step the owner and the spare workers on one thread.</summary>
public sealed class CellSplitterTests
{
    private const int Ticks = 130;
    private const string StressCases = "uncertainties: {walk.scale: [2, 3]}\nlimits: [walk.value.mean < 50]";
    private const string Sweep = "sweep: {walk.failingScale: [0, 1]}";

    private static readonly Dictionary<string, string> Campaigns = new()
    {
        ["base case"] = RandomWalk.CreateCampaign(1100, Ticks),
        ["stress cases"] = RandomWalk.CreateCampaign(1100, Ticks, lines: StressCases),
        ["racing"] = RandomWalk.CreateCampaign(1500, Ticks, lines: $"{StressCases}\n{Sweep}"),
        ["fault"] = RandomWalk.CreateCampaign(1100, Ticks, ", failsFrom: 700"),
        ["fault in a stress case"] =
            RandomWalk.CreateCampaign(1100, Ticks, ", failsFrom: 700, failingScale: 3", StressCases),
    };

    [Theory]
    [Trait("Length", "Long")]
    [InlineData("base case", 8), InlineData("base case", 64), InlineData("base case", 256)]
    [InlineData("stress cases", 8), InlineData("stress cases", 64)]
    [InlineData("racing", 8), InlineData("racing", 64)]
    [InlineData("fault", 8), InlineData("fault", 64), InlineData("fault in a stress case", 64)]
    public void A_split_cell_has_the_same_bytes_and_the_same_error_as_an_unsplit_one(string campaign, int blockPaths)
    {
        var plan = CreatePlan(campaign, blockPaths);
        var expected = CellRunner.Run(plan)[0];
        var run = new SteppedRun(plan, verifiedShare: 0.1) { Speed = 0.4 };

        var result = run.Finish(() => Array.ForEach(["", "a", "b"], source => run.SimulateRange(source)));

        Assert.Equal(campaign.StartsWith("fault", StringComparison.Ordinal), expected.Error is not null);
        Assert.Equal(expected.ToBytes(), result.ToBytes());
        Assert.Null(run.Splitter.Dispute);
        Assert.True(run.RangeBlocks > 2, $"{run.RangeBlocks} blocks in ranges");
    }

    [Fact]
    public void The_error_is_that_of_the_lowest_failing_block_although_higher_blocks_fail_earlier()
    {
        var run = new SteppedRun(CreatePlan("fault", 8));

        var result = run.Finish(() => run.SimulateRange());

        Assert.Contains("at path 700,", result.Error, StringComparison.Ordinal);
    }

    [Fact]
    [Trait("Length", "Long")]
    public void Lost_released_late_and_repeated_ranges_change_neither_the_result_nor_the_count_of_work()
    {
        var plan = CreatePlan("racing", 8);
        Assert.True(Racing.AppliesTo(plan, cell: 0));
        var unsplit = new SteppedRun(plan);
        var expected = unsplit.Finish(() => { }).ToBytes();
        Gen.Int[0, 5].Array[50].Sample(actions =>
        {
            var run = new SteppedRun(plan, verifiedShare: 0.2) { Speed = 0.3 };
            var held = new Queue<RangeLease>();
            var step = 0;
            var result = run.Finish(() => Disturb(run, held, actions[step++ % actions.Length], $"silo {step % 3}"));
            Assert.Equal(expected, result.ToBytes());
            Assert.Equal(unsplit.Runner.PathTicks, run.Runner.PathTicks);
            Assert.Null(run.Splitter.Dispute);
        }, iter: 8, threads: 1);
    }

    [Theory]
    [InlineData(1), InlineData(3), InlineData(7)]
    public void Workers_of_equal_speed_simulate_equal_numbers_of_blocks(int spareWorkers)
    {
        var plan = new ScenarioPlan(ReferenceCampaign.Read(RandomWalk.CreateCampaign(2048, Ticks)), blockPaths: 8);
        var run = new SteppedRun(plan);
        var leases = new RangeLease?[spareWorkers];
        var remaining = new int[spareWorkers];
        var rounds = 0;

        run.Finish(() =>
        {
            rounds++;
            for (var worker = 0; worker < spareWorkers; worker++)
            {
                if (remaining[worker] == 0 && (leases[worker] = run.Splitter.TryTake()) is { Range: var range })
                {
                    remaining[worker] = range.End - range.First;
                }

                if (remaining[worker] > 0 && --remaining[worker] == 0)
                {
                    leases[worker]!.Complete(run.Simulate(leases[worker]!));
                }
            }
        });

        var fairShare = plan.Blocks / (spareWorkers + 1);
        Assert.InRange(rounds, fairShare - 1, fairShare + 1);
    }

    [Theory]
    [InlineData("b"), InlineData(null)]
    public void The_first_block_of_a_faulty_machine_is_disputed_by_another_machine_or_by_the_owner(string? checker)
    {
        var run = new SteppedRun(CreatePlan("base case", 64), verifiedShare: 0.02);
        run.Runner.Advance(1);
        var lease = run.Splitter.TryTake("a")!;
        var values = run.Simulate(lease)!;
        values[0][0] = Math.BitIncrement(values[0][0]);
        lease.Complete(values);

        run.Finish(() => Array.ForEach(checker is null ? ["a"] : new[] { "a", checker }, run.SimulateRange));

        var dispute = run.Splitter.Dispute!;
        Assert.Equal(lease.Range.First, dispute.Block.First);
        Assert.Equal(("a", checker ?? CellSplitter.LocalSource), (dispute.First.Source, dispute.Second.Source));
    }

    [Fact]
    public void The_values_of_a_range_are_limited_in_size()
    {
        var plan = new ScenarioPlan(ReferenceCampaign.Read(RandomWalk.CreateCampaign(1000000, ticks: 2)));
        var run = new SteppedRun(plan);
        run.Runner.Advance(pathTicks: 400_000);

        var values = run.Splitter.TryTake()!.Range.CreateValues(plan);

        Assert.Equal(CellSplitter.MaxRangeBytes, values.Sum(column => column.Length) * sizeof(double));
    }

    [Fact]
    [Trait("Length", "Long")]
    public async Task The_library_and_its_cases_give_the_same_results_with_more_workers_than_cells()
    {
        var campaign = ReferenceCampaign.Read(RandomWalk.CreateCampaign(4100, ticks: 1000, lines: StressCases));
        var request = new CaseRequest([2], Paths: 8000);

        var result = await CampaignRunner.RunAsync(campaign, new CampaignRunOptions { Workers = 3 });
        var cases = new LocalCaseRunner(campaign, new ParallelOptions { MaxDegreeOfParallelism = 3 }).Run([request]);

        Assert.Equal(CellResult.Hash(CellRunner.Run(new ScenarioPlan(campaign))), result.ResultHash);
        Assert.Equal(CaseSimulator.Run(campaign, request).ToBytes(), cases[0].ToBytes());
    }

    [Fact]
    public void An_exception_for_one_cell_does_not_leave_spare_workers_waiting()
    {
        var options = new ParallelOptions { MaxDegreeOfParallelism = 3 };
        var plan = CreatePlan("base case", 64);

        var error = Assert.Throws<AggregateException>(
            () => LocalWorkers.Run(2, index => index == 0 ? plan : throw new FormatException(), null, options));

        Assert.IsType<FormatException>(error.InnerException);
    }

    private static ScenarioPlan CreatePlan(string campaign, int blockPaths) =>
        new(ReferenceCampaign.Read(Campaigns[campaign]), blockPaths);

    private static void Disturb(SteppedRun run, Queue<RangeLease> held, int action, string source)
    {
        if (action < 2 || !held.TryDequeue(out var lease))
        {
            if (run.Splitter.TryTake(source) is { } taken)
            {
                held.Enqueue(taken);
            }
        }
        else if (action == 2)
        {
            lease.Release();
        }
        else
        {
            var values = action == 3 ? null : run.Simulate(lease);
            lease.Complete(values);
            lease.Complete(values);
        }
    }

    /// <summary>A run of cell 0 in which the owner and the spare workers take turns.</summary>
    private sealed class SteppedRun
    {
        private readonly ScenarioPlan _plan;

        public SteppedRun(ScenarioPlan plan, double verifiedShare = 0)
        {
            _plan = plan;
            Splitter = new CellSplitter(plan, verifiedShare);
            Runner = new CellRunner(plan, ScenarioFactory.CreateInstances(plan), [0])
            {
                Recordings = new RecordingStore(capacity: 1 << 24) { RecordsEverything = true },
                Splitter = Splitter,
            };
        }

        public CellSplitter Splitter { get; }

        public CellRunner Runner { get; }

        /// <summary>The share of a block that the owner simulates in one round.</summary>
        public double Speed { get; init; } = 1;

        public int RangeBlocks { get; private set; }

        /// <summary>Runs the cell, and calls the action after each of the owner's rounds.</summary>
        public CellResult Finish(Action afterRound)
        {
            while (!Runner.IsDone)
            {
                Runner.Advance((long)(Speed * _plan.BlockPaths * _plan.Campaign.Ticks));
                afterRound();
            }

            return Assert.Single(Runner.TakeResults());
        }

        public void SimulateRange(string source = CellSplitter.LocalSource)
        {
            if (Splitter.TryTake(source) is { } lease)
            {
                lease.Complete(Simulate(lease));
            }
        }

        public double[][]? Simulate(RangeLease lease)
        {
            RangeBlocks += lease.Range.End - lease.Range.First;
            var runner = lease.CreateRunner();
            while (!runner.IsDone)
            {
                runner.RunTimeSlice(TimeProvider.System);
            }

            return runner.Values;
        }
    }
}
