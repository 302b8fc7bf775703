namespace ScenarioGrid.Kernel.Components;

/// <summary>A measure that an <see cref="AttackRoute"/> raises only if it takes more than an insurer pays.</summary>
/// <param name="Measure">The name of the measure, such as "fund.unpaid".</param>
/// <param name="Cover">The most that the insurer pays, in USD.</param>
public sealed record RouteRemainder(string Measure, double Cover);
