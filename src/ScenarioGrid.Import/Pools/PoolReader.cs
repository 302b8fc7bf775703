using ScenarioGrid.Import.Chains;
using ScenarioGrid.Import.Rpc;

namespace ScenarioGrid.Import.Pools;

/// <summary>Reads a Uniswap v2 pair or v3 pool.</summary>
internal static class PoolReader
{
    /// <summary>Detects the version of a pool, reads its state and checks that it is complete.</summary>
    /// <param name="chain">The chain.</param>
    /// <param name="address">The pool.</param>
    /// <param name="expectedKind">The kind of import that the user has named, or null to accept both versions.</param>
    /// <exception cref="ImportException">The contract is not such a pool, or its state fails a check.</exception>
    public static async Task<ImportedPool> ReadAsync(ChainReader chain, Address address, string? expectedKind = null)
    {
        var head = await chain.CallEachAsync(address, "token0()", "token1()", "slot0()", "getReserves()");
        var isV3 = head[2].Succeeded;
        if (!head[0].Succeeded || !head[1].Succeeded || !(isV3 || head[3].Succeeded))
        {
            throw new ImportException(ImportFailure.InvalidInput, $"the contract at {address} is not a Uniswap v2 pair "
                + "or v3 pool; give the address of the pool itself, not that of a token, a router or a factory");
        }

        var kind = isV3 ? PoolImporter.UniswapV3 : PoolImporter.UniswapV2;
        if (kind != (expectedKind ?? kind))
        {
            throw new ImportException(ImportFailure.InvalidInput,
                $"the contract at {address} is a {kind} pool; use 'import {kind}'");
        }

        Address[] addresses = [head[0].GetAddress(), head[1].GetAddress()];
        if (addresses[0] == addresses[1])
        {
            throw head[1].Invalid("the same token as token0()");
        }

        var tokens = await Erc20Token.ReadAsync(chain, addresses);
        var balances = await chain.CallAsync(
            addresses.Select(token => new ContractCall(token, "balanceOf(address)", address)));
        var first = new PoolToken(tokens[0], balances[0].GetUnsigned());
        var second = new PoolToken(tokens[1], balances[1].GetUnsigned());
        return isV3
            ? await UniswapV3Pool.ReadAsync(chain, address, first, second)
            : await UniswapV2Pair.ReadAsync(chain, address, first, second);
    }
}
