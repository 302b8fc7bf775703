using System.Collections.Concurrent;
using ScenarioGrid.Client.Contracts;
using ScenarioGrid.Client.Monitoring;
using ScenarioGrid.Engine.Loading;
using ScenarioGrid.Grains.Settings;
using ScenarioGrid.Import.Results;
using ScenarioGrid.Import.Rpc;
using ScenarioGrid.Kernel.Components;

namespace ScenarioGrid.Grains.Snapshots;

/// <summary>The source of the snapshots of scheduled refreshes.</summary>
internal interface ISnapshotImporter
{
    /// <summary>Reads a recent block.</summary>
    /// <exception cref="GridException">The import failed. The message does not contain the endpoint.</exception>
    Task<PreparedSnapshot> ImportAsync(
        RefreshSchedule schedule, string owner, EarlierSnapshot earlier, CancellationToken stop);
}

/// <summary>Runs the imports of a silo, a few at a time. One owner can use only some of the slots.</summary>
/// <remarks>An import is written to a temporary folder and read as <c>instance push</c> reads it, so both give the same
/// snapshot.</remarks>
internal sealed class SnapshotImporter(MonitoringOptions options, ComponentCatalog catalog)
    : ISnapshotImporter, IDisposable
{
    private const int MaxConcurrentImports = 8;
    private const int MaxConcurrentImportsPerOwner = 2;

    private static readonly TimeSpan TimeLimit = TimeSpan.FromHours(2);

    private readonly SemaphoreSlim _slots = new(MaxConcurrentImports);
    private readonly ConcurrentDictionary<string, SemaphoreSlim> _ownerSlots = new(StringComparer.Ordinal);

    public async Task<PreparedSnapshot> ImportAsync(
        RefreshSchedule schedule, string owner, EarlierSnapshot earlier, CancellationToken stop)
    {
        var request = new ImportRequest(schedule, options, earlier);
        using var limit = CancellationTokenSource.CreateLinkedTokenSource(stop);
        limit.CancelAfter(TimeLimit);
        var ownerSlots = _ownerSlots.GetOrAdd(owner, _ => new SemaphoreSlim(MaxConcurrentImportsPerOwner));
        async Task<PreparedSnapshot> RunAsync() =>
            Encode(await request.Importer.RunAsync(request.Chain, limit.Token), request);
        try
        {
            return await UseSlotAsync(ownerSlots, () => UseSlotAsync(_slots, RunAsync, limit.Token), limit.Token);
        }
        catch (ImportException e)
        {
            throw SnapshotRules.Invalid(e.Message);
        }
        catch (OperationCanceledException) when (!stop.IsCancellationRequested)
        {
            throw new GridException(GridErrorCode.Timeout,
                "the import did not finish within 2 hours, including the wait for other imports");
        }
    }

    public void Dispose() => _slots.Dispose();

    private static async Task<PreparedSnapshot> UseSlotAsync(
        SemaphoreSlim slots, Func<Task<PreparedSnapshot>> import, CancellationToken stop)
    {
        await slots.WaitAsync(stop);
        try
        {
            return await import();
        }
        finally
        {
            slots.Release();
        }
    }

    private PreparedSnapshot Encode(ImportResult result, ImportRequest request)
    {
        var folder = Directory.CreateTempSubdirectory("scenariogrid-refresh-");
        try
        {
            ImportFiles.Write(ImportFiles.Format(result), folder.FullName);
            return SnapshotFiles.Read(folder.FullName, catalog, request.Files);
        }
        catch (CampaignException e)
        {
            var prefix = folder.FullName + Path.DirectorySeparatorChar;
            throw SnapshotRules.Invalid(e.Message.Replace(prefix, "", StringComparison.Ordinal));
        }
        finally
        {
            folder.Delete(recursive: true);
        }
    }
}
