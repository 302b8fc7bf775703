namespace ScenarioGrid.Engine.WhatIfs;

/// <summary>The groups of <see cref="WhatIfInputs"/>, in the order in which a form shows them.</summary>
public enum InputGroup
{
    /// <summary>The settings that the campaign varies, and the parameters that are declared as risk terms.</summary>
    Terms,

    /// <summary>The parameters of shocks and attacks, and the severities of crises.</summary>
    Stress,

    /// <summary>The parameters of venues and markets.</summary>
    Markets,

    /// <summary>The kinds of the price oracles.</summary>
    Oracles,

    /// <summary>The bounds of the limits.</summary>
    Limits,

    /// <summary>The main parameters of all other instances.</summary>
    Other,
}

/// <summary>One value of a campaign that a user can change.</summary>
/// <param name="Group">The group.</param>
/// <param name="Name">A name that is unique in the campaign, such as "eth-crash.size".</param>
/// <param name="Label">The name for display.</param>
/// <param name="Value">The value as a campaign file writes it. It can be rounded.</param>
public sealed record WhatIfInput(InputGroup Group, string Name, string Label, string Value)
{
    /// <summary>The possible values. It is empty for a quantity.</summary>
    public IReadOnlyList<string> Choices { get; init; } = [];

    /// <summary>For each choice that the campaign rules out, a stated parameter that it would leave without effect.
    /// </summary>
    public IReadOnlyDictionary<string, string> Conflicts { get; init; } = new Dictionary<string, string>();

    /// <summary>The names of the cases in which its shock or attack occurs. It is empty if that is all.</summary>
    public string Cases { get; init; } = "";

    /// <summary>The range of its slider, or null if the value can only be typed or chosen.</summary>
    public InputSlider? Slider { get; init; }

    /// <summary>True for the inputs of a group that are usually changed first.</summary>
    public bool IsMain { get; init; } = true;

    /// <summary>True if a change belongs to the proposal.</summary>
    internal bool IsProposed { get; init; }

    /// <summary>Returns the other overrides that a new value needs, in the syntax of <c>--set</c>.</summary>
    internal Func<string, IEnumerable<string>> GetOverrides { get; init; } = _ => [];
}
