namespace ScenarioGrid.Models.Consistency;

/// <summary>Requires an optional slot if a campaign states a parameter that means nothing without it.</summary>
/// <param name="parameter">The parameter.</param>
/// <param name="slot">The slot.</param>
/// <param name="consequence">The effect of omitting the slot, as a clause.</param>
[AttributeUsage(AttributeTargets.Class, AllowMultiple = true)]
internal sealed class NeedsSlotAttribute(string parameter, string slot, string consequence) : ConsistencyRuleAttribute
{
    public string Parameter { get; } = parameter;

    public string Slot { get; } = slot;

    public string Consequence { get; } = consequence;

    /// <summary>Value that turns the parameter's mechanism off, and therefore needs no slot.</summary>
    public double OffValue { get; init; }

    public override IEnumerable<(string Key, string Message)> Check(IWiredInstance instance)
    {
        var isOn = instance.IsStated(Parameter) && instance.FindValue(Parameter) != OffValue;
        if (isOn && instance.GetTargets(Slot).Count == 0)
        {
            yield return (Parameter, $"{Parameter} is set, but {Slot} is not, so {Consequence}; add '{Slot}:' with "
                + $"the name of an instance, or remove {Parameter}");
        }
    }
}
