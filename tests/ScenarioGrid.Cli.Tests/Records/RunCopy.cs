using System.Text.Json.Nodes;

namespace ScenarioGrid.Cli.Tests.Records;

/// <summary>A copy of the small run, which a test may change.</summary>
internal sealed class RunCopy
{
    public const string OtherVersion = "0.0.9+0badc0de.0badc0de";

    public RunCopy(SmallRun original, string root)
    {
        Folder = Path.Combine(root, "done");
        foreach (var file in Directory.GetFiles(original.Run, "*", SearchOption.AllDirectories))
        {
            var copy = this[Path.GetRelativePath(original.Run, file)];
            Directory.CreateDirectory(Path.GetDirectoryName(copy)!);
            File.Copy(file, copy);
        }
    }

    public string Folder { get; }

    public string this[string file] => Path.Combine(Folder, file);

    /// <summary>Sets a field of the manifest.</summary>
    public RunCopy With(string field, JsonNode value)
    {
        var manifest = JsonNode.Parse(File.ReadAllText(this["manifest.json"]))!;
        manifest[field] = value;
        File.WriteAllText(this["manifest.json"], manifest.ToJsonString());
        return this;
    }

    public RunCopy OfOtherVersion() => With("engine", OtherVersion);

    /// <summary>Deletes a file, or changes one bit in its middle.</summary>
    public RunCopy Damage(string file, bool isMissing = false)
    {
        var bytes = File.ReadAllBytes(this[file]);
        bytes[bytes.Length / 2] ^= 1;
        File.WriteAllBytes(this[file], bytes);
        if (isMissing)
        {
            File.Delete(this[file]);
        }

        return this;
    }

    /// <summary>Runs a command on the copy. The word RUN stands for its folder.</summary>
    public Task<CliResult> RunAsync(string line) =>
        ConsoleRun.RunAsync([.. line.Split(' ').Select(word => word.Replace("RUN", Folder, StringComparison.Ordinal))]);
}
