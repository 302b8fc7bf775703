using System.Text;
using ScenarioGrid.Runs;

namespace ScenarioGrid.Cli.Output;

/// <summary>A file that a command writes for its user, or standard output for "-".</summary>
/// <remarks>Commands reserve their output before they start work, so a refusal loses nothing. An existing file is
/// refused unless it is earlier output of the same kind. If that may have been edited, it is kept as a copy.</remarks>
internal sealed class OutputFile
{
    private readonly OutputKind _kind;

    private OutputFile(string path, OutputKind kind)
    {
        Name = path;
        _kind = kind;
    }

    public static OutputFile StandardOutput { get; } = new("-", OutputKind.New);

    /// <summary>The path, as the user wrote it.</summary>
    public string Name { get; }

    public bool IsStandardOutput => Name == StandardOutput.Name;

    /// <summary>Returns a file that can be written without destroying data of another kind.</summary>
    /// <param name="path">The path, or "-".</param>
    /// <param name="kind">The kind of the new content.</param>
    /// <param name="option">The option with which the user can choose another path.</param>
    /// <exception cref="CommandException">The file exists and must not be replaced.</exception>
    public static OutputFile Reserve(string path, OutputKind kind, string option)
    {
        var problem = path switch
        {
            "" => $"{option} needs the name of a file",
            "-" => null,
            _ when FindObstacle(path, kind) is { } obstacle =>
                $"{path} {obstacle} and is not overwritten; choose another path with {option}",
            _ => null,
        };
        return problem is null ? new OutputFile(path, kind) : throw new CommandException(ExitCode.Usage, problem);
    }

    /// <summary>Returns a page whose name the program has chosen in a folder of its own.</summary>
    public static OutputFile InOwnFolder(string path) => new(path, OutputKind.Page);

    /// <summary>Writes text as UTF-8.</summary>
    public void Write(string text) => Write(stream => stream.Write(Encoding.UTF8.GetBytes(text)));

    /// <summary>Writes the content. A file is replaced atomically, and a pipe or a device is written into.</summary>
    /// <exception cref="IOException">The file cannot be written. No partial file is left.</exception>
    public void Write(Action<Stream> write)
    {
        if (IsStandardOutput)
        {
            using var console = new ConsoleStream();
            write(console);
            return;
        }

        if (Path.Exists(Name) && FindContent(Name) is null)
        {
            WriteInPlace(write);
        }
        else if (Path.GetDirectoryName(Name) is { Length: > 0 } folder && !Directory.Exists(folder))
        {
            throw new DirectoryNotFoundException($"the folder {folder} does not exist; create it first");
        }
        else
        {
            var isLink = new FileInfo(Name).LinkTarget is not null;
            Replace(isLink ? FindContent(Name)!.FullName : Name, write);
        }

        if (_kind.KeepsEdits && FindContent(Name) is { } written)
        {
            OutputChecksums.Add(written.FullName, _kind);
        }
    }

    /// <summary>Writes the content, and prints the path if it is that of a regular file.</summary>
    public void WriteAndPrintPath(Action<Stream> write)
    {
        Write(write);
        if (!IsStandardOutput && FindContent(Name) is not null && !Name.StartsWith("/dev/", StringComparison.Ordinal))
        {
            Terminal.WriteLine(Name);
        }
    }

    private static string? FindObstacle(string path, OutputKind kind)
    {
        if (Directory.Exists(path))
        {
            return "is a folder";
        }

        if (kind == OutputKind.New)
        {
            return Path.Exists(path) ? "exists" : null;
        }

        if (FindContent(path) is not { } file)
        {
            return null;
        }

        if (RunLayout.IsFileOfRun(file.FullName))
        {
            return "belongs to a run";
        }

        var isOwn = kind.HasWritten(file.FullName) || (OutputChecksums.Find(file.FullName, kind) is [_] recorded
            && !EditGuard.HasOtherContent(file.FullName, recorded));
        return isOwn ? null : $"is not {kind.Name}";
    }

    /// <summary>Returns the file to which a path leads, or null if it has no content to lose.</summary>
    /// <remarks>Pipes and devices have a length of 0, like empty files.</remarks>
    private static FileInfo? FindContent(string path)
    {
        var file = new FileInfo(path);
        var target = file.LinkTarget is null ? file : file.ResolveLinkTarget(returnFinalTarget: true);
        return target is FileInfo { Exists: true, Length: > 0 } content ? content : null;
    }

    private void Replace(string path, Action<Stream> write)
    {
        if (_kind.KeepsEdits)
        {
            AtomicFile.WriteResult(path, write, new EditGuard(OutputChecksums.Find(path, _kind), Terminal.WriteError));
        }
        else
        {
            AtomicFile.WriteResult(path, write);
        }
    }

    private void WriteInPlace(Action<Stream> write)
    {
        using var file = new FileStream(Name, FileMode.OpenOrCreate, FileAccess.Write, FileShare.ReadWrite);
        try
        {
            write(file);
        }
        catch when (file is { CanSeek: true, Length: > 0 })
        {
            file.SetLength(0);
            throw;
        }
    }

    /// <summary>Passes UTF-8 text on to <see cref="Console.Out"/> as it is written, and keeps none of it.</summary>
    private sealed class ConsoleStream : MemoryStream
    {
        private readonly Decoder _decoder = Encoding.UTF8.GetDecoder();

        public override void Write(byte[] buffer, int offset, int count) => Write(buffer.AsSpan(offset, count));

        public override void WriteByte(byte value) => Write([value]);

        public override void Write(ReadOnlySpan<byte> buffer)
        {
            var text = new char[Encoding.UTF8.GetMaxCharCount(buffer.Length)];
            Console.Out.Write(text, 0, _decoder.GetChars(buffer, text, flush: false));
        }
    }
}
