using ScenarioGrid.Engine.Campaigns;
using ScenarioGrid.Kernel.Components;

namespace ScenarioGrid.Engine.Simulation;

/// <summary>The calls with which a component takes part in the division of venues' depth.</summary>
internal static class ClaimExchange
{
    /// <summary>Performs one of the actions that concern claims on all paths.</summary>
    public static void Perform(PhaseAction action, Component component, in Tick tick)
    {
        for (var i = 0; i < tick.Vectors; i++)
        {
            switch (action)
            {
                case PhaseAction.ClaimDepth:
                    ((IDepthClaimant)component).ClaimDepth(tick, i);
                    break;
                case PhaseAction.PassClaims:
                    ((IDepthRelay)component).PassClaims(i);
                    break;
                default:
                    ((IDepthProvider)component).PublishClaims(i);
                    break;
            }
        }
    }

    /// <summary>Replaces the claims of a component that has stepped with its orders on all paths.</summary>
    public static void Confirm(IDepthClaimant claimant, in Tick tick)
    {
        for (var i = 0; i < tick.Vectors; i++)
        {
            claimant.ConfirmClaims(i);
        }
    }
}
