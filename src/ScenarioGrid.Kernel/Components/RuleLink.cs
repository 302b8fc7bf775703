namespace ScenarioGrid.Kernel.Components;

/// <summary>A port of another instance that a rule reads or drives.</summary>
/// <param name="Instance">The name of the instance.</param>
/// <param name="Port">The port.</param>
/// <param name="Register">The register that holds its value, in the unit of the port.</param>
public sealed record RuleLink(string Instance, PortInfo Port, int Register)
{
    /// <summary>The port as a formula names it.</summary>
    public string Name => $"{Instance}.{Port.Name}";

    /// <summary>The slot that connects the rule to the instance.</summary>
    public string Slot => $"{(Port.Kind == LaneKind.Output ? "reads" : "drives")}-{Instance}";
}
