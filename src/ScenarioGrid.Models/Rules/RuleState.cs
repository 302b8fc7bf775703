namespace ScenarioGrid.Models.Rules;

/// <summary>A value that a rule keeps from one step to the next.</summary>
public sealed class RuleState(RuleValue value) : Part, INamingPart
{
    /// <summary>The value after the latest step.</summary>
    public Lane<Number> Latest { get; } = Lane.Output<Number>();

    public PortInfo Describe(PortInfo declared) =>
        declared.Rename(value.Port, value.Unit == PerYear.Info ? PerSecond.Info : value.Unit);
}
