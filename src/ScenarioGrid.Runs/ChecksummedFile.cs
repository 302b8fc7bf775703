using ScenarioGrid.Engine.Diagnostics;

namespace ScenarioGrid.Runs;

/// <summary>A small file in a run folder that holds a checksum followed by derived results.</summary>
/// <param name="folder">The run.</param>
/// <param name="name">The name of the file.</param>
/// <param name="source">The hash of what the results were derived from. The checksum covers it too.</param>
internal sealed class ChecksummedFile(RunFolder folder, string name, string source)
{
    /// <summary>Stores the content, replacing any earlier file.</summary>
    public void Write(byte[] content) => AtomicFile.Write(
        Path.Combine(folder.FullPath, name), to => to.Write(Checksum.Prepend(content, source)));

    /// <summary>Reads the content. Returns null if it is missing, damaged or derived from another source.</summary>
    public byte[]? Read() => folder.FindFile(name) is { } path ? Read(path, source) : null;

    /// <summary>Reads the content of a file whose run is not open, like <see cref="Read()"/>.</summary>
    public static byte[]? Read(string path, string source) =>
        File.Exists(path) ? Checksum.Verify(BoundedFile.ReadToLength(path), source) : null;
}
