namespace ScenarioGrid.Kernel.Components;

/// <summary>Marks a parameter that the stress map sets against the main shock. Higher values must be harsher.</summary>
/// <param name="subject">The quantity as the subject of a sentence, such as "the rise in implied variance".</param>
[AttributeUsage(AttributeTargets.Property)]
public sealed class StressAxisAttribute(string subject) : Attribute
{
    /// <summary>The quantity as the subject of a sentence.</summary>
    public string Subject { get; } = subject;
}
