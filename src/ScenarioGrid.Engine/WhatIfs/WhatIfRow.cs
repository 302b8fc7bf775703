using ScenarioGrid.Engine.Statistics;

namespace ScenarioGrid.Engine.WhatIfs;

/// <summary>One figure in one case of a <see cref="WhatIf"/>. It has no verdict.</summary>
/// <param name="Case">The position of the case in the question, from 0.</param>
/// <param name="Measure">The figure, such as "lending.badDebt.p99".</param>
/// <param name="Unit">The symbol of its base unit, which is empty for a share or a number.</param>
/// <param name="Estimate">The estimate with its 95 % interval. It has no data after an error.</param>
/// <param name="Error">The fault that ended the simulation of the case, or null.</param>
public sealed record WhatIfRow(int Case, string Measure, string Unit, Estimate Estimate, string? Error);
