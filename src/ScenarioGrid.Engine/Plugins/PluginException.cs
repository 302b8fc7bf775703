namespace ScenarioGrid.Engine.Plugins;

/// <summary>The exception for a plug-in that cannot be used. Its message is one line for the user.</summary>
/// <param name="path">The path of the plug-in.</param>
/// <param name="error">The error and its remedy.</param>
public sealed class PluginException(string path, string error)
    : Exception($"plug-in {path}: {error.ReplaceLineEndings(" ").Trim()}");
