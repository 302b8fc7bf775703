using static ScenarioGrid.Reporting.Starters.StarterYaml;

namespace ScenarioGrid.Reporting.Starters;

/// <summary>The theft of a bridge's token in a <see cref="SystemCampaign"/>.</summary>
/// <remarks>The theft is assumed to happen, so the campaign tests its consequences and not its probability.</remarks>
/// <param name="Bridge">The bridge.</param>
/// <param name="Token">The factor of its token.</param>
/// <param name="Lenders">The lenders that list the token.</param>
internal sealed record SystemTheft(SystemMember Bridge, StarterFactor Token, SystemLender[] Lenders)
{
    /// <summary>The name of the stress entry that gives the attacker control.</summary>
    public string Breach => $"{Bridge.Name}-breach";

    /// <summary>The name of the stress entry that sells and pledges the tokens.</summary>
    public string Sale => $"{Bridge.Name}-theft";

    private string Router => $"router-{Token.Prefix}";

    private string LenderNames => string.Join(", ", Lenders.Select(lender => lender.Member.Name));

    private bool HasKeys => Bridge.Instance.Kind.FindPort("compromiseRate") is not null;

    /// <summary>Returns the settings that tie the token's market to the bridge.</summary>
    /// <remarks>The supply is left out, because the dilution follows from the value that the bridge locks.</remarks>
    public string[] FormatBacking() => [$"bridge: {Bridge.Name}", "bridgedShare: 100 %", "pegReversion: 20k /yr"];

    public IEnumerable<string> FormatInstances(IEnumerable<string> venues)
    {
        var market = Token.PegTarget is { } locked ? $"market: {Quote(locked.Market)}" : null;
        yield return "";
        yield return $"# ASSUMED: all {Token.Name} is a claim on this bridge, and soon trades at its known backing.";
        if (HasKeys)
        {
            yield return Bridge.Format(market, "launchRate: 1M /yr", "theftCost: 0 USD");
        }
        else
        {
            yield return $"{Bridge.Name}-nodes: {{kind: shared-host}}";
            yield return Bridge.Format(market, $"host: {Bridge.Name}-nodes");
        }

        yield return $"{Router}: {{kind: optimal-router, venues: [{string.Join(", ", venues)}]}}  # for the attacker";
        yield return "# To add a guardian who freezes the token at the lenders, uncomment this and set the reaction.";
        yield return $"# {Bridge.Name}-guard: {{kind: outflow-guard, watched: {Bridge.Name}, reaction: 1h, hold: 1d, "
            + $"sampleInterval: 6m, averagingPeriod: 8h, threshold: 50, freezes: [{LenderNames}]}}";
    }

    public IEnumerable<string> FormatStress()
    {
        var cause = HasKeys
            ? $"attack: bridge-key-compromise, target: {Bridge.Name},\n"
                + "       addedBreachRate: 100k /yr, rational: false"
            : $"shock: host-takeover, host: {Bridge.Name}-nodes";
        yield return "    # The breach is certain, so the limits test its consequences.";
        yield return $"    - {{at: 1h, name: {Breach}, {cause}, for: 1h}}";
        yield return $"    - {{at: 1h, name: {Sale}, attack: stolen-funds-sale, target: {Bridge.Name}, "
            + $"market: {Token.Market},";
        yield return $"       venue: {Router}, pace: 1M USD/s, lenders: [{LenderNames}]}}";
    }
}
