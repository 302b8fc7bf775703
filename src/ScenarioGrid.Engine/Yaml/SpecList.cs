using System.Globalization;

namespace ScenarioGrid.Engine.Yaml;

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
