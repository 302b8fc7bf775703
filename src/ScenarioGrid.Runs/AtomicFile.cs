namespace ScenarioGrid.Runs;

/// <summary>Writes files atomically: to a temporary name first, then flushed to disk and renamed.</summary>
public static class AtomicFile
{
    /// <summary>The extension of a file that is still being written.</summary>
    internal const string PartialExtension = ".partial";

    /// <summary>Writes a file that appears under its final name only once it is completely on disk.</summary>
    /// <exception cref="FileInUseException">Another program has the file open. It is unchanged.</exception>
    /// <exception cref="IOException">
    /// The disk is full or the folder is not writable. The final file is unchanged.
    /// </exception>
    public static void Write(string path, Action<Stream> write) => Write(path, write, keepsCopy: false, Replace);

    /// <summary>Writes a file for the user. If it is in use, the content is saved beside it under a new name.</summary>
    /// <exception cref="FileInUseException">Another program has the file open. The message names the copy.</exception>
    /// <exception cref="IOException">The disk is full or the folder is not writable.</exception>
    public static void WriteResult(string path, Action<Stream> write) => Write(path, write, keepsCopy: true, Replace);

    /// <summary>Writes like <see cref="WriteResult(string, Action{Stream})"/>, and keeps an edited file.</summary>
    public static void WriteResult(string path, Action<Stream> write, EditGuard guard) =>
        Write(path, write, keepsCopy: true, Guard(guard));

    /// <summary>Writes like <see cref="Write(string, Action{Stream})"/>, and keeps an edited file.</summary>
    internal static void Write(string path, Action<Stream> write, EditGuard guard) =>
        Write(path, write, keepsCopy: false, Guard(guard));

    internal static void Write(string path, Action<Stream> write, bool keepsCopy, Action<string, string> replace)
    {
        // A user's folder may contain a file of any fixed name. In a run folder, the next attempt replaces a leftover.
        var partial = keepsCopy ? $"{path}.{Path.GetRandomFileName()}{PartialExtension}" : path + PartialExtension;
        try
        {
            // Delete and recreate the file, so that a symbolic link in its place is not followed.
            File.Delete(partial);
            using (var file = CreateLike(partial, path))
            {
                write(file);
                file.Flush(flushToDisk: true);
            }

            try
            {
                replace(partial, path);
            }
            catch (Exception e) when (SharingRetry.IsInUse(e) && File.Exists(path))
            {
                var remedy = keepsCopy ? $", so the result is in {MoveToFreeName(partial, path)}" : "; close it";
                throw new FileInUseException($"{path} is read-only or open in another program{remedy}", e);
            }
        }
        catch (ArgumentOutOfRangeException e)
        {
            // .NET reports an exceeded file size limit as an argument that is out of range.
            File.Delete(partial);
            throw new IOException($"{path}: {e.Message}", e);
        }
        catch
        {
            File.Delete(partial);
            throw;
        }
    }

    /// <summary>Moves a file to a path, or to its first free form such as report-2.csv, and returns that.</summary>
    internal static string MoveToFreeName(string file, string path)
    {
        var extension = Path.GetExtension(path);
        var free = Enumerable.InfiniteSequence(2, 1)
            .Select(number => FormattableString.Invariant($"{path[..^extension.Length]}-{number}{extension}"))
            .Prepend(path).First(name => !Path.Exists(name));
        SharingRetry.Run(() => File.Move(file, free));
        return free;
    }

    /// <summary>Creates a file with the permissions of the one that it will replace, if that exists.</summary>
    private static FileStream CreateLike(string partial, string path)
    {
        var options = new FileStreamOptions
        {
            Mode = FileMode.CreateNew, Access = FileAccess.ReadWrite, Share = FileShare.None,
        };
        if (OperatingSystem.IsWindows() || new FileInfo(path) is not { Exists: true, LinkTarget: null } replaced)
        {
            return new FileStream(partial, options);
        }

        // The mode at creation keeps readers out from the start, but the umask may narrow it.
        options.UnixCreateMode = replaced.UnixFileMode;
        var file = new FileStream(partial, options);
        if (File.GetUnixFileMode(file.SafeFileHandle) != replaced.UnixFileMode)
        {
            File.SetUnixFileMode(file.SafeFileHandle, replaced.UnixFileMode);
        }

        return file;
    }

    private static void Replace(string partial, string path) =>
        SharingRetry.Run(() => File.Move(partial, path, overwrite: true));

    private static Action<string, string> Guard(EditGuard guard) => (partial, path) =>
    {
        guard.KeepEdits(path, replacement: partial);
        Replace(partial, path);
    };
}
