namespace ScenarioGrid.Kernel.Components;

/// <summary>A rule that an instance must not contradict the instances to which it is wired.</summary>
/// <remarks>The rule is checked when a campaign is loaded.</remarks>
[AttributeUsage(AttributeTargets.Class)]
public abstract class ConsistencyRuleAttribute : Attribute
{
    /// <summary>Returns each contradiction, with the instance's key at which to report it and its remedy.</summary>
    public abstract IEnumerable<(string Key, string Message)> Check(IWiredInstance instance);
}
