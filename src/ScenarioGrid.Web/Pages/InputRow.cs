using ScenarioGrid.Engine.WhatIfs;

namespace ScenarioGrid.Web.Pages;

/// <summary>The fields of one group of inputs.</summary>
/// <param name="Title">The heading.</param>
/// <param name="Shown">The rows that are always visible.</param>
/// <param name="Folded">The others.</param>
public sealed record InputSection(string Title, IReadOnlyList<InputRow> Shown, IReadOnlyList<InputRow> Folded);

/// <summary>The fields of one input.</summary>
/// <param name="Input">The input.</param>
/// <param name="Rejected">The edits that could not enter the text, of any input.</param>
public sealed record InputRow(WhatIfInput Input, IReadOnlyList<WhatIfEdit> Rejected)
{
    public InputField Today => Create(EditKind.Today, Input.Value, Input.Value);

    public InputField Proposed => Create(EditKind.Proposed, Input.Proposed, "unchanged");

    public InputField Tried =>
        Create(EditKind.Tried, Input.Tried, Input.Choices.Count > 0 ? string.Join(", ", Input.Choices) : "a, b, c");

    /// <summary>True if the fields for a proposal and for values to try are visible.</summary>
    public bool IsVaried => Input.Group == InputGroup.Varied || Proposed.IsRejected || Tried.IsRejected;

    public bool HasError => Rejected.Any(edit => edit.Name == Input.Name);

    /// <summary>Returns the name by which a message refers to a field.</summary>
    internal static string GetLabel(WhatIfInput input, EditKind kind) => kind switch
    {
        EditKind.Proposed => $"{input.Label} (proposed)",
        EditKind.Tried => $"{input.Label} (values to try)",
        _ => input.Label,
    };

    private InputField Create(EditKind kind, string stated, string placeholder)
    {
        var typed = Rejected.FirstOrDefault(edit => edit.Kind == kind && edit.Name == Input.Name)?.Value;
        return new InputField(kind, WhatIfChoice.GetFieldName(kind, Input.Name), typed ?? stated)
        {
            Label = GetLabel(Input, kind), Placeholder = placeholder, IsRejected = typed is not null,
        };
    }
}

/// <summary>One text field or list.</summary>
/// <param name="Kind">The meaning of its value.</param>
/// <param name="Id">Its id.</param>
/// <param name="Value">The value in the text, or the user's if that was rejected.</param>
public sealed record InputField(EditKind Kind, string Id, string Value)
{
    public required string Label { get; init; }

    public required string Placeholder { get; init; }

    public required bool IsRejected { get; init; }

    /// <summary>The name in the form. A field has one only while its value is not in the text.</summary>
    public string? Name => IsRejected ? Id : null;

    /// <summary>The value of the attribute aria-invalid.</summary>
    public string? Invalid => IsRejected ? "true" : null;
}
