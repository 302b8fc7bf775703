using System.Numerics;
using ScenarioGrid.Import.Chains;
using ScenarioGrid.Import.Results;
using ScenarioGrid.Import.Rpc;
using ScenarioGrid.Kernel.Positions;
using ScenarioGrid.Starters.Lending;

namespace ScenarioGrid.Import.Lenders;

/// <summary>Imports the borrowers and the terms of one Morpho Blue market.</summary>
/// <param name="morpho">The Morpho contract, which holds all markets.</param>
/// <param name="marketId">The market's id, as 0x and 64 hexadecimal digits.</param>
/// <param name="options">The sources of borrowers, the price of the loan token, the factors and the venues.</param>
/// <exception cref="ImportException">The id is not valid.</exception>
public sealed class MorphoImporter(Address morpho, string marketId, LenderOptions options) : Importer(Kind, morpho)
{
    public const string Kind = "morpho-blue";

    private const int OracleDecimals = 36;
    private const string RateSource = "borrowRateView() at utilisations of 0, 90 and 100 %";

    private readonly BigInteger _id = Hex.ParseNumber(marketId, Hex.WordDigits) ?? throw new ImportException(
        ImportFailure.InvalidInput, "--market must be the market's id, which is 0x and 64 hexadecimal digits");

    /// <summary>The Public Allocator, or null for the one that is known on the chain.</summary>
    public Address? Allocator { get; init; }

    /// <summary>Returns the event that names a debtor. The debtor is onBehalf, who may not be the caller.</summary>
    internal static AccountEvent GetBorrowEvent(Address morpho, BigInteger id) =>
        new(morpho, "Borrow(bytes32,address,address,address,uint256,uint256)", AccountTopic: 2) { FirstTopic = id };

    private protected override async Task ReadAsync(ChainReader chain, ImportResult result)
    {
        var market = await MorphoMarket.FindAsync(chain, Address, _id)
            ?? throw WrongContract("Morpho Blue", "give the address of the Morpho contract, not of a vault");
        var tokens = await Erc20Token.ReadAsync(chain, [market.CollateralToken, market.LoanToken]);
        var loanToken = tokens[1];
        var loanPrice = GetLoanPrice(loanToken);
        var assets = await ReadAssetsAsync(chain, market, tokens, loanPrice);
        var positions = await BorrowerSearch.RunAsync(chain, GetBorrowEvent(Address, _id), options,
            candidates => ReadPositionsAsync(chain, candidates),
            found => FindGaps(found, market, loanToken, loanPrice));
        result.AddCheck("The borrow shares add up exactly to the market's totalBorrowShares.");

        var accounts = Array.ConvertAll(positions, position => ToAccount(position, market, tokens));
        var curve = await market.SampleRatesAsync(chain);
        assets[0] = assets[0] with { Supplied = positions.Sum(position => tokens[0].ToTokens(position.Collateral)) };
        assets[0] = assets[0] with { Oracle = await MorphoOracle.ClassifyAsync(chain, market, tokens[0], result) };
        var inflow = await ReadInflowAsync(chain, result, market, loanToken, loanPrice);
        assets[1] = assets[1] with { Rates = curve.ToCurve(), Reallocatable = inflow };
        var files = new LenderFiles(result, tokens, new PositionBook(assets, accounts), options)
        {
            Protocol = LendingProtocol.Morpho,
        };
        result.Facts.Read("market", Hex.FormatNumber(_id, Hex.WordDigits), "the argument")
            .Read("oracle", market.Oracle.ToString(), "idToMarketParams()")
            .Read("rateModel", market.RateModel.ToString(), "idToMarketParams()");
        DescribeColumns(files, loanToken, loanPrice);
        files.Parameters.Read("rules", Kind, "the contract");
        if (assets[1].Rates is null)
        {
            curve.AddTo(files.Parameters, Origin.Estimated, RateSource);
        }

        await files.AddCampaignAsync(chain);
    }

    private static async Task<BookAsset[]> ReadAssetsAsync(
        ChainReader chain, MorphoMarket market, Erc20Token[] tokens, double loanPrice)
    {
        // The oracle gives base units of the loan token per base unit of the collateral.
        var answer = await chain.CallAsync(market.Oracle, "price()");
        var rate = Erc20Token.ToDouble(answer.GetUnsigned(), OracleDecimals + tokens[1].Decimals - tokens[0].Decimals);
        var lltv = Erc20Token.ToDouble(market.Lltv, MorphoMarket.WadDecimals);

        // Source: MAX_LIQUIDATION_INCENTIVE_FACTOR and LIQUIDATION_CURSOR in ConstantsLib.sol.
        var bonus = Math.Min(1.15, 1 / (0.3 * lltv + 0.7)) - 1;
        var price = rate > 0 ? rate * loanPrice : throw answer.Invalid("a price of 0");
        var collateral = new BookAsset(tokens[0].Symbol, price, lltv, bonus, Factor: "");
        var loan = new BookAsset(tokens[1].Symbol, loanPrice, Threshold: 0, Bonus: 0, Factor: "");
        loan = loan with
        {
            Cash = tokens[1].ToTokens(market.Cash),
            Supplied = tokens[1].ToTokens(market.Cash + market.BorrowAssets),
            Borrowed = tokens[1].ToTokens(market.BorrowAssets),
            IsBorrowable = true,
            ReserveFactor = Erc20Token.ToDouble(market.Fee, MorphoMarket.WadDecimals),
        };
        return [collateral with { Borrowed = 0, IsBorrowable = false }, loan];
    }

    private static IEnumerable<string> FindGaps(
        Position[] positions, MorphoMarket market, Erc20Token loanToken, double loanPrice)
    {
        var missing = positions.Aggregate(market.BorrowShares, (rest, position) => rest - position.Shares);
        var dollars = ValueText.Dollars(loanToken.ToTokens(market.ToDebt(BigInteger.Abs(missing))) * loanPrice);
        var direction = missing < 0 ? "in excess" : "missing";
        return missing.IsZero ? [] : [$"{loanToken.Symbol} debt of {dollars} is {direction}"];
    }

    private static BookAccount ToAccount(Position position, MorphoMarket market, Erc20Token[] tokens)
    {
        var collateral = new Holding(0, tokens[0].ToTokens(position.Collateral), Borrowed: 0, null, null);
        var debt = new Holding(1, Supplied: 0, tokens[1].ToTokens(market.ToDebt(position.Shares)), null, null);
        return new BookAccount(position.Account.ToString(), position.Collateral.IsZero ? [debt] : [collateral, debt]);
    }

    private double GetLoanPrice(Erc20Token loanToken) => options.QuotePrice
        ?? (loanToken.HasDollarSymbol ? 1 : throw new ImportException(ImportFailure.InvalidInput,
            $"the market lends {loanToken.Symbol}, and has no price in dollars; give the dollar price of "
            + $"{loanToken.Symbol} at the imported block with --quote-price"));

    private void DescribeColumns(LenderFiles files, Erc20Token loanToken, double loanPrice)
    {
        var reason = options.QuotePrice is null ? "its symbol is that of a stablecoin" : "--quote-price";
        files.AssetColumns.Read("asset", "the symbol", "symbol()")
            .Assume($"price of {loanToken.Symbol}", $"{ValueText.Exact(loanPrice)} USD", reason)
            .Read("price of the collateral", $"relative to {loanToken.Symbol}", "price() of the oracle")
            .Read("threshold, bonus", "fractions", "the LLTV in idToMarketParams(), from which the bonus follows")
            .Read("cash", "tokens", "totalSupplyAssets less totalBorrowAssets in market()");
        files.AssetColumns.Read("supplied, borrowed", "tokens", "the totals in market(), with interest up to the block")
            .Estimate("supplied of the collateral", "tokens", "the sum over the borrowers, as the market has no total")
            .Read("frozen, borrowable", "switches", "a market cannot be frozen, and lends only its loan token")
            .Estimate("rateBase, rateKink, rateSlope, rateSlopeHigh", "fractions", RateSource)
            .Read("reserveFactor", "a fraction", "the fee in market()");
        files.AssetColumns
            .Estimate("reallocatable", "tokens", "the vaults' maxIn in flowCaps(), each within its supply cap")
            .Estimate("oracle", OracleDescription.ColumnContent, "description() of the oracle or its base feeds");
        files.PositionColumns
            .Read("supplied", "tokens", "the collateral in position()")
            .Read("borrowed", "tokens", "the shares in position(), with interest up to the block");
    }

    /// <summary>Returns the tokens that vaults can move into the market, or null after a warning.</summary>
    private async Task<double?> ReadInflowAsync(
        ChainReader chain, ImportResult result, MorphoMarket market, Erc20Token loanToken, double loanPrice)
    {
        double? LeaveEmpty(string reason)
        {
            result.Warn($"The import left the column reallocatable empty, because {reason}. Until it states the tokens "
                + "that vaults can move in, cash sets no bound on the open credit or the failure loss.");
            return null;
        }

        if (await PublicAllocator.FindAsync(chain, Address, Allocator) is not { } allocator)
        {
            return LeaveEmpty("no Public Allocator is known at this block, and --public-allocator names none");
        }

        if (Allocator is null && options is { Borrowers: not null, FromBlock: null })
        {
            return LeaveEmpty("--borrowers reads no logs, and so finds no vaults without --public-allocator");
        }

        result.Facts.Read("publicAllocator", allocator.Address.ToString(), "confirmed by its MORPHO()");
        if (await allocator.FindVaultsAsync(options.MaxLogRange) is not { } vaults)
        {
            return LeaveEmpty("only an archive node that serves the Public Allocator's old logs can list all vaults");
        }

        var inflows = await allocator.ReadInflowsAsync(vaults, market, _id);
        foreach (var (vault, units) in inflows)
        {
            result.Facts.Estimate($"reallocatable.{vault}", loanToken.FormatTokens(units), "flowCaps() and config()");
        }

        var tokens = inflows.Sum(inflow => loanToken.ToTokens(inflow.Units));
        return tokens * loanPrice <= BookSetting.MaxCapValue
            ? tokens
            : LeaveEmpty("the vaults' caps allow over a trillion dollars");
    }

    private async Task<Position[]> ReadPositionsAsync(ChainReader chain, Address[] candidates)
    {
        var results = await chain.CallAsync(
            candidates.Select(user => new ContractCall(Address, "position(bytes32,address)", _id, user)), "accounts");
        var positions = candidates.Zip(
            results, (user, result) => new Position(user, result.GetUnsigned(1, 128), result.GetUnsigned(2, 128)));
        return [.. positions.Where(position => position.Shares > 0)];
    }

    private sealed record Position(Address Account, BigInteger Shares, BigInteger Collateral);
}
