using ScenarioGrid.Client.Monitoring;
using ScenarioGrid.Engine.Campaigns;
using ScenarioGrid.Engine.Loading;

namespace ScenarioGrid.Grains.Snapshots;

/// <summary>The split of sales by a registered router. Its component decides, as it does in a campaign.</summary>
internal sealed class RouterAnswers
{
    private readonly InstanceSpec _router;
    private readonly VenueQuote?[] _quotes;

    /// <param name="router">The router.</param>
    /// <param name="content">Its snapshot.</param>
    /// <param name="quotes">The answer of each venue of the snapshot.</param>
    /// <param name="now">The present time.</param>
    public RouterAnswers(InstanceSpec router, SnapshotContent content, VenueQuote?[] quotes, DateTimeOffset now)
    {
        _router = router;
        _quotes = quotes;
        var scope = new VenueScope(content.FindChain(), content.Asset).Complete(quotes.Select(GetScope));
        Venues = [.. (content.Venues ?? []).Zip(quotes, (name, quote) => Describe(name, quote, scope, now))];
    }

    /// <summary>The venues, with the reasons why any is left out or stale.</summary>
    public RouterVenue[] Venues { get; }

    /// <summary>Returns for each venue the dollars that it is offered in each sale.</summary>
    public double[][] Split(double[] sales)
    {
        var legs = Array.ConvertAll(Venues, _ => new double[sales.Length]);
        var used = Enumerable.Range(0, Venues.Length).Where(index => Venues[index].IsUsed).ToList();
        if (used.Count == 0)
        {
            return legs;
        }

        var router = new IsolatedComponent(_router, used.ConvertAll(index => _quotes[index]!.Outputs!));
        sales.CopyTo(router["sell"].Span);
        router.Step();
        foreach (var (index, orders) in used.Zip(router.GetPushes($"{RouterVenues.Slot}.sell")))
        {
            orders.Span[..sales.Length].CopyTo(legs[index]);
        }

        return legs;
    }

    private static VenueScope GetScope(VenueQuote? quote) => new(quote?.Status.Chain, quote?.Asset);

    private static RouterVenue Describe(string name, VenueQuote? quote, VenueScope scope, DateTimeOffset now)
    {
        var obstacle = quote switch
        {
            null => "it is not a registered venue with a snapshot",
            { Outputs: null } => "its depth depends on other instances, so only a campaign gives it",
            _ => scope.DescribeMismatch(GetScope(quote)),
        };
        var staleness = quote?.Status switch
        {
            { Refresh.Error: { } error } => $"its latest refresh failed: {error}",
            { Latest: { } latest } when now - latest.ConfirmedTime > MonitorDefinition.DefaultMaxDataAge =>
                $"its data is stale, as it dates from {SnapshotRules.Format(latest.ConfirmedTime)}",
            _ => null,
        };
        return new RouterVenue(name, quote?.Status.Latest, IsUsed: obstacle is null, obstacle ?? staleness);
    }
}
