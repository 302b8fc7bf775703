namespace ScenarioGrid.Models.Rules;

/// <summary>A value of a rule that is a measure.</summary>
/// <remarks>Every step counts, so that a long tick hides no extreme.</remarks>
public sealed class RuleMeasure(RuleValue value) : Part, INamingPart
{
    private readonly double _scale = RuleProgram.GetScale(value.Unit);

    /// <summary>A value that the rule's formulas give.</summary>
    public Lane<Number> Measured { get; } = Lane.Output<Number>(0, value.Aggregation);

    public PortInfo Describe(PortInfo declared) => declared.Rename(value.Name, value.Unit);

    /// <summary>Adds the current value to those of the tick.</summary>
    /// <param name="machine">The registers.</param>
    /// <param name="earlier">The number of values that the tick already has.</param>
    internal void Observe(RuleMachine machine, long earlier)
    {
        var register = machine[value.Register];
        var aggregation = earlier == 0 ? Aggregation.Final : value.Aggregation;
        for (var i = 0; i < register.Length; i++)
        {
            var current = register[i] / _scale;
            Measured[i] = aggregation switch
            {
                Aggregation.Min => Vec.Min(Measured[i], current),
                Aggregation.Max => Vec.Max(Measured[i], current),
                Aggregation.Mean => Measured[i] + (current - Measured[i]) / (earlier + 1),
                _ => current,
            };
        }
    }
}
