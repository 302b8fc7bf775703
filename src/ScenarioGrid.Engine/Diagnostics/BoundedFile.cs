namespace ScenarioGrid.Engine.Diagnostics;

/// <summary>Reads whole files with a size limit.</summary>
/// <remarks>A path can name a device such as <c>/dev/zero</c>, which reports a length of 0 and never ends. The limit
/// therefore applies to the bytes that are read.</remarks>
public static class BoundedFile
{
    /// <summary>Default limit in bytes, for settings, secrets and other small files.</summary>
    public const int DefaultMaxBytes = 16 << 20;

    /// <summary>Returns the content of a file.</summary>
    /// <param name="path">The file.</param>
    /// <param name="maxBytes">The largest accepted size.</param>
    /// <exception cref="IOException">The file is larger, or cannot be read.</exception>
    public static byte[] ReadAllBytes(string path, int maxBytes = DefaultMaxBytes)
    {
        using var file = OpenShared(path);
        using var content = new MemoryStream();
        Span<byte> buffer = stackalloc byte[16 << 10];
        for (var count = file.Read(buffer); count > 0; count = file.Read(buffer))
        {
            if (count > maxBytes - content.Length)
            {
                throw new IOException(FormattableString.Invariant(
                    $"{path} is larger than {maxBytes:N0} bytes; check that it is the right file"));
            }

            content.Write(buffer[..count]);
        }

        return content.ToArray();
    }

    /// <summary>Returns the bytes of a result file, which can be large, up to the length that it reports.</summary>
    /// <exception cref="IOException">The file is a pipe, is larger than an array, or cannot be read.</exception>
    public static byte[] ReadToLength(string path)
    {
        using var file = OpenShared(path);
        if (!file.CanSeek || file.Length > Array.MaxLength)
        {
            throw new IOException($"{path} is not a regular file of less than 2 GiB");
        }

        var bytes = new byte[file.Length];
        file.ReadExactly(bytes);
        return bytes;
    }

    /// <summary>Returns the text of a file of at most <see cref="DefaultMaxBytes"/> bytes.</summary>
    /// <exception cref="IOException">The file is larger, or cannot be read.</exception>
    public static string ReadAllText(string path)
    {
        using var reader = new StreamReader(new MemoryStream(ReadAllBytes(path)));
        return reader.ReadToEnd();
    }

    /// <summary>Returns the lines of a log, or of a file whose size the caller has checked.</summary>
    public static IEnumerable<string> ReadLines(string path)
    {
        using var reader = new StreamReader(OpenShared(path));
        while (reader.ReadLine() is { } line)
        {
            yield return line;
        }
    }

    /// <summary>Opens a file that another process may be writing, which Windows refuses by default.</summary>
    public static FileStream OpenShared(string path) =>
        new(path, FileMode.Open, FileAccess.Read, FileShare.ReadWrite | FileShare.Delete);
}
