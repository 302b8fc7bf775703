using ScenarioGrid.Testing.Relations;

namespace ScenarioGrid.Testing.Connections;

/// <summary>Metamorphic tests that show that a connection carries an event, however the event is written.</summary>
/// <remarks>
/// For each connection, the checker generates a small campaign from the kinds' slots. It then compares runs with
/// equivalent events, over hours and over days, so it needs no expected values. The results depend only on the catalog.
/// </remarks>
/// <example>
/// <code>
/// var catalog = new ComponentCatalog(BuiltInComponents.Assembly, typeof(Vault).Assembly);
/// var results = new ConnectionChecker(catalog).Check(catalog.Components["vault"]);
/// Assert.DoesNotContain(results, result => result.IsDefect);
/// </code>
/// </example>
/// <param name="catalog">The kinds, which must include the built-in markets and shocks.</param>
public sealed class ConnectionChecker(ComponentCatalog catalog)
{
    /// <summary>
    /// The ticks in seconds. The first resolves liquidations, and the second reaches bills and windows.
    /// </summary>
    private static readonly double[] TickLengths = [60, 7200];

    /// <summary>The kinds of market that are tried for the token, after the connection's own markets.</summary>
    private static readonly string[] MarketKinds = ["gbm-market", "peg-market", "principal-token-market"];

    /// <summary>
    /// The keys that make further kinds act if their defaults leave them idle, by the name of the kind.
    /// </summary>
    /// <remarks>Write them as in a campaign file. The value <c>auto</c> fills an optional slot.</remarks>
    public IReadOnlyDictionary<string, string> Setups { get; init; } = new Dictionary<string, string>();

    /// <summary>The allowed violations, in addition to those of the built-in kinds.</summary>
    public IReadOnlyList<Exemption> Exemptions { get; init; } = [];

    /// <summary>Checks every connection in which a kind is the consumer or the provider.</summary>
    public IReadOnlyList<ConnectionResult> Check(ComponentKind kind)
    {
        ArgumentNullException.ThrowIfNull(kind);
        var connections = Connection.List(catalog)
            .Where(connection => connection.Consumer.Name == kind.Name || connection.Provider.Name == kind.Name);
        return [.. connections.SelectMany(Check)];
    }

    /// <summary>Returns a result for each relation that applies to a connection.</summary>
    /// <remarks>There is none if no event reaches the provider, or if the campaign is rejected.</remarks>
    public IReadOnlyList<ConnectionResult> Check(Connection connection)
    {
        ArgumentNullException.ThrowIfNull(connection);
        var systems = Generate(connection, errors: []);
        var results = Enum.GetValues<ConnectionRelation>().Select(relation => Check(connection, systems, relation));
        return [.. results.OfType<ConnectionResult>()];
    }

    /// <summary>
    /// Returns the errors of the generated campaigns if all of them are rejected, and otherwise null.
    /// </summary>
    public string? FindRejection(Connection connection)
    {
        ArgumentNullException.ThrowIfNull(connection);
        List<string> errors = [];
        return Generate(connection, errors).Count == 0 ? string.Join("\n", errors.Distinct()) : null;
    }

    private ConnectionResult? Check(Connection connection, List<GeneratedSystem> systems, ConnectionRelation relation)
    {
        // An event need only arrive on one of the time scales.
        var mustHoldOnce = relation is ConnectionRelation.StoppageArrives or ConnectionRelation.TheftArrives
            or ConnectionRelation.GasIsPaid;
        ConnectionResult? result = null;
        foreach (var system in systems)
        {
            var (outcome, details) = new EventRelations(connection, system).Check(relation);
            if (outcome != RelationOutcome.NotApplicable)
            {
                var isViolated = outcome == RelationOutcome.Violated;
                var exemptions = Connections.Exemptions.All.Concat(Exemptions).Where(_ => isViolated);
                result = new(connection, relation, outcome, isViolated ? $"{details}\n{system.Campaign.Text}" : details)
                {
                    Exemption = exemptions.FirstOrDefault(exemption => exemption.Covers(connection, relation)),
                };
                if (isViolated != mustHoldOnce)
                {
                    break;
                }
            }
        }

        return result;
    }

    private List<GeneratedSystem> Generate(Connection connection, List<string> errors)
    {
        var builtIn = Connections.Setups.All.Where(setup => !Setups.ContainsKey(setup.Key));
        var setups = builtIn.Concat(Setups).ToDictionary();
        foreach (var market in ListMarkets(connection))
        {
            var builder = new SystemBuilder(catalog, setups, connection, market);
            var systems = TickLengths.Select(tick => GeneratedSystem.TryLoad(builder, tick, catalog, errors))
                .OfType<GeneratedSystem>().ToList();
            if (systems.Count > 0)
            {
                return systems;
            }
        }

        return [];
    }

    /// <summary>Returns the candidates for the market of the token, the likeliest first.</summary>
    private static IEnumerable<string> ListMarkets(Connection connection)
    {
        static string[] IfMarket(ComponentKind kind, string name) =>
            kind.FindPort(WellKnownNames.Ports.LogShift) is null ? [] : [name];

        var provider = IfMarket(connection.Provider, SystemBuilder.Provider);
        var consumer = IfMarket(connection.Consumer, SystemBuilder.Consumer);
        return connection.Slot.Name == WellKnownNames.Slots.Market
            ? [.. provider, .. consumer, .. MarketKinds]
            : [.. consumer, .. MarketKinds, .. provider];
    }
}
