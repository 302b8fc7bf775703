using ScenarioGrid.Models.Parts.Routes;

namespace ScenarioGrid.Models.Parts.Claims;

/// <summary>The routes by which a fraudulent claim wins its dispute.</summary>
internal static class DisputeRoutes
{
    private const string Unpriced = "The price depends on the defenders' funds. State them as 'defenderBudget' of a "
        + "challenge-censorship attack.";

    /// <summary>Lists the routes. The scenario's attacks on the instance give their prices.</summary>
    /// <param name="self">The instance that accepts claims.</param>
    /// <param name="p">Its dispute game.</param>
    /// <param name="value">The largest claim that it pays.</param>
    /// <param name="fraudRate">Claims per year that succeed without an attack.</param>
    public static IEnumerable<AttackRoute> List(
        IWiredInstance self, DisputesParameters p, double value, double fraudRate)
    {
        var attackers = self.ListSystem()
            .Where(other => other.Parameters is IDisputeAttack && other.GetTargets("target").Contains(self)).ToList();
        var priced = ListPriced(self, p, value, attackers.ConvertAll(attacker => (IDisputeAttack)attacker.Parameters))
            .Select(route => route.WithAttacks(attackers) with { HasDefence = RouteDeclarations.CanBePaused(self) });
        return priced.Prepend(new("absent watchers", "an unrefuted claim", p.ClaimShare * value, fraudRate));
    }

    private static IEnumerable<AttackRoute> ListPriced(
        IWiredInstance self, DisputesParameters p, double value, List<IDisputeAttack> attacks)
    {
        var capital = attacks.Min(attack => (double?)attack.ExhaustionCapital);
        if (capital is not Quantity.None)
        {
            yield return new AttackRoute("exhaustion", "more bonds than the defenders match", value, AnnualRate: null)
            {
                IsEconomic = true,
                Capital = capital,
                Note = attacks.Count == 0 ? Unpriced : null,
            };
        }

        var blocks = p.Window.Value / FindBlockSeconds(self);
        var censors = attacks.FindAll(attack => blocks * (1 - attack.CensoredShare) < p.Moves.Value);
        var reason = attacks.Count == 0 ? Unpriced : "Inclusion lists let enough challenges through at any price.";
        yield return new AttackRoute("censorship", "bribes for the whole window", value, AnnualRate: null)
        {
            IsEconomic = true,
            Cost = censors.Min(attack => blocks * attack.GetBlockPrice(p.Moves)[0]),
            Note = censors.Count == 0 ? reason : null,
        };
    }

    private static double? FindBlockSeconds(IWiredInstance self) =>
        self.GetTargets("chain") is [var chain] ? chain.Start()?.BlockSeconds : null;
}
