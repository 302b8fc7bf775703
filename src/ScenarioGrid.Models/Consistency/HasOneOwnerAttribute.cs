using ScenarioGrid.Models.Parts.Custody;

namespace ScenarioGrid.Models.Consistency;

/// <summary>Forbids immutable contracts to have an <see cref="UpgradeOwner"/>.</summary>
internal sealed class HasOneOwnerAttribute : ConsistencyRuleAttribute
{
    private const string Immutable = "immutable";

    public override IEnumerable<(string Key, string Message)> Check(IWiredInstance instance)
    {
        if (instance.FindValue(Immutable) > 0 && instance.GetTargets(UpgradeOwner.Slot) is [var council])
        {
            yield return (Immutable, $"immutable contracts have no owner, but '{council.Name}' can upgrade them; "
                + "remove either 'immutable' or 'council'");
        }
    }
}
