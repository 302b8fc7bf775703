using ScenarioGrid.Analysis;
using ScenarioGrid.Engine.Campaigns;
using ScenarioGrid.Engine.Loading;
using ScenarioGrid.Engine.Statistics;
using ScenarioGrid.Models;
using ScenarioGrid.Tests.Engine.Loading;
using ScenarioGrid.Tests.Engine.Simulation;

namespace ScenarioGrid.Tests.Models.Security;

/// <summary>
/// A thief mints about 16M USD of tokens beside 60M USD, so each keeps about 79 % of its value. A lender has lent about
/// 8M USD against them. <see cref="GateCaseTests"/> checks the verdict of the same campaign.
/// </summary>
public class CoupledTheftTests
{
    private const string Theft = "gate/bridge-reopens";
    private const string Accepted = "bridge.annualLoss < 1B USD";
    private const string Closed = "bridge.pauseTime=none";

    private static readonly string[] TwoMonthsOfRun =
        ["scenario.horizon=60d", "scenario.tick=4h", "scenario.stressTick=20m", "token.runSpeed=12 /d"];

    [Fact]
    public void A_run_after_the_pause_harms_the_lender_but_adds_nothing_to_the_total_loss()
    {
        var mean = Run("scenario.horizon=12d", "scenario.tick=2h", "scenario.stressTick=20m");

        Assert.InRange(mean("lender.badDebt"), 3e6, 20e6);
        Assert.InRange(mean("theft.victimLoss"), 12e6, 17.5e6);
        Assert.Equal(mean("bridge.stolen"), mean("theft.valueStolen"), 1.0);
    }

    [Fact]
    public void A_thief_who_also_empties_the_escrow_takes_it_in_addition_to_the_sales_and_loans()
    {
        var mean = Run("bridge.bucketCapacity=100M USD", "theft.laundering=0");

        Assert.True(mean("theft.profit") > 60e6 + 5e6);
        Assert.Equal(60e6, mean("theft.holderLoss"), 0.2e6);
        Assert.Equal(mean("theft.profit"), mean("theft.valueStolen"), 0.2e6);
        Assert.Equal(mean("theft.valueStolen"), mean("theft.victimLoss"), 0.2e6);
    }

    [Theory]
    [InlineData("bridge.pauseTime=3650d")]
    [InlineData(Closed)]
    public void A_closed_bridge_redeems_nothing_and_its_token_keeps_its_backing(string pause)
    {
        var mean = Run([.. TwoMonthsOfRun, pause]);

        Assert.InRange(mean("token.pegRatio"), 0.5, 0.85);
        Assert.Equal(0, mean("token.redeemed"), 1e-6);
    }

    [Fact]
    public void Tokens_that_are_not_bridged_are_still_redeemed()
    {
        var mean = Run([.. TwoMonthsOfRun, Closed, "token.supply=40k token", "token.bridgedShare=75 %"]);

        Assert.Equal(10_000, mean("token.redeemed"), 1.0);
    }

    [Fact]
    public void A_token_that_is_fully_redeemed_does_not_become_worthless()
    {
        var mean = new RouteScenario("60d", "1h", "coin: {kind: peg-market, initialQueueShare: 100 %}").Simulate();

        Assert.Equal(0, mean("coin.supply"), 1e-3);
        Assert.InRange(mean("coin.pegRatio"), 0.95, 1);
    }

    [Theory]
    [InlineData("6h")]
    [InlineData("8h")]
    public void A_sale_just_before_the_horizon_does_not_inflate_bad_debt(string horizon)
    {
        var mean = Run($"scenario.horizon={horizon}", "theft.at=5.8h", "theft.sellImpact=50 %");

        Assert.InRange(mean("lender.badDebt"), 0.4e6, 2e6);
        Assert.InRange(mean("lender.peakBadDebt"), 0.4e6, 2e6);
    }

    [Fact]
    public void A_pool_that_never_refills_keeps_its_low_price()
    {
        // The other 10M USD of tokens cut the price of a pool with 7M USD a side to less than a fifth.
        var mean = Run("pool.arbitrage=false", "theft.sellImpact=50 %");

        Assert.True(mean("lender.badDebt") > 4e6);
    }

    [Fact]
    public void The_peak_of_a_real_fall_remains_after_the_recovery()
    {
        // The oracle ignores the fall, so nothing is liquidated. The full cap of 9M USD keeps 1 % of its value.
        var mean = Run(
            "scenario.stress=[{at: 1h, shock: price-jump, market: token, size: -99 %, fall: 40m, recovery: 10m}]");

        Assert.Equal(mean("lender.debt") - 90e3, mean("lender.peakBadDebt"), 20e3);
        Assert.Equal(0, mean("lender.badDebt"));
    }

    [Theory]
    [Trait("Length", "Long")]
    [Trait("Run", "Nightly")]
    [InlineData("bridge.delayMax.p50 < 1000000d")]
    [InlineData("bridge.delay.mean < 1000000d")]
    [InlineData("bridge.downtime.es75 < 1000000d")]
    [InlineData("bridge.isPaused.p50 < 99 %")]
    [InlineData("bridge.queue.p50 < 1B USD")]
    [InlineData("bridge.livenessCost.p50 < 1B USD")]
    public async Task An_endless_pause_breaches_a_limit_that_a_short_one_meets(string limit)
    {
        var limits = $"limits=[{limit}, bridge.stolen.p50 < 1B USD, lender.badDebt.p50 < 1B USD, {Accepted}]";

        Assert.Equal(RunStatus.Fail, await AssessAsync(Closed, limits));
        Assert.Equal(RunStatus.Pass, await AssessAsync("bridge.pauseTime=1h", limits));
    }

    [Fact]
    [Trait("Length", "Long")]
    public async Task An_endless_pause_counts_even_after_the_horizon_but_only_if_it_begins()
    {
        string[] settings = [Closed, $"limits=[bridge.downtime.p50 < 1000000d, {Accepted}]"];

        Assert.Equal(RunStatus.Open, await AssessAsync([.. settings, "bridge.responseTime=8h"]));
        Assert.Equal(RunStatus.Pass, await AssessAsync([.. settings, "scenario.stress=[]"]));
    }

    [Theory]
    [InlineData(Theft, "bridge.downtime")]
    [InlineData("relations/custody-deposits", "desk.delay")]
    [InlineData("relations/governance-treasury", "safe.unpaid")]
    [InlineData("worked/bridges/failure-of-a-busy-pool", "network.delayMax")]
    public void Every_kind_that_pauses_after_a_theft_can_stay_closed(string name, string measure)
    {
        var owner = measure.Split('.')[0];
        var service = $"scenario.instances.service={{kind: service-level, parts: [{owner}]}}";

        var mean = CampaignRun.Means(Load(name, $"{owner}.pauseTime=none", service));

        Assert.Equal(double.PositiveInfinity, mean(measure));
        Assert.Equal(double.PositiveInfinity, mean("service.degradedTime"));
    }

    private static async Task<RunStatus> AssessAsync(params string[] settings)
    {
        var result = await CampaignRunner.RunAsync(Load(Theft, settings), new CampaignRunOptions { Workers = 1 });
        return result.Assessment.Status;
    }

    private static Func<string, double> Run(params string[] settings) =>
        CampaignRun.Means(Load(Theft, ["paths=8", "limits=[]", .. settings]));

    private static Campaign Load(string name, params string[] settings) => CampaignLoader.Load(
        Path.Combine(Corpus.Root, "tests", "cases", name + ".yaml"), BuiltInComponents.Catalog, settings);
}
