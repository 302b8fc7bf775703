using System.Numerics;
using ScenarioGrid.Import.Chains;
using ScenarioGrid.Import.Results;
using ScenarioGrid.Import.Rpc;

namespace ScenarioGrid.Import.Lenders;

/// <summary>Imports the borrowers, the reserves, the modes and the rules of an Aave v3 pool.</summary>
/// <param name="pool">The Pool contract.</param>
/// <param name="options">The sources of borrowers, the price factors and the venues.</param>
public sealed class AaveImporter(Address pool, LenderOptions options) : Importer(Kind, pool)
{
    public const string Kind = "aave-v3";

    /// <summary>The values of POOL_REVISION in the versions against which the rules are tested.</summary>
    private const int Revision30 = 1;

    private const int Revision36 = 10;

    /// <summary>Version 3.3 began to record deficits.</summary>
    private const int Revision33 = 7;

    /// <summary>Version 3.5 stopped rounding an account's mean threshold.</summary>
    private const int Revision35 = 9;

    /// <summary>Version 3.7 removed isolation mode, and no longer asks the sentinel that its provider may name.
    /// </summary>
    private const int Revision37 = 11;

    /// <summary>The supply of a stable debt token accrues at a mean rate, so it only approximates the sum.</summary>
    private const int StableToleranceDivisor = 1000;

    private const int MaxSentinelGrace = 86_400;

    /// <summary>
    /// The sum of deficits, in dollars, below which it is dust (assumed). Dust would make any loss seem certain.
    /// </summary>
    private const double DustDeficit = 100;

    /// <summary>The error in the mean borrow rate per year from which the import warns.</summary>
    private const double MaxRateDifference = 0.05;

    /// <summary>Returns the event that names a debtor. The debtor is onBehalfOf, who may not be the caller.</summary>
    internal static AccountEvent GetBorrowEvent(Address pool) =>
        new(pool, "Borrow(address,address,address,uint256,uint8,uint256,uint16)", AccountTopic: 2);

    private protected override async Task ReadAsync(ChainReader chain, ImportResult result)
    {
        var head = await chain.CallEachAsync(Address, "getReservesList()", "ADDRESSES_PROVIDER()", "POOL_REVISION()");
        if (!head.All(call => call.Succeeded))
        {
            throw WrongContract("an Aave v3 Pool", "give the address that getPool() of PoolAddressesProvider returns");
        }

        var revision = head[2].GetInteger(0, 0, int.MaxValue);
        var provider = await chain.CallEachAsync(head[1].GetAddress(), "getPriceOracle()", "getPriceOracleSentinel()");
        var oracle = provider[0].GetAddress();
        var toDollars = await ReadCurrencyAsync(chain, oracle);
        var reserves = await AaveReserve.ReadAsync(
            chain, Address, oracle, head[0].GetAddresses(0, AaveReserve.MaxCount), hasCeilings: revision < Revision37);
        if (revision >= Revision33 && reserves is [{ Deficit: null }, ..])
        {
            throw head[2].Invalid("a revision that records deficits, but getReserveDeficit() does not answer");
        }

        var accounts = await BorrowerSearch.RunAsync(chain, GetBorrowEvent(Address), options,
            candidates => AaveAccount.ReadAsync(chain, Address, reserves, candidates),
            found => reserves.Select(reserve => FindGap(reserve, found, toDollars)).OfType<string>());
        var stable = reserves.Any(reserve => reserve.StableDebt > 0) ? " Stable debts agree within 0.1 %." : "";
        result.AddCheck($"The scaled debts add up exactly to the debt token's supply in all {reserves.Length} reserves."
            + stable);

        var book = new AaveBook(reserves, accounts, await AaveCategory.ReadAsync(chain, Address), toDollars);
        var files = new LenderFiles(result, [.. book.Reserves.Select(reserve => reserve.Token)], book.Book, options);
        result.AddCheck(book.Verify(roundsThreshold: revision < Revision35));
        result.Facts.Read("revision", $"{revision}", "POOL_REVISION()").Read("oracle", $"{oracle}", "getPriceOracle()");
        DescribeColumns(files);
        AddRules(files.Parameters, result, revision, hasDeficits: reserves[0].Deficit is not null);
        AddDeficits(result, files, reserves, toDollars);
        AddInterest(result, files.Parameters, book);
        await AddSentinelAsync(chain, files.Parameters, revision < Revision37 ? provider[1].GetAddress() : default);
        DescribeReserves(result, reserves, book);
        await files.AddCampaignAsync(chain);
    }

    private static string? FindGap(AaveReserve reserve, AaveAccount[] accounts, Func<double, double> toDollars)
    {
        var missing = reserve.ScaledDebt;
        var missingStable = reserve.StableDebt;
        foreach (var balance in accounts.SelectMany(account => account.Balances).Where(item => item.Reserve == reserve))
        {
            missing -= balance.ScaledDebt;
            missingStable -= balance.StableDebt;
        }

        if (missing.IsZero && BigInteger.Abs(missingStable) <= reserve.StableDebt / StableToleranceDivisor)
        {
            return null;
        }

        var tokens = reserve.ToTokens(missing, reserve.DebtIndex) + reserve.Token.ToTokens(missingStable);
        var dollars = ValueText.Dollars(toDollars(Math.Abs(tokens) * (double)reserve.GetPrice()));
        return $"{reserve.Token.Symbol} debt of {dollars} is {(tokens < 0 ? "in excess" : "missing")}";
    }

    private static void AddRules(ValueList parameters, ImportResult result, long revision, bool hasDeficits)
    {
        // Version 3.3 introduced deficits together with the liquidation rules that 3.6 has.
        var rules = hasDeficits ? "aave-3.6" : "aave-3.0";
        if (revision == (hasDeficits ? Revision36 : Revision30))
        {
            parameters.Read("rules", rules, $"POOL_REVISION() is {revision}");
            return;
        }

        parameters.Assume("rules", rules, $"the nearest rules to those of revision {revision}");
        result.Warn($"The pool has revision {revision}. The rules {rules} are the nearest, but only the revisions "
            + $"{Revision30} and {Revision36} were tested against the contracts.");
    }

    /// <summary>Adds the losses that the pool has realised and not covered.</summary>
    private static void AddDeficits(
        ImportResult result, LenderFiles files, AaveReserve[] reserves, Func<double, double> toDollars)
    {
        var deficits = new List<(string Symbol, double Dollars)>();
        foreach (var reserve in reserves.Where(reserve => reserve.Deficit > 0))
        {
            var tokens = reserve.Token.ToTokens(reserve.Deficit!.Value);
            if (reserve.HasPrice)
            {
                deficits.Add((reserve.Token.Symbol, toDollars(tokens * (double)reserve.GetPrice())));
            }
            else
            {
                var amount = $"{ValueText.Number(tokens)} {reserve.Token.Symbol}";
                result.Warn($"Bad debt omits a deficit of {amount}, because the token has no price.");
            }
        }

        var dollars = deficits.Sum(deficit => deficit.Dollars);
        if (dollars >= DustDeficit)
        {
            files.RealisedBadDebt = Math.Ceiling(dollars);
            var parts = deficits.OrderByDescending(deficit => deficit.Dollars)
                .Select(deficit => $"{ValueText.Dollars(deficit.Dollars)} in {deficit.Symbol}");
            result.Summary += $" Deficits count as bad debt that is already realised: {string.Join(", ", parts)}.";
        }

        if (reserves[0].Deficit is not null)
        {
            files.Parameters.Read("initialBadDebt", $"{ValueText.Exact(files.RealisedBadDebt)} USD",
                $"getReserveDeficit() times getAssetPrice(), or 0 below {ValueText.Dollars(DustDeficit)}");
        }
    }

    /// <summary>Adds the rates of the reserve with the most debt, for reserves without their own.</summary>
    private static void AddInterest(ImportResult result, ValueList parameters, AaveBook book)
    {
        var debts = book.Reserves
            .Zip(book.Book.Assets, (item, asset) => (Reserve: item, Value: item.Debt * asset.Price)).ToArray();
        var reserve = debts.MaxBy(debt => debt.Value).Reserve;
        var source = $"the value of {reserve.Token.Symbol}, which has the most debt, is used where a reserve has none";
        static double GetUtilisation(AaveReserve item) =>
            item.Debt > 0 ? item.Debt / (item.Debt + item.Token.ToTokens(item.Cash)) : 0;

        if (reserve.Rates is not { } curve)
        {
            result.Warn($"The rate strategy of {reserve.Token.Symbol} is unknown, so the rates are assumed.");
            return;
        }

        if (book.Book.Assets.Any(asset => asset is { Borrowed: > 0, Rates: null }))
        {
            curve.AddTo(parameters, Origin.Estimated, source);
        }

        var meanRate = debts.Sum(debt => debt.Value * debt.Reserve.BorrowRate) / debts.Sum(debt => debt.Value);
        var simulated = debts.Sum(d => d.Value * (d.Reserve.Rates ?? curve).GetRate(GetUtilisation(d.Reserve)))
            / debts.Sum(debt => debt.Value);
        if (Math.Abs(simulated - meanRate) > MaxRateDifference)
        {
            result.Warn($"Debts start at a mean rate of {ValueText.Percent(simulated)} a year, but "
                + $"their mean rate on the chain is {ValueText.Percent(meanRate)}.");
        }
    }

    private static async Task AddSentinelAsync(ChainReader chain, ValueList parameters, Address sentinel)
    {
        if (!sentinel.IsZero)
        {
            var grace = await chain.CallAsync(sentinel, "getGracePeriod()");
            var seconds = grace.GetInteger(0, 0, MaxSentinelGrace);
            parameters.Read("sentinelGrace", $"{seconds}s", "getGracePeriod() of the price oracle sentinel");
        }
    }

    private static void DescribeReserves(ImportResult result, AaveReserve[] all, AaveBook book)
    {
        foreach (var reserve in all)
        {
            var symbol = reserve.Token.Symbol;
            if (reserve.PriceSource is { } source)
            {
                result.Facts.Read($"{symbol}.priceSource", source.ToString(), "getSourceOfAsset()");
            }

            if (reserve.PriceDescription.Length > 0)
            {
                OracleFacts.AddLabel(result, symbol, reserve.PriceDescription);
            }

            if (reserve.FeedDescription.Length > 0)
            {
                OracleFacts.AddFeedLabel(result, symbol, reserve.FeedDescription);
            }

            if (reserve.Deficit is { IsZero: false } deficit)
            {
                result.Facts.Read($"{symbol}.deficit", reserve.Token.FormatTokens(deficit), "getReserveDeficit()");
            }
        }

        void WarnOf(Func<AaveReserve, bool> applies, string text)
        {
            var symbols = string.Join(", ", book.Held.Where(applies).Select(reserve => reserve.Token.Symbol));
            if (symbols.Length > 0)
            {
                result.Warn($"{text}: {symbols}.");
            }
        }

        WarnOf(reserve => reserve.IsPaused, "The campaign liquidates positions in reserves that are now paused");
        WarnOf(reserve => reserve.GraceEnd >= result.Block.Timestamp,
            "The campaign ignores the grace period that now blocks liquidations in these reserves");
        WarnOf(book.NeedsMissingPrice, "The oracle has no price for these tokens, so the book values them at almost 0");
        foreach (var reserve in all.Where(reserve => !reserve.HasPrice))
        {
            result.Facts.Read($"{reserve.Token.Symbol}.price", "none", "getAssetPrice()");
        }
    }

    private void DescribeColumns(LenderFiles files)
    {
        const string Configuration = "the configuration in getReserveData()";
        var price = options.QuotePrice is null
            ? new ImportedValue("price", "USD per token", Origin.Read, "getAssetPrice()")
            : new ImportedValue("price", "USD per token", Origin.Assumed, "getAssetPrice() times --quote-price");
        files.AssetColumns.Read("asset", "the symbol", "symbol()").Add(price)
            .Read("threshold, bonus, protocolFee, reserveFactor", "fractions", Configuration)
            .Read("ltv", "a fraction, which is 0 for an isolated asset", Configuration)
            .Read("supplyCap, borrowCap", "tokens", Configuration)
            .Read("cash", "tokens", "getVirtualUnderlyingBalance(), or the balance of the aToken before version 3.1");
        files.AssetColumns
            .Read("supplied", "tokens", "scaledTotalSupply() of the aToken, with interest and the treasury's share")
            .Read("borrowed", "tokens", "the supply of the debt tokens, with interest")
            .Read("frozen", "true if frozen, paused or inactive", Configuration)
            .Read("borrowable", "true if lent outside e-mode", Configuration)
            .Read("rateBase, rateKink, rateSlope, rateSlopeHigh", "fractions", "the reserve's rate strategy");
        files.AssetColumns.Assume("reallocatable", "empty", "a borrower cannot have vaults move cash into the pool")
            .Estimate("oracle", OracleDescription.ColumnContent, "description() of the price source");
        files.ModeColumns?.Read("mode", "a name", "the number and label of a category, or an isolated asset")
            .Read("collateral, borrowable", "symbols", $"the category's bitmaps and {Configuration}")
            .Read("ltv, threshold, bonus", "fractions", $"getEModeCategoryData(), or {Configuration}")
            .Read("debt, debtCap", "USD", "isolationModeTotalDebt and the debt ceiling in getReserveData()");
        files.PositionColumns
            .Read("supplied", "tokens used as collateral", "scaledBalanceOf() times getReserveNormalizedIncome()")
            .Read("borrowed", "tokens", "scaledBalanceOf() times getReserveNormalizedVariableDebt(), plus stable debt");
    }

    /// <summary>Returns the conversion from the oracle's base units to dollars.</summary>
    private async Task<Func<double, double>> ReadCurrencyAsync(ChainReader chain, Address oracle)
    {
        var results = await chain.CallEachAsync(oracle, "BASE_CURRENCY()", "BASE_CURRENCY_UNIT()");
        var currency = results[0].GetAddress();
        double unit = results[1].GetInteger(0, 1, long.MaxValue);
        if (currency.IsZero == options.QuotePrice.HasValue)
        {
            throw new ImportException(ImportFailure.InvalidInput, currency.IsZero
                ? "the pool's oracle quotes in dollars, so --quote-price has no effect; leave it out"
                : $"the pool's oracle quotes in the token {currency}; give its dollar price with --quote-price");
        }

        return amount => amount / unit * (options.QuotePrice ?? 1);
    }
}
