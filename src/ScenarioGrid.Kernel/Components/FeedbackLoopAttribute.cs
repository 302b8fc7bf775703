namespace ScenarioGrid.Kernel.Components;

/// <summary>
/// Marks the push that closes a feedback loop, in which forced sales move the price and so force further sales. The
/// engine reruns a configuration with the push disconnected to estimate how much the loop adds to two measures.
/// </summary>
[AttributeUsage(AttributeTargets.Property)]
public sealed class FeedbackLoopAttribute(string forcedSales, string loss) : Attribute
{
    /// <summary>Property name of the measure of forced sales, in US dollars.</summary>
    public string ForcedSales { get; } = forcedSales;

    /// <summary>Property name of the measure of the resulting loss, in US dollars.</summary>
    public string Loss { get; } = loss;
}
