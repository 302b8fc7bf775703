using ScenarioGrid.Engine.Diagnostics;

namespace ScenarioGrid.Engine.Yaml;

/// <summary>A node of a parsed campaign file, with its location. The tree is immutable after parsing.</summary>
public abstract class SpecNode : ISourceLocation
{
    private readonly SpecNode? _parent;
    private readonly string _segment;

    private protected SpecNode(SpecNode? parent, string segment, string file, int line, int column)
    {
        _parent = parent;
        _segment = segment;
        File = file;
        Line = line;
        Column = column;
    }

    /// <summary>Name of the file as the user gave it.</summary>
    public string File { get; }

    /// <summary>Line of the first character, counted from 1.</summary>
    public int Line { get; }

    /// <summary>Column of the first character in UTF-16 units, counted from 1.</summary>
    public int Column { get; }

    /// <summary>
    /// The keys from the root to this node, such as <c>scenario.stress[2].shock</c>. Empty for the root. It is computed
    /// on demand, because storing the paths of a deeply nested file would need far more memory than the file.
    /// </summary>
    public string Path
    {
        get
        {
            var parentPath = _parent?.Path ?? "";
            return parentPath.Length == 0 || _parent is SpecList ? parentPath + _segment : $"{parentPath}.{_segment}";
        }
    }

    /// <summary>The words <c>a value</c>, <c>a list</c> or <c>a map</c>, for messages.</summary>
    public abstract string Shape { get; }

    /// <summary>Copies the node under another parent, keeping its location but not its children.</summary>
    internal abstract SpecNode CopyUnder(SpecNode? parent, string segment);
}

/// <summary>One key of a map, with its location and its value.</summary>
/// <param name="Key">Text of the key, never empty.</param>
/// <param name="Line">Line of the key, counted from 1.</param>
/// <param name="Column">Column of the key, counted from 1.</param>
/// <param name="Value">The value of the key.</param>
public sealed record SpecEntry(string Key, int Line, int Column, SpecNode Value)
{
    /// <summary>The included file that contains the key, or null if the key is in the file of its map.</summary>
    public string? File { get; init; }
}
