using ScenarioGrid.Engine.Campaigns;
using ScenarioGrid.Kernel.Components;

namespace ScenarioGrid.Engine.Simulation;

/// <summary>The limits of a case in which <see cref="FreeCredit"/> counts.</summary>
/// <param name="plan">The plan of the named case.</param>
/// <param name="settings">The settings of the case.</param>
internal sealed class CreditSetup(ScenarioPlan plan, double[] settings)
{
    private IReadOnlyList<InstanceSpec> Wired => field ??= plan.WiringVariants.ResolveSubstitutes(settings);

    /// <summary>Returns what the campaign accepts of each instance, up to the last lender or exchange.</summary>
    public CreditScope?[] ListScopes()
    {
        List<bool> owns = [.. Wired.Select(spec => FreeCredit.IsPartOf(spec.Kind.Type))];
        return [.. owns.Take(owns.LastIndexOf(true) + 1).Select((isOwner, at) => isOwner ? CreateScope(at) : null)];
    }

    private CreditScope CreateScope(int owner)
    {
        var assets = ListLimitedFigures([Wired[owner]])
            .Select(figure => plan.Campaign.Measures[figure.Limit.Measure].Figure?.FailedAsset).OfType<string>();
        var oracles = StressReach.FindSources(Wired, owner).FindAll(spec => spec.Kind.Family == Family.Oracles);
        var accepted = ListLimitedFigures(oracles).Where(figure => figure.Term.Figure == ExactFigure.PricedLoss)
            .Select(figure => figure.Limit.Limit / figure.Term.Factor).Append(0).Max();
        var endOfScenario = plan.Campaign.CalmFrom ?? double.PositiveInfinity;
        return new CreditScope(assets.ToHashSet(), accepted, HasStatedBorrower(owner), endOfScenario);
    }

    /// <summary>Returns the exact figures of some instances that limits bound from above.</summary>
    private IEnumerable<(LimitSpec Limit, FigureTerm Term)> ListLimitedFigures(List<InstanceSpec> owners) =>
        from limit in plan.Campaign.Limits
        from term in plan.Campaign.Measures[limit.Measure].FigureTerms
        let owner = plan.WiringVariants.ResolveInstance(term.Owner, settings)
        where limit.AdverseSign * term.Factor > 0 && owners.Exists(spec => spec.Name == owner)
        select (limit, term);

    /// <summary>Returns true if the campaign states the resources of each attack that borrows from a lender.</summary>
    /// <remarks>The loss that an attacker accepts does not matter, because free credit pays.</remarks>
    private bool HasStatedBorrower(int lender)
    {
        var inbox = new LaneAddress(lender, Wired[lender].Kind.IndexOfPort(WellKnownNames.Ports.StagedBorrowers), 0);
        var wires = plan.WiringVariants.GetWiring(settings).Inboxes.Where(box => box.To == inbox);
        var varied = plan.Axes.SelectMany(axis => axis.Members).Select(axis => (axis.Owner, axis.Field));
        bool StatesResources(InstanceSpec attack) => attack.Kind.Parameters
            .Where(known => known is { Role: ParameterRole.Resource, Name: not WellKnownNames.Parameters.MaxLoss })
            .All(known => attack.WrittenParameters.Contains(known.Name) || varied.Contains((attack.Name, known.Name)));
        return wires.SelectMany(box => box.Wires).Select(wire => Wired[wire.From.Instance])
            .All(attack => StatesResources(attack) && ReachesVenues(attack, Wired[lender]));
    }

    /// <summary>Returns true if an attack can buy its token at every venue at which a lender sells it.</summary>
    /// <remarks>An attack that only a thin venue holds back proves nothing, because anyone could use a deeper one.
    /// </remarks>
    private bool ReachesVenues(InstanceSpec attack, InstanceSpec lender)
    {
        var system = new WiredSystem(plan, settings);
        var own = system.FindVenues(attack).ToList();
        var markets = own.ConvertAll(venue => system.FindMarket(venue)?.Name);
        return system.FindVenues(lender).ExceptBy(own.Select(venue => venue.Name), venue => venue.Name)
            .All(other => !markets.Contains(system.FindMarket(other)?.Name));
    }
}
