namespace ScenarioGrid.Models.Rules;

/// <summary>An input of another instance that a rule sets.</summary>
public sealed class RuleOutput(RuleLink link) : Part, INamingPart
{
    /// <summary>The value that the other instance gets in the next tick.</summary>
    public Lane<Number> Sent { get; } = Lane.Push<Number>($"{link.Slot}.port", neutral: link.Port.Initial);

    /// <summary>True for an amount that each step sends, and false for a setting that lasts.</summary>
    internal bool IsOrder => link.Port.Kind == LaneKind.Inbox;

    public PortInfo Describe(PortInfo declared) =>
        declared.Rename($"drives.{link.Name}", link.Port.Unit) with { Route = new([link.Slot], link.Port.Name) };
}
