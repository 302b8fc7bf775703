using System.Text.Json;
using ScenarioGrid.Tests.Engine.Loading;

namespace ScenarioGrid.Tests.Contracts;

/// <summary>The answers of the protocols' contracts, which tests/contracts/record.mjs has recorded.</summary>
internal static class Recordings
{
    private static readonly JsonSerializerOptions Options = new(JsonSerializerDefaults.Web)
    {
        RespectRequiredConstructorParameters = true,
    };

    /// <summary>The folder with the recorders and their packages.</summary>
    public static string ScriptFolder => Path.Combine(Corpus.Root, "tests", "contracts");

    public static string Folder => Path.Combine(ScriptFolder, "recorded");

    /// <summary>Reads a recording. A member that is missing from the file is an error.</summary>
    public static T Read<T>(string name) =>
        JsonSerializer.Deserialize<T>(File.ReadAllText(Path.Combine(Folder, name + ".json")), Options)!;
}
