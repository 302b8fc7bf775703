using static ScenarioGrid.Models.Consistency.WiredAssets;

namespace ScenarioGrid.Models.Consistency;

/// <summary>Fills a slot with every lender that reads the owner's price, directly or through other oracles.</summary>
/// <remarks>
/// A lender with several assets counts if the price is that of its attackAsset. It also counts if it has none and an
/// attack targets the oracle, so that the campaign is asked for one.
/// </remarks>
internal sealed class DefaultsToReadersAttribute(string slot) : SlotDefaultAttribute(slot)
{
    public override bool Includes(IWiredInstance owner, IWiredInstance candidate)
    {
        var isAttacked = owner.ListSystem()
            .Any(other => other.Kind.IsAttack && other.GetTargets(WellKnownNames.Slots.Target).Contains(owner));
        var role = PledgeSlots.GetOracle(candidate.Kind);
        var oracles = candidate.GetTargets(role) is [] && isAttacked
            ? ListSlots(candidate, role).SelectMany(candidate.GetTargets)
            : candidate.GetTargets(role);
        IEnumerable<IWiredInstance> ListSources(IWiredInstance oracle) => oracle.Kind.Slots
            .SelectMany(source => oracle.GetTargets(source.Name)).Where(source => source.Kind.Stage == Stage.Oracle);

        return Reach(oracles, ListSources).Contains(owner);
    }
}
