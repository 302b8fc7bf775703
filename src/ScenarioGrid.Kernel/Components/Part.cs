namespace ScenarioGrid.Kernel.Components;

/// <summary>
/// A mechanism that several components share, such as an account, a rate limit or a quorum. Like a component, it has
/// parameters, lanes and equations, but it has no entry of its own in a campaign file.
/// </summary>
/// <remarks>
/// The lanes of a part become ports of the component that holds it. If the property that holds the part is named
/// differently from the part's class, the property name prefixes the port name. For example, the lane <c>Sum</c> of a
/// part in the property <c>Counted</c> becomes the port <c>countedSum</c>.
/// </remarks>
public abstract class Part;
