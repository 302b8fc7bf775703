namespace ScenarioGrid.Kernel.Components;

/// <summary>Lists the parameters that an analyst sets first, for the reference pages.</summary>
/// <param name="names">At most ten names as in campaign files, the most important first.</param>
[AttributeUsage(AttributeTargets.Class, Inherited = false)]
public sealed class MainParametersAttribute(params string[] names) : Attribute
{
    /// <summary>The names of the parameters.</summary>
    public IReadOnlyList<string> Names { get; } = names;
}
