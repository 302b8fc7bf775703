namespace ScenarioGrid.Kernel.Components;

/// <summary>A measure that an <see cref="AttackRoute"/> lowers in proportion to the amount that it takes.</summary>
/// <param name="Measure">The name of the measure, such as "bridge.backing".</param>
/// <param name="Initial">Its value before the theft.</param>
/// <param name="UsdPerUnit">The theft that lowers it by one base unit.</param>
public sealed record RouteBalance(string Measure, double Initial, double UsdPerUnit);
