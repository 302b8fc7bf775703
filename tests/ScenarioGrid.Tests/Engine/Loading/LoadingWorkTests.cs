using ScenarioGrid.Engine.Diagnostics;
using ScenarioGrid.Engine.Loading;
using ScenarioGrid.Engine.Simulation;
using ScenarioGrid.Kernel.Components;
using ScenarioGrid.Kernel.Units;
using ScenarioGrid.Models;

namespace ScenarioGrid.Tests.Engine.Loading;

/// <summary>Tests that the work of loading is proportionate, and ends with its budget.</summary>
/// <remarks>They count starts and allocated bytes, which unlike time do not depend on the machine.</remarks>
public sealed class LoadingWorkTests
{
    private const long Mebibyte = 1 << 20;

    private const string Header = """
        version: 1
        campaign: work
        paths: 64
        scenario:
          horizon: 2d
          tick: 1h
          instances:
            eth: {kind: gbm-market, spot: 2000 USD}
            pool: {kind: constant-product-venue, market: eth}
            feed: {kind: push-feed, market: eth}

        """;

    private const string Pool = "    pool-#: {kind: constant-product-venue, market: eth}\n";
    private const string Watched = "    watched-#: {kind: test-watched}\n";
    private const string Lender = "    lend-#: {kind: cdp-lending, oracle: feed, router: pool}\n";
    private const string Rule = "    watch: {kind: rule, every: 1h, step: {x: eth.drawdown}, measures: {x: max}}\n";

    /// <summary>Oracles that each remember a day of prices, which takes 0.44 MiB for eight paths.</summary>
    private const string Oracle = "    twap-#: {kind: twap-oracle, venue: pool, window: 1d, cadence: 24s}\n";

    private static readonly ComponentCatalog Catalog = new(BuiltInComponents.Assembly, typeof(WatchedStart).Assembly);

    [Fact]
    public void Many_limits_on_the_mean_of_a_rule_take_no_more_work_than_on_its_median()
    {
        var slippages = Repeat(", router-#.slippage", 8);
        var pools = string.Concat(Enumerable.Range(0, 8).Select(i => Repeat(Pool.Replace("-#", $"-{i}-#"), 25)));
        var scenario = Header + pools + Repeat("    router-#: {kind: optimal-router, venues: [pool-#-*]}\n", 8)
            + $"    watch: {{kind: rule, every: 1h, step: {{x: \"max(0{slippages})\"}}, measures: {{x: max}}}}\n"
            + "store: []\nlimits:\n";

        var median = CountLoadingBytes(scenario + Repeat("  - watch.x.p50 < 1#\n", 500));
        var mean = CountLoadingBytes(scenario + Repeat("  - watch.x.mean < 1#\n", 500));

        Assert.InRange(mean, 0, 2 * median);
    }

    [Theory]
    [InlineData("lend-*.badDebt.es99 < 1M USD")]
    [InlineData("lend-*.liquidationBonus < 50 %")]
    public void A_limit_on_each_of_many_lenders_takes_work_in_proportion_to_their_number(string limit)
    {
        long Load(int lenders) => CountLoadingBytes($"{Header}{Repeat(Lender, lenders)}limits: [{limit}]");

        var few = Load(10);
        var many = Load(60);

        Assert.InRange(many, 0, 7 * few);
    }

    [Fact]
    public void Listed_prices_do_not_start_the_instances_that_cannot_reject_them()
    {
        int CountStarts(int prices)
        {
            var starts = 0;
            using var watch = WatchedStart.Observe(() => starts++);
            var list = Repeat("20# USD, ", prices);
            TestCampaigns.Parse($"{Header}{Rule}{Repeat(Watched, 10)}sweep: {{eth.spot: [{list}]}}", Catalog);
            return starts;
        }

        Assert.Equal(CountStarts(prices: 2), CountStarts(prices: 50));
    }

    [Theory]
    [InlineData("1000 USD, 2000 USD, 3000 USD", null)]
    [InlineData("1000 USD, 13 USD, 3000 USD", "picky with eth.spot 13 USD: 13 is unlucky")]
    public void A_listed_price_that_an_indirect_reader_rejects_is_reported(string prices, string? error)
    {
        var problems = new DiagnosticBag();
        var text = $"{Header}{Rule}{Repeat(Pool, 20)}    picky: {{kind: test-picky, oracle: feed}}\n"
            + $"sweep: {{eth.spot: [{prices}]}}";

        CampaignFile.Read(text, Catalog, problems);

        Assert.Equal(error, problems.Sorted().SingleOrDefault()?.Message);
    }

    [Theory]
    [InlineData("")]
    [InlineData("limits: [lend-0.badDebt.es99 < 1M USD]")]
    public void A_state_that_exceeds_the_budget_is_refused_before_it_is_allocated(string limits)
    {
        var text = Header + Repeat(Oracle, 400) + Repeat(Lender, 1) + limits;
        var problems = new DiagnosticBag();
        var budget = new WorkBudget(100 * Mebibyte, CancellationToken.None);

        var bytes = CountBytes(() => budget.Run(() => CampaignFile.Read(text, Catalog, problems)));

        var error = Assert.Single(problems.Sorted());
        Assert.Equal(("SPEC_SIZE", 11), (error.Code, error.Line));
        Assert.Contains("177 MiB", error.Message, StringComparison.Ordinal);
        Assert.InRange(bytes, 0, 100 * Mebibyte);
    }

    [Fact]
    public void A_state_within_the_budget_loads_and_its_size_is_estimated_without_allocating_it()
    {
        var budget = new WorkBudget(100 * Mebibyte, CancellationToken.None);
        var plan = new ScenarioPlan(budget.Run(() => TestCampaigns.Parse(Header + Repeat(Oracle, 100))));
        var estimate = 0L;

        var bytes = CountBytes(() => estimate = WorkerMemory.Estimate(plan));

        // A block has 64 paths.
        Assert.InRange(estimate / Mebibyte, 8 * 44, 8 * 45);
        Assert.InRange(bytes, 0, 10 * Mebibyte);
    }

    [Theory]
    [InlineData(5, true)]
    [InlineData(6, false)]
    [InlineData(20, false)]
    public void A_state_waits_only_while_it_does_not_fit_beside_a_campaign_that_is_loading(int mebibytes, bool fits)
    {
        var memory = new StateMemory(10 * Mebibyte);

        // This budget ends any wait at once.
        var ended = new WorkBudget(long.MaxValue, new CancellationToken(canceled: true));
        Exception? Reserve() => Record.Exception(() => StateMemory.Reserve(mebibytes * Mebibyte));
        bool Fits() => memory.Run(() => ended.Run(Reserve)) is not WorkCancelledException;

        var fitsBeside = memory.Run(() =>
        {
            TestCampaigns.Parse(Header + Repeat(Oracle, 10));
            return Fits();
        });

        Assert.Equal(fits, fitsBeside);
        Assert.True(Fits());
    }

    [Fact]
    public async Task Campaigns_that_do_not_fit_together_are_all_loaded()
    {
        var memory = new StateMemory(Mebibyte);
        var text = Header + Repeat(Oracle, 10);

        var campaigns = await Task.WhenAll(
            Enumerable.Range(0, 4).Select(_ => Task.Run(() => memory.Run(() => TestCampaigns.Parse(text)))));

        Assert.All(campaigns, campaign => Assert.Equal(13, campaign.Instances.Count));
    }

    [Fact]
    public void Loading_ends_at_the_next_instance_when_its_budget_ends()
    {
        using var request = new CancellationTokenSource();
        var problems = new DiagnosticBag();
        var starts = 0;
        using var watch = WatchedStart.Observe(() =>
        {
            starts++;
            request.Cancel();
        });
        var budget = new WorkBudget(long.MaxValue, request.Token);

        Assert.Throws<WorkCancelledException>(
            () => budget.Run(() => CampaignFile.Read(Header + Repeat(Watched, 10), Catalog, problems)));

        Assert.Equal((1, false), (starts, problems.HasErrors));
    }

    [Fact]
    public void A_budget_that_has_ended_is_no_error_in_the_file_and_does_not_affect_the_next_load()
    {
        var problems = new DiagnosticBag();
        var budget = new WorkBudget(long.MaxValue, new CancellationToken(canceled: true));

        Assert.Throws<WorkCancelledException>(() => budget.Run(() => CampaignFile.Read(Header, Catalog, problems)));

        Assert.NotNull(CampaignFile.Read(Header, Catalog, problems));
    }

    [Fact]
    public void A_budget_that_has_ended_is_not_the_result_of_a_cell()
    {
        var plan = new ScenarioPlan(TestCampaigns.Parse(Header));
        var runner = new CellRunner(plan, ScenarioFactory.CreateInstances(plan), [0]);
        var budget = new WorkBudget(long.MaxValue, new CancellationToken(canceled: true));

        Assert.Throws<WorkCancelledException>(() => budget.Run(() => runner.RunToEnd()));

        Assert.Empty(runner.TakeResults());
    }

    private static string Repeat(string line, int count) =>
        string.Concat(Enumerable.Range(0, count).Select(i => line.Replace("#", $"{i}", StringComparison.Ordinal)));

    private static long CountLoadingBytes(string text)
    {
        // The first load also fills the caches of the kinds.
        TestCampaigns.Parse(text);
        return CountBytes(() => TestCampaigns.Parse(text));
    }

    private static long CountBytes(Action work)
    {
        var before = GC.GetAllocatedBytesForCurrentThread();
        work();
        return GC.GetAllocatedBytesForCurrentThread() - before;
    }
}

/// <summary>A component that reports its starts to the test on the same thread.</summary>
[Component("test-watched", Family.Bonds)]
public sealed class WatchedStart(WatchedStart.Parameters p) : Component
{
    [ThreadStatic]
    private static Action? Observer;

    public sealed record Parameters
    {
        /// <summary>The value of the output.</summary>
        [Bounds(0, 1)]
        public Quantity<Number> Level { get; init; } = new(1);
    }

    public Lane<Number> Value { get; } = Lane.Output<Number>(0, Aggregation.Final);

    public static IDisposable Observe(Action observer)
    {
        Observer = observer;
        return new Observation();
    }

    public override void Start(in Tick tick) => Observer?.Invoke();

    public override void Step(in Tick tick) => Value.Span.Fill(p.Level.Value);

    private sealed class Observation : IDisposable
    {
        public void Dispose() => Observer = null;
    }
}

/// <summary>A component that rejects one starting price of its oracle.</summary>
[Component("test-picky", Family.Bonds)]
public sealed class PickyStart(PickyStart.Parameters p) : Component
{
    public sealed record Parameters
    {
        /// <summary>The price that is rejected.</summary>
        [Bounds(0, 100)]
        public Quantity<UsdPerToken> Unlucky { get; init; } = new(13);
    }

    public Lane<UsdPerToken> Price { get; } = Lane.Input<UsdPerToken>("oracle.price");

    public override IEnumerable<string> CheckStart() =>
        Math.Abs(Price.Span[0] - p.Unlucky.Value) < 0.5 ? ["13 is unlucky"] : [];

    public override void Step(in Tick tick)
    {
    }
}
