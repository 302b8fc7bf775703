namespace ScenarioGrid.Engine.MarketData;

/// <summary>Resolution of symbolic links as the operating system performs it, like POSIX <c>realpath</c>.</summary>
/// <remarks>
/// <see cref="FileSystemInfo.ResolveLinkTarget"/> removes <c>..</c> from a link's target textually. For the target
/// <c>other/../file</c>, where <c>other</c> is itself a link, it names a different file than the one that is opened.
/// </remarks>
internal static class RealPath
{
    private const int MaxLinks = 40;

    private static readonly char[] Separators = [Path.DirectorySeparatorChar, Path.AltDirectorySeparatorChar];

    /// <summary>Returns an absolute path without links. The file need not exist.</summary>
    /// <exception cref="IOException">The links form a loop.</exception>
    public static string Resolve(string path)
    {
        var remaining = new Stack<string>();
        var resolved = Push(Path.Combine(Environment.CurrentDirectory, path), remaining)!;
        var links = 0;
        while (remaining.TryPop(out var name))
        {
            if (name == "..")
            {
                resolved = Path.GetDirectoryName(resolved) ?? resolved;
                continue;
            }

            var next = Path.Join(resolved, name);
            if (new FileInfo(next).LinkTarget is not { } target)
            {
                resolved = next;
                continue;
            }

            links++;
            if (links > MaxLinks)
            {
                throw new IOException("its symbolic links form a loop");
            }

            resolved = Push(target, remaining) ?? resolved;
        }

        return resolved;
    }

    /// <summary>Returns whether a resolved path lies below a folder.</summary>
    /// <exception cref="IOException">The folder's links form a loop.</exception>
    public static bool IsBelow(string resolvedPath, string folder)
    {
        var prefix = Resolve(folder).TrimEnd(Separators) + Path.DirectorySeparatorChar;
        var comparison = OperatingSystem.IsWindows() ? StringComparison.OrdinalIgnoreCase : StringComparison.Ordinal;
        return resolvedPath.StartsWith(prefix, comparison);
    }

    /// <summary>Pushes the names in a path so that the first is on top. Returns its root, or null if it is relative.
    /// </summary>
    private static string? Push(string path, Stack<string> names)
    {
        var root = Path.GetPathRoot(path) ?? "";
        var parts = path[root.Length..].Split(Separators, StringSplitOptions.RemoveEmptyEntries);
        foreach (var name in Enumerable.Reverse(parts).Where(part => part != "."))
        {
            names.Push(name);
        }

        return root.Length > 0 ? root : null;
    }
}
