namespace ScenarioGrid.Kernel.Components;

/// <summary>An invalid value that a component has found on one of its paths.</summary>
/// <param name="Subject">The name of the value.</param>
/// <param name="Path">The index of the path within the block.</param>
/// <param name="Details">What is wrong, and how to correct it.</param>
public sealed record ComponentFault(string Subject, int Path, string Details);
