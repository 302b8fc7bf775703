using System.Diagnostics.CodeAnalysis;
using System.Globalization;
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

/// <summary>A scalar: a string, number or Boolean value whose type is determined during binding.</summary>
public sealed class SpecScalar : SpecNode
{
    private readonly int _textColumn;

    public SpecScalar(
        SpecNode? parent, string segment, string file, int line, int column, string text, bool isPlain, int textColumn)
        : base(parent, segment, file, line, column)
    {
        Text = text;
        IsPlain = isPlain;
        _textColumn = textColumn;
    }

    /// <summary>The text without quotes and escapes. Empty for <c>key:</c> without a value.</summary>
    public string Text { get; }

    /// <summary>True when the text was written without quotes and not as a block.</summary>
    public bool IsPlain { get; }

    /// <inheritdoc/>
    public override string Shape => "a value";

    /// <summary>
    /// Returns the column of a character of <see cref="Text"/>. If escapes or line breaks make the text differ from the
    /// source, returns the column of the whole value.
    /// </summary>
    /// <param name="offset">Index into <see cref="Text"/>.</param>
    public int ColumnOf(int offset) => _textColumn > 0 ? _textColumn + offset : Column;

    internal override SpecScalar CopyUnder(SpecNode? parent, string segment) =>
        new(parent, segment, File, Line, Column, Text, IsPlain, _textColumn);
}

/// <summary>A list of values in the order of the file.</summary>
public sealed class SpecList : SpecNode
{
    private readonly List<SpecNode> _items = [];

    internal SpecList(SpecNode? parent, string segment, string file, int line, int column)
        : base(parent, segment, file, line, column)
    {
    }

    /// <summary>The values in the order of the file.</summary>
    public IReadOnlyList<SpecNode> Items => _items;

    /// <inheritdoc/>
    public override string Shape => "a list";

    internal static string Segment(int index) => string.Create(CultureInfo.InvariantCulture, $"[{index}]");

    internal void Append(SpecNode item) => _items.Add(item);

    internal override SpecList CopyUnder(SpecNode? parent, string segment) => new(parent, segment, File, Line, Column);
}

/// <summary>One key of a map, with its location and its value.</summary>
/// <param name="Key">Text of the key, never empty.</param>
/// <param name="Line">Line of the key, counted from 1.</param>
/// <param name="Column">Column of the key, counted from 1.</param>
/// <param name="Value">The value of the key.</param>
public sealed record SpecEntry(string Key, int Line, int Column, SpecNode Value);

/// <summary>A map from distinct keys to values in the order of the file.</summary>
public sealed class SpecMap : SpecNode
{
    private readonly List<SpecEntry> _entries = [];
    private readonly Dictionary<string, SpecEntry> _byKey = new(StringComparer.Ordinal);

    internal SpecMap(SpecNode? parent, string segment, string file, int line, int column)
        : base(parent, segment, file, line, column)
    {
    }

    /// <summary>The entries in the order of the file. Each key occurs once.</summary>
    public IReadOnlyList<SpecEntry> Entries => _entries;

    /// <inheritdoc/>
    public override string Shape => "a map";

    /// <summary>Gets the value of a key, using ordinal comparison.</summary>
    public bool TryGet(string key, [NotNullWhen(true)] out SpecNode? value)
    {
        value = _byKey.GetValueOrDefault(key)?.Value;
        return value is not null;
    }

    /// <summary>Gets the entry of a key, which includes the key's location.</summary>
    public bool TryGetEntry(string key, [NotNullWhen(true)] out SpecEntry? entry) => _byKey.TryGetValue(key, out entry);

    internal void Append(SpecEntry entry)
    {
        _entries.Add(entry);
        _byKey.Add(entry.Key, entry);
    }

    internal override SpecMap CopyUnder(SpecNode? parent, string segment) => new(parent, segment, File, Line, Column);
}
