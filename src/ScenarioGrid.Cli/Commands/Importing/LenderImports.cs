using System.CommandLine;
using ScenarioGrid.Cli.Arguments;
using ScenarioGrid.Cli.Commands.Inputs;
using ScenarioGrid.Import.Chains;
using ScenarioGrid.Import.Lenders;
using ScenarioGrid.Import.Results;

namespace ScenarioGrid.Cli.Commands.Importing;

/// <summary>The subcommands <c>import aave-v3</c> and <c>import morpho-blue</c>.</summary>
internal sealed class LenderImports
{
    private const double MaxPrice = 1e7;

    private readonly Option<long?> _fromBlock = new("--from-block")
    {
        Description = "First block whose logs are scanned for borrowers [default: the contract's first block]",
        HelpName = "n",
    };

    private readonly Option<string> _borrowers = new("--borrowers")
    {
        Description = "File with one address per line, or an earlier positions.csv. It replaces the scan of the logs, "
            + "or adds to it with --from-block",
        HelpName = "file",
    };

    private readonly Option<long?> _logRange = new("--log-range")
    {
        Description = "Most blocks in one request for logs [default: the most that the provider accepts]",
        HelpName = "blocks",
    };

    private readonly Option<string[]> _follows = new("--follows")
    {
        Description = "Price factor of an asset, such as weETH=ETH; repeatable",
        HelpName = "asset=factor",
    };

    private readonly Option<string[]> _venues = new("--venue")
    {
        Description = "Uniswap v2 or v3 pool in which liquidators sell an asset, such as WETH=0x88e6...; repeatable",
        HelpName = "asset=pool",
    };

    private readonly Option<string[]> _oracles = new("--oracle")
    {
        Description = "Oracle of a price factor or an asset: market, fixed, exchange-rate or floor:PRICE, such as "
            + "STETH=exchange-rate; repeatable",
        HelpName = "factor=type",
    };

    private readonly Option<string[]> _accept = new PolicyOptions().Accept;
    private readonly AmountOption _quotePrice;

    private LenderImports(string priceDescription) =>
        _quotePrice = new AmountOption("--quote-price", "usd", priceDescription, 1e-9, MaxPrice);

    private Option[] Options =>
        [_venues, _follows, _oracles, _accept, _quotePrice.Option, _fromBlock, _borrowers, _logRange];

    public static Command CreateAave()
    {
        var options = new LenderImports("Dollar price of the oracle's base currency, if that is not the dollar");
        return ImportSubcommand.Create(AaveImporter.Kind,
            "Import the borrowers, reserves and rules of an Aave v3 pool.\n\n"
            + "The import fails unless the borrowers' debts add up to the pool's, and each health factor agrees with "
            + "the pool's own.\n\n"
            + "Example: scenariogrid import aave-v3 0x87870Bca3F3fD6335C3F4ce8392D69350B4fA4E2",
            "Address of the Pool contract",
            (parsed, address) => new AaveImporter(address, options.Read(parsed)), options.Options);
    }

    public static Command CreateMorpho()
    {
        var options = new LenderImports("Dollar price of the loan token. It is required unless that is a stablecoin");
        var market = new Option<string>("--market")
        {
            Description = "Id of the market: 0x and 64 hexadecimal digits",
            HelpName = "id",
            Required = true,
        };
        var allocator = new Option<string>("--public-allocator")
        {
            Description = "Public Allocator whose vaults can move cash into the market [default: Morpho's own, on "
                + "Ethereum, Arbitrum, Base, Optimism, Polygon and Unichain]",
            HelpName = "address",
        };
        MorphoImporter CreateImporter(ParseResult parsed, Address address) =>
            new(address, parsed.GetRequiredValue(market), options.Read(parsed))
            {
                Allocator = parsed.GetValue(allocator) is { } text
                    ? ImportSubcommand.ParseAddress(text, allocator.Name)
                    : null,
            };

        return ImportSubcommand.Create(MorphoImporter.Kind,
            "Import the borrowers and terms of a Morpho Blue market.\n\n"
            + "The import fails unless the borrowers' shares add up to the market's.\n\n"
            + "Example: scenariogrid import morpho-blue 0xBBBBBbbBBb9cC5e90e3b3Af64bdAF62C37EEFFCb --market 0xb323...",
            "Address of the Morpho contract",
            CreateImporter, [market, allocator, .. options.Options]);
    }

    private LenderOptions Read(ParseResult parsed)
    {
        var fromBlock = parsed.GetValue(_fromBlock);
        var logRange = parsed.GetValue(_logRange);
        var borrowers = parsed.GetValue(_borrowers);
        CommonOptions.Require(fromBlock is null or >= 0, "--from-block must not be negative");
        CommonOptions.Require(logRange is null or (>= 1 and <= int.MaxValue), "--log-range must be from 1 to 2^31 - 1");
        CommonOptions.Require(logRange is null || borrowers is null || fromBlock is not null,
            "--log-range has no effect, because --borrowers without --from-block scans no logs");
        var options = new LenderOptions
        {
            FromBlock = fromBlock,
            MaxLogRange = logRange,
            Borrowers = borrowers is null ? null : BorrowerFile.Read(borrowers),
            QuotePrice = _quotePrice.Read(parsed),
            Follows = CommonOptions.ParsePairs(parsed, _follows),
            Accepted = parsed.GetValue(_accept) ?? [],
            Oracles = CommonOptions.ParsePairs(parsed, _oracles)
                .ToDictionary(pair => pair.Key, pair => FactorOptions.ParseOracle(pair.Value)),
            Venues = CommonOptions.ParsePairs(parsed, _venues).ToDictionary(
                pair => pair.Key, pair => ImportSubcommand.ParseAddress(pair.Value, $"the pool of --venue {pair.Key}")),
        };
        return ImportSubcommand.FindUpdatedFolder(parsed) is { } earlier
            ? options with
            {
                EarlierFactors = ImportFiles.ReadFactors(earlier),
                EarlierOracles = OracleFacts.ReadStated(earlier),
            }
            : options;
    }
}
