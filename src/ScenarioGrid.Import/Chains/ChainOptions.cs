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
}
