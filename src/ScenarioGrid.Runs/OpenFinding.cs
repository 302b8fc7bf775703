using ScenarioGrid.Analysis.Checks;

namespace ScenarioGrid.Runs;

/// <summary>A reason why a stored run does not pass yet, in the words of its report.</summary>
/// <param name="Code">The code, or null if this version does not know it.</param>
/// <param name="Text">The reason.</param>
public sealed record OpenFinding(FindingCode? Code, string Text)
{
    /// <summary>The instruction for the user. It may be empty.</summary>
    public string Advice { get; init; } = "";

    /// <summary>The limit that settles the finding, as the section <c>limits</c> writes it, or null.</summary>
    public string? MissingLimit { get; init; }
}
