using ScenarioGrid.Engine.Campaigns;
using ScenarioGrid.Kernel.Components;
using ScenarioGrid.Kernel.Units;

namespace ScenarioGrid.Engine.Loading;

/// <summary>An input that the operator of a protocol does not control, with a stressed value.</summary>
/// <param name="Direction">The name of the stress direction. Inputs with the same name are stressed together.</param>
/// <param name="Axis">The input.</param>
/// <param name="BaseValue">The value in the base case, in base units.</param>
/// <param name="StressedValue">The value at a severity of 1 in a reverse stress test.</param>
public sealed record UncertainInput(string Direction, Axis Axis, double BaseValue, double StressedValue)
{
    /// <summary>The direction of the severities of shocks and crises.</summary>
    public const string HarsherShocks = "harsher shocks";

    /// <summary>The direction of the severities of attacks, which multiply the attackers' resources.</summary>
    public const string LargerBudgets = "larger attacker budgets";

    /// <summary>The direction of the depth and the recovery of venues.</summary>
    public const string ThinnerPools = "thinner pools";

    private const double Factor = 1.5;

    /// <summary>The factor for shocks. It is smaller because the declared shocks are already severe.</summary>
    private const double ShockFactor = 1.2;

    /// <summary>The change from the base value to the stressed value.</summary>
    public double Step => StressedValue - BaseValue;

    /// <summary>Returns the severities of a scenario and the parameters that its kinds mark as uncertain.</summary>
    public static IEnumerable<UncertainInput> FindAll(Campaign campaign)
    {
        var shocks = campaign.Shocks.Select(s => (s.Name, s.Time))
            .Concat(campaign.Crises.Select(c => (c.Name, c.Time)));
        var attacks = campaign.Instances.Where(i => i.Time is not null).Select(i => (i.Name, i.Time!));
        return FindSeverities(HarsherShocks, ShockFactor, shocks)
            .Concat(FindSeverities(LargerBudgets, Factor, attacks))
            .Concat(campaign.Instances.Where(instance => !instance.Kind.IsAttack).SelectMany(FindParameters));
    }

    /// <summary>Returns the uncertain inputs that are not swept and that their stress changes.</summary>
    public static IEnumerable<UncertainInput> FindUnswept(Campaign campaign) => FindAll(campaign).Where(input =>
        input.StressedValue != input.BaseValue && campaign.Sweep.Axes.All(axis => !axis.Sets(input.Axis.Name)));

    /// <summary>Returns the severities, except those of nested entries, which inherit that of their parent.</summary>
    private static IEnumerable<UncertainInput> FindSeverities(
        string direction, double factor, IEnumerable<(string Name, StressTime Time)> entries)
    {
        var parameter = StressBinder.GetFieldParameter(StressTime.SeverityField);
        foreach (var (name, time) in entries.Where(entry => !entry.Time.IsNested))
        {
            var axis = CreateAxis(name, AxisTarget.Schedule, StressTime.SeverityField, parameter);
            yield return new UncertainInput(direction, axis, time.Severity, time.Severity * factor);
        }
    }

    private static IEnumerable<UncertainInput> FindParameters(InstanceSpec instance)
    {
        foreach (var (index, parameter) in instance.Kind.Parameters.Index())
        {
            if (parameter.Uncertainty is not { } uncertain)
            {
                continue;
            }

            // MaxNumber and MinNumber ignore a level that is NaN.
            var value = instance.Values[index];
            var scaled = uncertain.Direction == AdverseDirection.Higher
                ? double.MaxNumber(value * Factor, uncertain.Severe)
                : double.MinNumber(value / Factor, uncertain.Severe);
            var stressed = Math.Clamp(parameter.IsInteger ? Math.Round(scaled) : scaled, parameter.Low, parameter.High);
            var axis = CreateAxis(instance.Name, AxisTarget.Instance, index, parameter);
            yield return new UncertainInput(uncertain.StressCase, axis, value, stressed);
        }
    }

    private static Axis CreateAxis(string owner, AxisTarget target, int index, ParameterInfo parameter) => new()
    {
        Name = $"{owner}.{parameter.Name}", Owner = owner, Target = target, Parameter = index, Levels = 1,
        Unit = parameter.Unit, Setting = parameter,
    };
}
