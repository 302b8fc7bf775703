using ScenarioGrid.Engine.Campaigns;
using ScenarioGrid.Engine.Cases;
using ScenarioGrid.Engine.Loading;
using ScenarioGrid.Engine.Sharing;
using ScenarioGrid.Engine.Simulation;
using ScenarioGrid.Engine.Statistics;
using ScenarioGrid.Kernel.Components;
using ScenarioGrid.Kernel.Units;
using ScenarioGrid.Models;

namespace ScenarioGrid.Tests.Engine.Sharing;

/// <summary>Tests that replaying recorded instances gives the same bits as stepping them.</summary>
[Trait("Run", "Nightly")]
public sealed class SharingTests
{
    private const long AmpleCapacity = 1 << 28;
    private const int BlockPaths = 8;

    /// <summary>A scenario in which the swept settings reach the market, the chain and the feed in mid-block.</summary>
    private const string Scenario = """
        version: 1
        campaign: sharing
        paths: 20
        scenario:
          horizon: 4h
          tick: 5m
          stressTick: 5m
          instances:
            btc: {kind: gbm-market}
            eth: {kind: merton-jump-market, spot: 3000 USD}
            other: {kind: gbm-market, spot: 3000 USD}
            chain: {kind: proof-of-stake-chain, market: eth}
            pool: {kind: constant-product-venue, chain: chain, market: eth, liquidity: 60M USD}
            feed: {kind: push-feed, chain: chain, market: eth}
            twap: {kind: twap-oracle, chain: chain, venue: pool, window: 30m}
            vaults: {kind: cdp-lending, chain: chain, oracle: feed, router: pool, debt: 60M USD, cohorts: 4,
              policy: top-up}
            pulse: {kind: test-pulse, market: eth, from: 30}
          correlations:
            - {between: [btc, eth], correlation: 0.5}
          stress:
            - {name: crash, at: 1h, shock: price-jump, market: eth, size: -30 %, fall: 30m, jitter: 20m, recovery: 24h}
        measures:
          loss: vaults.badDebt + pool.fees
        objectives:
          cost: minimise loss.mean

        """;

    private const string Sweep = """
        sweep:
          vaults.liquidationThreshold: [70 %, 85 %]
          vaults.oracle: [feed, twap]
          pulse.size: [0, 0.01, 0.02]
        uncertainties:
          crash.size: [-40 %]
          eth: [other]
        """;

    private static readonly ComponentCatalog Catalog = new(BuiltInComponents.Assembly, typeof(TestPulse).Assembly);
    private static readonly ScenarioPlan Plan = new(TestCampaigns.Parse(Scenario + Sweep, Catalog), BlockPaths);
    private static readonly Lazy<string> ExpectedHash = new(() => CellResult.Hash(CellRunner.Run(Plan)));

    private static long[] AllCells => [.. Enumerable.Range(0, (int)Plan.Cells.Count).Select(cell => (long)cell)];

    [Theory]
    [Trait("Length", "Long")]
    [InlineData(1, true)]
    [InlineData(2, true)]
    [InlineData(3, false)]
    public void The_order_of_the_cells_does_not_change_the_results(int seed, bool recordsEverything)
    {
        var store = new RecordingStore(AmpleCapacity) { RecordsEverything = recordsEverything };
        Assert.Equal(ExpectedHash.Value, Hash(Run(Plan, Shuffle(AllCells, seed), store)));
        Assert.True(store.Counts is { Replayed: > 100, Forked: > 10 }, store.Counts.ToString());
    }

    [Fact]
    [Trait("Length", "Long")]
    public void A_repeated_case_steps_only_the_plug_in()
    {
        var store = CreateStore();
        Run(Plan, AllCells, store);
        var before = store.Counts;
        Assert.Equal(ExpectedHash.Value, Hash(Run(Plan, AllCells, store)));
        var blocks = (before.Stepped + before.Replayed) / Plan.Campaign.Instances.Count;
        Assert.Equal(blocks, store.Counts.Stepped - before.Stepped);
    }

    [Theory]
    [Trait("Length", "Long")]
    [InlineData(2_000)]
    [InlineData(300_000)]
    [InlineData(900_000)]
    public void A_small_store_stays_within_its_capacity_and_does_not_change_the_results(long capacity)
    {
        var store = CreateStore(capacity);
        var runner = new CellRunner(Plan, ScenarioFactory.CreateInstances(Plan), AllCells) { Recordings = store };
        while (!runner.IsDone)
        {
            runner.Advance(pathTicks: 100);
            Assert.InRange(store.Bytes, 0, capacity);
        }

        Assert.Equal(ExpectedHash.Value, Hash(runner.TakeResults()));
    }

    [Fact]
    [Trait("Length", "Long")]
    public async Task Two_threads_can_use_one_store()
    {
        var store = CreateStore();
        var runs = Enumerable.Range(0, 2).Select(seed => Task.Run(() => Run(Plan, Shuffle(AllCells, seed), store)));
        Assert.All(await Task.WhenAll(runs), results => Assert.Equal(ExpectedHash.Value, Hash(results)));
    }

    [Fact]
    public void A_fault_after_a_replayed_start_is_reported_as_without_sharing()
    {
        // A shift of 1,000 gives the market an input that is not a number.
        var text = Scenario + "sweep:\n  vaults.liquidationThreshold: [70 %, 85 %]\n  pulse.size: [0, 1000, 0.01]\n";
        var campaign = TestCampaigns.Parse(text, Catalog) with { StressCases = StressCaseSet.None };
        var plan = new ScenarioPlan(campaign, BlockPaths);
        var expected = CellRunner.Run(plan);
        Assert.Equal(2, expected.Count(result => result.Error is not null));
        Assert.Equal(Hash(expected), Hash(Run(plan, expected.Select(result => result.Cell), CreateStore())));
    }

    [Fact]
    [Trait("Length", "Long")]
    public void Cases_with_their_own_plans_share_only_what_is_equal()
    {
        var first = new CaseRequest(Plan.Cells.Settings(0), Paths: 8);
        InputOverride[] inputs =
        [
            new("eth", "volatility", 0.9), new("crash", "size", -0.1), new("crash", "at", 1800),
            new("crash", "severity", 0.5), new("crash", "jitter", 600), new("vaults", "cohorts", 6),
        ];
        CaseRequest[] requests =
        [
            first, first with { SeedOffset = 1 }, first with { Paths = 5 }, first with { Paths = 16 },
            .. inputs.Select(input => first with { Overrides = [input] }),
        ];
        Campaign[] campaigns =
        [
            Plan.Campaign,
            Plan.Campaign with { Correlations = [new CorrelationSpec("btc", "eth", -0.5)] },
            Plan.Campaign with { Grid = TimeGrid.Uniform(600, Plan.Campaign.Ticks) },
        ];
        var store = CreateStore();
        var options = new ParallelOptions { MaxDegreeOfParallelism = 1 };
        foreach (var campaign in campaigns)
        {
            var expected = new LocalCaseRunner(campaign, options) { Recordings = null }.Run(requests);
            var actual = new LocalCaseRunner(campaign, options) { Recordings = store }.Run(requests);
            Assert.Equal(expected.Select(r => r.ToCanonicalBytes()), actual.Select(r => r.ToCanonicalBytes()));
        }

        Assert.True(store.Counts.Replayed >= 2 * inputs.Length, store.Counts.ToString());
    }

    [Fact]
    public void Nothing_is_recorded_if_no_computation_is_repeated()
    {
        var store = new RecordingStore(AmpleCapacity);
        var runner = new LocalCaseRunner(Plan.Campaign, new ParallelOptions()) { Recordings = store };
        var request = new CaseRequest(Plan.Cells.Settings(0), Paths: 8);
        runner.Run([.. Enumerable.Range(0, 10).Select(seed => request with { SeedOffset = (uint)seed })]);
        Assert.Equal(new SharingCounts { Stepped = 10 * Plan.Campaign.Instances.Count }, store.Counts);
        Assert.Equal(0, store.Bytes);
    }

    [Fact]
    public void Recording_stops_when_computations_are_no_longer_repeated()
    {
        var store = new RecordingStore(AmpleCapacity);
        var request = new CaseRequest(Plan.Cells.Settings(0), Paths: 8);
        long CountRecordings(IEnumerable<int> seeds)
        {
            var before = store.Counts.Recorded;
            foreach (var seed in seeds)
            {
                RunCase(request with { SeedOffset = (uint)seed }, store);
            }

            return store.Counts.Recorded - before;
        }

        Assert.Equal(Plan.Campaign.Instances.Count - 1, CountRecordings(Enumerable.Repeat(0, 8)));
        Assert.NotEqual(0, CountRecordings(Enumerable.Range(1, 15)));
        Assert.Equal(0, CountRecordings(Enumerable.Range(16, 3)));
    }

    [Fact]
    public void A_case_that_measures_only_the_criteria_gives_them_the_same_bits()
    {
        var campaign = Plan.Campaign;
        var request = new CaseRequest(Plan.Cells.Settings(0), Paths: 8);
        var full = CaseSimulator.Run(campaign, request);
        var store = CreateStore();
        var lean = RunCase(request with { MeasuresOnlyCriteria = true }, store);
        Estimate GetMean(CellResult result, string measure) => result.At(
            campaign.IndexOfMeasure(measure), campaign.Statistics.ToList().IndexOf("mean"), campaign.Statistics.Count);
        Assert.Equal(GetMean(full, "loss"), GetMean(lean, "loss"));
        Assert.False(GetMean(lean, "eth.volatility").HasData);

        // The recordings of that case still serve one that needs every measure.
        Assert.Equal(Hash([full]), Hash([RunCase(request, store)]));
        Assert.Equal(campaign.Instances.Count - 1, store.Counts.Replayed);
    }

    [Fact]
    [Trait("Length", "Long")]
    public void Sharing_does_not_change_the_results_of_any_example()
    {
        const int Ticks = 32;
        var store = CreateStore();
        foreach (var file in ExampleFiles.Paths.Values)
        {
            var read = CampaignLoader.Load(file, BuiltInComponents.Catalog);
            var campaign = read with
            {
                Paths = BlockPaths,
                Grid = TimeGrid.Uniform(read.Grid.Horizon / Ticks, Ticks),
                StressCases = read.StressCases with { All = [.. read.StressCases.All.Take(1)] },
            };
            var plan = new ScenarioPlan(campaign);
            long[] cells = [.. new[] { 0, 1 % plan.Cells.Count, plan.Cells.Count - 1 }.Distinct()];
            var shared = Run(plan, Shuffle(cells, file.Length), store);
            Assert.True(Hash(CellRunner.Run(plan, cells)) == Hash(shared), file);
        }

        Assert.True(store.Counts is { Replayed: > 500, Forked: > 50 }, store.Counts.ToString());
    }

    private static CellResult RunCase(CaseRequest request, RecordingStore store)
    {
        var plan = CaseSimulator.CreatePlan(Plan.Campaign, request);
        return new CellRunner(plan, ScenarioFactory.CreateInstances(plan), [0]) { Recordings = store }.RunToEnd()[0];
    }

    private static RecordingStore CreateStore(long capacity = AmpleCapacity) =>
        new(capacity) { RecordsEverything = true };

    private static IReadOnlyList<CellResult> Run(ScenarioPlan plan, IEnumerable<long> cells, RecordingStore store) =>
        new CellRunner(plan, ScenarioFactory.CreateInstances(plan), cells) { Recordings = store }.RunToEnd();

    private static string Hash(IEnumerable<CellResult> results) => CellResult.Hash(results.OrderBy(r => r.Cell));

    private static long[] Shuffle(long[] cells, int seed)
    {
        long[] shuffled = [.. cells];
        new Random(seed).Shuffle(shuffled);
        return shuffled;
    }
}

/// <summary>A plug-in that shifts a market's price from a given tick on, and counts ticks in a field.</summary>
[Component("test-pulse", Family.Defences)]
public sealed class TestPulse(TestPulse.Parameters p) : Component
{
    private int _ticks;

    public sealed record Parameters
    {
        /// <summary>The first tick of the shift.</summary>
        [Bounds(0, 1e6, IsInteger = true)] public Quantity<Count> From { get; init; }

        /// <summary>The shift of the logarithm of the price. From 1,000, it is NaN, which causes a fault.</summary>
        [Bounds(0, 1e6)] public Quantity<Number> Size { get; init; }
    }

    /// <summary>The shift in this tick.</summary>
    public Lane<Number> Shift { get; } = Lane.Push<Number>("market.logShift");

    /// <summary>The number of ticks that this object has stepped, in all blocks.</summary>
    public Lane<Number> TicksStepped { get; } = Lane.Output<Number>(0, Aggregation.Final);

    public override void Step(in Tick tick)
    {
        var size = p.Size < 1000 ? p.Size.Value : double.NaN;
        Shift.Span.Fill(tick.Index >= p.From ? size : 0);
        TicksStepped.Span.Fill(++_ticks);
    }
}
