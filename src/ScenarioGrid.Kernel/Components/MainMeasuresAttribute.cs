namespace ScenarioGrid.Kernel.Components;

/// <summary>Lists the measures on which limits and objectives are usually defined, for the reference pages.</summary>
/// <param name="names">At most ten names as in campaign files, the most important first.</param>
[AttributeUsage(AttributeTargets.Class, Inherited = false)]
public sealed class MainMeasuresAttribute(params string[] names) : Attribute
{
    /// <summary>The names of the measures.</summary>
    public IReadOnlyList<string> Names { get; } = names;
}
