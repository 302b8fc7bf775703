using ScenarioGrid.Client.Contracts;
using ScenarioGrid.Engine.MarketData;
using ScenarioGrid.Kernel.Components;
using ScenarioGrid.Reporting.Summary;
using ScenarioGrid.Storage;

namespace ScenarioGrid.Web.Endpoints;

/// <summary>Runs that the pages show and begin: those of a folder, or of a cluster.</summary>
public interface IRunSource
{
    /// <summary>The kinds that campaigns may use.</summary>
    ComponentCatalog Catalog { get; }

    /// <summary>False where this machine computes alone.</summary>
    bool IsCluster { get; }

    /// <summary>The runs that a caller may see.</summary>
    /// <param name="known">What was seen last: what has not changed may be taken from there.</param>
    /// <param name="caller">Who asks.</param>
    /// <param name="stop">Stops.</param>
    Task<IReadOnlyList<RunSnapshot>> AllAsync(IReadOnlyList<RunSnapshot> known, Caller caller, CancellationToken stop);

    /// <summary>A run with the results that are there; who asks disposes it.</summary>
    /// <exception cref="RunFolderException">It cannot be read.</exception>
    Task<RunFolder> OpenAsync(string id, Caller caller, CancellationToken stop);

    /// <summary>Returns the tables with these hashes that earlier runs of the caller contain.</summary>
    /// <remarks>Tables that are not available are omitted, so binding the campaign reports them.</remarks>
    Task<TableSet> FindTablesAsync(IReadOnlyList<string> hashes, Caller caller);

    /// <summary>Begins a campaign.</summary>
    /// <param name="text">The text of its file, already checked.</param>
    /// <param name="caller">Who asks.</param>
    Task<SubmitResponse> StartAsync(string text, Caller caller);

    /// <summary>Ends a running campaign; what is there is kept.</summary>
    Task CancelAsync(string id, Caller caller);

    /// <summary>The silos and their work; null where this machine computes alone.</summary>
    Task<ClusterStatus?> ClusterAsync(Caller caller);
}

/// <summary>A run, and what changes with its results.</summary>
/// <param name="Line">The run.</param>
/// <param name="Version">Another one after every change.</param>
public sealed record RunSnapshot(RunListItem Line, string Version)
{
    /// <summary>Tells it from all others. Its id does not: each owner has ids of their own, and one that was removed
    /// can be given again.</summary>
    public string Key => $"{Line.Owner} {Line.StartedUtc} {Line.Id}";
}
