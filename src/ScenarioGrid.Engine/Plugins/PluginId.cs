namespace ScenarioGrid.Engine.Plugins;

/// <summary>The identity of one build of a plug-in.</summary>
/// <param name="Name">The name of the assembly.</param>
/// <param name="Build">
/// Hexadecimal digits that identify the content of the assembly and of its own dependencies.
/// </param>
public sealed record PluginId(string Name, string Build)
{
    /// <summary>The number of digits in <see cref="Build"/>.</summary>
    public const int BuildDigits = 12;

    /// <summary>Formats the identity as in an engine version, such as <c>Acme.Vaults@9f86d081884c</c>.</summary>
    public override string ToString() => $"{Name}@{Build}";
}
