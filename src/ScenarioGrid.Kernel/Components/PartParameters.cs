namespace ScenarioGrid.Kernel.Components;

/// <summary>
/// Base type for the parameters of a part. A campaign file lists them together with the parameters of the component.
/// </summary>
public abstract record PartParameters;
