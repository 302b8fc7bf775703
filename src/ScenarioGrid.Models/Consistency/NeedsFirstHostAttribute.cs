namespace ScenarioGrid.Models.Consistency;

/// <summary>Forbids a second host without a first, which would count as flawless and hide the second's risk.</summary>
internal sealed class NeedsFirstHostAttribute : ConsistencyRuleAttribute
{
    public override IEnumerable<(string Key, string Message)> Check(IWiredInstance instance)
    {
        if (instance.GetTargets("secondHost") is [var second] && instance.GetTargets("host").Count == 0)
        {
            yield return ("secondHost", $"a second host needs a first; write 'host: {second.Name}' if it is alone");
        }
    }
}
