using ScenarioGrid.Kernel.Positions;

namespace ScenarioGrid.Analysis.Exposure;

/// <summary>A change of one setting of a book. See <see cref="BookSetting"/> for the values.</summary>
/// <param name="Setting">The setting.</param>
/// <param name="Current">The value before the change.</param>
/// <param name="Proposed">The value after it.</param>
public sealed record BookChange(BookSetting Setting, double Current, double Proposed);
