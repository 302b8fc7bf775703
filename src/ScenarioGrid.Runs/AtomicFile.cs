namespace ScenarioGrid.Runs;

/// <summary>Writes files atomically: to a temporary name first, then flushed to disk and renamed.</summary>
public static class AtomicFile
{
    /// <summary>Writes a file that appears under its final name only once it is completely on disk.</summary>
    /// <exception cref="IOException">
    /// The disk is full or the folder is not writable. The final file is unchanged.
    /// </exception>
    public static void Write(string path, Action<Stream> write)
    {
        var partial = path + ".partial";
        try
        {
            // Delete and recreate the file, so that a symbolic link in its place is not followed.
            File.Delete(partial);
            using (var file = new FileStream(partial, FileMode.CreateNew, FileAccess.ReadWrite, FileShare.None))
            {
                write(file);
                file.Flush(flushToDisk: true);
            }

            SharingRetry.Run(() => File.Move(partial, path, overwrite: true));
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
}
