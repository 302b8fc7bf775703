using Orleans.CodeGeneration;
using Orleans.Concurrency;
using Orleans.Placement;
using ScenarioGrid.Client.Monitoring;
using ScenarioGrid.Engine.Campaigns;
using ScenarioGrid.Grains.Persistence;
using ScenarioGrid.Grains.Snapshots;

namespace ScenarioGrid.Grains.Instances;

/// <summary>The grain of one live liquidity venue, such as an AMM pool, an order book or a router.</summary>
/// <remarks>
/// <para>Liquidations depend on the depth that a venue has today, and several protocols may sell into the same venue.
/// This grain keeps the snapshots of its liquidity, which all their campaigns and monitors share. For each snapshot it
/// reports the depth and the price impact of sales of several sizes.</para>
/// <para>A router has no depth of its own. It asks the grains of its venues for quotes, splits a sale by its policy,
/// and asks them what they pay for their legs.</para>
/// <para><see cref="RegisteredInstanceGrain"/> stores and refreshes the snapshots. A campaign simulates a copy of one
/// snapshot, and never calls this grain while it runs, so a later snapshot cannot change a run.</para>
/// </remarks>
[Reentrant]
[RandomPlacement]
[GrainType("registered-venue")]
internal sealed class VenueGrain(
    [PersistentState("venue")] IPersistentState<StoredValueState<InstanceState>> state, RegistryContext context)
    : RegisteredInstanceGrain(state, context, InstanceCategory.Venue), IVenueGrain
{
    /// <summary>The version that was last quoted. The number of a version is never used again.</summary>
    private (int Version, InstanceSpec Instance)? _bound;

    public Task<InstanceAnswers> GetDepthAsync(int? version) => ReadAnswersAsync(version);

    public async Task<VenueQuote?> QuoteAsync()
    {
        if (await GetStatusAsync() is not { Latest.Version: var version } status)
        {
            return null;
        }

        var asset = (await GetSnapshotAsync(new SnapshotSelector(version))).Content.Asset;
        var venue = await BindOnceAsync(version);
        return new VenueQuote(status, asset, await Task.Run(() => VenueAnswers.Quote(venue)));
    }

    public async Task<VenueFill[]> SellAsync(int version, double[] dollars)
    {
        var venue = await BindOnceAsync(version);
        return await Task.Run(() => VenueAnswers.Sell(venue, dollars));
    }

    public async Task<RouterSplit> SplitAsync(double[] sales)
    {
        var snapshot = await GetSnapshotAsync(SnapshotSelector.Latest);
        var names = snapshot.Content.Venues ?? [];
        var grains = Array.ConvertAll(names, name => GrainFactory.GetGrain<IVenueGrain>($"{Key with { Name = name }}"));
        var quotes = await Task.WhenAll(grains.Select(grain => grain.QuoteAsync()));
        var router = new RouterAnswers(await BindOnceAsync(snapshot.Summary.Version), snapshot.Content, quotes, Now);
        var legs = await Task.Run(() => router.Split(sales));
        var fills = await Task.WhenAll(router.Venues.Select((venue, index) => venue.IsUsed
            ? grains[index].SellAsync(venue.Snapshot!.Version, legs[index])
            : Task.FromResult(Array.ConvertAll(sales, _ => new VenueFill(Sold: 0, Proceeds: 0)))));
        RoutedSale Combine(double size, int sale) => new(
            size, [.. fills.Select(fill => fill[sale].Sold)], fills.Sum(fill => fill[sale].Sold - fill[sale].Proceeds));
        return new RouterSplit(router.Venues, [.. sales.Select(Combine)]);
    }

    protected override InstanceAnswers ComputeAnswers(InstanceSpec instance) =>
        VenueAnswers.Compute(instance);

    private async Task<InstanceSpec> BindOnceAsync(int version)
    {
        if (_bound is { } known && known.Version == version)
        {
            return known.Instance;
        }

        var instance = await BindAsync(version);
        _bound = (version, instance);
        return instance;
    }
}

/// <summary>A registered venue.</summary>
[Alias("ScenarioGrid.IVenueGrain")]
[Version(3)]
internal interface IVenueGrain : IRegisteredInstanceGrain
{
    /// <summary>Returns the depth and the price impact in a version, or in the latest.</summary>
    [Alias("Depth")]
    Task<InstanceAnswers> GetDepthAsync(int? version);

    /// <summary>Returns what the latest version publishes to a router, or null if there is none.</summary>
    [Alias("Quote")]
    Task<VenueQuote?> QuoteAsync();

    /// <summary>Returns the outcome of each sale, as if it were the only one.</summary>
    [Alias("Sell")]
    Task<VenueFill[]> SellAsync(int version, double[] dollars);

    /// <summary>Returns how this router would split each sale among its venues.</summary>
    [Alias("Split")]
    Task<RouterSplit> SplitAsync(double[] sales);
}
