using ScenarioGrid.Client.Contracts;
using ScenarioGrid.Engine.Campaigns;
using ScenarioGrid.Engine.WhatIfs;
using ScenarioGrid.Kernel.Components;
using ScenarioGrid.Reporting.Summary;
using ScenarioGrid.Runs;

namespace ScenarioGrid.Web.Endpoints;

/// <summary>The runs that the pages display and start, either in a local folder or on a cluster.</summary>
public interface IRunSource
{
    /// <summary>The kinds that campaigns may use.</summary>
    ComponentCatalog Catalog { get; }

    /// <summary>Whether the runs are on a cluster.</summary>
    bool IsCluster { get; }

    /// <summary>Returns the runs that a caller may see.</summary>
    /// <param name="known">The previous result, from which unchanged runs may be reused.</param>
    /// <param name="caller">The authenticated user.</param>
    /// <param name="cancellationToken">Cancels the request.</param>
    Task<IReadOnlyList<RunSnapshot>> ListAsync(
        IReadOnlyList<RunSnapshot> known, Caller caller, CancellationToken cancellationToken);

    /// <summary>Returns the arguments by which a command in this process's folder finds a run.</summary>
    IReadOnlyList<string> Locate(string id);

    /// <summary>Opens the record of a run, which may be unfinished.</summary>
    /// <exception cref="RunFolderException">The run cannot be read.</exception>
    Task<RunRecord> OpenAsync(string id, Caller caller, CancellationToken cancellationToken);

    /// <summary>
    /// Returns the tables with these hashes: from the folders of earlier runs or, on a cluster, from the caller's
    /// own tables.
    /// </summary>
    /// <remarks>
    /// If a table is not available, it is omitted; a cluster then returns no tables at all. Loading the campaign
    /// reports them as missing.
    /// </remarks>
    Task<TableSet> FindTablesAsync(IReadOnlyList<string> hashes, Caller caller);

    /// <summary>Starts a campaign.</summary>
    /// <param name="text">The text of the campaign file.</param>
    /// <param name="caller">The authenticated user.</param>
    /// <param name="tables">The tables that the text refers to, or null if they are already stored.</param>
    Task<SubmitResponse> StartAsync(string text, Caller caller, TableSet? tables = null);

    /// <summary>Returns the executor of a caller's what-ifs. It writes no run.</summary>
    CellSimulator CreateSimulator(Caller caller);

    /// <summary>Returns false for a run that another local process computes.</summary>
    bool CanCancel(string id);

    /// <summary>Cancels a running campaign and keeps its results.</summary>
    Task CancelAsync(string id, Caller caller);

    /// <summary>Returns the status of the cluster, or null for local runs.</summary>
    Task<ClusterStatus?> GetClusterStatusAsync(Caller caller);
}

/// <summary>The state of a run at one time.</summary>
/// <param name="Summary">The summary of the run.</param>
/// <param name="Version">A value that changes whenever the state or the results change.</param>
public sealed record RunSnapshot(RunListItem Summary, string Version)
{
    /// <summary>
    /// A unique key. The id is not unique, because each owner has separate ids and the id of a deleted run can be
    /// reused.
    /// </summary>
    public string Key => $"{Summary.Owner} {Summary.StartedUtc} {Summary.Id}";
}
