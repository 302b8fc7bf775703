using ScenarioGrid.Client.Contracts;
using ScenarioGrid.Engine.Campaigns;
using ScenarioGrid.Engine.Loading;

namespace ScenarioGrid.Client.Monitoring;

/// <summary>The instances of a registry, for campaigns that name them with <c>from</c>.</summary>
/// <param name="registry">The registry.</param>
/// <param name="caller">The user whose instances the names refer to.</param>
public sealed class RegistrySource(IRegistryService registry, Caller caller) : IInstanceSource
{
    private readonly List<Snapshot> _snapshots = [];

    /// <summary>True to leave out the tables, which finding the venues of routers does not need.</summary>
    public bool SkipsTables { get; init; }

    /// <summary>The snapshots that were resolved, in order.</summary>
    public IReadOnlyList<Snapshot> Snapshots => _snapshots;

    /// <summary>Returns the names of a router's venues, with the router's owner if its name has one.</summary>
    public static string[] ListVenues(string router, SnapshotContent content)
    {
        var owner = router[..(router.IndexOf(':', StringComparison.Ordinal) + 1)];
        return Array.ConvertAll(content.Venues ?? [], venue => owner + venue);
    }

    /// <inheritdoc/>
    /// <exception cref="GridException">The registry is unavailable, or a table is damaged.</exception>
    public async Task<ResolvedInstance> ResolveAsync(InstanceReference reference)
    {
        ArgumentNullException.ThrowIfNull(reference);
        try
        {
            var selector = new SnapshotSelector(reference.Version, reference.AsOf);
            var snapshot = await registry.GetSnapshotAsync(reference.Name, selector, caller);
            var content = snapshot.Content;
            var tables = SkipsTables
                ? TableSet.Empty
                : await SnapshotTransfer.DownloadAsync(registry, reference.Name, content, caller);
            _snapshots.Add(snapshot);
            return new ResolvedInstance(
                content.Definition, tables, Describe(snapshot), content.Description, content.Warnings ?? [])
            {
                Venues = ListVenues(reference.Name, content),
                DataTime = snapshot.Summary.DataTime,
                Scope = new VenueScope(content.FindChain(), content.Asset),
            };
        }
        catch (GridException e)
            when (e.Code is GridErrorCode.UnknownInstance or GridErrorCode.UnknownSnapshot or GridErrorCode.Invalid)
        {
            throw new UnresolvedInstanceException(e.Message);
        }
    }

    /// <summary>Names a version by values that never change, so that equal submissions have equal texts.</summary>
    private static string Describe(Snapshot snapshot)
    {
        var summary = snapshot.Summary;
        var block = summary.Block is { } at
            ? FormattableString.Invariant($"chain {at.ChainId}, block {at.Number}, ")
            : "";
        var time = FormattableString.Invariant($"data of {summary.DataTime.UtcDateTime:yyyy-MM-ddTHH:mm:ss}Z");
        return FormattableString.Invariant(
            $"{snapshot.Instance} version {summary.Version}, {block}{time}, SHA-256 {summary.Hash}");
    }
}
