using System.Numerics;
using ScenarioGrid.Import.Chains;
using ScenarioGrid.Import.Results;
using ScenarioGrid.Import.Rpc;

namespace ScenarioGrid.Import.Pools;

/// <summary>The reserves of a Uniswap v2 pair.</summary>
internal sealed class UniswapV2Pair(Address address, PoolToken first, PoolToken second, BigInteger[] reserves)
    : ImportedPool(address, first, second)
{
    private const int ReserveBits = 112;

    public override bool AcceptsQuoteMarket => false;

    protected override double Price0 => GetReserve(Token1) / GetReserve(Token0);

    public static async Task<UniswapV2Pair> ReadAsync(
        ChainReader chain, Address address, PoolToken first, PoolToken second)
    {
        // Solidly and its forks have the functions of a pair, but their stable pools follow another curve.
        var state = await chain.CallEachAsync(address, "getReserves()", "stable()", "stableSwap()");
        if (state[1..].Any(flag => flag.Succeeded && !flag.GetUnsigned().IsZero))
        {
            throw new ImportException(ImportFailure.InvalidInput, $"the contract at {address} is a stable pool, whose "
                + "curve is not that of Uniswap v2; describe it by quotes with an aggregator-venue instead");
        }

        BigInteger[] reserves = [state[0].GetUnsigned(0, ReserveBits), state[0].GetUnsigned(1, ReserveBits)];
        return reserves.Contains(BigInteger.Zero)
            ? throw new ImportException(ImportFailure.InvalidInput,
                $"the pair {address} has no liquidity on {chain.Block}; choose another pair or block")
            : new UniswapV2Pair(address, first, second, reserves);
    }

    public override double GetReserve(Erc20Token token, double fall = 0) =>
        token.ToTokens(reserves[token == Token0 ? 0 : 1]) * Math.Sqrt(1 - fall);

    protected override void AddVenue(ImportResult result, string name, Erc20Token baseToken, double quotePrice)
    {
        var quoteToken = GetOther(baseToken);
        var liquidity = 2 * GetReserve(quoteToken) * quotePrice;
        var source = $"getReserves() of {Address}, with {quoteToken.Symbol} at {ValueText.Exact(quotePrice)} USD";
        result.AddInstance(name, "constant-product-venue")
            .Read("liquidity", $"{ValueText.Exact(liquidity)} USD", source)
            .Assume("fee", "30 bps", "the constant of Uniswap v2, which no function returns; a fork may differ");
        result.Facts.Read($"{name}.reserve0", Token0.FormatTokens(reserves[0]), "getReserves()")
            .Read($"{name}.reserve1", Token1.FormatTokens(reserves[1]), "getReserves()");
    }
}
