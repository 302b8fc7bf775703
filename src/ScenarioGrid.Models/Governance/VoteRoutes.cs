using ScenarioGrid.Models.Attacks;
using ScenarioGrid.Models.Parts.Routes;

namespace ScenarioGrid.Models.Governance;

/// <summary>The attack routes against a <see cref="TokenGovernance"/>, priced by <see cref="VoteBuying"/>.</summary>
internal static class VoteRoutes
{
    private const string TargetSlot = "governance";

    private static readonly (VoteSource Source, string Name)[] Sources =
    [
        (VoteSource.Bought, "bought votes"),
        (VoteSource.Borrowed, "borrowed votes"),
        (VoteSource.Bribed, "bribed votes"),
    ];

    /// <summary>Returns a route for each source of votes that the governance accepts.</summary>
    public static IEnumerable<AttackRoute> List(IWiredInstance self)
    {
        var governance = (TokenGovernance?)self.Start()
            ?? throw new InvalidOperationException($"{self.Name} has no initial state.");
        var needs = $"{EconomicRoutes.FormatTokens(governance.VotesNeeded[0][0])} votes";
        var passProbability = governance.PassProbability[0][0];
        var isGuarded = self.Parameters is TokenGovernance.Parameters { Guardians.Value: > 0 };
        var veto = FormattableString.Invariant(
            $"The guardians miss the proposal with a probability of {100 * passProbability:G3} %.");
        var attacks = EconomicRoutes.FindStaged<VoteBuying>(self, TargetSlot).ToList();
        foreach (var (source, name) in Sources)
        {
            if (source != VoteSource.Borrowed || governance.CountsAtOnce[0].Any)
            {
                var route = Price(EconomicRoutes.CreateUnpriced(name, needs, governance.Prize[0][0]), self, source);
                route = route.WithAttacks(attacks) with
                {
                    HasDefence = isGuarded || RouteDeclarations.CanBePaused(self),
                };
                yield return route.WithNote(isGuarded ? veto : "No guardian can cancel the proposal.");
            }
        }
    }

    private static AttackRoute Price(AttackRoute route, IWiredInstance self, VoteSource source)
    {
        if (EconomicRoutes.FindStaged<VoteBuying>(self, TargetSlot).FirstOrDefault() is { } staged)
        {
            return Estimate(staged, source)?.ApplyTo(route) ?? route;
        }

        if (FindVotingToken(self) is { } market && EstimateAtCheapestVenue(self, market, source) is { } estimate)
        {
            return estimate.ApplyTo(route)
                .WithNote($"Priced with the defaults of vote-buying, and with {market.Name} as the voting token.");
        }

        return route.WithNote("To price the votes, stage vote-buying with the token's market and venue.");
    }

    /// <summary>Returns the only market of a system that has nothing else but this governance and venues.</summary>
    private static IWiredInstance? FindVotingToken(IWiredInstance self)
    {
        var others = self.ListSystem().Where(other => other != self && other.Kind.Stage != Stage.Venue).ToList();
        return others is [{ Kind.Family: Family.Markets } market] ? market : null;
    }

    private static AcquisitionEstimate? EstimateAtCheapestVenue(
        IWiredInstance self, IWiredInstance market, VoteSource source)
    {
        var kind = EconomicRoutes.GetKind<VoteBuying>();
        var attacks = EconomicRoutes.FindReaders(market)
            .Select(venue => self.CreateHypothetical(kind, (TargetSlot, self), ("market", market), ("venue", venue)));
        return attacks.Select(attack => Estimate(attack, source)).MinBy(estimate => estimate?.Capital);
    }

    private static AcquisitionEstimate? Estimate(IWiredInstance attack, VoteSource source) =>
        ((VoteBuying?)EconomicRoutes.StartPatientBuyer(attack, ("source", (int)source)))?.EstimateAtStart();
}
