namespace ScenarioGrid.Cli.Tests;

/// <summary>A temporary folder that is deleted on disposal.</summary>
internal sealed class TempFolder : IDisposable
{
    public string Path { get; } = Directory.CreateTempSubdirectory("scenariogrid-test-").FullName;

    public string this[string name] => System.IO.Path.GetFullPath(name, Path);

    /// <summary>Writes a file whose lines are separated by |, and returns its path.</summary>
    public string WriteRows(string name, string rows)
    {
        File.WriteAllText(this[name], rows.Replace('|', '\n'));
        return this[name];
    }

    public void Dispose() => Directory.Delete(Path, recursive: true);
}
