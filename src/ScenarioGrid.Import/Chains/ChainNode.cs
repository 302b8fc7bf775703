using System.Globalization;
using System.Numerics;
using Nethereum.Hex.HexTypes;
using Nethereum.JsonRpc.Client;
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

    public Task<long> GetChainIdAsync() =>
        _client.RequestAsync(client => new EthChainId(client).SendRequestAsync(), id => ToInteger(id, MaxNumber));

    /// <summary>Returns the header of a block, and waits for a node that does not have it yet.</summary>
    /// <param name="chainId">The chain id to put into the result.</param>
    /// <param name="number">The block's number, or null for the latest block.</param>
    public Task<PinnedBlock> GetBlockAsync(long chainId, long? number)
    {
        var parameter = number is null ? BlockParameter.CreateLatest() : ToParameter(number.Value);
        return _client.RequestAsync(
            client => new EthGetBlockWithTransactionsHashesByNumber(client).SendRequestAsync(parameter),
            block => ToHeader(block ?? throw NoResult(RejectionCause.Lagging), chainId, number));
    }

    /// <summary>Returns true if an address has code. With <paramref name="doubtsEmpty"/>, it asks again if not.
    /// </summary>
    public async Task<bool> HasCodeAsync(Address address, long block, bool doubtsEmpty = false)
    {
        var code = await RequestBytesAsync(
            client => new EthGetCode(client).SendRequestAsync(address.ToString(), ToParameter(block)), doubtsEmpty);
        return code.Length > 0;
    }

    /// <summary>Calls a contract. With <paramref name="doubtsEmpty"/>, it asks again if that returns nothing.</summary>
    public Task<byte[]> CallAsync(Address target, byte[] data, long block, bool doubtsEmpty) =>
        RequestBytesAsync(CreateCall(target, data, block), doubtsEmpty);

    /// <summary>Calls a function that always returns data, so that an empty result comes from a lagging node.</summary>
    public Task<byte[]> CallForDataAsync(Address target, byte[] data, long block, bool canShrink) =>
        _client.RequestAsync(CreateCall(target, data, block), text => ToBytes(text, RejectionCause.Lagging), canShrink);

    public Task<BigInteger> GetStorageAsync(Address address, BigInteger slot, long block) => _client.RequestAsync(
        client => new EthGetStorageAt(client).SendRequestAsync(address.ToString(), new(slot), ToParameter(block)),
        text => Hex.ParseNumber(text, Hex.WordDigits) ?? throw Malformed());

    /// <summary>Returns the address in one topic of each matching event in a range, which includes both ends.</summary>
    public Task<Address[]> GetAccountsAsync(AccountEvent query, long first, long last)
    {
        var filter = new NewFilterInput
        {
            Address = [query.Contract.ToString()],
            Topics = [.. query.GetTopics()],
            FromBlock = ToParameter(first),
            ToBlock = ToParameter(last),
        };
        Address[] Read(FilterLog[]? logs) =>
            [.. (logs ?? throw Malformed()).Select(log => ToAddress(log?.Topics, query.AccountTopic)).Distinct()];
        return _client.RequestAsync(
            client => new EthGetLogs(client).SendRequestAsync(filter), Read, canShrink: last > first);
    }

    /// <inheritdoc cref="RetryingRpcClient.WaitAsync"/>
    public Task WaitAsync(int attempt, string reason) => _client.WaitAsync(attempt, reason);

    public void Dispose() => _client.Dispose();

    private static Func<IClient, Task<string>> CreateCall(Address target, byte[] data, long block)
    {
        var input = new CallInput { To = target.ToString(), Data = Hex.FormatBytes(data) };
        return client => new EthCall(client).SendRequestAsync(input, ToParameter(block));
    }

    private static PinnedBlock ToHeader(Block block, long chainId, long? number)
    {
        var hashValue = Hex.ParseNumber(block.BlockHash, Hex.WordDigits) ?? throw Malformed();
        var hash = Hex.FormatNumber(hashValue, Hex.WordDigits);
        var found = ToInteger(block.Number, MaxNumber);
        return found == (number ?? found)
            ? new PinnedBlock(chainId, found, hash, ToInteger(block.Timestamp, MaxTimestamp))
            : throw Malformed();
    }

    private static byte[] ToBytes(string? text, RejectionCause? causeIfEmpty)
    {
        var bytes = Hex.ParseBytes(text) ?? throw Malformed();
        return bytes.Length == 0 && causeIfEmpty is { } cause ? throw NoResult(cause) : bytes;
    }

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

    private static RpcRejectionException NoResult(RejectionCause cause) => new(cause, "the node's result is empty");

    private async Task<byte[]> RequestBytesAsync(Func<IClient, Task<string>> request, bool doubtsEmpty)
    {
        RejectionCause? causeIfEmpty = doubtsEmpty ? RejectionCause.Empty : null;
        try
        {
            return await _client.RequestAsync(request, text => ToBytes(text, causeIfEmpty));
        }
        catch (RpcRejectionException e) when (e.Cause == RejectionCause.Empty)
        {
            return [];
        }
    }
}
