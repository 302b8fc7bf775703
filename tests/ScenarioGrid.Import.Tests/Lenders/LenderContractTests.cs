using ScenarioGrid.Analysis;
using ScenarioGrid.Import.Chains;
using ScenarioGrid.Import.Lenders;
using ScenarioGrid.Import.Results;
using ScenarioGrid.Import.Rpc;
using ScenarioGrid.Import.Tests.Nodes;

namespace ScenarioGrid.Import.Tests.Lenders;

/// <summary>Aave 3.0, Aave 3.6 and Morpho Blue with borrowers and a year of interest.</summary>
public sealed class LenderChain() : LocalChain("imports/lenders.mjs");

/// <summary>The tests that share one <see cref="LenderChain"/>, and run one at a time.</summary>
[CollectionDefinition(nameof(LenderChain))]
public sealed class LenderChainUsers : ICollectionFixture<LenderChain>;

/// <summary>Imports of the lenders' real contracts.</summary>
[Trait("Length", "Long")]
[Collection(nameof(LenderChain))]
[Trait("Run", "Nightly")]
public sealed class LenderContractTests(LenderChain chain)
{
    [SkippableTheory]
    [InlineData("3.0", 2e-4)]
    [InlineData("3.6", 1e-6)]
    public async Task Imported_health_factors_match_those_of_Aave(string version, double tolerance)
    {
        var expected = chain.Description[version]!["accounts"]!.AsObject();

        var book = ImportedBook.Read(await ImportAsync(version));

        Assert.Equal(expected.Select(pair => pair.Key).Order(), book.Accounts.Select(account => account.Id).Order());
        Assert.Contains(GetAccount("delegator"), expected.Select(pair => pair.Key));
        Assert.DoesNotContain(GetAccount("repaid"), expected.Select(pair => pair.Key));
        Assert.Contains(book.Accounts, account => account.Holdings.Any(holding => holding.Threshold == 0.95));

        // The contract rounds the debt of the dust account, which is three base units, by a large fraction.
        foreach (var account in book.Accounts.Where(account => account.Id != GetAccount("dust")))
        {
            var value = book.Evaluate(account, book.GetPrices());
            AssertClose((double)expected[account.Id]!["health"]!, value.HealthFactor, tolerance);
            AssertClose((double)expected[account.Id]!["collateral"]!, value.Pledged, 1e-6);
        }
    }

    [SkippableTheory]
    [InlineData("3.0")]
    [InlineData("3.6")]
    public async Task The_terms_of_the_reserves_are_those_that_were_configured(string version)
    {
        var result = await ImportAsync(version);

        var assets = ImportedBook.Read(result).Assets.ToDictionary(asset => asset.Name);
        var link = assets["LINK"];
        Assert.Equal([15, 0.66, 0.71, 0.07], [link.Price, link.LoanToValue ?? 0, link.Threshold, link.Bonus]);
        Assert.Equal([5e6, null, 0.1], [link.SupplyCap, link.BorrowCap, link.ProtocolFee]);
        Assert.Equal(8e6, assets["DAI"].BorrowCap);
        var parameters = result.Instances[0].Parameters.Items.ToDictionary(item => item.Name, item => item.Value);
        Assert.Equal($"aave-{version}", parameters["rules"]);
        Assert.Equal((0.8, 0.75), (link.Rates?.Kink, link.Rates?.SlopeHigh));
        Assert.Empty(result.Warnings);
    }

    [SkippableTheory]
    [InlineData("3.0")]
    [InlineData("3.6")]
    public async Task The_starter_campaign_begins_with_the_debt_and_collateral_of_the_chain(string version)
    {
        var accounts = chain.Description[version]!["accounts"]!.AsObject();
        string[] firstMoment =
        [
            "scenario.horizon=0.001s", "scenario.tick=0.001s", "scenario.stress=[]", "paths=8", "limits=[]",
            "uncertainties={}", "labels={}",
            "assumptions={}", "labels={}",
            "objectives={debt: minimise lending.debt.mean, collateral: maximise lending.collateralValue.mean}",
        ];
        var campaign = ImportedBook.LoadCampaign(await ImportAsync(version), firstMoment);

        var run = await CampaignRunner.RunAsync(campaign, new CampaignRunOptions { Workers = 1 });

        double Sum(string name) => accounts.Sum(pair => (double)pair.Value![name]!);
        AssertClose(Sum("debt"), run.GetEstimate(0, "lending.debt.mean").Value, 1e-6);
        AssertClose(Sum("collateral"), run.GetEstimate(0, "lending.collateralValue.mean").Value, 1e-5);
    }

    [SkippableTheory]
    [InlineData("dollarMarket", null, 40_000, 0.86)]
    [InlineData("etherMarket", 2000.0, 2300, 0.945)]
    public async Task Imported_Morpho_debts_are_the_amounts_that_repay_them(
        string market, double? quotePrice, double collateralPrice, double lltv)
    {
        var debts = chain.Description[market]!["debts"]!.AsObject();

        var result = await ImportAsync(market, options: new() { QuotePrice = quotePrice });

        var book = ImportedBook.Read(result);
        Assert.Equal(debts.Count, book.Accounts.Count);
        Assert.All(book.Accounts, row => AssertClose((double)debts[row.Id]!, row.Holdings[1].Borrowed, 1e-15));
        AssertClose(collateralPrice, book.Assets[0].Price, 1e-15);
        Assert.Equal(lltv, book.Assets[0].Threshold);
        var loan = book.Assets[1];
        AssertClose(debts.Sum(pair => (double)pair.Value!), loan.Borrowed ?? 0, 1e-9);
        AssertClose(loan.Cash + loan.Borrowed ?? 1, loan.Supplied ?? 0, 1e-12);
        Assert.Equal([false, true], book.Assets.Select(asset => asset.IsBorrowable));
        Assert.NotNull(loan.Rates);

        // The local chain has no Public Allocator.
        Assert.Null(loan.Reallocatable);
        Assert.Contains("reallocatable", $"{Assert.Single(ImportedBook.LoadCampaign(result).Warnings)}");
    }

    [SkippableTheory]
    [InlineData("3.0")]
    [InlineData("3.6")]
    [InlineData("dollarMarket")]
    public async Task The_files_are_identical_behind_a_limiting_provider(string market)
    {
        using var proxy = new LimitingProxy();

        var direct = await ImportAsync(market);
        var limited = await ImportAsync(market, proxy);

        Assert.Equal(ImportFiles.Format(direct), ImportFiles.Format(limited));
        Assert.True(limited.RequestCount > direct.RequestCount);
    }

    [SkippableTheory]
    [InlineData("3.0")]
    [InlineData("3.6")]
    [InlineData("dollarMarket")]
    public async Task Logs_that_a_provider_silently_omits_cause_an_error_that_names_the_debt(string market)
    {
        using var proxy = new LimitingProxy { MaxLogs = 5 };

        var error = await Assert.ThrowsAsync<ImportException>(() => ImportAsync(market, proxy));

        Assert.Equal(ImportFailure.InvalidData, error.Failure);
        Assert.Matches(@"USDC debt of \S+ USD is missing", error.Message);
    }

    [SkippableFact]
    public async Task A_missing_borrower_at_a_stable_rate_is_detected()
    {
        var accounts = chain.Description["3.0"]!["accounts"]!.AsObject().Select(pair => pair.Key);
        Address[] others = [.. accounts.Except([GetAccount("stable")]).Select(Address.Parse)];

        var error = await Assert.ThrowsAsync<ImportException>(
            () => ImportAsync("3.0", options: new() { Borrowers = others }));

        Assert.Matches(@"DAI debt of 7\S+ USD is missing", error.Message);
    }

    [SkippableFact]
    public async Task A_token_an_unknown_market_and_a_missing_price_are_invalid_input()
    {
        var token = Address.Parse(GetAccount("token"));
        var morpho = Address.Parse(GetAccount("morpho"));
        var id = (string)chain.Description["etherMarket"]!["id"]!;
        Importer[] importers =
        [
            new AaveImporter(token, new()), new MorphoImporter(token, id, new()), new MorphoImporter(morpho, id, new()),
            new MorphoImporter(morpho, "0x" + new string('1', 64), new()),
        ];

        foreach (var importer in importers)
        {
            var error = await Assert.ThrowsAsync<ImportException>(() => importer.RunAsync(chain.CreateOptions()));
            Assert.Equal(ImportFailure.InvalidInput, error.Failure);
        }
    }

    private static void AssertClose(double expected, double actual, double relativeTolerance) =>
        Assert.Equal(expected, actual, relativeTolerance * expected);

    private string GetAccount(string name) => Address.Parse((string)chain.Description[name]!).ToString();

    private Task<ImportResult> ImportAsync(string market, LimitingProxy? proxy = null, LenderOptions? options = null)
    {
        var description = chain.Description[market]!;
        Importer importer = description["pool"] is { } pool
            ? new AaveImporter(Address.Parse((string)pool!), options ?? new())
            : new MorphoImporter(Address.Parse(GetAccount("morpho")), (string)description["id"]!, options ?? new());
        return importer.RunAsync(chain.CreateOptions(proxy));
    }
}
