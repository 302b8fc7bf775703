namespace ScenarioGrid.Engine.Campaigns;

/// <summary>A variant of the scenario in which only some shocks and attacks occur.</summary>
/// <remarks>Every measure exists once per case, so every check reaches each limit in its own case.</remarks>
/// <param name="Name">The name in the campaign file. It is empty if the file names no cases.</param>
/// <param name="Omitted">The names of the stress entries that do not occur, including those nested in them.</param>
public sealed record NamedCase(string Name, IReadOnlyList<string> Omitted)
{
    /// <summary>The character before the case in the name of a measure, as in "bridge.queue@busy-day".</summary>
    public const char Separator = '@';

    /// <summary>The only case of a campaign that names none.</summary>
    public static IReadOnlyList<NamedCase> Default { get; } = [new("", [])];

    /// <summary>Returns false for a shock or an attack that is off, and true for any other name.</summary>
    public bool Includes(string name) => !Omitted.Contains(name);
}
