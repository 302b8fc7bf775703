namespace ScenarioGrid.Models.Rules;

/// <summary>An output of another instance that a rule reads.</summary>
public sealed class RuleInput(RuleLink link) : Part, INamingPart
{
    /// <summary>The output.</summary>
    public Lane<Number> Read { get; } = Lane.Input<Number>($"{link.Slot}.port");

    /// <summary>The sum of the output over the ticks so far.</summary>
    public Lane<Number> Sum { get; } = Lane.State<Number>();

    public PortInfo Describe(PortInfo declared) => declared.Kind == LaneKind.Input
        ? declared.Rename($"reads.{link.Name}", link.Port.Unit) with { Route = new([link.Slot], link.Port.Name) }
        : declared.Rename($"sum.{link.Name}", link.Port.Unit);

    /// <summary>Loads the value of this tick. A sum over time is read as its total so far, as in a limit.</summary>
    internal void Load(RuleMachine machine, bool isStart)
    {
        var register = machine[link.Register];
        for (var i = 0; i < register.Length; i++)
        {
            if (link.Port.Aggregation != Aggregation.Total)
            {
                register[i] = Read[i];
                continue;
            }

            Sum[i] = isStart ? 0 : Sum[i] + Read[i];
            register[i] = Sum[i];
        }
    }
}
