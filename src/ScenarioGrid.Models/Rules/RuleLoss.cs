namespace ScenarioGrid.Models.Rules;

/// <summary>A loss of a rule.</summary>
public sealed class RuleLoss(RuleFormula formula) : Part, INamingPart
{
    /// <summary>A loss that the rule's formulas give.</summary>
    [BorneBy("those whom the rule covers")]
    [Loss] [Peak(nameof(Highest))] [Bounds(0)] public Lane<Usd> Lost { get; } = Lane.Output<Usd>(0, Aggregation.Final);

    /// <summary>The highest value of the loss after any step so far.</summary>
    public Lane<Usd> Highest { get; } = Lane.Output<Usd>();

    public PortInfo Describe(PortInfo declared) => declared.IsLoss
        ? declared.Rename(formula.Name, Usd.Info, peak: $"{formula.Name}.peak")
        : declared.Rename($"{formula.Name}.peak", Usd.Info);

    internal void Observe(RuleMachine machine)
    {
        var register = machine[formula.Target];
        for (var i = 0; i < register.Length; i++)
        {
            Lost[i] = register[i];
            Highest[i] = Vec.Max(Highest[i], register[i]);
        }
    }
}
