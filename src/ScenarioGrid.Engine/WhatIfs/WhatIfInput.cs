namespace ScenarioGrid.Engine.WhatIfs;

/// <summary>The groups of <see cref="WhatIfInputs"/>, in the order in which a form shows them.</summary>
public enum InputGroup
{
    /// <summary>The settings that the campaign varies.</summary>
    Varied,

    /// <summary>The main parameters of the instances that the limits and the varied settings concern.</summary>
    System,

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

    /// <summary>The horizon, the ticks and the number of paths.</summary>
    Simulation,
}

/// <summary>One value of a campaign that a user can change.</summary>
/// <param name="Group">The group.</param>
/// <param name="Name">A name that is unique in the campaign, such as "eth-crash.size".</param>
/// <param name="Label">The name for display.</param>
/// <param name="Value">Today's value as a campaign file writes it. It can be rounded.</param>
public sealed record WhatIfInput(InputGroup Group, string Name, string Label, string Value)
{
    /// <summary>The proposed value, or an empty text if the proposal keeps today's.</summary>
    public string Proposed { get; init; } = "";

    /// <summary>The swept values, such as "2, 3, 5" or "9 to 18 in 10 steps", or an empty text.</summary>
    public string Tried { get; init; } = "";

    /// <summary>True if a proposal may change it.</summary>
    public bool CanPropose { get; init; }

    /// <summary>True if the sweep may vary it.</summary>
    public bool CanTry { get; init; }

    /// <summary>The possible values. It is empty for a quantity.</summary>
    public IReadOnlyList<string> Choices { get; init; } = [];

    /// <summary>For each choice that the campaign rules out, a stated parameter that it would leave without effect.
    /// </summary>
    public IReadOnlyDictionary<string, string> Conflicts { get; init; } = new Dictionary<string, string>();

    /// <summary>
    /// The part of its group: the instance in <see cref="InputGroup.System"/>, and in <see cref="InputGroup.Stress"/>
    /// the cases in which it occurs, unless that is all. It is empty otherwise.
    /// </summary>
    public string Section { get; init; } = "";

    /// <summary>The range of its slider, or null if the value can only be typed or chosen.</summary>
    public InputSlider? Slider { get; init; }

    /// <summary>True for the inputs of a group that are usually changed first.</summary>
    public bool IsMain { get; init; } = true;

    internal bool IsVaried => Group == InputGroup.Varied;

    /// <summary>Returns the overrides that state a value in the scenario, in the syntax of <c>--set</c>.</summary>
    internal Func<string, IEnumerable<string>> GetOverrides { get; init; } = _ => [];
}
