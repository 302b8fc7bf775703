namespace ScenarioGrid.Kernel.Inputs;

/// <summary>Immutable data that a component reads from the user's files, such as a book of positions.</summary>
/// <remarks>
/// A parameter record declares a nullable property of the implementing type. The property's name becomes a key in
/// campaign files, and its value is null if the campaign does not set that key.
/// </remarks>
public interface IInputData;
