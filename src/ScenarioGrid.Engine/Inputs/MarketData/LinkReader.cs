namespace ScenarioGrid.Engine.Inputs.MarketData;

/// <summary>The operations of a file system that are needed to resolve links.</summary>
/// <param name="GetRoot">Returns the drive or share of a path without accessing it, or "" for a relative path.</param>
/// <param name="GetTarget">Accesses a path, and returns its target if it is a link, or else null.</param>
internal sealed record LinkReader(Func<string, string> GetRoot, Func<string, string?> GetTarget)
{
    /// <summary>The file system of this machine.</summary>
    public static LinkReader Local { get; } =
        new(path => Path.GetPathRoot(path) ?? "", path => new FileInfo(path).LinkTarget);
}
