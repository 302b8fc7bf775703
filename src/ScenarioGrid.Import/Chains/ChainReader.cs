using System.Numerics;
using Nethereum.Contracts;
using Nethereum.Contracts.QueryHandlers.MultiCall;
using ScenarioGrid.Import.Rpc;

namespace ScenarioGrid.Import.Chains;

/// <summary>Reads the state of a chain at one block. Calls are cached, and are sent in batches through Multicall3.
/// </summary>
/// <remarks>Every method throws an <see cref="ImportException"/> if the node gives no usable answer.</remarks>
internal sealed class ChainReader : IDisposable
{
    /// <summary>The calls in a batch. Aave's most expensive view then stays below the usual gas limit of 50M.</summary>
    public const int MaxBatchCalls = 250;

    private const int MaxResultBytes = 64 << 10;

    private readonly CallCache _cache;
    private readonly RequestSize _batchSize;
    private readonly bool _hasMulticall;

    private ChainReader(ChainNode node, ChainOptions options, PinnedBlock block, CallCache cache, bool hasMulticall)
    {
        Node = node;
        Options = options;
        Block = block;
        _cache = cache;
        _hasMulticall = hasMulticall;
        _batchSize = new RequestSize(hasMulticall ? MaxBatchCalls : 1);
    }

    /// <summary>The address of Multicall3, which is the same on nearly all chains.</summary>
    public static Address Multicall { get; } = Address.Parse("0xca11bde05977b3631167028862be2a173976ca11");

    public ChainNode Node { get; }

    public ChainOptions Options { get; }

    public PinnedBlock Block { get; }

    /// <summary>The number of the newest block that was known when the block was pinned.</summary>
    public long Head { get; private init; }

    /// <summary>Pins the block, and checks that the contract exists at it.</summary>
    /// <param name="node">The node, which the caller disposes.</param>
    /// <param name="options">The block and the cache.</param>
    /// <param name="contract">The contract to import.</param>
    public static async Task<ChainReader> OpenAsync(ChainNode node, ChainOptions options, Address contract)
    {
        var chainId = await options.TranslateAsync(node.GetChainIdAsync(), "reading the chain id");
        if (options.ChainId is { } expected && expected != chainId)
        {
            throw new ImportException(ImportFailure.InvalidInput,
                $"the node serves chain {chainId}, but --chain-id is {expected}; use an endpoint of that chain");
        }

        var head = await options.TranslateAsync(node.GetBlockAsync(chainId, number: null), "reading the latest block");
        var block = await options.TranslateAsync(BlockChoice.ChooseAsync(node, options, head), "reading the block");
        var doubtsEmpty = !block.IsOnDevelopmentChain;
        var action = $"reading the state of block {block.Number}";
        if (!await options.TranslateAsync(node.HasCodeAsync(contract, block.Number, doubtsEmpty), action))
        {
            throw new ImportException(ImportFailure.InvalidInput, $"there is no contract at {contract} on {block}; "
                + "check the address, the chain of the endpoint and the block");
        }

        var hasMulticall = await options.TranslateAsync(
            node.HasCodeAsync(Multicall, block.Number, doubtsEmpty), action);
        var cache = new CallCache(options.CacheFolder, block, contract.ToString());
        options.OnMessage($"reading {block}" + (cache.Count > 0 ? $"; resuming with {cache.Count} cached calls" : ""));
        if (!hasMulticall)
        {
            options.OnMessage("Multicall3 does not exist at this block, so every call needs its own request");
        }

        var newest = Math.Max(head.Number, block.Number);
        return new ChainReader(node, options, block, cache, hasMulticall) { Head = newest };
    }

    /// <summary>Calls one function.</summary>
    public async Task<CallResult> CallAsync(Address target, string signature, params BigInteger[] arguments) =>
        (await CallAsync([new ContractCall(target, signature, arguments)]))[0];

    /// <summary>Calls several functions of one contract that take no arguments.</summary>
    public Task<CallResult[]> CallEachAsync(Address target, params string[] signatures) =>
        CallAsync(signatures.Select(signature => new ContractCall(target, signature)));

    /// <summary>Makes any number of calls. A call that reverts has a result that did not succeed.</summary>
    /// <param name="calls">The calls.</param>
    /// <param name="step">The name under which an estimate and progress are reported, or null for neither.</param>
    /// <returns>The results in the order of the calls.</returns>
    public async Task<CallResult[]> CallAsync(IEnumerable<ContractCall> calls, string? step = null)
    {
        var all = calls.ToArray();
        var pending = Array.FindAll(all, call => _cache.Find(call) is null);
        if (step is not null && pending.Length > _batchSize.Current)
        {
            var requests = (pending.Length + _batchSize.Current - 1) / _batchSize.Current;
            Options.OnMessage($"{step}: {pending.Length} calls in about {requests} requests");
        }

        for (var done = 0; done < pending.Length;)
        {
            done += await SendBatchAsync(pending[done..(int)Math.Min(pending.Length, done + _batchSize.Current)]);
            if (step is not null)
            {
                Options.OnProgress(step, (double)done / pending.Length);
            }
        }

        return Array.ConvertAll(all, call => new CallResult(call, _cache.Find(call)!, Options.Rpc.Endpoint));
    }

    /// <summary>Makes the calls for each item, all in the same batches, and returns the results by item.</summary>
    public async Task<CallResult[][]> CallForEachAsync<T>(
        IEnumerable<T> items, Func<T, IEnumerable<ContractCall>> getCalls, string? step = null)
    {
        var groups = items.Select(item => getCalls(item).ToArray()).ToArray();
        var results = new Queue<CallResult>(await CallAsync(groups.SelectMany(group => group), step));
        return Array.ConvertAll(groups, group => Array.ConvertAll(group, _ => results.Dequeue()));
    }

    /// <summary>Reads one slot of a contract's storage.</summary>
    public Task<BigInteger> GetStorageAsync(Address address, BigInteger slot) => Options.TranslateAsync(
        Node.GetStorageAsync(address, slot, Block.Number), $"reading the storage of {address}");

    /// <summary>Returns the header of an earlier block.</summary>
    public Task<PinnedBlock> GetBlockAsync(long number) =>
        Options.TranslateAsync(Node.GetBlockAsync(Block.ChainId, number), $"reading block {number}");

    /// <summary>Checks that the block was not replaced by a reorganisation while it was read.</summary>
    public async Task ConfirmBlockAsync()
    {
        if ((await GetBlockAsync(Block.Number)).Hash != Block.Hash)
        {
            throw new ImportException(ImportFailure.InvalidData, $"a reorganisation replaced block {Block.Number} "
                + "during the import; run the command again, or choose an older block with --block");
        }
    }

    /// <summary>Discards the cached calls, because they are no longer needed or may be wrong.</summary>
    public void ClearCache() => _cache.Clear();

    public void Dispose() => _cache.Dispose();

    /// <summary>Returns the number of calls that were answered, which is 0 if the batch must be smaller.</summary>
    private async Task<int> SendBatchAsync(ContractCall[] batch)
    {
        try
        {
            _cache.Add(batch, batch.Length == 1 ? [await SendDirectlyAsync(batch[0])] : await AggregateAsync(batch));
            _batchSize.RecordSuccess();
            return batch.Length;
        }
        catch (RpcRejectionException e)
            when (batch.Length > 1 && (e.MayBeTooLarge || e.Cause == RejectionCause.Reverted))
        {
            _batchSize.RecordRejection(batch.Length);
            return 0;
        }
        catch (RpcRejectionException e)
        {
            throw Options.Translate(e, $"calling {batch[0]} at block {Block.Number}");
        }
    }

    private async Task<byte[]> SendDirectlyAsync(ContractCall call)
    {
        try
        {
            var doubtsEmpty = !_hasMulticall && !Block.IsOnDevelopmentChain;
            var result = await Node.CallAsync(call.Target, call.Data, Block.Number, doubtsEmpty);
            if (result.Length == 0 && _hasMulticall)
            {
                // Multicall3 tells a function without a result from a node that lacks the block.
                return (await AggregateAsync([call]))[0];
            }

            return result.Length <= MaxResultBytes
                ? result
                : throw new ImportException(ImportFailure.InvalidData, $"{call} returned {result.Length} bytes");
        }
        catch (RpcRejectionException e) when (e.Cause == RejectionCause.Reverted)
        {
            return [];
        }
    }

    private async Task<byte[][]> AggregateAsync(ContractCall[] batch)
    {
        var function = new Aggregate3Function
        {
            Calls = [.. batch.Select(call =>
                new Call3 { Target = call.Target.ToString(), CallData = call.Data, AllowFailure = true })],
        };
        var data = await Node.CallForDataAsync(
            Multicall, function.GetCallData(), Block.Number, canShrink: batch.Length > 1);

        // The result is an array of (bool success, bytes returnData).
        var result = new CallResult(new ContractCall(Multicall, "aggregate3"), data, Options.Rpc.Endpoint);
        var lengthWord = result.GetTarget(0);
        var results = new byte[result.GetInteger(lengthWord, batch.Length, batch.Length)][];
        var unreadBytes = data.Length;
        for (var index = 0; index < results.Length; index++)
        {
            var entry = result.GetTarget(lengthWord + 1 + index, origin: lengthWord + 1);
            var succeeded = result.GetInteger(entry, 0, 1) == 1;

            // Offsets can point to the same bytes, but the results together cannot be longer than the response.
            var maxBytes = Math.Min(MaxResultBytes, unreadBytes);
            results[index] = succeeded ? [.. result.GetBytes(result.GetTarget(entry + 1, entry), maxBytes)] : [];
            unreadBytes -= results[index].Length;
        }

        return results;
    }
}
