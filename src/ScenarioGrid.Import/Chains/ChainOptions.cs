using ScenarioGrid.Import.Rpc;

namespace ScenarioGrid.Import.Chains;

/// <summary>The node and the block from which an import reads.</summary>
/// <param name="Rpc">The connection to the node.</param>
public sealed record ChainOptions(RpcOptions Rpc)
{
    /// <summary>The block's number, or null for a block shortly before the head of the chain.</summary>
    public long? Block { get; init; }

    /// <summary>The block of an earlier import, or null. No older block of that chain is chosen.</summary>
    public (long ChainId, long Number)? EarlierBlock { get; init; }

    /// <summary>The chain id that the node must report, or null to accept any.</summary>
    public long? ChainId { get; init; }

    /// <summary>The folder of the cache, or null for no cache.</summary>
    public string? CacheFolder { get; init; }

    /// <summary>Receives estimates and other messages for the user.</summary>
    public Action<string> OnMessage { get; init; } = _ => { };

    /// <summary>Receives the name of the current step and its completed fraction.</summary>
    public Action<string, double> OnProgress { get; init; } = (_, _) => { };

    /// <summary>Returns the error for a failed action, with a remedy that fits these options.</summary>
    internal ImportException Translate(RpcRejectionException rejection, string action) => rejection.ToImportException(
        action, Block is null
            ? "run the command again, or use an archive node"
            : "use an archive node, or leave out --block to read the latest block");

    /// <summary>Awaits a request, and turns its rejection into an <see cref="ImportException"/>.</summary>
    internal async Task<T> TranslateAsync<T>(Task<T> request, string action)
    {
        try
        {
            return await request;
        }
        catch (RpcRejectionException e)
        {
            throw Translate(e, action);
        }
    }
}
