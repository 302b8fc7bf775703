using ScenarioGrid.Analysis;
using ScenarioGrid.Engine.Diagnostics;
using ScenarioGrid.Engine.Loading;
using ScenarioGrid.Engine.Statistics;
using ScenarioGrid.Models;
using ScenarioGrid.Tests.Engine.Simulation;

namespace ScenarioGrid.Tests.Engine.Loading;

/// <summary>Tests that variants of a hand-written system either mean what they state or are rejected.</summary>
[Trait("Run", "Nightly")]
public class OwnSystemTests
{
    private const string NoLimit = "limit: none, ";
    private const string Limits = "limit: both, dailyLimit: 10M USD, bucketCapacity: 5M USD, bucketRate: 200 USD/s, ";
    private const string Lenders = ", lenders: [aave, morpho]";
    private const string LaunchRate = ", launchRate: 1M /yr";

    private static readonly (string, string) TheftLimit =
        ("limits:\n", "limits:\n  - bridge.stolen.p50 < 20M USD\n  - bridge.annualLoss < 100M USD\n");

    private static readonly string Complete =
        File.ReadAllText(Path.Combine(Corpus.Root, "tests", "cases", "own-system.yaml"));

    [Theory]
    [InlineData("bridge: bridge, spot", "spot", "CONTRADICTION")]
    [InlineData(", spot: 2000 USD, par: 2000 USD, supply: 100k token", "", "CONTRADICTION")]
    [InlineData(", par: 2000 USD", "", "CONTRADICTION")]
    [InlineData("underlying: eth, ", "", "CONTRADICTION")]
    [InlineData("order-book-venue, market: xeth", "order-book-venue, market: eth", "CONTRADICTION")]
    [InlineData("tvl: 200M", "tvl: 2B", "CONTRADICTION")]
    [InlineData("tvl: 200M", "tvl: 20M", "CONTRADICTION")]
    [InlineData("tvl: 200M", "initialBacking: 50 %, tvl: 200M", "CONTRADICTION")]
    [InlineData("limits:", "presets: {proposal: {bridge.tvl: 2B USD}}\nlimits:", "CONTRADICTION")]
    [InlineData("limits:", "uncertainties: {bridge.tvl: [2B USD]}\nlimits:", "CONTRADICTION")]
    [InlineData(NoLimit, "dailyLimit: 10M USD, ", "NO_EFFECT")]
    [InlineData(NoLimit, "limit: governor, bucketCapacity: 5M USD, bucketRate: 1 USD/s, ", "NO_EFFECT")]
    [InlineData("limits:", "sweep: {bridge.dailyLimit: [1M USD, 2M USD]}\nlimits:", "NO_EFFECT")]
    [InlineData("borrowGap: 5 %", "ltv: 81 %", "RANGE")]
    [InlineData("borrowGap: 5 %", "borrowGap: 5 %, ltv: 70 %", "NO_EFFECT")]
    [InlineData("borrowGap: 5 %", "lltv: 80 %", "DUPLICATE")]
    [InlineData("limits:", "presets: {proposal: {aave.ltv: 78 %}}\nlimits:", "CONTRADICTION")]
    [InlineData("morpho-blue", "morpho-blue, ltv: 70 %", "NO_EFFECT")]
    [InlineData("debt: 50M", "debt: 500M", "CONTRADICTION")]
    [InlineData("debt: 50M", "debt: 190M", "CONTRADICTION")]
    [InlineData("market: eth, tvl", "market: xeth, tvl", "CONTRADICTION")]
    [InlineData(NoLimit, "limit: governor, ", "CONTRADICTION")]
    [InlineData(NoLimit, "limit: token-bucket, bucketCapacity: 5M USD, ", "CONTRADICTION")]
    [InlineData(NoLimit, "limit: both, dailyLimit: 10M USD, ", "CONTRADICTION")]
    [InlineData("limits:", "presets: {proposal: {bridge.limit: governor}}\nlimits:", "CONTRADICTION")]
    [InlineData("  stress:", "    safe: {kind: council-treasury, limit: both}\n  stress:", "CONTRADICTION")]
    [InlineData("router: pool, debt: 50M", "collateral: xeth, debt: 50M", "UNKNOWN_KEY")]
    [InlineData("router: pool, debt: 50M", "ruoter: pool, debt: 50M", "UNKNOWN_KEY")]
    [InlineData("router: pool, debt: 50M", "debt: 50M", "MISSING_KEY")]
    public void A_contradiction_is_one_error(string original, string replacement, string code) =>
        Assert.Equal([code], FindErrors(Edit((original, replacement))));

    [Theory]
    [InlineData(", supply: 100k token", "")]
    [InlineData("underlying: eth,", "underlying: eth-feed,")]
    [InlineData("supply: 100k token", "supply: 400k token, bridgedShare: 25 %")]
    [InlineData("spot: 2000 USD, par", "spot: 1900 USD, par")]
    [InlineData("limits:", "sweep: {aave.oracle: [feed, eth-feed], morpho.lltv: [77 %, 86 %]}\nlimits:")]
    [InlineData("debt: 50M", "debt: 130M")]
    [InlineData("tvl: 200M", "initialBacking: 50 %, tvl: 100M")]
    [InlineData(NoLimit, Limits)]
    [InlineData("limits:", "presets: {proposal: {bridge.limit: governor, bridge.dailyLimit: 1M USD}}\nlimits:")]
    [InlineData("  stress:", "    onward: {kind: multisig-bridge, market: xeth}\n  stress:")]
    public void A_consistent_variant_is_accepted(string original, string replacement) =>
        Assert.Empty(FindErrors(Edit((original, replacement))));

    [Theory]
    [InlineData("sweep: {bridge.limit: [none, governor]}")]
    [InlineData("current: {bridge.limit: governor}")]
    [InlineData("presets: {proposal: {bridge.limit: governor}}")]
    [InlineData("uncertainties: {bridge.limit: [governor]}")]
    public void The_size_of_a_limiter_is_accepted_if_any_configuration_uses_it(string section) =>
        Assert.Empty(FindErrors(Edit((NoLimit, "dailyLimit: 10M USD, ")) + section));

    [Theory]
    [InlineData("", "aave morpho")]
    [InlineData(", lenders: [morpho]", "morpho")]
    [InlineData(", lenders: []", "")]
    public void A_thief_uses_all_lenders_of_the_token_unless_the_file_lists_them(string written, string expected)
    {
        const string EtherLender = "    eth-pool: {kind: constant-product-venue, market: eth}\n"
            + "    other: {kind: cdp-lending, oracle: eth-feed, router: eth-pool}\n";

        var campaign = TestCampaigns.Parse(Edit((Lenders, written), ("  stress:", EtherLender + "  stress:")));

        var sale = campaign.Instances.Single(instance => instance.Kind.Name == "stolen-funds-sale");
        Assert.Equal(expected, string.Join(' ', sale.Slots.GetValueOrDefault("lenders", [])));
    }

    [Fact]
    public void Ltv_and_lltv_give_the_same_loans_as_a_threshold_and_a_gap()
    {
        var usual = CampaignRun.Means(Edit((NoLimit, Limits)));
        var other = CampaignRun.Means(
            Edit((NoLimit, Limits), ("borrowGap: 5 %", "ltv: 75 %"), ("liquidationThreshold", "lltv")));

        Assert.All(
            ["stolen-funds-sale.profit", "aave.capitalEfficiency", "morpho.capitalEfficiency"],
            measure => Assert.Equal(1, other(measure) / usual(measure), 1e-9));
    }

    [Theory]
    [Trait("Length", "Long")]
    [InlineData(NoLimit)]
    [InlineData(Lenders)]
    [InlineData(LaunchRate)]
    public void The_lender_loses_its_loans_and_its_cash_although_the_file_omits_a_key(string omitted)
    {
        const double Deposits = 50e6 / 0.7;

        var means = CampaignRun.Means(Edit((omitted, "")));

        Assert.Equal(Deposits, means("aave.badDebt"), 0.03 * Deposits);
    }

    [Theory]
    [Trait("Length", "Long")]
    [InlineData(NoLimit, RunStatus.Fail)]
    [InlineData("", RunStatus.Fail)]
    [InlineData(Limits + "immutable: true, ", RunStatus.Pass)]
    public async Task The_system_passes_only_with_a_limit_that_binds_its_signers(string limit, RunStatus expected) =>
        Assert.Equal(expected, await RunAsync(Edit((NoLimit, limit), TheftLimit)));

    [Fact]
    [Trait("Length", "Long")]
    public async Task A_shock_that_takes_too_few_keys_for_a_theft_does_not_pass()
    {
        var shock = ("crisis: nomad-2022, bridge: bridge", "shock: key-compromise, target: bridge, organisations: 1");

        Assert.NotEqual(RunStatus.Pass, await RunAsync(Edit(shock, (LaunchRate, ""))));
    }

    private static string Edit(params (string Original, string Replacement)[] edits)
    {
        var text = Complete;
        foreach (var (original, replacement) in edits)
        {
            Assert.Contains(original, text, StringComparison.Ordinal);
            text = text.Replace(original, replacement, StringComparison.Ordinal);
        }

        return text;
    }

    private static string[] FindErrors(string text)
    {
        var problems = new DiagnosticBag();
        CampaignFile.Read(text, BuiltInComponents.Catalog, problems);
        return [.. problems.Sorted().Select(error => error.Code)];
    }

    private static async Task<RunStatus> RunAsync(string text)
    {
        var result = await CampaignRunner.RunAsync(TestCampaigns.Parse(text), new CampaignRunOptions { Workers = 1 });
        return result.Assessment.Status;
    }
}
