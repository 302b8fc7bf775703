using ScenarioGrid.Analysis;
using ScenarioGrid.Analysis.Checks;
using ScenarioGrid.Engine.Campaigns;
using ScenarioGrid.Engine.Loading;
using ScenarioGrid.Engine.Statistics;
using ScenarioGrid.Kernel.Components;
using ScenarioGrid.Kernel.Units;
using ScenarioGrid.Models;
using ScenarioGrid.Tests.Engine.Loading;
using ScenarioGrid.Tests.Engine.Simulation;

namespace ScenarioGrid.Tests.Models;

/// <summary>Tests that add an insurance fund to other cases, whose headers derive the losses.</summary>
public class InsuranceCoverTests
{
    private const string Gap = "worked/margin/perpetuals-gap";
    private const string Paused = "worked/margin/perpetuals-endless-pause";

    [Theory]
    [InlineData(Gap, "large", 1e6, 0, 0)]
    [InlineData(Gap, "small", 1e6, 600e3, 0)]
    [InlineData(Gap, "small", 250e3, 250e3, 350e3)]
    [InlineData(Gap, "vault", 1e6, 500e3, 0)]
    [InlineData(Gap, "small, vault", 1e6, 1e6, 100e3)]
    [InlineData(Paused, "perps", 500e3, 500e3, 100e3)]
    [InlineData("worked/margin/portfolio-gap", "small", 10e6, 10e6, 18e6)]
    [InlineData("worked/margin/portfolio-gap", "deleveraging", 50e6, 28e6, 0)]
    public void A_fund_pays_what_an_exchanges_own_fund_and_vault_leave(
        string name, string covered, double capital, double paid, double unpaid)
    {
        var mean = CampaignRun.Means(Load(name, covered, capital));

        Assert.Equal(paid, mean("cover.paid"), 0.05 * paid);
        Assert.Equal(unpaid, mean("cover.unpaid"), 0.05 * unpaid);
    }

    [Fact]
    public void A_fund_reimburses_deleveraged_traders_but_does_not_keep_their_positions_open()
    {
        var mean = CampaignRun.Means(Load(Gap, "small", 1e6));

        Assert.Equal(4.8e6, mean("small.adlNotional"), 0.1e6);
        Assert.Equal(mean("small.badDebt"), mean("small.insuranceDraw") + mean("cover.paid"), 0.01);
    }

    [Theory]
    [InlineData("relations/custody", "custodian.lost")]
    [InlineData("relations/custody-concealed", "custodian.reserveShortfall", "custodian.verifyingShare=0")]
    [InlineData("relations/custody-deposits", "desk.stolen")]
    [InlineData("relations/rollups", "rollup.stolen")]
    [InlineData("relations/governance-treasury", "safe.stolen")]
    [InlineData("relations/exchanges-pool", "perps.unpaid", "rally.size=+400 %")]
    [InlineData("worked/bridges/failure-of-a-busy-pool", "network.stolen")]
    public void Every_dollar_lost_is_either_paid_once_or_unpaid(string name, string loss, params string[] settings)
    {
        var covered = loss.Split('.')[0];
        var small = CampaignRun.Means(Load(name, covered, 100e3, settings));
        var large = CampaignRun.Means(Load(name, covered, 10e9, settings));

        Assert.InRange(small("cover.paid"), 1, 100e3 + 0.01);
        Assert.Equal(small(loss), small("cover.paid") + small("cover.unpaid"), 0.01);
        Assert.Equal(large(loss), large("cover.paid"), 0.01);
    }

    [Theory]
    [InlineData("pair", "lender.haircut", 10e6, 0)]
    [InlineData("pair", "lender.haircut", 500e3, 1.5e6)]
    [InlineData("pair", "lender.haircut", 500e3, 1.5e6, "lender.rules=morpho-blue")]
    [InlineData("reserves", "lender.haircut.USDC", 10e6, 0)]
    [InlineData("reserves", "lender.haircut.USDC", 500e3, 1.5e6)]
    [InlineData("reserves", "lender.haircut.USDC", 500e3, 1.5e6, "lender.rules=morpho-blue")]
    public void Depositors_lose_only_what_the_fund_leaves_of_a_loan_that_is_open_at_the_end(
        string name, string haircut, double capital, double lost, params string[] settings)
    {
        const double Deposits = 10e6;

        var mean = CampaignRun.Means(Load($"open-loan/{name}", "lender", capital, settings));

        Assert.Equal(lost, mean("lender.uninsuredLoss"), 100.0);
        Assert.Equal(lost / Deposits, mean(haircut), 1e-4);
        Assert.Equal(lost == 0, mean("lender.isCovered") == 1);
    }

    [Theory]
    [InlineData("cdp-lending")]
    [InlineData("compound-lending")]
    [InlineData("liquity-lending")]
    [InlineData("maker-lending")]
    public void A_lenders_loss_is_the_payments_plus_the_rest(string kind)
    {
        var lender = $"scenario.instances.lender={{kind: {kind}, oracle: feed, router: pool, debt: 100M USD}}";

        var alone = CampaignRun.Means(Load("open-loan/pair", "lender", 0, lender, "fall.size=-80 %"));
        var covered = CampaignRun.Means(Load("open-loan/pair", "lender", 1e6, lender, "fall.size=-80 %"));

        Assert.Equal(1e6, covered("cover.paid"), 0.01);
        Assert.Equal(alone("lender.uninsuredLoss") - 1e6, covered("lender.uninsuredLoss"), 0.01);
        Assert.Equal(covered("cover.unpaid"), covered("lender.uninsuredLoss"), 0.01);
    }

    [Fact]
    public void Two_lenders_that_claim_in_the_last_tick_share_the_fund()
    {
        const string Other = "scenario.instances.other={kind: cdp-lending, oracle: feed, router: pool, "
            + "positions: {file: positions.csv, assets: assets.csv}}";

        var mean = CampaignRun.Means(Load("open-loan/pair", "lender, other", 3e6, Other));

        Assert.Equal(500e3, mean("lender.uninsuredLoss"), 100.0);
        Assert.Equal(500e3, mean("other.uninsuredLoss"), 100.0);
    }

    [Theory]
    [InlineData("multisig-bridge")]
    [InlineData("optimistic-bridge")]
    public void An_escrow_locks_the_payment_for_a_theft_that_is_hidden_until_the_end(string kind)
    {
        string[] settings =
        [
            "scenario.instances.chain={kind: proof-of-stake-chain}",
            $"scenario.instances.bridge={{kind: {kind}, chain: chain, tvl: 100M USD, detectionTime: 30d}}",
            "scenario.stress=[{at: 10m, shock: bug-exploit, target: bridge}]",
        ];

        var mean = CampaignRun.Means(Load("open-loan/pair", "bridge", 1e9, settings));

        Assert.InRange(mean("cover.paid"), 1e6, 110e6);
        Assert.Equal(mean("bridge.minted"), mean("bridge.locked"), 1.0);
    }

    [Theory]
    [InlineData(100e3, false)]
    [InlineData(5e6, true)]
    public async Task A_recovery_does_not_hide_that_the_fund_was_too_small(double capital, bool passes)
    {
        var campaign = Load(Paused, "perps", capital, "gap.recovery=5m", "limits=[cover.unpaid.p50 < 50k USD]");

        var result = await CampaignRunner.RunAsync(campaign, new CampaignRunOptions { Workers = 1 });

        Assert.Equal(passes, result.Assessment.Status == RunStatus.Pass);
        Assert.Equal(!passes, result.Assessment.Findings.Any(finding => finding.Code == FindingCode.PeakExceedsLimit));
    }

    [Fact]
    public void Two_funds_cannot_both_pay_for_one_loss()
    {
        const string Second = "scenario.instances.second={kind: insurance-fund, covered: [small]}";

        var errors = Assert.Throws<CampaignException>(() => Load(Gap, "small", 1e6, Second)).Diagnostics;

        Assert.Equal("DUPLICATE", Assert.Single(errors).Code);
    }

    [Fact]
    public void A_fund_covers_a_kind_that_uses_only_the_kernel()
    {
        const string Text = """
            version: 1
            campaign: plug-in
            paths: 8
            scenario:
              horizon: 1h
              tick: 1m
              instances:
                vault: {kind: insured-leak, rate: 1 USD/s}
                cover: {kind: insurance-fund, covered: [vault], capital: 1000 USD, claimRate: 0 /yr}
            """;
        var catalog = new ComponentCatalog(typeof(InsuredLeak).Assembly, BuiltInComponents.Assembly);

        var mean = CampaignRun.Means(TestCampaigns.Parse(Text, catalog));

        Assert.Equal(1000, mean("cover.paid"), 1e-6);
        Assert.Equal(2600, mean("cover.unpaid"), 1e-6);
    }

    private static Campaign Load(string name, string covered, double capital, params string[] settings)
    {
        var fund = $"{{kind: insurance-fund, covered: [{covered}], capital: {(long)capital} USD, claimRate: 0 /yr}}";
        var file = Path.Combine(Corpus.Root, "tests", "cases", name + ".yaml");
        return CampaignLoader.Load(file, BuiltInComponents.Catalog, [$"scenario.instances.cover={fund}", .. settings]);
    }

    [Component("insured-leak", Family.Portfolios)]
    public sealed class InsuredLeak(InsuredLeak.Parameters p) : Component
    {
        public sealed record Parameters
        {
            [Bounds(0, 10)] public Quantity<UsdPerSecond> Rate { get; init; } = new(1);
        }

        public InsuranceCover InsuranceCover { get; } = new();

        protected override void Step(in Tick tick, int i) => InsuranceCover.Claim(i, p.Rate * tick.End);
    }
}
