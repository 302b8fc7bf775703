using System.Buffers.Binary;
using System.Reflection.Metadata;
using System.Reflection.Metadata.Ecma335;
using System.Reflection.PortableExecutable;
using System.Text;

namespace ScenarioGrid.Cli.Tests.Plugins;

/// <summary>A copy of the test plug-in's output folder, which a test can turn into another build.</summary>
internal sealed class PluginCopy : IDisposable
{
    public const string Name = "ScenarioGrid.TestPlugin";

    private readonly TempFolder _folder = new();

    public PluginCopy()
    {
        foreach (var file in Directory.GetFiles(Path.GetDirectoryName(Original)!))
        {
            File.Copy(file, _folder[Path.GetFileName(file)]);
        }
    }

    /// <summary>The path of the plug-in as it was built. No test changes it.</summary>
    public static string Original { get; } = Path.Combine(AppContext.BaseDirectory, "TestPlugin", $"{Name}.dll");

    /// <summary>The path of a campaign that uses the plug-in.</summary>
    public static string Campaign { get; } = Path.Combine(AppContext.BaseDirectory, "Plugins", "reserve.yaml");

    /// <summary>The path of the copied assembly.</summary>
    public string Dll => _folder[$"{Name}.dll"];

    /// <summary>Returns the path of another file of the copy.</summary>
    public string this[string name] => _folder[name];

    /// <summary>Replaces a name in the assembly's metadata by another of the same length.</summary>
    public PluginCopy Rename(string name, string replacement)
    {
        Assert.Equal(name.Length, replacement.Length);
        var content = Encoding.Latin1.GetString(File.ReadAllBytes(Dll));
        Assert.Contains(name, content, StringComparison.Ordinal);
        File.WriteAllBytes(Dll, Encoding.Latin1.GetBytes(content.Replace(name, replacement, StringComparison.Ordinal)));
        return this;
    }

    /// <summary>Changes the hash of a file without changing its behaviour.</summary>
    public PluginCopy Touch(string file = $"{Name}.dll")
    {
        File.AppendAllBytes(_folder[file], [0]);
        return this;
    }

    /// <summary>Changes the version of ScenarioGrid.Kernel that the assembly claims to be built against.</summary>
    public PluginCopy RequireKernel(ushort major, ushort minor)
    {
        var bytes = File.ReadAllBytes(Dll);
        using var reader = new PEReader(new MemoryStream(bytes));
        var metadata = reader.GetMetadataReader();
        var kernel = metadata.AssemblyReferences.Single(
            handle => metadata.GetString(metadata.GetAssemblyReference(handle).Name) == "ScenarioGrid.Kernel");
        var table = reader.PEHeaders.MetadataStartOffset + metadata.GetTableMetadataOffset(TableIndex.AssemblyRef);
        var row = table + (MetadataTokens.GetRowNumber(kernel) - 1) * metadata.GetTableRowSize(TableIndex.AssemblyRef);

        // A row of the table starts with the major and the minor version.
        BinaryPrimitives.WriteUInt16LittleEndian(bytes.AsSpan(row), major);
        BinaryPrimitives.WriteUInt16LittleEndian(bytes.AsSpan(row + sizeof(ushort)), minor);
        File.WriteAllBytes(Dll, bytes);
        return this;
    }

    public void Dispose()
    {
        try
        {
            _folder.Dispose();
        }
        catch (UnauthorizedAccessException) when (OperatingSystem.IsWindows())
        {
            // Windows cannot delete an assembly that this process has loaded.
        }
    }
}
