using ScenarioGrid.Engine.Campaigns;
using ScenarioGrid.Engine.Cases;
using ScenarioGrid.Engine.Reuse;
using ScenarioGrid.Engine.Simulation;
using ScenarioGrid.Engine.Statistics;

namespace ScenarioGrid.Tests.Engine.Reuse;

public sealed class SimulationStoreTests : IDisposable
{
    private const string Text = """
        version: 1
        campaign: reuse
        paths: 64
        exhaustive: true
        scenario:
          horizon: 2h
          tick: 10m
          stressTick: 10m
          instances:
            eth: {kind: gbm-market, spot: 1000 USD, volatility: 100 %/yr}
            bridge: {kind: multisig-bridge, tvl: 60M USD, limit: token-bucket, bucketRate: 24M USD/d}
            fund:
              kind: rule
              every: 10m
              hedged: 3B USD
              slippage: 1 %
              start: {cost: 0 USD}
              step: {cost: cost + hedged * slippage}
              measures: {cost: final}
          stress:
            - {name: keys, at: 1h, shock: key-compromise, target: bridge}
        sweep: {bridge.bucketCapacity: [6M USD, 12M USD]}
        uncertainties: {eth.spot: [1100 USD]}
        objectives: {price: minimise eth.price.mean}
        limits: [eth.price.p50 > 90 USD, bridge.annualLoss < 900M USD]
        """;

    /// <summary>The path-ticks of one case.</summary>
    private const int Case = 64 * 12;

    private readonly StoreRig _rig = new();
    private readonly Campaign _campaign = TestCampaigns.Parse(Text);

    public void Dispose() => _rig.Dispose();

    [Theory]
    [InlineData("> 90 USD", "> 80 USD", 0)]
    [InlineData("< 900M USD", "< 800M USD", 0)]
    [InlineData("limits: [", "limits: [bridge.stolen.p50 < 70M USD, ", 0)]
    [InlineData("price: minimise eth.price.mean", "cost: maximise eth.price.p50", 0)]
    [InlineData("campaign: reuse", "campaign: other\ndraft: true\nlabels: {bridge.bucketCapacity: Outflow}", 0)]
    [InlineData("paths: 64", "paths: 40", 0)]
    [InlineData("paths: 64", "paths: 192", 8)]
    [InlineData("[6M USD, 12M USD]", "[3M USD, 6M USD, 12M USD]", 2)]
    [InlineData("[6M USD, 12M USD]", "[12M USD]", 0)]
    [InlineData("[1100 USD]", "[1100 USD, 900 USD]", 2)]
    [InlineData("[1100 USD]", "[1100 USD], eth.volatility: [50 %/yr]", 2)]
    [InlineData("[1100 USD]", "[1100 USD], bridge.detectionTime: [10m]", 2)]
    [InlineData("[1100 USD]", "[1100 USD], keys.severity: [0.5]", 2)]
    [InlineData("12M USD]}", "12M USD], bridge.bucketRate: [24M USD/d, 12M USD/d]}", 4)]
    [InlineData("cost + hedged", "cost + 2 * hedged", 4)]
    [InlineData("campaign: reuse", "campaign: reuse\nseed: 7", 4)]
    [InlineData("at: 1h", "at: 30m", 4)]
    public void An_edited_sweep_simulates_only_the_cases_that_have_changed(string text, string edit, int cases)
    {
        Assert.Equal(4 * Case, StoreRig.Sweep(_campaign, _rig.Open()).PathTicks);
        var edited = TestCampaigns.Parse(Text.Replace(text, edit, StringComparison.Ordinal));

        var work = StoreRig.Sweep(edited, _rig.Open());

        Assert.Equal(StoreRig.Sweep(edited, SimulationStore.None) with { PathTicks = cases * Case }, work);
    }

    [Theory]
    [InlineData("> 90 USD", "> 80 USD")]
    [InlineData("[6M USD, 12M USD]", "[6M USD, 12M USD, 18M USD]")]
    [InlineData("limits: [", "limits: [bridge.stolen.p50 < 70M USD, ")]
    public void The_checks_of_an_edited_campaign_are_served(string text, string edit)
    {
        StoreRig.Run(_campaign, _rig.Open(), StoreRig.ListChecks(_campaign));
        var edited = TestCampaigns.Parse(Text.Replace(text, edit, StringComparison.Ordinal));

        // A new limit asks for a new time series.
        var checks = StoreRig.ListChecks(edited)[..(edited.Limits.Count > _campaign.Limits.Count ? ^1 : ^0)];

        var work = StoreRig.Run(edited, _rig.Open(), checks);

        Assert.Equal(StoreRig.Run(edited, SimulationStore.None, checks) with { PathTicks = 0 }, work);
    }

    [Fact]
    public void The_sweep_serves_the_peaks_and_any_range_of_its_paths()
    {
        const string Limit = "limits: [bridge.stolen.p50 < 70M USD, ";
        var campaign = TestCampaigns.Parse(Text.Replace("limits: [", Limit, StringComparison.Ordinal));
        var plain = new CaseRequest([12e6], 64);
        CaseRequest[] requests = [plain with { MeasuresPeaks = true }, plain with { ValuesFrom = 24, Paths = 50 }];
        StoreRig.Sweep(campaign, _rig.Open());

        var work = StoreRig.Run(campaign, _rig.Open(), requests);

        Assert.Equal(StoreRig.Run(campaign, SimulationStore.None, requests) with { PathTicks = 0 }, work);
        Assert.Equal([0, 1], SweepReuse.FindStored(new ScenarioPlan(campaign), _rig.Open()));
    }

    [Theory]
    [InlineData(false), InlineData(true)]
    public void More_paths_are_appended_to_those_of_the_sweep(bool isStressCase)
    {
        var store = SimulationStore.CreateInMemory();
        StoreRig.Sweep(_campaign, store);
        var first = new CaseRequest(isStressCase ? [6e6, 1100] : [6e6], 192) { MeasuresOnlyCriteria = isStressCase };

        foreach (var request in new[] { first, first with { Paths = 320, KnownPaths = 192 } })
        {
            var expected = StoreRig.Run(_campaign, SimulationStore.None, request);
            Assert.Equal(expected with { PathTicks = 2 * Case }, StoreRig.Run(_campaign, store, request));
        }
    }

    [Theory]
    [InlineData(64), InlineData(100), InlineData(256), InlineData(300)]
    public void Known_paths_that_the_store_has_lost_are_simulated_in_a_divided_case(int known)
    {
        var request = new CaseRequest([6e6], 256) { KnownPaths = known };
        var runner = new LocalCaseRunner(_campaign, new ParallelOptions { MaxDegreeOfParallelism = 4 })
        {
            Policy = new DivisionPolicy(MinSeconds: 0),
        };
        runner.Rate.Add(1, 1);

        Assert.Equal(CaseSimulator.Run(_campaign, request).ToBytes(), runner.Run([request])[0].ToBytes());
    }

    [Fact]
    public void Each_named_case_is_served_by_the_run_that_has_simulated_it()
    {
        var scenario = Text[..Text.IndexOf("sweep:", StringComparison.Ordinal)];
        Campaign Create(string cases) => TestCampaigns.Parse(scenario + $$"""
                - {name: crash, at: 1h, shock: price-jump, market: eth, size: -30 %}
              cases: { {{cases}} }
            sweep: {bridge.bucketCapacity: [6M USD]}
            uncertainties: {eth.spot: [1100 USD]}
            limits: [eth.price.p50 in fall > 90 USD]
            """);
        StoreRig.Sweep(Create("theft: [keys], fall: [crash]"), _rig.Open());
        var added = Create("both: [keys, crash], theft: [keys], fall: [crash]");
        var reordered = Create("fall: [crash], both: [keys, crash]");

        Assert.Equal(StoreRig.Sweep(added, SimulationStore.None), StoreRig.Sweep(added, _rig.Open()));
        var expected = StoreRig.Sweep(reordered, SimulationStore.None);
        Assert.Equal(expected with { PathTicks = 0 }, StoreRig.Sweep(reordered, _rig.Open()));
    }

    [Fact]
    public void Only_a_cell_whose_every_case_is_stored_is_evaluated_without_simulation()
    {
        StoreRig.Sweep(_campaign, _rig.Open(), cells: [1]);
        var plan = new ScenarioPlan(_campaign);
        var stressed = TestCampaigns.Parse(Text.Replace("[1100 USD]", "[1100 USD, 900 USD]", StringComparison.Ordinal));
        CellResult? Evaluate(ScenarioPlan of, long cell) => SweepReuse.Evaluate(of, cell, _rig.Open(), null, default);

        Assert.Equal(CellRunner.Run(plan, [1])[0].ToBytes(), Evaluate(plan, 1)?.ToBytes());
        Assert.Null(Evaluate(plan, 0));
        Assert.Null(Evaluate(new ScenarioPlan(stressed), 1));
    }

    [Fact]
    public void A_store_in_memory_drops_its_oldest_values()
    {
        var store = new SimulationStore(new ValueMemory(maxBytes: 1 << 16));
        var campaigns = Enumerable.Range(1, 16).Select(seed => _campaign with { Seed = (ulong)seed }).ToList();
        var first = campaigns.ConvertAll(campaign => StoreRig.Sweep(campaign, store));

        Assert.Equal(first[^1] with { PathTicks = 0 }, StoreRig.Sweep(campaigns[^1], store));
        Assert.Equal(first[0], StoreRig.Sweep(campaigns[0], store));
    }

    [Fact]
    public void Blocks_are_served_however_they_were_divided()
    {
        var price = _campaign.IndexOfMeasure("eth.price");
        CaseRequest Create(int first, int paths) =>
            new([6e6], paths) { Block = new BlockRequest([price]) { FirstPath = first, Series = [price] } };
        StoreRig.Run(_campaign, _rig.Open(), Create(0, 16), Create(16, 16));

        Work Expect(CaseRequest request) => StoreRig.Run(_campaign, SimulationStore.None, request);
        Assert.Equal(Expect(Create(8, 24)) with { PathTicks = 0 }, StoreRig.Run(_campaign, _rig.Open(), Create(8, 24)));
        Assert.Equal(Expect(Create(24, 16)), StoreRig.Run(_campaign, _rig.Open(), Create(24, 16)));
    }

    [Fact]
    public void Damage_costs_only_time()
    {
        var expected = StoreRig.Sweep(_campaign, _rig.Open());
        var file = Assert.Single(Directory.GetFiles(_rig.Folder));
        var intact = File.ReadAllBytes(file);
        var random = new Random(1);
        foreach (var place in Enumerable.Range(0, 48).Select(trial => trial < 32 ? trial : random.Next(intact.Length)))
        {
            SimulationStore.ClearRun(_rig.Folder);
            byte[] damaged = [.. intact];
            damaged[place] ^= (byte)(1 << random.Next(8));
            File.WriteAllBytes(file, place % 4 == 3 ? damaged[..place] : damaged);

            Assert.Equal(expected.Hash, StoreRig.Sweep(_campaign, _rig.Open()).Hash);
        }
    }

    [Fact]
    public void A_full_store_stays_bounded_and_keeps_the_newest_values_and_other_files()
    {
        var other = Path.Combine(_rig.Folder, "notes.txt");
        File.WriteAllText(other, "");
        StoreRig.Sweep(_campaign, _rig.Open());
        var maxBytes = 3 * CountBytes();

        foreach (var campaign in Enumerable.Range(1, 8).Select(seed => _campaign with { Seed = (ulong)seed + 100 }))
        {
            // The clock of a file system can be too coarse to order these files.
            foreach (var file in Directory.GetFiles(_rig.Folder))
            {
                File.SetLastWriteTimeUtc(file, File.GetLastWriteTimeUtc(file).AddMinutes(-1));
            }

            var expected = StoreRig.Sweep(campaign, SimulationStore.None);
            Assert.Equal(expected, StoreRig.Sweep(campaign, _rig.Open(maxBytes)));
            Assert.Equal(expected with { PathTicks = 0 }, StoreRig.Sweep(campaign, _rig.Open(maxBytes)));
            Assert.InRange(CountBytes(), 1, maxBytes);
        }

        Assert.True(File.Exists(other));
    }

    [Fact]
    public void A_store_that_is_too_small_missing_or_emptied_changes_no_result()
    {
        var expected = StoreRig.Sweep(_campaign, SimulationStore.None);
        Assert.Equal(expected, StoreRig.Sweep(_campaign, _rig.Open(maxBytes: 8)));
        Assert.Equal(expected, StoreRig.Sweep(_campaign, new SimulationStore(Path.Combine(_rig.Folder, "missing"))));

        var store = _rig.Open();
        StoreRig.Sweep(_campaign, store);
        SimulationStore.ClearRun(_rig.Folder);

        Assert.Equal(expected, StoreRig.Sweep(_campaign, store));
    }

    [Fact]
    public void Stores_that_share_a_folder_and_evict_each_other_change_no_result()
    {
        var expected = StoreRig.Sweep(_campaign, _rig.Open());
        var maxBytes = CountBytes();

        Parallel.For(0, 16, _ => Assert.Equal(expected.Hash, StoreRig.Sweep(_campaign, _rig.Open(maxBytes)).Hash));
    }

    [Fact]
    public void The_values_in_a_run_folder_do_not_enter_the_shared_store()
    {
        using var run = new StoreRig();
        var expected = StoreRig.Sweep(_campaign, SimulationStore.None.WithRun(run.Folder, CancellationToken.None));
        var both = _rig.Open().WithRun(run.Folder, CancellationToken.None);

        Assert.Equal(expected with { PathTicks = 0 }, StoreRig.Sweep(_campaign, both));
        Assert.Equal(expected, StoreRig.Sweep(_campaign, _rig.Open()));
    }

    private long CountBytes() => new DirectoryInfo(_rig.Folder).GetFiles().Sum(file => file.Length);
}
