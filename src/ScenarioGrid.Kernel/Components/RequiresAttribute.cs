namespace ScenarioGrid.Kernel.Components;

/// <summary>
/// Marks an input that is valid only if another output of the source instance has a given constant value.
/// </summary>
/// <param name="port">Name of the other output.</param>
/// <param name="value">Required value of that output.</param>
/// <param name="errorMessage">
/// Error text that explains why any other instance is unsuitable and how to fix the problem. It continues a sentence
/// that ends in "... which ".
/// </param>
[AttributeUsage(AttributeTargets.Property)]
public sealed class RequiresAttribute(string port, double value, string errorMessage) : Attribute
{
    /// <summary>Error text for a source instance that does not meet the requirement.</summary>
    public string ErrorMessage { get; } = errorMessage;

    /// <summary>Returns true if the kind has the output with the required value.</summary>
    public bool IsMetBy(ComponentKind kind) => kind.FindPort(port)?.Initial == value;
}
