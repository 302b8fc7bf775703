using ScenarioGrid.Import.Chains;
using ScenarioGrid.Import.Rpc;

namespace ScenarioGrid.Import.Results;

/// <summary>Reads one kind of contract at one block.</summary>
/// <param name="kind">The name of the kind, such as <c>aave-v3</c>.</param>
/// <param name="address">The contract.</param>
public abstract class Importer(string kind, Address address)
{
    /// <summary>The contract.</summary>
    public Address Address => address;

    /// <summary>Reads the contract and checks the data. It writes no file except the cache.</summary>
    /// <exception cref="ImportException">The data cannot be read or fails a check.</exception>
    public async Task<ImportResult> RunAsync(ChainOptions options, CancellationToken stop = default)
    {
        ArgumentNullException.ThrowIfNull(options);
        using var node = new ChainNode(options, stop);
        using var chain = await ChainReader.OpenAsync(node, options, address);
        var result = new ImportResult(kind, address, chain.Block);
        try
        {
            await ReadAsync(chain, result);
            await chain.ConfirmBlockAsync();
        }
        catch (ImportException e) when (e.Failure is ImportFailure.InvalidData or ImportFailure.InvalidInput)
        {
            // The cached answers may be the cause, so the next attempt must ask again.
            chain.ClearCache();
            throw;
        }
        catch (Exception e) when (options.CacheFolder is not null
            && e is OperationCanceledException or ImportException { Failure: ImportFailure.Unreachable })
        {
            options.OnMessage($"progress is cached; to resume, repeat the command with --block {chain.Block.Number}");
            throw;
        }

        chain.ClearCache();
        result.RequestCount = node.RequestCount;
        return result;
    }

    /// <summary>Reads the contract, and adds instances, tables, checks, the summary and the campaign.</summary>
    private protected abstract Task ReadAsync(ChainReader chain, ImportResult result);

    /// <summary>Returns the error for a contract of another kind.</summary>
    /// <param name="expected">The expected contract, such as "an Aave v3 Pool".</param>
    /// <param name="advice">The way to find the right address.</param>
    private protected ImportException WrongContract(string expected, string advice) =>
        new(ImportFailure.InvalidInput, $"the contract at {address} is not {expected}; {advice}");
}
