using ScenarioGrid.Import.Chains;
using ScenarioGrid.Import.Results;
using ScenarioGrid.Import.Rpc;

namespace ScenarioGrid.Import.Pools;

/// <summary>Imports a Uniswap pool as a venue.</summary>
/// <param name="kind"><see cref="UniswapV2"/> or <see cref="UniswapV3"/>.</param>
/// <param name="address">The pool.</param>
public sealed class PoolImporter(string kind, Address address) : Importer(kind, address)
{
    public const string UniswapV2 = "uniswap-v2";
    public const string UniswapV3 = "uniswap-v3";

    /// <summary>The distance from 1 USD within which a quote token is assumed to be pegged to the dollar.</summary>
    private const double PegTolerance = 0.03;

    /// <summary>The share of the quote reserve below which a pool counts as exhausted.</summary>
    private const double ExhaustedShare = 0.05;

    /// <summary>The quote token: <c>token0</c>, <c>token1</c>, its symbol or its address. If it is null, the pool must
    /// have a dollar stablecoin.</summary>
    public string? Quote { get; init; }

    /// <summary>The dollar price of the quote token. If it is null, that token must be a dollar stablecoin.</summary>
    public double? QuotePrice { get; init; }

    private protected override async Task ReadAsync(ChainReader chain, ImportResult result)
    {
        var pool = await PoolReader.ReadAsync(chain, Address, result.Kind);
        var quoteToken = ChooseQuote(pool);
        var baseToken = pool.GetOther(quoteToken);
        var quotePrice = GetQuotePrice(quoteToken, result);
        var price = pool.AddTo(result, "pool", baseToken, quotePrice);
        result.Facts.Read("price", $"{ValueText.Precise(price)} USD",
            $"the pool's price of {baseToken.Symbol}, at the ASSUMED price of {quoteToken.Symbol}");

        var isQuotePegged = Math.Abs(quotePrice - 1) <= PegTolerance;
        var hasQuoteMarket = !isQuotePegged && pool.AcceptsQuoteMarket;
        if (!hasQuoteMarket && (!quoteToken.HasDollarSymbol || !isQuotePegged))
        {
            result.Warn($"{quoteToken.Symbol} is assumed to keep its dollar price. If it falls together with "
                + $"{baseToken.Symbol}, the pool is thinner than in the campaign.");
        }

        WarnAboutCrash(pool, baseToken, result);
        result.Summary = $"The {baseToken.Symbol}/{quoteToken.Symbol} pool is worth "
            + $"{ValueText.Dollars(pool.GetValue(quoteToken) * quotePrice)}, and prices {baseToken.Symbol} at "
            + $"{ValueText.Number(price)} USD.";
        var quoteReserve = pool.GetReserve(quoteToken) * quotePrice;
        result.Campaign = PoolCampaign.Format(
            result.Kind, baseToken.Symbol, quoteReserve, price, hasQuoteMarket ? quotePrice : null);
    }

    private static void WarnAboutCrash(ImportedPool pool, Erc20Token baseToken, ImportResult result)
    {
        var quoteToken = pool.GetOther(baseToken);
        if (pool.GetReserve(quoteToken, PoolCampaign.Fall) < ExhaustedShare * pool.GetReserve(quoteToken))
        {
            result.Warn($"The pool has almost no {quoteToken.Symbol} left after the fall in the starter campaign, so "
                + $"that may find no safe debt. If {baseToken.Symbol} is pegged to {quoteToken.Symbol}, use a "
                + "peg-market and a smaller fall.");
        }
        else if (baseToken.HasDollarSymbol)
        {
            result.Warn($"The starter campaign treats {baseToken.Symbol} as volatile. Use a peg-market instead.");
        }
    }

    private static bool IsNamed(Erc20Token token, string name) =>
        name.Equals(token.Symbol, StringComparison.OrdinalIgnoreCase)
        || name.Equals(token.Address.ToString(), StringComparison.OrdinalIgnoreCase);

    private Erc20Token ChooseQuote(ImportedPool pool)
    {
        // A position or an address is preferred to a symbol, which a token chooses itself.
        Erc20Token[] tokens = [pool.Token1, pool.Token0];
        var quote = Quote switch
        {
            null => Array.Find(tokens, token => token.HasDollarSymbol),
            "token0" => pool.Token0,
            "token1" => pool.Token1,
            _ => Array.Find(tokens, token => IsNamed(token, Quote)),
        };
        var problem = Quote is null ? "neither is a known dollar stablecoin" : "--quote names neither";
        return quote ?? throw new ImportException(ImportFailure.InvalidInput,
            $"the pool's tokens are {pool.Token0.Symbol} (token0) and {pool.Token1.Symbol} (token1), and {problem}; "
            + $"name the token that sellers receive and its dollar price, as in --quote {pool.Token1.Symbol} "
            + "--quote-price PRICE");
    }

    private double GetQuotePrice(Erc20Token quoteToken, ImportResult result)
    {
        if (QuotePrice is { } given)
        {
            result.Facts.Assume("quotePrice", $"{ValueText.Exact(given)} USD", "--quote-price");
            return given;
        }

        if (!quoteToken.HasDollarSymbol)
        {
            throw new ImportException(ImportFailure.InvalidInput, $"the quote token {quoteToken.Symbol} is not a known "
                + "dollar stablecoin; give its dollar price at this block with --quote-price");
        }

        result.Facts.Assume("quotePrice", "1 USD", $"the quote token has the symbol {quoteToken.Symbol}");
        result.Warn($"The token {quoteToken.Address} is assumed to be worth 1 USD because its symbol is "
            + $"{quoteToken.Symbol}. Any token can have that symbol, so check the address, or give --quote-price.");
        return 1;
    }
}
