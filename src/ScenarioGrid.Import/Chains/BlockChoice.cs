using ScenarioGrid.Import.Rpc;

namespace ScenarioGrid.Import.Chains;

/// <summary>Chooses the block of an import.</summary>
/// <remarks>An endpoint is usually a load balancer over nodes at different heights, some of which lack the head.
/// </remarks>
internal static class BlockChoice
{
    /// <summary>The time by which a healthy node may lag (assumed).</summary>
    private const int LagSeconds = 10;

    /// <summary>The age from which all nodes have the head, as on a chain that is idle or halted (assumed).</summary>
    private const int SettledSeconds = 60;

    /// <summary>The distances from the head that are tried, for chains with slow, fast and very fast blocks.</summary>
    private static readonly int[] Depths = [2, 8, 64];

    /// <summary>Returns the block that the options name, or else a recent one that all healthy nodes have.</summary>
    /// <exception cref="RpcRejectionException">The node gives no usable answer.</exception>
    /// <exception cref="ImportException">The named block is far beyond the head.</exception>
    public static async Task<PinnedBlock> ChooseAsync(ChainNode node, ChainOptions options, PinnedBlock head)
    {
        if (options.Block is { } number)
        {
            return number <= head.Number + Depths[^1]
                ? await node.GetBlockAsync(head.ChainId, number)
                : throw new ImportException(ImportFailure.MissingState, $"the node does not have block {number} of "
                    + $"chain {head.ChainId}; choose an earlier block, or leave out --block to read the latest");
        }

        var age = TimeProvider.System.GetUtcNow().ToUnixTimeSeconds() - head.Timestamp;
        var block = head.IsOnDevelopmentChain || age >= SettledSeconds ? head : await StepBackAsync(node, head);
        return options.EarlierBlock is { } earlier && earlier.ChainId == head.ChainId && earlier.Number > block.Number
            ? await node.GetBlockAsync(head.ChainId, earlier.Number)
            : block;
    }

    private static async Task<PinnedBlock> StepBackAsync(ChainNode node, PinnedBlock head)
    {
        var block = head;
        foreach (var depth in Depths)
        {
            if (depth < head.Number && head.Timestamp - block.Timestamp < LagSeconds)
            {
                block = await node.GetBlockAsync(head.ChainId, head.Number - depth);
            }
        }

        return block;
    }
}
