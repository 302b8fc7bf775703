using ScenarioGrid.Import.Chains;
using ScenarioGrid.Import.Rpc;

namespace ScenarioGrid.Import.Lenders;

/// <summary>Finds all borrowers of a lender, which no contract lists, and proves that none is missing.</summary>
internal static class BorrowerSearch
{
    /// <summary>With the default delays, a node gets about 8 seconds to index the events of the newest blocks.
    /// </summary>
    private const int MaxRepeats = 5;

    private const string ScanAdvice = ". With --from-block N, the scan starts at a later block, such as the contract's "
        + "first. With --borrowers FILE, no logs are read";

    /// <summary>Reads the accounts of the listed borrowers and of those that the logs name.</summary>
    /// <param name="chain">The chain.</param>
    /// <param name="borrowEvent">The event that names a debtor.</param>
    /// <param name="options">The list of borrowers and the blocks to scan.</param>
    /// <param name="readAccounts">Reads the accounts that have debt, among addresses in ascending order.</param>
    /// <param name="findGaps">Describes each difference between the accounts' debts and the contract's totals.</param>
    /// <exception cref="ImportException">The debts do not add up, or the node gives no usable answer.</exception>
    public static async Task<T[]> RunAsync<T>(ChainReader chain, AccountEvent borrowEvent, LenderOptions options,
        Func<Address[], Task<T[]>> readAccounts, Func<T[], IEnumerable<string>> findGaps)
    {
        if (options.FromBlock > chain.Block.Number)
        {
            throw new ImportException(ImportFailure.InvalidInput,
                $"--from-block {options.FromBlock} is after the imported block, {chain.Block.Number}");
        }

        using var scan = options.Borrowers is null || options.FromBlock is not null
            ? new LogScan(chain, borrowEvent) { Advice = ScanAdvice }
            : null;
        T[] accounts = [];
        List<string> gaps = [];
        var candidateCount = -1;
        await foreach (var logged in ScanAsync(chain, scan, options))
        {
            Address[] candidates = [.. logged.Union(options.Borrowers ?? []).Order()];
            if (candidates.Length > candidateCount)
            {
                candidateCount = candidates.Length;
                accounts = await readAccounts(candidates);
                gaps = [.. findGaps(accounts)];
            }

            if (gaps.Count == 0)
            {
                return accounts;
            }
        }

        throw new ImportException(ImportFailure.InvalidData, "the import is incomplete, and nothing was "
            + $"written. The debts of the {accounts.Length} borrowers found do not add up to the contract's "
            + $"totals: {string.Join("; ", gaps)}. {GetAdvice(options, scan)}");
    }

    /// <summary>Returns the accounts in the logs, and searches further each time that the caller continues.</summary>
    private static async IAsyncEnumerable<IEnumerable<Address>> ScanAsync(
        ChainReader chain, LogScan? scan, LenderOptions options)
    {
        if (scan is null)
        {
            yield return [];
            yield break;
        }

        var first = options.FromBlock ?? await scan.FindDeploymentAsync();
        if (first is null)
        {
            chain.Options.OnMessage("the node has no old state from which to find the contract's first block; "
                + "to shorten the scan, give that block with --from-block");
        }

        yield return await scan.RunAsync(first ?? 0, options.MaxLogRange);
        for (var attempt = 1; attempt <= MaxRepeats; attempt++)
        {
            await chain.Node.WaitAsync(attempt, "the logs do not name all borrowers");
            yield return await scan.RepeatNewestAsync(options.MaxLogRange);
        }

        chain.Options.OnMessage("debt is missing, so all logs are scanned again");
        scan.ClearCache();

        // A brief fault of the node may have given too late a first block.
        first = options.FromBlock ?? await scan.FindDeploymentAsync();
        yield return await scan.RunAsync(first ?? 0, options.MaxLogRange);

        // The provider may have left out events, so its answers must not be used again.
        scan.ClearCache();
    }

    private static string GetAdvice(LenderOptions options, LogScan? scan)
    {
        if (scan is null)
        {
            return "Complete the file of --borrowers, or add --from-block with the block at which it was complete";
        }

        var earlier = scan.FirstBlock > 0 ? $"Scan blocks before {scan.FirstBlock} with --from-block. " : "";
        var range = options.MaxLogRange is null ? "--log-range 1000" : "a smaller --log-range";
        return $"{earlier}If the provider omits logs without an error, try {range} or another provider. If it has "
            + "pruned them, list the earlier borrowers with --borrowers, and scan the rest with --from-block";
    }
}
