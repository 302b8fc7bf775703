using System.Globalization;
using System.Text.Json.Nodes;
using ScenarioGrid.Analysis;
using ScenarioGrid.Import.Chains;
using ScenarioGrid.Import.Feeds;
using ScenarioGrid.Import.Governance;
using ScenarioGrid.Import.Pools;
using ScenarioGrid.Import.Results;
using ScenarioGrid.Import.Rpc;
using ScenarioGrid.Import.Tests.Nodes;

namespace ScenarioGrid.Import.Tests.Contracts;

/// <summary>Imports of the makers' own pools, Safes, governors and feed on anvil.</summary>
[Trait("Length", "Long")]
[Trait("Run", "Nightly")]
public sealed class RealContractImportTests(RealContractImportTests.Chain chain)
    : IClassFixture<RealContractImportTests.Chain>
{
    private const double EtherPrice = 2000;

    [SkippableTheory]
    [InlineData("pair", 1)]
    [InlineData("dollarPool", 1)]
    [InlineData("etherPool", EtherPrice)]
    public async Task An_imported_pool_starts_with_the_depth_of_the_real_one(string name, double quotePrice)
    {
        var result = await ImportAsync(name);
        var campaign = result.LoadPool();
        var swaps = chain.Description[name]!["swaps"]!.AsArray();

        Assert.Equal(8, swaps.Count);
        Assert.Equal(2, result.Checks.Count(check => check.Contains("balance", StringComparison.Ordinal)));
        foreach (var swap in swaps)
        {
            var isSale = (bool)swap!["isSale"]!;
            var amount = (double)swap["amount"]!;
            var expected = (double)swap["received"]!;
            var actual = isSale
                ? campaign.Trade(true, amount) / quotePrice
                : campaign.Trade(false, amount * quotePrice);

            // The contracts round both the fee and the output. One unit of WBTC is 3e-8 of the smallest swaps.
            Assert.Equal(expected, actual, 1e-7 * expected);
        }
    }

    [SkippableFact]
    public async Task A_Safe_is_imported_with_all_modules_and_its_guard()
    {
        var result = await ImportAsync("extendedSafe");
        var expected = chain.Description["extendedSafe"]!;

        Assert.Equal("12", result.GetParameter("safe", "signers").Value);
        Assert.Equal("9", result.GetParameter("safe", "threshold").Value);
        Assert.Equal(expected["modules"]!.AsArray().Select(module => $"{Parse(module)}").Order(),
            result.GetFact("modules").Value.Split(", ").Order());
        Assert.Equal($"{Parse(expected["guard"])}", result.GetFact("guard").Value);
        Assert.Contains(result.Warnings, text => text.Contains($"{GetAddress("safe")}", StringComparison.Ordinal));
        Assert.Equal("none", (await ImportAsync("safe")).GetFact("modules").Value);
    }

    [SkippableTheory]
    [InlineData("timeGovernor", "1h 3d 1h 400000 token", "2000000")]
    [InlineData("alphaGovernor", "12s 8064min 2d 40000000 token", "400000000")]
    public async Task A_governor_is_imported_with_its_timelock(string name, string settings, string treasury)
    {
        var result = await ImportAsync(name);
        string[] parameters = ["votingDelay", "votingPeriod", "timelock", "quorum"];

        Assert.Equal(settings, string.Join(' ', parameters.Select(key => result.GetParameter("dao", key).Value)));
        Assert.Equal(treasury, result.GetFact("treasuryTokens").Value);
        Assert.Single(result.Checks);
    }

    [SkippableFact]
    public async Task A_governor_that_counts_blocks_gets_the_chains_block_time()
    {
        var period = (await ImportAsync("blockGovernor")).GetParameter("dao", "votingPeriod");
        var expected = (long)Math.Ceiling(504 * (double)chain.Description["blockTime"]!);

        Assert.Equal((ValueText.Duration(expected), Origin.Estimated), (period.Value, period.Origin));
    }

    [SkippableFact]
    public async Task A_feed_is_imported_with_exactly_the_answers_of_both_phases()
    {
        var result = await ImportAsync("feed");
        var expected = chain.Description["feed"]!["answers"]!.AsArray()
            .Select(answer => (ValueText.Time((long)answer!["time"]!), (double)answer["price"]!));

        Assert.Equal(expected,
            result.GetRows("rounds.csv").Select(row => (row[2], double.Parse(row[3], CultureInfo.InvariantCulture))));
        Assert.Equal("1h", result.GetParameter("feed", "heartbeat").Value);
        Assert.Equal("0.5 %", result.GetParameter("feed", "deviation").Value);
        Assert.Equal("10 USD", result.GetParameter("feed", "minAnswer").Value);
    }

    [SkippableTheory]
    [InlineData("pair")]
    [InlineData("dollarPool")]
    [InlineData("extendedSafe")]
    [InlineData("blockGovernor")]
    [InlineData("alphaGovernor")]
    [InlineData("feed")]
    public async Task The_files_are_identical_behind_a_limiting_proxy(string name)
    {
        using var proxy = new LimitingProxy { MaxRequestLength = 20_000 };
        var direct = await ImportAsync(name);
        var limited = await CreateImporter(name, GetAddress(name)).RunAsync(chain.CreateOptions(proxy));

        Assert.Equal(ImportFiles.Format(direct), ImportFiles.Format(limited));
        Assert.True(proxy.RequestCount > direct.RequestCount);
    }

    [SkippableTheory]
    [InlineData("pair")]
    [InlineData("dollarPool")]
    [InlineData("safe")]
    [InlineData("timeGovernor")]
    [InlineData("feed")]
    public async Task Every_other_kind_of_contract_is_rejected(string name)
    {
        string[] kinds = ["pair", "dollarPool", "safe", "timeGovernor", "feed"];
        Address[] others =
        [
            .. kinds.Where(kind => kind != name).Select(GetAddress),
            Parse(chain.Description["token"]), Parse(chain.Description["safeSingleton"]),
        ];
        foreach (var address in others)
        {
            var importer = CreateImporter(name, address);
            var error = await Assert.ThrowsAsync<ImportException>(() => importer.RunAsync(chain.CreateOptions()));
            Assert.Equal(ImportFailure.InvalidInput, error.Failure);
        }
    }

    [SkippableTheory]
    [InlineData("etherPool", 80)]
    [InlineData("safe", 80)]
    [InlineData("timeGovernor", 192)]
    [InlineData("feed", 80)]
    public async Task A_starter_campaign_finds_a_configuration_that_passes(string name, int paths)
    {
        var campaign = (await ImportAsync(name)).LoadCampaign($"paths={paths}", "extraPaths=0");
        var result = await CampaignRunner.RunAsync(campaign);

        Assert.Equal(0, result.Assessment.Counts.Errors);
        Assert.Contains(result.Frontier.Cells, cell => cell.MeetsLimits);
    }

    private static Address Parse(JsonNode? text) => Address.Parse((string)text!);

    private static Importer CreateImporter(string name, Address address) => name switch
    {
        "pair" => new PoolImporter(PoolImporter.UniswapV2, address),
        "dollarPool" => new PoolImporter(PoolImporter.UniswapV3, address),
        "etherPool" => new PoolImporter(PoolImporter.UniswapV3, address) { Quote = "WETH", QuotePrice = EtherPrice },
        "safe" or "extendedSafe" => new SafeImporter(address),
        "alphaGovernor" => new GovernorImporter(address) { BlockSeconds = 12 },
        "feed" => new ChainlinkImporter(address),
        _ => new GovernorImporter(address),
    };

    private Address GetAddress(string name) => Parse(chain.Description[name]!["address"]);

    private Task<ImportResult> ImportAsync(string name) =>
        CreateImporter(name, GetAddress(name)).RunAsync(chain.CreateOptions());

    public sealed class Chain() : LocalChain("imports/contracts.mjs");
}
