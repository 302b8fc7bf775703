using System.Globalization;
using ScenarioGrid.Import.Rpc;

namespace ScenarioGrid.Import.Chains;

/// <summary>Finds the accounts that an event names, in ranges of blocks that the provider accepts.</summary>
/// <remarks>Scanned ranges are cached for all later imports, so that the next import scans only new blocks.</remarks>
/// <param name="chain">The chain.</param>
/// <param name="query">The event.</param>
/// <param name="cacheName">The start of the key in the cache.</param>
internal sealed class LogScan(ChainReader chain, AccountEvent query, string cacheName = "logs") : IDisposable
{
    /// <summary>The most accounts that an import accepts.</summary>
    public const int MaxAccounts = 2_000_000;

    /// <summary>The latest blocks are always scanned again, because a reorganisation may have replaced them.</summary>
    private const int ReorganisationDepth = 128;

    private const int ManyRequests = 5000;

    private readonly CacheFile _cache = new(chain.Options.CacheFolder,
        $"{cacheName} {chain.Block.ChainId} {query.Contract} {string.Join(' ', query.GetTopics())}");

    private readonly HashSet<Address> _accounts = [];
    private long _remainingBlocks;
    private long _totalBlocks;
    private long _announcedSize;

    /// <summary>The text that ends the message if the node refuses the logs.</summary>
    public string Advice { get; init; } = "";

    /// <summary>The first block of the last scan.</summary>
    public long FirstBlock { get; private set; }

    /// <summary>Returns the accounts up to the pinned block. The cache may add accounts of other blocks.</summary>
    /// <param name="fromBlock">The first block.</param>
    /// <param name="maxRange">The most blocks in one request, or null to find the provider's limit.</param>
    /// <exception cref="ImportException">The node gives no usable answer.</exception>
    public async Task<IReadOnlySet<Address>> RunAsync(long fromBlock, long? maxRange)
    {
        FirstBlock = fromBlock;
        var gaps = FindGaps(ReadCache());
        _totalBlocks = gaps.Sum(gap => gap.Length);
        _remainingBlocks = _totalBlocks;
        _announcedSize = long.MaxValue;
        var cachedBlocks = chain.Block.Number - FirstBlock + 1 - _totalBlocks;
        chain.Options.OnMessage($"scanning the logs of blocks {FirstBlock} to {chain.Block.Number}"
            + (cachedBlocks > 0 ? $"; {cachedBlocks} of them are cached" : ""));
        var size = new RequestSize(maxRange ?? Math.Max(_totalBlocks, 1));
        foreach (var gap in gaps)
        {
            await ScanAsync(gap, size);
        }

        return _accounts;
    }

    /// <summary>Scans the newest blocks again, whose events a lagging node omits without an error.</summary>
    /// <remarks>The range extends towards the head, so that the provider cannot answer from its own cache. Further
    /// accounts do no harm, because their debts are read at the pinned block.</remarks>
    /// <param name="maxRange">The most blocks in one request, or null to find the provider's limit.</param>
    /// <returns>The accounts of all scans so far.</returns>
    /// <exception cref="ImportException">The node gives no usable answer.</exception>
    public async Task<IReadOnlySet<Address>> RepeatNewestAsync(long? maxRange)
    {
        var first = Math.Max(FirstBlock, chain.Block.Number - ReorganisationDepth + 1);
        var range = new BlockRange(first, Math.Min(chain.Head, chain.Block.Number + ReorganisationDepth));
        _totalBlocks += range.Length;
        _remainingBlocks = range.Length;
        await ScanAsync(range, new RequestSize(maxRange ?? range.Length));
        return _accounts;
    }

    /// <summary>Discards the cached ranges, because events are missing from them.</summary>
    public void ClearCache() => _cache.Clear();

    public void Dispose() => _cache.Dispose();

    /// <summary>Finds the first block with the contract's code by bisection. It is null without old state.</summary>
    public async Task<long?> FindDeploymentAsync()
    {
        long low = 0;
        var high = chain.Block.Number;
        try
        {
            while (low < high)
            {
                var middle = low + (high - low) / 2;
                if (await chain.Node.HasCodeAsync(query.Contract, middle))
                {
                    high = middle;
                }
                else
                {
                    low = middle + 1;
                }
            }

            return low;
        }
        catch (RpcRejectionException)
        {
            return null;
        }
    }

    private List<BlockRange> ReadCache()
    {
        var ranges = new List<BlockRange>();
        foreach (var line in _cache.Read())
        {
            if (line.Length >= 2 && long.TryParse(line[0], out var first) && long.TryParse(line[1], out var last))
            {
                ranges.Add(new BlockRange(first, last));
                Add(line.Skip(2).Select(text => Address.TryParse(text, out var account) ? account : default));
            }
        }

        return ranges;
    }

    private List<BlockRange> FindGaps(List<BlockRange> cached)
    {
        var gaps = new List<BlockRange>();
        var next = FirstBlock;
        var lastBlock = chain.Block.Number;
        var relevant = cached.Where(range => range.Length > 0 && range.First <= lastBlock);
        foreach (var range in relevant.OrderBy(range => range.First))
        {
            gaps.Add(new BlockRange(next, range.First - 1));
            next = Math.Max(next, range.Last + 1);
        }

        gaps.Add(new BlockRange(next, lastBlock));
        return gaps.FindAll(gap => gap.Length > 0);
    }

    private async Task ScanAsync(BlockRange gap, RequestSize size)
    {
        for (var first = gap.First; first <= gap.Last;)
        {
            var range = new BlockRange(first, Math.Min(gap.Last, first + size.Current - 1));
            try
            {
                Record(range, await chain.Node.GetAccountsAsync(query, range.First, range.Last));
                size.RecordSuccess();
                first = range.Last + 1;
            }
            catch (RpcRejectionException e) when (e.MayBeTooLarge && range.Length > 1)
            {
                size.RecordRejection(range.Length);
            }
            catch (RpcRejectionException e)
            {
                var error = e.ToImportException(
                    $"reading the logs of blocks {range.First} to {range.Last}", "use a node that keeps them");
                throw new ImportException(error.Failure, error.Message + Advice);
            }
        }
    }

    private void Record(BlockRange range, Address[] accounts)
    {
        Add(accounts);
        var lastFinal = Math.Min(range.Last, chain.Block.Number - ReorganisationDepth);
        string[] bounds = [.. new[] { range.First, lastFinal }.Select(n => n.ToString(CultureInfo.InvariantCulture))];
        _cache.Append(bounds.Concat(accounts.Select(account => account.ToString())));
        _remainingBlocks -= range.Length;

        // The estimate is repeated if the provider's limit turns out to be much lower.
        if (_remainingBlocks > 0 && range.Length <= _announcedSize / 10)
        {
            _announcedSize = range.Length;
            var requests = (_remainingBlocks + range.Length - 1) / range.Length;
            var advice = requests > ManyRequests ? "; --borrowers FILE or another provider would be faster" : "";
            chain.Options.OnMessage($"logs: about {requests} more requests of {range.Length} blocks{advice}");
        }

        chain.Options.OnProgress("logs", 1 - (double)_remainingBlocks / _totalBlocks);
    }

    private void Add(IEnumerable<Address> accounts)
    {
        _accounts.UnionWith(accounts);
        if (_accounts.Count > MaxAccounts)
        {
            ClearCache();
            throw new ImportException(ImportFailure.InvalidData,
                $"the logs name more than {MaxAccounts} accounts; list the present borrowers with --borrowers FILE");
        }
    }

    /// <summary>A range of blocks that includes both ends. It is empty if the last is below the first.</summary>
    private readonly record struct BlockRange(long First, long Last)
    {
        public long Length => Last - First + 1;
    }
}
