namespace ScenarioGrid.Kernel.Components;

/// <summary>An instance of a campaign in one configuration, with the instances in its slots.</summary>
public interface IWiredInstance
{
    /// <summary>Name in the campaign file.</summary>
    string Name { get; }

    /// <summary>Kind of the instance.</summary>
    ComponentKind Kind { get; }

    /// <summary>The kind's parameter record in this configuration, or a plain object if the kind has none.</summary>
    object Parameters { get; }

    /// <summary>The seconds for which shocks stop the instance, if routes are priced under stress, or else 0.</summary>
    double Downtime => 0;

    /// <summary>Returns the value of a parameter in base units, or null if the kind has no such parameter.</summary>
    double? FindValue(string parameter);

    /// <summary>Returns true if the campaign sets or varies a parameter.</summary>
    bool IsStated(string parameter);

    /// <summary>Returns the instances in a slot. The list is empty if the slot is unknown or not set.</summary>
    IReadOnlyList<IWiredInstance> GetTargets(string slot);

    /// <summary>Returns all instances of the campaign, including this one.</summary>
    IReadOnlyList<IWiredInstance> ListSystem();

    /// <summary>Returns a new component of this instance, in its state before the first tick.</summary>
    /// <param name="changes">Values in base units that replace those of the instance.</param>
    /// <returns>The component, or null if a slot is missing or unsuitable, or an initial input is rejected.</returns>
    /// <remarks>
    /// Every call also starts the instances that this one reaches through its slots. Only figures and routes may call
    /// this method, because consistency rules run before the campaign is known to be valid.
    /// </remarks>
    Component? Start(params IReadOnlyList<(string Parameter, double Value)> changes);

    /// <summary>
    /// Returns an instance with default parameters that reads this system without being part of it, such as an attack
    /// that the campaign does not stage.
    /// </summary>
    /// <param name="kind">The kind of the new instance.</param>
    /// <param name="slots">The instances in its slots.</param>
    IWiredInstance CreateHypothetical(
        ComponentKind kind, params IReadOnlyList<(string Slot, IWiredInstance Target)> slots);
}
