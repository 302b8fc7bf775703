using static ScenarioGrid.Kernel.Components.WellKnownNames;

namespace ScenarioGrid.Kernel.Components;

/// <summary>The slots through which a lender or an exchange values and sells the token that attackers pledge.</summary>
/// <remarks>The slots "oracle" and "router" of an exchange belong to its contracts.</remarks>
public static class PledgeSlots
{
    /// <summary>The step of a route from a lender or an exchange to that oracle.</summary>
    public const string ToOracle = $"{Slots.CollateralOracle}|{Slots.Oracle}";

    /// <summary>The step of a route from a lender or an exchange to that venue or router.</summary>
    public const string ToRouter = $"{Slots.CollateralRouter}|{Slots.Router}";

    /// <summary>Returns true if a kind has separate slots for its collateral.</summary>
    public static bool AreSeparate(ComponentKind kind)
    {
        ArgumentNullException.ThrowIfNull(kind);
        return kind.Slots.Any(slot => slot.Name == Slots.CollateralOracle);
    }

    /// <summary>Returns the slot of the oracle.</summary>
    public static string GetOracle(ComponentKind kind) => AreSeparate(kind) ? Slots.CollateralOracle : Slots.Oracle;

    /// <summary>Returns the slot of the venue or router.</summary>
    public static string GetRouter(ComponentKind kind) => AreSeparate(kind) ? Slots.CollateralRouter : Slots.Router;
}
