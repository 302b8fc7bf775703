using System.Reflection;
using System.Text;
using ScenarioGrid.Analysis.Assessment;
using ScenarioGrid.Engine.Campaigns;
using ScenarioGrid.Engine.Statistics;
using ScenarioGrid.Kernel.Components;
using ScenarioGrid.Kernel.Units;
using ScenarioGrid.Models;
using ScenarioGrid.Reporting.Findings;
using ScenarioGrid.Reporting.Formats;
using ScenarioGrid.Reporting.Summary;
using ScenarioGrid.Tests.Reporting;

namespace ScenarioGrid.Tests.Analysis.Assessment;

[Trait("Covers", "EveryKind")]
public class UncoveredLossTests
{
    private static readonly Dictionary<string, double> Amounts = new()
    {
        ["perps.liquidated"] = 90e6,
        ["pool.lossVersusRebalancing"] = 50e6,
        ["perps.badDebt"] = 9e6,
        ["perps.insuranceDraw"] = 6e6,
        ["perps.backstopLoss"] = 5e6,
        ["perps.adlLoss"] = 3e6,
        ["vaults.peakBadDebt"] = 20e6,
        ["vaults.badDebt"] = 2e6,
        ["gmx.providerLoss"] = 0.1,
    };

    [Theory]
    [InlineData("vaults.badDebt.p50 < 1B USD", "perps.badDebt", 9e6)]
    [InlineData("perps.adlLoss.p50 < 1B USD", "perps.insuranceDraw", 6e6)]
    [InlineData("perps.badDebt.p50 < 1B USD", "perps.backstopLoss", 5e6)]
    [InlineData("both.p50 < 1B USD", "vaults.badDebt", 2e6)]
    [InlineData("both.p50 < 1B USD, vaults.shortfallShare.p50 < 1 %", "gmx.providerLoss", 1e6)]
    [InlineData("pool.slippage.p50 < 1 %", "pool.lossVersusRebalancing", 50e6)]
    public void The_largest_loss_is_no_variant_or_term_of_a_limited_one(string limits, string measure, double amount)
    {
        var loss = FindLosses(new ReportData(Create(limits)))[0];

        Assert.Equal((measure, amount), (loss.Measure.Name, loss.ExpectedShortfall));
    }

    [Theory]
    [InlineData("", "delayMax.p50 < 1d", "other used")]
    [InlineData("token.bridge: [used, other]", "delayMax.p50 < 1d", "used")]
    [InlineData("token.bridge: [other, used]", "delayMax.p50 < 1d", "other")]
    [InlineData("token.bridge: [other, used]", "stolen.p50 < 1B USD", "")]
    public void A_loss_counts_if_its_instance_is_in_use_and_the_limits_read_another(
        string sweep, string limit, string listed)
    {
        var campaign = TestCampaigns.Parse($$"""
            version: 1
            campaign: alternatives
            paths: 64
            scenario:
              horizon: 1d
              tick: 1h
              instances:
                eth: {kind: gbm-market}
                chain: {kind: proof-of-stake-chain, market: eth}
                used: {kind: multisig-bridge, chain: chain, market: eth}
                other: {kind: optimistic-bridge, chain: chain, market: eth}
                token: {kind: peg-market, underlying: eth, bridge: used}
              stress: [{at: 1h, attack: challenge-censorship, target: other}]
            uncertainties: {}
            limits: [token.bridge.{{limit}}]
            sweep: { {{sweep}} }
            """);
        static bool IsTheft(MeasureSpec measure) => measure.Name is "used.stolen" or "other.stolen";
        var estimates = campaign.Measures.SelectMany(
            measure => campaign.Statistics.Select(_ => Estimate.Exact(IsTheft(measure) ? 3e8 : 0, 64)));
        var data = new ReportData(SampleAssessment.CreateOutcome(campaign, [new CellResult(0, [.. estimates], null)]));

        var owners = FindLosses(data).Select(loss => campaign.Instances[loss.Measure.Instance].Name);
        Assert.Equal(listed, string.Join(' ', owners.Order()));
    }

    [Theory]
    [InlineData("md")]
    [InlineData("html")]
    [InlineData("json")]
    public void Every_format_names_the_bearer(string format)
    {
        var bytes = Samples.Bytes(ReportFormats.Find(format), Create("perps.badDebt.p50 < 1B USD"));

        Assert.Matches("cost the backstop vault.* .?.5M", Encoding.UTF8.GetString(bytes));
    }

    [Fact]
    public void A_fixed_oracle_is_a_caveat()
    {
        Assert.Equal("feed", Assert.Single(Create("both.p50 < 1B USD").Summarise().Find("oracle-ignores-market"))
            .Subject);
    }

    [Fact]
    public void Every_loss_has_a_bearer_an_amount_in_dollars_and_covering_measures_that_exist()
    {
        var kinds = BuiltInComponents.Catalog.Components.Values;
        var ports = kinds.SelectMany(kind => kind.Ports.Select(port => (Kind: kind, Port: port))).ToList();
        var linked = ports.ConvertAll(entry => $"linked.{entry.Port.Name}");

        Assert.All(ports.GroupBy(entry => entry.Port.Property), uses =>
        {
            var port = uses.First().Port;
            if (uses.Key.GetCustomAttribute<BorneByAttribute>() is not { } loss)
            {
                Assert.False(port.IsLoss, port.Name);
                return;
            }

            var measures = uses.SelectMany(use => use.Kind.Ports).Where(p => p.Aggregation != Aggregation.None);
            Assert.Empty(loss.CoveredBy.Except(linked).Except(measures.Select(p => p.Name)));
            Assert.True(port.Unit == Usd.Info || uses.All(use => loss.ShareOf.Any(n => use.Kind.IndexOf(n) >= 0)));
        });
    }

    private static RunOutcome Create(string limits)
    {
        var campaign = TestCampaigns.Parse($$"""
            version: 1
            campaign: losses
            paths: 64
            scenario:
              horizon: 1h
              tick: 12s
              instances:
                eth: {kind: gbm-market}
                pool: {kind: constant-product-venue, market: eth}
                feed: {kind: fixed-price-oracle, market: eth}
                vaults: {kind: cdp-lending, oracle: feed, router: pool, initialInsuranceFund: 1M USD, policy: top-up}
                perps: {kind: perpetual-margin, oracle: feed, router: pool, initialInsuranceFund: 5M USD}
                gmx: {kind: pool-perpetuals, oracle: feed, market: eth, pool: 10M USD, openInterestCap: 30M USD}
            uncertainties: {}
            measures: {both: perps.badDebt + perps.backstopLoss}
            limits: [{{limits}}]
            """);
        var estimates = campaign.Measures.SelectMany(
            measure => campaign.Statistics.Select(_ => Estimate.Exact(Amounts.GetValueOrDefault(measure.Name), 64)));
        return SampleAssessment.CreateOutcome(campaign, [new CellResult(0, [.. estimates], null)]);
    }

    private static IReadOnlyList<UncoveredLoss> FindLosses(ReportData data) =>
        UncoveredLoss.Find(data.Plan, data, data.Reported!);
}
