using System.Collections.Concurrent;
using System.Globalization;
using System.Text;
using ScenarioGrid.Client.Contracts;
using ScenarioGrid.Engine.Campaigns;
using ScenarioGrid.Engine.Diagnostics;
using ScenarioGrid.Engine.Loading;
using ScenarioGrid.Engine.Reuse;
using ScenarioGrid.Engine.Simulation;
using ScenarioGrid.Engine.WhatIfs;
using ScenarioGrid.Kernel.Components;
using ScenarioGrid.Reporting.Summary;
using ScenarioGrid.Runs;
using ScenarioGrid.Web.Endpoints;

namespace ScenarioGrid.Web.Hosting;

/// <summary>The runs in a local folder. New runs are computed by this process, one at a time.</summary>
/// <param name="root">The folder that contains the runs.</param>
/// <param name="catalog">The kinds that campaigns may use.</param>
/// <param name="compute">Computes the missing cells of a run and writes its report.</param>
public sealed class FolderRuns(string root, ComponentCatalog catalog, Func<RunFolder, CancellationToken, Task> compute)
    : IRunSource, IAsyncDisposable
{
    private readonly SemaphoreSlim _computeLock = new(1, 1);
    private readonly CancellationTokenSource _stop = new();
    private readonly ConcurrentDictionary<string, (CancellationTokenSource Stop, Task Ended)> _started = [];

    /// <summary>The paths that the estimates of What if need not simulate again.</summary>
    public SimulationStore Store { get; init; } = SimulationStore.None;

    public ComponentCatalog Catalog => catalog;

    public bool IsCluster => false;

    public Task<IReadOnlyList<RunSnapshot>> ListAsync(
        IReadOnlyList<RunSnapshot> known, Caller caller, CancellationToken cancellationToken)
    {
        var old = known.ToDictionary(r => r.Summary.Id);
        var all = new List<RunSnapshot>();
        foreach (var id in RunFolder.ListIds(root))
        {
            var path = Path.Combine(root, id);
            var version = ComputeVersion(path);
            all.Add(old.TryGetValue(id, out var same) && same.Version == version ? same
                : new RunSnapshot(RunListItem.Read(path, catalog, DateTime.UtcNow), version));
        }

        return Task.FromResult<IReadOnlyList<RunSnapshot>>(all);
    }

    public IReadOnlyList<string> Locate(string id) => [RunLayout.GetShortPath(Path.Combine(root, id))];

    public Task<RunRecord> OpenAsync(string id, Caller caller, CancellationToken cancellationToken) =>
        Task.FromResult<RunRecord>(FolderRecord.Open(Path.Combine(root, id), catalog));

    public Task<TableSet> FindTablesAsync(IReadOnlyList<string> hashes, Caller caller)
    {
        try
        {
            var tables = hashes.Select(hash => RunFolder.ListIds(root)
                .SelectMany(id => TableSet.Read(Path.Combine(root, id), [hash]).All).FirstOrDefault());
            return Task.FromResult(new TableSet(tables.OfType<Table>()));
        }
        catch (TableException e)
        {
            throw new GridException(GridErrorCode.Invalid, e.Message);
        }
    }

    public async Task<SubmitResponse> StartAsync(string text, Caller caller, TableSet? tables = null)
    {
        var problems = new DiagnosticBag();
        tables ??= await FindTablesAsync(TableReferences.Find(text), caller);
        var bytes = Encoding.UTF8.GetBytes(text);
        var campaign = CampaignFile.Read("campaign", bytes, catalog, problems, tables)
            ?? throw new GridException(GridErrorCode.Invalid, problems.Sorted()[0].ToString());
        CheckMemory(campaign);
        var folder = RunFolder.Create(root, null, campaign, ScenarioPlan.DefaultBlockPaths, DateTime.UtcNow);
        var stop = CancellationTokenSource.CreateLinkedTokenSource(_stop.Token);
        _started[folder.Id] = (stop, Task.Run(() => ComputeAsync(folder, stop.Token)));
        return new SubmitResponse(folder.Id, true, folder.Grid.Count);
    }

    public CellSimulator CreateSimulator(Caller caller) => (campaign, report, stop) =>
    {
        CheckMemory(campaign);
        return WhatIf.CreateLocalSimulator(Environment.ProcessorCount, Store)(campaign, report, stop);
    };

    public bool CanCancel(string id) => _started.TryGetValue(id, out var run) && !run.Ended.IsCompleted;

    public async Task CancelAsync(string id, Caller caller)
    {
        if (!_started.TryGetValue(id, out var run))
        {
            throw new GridException(
                GridErrorCode.Conflict, $"{id} was started by another process; press Ctrl-C there to stop it");
        }

        await run.Stop.CancelAsync();
        await run.Ended;
    }

    public Task<ClusterStatus?> GetClusterStatusAsync(Caller caller) => Task.FromResult<ClusterStatus?>(null);

    /// <summary>Cancels the runs that this process is computing. Their results so far are kept.</summary>
    public async ValueTask DisposeAsync()
    {
        await _stop.CancelAsync();
        await Task.WhenAll(_started.Values.Select(r => r.Ended));
        _stop.Dispose();
        _computeLock.Dispose();
    }

    private static void CheckMemory(Campaign campaign)
    {
        var memory = WorkerMemory.GetBudget(Environment.ProcessorCount);
        if (WorkerMemory.CheckBudget(new ScenarioPlan(campaign), memory) is { } problem)
        {
            throw new GridException(GridErrorCode.Invalid, problem);
        }
    }

    private async Task ComputeAsync(RunFolder folder, CancellationToken stop)
    {
        using var lockedFolder = folder;
        try
        {
            if (!await WaitForTurnAsync(stop))
            {
                folder.End("interrupted", 0);
                return;
            }

            try
            {
                await compute(folder, stop);
            }
            finally
            {
                _computeLock.Release();
            }
        }
        catch (OperationCanceledException)
        {
            // The run's manifest already records the interruption.
        }
        catch (Exception e) when (e is IOException or UnauthorizedAccessException or GridException)
        {
            await Console.Error.WriteLineAsync($"{folder.Id} was aborted: {e.Message}", CancellationToken.None);
        }
    }

    /// <summary>Waits until the earlier runs have finished. Returns false if this run is cancelled first.</summary>
    private async Task<bool> WaitForTurnAsync(CancellationToken stop)
    {
        try
        {
            await _computeLock.WaitAsync(stop);
            return true;
        }
        catch (OperationCanceledException)
        {
            return false;
        }
    }

    /// <summary>Returns a value that changes whenever a run's results, reports or lock change.</summary>
    /// <remarks>
    /// The per-path files are skipped. There are thousands of them, and they change only together with the results.
    /// </remarks>
    private static string ComputeVersion(string path)
    {
        var length = 0L;
        var last = 0L;
        try
        {
            var folders = new[] { path, Path.Combine(path, "journal"), Path.Combine(path, "cells") };
            foreach (var file in folders.Where(Directory.Exists).SelectMany(f => new DirectoryInfo(f).EnumerateFiles()))
            {
                length += file.Length;
                last = Math.Max(last, file.LastWriteTimeUtc.Ticks);
            }
        }
        catch (Exception e) when (e is IOException or UnauthorizedAccessException)
        {
            // Files are created and deleted while a run finishes. The next poll sees the final state.
        }

        return string.Create(CultureInfo.InvariantCulture, $"{last:x}-{length:x}-{(RunFolder.IsLocked(path) ? 1 : 0)}");
    }
}
