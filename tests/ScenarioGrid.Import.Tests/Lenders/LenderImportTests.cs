using System.Numerics;
using System.Text.Json.Nodes;
using ScenarioGrid.Engine.Loading;
using ScenarioGrid.Import.Lenders;
using ScenarioGrid.Import.Results;
using ScenarioGrid.Import.Rpc;
using ScenarioGrid.Import.Tests.Nodes;
using ScenarioGrid.Models;

namespace ScenarioGrid.Import.Tests.Lenders;

/// <summary>The checks, the options and the files of a lender's import.</summary>
public sealed class LenderImportTests
{
    [Fact]
    public async Task One_missing_base_unit_of_debt_fails_the_import()
    {
        var aave = new FakeAave(borrowers: 1);
        aave.Node.Define(FakeAave.GetDebtToken(0), "scaledTotalSupply()", 1_000_000_001);

        var error = await Assert.ThrowsAsync<ImportException>(() => aave.ImportAsync());

        Assert.Equal(ImportFailure.InvalidData, error.Failure);
    }

    [Theory]
    [InlineData(0, 1.0001)]
    [InlineData(0, 0.9999)]
    [InlineData(1, 1.0001)]
    [InlineData(5, 0.99999)]
    public async Task A_pool_that_values_an_account_differently_fails_the_import(int word, double factor)
    {
        var aave = new FakeAave(borrowers: 1);
        double[] totals = [4000e8, 1000e8, 0, 8000, 7500, 3.2e18];
        totals[word] *= factor;
        aave.Node.Define(FakeAave.Pool, "getUserAccountData(address)", [.. totals.Select(total => (BigInteger)total)]);

        var error = await Assert.ThrowsAsync<ImportException>(() => aave.ImportAsync());

        Assert.Contains(aave.Borrowers[0].ToString(), error.Message, StringComparison.Ordinal);
    }

    [Fact]
    [Trait("Length", "Long")]
    public async Task A_list_of_borrowers_replaces_the_logs_and_gives_the_same_files()
    {
        var aave = new FakeAave();
        var scanned = ImportFiles.Format(await aave.ImportAsync());
        using var folder = new TempFolder();
        await File.WriteAllTextAsync(folder["positions.csv"], scanned["positions.csv"]);
        aave.Node.Requests.Clear();

        var listed = await aave.ImportAsync(new() { Borrowers = BorrowerFile.Read(folder["positions.csv"]) });

        Assert.Equal(scanned, ImportFiles.Format(listed));
        Assert.DoesNotContain("eth_getLogs", aave.Node.Requests);
    }

    [Fact]
    public async Task An_old_list_and_the_logs_since_then_complete_each_other()
    {
        var aave = new FakeAave();
        var options = new LenderOptions { Borrowers = aave.Borrowers[..30], FromBlock = 500 };

        var result = await aave.ImportAsync(options);

        Assert.Equal(60, ImportedBook.Read(result).Accounts.Count);
        await Assert.ThrowsAsync<ImportException>(() => aave.ImportAsync(options with { FromBlock = 501 }));
        await Assert.ThrowsAsync<ImportException>(() => aave.ImportAsync(options with { FromBlock = null }));
    }

    [Theory]
    [InlineData("0x12\n", ":1")]
    [InlineData("account\n\n0x0000000000000000000000000000000000000001\nalice\n", ":4")]
    [InlineData("0x87870Bca3F3fD6335C3F4ce8392D69350B4fA4e2", ":1")]
    [InlineData("account\n", "0 addresses")]
    [InlineData("\t0x12\n", ":1")]
    [InlineData("account;debt\n0x0000000000000000000000000000000000000001;0,5\n;\n0x12;1\n;\n", "list:4: ")]
    public void An_invalid_list_of_borrowers_is_rejected_with_the_line(string text, string expected)
    {
        using var folder = new TempFolder();
        File.WriteAllText(folder["list"], text);

        var error = Assert.Throws<ImportException>(() => BorrowerFile.Read(folder["list"]));

        Assert.Contains(expected, error.Message, StringComparison.Ordinal);
        Assert.DoesNotContain("list:2", error.Message, StringComparison.Ordinal);
    }

    [Fact]
    [Trait("Length", "Long")]
    public async Task Hostile_and_repeated_symbols_give_a_valid_campaign()
    {
        string[] symbols =
        [
            "=cmd|' /C calc'!A0", "a,b\n\"c\": {x", "", "WETH", "weth", "\u001b[2J", "1INCH", "BTC.b", "chain", "true",
            "null", "USD", FakeNode.Key, "USD₮0",
        ];

        var result = await new FakeAave(collaterals: symbols).ImportAsync();

        Assert.Equal(result.Warnings, ImportedBook.LoadCampaign(result).Warnings.Select(warning => warning.Message));
        Assert.Equal(symbols.Length + 1, ImportedBook.Read(result).Assets.Count);
        Assert.All(ImportFiles.Format(result).Values, text =>
        {
            Assert.Matches(@"^[ -~\n]*$", text);
            Assert.DoesNotContain(FakeNode.Key, text, StringComparison.Ordinal);
        });
    }

    [Fact]
    [Trait("Length", "Long")]
    public async Task A_market_with_the_most_reserves_gives_a_valid_campaign()
    {
        var symbols = Enumerable.Range(1, 127).Select(number => $"T{number}").ToArray();

        var result = await new FakeAave(borrowers: 140, symbols).ImportAsync();

        Assert.NotNull(ImportedBook.LoadCampaign(result));
        Assert.Equal(128, ImportedBook.Read(result).Assets.Count);
    }

    [Theory]
    [InlineData("", "e7")]
    [InlineData("=BTC.b, \"x\"\n{y}", "e7-btc-b-x-y")]
    [InlineData("PT-sUSDe Stablecoins Jul 2025", "e7-pt-susde-stablecoins-jul")]
    public async Task A_category_gets_a_safe_name_and_obeys_the_reserves_before_version_3_6(string label, string name)
    {
        var aave = new FakeAave(borrowers: 1);
        aave.AddCategory(label, collateralBitmap: 0b11, borrowableBitmap: 0b11);

        var mode = Assert.Single(ImportedBook.Read(await aave.ImportAsync()).Modes);

        Assert.Equal(name, mode.Name);
        Assert.Equal([1], mode.Collateral);
        Assert.Equal([0], mode.Borrowable);
    }

    [Fact]
    public async Task A_pool_need_not_report_its_supply_or_its_undefined_categories()
    {
        var aave = new FakeAave(borrowers: 1);
        aave.Node.Define(FakeNode.At(2001), "scaledTotalSupply()", _ => null)
            .Define(FakeAave.Pool, "getEModeCategoryData(uint8)", _ => null);

        Assert.Null(ImportedBook.Read(await aave.ImportAsync()).Assets[1].Supplied);
    }

    [Fact]
    public async Task An_unused_reserve_is_imported_unless_it_has_no_price()
    {
        var aave = new FakeAave(borrowers: 1, "WETH", "RETIRED", "NEW");
        BigInteger[] prices = [100_000_000, 200_000_000_000, 0, 1_000_000];
        aave.Node.Define(FakeAave.Oracle, "getAssetPrice(address)",
            words => FakeNode.Words(prices[(int)(words[0] - FakeAave.GetToken(0))]));

        var result = await aave.ImportAsync();

        Assert.Equal(["USDC", "WETH", "NEW"], ImportedBook.Read(result).Assets.Select(asset => asset.Name));
        Assert.Empty(result.Warnings);
    }

    [Fact]
    public async Task Collateral_without_a_price_is_worthless_unless_the_pool_values_it()
    {
        var aave = new FakeAave(borrowers: 1);
        aave.Node.Define(FakeAave.Oracle, "getAssetPrice(address)",
            words => words[0] == FakeAave.GetToken(0) ? FakeNode.Words(100_000_000) : null);
        await Assert.ThrowsAsync<ImportException>(() => aave.ImportAsync());
        aave.Node.Define(FakeAave.Pool, "getUserAccountData(address)", _ => null);

        var result = await aave.ImportAsync();

        Assert.Contains("WETH,1E-08,", result.Tables[0].Text, StringComparison.Ordinal);
        Assert.NotEmpty(ImportedBook.LoadCampaign(result).Warnings);
        Assert.Contains("no price", Assert.Single(result.Warnings), StringComparison.Ordinal);
    }

    [Theory]
    [InlineData(0, 10)]
    [InlineData(9, 10)]
    [InlineData(9, 7)]
    public async Task A_deficit_that_cannot_be_read_fails_the_import(int answering, int revision)
    {
        var aave = new FakeAave(borrowers: 1);
        aave.Node.Define(FakeAave.Pool, "POOL_REVISION()", revision);
        aave.Node.Define(FakeAave.Pool, "getReserveDeficit(address)",
            words => words[0] == FakeAave.GetToken(answering) ? FakeNode.Words(0) : null);

        await Assert.ThrowsAsync<ImportException>(() => aave.ImportAsync());
    }

    [Fact]
    public async Task Deficits_are_named_and_the_limit_of_the_starter_allows_for_them()
    {
        var aave = new FakeAave(borrowers: 1);
        aave.Node.Define(FakeAave.Pool, "getReserveDeficit(address)", 1_000_000_000);

        var result = await aave.ImportAsync();

        Assert.EndsWith("2M USD in WETH, 1000 USD in USDC.", result.Summary, StringComparison.Ordinal);
        Assert.Matches(@"badDebt.p95 < 2\.?0010[1-9]", result.Campaign);

        // The fake node's WETH is not at the known address.
        Assert.Contains("--accept WETH=", result.Advice, StringComparison.Ordinal);
    }

    [Theory]
    [InlineData(0b100, true)]
    [InlineData(0b110, false)]
    public async Task A_lender_with_one_oracle_accepts_only_modes_of_other_collateral(int collateral, bool isAccepted)
    {
        var aave = new FakeAave(borrowers: 1, "WETH", "WBTC");
        aave.AddCategory("BTC", collateral, borrowableBitmap: 0b001);
        using var folder = new TempFolder();
        ImportFiles.Write(ImportFiles.Format(await aave.ImportAsync()), folder.Path);
        await File.WriteAllTextAsync(folder["pair.yaml"], """
            version: 1
            campaign: pair
            seed: 1
            paths: 8
            include: [instances.yaml]
            scenario:
              horizon: 1h
              instances:
                eth: {kind: gbm-market, spot: 2000 USD}
                feed: {kind: push-feed, market: eth}
                venue: {kind: aggregator-venue, market: eth}
                lending: {oracle: feed, router: venue}
            """);

        var error = Record.Exception(() => CampaignLoader.Load(folder["pair.yaml"], BuiltInComponents.Catalog));

        Assert.True(isAccepted == error is null, error?.Message);
    }

    [Fact]
    public async Task Only_a_known_stablecoin_at_par_is_assumed_to_be_constant()
    {
        var aave = new FakeAave(collaterals: ["WETH", "wstETH", "sUSDe", "DAI", "weETH"]);

        var result = await aave.ImportAsync(new() { Follows = new Dictionary<string, string> { ["WEETH"] = "eth" } });

        var factors = ImportedBook.Read(result).Assets.Select(asset => asset.Factor);
        Assert.Equal(["USD", "ETH", "WSTETH", "SUSDE", "DAI", "ETH"], factors);
        Assert.Contains("name: wsteth-depeg", result.Campaign, StringComparison.Ordinal);
    }

    [Fact]
    public async Task The_starter_of_another_chain_does_not_get_the_depth_of_Ethereum()
    {
        var result = await new FakeAave(collaterals: ["WETH"]).ImportAsync();

        Assert.Matches(" eth: .*assetClass: major", result.Campaign);
        Assert.DoesNotContain("depthAt2Percent: 26M USD", result.Campaign, StringComparison.Ordinal);
    }

    [Fact]
    public async Task An_untested_revision_is_marked_as_assumed_with_a_warning()
    {
        var aave = new FakeAave();
        aave.Node.Define(FakeAave.Pool, "POOL_REVISION()", 11);

        var result = await aave.ImportAsync();

        Assert.Equal(Origin.Assumed, result.Instances[0].Parameters.Items.Single(item => item.Name == "rules").Origin);
        Assert.Single(result.Warnings);
    }

    [Fact]
    public async Task An_oracle_in_another_currency_needs_the_price_of_that_currency()
    {
        var aave = new FakeAave();
        aave.Node.Define(FakeAave.Oracle, "BASE_CURRENCY()", FakeNode.At(9));

        await Assert.ThrowsAsync<ImportException>(() => aave.ImportAsync());
        var result = await aave.ImportAsync(new() { QuotePrice = 3 });

        Assert.Equal([3, 6000], ImportedBook.Read(result).GetPrices());
    }

    [Theory]
    [InlineData(1_713_000_000, 1713 * (2000 + 1))]
    [InlineData(17_000, 0)]
    public async Task A_deficit_is_bad_debt_unless_it_is_dust_and_a_grace_period_is_stated(long deficit, double dollars)
    {
        var aave = new FakeAave();
        aave.Node.Define(FakeAave.Pool, "getReserveDeficit(address)", deficit)
            .Define(FakeAave.Pool, "getLiquidationGracePeriod(address)", aave.Node.Timestamp + 60);

        var campaign = ImportedBook.LoadCampaign(await aave.ImportAsync());

        var lender = campaign.Instances.Single(instance => instance.Name == "lending");
        Assert.Equal(dollars, lender.Values[lender.Kind.IndexOf("initialBadDebt")], tolerance: 1.5);
        Assert.Equal("INPUT_DATA", Assert.Single(campaign.Warnings).Code);
        Assert.Contains("grace period", campaign.Description, StringComparison.Ordinal);
    }

    [Fact]
    [Trait("Length", "Long")]
    public async Task An_update_keeps_the_campaign_names_the_new_block_and_loses_no_edit()
    {
        var aave = new FakeAave();
        using var folder = new TempFolder();
        ImportFiles.Write(ImportFiles.Format(await aave.ImportAsync()), folder.Path);
        await File.AppendAllTextAsync(folder[ImportFiles.Campaign], "extraPaths: 0\n");
        aave.Node.LatestBlock = 1234;

        ImportFiles.CheckUpdate(folder.Path, FakeAave.Pool);
        ImportFiles.Update(ImportFiles.Format(await aave.ImportAsync()), folder.Path);

        var campaign = CampaignLoader.Load(folder[ImportFiles.Campaign], BuiltInComponents.Catalog);
        Assert.Contains("block 1234 ", campaign.Description, StringComparison.Ordinal);
        Assert.DoesNotContain("block 1000 ", campaign.Text, StringComparison.Ordinal);
        Assert.Contains("extraPaths:", campaign.Text, StringComparison.Ordinal);
        Assert.Throws<ImportException>(() => ImportFiles.CheckUpdate(folder.Path, FakeAave.Oracle));
        await File.AppendAllTextAsync(folder["assets.csv"], "\n");
        Assert.Throws<ImportException>(() => ImportFiles.CheckUpdate(folder.Path, FakeAave.Pool));
    }

    [Fact]
    public async Task An_update_does_not_replace_a_file_of_the_user_with_a_new_table()
    {
        using var folder = new TempFolder();
        var files = ImportFiles.Format(await new FakeAave().ImportAsync());
        ImportFiles.Write(files, folder.Path);
        await File.WriteAllTextAsync(folder["further.csv"], "mine");
        files.Add("further.csv", "imported");

        Assert.Throws<ImportException>(() => ImportFiles.Update(files, folder.Path));

        Assert.Equal("mine", await File.ReadAllTextAsync(folder["further.csv"]));
        Assert.True(File.Exists(folder[ImportFiles.Instances]));
    }

    [Fact]
    public async Task The_starter_raises_the_price_of_a_volatile_debt()
    {
        var follows = new Dictionary<string, string> { ["USDC"] = "EUR", ["WETH"] = "USD" };

        var result = await new FakeAave().ImportAsync(new() { Follows = follows });

        Assert.Contains("market: eur, size: +30 %", result.Campaign, StringComparison.Ordinal);
        Assert.NotNull(ImportedBook.LoadCampaign(result));
    }

    [Fact]
    public async Task The_provenance_has_the_block_and_an_origin_for_every_column()
    {
        var aave = new FakeAave();
        aave.AddCategory("ETH", collateralBitmap: 0b10, borrowableBitmap: 0b01);

        var files = ImportFiles.Format(await aave.ImportAsync());

        var provenance = JsonNode.Parse(files[ImportFiles.Provenance])!;
        Assert.Equal([31_337, 1000], [(int)provenance["chainId"]!, (int)provenance["blockNumber"]!]);
        Assert.Contains((string)provenance["blockHash"]!, files[ImportFiles.Instances], StringComparison.Ordinal);
        foreach (var table in provenance["tables"]!.AsArray())
        {
            var described = table!["columns"]!.AsArray().SelectMany(column => ((string)column!["name"]!).Split(", "));
            Assert.Equal(files[(string)table["file"]!].Split('\n')[0].Split(',').Order(), described.Order());
        }
    }
}
