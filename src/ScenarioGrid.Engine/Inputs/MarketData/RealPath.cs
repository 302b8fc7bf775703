namespace ScenarioGrid.Engine.Inputs.MarketData;

/// <summary>Resolution of symbolic links as the operating system performs it, like POSIX <c>realpath</c>.</summary>
/// <remarks>
/// <see cref="FileSystemInfo.ResolveLinkTarget"/> removes <c>..</c> from a link's target textually. For the target
/// <c>other/../file</c>, where <c>other</c> is itself a link, it names a different file than the one that is opened.
/// </remarks>
internal static class RealPath
{
    private const int MaxLinks = 40;

    private static readonly char[] Separators = [Path.DirectorySeparatorChar, Path.AltDirectorySeparatorChar];

    private static readonly StringComparison Comparison =
        OperatingSystem.IsWindows() ? StringComparison.OrdinalIgnoreCase : StringComparison.Ordinal;

    /// <summary>Returns an absolute path without links. The file need not exist.</summary>
    /// <exception cref="IOException">The links form a loop.</exception>
    public static string Resolve(string path) => Resolve(path, LinkReader.Local);

    /// <summary>Resolves an untrusted name, and returns its path if that lies below an allowed folder.</summary>
    /// <remarks>
    /// No drive or network share is accessed unless an allowed folder is on it. Merely looking for a link on a share
    /// makes Windows authenticate to that host with the user's credentials.
    /// </remarks>
    /// <param name="folder">The folder from which a relative name starts.</param>
    /// <param name="name">The name of a file, which need not exist.</param>
    /// <param name="allowed">The allowed folders.</param>
    /// <param name="reader">The file system.</param>
    /// <returns>An absolute path without links, or null.</returns>
    /// <exception cref="IOException">The links form a loop.</exception>
    public static string? ResolveBelow(string folder, string name, IReadOnlyList<string> allowed, LinkReader reader)
    {
        var realFolders = allowed.Select(path => Resolve(path, reader)).ToList();
        var roots = allowed.Select(MakeAbsolute).Concat(realFolders).Select(reader.GetRoot).ToList();
        bool MayAccess(string path) => roots.Exists(root => IsSameRoot(root, reader.GetRoot(path)));

        // A path cannot leave its root except by a link, so one on a foreign root fails the final test.
        var confined = reader with { GetTarget = path => MayAccess(path) ? reader.GetTarget(path) : null };
        var resolved = Resolve(Path.Combine(Resolve(folder, reader), name), confined);
        return realFolders.Exists(realFolder => IsBelow(resolved, realFolder)) ? resolved : null;
    }

    private static string MakeAbsolute(string path) => Path.Combine(Environment.CurrentDirectory, path);

    private static string Resolve(string path, LinkReader reader)
    {
        var remaining = new Stack<string>();
        var resolved = Push(MakeAbsolute(path), remaining, reader)!;
        var links = 0;
        while (remaining.TryPop(out var name))
        {
            if (name == "..")
            {
                resolved = Path.GetDirectoryName(resolved) ?? resolved;
                continue;
            }

            var next = Path.Join(resolved, name);
            if (reader.GetTarget(next) is not { } target)
            {
                resolved = next;
                continue;
            }

            links++;
            if (links > MaxLinks)
            {
                throw new IOException("its symbolic links form a loop");
            }

            resolved = Push(target, remaining, reader) ?? resolved;
        }

        return resolved;
    }

    private static bool IsBelow(string path, string folder) =>
        path.StartsWith(folder.TrimEnd(Separators) + Path.DirectorySeparatorChar, Comparison);

    private static bool IsSameRoot(string one, string other) =>
        one.TrimEnd(Separators).Equals(other.TrimEnd(Separators), Comparison);

    /// <summary>Pushes the names in a path so that the first is on top. Returns its root, or null if it is relative.
    /// </summary>
    private static string? Push(string path, Stack<string> names, LinkReader reader)
    {
        var root = reader.GetRoot(path);
        var parts = path[root.Length..].Split(Separators, StringSplitOptions.RemoveEmptyEntries);
        foreach (var name in Enumerable.Reverse(parts).Where(part => part != "."))
        {
            names.Push(name);
        }

        return root.Length > 0 ? root : null;
    }
}
