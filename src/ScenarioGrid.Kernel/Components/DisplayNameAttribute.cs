namespace ScenarioGrid.Kernel.Components;

/// <summary>
/// Sets the display name of a measure or a parameter, such as "value stolen". Use it if the words of the property name
/// are unclear.
/// </summary>
[AttributeUsage(AttributeTargets.Property)]
public sealed class DisplayNameAttribute(string text) : Attribute
{
    /// <summary>Display name of the measure or parameter.</summary>
    public string Text { get; } = text;

    /// <summary>
    /// True for an indicator that becomes 1 once an event has occurred. Its mean is the probability of the event.
    /// </summary>
    public bool IsEvent { get; init; }

    /// <summary>
    /// The text for a parameter's value of 0 if that is not meant literally, such as "one block". For a flag that is
    /// normally true, it is the text with which a timeline reports that the flag is false.
    /// </summary>
    public string? Zero { get; init; }
}
