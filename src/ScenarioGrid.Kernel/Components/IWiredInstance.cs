namespace ScenarioGrid.Kernel.Components;

/// <summary>An instance of a campaign in one configuration, with the instances in its slots.</summary>
public interface IWiredInstance
{
    /// <summary>Name in the campaign file.</summary>
    string Name { get; }

    /// <summary>Kind of the instance.</summary>
    ComponentKind Kind { get; }

    /// <summary>Returns the value of a parameter in base units, or null if the kind has no such parameter.</summary>
    double? FindValue(string parameter);

    /// <summary>Returns true if the campaign sets or varies a parameter.</summary>
    bool IsStated(string parameter);

    /// <summary>Returns the instances in a slot. The list is empty if the slot is unknown or not set.</summary>
    IReadOnlyList<IWiredInstance> GetTargets(string slot);

    /// <summary>Returns all instances of the campaign, including this one.</summary>
    IReadOnlyList<IWiredInstance> ListSystem();
}
