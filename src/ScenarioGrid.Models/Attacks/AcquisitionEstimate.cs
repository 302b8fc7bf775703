using ScenarioGrid.Models.Attacks.Parts;

namespace ScenarioGrid.Models.Attacks;

/// <summary>An attacker's estimate of obtaining votes or stake at the initial prices.</summary>
/// <param name="Tokens">The tokens needed.</param>
/// <param name="Capital">The cash needed, in USD.</param>
/// <param name="Cost">The part of the cash and fees that is not recovered, in USD.</param>
/// <param name="Seconds">The time that a gradual purchase takes, or 0.</param>
internal sealed record AcquisitionEstimate(double Tokens, double Capital, double Cost, double Seconds)
{
    /// <summary>Returns a route with this price. It stays unknown if the tokens cannot be bought.</summary>
    public AttackRoute ApplyTo(AttackRoute route)
    {
        if (Capital >= TokenPurchase.Unaffordable)
        {
            return route.WithNote("The tokens cannot be bought within the attack's maxWait at its dailyVolume.");
        }

        var time = Seconds > 0 ? $", bought over {EconomicRoutes.FormatDuration(Seconds)}" : "";
        return route with { Needs = route.Needs + time, Capital = Capital, Cost = Cost };
    }
}
