using System.CommandLine;
using ScenarioGrid.Cli.Arguments;
using ScenarioGrid.Import.Chains;
using ScenarioGrid.Import.Feeds;
using ScenarioGrid.Import.Governance;
using ScenarioGrid.Import.Pools;

namespace ScenarioGrid.Cli.Commands.Importing;

/// <summary>The subcommands of <c>import</c> for pools, Safes, governors and feeds.</summary>
internal static class ContractImports
{
    public static Command CreateUniswapV2() =>
        CreatePool(PoolImporter.UniswapV2, "Import the reserves of a Uniswap v2 pair.");

    public static Command CreateUniswapV3() =>
        CreatePool(PoolImporter.UniswapV3, "Import the price and all ticks of a Uniswap v3 pool.");

    public static Command CreateSafe()
    {
        var value = AmountOption.CreateValue("Dollar value that the Safe holds or controls [default: 10000000]");
        return ImportSubcommand.Create(SafeImporter.Kind,
            "Import the owners, the threshold and the modules of a Safe.", "Address of the Safe",
            (parsed, address) => new SafeImporter(address) { Value = value.Read(parsed) }, value.Option);
    }

    public static Command CreateGovernor()
    {
        var price = AmountOption.CreatePrice("--token-price", "Dollar price of the voting token [default: 1]");
        var value = AmountOption.CreateValue(
            "Dollar value that a proposal can take [default: that of the voting tokens in the timelock]");
        var blockTime = new AmountOption(
            "--block-time", "seconds", "Length of the blocks that the governor counts [default: measured]", 0.01, 3600);
        var quorum = new AmountOption(
            "--quorum", "tokens", "Votes that a proposal needs, in whole tokens [default: read]", 1, 1e15);
        var token = new Option<string>("--token")
        {
            Description = "Voting token, if the governor does not name it",
            HelpName = "address",
        };
        GovernorImporter CreateImporter(ParseResult parsed, Address address) => new(address)
        {
            Token = parsed.GetValue(token) is { } text ? ImportSubcommand.ParseAddress(text, token.Name) : null,
            TokenPrice = price.Read(parsed),
            Value = value.Read(parsed),
            BlockSeconds = blockTime.Read(parsed),
            Quorum = quorum.Read(parsed),
        };

        return ImportSubcommand.Create(GovernorImporter.Kind,
            "Import an OpenZeppelin Governor, a GovernorAlpha or a GovernorBravo, with its timelock.",
            "Address of the governor", CreateImporter, price.Option, value.Option, blockTime.Option, token,
            quorum.Option);
    }

    public static Command CreateChainlink()
    {
        var price = AmountOption.CreatePrice("--quote-price", "Dollar price of the feed's unit, if that is not USD");
        var since = new Option<string>("--since")
        {
            Description = "Start of the history in UTC, such as 2025-01-31 [default: one year before the block]",
            HelpName = "date",
        };
        var fromBlock = new Option<long?>("--from-block")
        {
            Description = "Start the history at the time of this block",
            HelpName = "n",
        };
        var rounds = new Option<int?>("--rounds")
        {
            Description = $"Read at most this many of the latest rounds [default: {ChainlinkImporter.DefaultRounds}]",
            HelpName = "n",
        };
        ChainlinkImporter CreateImporter(ParseResult parsed, Address address) => Check(new ChainlinkImporter(address)
        {
            Since = parsed.GetValue(since) is { } text ? CommonOptions.ParseTime(text, since.Name) : null,
            FromBlock = parsed.GetValue(fromBlock),
            Rounds = parsed.GetValue(rounds),
            QuotePrice = price.Read(parsed),
        });

        return ImportSubcommand.Create(ChainlinkImporter.Kind,
            "Import the history of a Chainlink feed as a price file.", "Address of the feed's proxy",
            CreateImporter, since, fromBlock, rounds, price.Option);
    }

    private static Command CreatePool(string kind, string description)
    {
        var quote = new Option<string>("--quote")
        {
            Description = "Token that sellers receive: token0, token1, a symbol or an address "
                + "[default: the pool's dollar stablecoin]",
            HelpName = "token",
        };
        var price = AmountOption.CreatePrice(
            "--quote-price", "Dollar price of that token [default: 1 for a stablecoin]");
        PoolImporter CreateImporter(ParseResult parsed, Address address) =>
            new(kind, address) { Quote = parsed.GetValue(quote), QuotePrice = price.Read(parsed) };

        return ImportSubcommand.Create(kind, description, "Address of the pool", CreateImporter, quote, price.Option);
    }

    private static ChainlinkImporter Check(ChainlinkImporter importer)
    {
        CommonOptions.Require(
            importer.Since is null || importer.FromBlock is null, "give --since or --from-block, but not both");
        CommonOptions.Require(importer.FromBlock is null or >= 0, "--from-block must not be negative");
        CommonOptions.Require(importer.Rounds is null or (>= 2 and <= ChainlinkImporter.MaxRounds),
            $"--rounds must be between 2 and {ChainlinkImporter.MaxRounds}");
        return importer;
    }
}
