namespace ScenarioGrid.Engine.WhatIfs;

/// <summary>The statements that a user can make about a campaign.</summary>
public enum EditKind
{
    /// <summary>Today's value of an input.</summary>
    Today,

    /// <summary>The proposed value of an input. An empty value withdraws it.</summary>
    Proposed,

    /// <summary>The values of an input to compare, as <see cref="WhatIfInput.Tried"/> lists them.</summary>
    Tried,

    /// <summary>The values are the user's own, so the campaign is no draft.</summary>
    Reviewed,

    /// <summary>The entry of the section "missing" that the value quotes is settled.</summary>
    Settled,

    /// <summary>The limit that the value states is accepted.</summary>
    Limit,
}

/// <summary>One change to a campaign.</summary>
/// <param name="Kind">The meaning of the value.</param>
/// <param name="Name">The name of the input, or an empty text if the change concerns none.</param>
/// <param name="Value">The value as a campaign file writes it.</param>
public sealed record WhatIfEdit(EditKind Kind, string Name, string Value);
