namespace ScenarioGrid.Models.Parts.Routes;

/// <summary>The declarations by which the gate relates an attack route to the limits and the attacks.</summary>
internal static class RouteDeclarations
{
    /// <summary>Returns a route that also harms some measures of an instance, as far as its kind has them.</summary>
    public static AttackRoute Harming(this AttackRoute route, IWiredInstance victim, params string[] measures) =>
        route with { Harms = [.. route.Harms ?? [], .. measures.Select(measure => $"{victim.Name}.{measure}")] };

    /// <summary>Returns a route that harms the measures of a theft from an instance.</summary>
    public static AttackRoute StealingFrom(this AttackRoute route, IWiredInstance victim)
    {
        route = route.Harming(victim, "stolen", "isExploited", ExactFigure.QuorumLoss).WithInsurers(victim);
        if ((victim.FindValue("tvl") ?? victim.FindValue("value")) is not { } value)
        {
            return route;
        }

        RouteBalance Amount(string measure) => new($"{victim.Name}.{measure}", value, UsdPerUnit: 1);
        RouteBalance Share(string measure) => new($"{victim.Name}.{measure}", Initial: 1, value);
        List<RouteBalance> balances =
            [Amount("locked"), Amount("tvl"), Amount("funds"), Share("backing"), Share("knownBacking")];
        if (victim.FindValue("spending") is > 0 and var spending)
        {
            balances.Add(new RouteBalance($"{victim.Name}.runway", value / spending, spending));
        }

        return route with { Lowers = balances };
    }

    /// <summary>Returns a route that also harms the funds that insure a victim.</summary>
    public static AttackRoute WithInsurers(this AttackRoute route, IWiredInstance victim)
    {
        var deductible = victim.FindValue("initialInsuranceFund") ?? 0;
        foreach (var fund in victim.ListSystem().Where(other => other.GetTargets("covered").Contains(victim)))
        {
            var capital = fund.FindValue("capital") ?? 0;
            var limit = fund.FindValue("limit") ?? double.PositiveInfinity;
            var cover = Math.Min(capital, limit);
            RouteLayer[] payments =
            [
                new($"{fund.Name}.paid", deductible, limit),
                new($"{fund.Name}.funds", deductible, limit, capital),
                new($"{fund.Name}.availableCover", deductible, limit, cover),
            ];
            RouteLayer[] remainders =
            [
                new($"{fund.Name}.unpaid", deductible + cover),
                new($"{fund.Name}.isRuined", deductible + capital, limit - cover),
            ];
            route = route with { Layers = [.. route.Layers, .. payments, .. remainders] };
        }

        return route;
    }

    /// <summary>Returns a route that some attacks stage. It harms their measures of the outcome too.</summary>
    public static AttackRoute WithAttacks(this AttackRoute route, IEnumerable<IWiredInstance> attacks)
    {
        foreach (var attack in attacks)
        {
            route = route.Harming(attack, "victimLoss", "success") with { StagedBy = [.. route.StagedBy, attack.Name] };
        }

        return route;
    }

    /// <summary>Returns true if a guard can pause or freeze an instance.</summary>
    public static bool CanBePaused(IWiredInstance instance)
    {
        var guards = instance.ListSystem().Where(other => other.Kind.Stage == Stage.Defence);
        return guards.Any(guard => guard.GetTargets("targets").Concat(guard.GetTargets("freezes")).Contains(instance));
    }
}
