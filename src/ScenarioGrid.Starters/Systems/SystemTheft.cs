using ScenarioGrid.Analysis.Checks;
using ScenarioGrid.Engine.Campaigns;
using ScenarioGrid.Engine.Simulation;
using ScenarioGrid.Kernel.Components;
using ScenarioGrid.Starters.Lending;
using static ScenarioGrid.Engine.Yaml.YamlText;
using static ScenarioGrid.Starters.StarterYaml;

namespace ScenarioGrid.Starters.Systems;

/// <summary>The theft of a bridge's token in a <see cref="SystemCampaign"/>.</summary>
/// <remarks>The theft is assumed to happen, so the campaign tests its consequences and not its probability.</remarks>
/// <param name="bridge">The bridge.</param>
/// <param name="wiring">The markets and the venues.</param>
internal sealed class SystemTheft(SystemMember bridge, SystemWiring wiring)
{
    /// <summary>The time of the breach and the sale.</summary>
    public const string Onset = "1h";

    /// <summary>The mean outflow of this time gave about six false pauses a year on four recorded flows.</summary>
    private const double AlarmSeconds = 6.5 * 86_400;

    /// <summary>The ratio of the limit on the annual loss to today's figure, whose rates are uncertain (assumed).
    /// </summary>
    private const double RateMargin = 2;

    public SystemMember Bridge => bridge;

    /// <summary>The factor of its token.</summary>
    public StarterFactor Token { get; } = wiring.GetFactor(wiring.System.GetMarket(bridge));

    /// <summary>The settings that tie the token's market to the bridge.</summary>
    /// <remarks>The supply is left out, because the dilution follows from the value that the bridge locks.</remarks>
    public string[] Backing => [$"bridge: {Bridge.Name}", "bridgedShare: 100 %", "pegReversion: 20k /yr"];

    /// <summary>The instance whose keys control the bridge, or null if it has none.</summary>
    public string? KeyHolder => LostQuorum switch
    {
        null => null,
        { AnnualRate: null } => Owner,
        _ => Bridge.Name,
    };

    /// <summary>The name of the stress entry that gives the attacker control.</summary>
    public string Breach => $"{Bridge.Name}-breach";

    /// <summary>The name of the stress entry that sells and pledges the tokens.</summary>
    public string Sale => $"{Bridge.Name}-theft";

    private string Router => $"router-{Token.Prefix}";

    private IEnumerable<SystemMember> Lenders =>
        wiring.System.Protocols.Where(protocol => protocol.LendsAgainst(Token.Name)).Select(p => p.Member);

    private string Owner => $"{Bridge.Name}-owner";

    /// <summary>The route of a lost quorum, which takes at least as much as a bug. It is null without keys.</summary>
    private AttackRoute? LostQuorum { get; } =
        new ExactAnalysis(bridge.Instance).GetRoutes(bridge.Instance.Name).FirstOrDefault(route => route.IsLostQuorum);

    /// <summary>Adds the bridge, the entries of its theft and its limits.</summary>
    public void AddTo(CampaignWriter writer, ComponentCatalog catalog)
    {
        writer.Instances.AddRange(FormatInstances(wiring.GetVenues(Token)));
        writer.Stress.AddRange(FormatStress());
        ProposeLimits(writer, catalog);
    }

    private static string Join(IEnumerable<SystemMember> members) =>
        string.Join(", ", members.Select(member => member.Name));

    private IEnumerable<string> FormatInstances(IEnumerable<string> venues)
    {
        var market = Token.PegTarget is { } locked ? $"market: {Quote(locked.Market)}" : null;
        yield return "";
        yield return $"# ASSUMED: all {Token.Name} is a claim on this bridge, and soon trades at its known backing.";
        yield return "# An outflow limit does not bind the owner of the contracts.";
        if (LostQuorum is { AnnualRate: null })
        {
            yield return $"{Owner}: {{kind: security-council, upgradeDelay: 0s}}  # ASSUMED";
            yield return Bridge.Format(market, $"council: {Owner}");
        }
        else
        {
            yield return Bridge.Format(market);
        }

        yield return $"{Router}: {{kind: optimal-router, venues: [{string.Join(", ", venues)}]}}  # for the attacker";
        yield return "# To add a guardian who freezes the token at the lenders, uncomment this and set the reaction.";
        yield return "# The alarm's amount should exceed most bursts of honest withdrawals.";
        yield return $"# {Bridge.Name}-guard: {{kind: outflow-guard, watched: {Bridge.Name}, reaction: 1h, hold: 1d, "
            + $"sampleInterval: 6m, amount: {FormatAlarmAmount()}, "
            + $"freezes: [{Join(Lenders.Where(m => !m.IsExchange))}]}}";
    }

    private IEnumerable<string> FormatStress()
    {
        var cause = KeyHolder is null ? $"bug-exploit, target: {Bridge.Name}" : $"key-compromise, target: {KeyHolder}";
        yield return "# The breach is certain, so the limits test its consequences.";
        yield return $"- {{at: {Onset}, name: {Breach}, shock: {cause}}}";
        yield return $"- {{at: {Onset}, name: {Sale}, attack: stolen-funds-sale, target: {Bridge.Name}, "
            + $"market: {Token.Market},";
        yield return $"   venue: {Router}, pace: 1M USD/s, lenders: [{Join(Lenders)}]}}";
    }

    /// <summary>Proposes the limits that accept the theft itself, and the routes to it.</summary>
    private void ProposeLimits(CampaignWriter writer, ComponentCatalog catalog)
    {
        var instance = Bridge.Instance;
        var analysis = LostQuorum is { AnnualRate: null } ? AnalyseWithOwner(catalog) : new ExactAnalysis(instance);
        double Compute(string figure) => analysis.FindFigure(instance.Name, figure)?.Compute() ?? 0;
        var largest = analysis.GetRoutes(instance.Name).Select(route => route.Takes ?? 0)
            .Append(Compute(ExactFigure.QuorumLoss)).Max();
        writer.Propose(
            $"{Bridge.Name}.stolen.p95", $"< {Dollars(MissingLimit.SuggestBound(largest))}",
            "a quarter above the largest theft");
        writer.Propose(
            $"{Bridge.Name}.{ExactFigure.AnnualLoss}", $"< {Dollars(RateMargin * Compute(ExactFigure.AnnualLoss))}",
            "twice today's expected loss a year");
    }

    private ExactAnalysis AnalyseWithOwner(ComponentCatalog catalog)
    {
        var kind = catalog.Components["security-council"];
        double[] values = [.. kind.Parameters.Select(p => p.Name == "upgradeDelay" ? 0 : p.Default)];
        var owner = new InstanceSpec(Owner, kind, values, new Dictionary<string, IReadOnlyList<string>>(), Time: null);
        var slots = new Dictionary<string, IReadOnlyList<string>>(Bridge.Instance.Slots) { ["council"] = [Owner] };
        return new ExactAnalysis(owner, Bridge.Instance with { Slots = slots });
    }

    private string FormatAlarmAmount()
    {
        var outflow = Bridge.Instance.Values.ElementAtOrDefault(Bridge.Instance.Kind.IndexOf("outflow"));
        return outflow * AlarmSeconds >= 1 ? Dollars(outflow * AlarmSeconds) : "none";
    }
}
