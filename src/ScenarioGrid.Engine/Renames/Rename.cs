namespace ScenarioGrid.Engine.Renames;

/// <summary>The sort of name that was renamed.</summary>
public enum RenameScope
{
    /// <summary>A key of a file. Its owner is <c>campaign</c>, <c>uncertainties</c> or <c>model</c>.</summary>
    Key,

    /// <summary>A command-line option. Its owner is a command.</summary>
    Option,

    /// <summary>A component kind. Its owner is <c>campaign</c>.</summary>
    Kind,

    /// <summary>A parameter. Its owner is a kind.</summary>
    Parameter,

    /// <summary>A value of a categorical parameter. Its owner is written <c>kind.parameter</c>.</summary>
    Choice,

    /// <summary>A measure or another port. Its owner is a kind, or <c>campaign</c> for the total cost.</summary>
    Measure,
}

/// <summary>A name of an earlier release and the name that replaces it.</summary>
/// <param name="Scope">The sort of name.</param>
/// <param name="OldName">The name in the earlier release.</param>
/// <param name="NewName">The current name.</param>
/// <param name="Owners">The current names of the sections, kinds or parameters to which the rename applies.</param>
public sealed record Rename(RenameScope Scope, string OldName, string NewName, IReadOnlyList<string> Owners)
{
    /// <summary>The code of the warning about an old name.</summary>
    public const string WarningCode = "RENAMED";

    /// <summary>The text of the warning about the old name.</summary>
    public string Warning => $"'{OldName}' has been renamed; write '{NewName}' instead";
}
