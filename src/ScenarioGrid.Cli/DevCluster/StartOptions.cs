using System.Text.Json;
using System.Text.Json.Serialization;
using ScenarioGrid.Cli.Arguments;
using ScenarioGrid.Cli.Output;
using ScenarioGrid.Client.Local;
using ScenarioGrid.Engine.Diagnostics;
using ScenarioGrid.Runs;

namespace ScenarioGrid.Cli.DevCluster;

/// <summary>The options with which <c>cluster up</c> last succeeded. They are the defaults of the next start.</summary>
/// <param name="Silos">The number of silos.</param>
/// <param name="Port">The HTTP port of the first silo, or null for free ports.</param>
/// <param name="ConnectionsFile">The full path of the connections file, or null.</param>
/// <param name="Plugins">The full paths of the plug-ins. Code is loaded only if a command names it.</param>
internal sealed record StartOptions(int Silos, int? Port, string? ConnectionsFile, IReadOnlyList<string> Plugins)
{
    private const string FileName = "options.json";

    /// <summary>The options of a first start.</summary>
    public static StartOptions Default { get; } = new(Silos: 3, Port: null, ConnectionsFile: null, Plugins: []);

    /// <summary>Reads the options of a folder. Without any, they follow from its processes.</summary>
    /// <exception cref="CommandException">The file is damaged.</exception>
    public static StartOptions Read(ClusterFolder folder)
    {
        var path = folder.GetFile(FileName);
        if (!File.Exists(path))
        {
            return ClusterState.Read(folder.Path) is { Silos.Count: > 0 } state
                ? Default with { Silos = state.Silos.Count, ConnectionsFile = state.ConnectionsFile }
                : Default;
        }

        try
        {
            return JsonSerializer.Deserialize(BoundedFile.ReadAllBytes(path), OptionsJson.Default.StartOptions)
                ?? throw new JsonException();
        }
        catch (JsonException)
        {
            throw new CommandException(ExitCode.Usage, $"{path} is damaged; delete it, and give the options again");
        }
    }

    public void Save(ClusterFolder folder) => AtomicFile.Write(
        folder.GetFile(FileName), file => JsonSerializer.Serialize(file, this, OptionsJson.Default.StartOptions));

    /// <summary>Returns the command that starts whatever is missing from the cluster.</summary>
    public string FormatCommand(ClusterFolder folder)
    {
        string[] place = folder == ClusterFolder.Default ? [] : ["--dir", folder.Path];
        var plugins = Plugins.SelectMany(plugin => new[] { PluginOption.Name, plugin });
        return ShellCommand.Format(["cluster", "up", .. place, .. plugins]);
    }
}

[JsonSourceGenerationOptions(
    WriteIndented = true, NewLine = "\n", PropertyNamingPolicy = JsonKnownNamingPolicy.CamelCase,
    RespectRequiredConstructorParameters = true, RespectNullableAnnotations = true)]
[JsonSerializable(typeof(StartOptions))]
internal sealed partial class OptionsJson : JsonSerializerContext;
