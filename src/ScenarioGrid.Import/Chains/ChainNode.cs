using System.Globalization;
using System.Numerics;
using Nethereum.Hex.HexTypes;
using Nethereum.RPC.Eth;
using Nethereum.RPC.Eth.Blocks;
using Nethereum.RPC.Eth.DTOs;
using Nethereum.RPC.Eth.Filters;
using Nethereum.RPC.Eth.Transactions;
using ScenarioGrid.Import.Rpc;

namespace ScenarioGrid.Import.Chains;

/// <summary>The JSON-RPC methods that an import uses. All of them only read.</summary>
/// <remarks>Each method throws an <see cref="RpcRejectionException"/> if it gets no valid result.</remarks>
internal sealed class ChainNode(ChainOptions options, CancellationToken stop) : IDisposable
{
    /// <summary>The largest integer that every JSON reader represents exactly.</summary>
    private const long MaxNumber = (1L << 53) - 1;

    /// <summary>The end of the year 9999.</summary>
    private const long MaxTimestamp = 253_402_300_799;

    private readonly RetryingRpcClient _client = new(options.Rpc, options.OnMessage, stop);

    public int RequestCount => _client.RequestCount;

    public async Task<long> GetChainIdAsync() =>
        ToInteger(await _client.RequestAsync(client => new EthChainId(client).SendRequestAsync()), MaxNumber);

    /// <summary>Returns the header of a block, or null if the node does not have it.</summary>
    /// <param name="chainId">The chain id to put into the result.</param>
    /// <param name="number">The block's number, or null for the latest block.</param>
    public async Task<PinnedBlock?> FindBlockAsync(long chainId, long? number)
    {
        var parameter = number is null ? BlockParameter.CreateLatest() : ToParameter(number.Value);
        var block = await _client.RequestAsync(
            client => new EthGetBlockWithTransactionsHashesByNumber(client).SendRequestAsync(parameter));
        if (block is null)
        {
            return null;
        }

        var hashValue = Hex.ParseNumber(block.BlockHash, Hex.WordDigits) ?? throw Malformed();
        var hash = Hex.FormatNumber(hashValue, Hex.WordDigits);
        var found = ToInteger(block.Number, MaxNumber);
        return found == (number ?? found)
            ? new PinnedBlock(chainId, found, hash, ToInteger(block.Timestamp, MaxTimestamp))
            : throw Malformed();
    }

    public async Task<bool> HasCodeAsync(Address address, long block)
    {
        var code = await _client.RequestAsync(
            client => new EthGetCode(client).SendRequestAsync(address.ToString(), ToParameter(block)));
        return (Hex.ParseBytes(code) ?? throw Malformed()).Length > 0;
    }

    public async Task<byte[]> CallAsync(Address target, byte[] data, long block)
    {
        var input = new CallInput { To = target.ToString(), Data = Hex.FormatBytes(data) };
        var result = await _client.RequestAsync(
            client => new EthCall(client).SendRequestAsync(input, ToParameter(block)));
        return Hex.ParseBytes(result) ?? throw Malformed();
    }

    public async Task<BigInteger> GetStorageAsync(Address address, BigInteger slot, long block)
    {
        var result = await _client.RequestAsync(client =>
            new EthGetStorageAt(client).SendRequestAsync(address.ToString(), new(slot), ToParameter(block)));
        return Hex.ParseNumber(result, Hex.WordDigits) ?? throw Malformed();
    }

    /// <summary>Returns the address in one topic of each matching event in a range, which includes both ends.</summary>
    public async Task<Address[]> GetAccountsAsync(AccountEvent query, long first, long last)
    {
        var filter = new NewFilterInput
        {
            Address = [query.Contract.ToString()],
            Topics = [.. query.GetTopics()],
            FromBlock = ToParameter(first),
            ToBlock = ToParameter(last),
        };
        var logs = await _client.RequestAsync(client => new EthGetLogs(client).SendRequestAsync(filter));
        return [.. (logs ?? throw Malformed()).Select(log => ToAddress(log?.Topics, query.AccountTopic)).Distinct()];
    }

    public void Dispose() => _client.Dispose();

    private static BlockParameter ToParameter(long block) => new((ulong)block);

    private static long ToInteger(HexBigInteger? number, long max) => number?.HexValue is ['0', 'x', .. var digits]
        && ulong.TryParse(digits, NumberStyles.AllowHexSpecifier, null, out var value) && value <= (ulong)max
        ? (long)value
        : throw Malformed();

    private static Address ToAddress(object[]? topics, int index)
    {
        var value = Hex.ParseNumber(topics?.ElementAtOrDefault(index)?.ToString(), Hex.WordDigits);
        return value?.GetBitLength() <= 160 ? new Address(value.Value) : throw Malformed();
    }

    private static RpcRejectionException Malformed() =>
        new(RejectionCause.Unknown, "the node's result has the wrong format");
}
