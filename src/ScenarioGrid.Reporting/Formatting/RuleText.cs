using ScenarioGrid.Kernel.Components;

namespace ScenarioGrid.Reporting.Formatting;

/// <summary>The lines of a rule as its campaign file states them.</summary>
internal static class RuleText
{
    /// <summary>Returns the formulas and the measures under keys such as "step.cost". Other kinds have none.</summary>
    public static IEnumerable<(string Key, string Text)> List(ComponentKind kind)
    {
        if (kind.Program is not { } program)
        {
            return [];
        }

        // Steps run in order, so their position is part of the rule.
        string GetKey(RuleFormula formula) => program.Step.IndexOf(formula) switch
        {
            >= 0 and var position => $"step {position + 1}.{formula.Name}",
            _ => formula == program.Exposure ? formula.Name : $"{formula.Section}.{formula.Name}",
        };
        var measures = program.Values.Where(value => value.Aggregation != Aggregation.None)
            .Select(value =>
                ($"measures.{value.Name}", $"{value.Aggregation.ToString().ToLowerInvariant()} over time"));
        return program.Formulas.Select(formula => (GetKey(formula), formula.Text)).Concat(measures);
    }
}
