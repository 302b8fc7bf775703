namespace ScenarioGrid.Models.Consistency;

/// <summary>The rule that a campaign which lets borrowers react also states their policy.</summary>
internal sealed class ResponseHasPolicyAttribute : ConsistencyRuleAttribute
{
    private const string Share = "responsiveShare";

    /// <inheritdoc/>
    public override IEnumerable<(string Key, string Message)> Check(IWiredInstance instance)
    {
        if (instance.IsStated(Share) && instance.FindValue(Share) > 0 && !instance.IsStated("policy"))
        {
            yield return (Share, $"{Share} has no effect, because borrowers are passive by default; add "
                + $"'policy: top-up' or another policy, or remove {Share}");
        }
    }
}
