using ScenarioGrid.Client.Contracts;
using ScenarioGrid.Engine.Campaigns;
using ScenarioGrid.Engine.Loading;

namespace ScenarioGrid.Client.Monitoring;

/// <summary>The transfer of snapshots with their tables between a client and a registry.</summary>
public static class SnapshotTransfer
{
    private const int MaxAttempts = 3;

    /// <summary>Uploads the tables that the instance does not have yet, then pushes the snapshot.</summary>
    /// <exception cref="GridException">INVALID, CONFLICT, BUSY, FORBIDDEN, TABLE_MISSING.</exception>
    public static async Task<PushResponse> PushAsync(
        IRegistryService registry, string instance, PreparedSnapshot snapshot, Caller caller)
    {
        ArgumentNullException.ThrowIfNull(registry);
        ArgumentNullException.ThrowIfNull(snapshot);
        for (var attempt = 1; ; attempt++)
        {
            try
            {
                foreach (var table in snapshot.Tables.All)
                {
                    await TableTransfer.UploadAsync(
                        table, chunk => registry.WriteInstanceTableAsync(instance, chunk, caller));
                }

                return await registry.PushSnapshotAsync(instance, snapshot.Content, caller);
            }
            catch (GridException e) when (e.Code == GridErrorCode.TableMissing && attempt < MaxAttempts)
            {
                // An old version with the same table expired between the upload and the push.
            }
        }
    }

    /// <summary>Downloads and verifies the tables that a snapshot's definition refers to.</summary>
    /// <exception cref="GridException">UNKNOWN_INSTANCE, TABLE_MISSING, TABLE_DAMAGED.</exception>
    public static Task<TableSet> DownloadAsync(
        IRegistryService registry, string instance, SnapshotContent content, Caller caller)
    {
        ArgumentNullException.ThrowIfNull(content);
        return TableTransfer.AssembleAsync(TableReferences.Find(content.Definition),
            (hash, offset) => registry.ReadInstanceTableAsync(instance, hash, offset, caller));
    }
}
