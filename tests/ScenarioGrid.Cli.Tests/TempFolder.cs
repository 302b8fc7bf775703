namespace ScenarioGrid.Cli.Tests;

/// <summary>A temporary folder that is deleted on disposal.</summary>
internal sealed class TempFolder : IDisposable
{
    public string Path { get; } = Directory.CreateTempSubdirectory("scenariogrid-test-").FullName;

    public string this[string name] => System.IO.Path.GetFullPath(name, Path);

    public void Dispose() => Directory.Delete(Path, recursive: true);
}
