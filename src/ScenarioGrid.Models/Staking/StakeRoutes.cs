using ScenarioGrid.Models.Attacks;
using ScenarioGrid.Models.Parts.Routes;

namespace ScenarioGrid.Models.Staking;

/// <summary>The attack routes against a <see cref="ValidatorStake"/>, priced by <see cref="ValidatorBribery"/>.
/// </summary>
internal static class StakeRoutes
{
    private const string TargetSlot = "target";
    private const string Needs = "a third of the stake";

    /// <summary>Returns a route for each source of stake.</summary>
    public static IEnumerable<AttackRoute> List(IWiredInstance self)
    {
        var attacks = EconomicRoutes.FindStaged<ValidatorBribery>(self, TargetSlot).ToList();
        AttackRoute[] routes =
            [Create(self, "bribed validators", StakeSource.Bribed), Create(self, "bought stake", StakeSource.Bought)];
        return routes.Select(route => route.WithAttacks(attacks));
    }

    private static AttackRoute Create(IWiredInstance self, string name, StakeSource source)
    {
        var staged = EconomicRoutes.FindStaged<ValidatorBribery>(self, TargetSlot).FirstOrDefault();
        var attack = staged ?? self.CreateHypothetical(EconomicRoutes.GetKind<ValidatorBribery>(), (TargetSlot, self));
        var started = EconomicRoutes.StartPatientBuyer(attack, ("source", (int)source), ("ownStake", 0));
        if (started is not ValidatorBribery bribery)
        {
            return EconomicRoutes.CreateUnpriced(name, Needs, takes: null);
        }

        var estimate = bribery.EstimateAtStart();
        var needs = $"{Needs} ({EconomicRoutes.FormatTokens(estimate.Tokens)} tokens)";
        var route = estimate.ApplyTo(EconomicRoutes.CreateUnpriced(name, needs, bribery.Prize[0][0]));
        return staged is null ? route.WithNote("Priced with the defaults of validator-bribery.") : route;
    }
}
