namespace ScenarioGrid.Runs;

/// <summary>A plug-in whose kinds a run uses. The record identifies it, and is never used to load it.</summary>
/// <param name="Name">The name of the assembly.</param>
/// <param name="Sha256">The SHA-256 hash of the assembly file.</param>
/// <param name="Build">Hexadecimal digits that identify the content of the assembly and its own dependencies.</param>
public sealed record RunPlugin(string Name, string Sha256, string Build);
