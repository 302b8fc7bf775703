using ScenarioGrid.Tests.Engine.Loading;

namespace ScenarioGrid.Tests;

/// <summary>The campaign files in the topic folders of <c>examples</c>.</summary>
internal static class ExampleFiles
{
    /// <summary>The path of each example by its name, which is unique across the topics.</summary>
    public static IReadOnlyDictionary<string, string> Paths { get; } =
        Directory.GetDirectories(Path.Combine(Corpus.Root, "examples"))
            .Where(topic => Path.GetFileName(topic) != "model-checking")
            .SelectMany(topic => Directory.GetFiles(topic, "*.yaml"))
            .ToDictionary(file => Path.GetFileNameWithoutExtension(file), StringComparer.Ordinal);
}
