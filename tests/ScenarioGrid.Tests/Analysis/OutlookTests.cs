using ScenarioGrid.Analysis.Deciding;
using ScenarioGrid.Analysis.Forecasting;
using ScenarioGrid.Engine.Campaigns;
using ScenarioGrid.Engine.Cases;
using ScenarioGrid.Engine.Loading;
using ScenarioGrid.Engine.Simulation;
using ScenarioGrid.Engine.Statistics;
using ScenarioGrid.Models;
using ScenarioGrid.Tests.Analysis.Refinement;
using ScenarioGrid.Tests.Engine.Loading;

namespace ScenarioGrid.Tests.Analysis;

public sealed class OutlookTests
{
    [Fact]
    [Trait("Length", "Long")]
    public void A_decision_names_its_checks_in_advance_and_estimates_their_work()
    {
        var campaign = CampaignLoader.Load(Path.Combine(Corpus.Root, "docs/bridge.yaml"), BuiltInComponents.Catalog);
        var host = new Host(campaign) { SecondsPerPathTick = 1 };
        var decision = SweepDecision.Create(campaign, CellRunner.Run(new ScenarioPlan(campaign)));

        decision.GatherEvidence(host, forReport: true, CancellationToken.None);

        var (first, _) = host.Batches[0];
        Assert.Equal(["hidden losses", "assumptions", "confirmation", "time step", "report"], first.Steps);
        Assert.InRange(first.SecondsLeft!.Value / host.Batches.Sum(batch => batch.PathTicks), 1 / 1.5, 1.5);
        Assert.Equal(["report"], host.Batches[^1].Outlook.Steps);
        Assert.Null(host.GetOutlook());
    }

    [Fact]
    public void The_time_of_a_long_batch_counts_down_but_does_not_reach_zero()
    {
        var campaign = RacingTests.Create("uncertainties: {}");
        var host = new Host(campaign) { SecondsPerPathTick = 10.0 / campaign.Ticks };
        var clock = new Clock();
        using var runner = new OutlookRunner(campaign, host, hasReport: true, clock);
        runner.BeginStep(WorkMeter.Report);
        runner.Run([new CaseRequest(new ScenarioPlan(campaign).Cells.Settings(0), Paths: 64)]);
        double? GetSecondsLeft(long elapsed)
        {
            clock.Seconds = elapsed;
            return host.GetOutlook()!.SecondsLeft;
        }

        Assert.Equal(640, GetSecondsLeft(0));
        Assert.Equal(320, GetSecondsLeft(320));
        Assert.InRange(GetSecondsLeft(10_000)!.Value, 1, 64);
    }

    [Fact]
    public void There_is_no_time_before_a_speed_has_been_measured()
    {
        var campaign = RacingTests.Create("uncertainties: {}");
        var host = new Host(campaign);
        using var runner = new OutlookRunner(campaign, host, hasReport: true, TimeProvider.System);

        runner.BeginStep("time step");

        Assert.Equal(["time step", "report"], host.GetOutlook()!.Steps);
        Assert.Null(host.GetOutlook()!.SecondsLeft);
    }

    /// <summary>One worker, which notes the outlook before each batch and the work of that batch.</summary>
    private sealed class Host(Campaign campaign) : ICaseRunner
    {
        public double SecondsPerPathTick { get; init; }

        public Func<Outlook?> GetOutlook { get; private set; } = () => null;

        public List<(Outlook Outlook, long PathTicks)> Batches { get; } = [];

        public void Follow(Func<Outlook?> getOutlook) => GetOutlook = getOutlook;

        public IReadOnlyList<CellResult> Run(IReadOnlyList<CaseRequest> requests)
        {
            var outlook = GetOutlook()!;
            var pathTicks = 0L;
            var options = new ParallelOptions { MaxDegreeOfParallelism = 1 };
            var runner = new LocalCaseRunner(campaign, options) { CountPathTicks = count => pathTicks += count };
            var results = runner.Run(requests);
            Batches.Add((outlook, pathTicks));
            return results;
        }
    }

    private sealed class Clock : TimeProvider
    {
        public long Seconds { get; set; }

        public override long TimestampFrequency => 1;

        public override long GetTimestamp() => Seconds;
    }
}
