using static ScenarioGrid.Models.Consistency.WiredAssets;

namespace ScenarioGrid.Models.Consistency;

/// <summary>Requires a stolen token to be locked or issued by the bridge, in the amount that it locks.</summary>
internal sealed class TokenMatchesBridgeAttribute : ConsistencyRuleAttribute
{
    private const string Market = WellKnownNames.Slots.Market;

    /// <summary>Largest relative difference between the bridged supply and the value locked (assumed).</summary>
    private const double SupplyTolerance = 0.1;

    public override IEnumerable<(string Key, string Message)> Check(IWiredInstance instance)
    {
        var bridge = instance.GetTargets(WellKnownNames.Slots.Target)[0];
        var token = instance.GetTargets(Market)[0];
        if (token.GetTargets("bridge").Contains(bridge))
        {
            return CheckIssuedToken(bridge, token).Select(error => (Market, error));
        }

        var message = $"'{bridge.Name}' neither issues nor locks {token.Name}; make {token.Name} a peg-market with "
            + $"'bridge: {bridge.Name}' if it is the bridged token, or set 'market: {token.Name}' on "
            + $"{bridge.Name} if it is the locked asset";
        return bridge.GetTargets(Market).Contains(token) ? [] : [(Market, message)];
    }

    private static IEnumerable<string> CheckIssuedToken(IWiredInstance bridge, IWiredInstance token)
    {
        if (bridge.GetTargets(Market) is [var asset] && !ShareUnderlying(asset, token))
        {
            yield return $"'{bridge.Name}' locks {asset.Name}, but its token {token.Name} is not pegged to that; set "
                + $"'underlying: {asset.Name}' on {token.Name}, or correct the market of {bridge.Name}";
        }

        // The dilution follows from the value locked, so a supply that is left out contradicts nothing.
        var bridgedValue = token.FindValue("supply") * token.FindValue("par") * token.FindValue("bridgedShare");
        var mintedValue = bridge.FindValue("tvl") / (bridge.FindValue("initialBacking") ?? 1);
        if (token.IsStated("supply") && bridgedValue is { } claims && mintedValue is { } minted
            && Math.Abs(claims - minted) > SupplyTolerance * minted)
        {
            var source = bridge.IsStated("initialBacking") ? "tvl / initialBacking" : "the tvl";
            yield return $"supply * par * bridgedShare of {token.Name} is {FormatDollars(Math.Round(claims))}, but "
                + $"{source} of '{bridge.Name}' is {FormatDollars(Math.Round(minted))}; set tvl to the value that "
                + "backs this token, or correct its spot and par, its supply or its bridgedShare";
        }
    }
}
