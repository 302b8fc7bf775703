namespace ScenarioGrid.Models.Consistency;

/// <summary>Requires a parameter whose default is derived from others to be set in all configurations or none.
/// </summary>
/// <remarks>Otherwise, any change from the default of none would look like a tighter value.</remarks>
internal sealed class StatedThroughoutAttribute(string parameter) : ConsistencyRuleAttribute
{
    public string Parameter { get; } = parameter;

    public override IEnumerable<(string Key, string Message)> Check(IWiredInstance instance) =>
        instance.IsStated(Parameter) && instance.FindValue(Parameter) is Quantity.None
            ? [(Parameter, $"{Parameter} needs a value in every configuration; set its present value in the scenario")]
            : [];
}
