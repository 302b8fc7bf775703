using YamlDotNet.Core;
using YamlDotNet.Core.Events;

namespace ScenarioGrid.Engine.Yaml;

/// <summary>A value of a YAML text, with the characters that it occupies.</summary>
/// <param name="Start">The index of its first character.</param>
/// <param name="End">The index after its last character.</param>
internal sealed record WrittenNode(int Start, int End)
{
    /// <summary>The text of a scalar, and otherwise null.</summary>
    public string? Text { get; init; }

    /// <summary>The items of a list, and otherwise null.</summary>
    public IReadOnlyList<WrittenNode>? Items { get; init; }

    /// <summary>The entries of a map, and otherwise null.</summary>
    public OrderedDictionary<string, WrittenNode>? Entries { get; init; }

    /// <summary>The key of this value in its map, or null.</summary>
    public WrittenNode? Key { get; private init; }

    /// <summary>True for a list in brackets or a map in braces.</summary>
    public bool IsFlow { get; private init; }

    /// <summary>Parses a text that <see cref="SpecReader"/> has accepted.</summary>
    public static WrittenNode Parse(string text)
    {
        var parser = new Parser(new StringReader(text));
        parser.Consume<StreamStart>();
        parser.Consume<DocumentStart>();
        return Read(parser, text);
    }

    /// <summary>Creates a scalar that is in no text yet.</summary>
    public static WrittenNode FromText(string text) => new(0, 0) { Text = text };

    /// <summary>Creates a list of scalars that is in no text yet.</summary>
    public static WrittenNode FromTexts(IEnumerable<string> texts) => new(0, 0) { Items = [.. texts.Select(FromText)] };

    /// <summary>Returns the value below some keys, or null.</summary>
    public WrittenNode? Find(params ReadOnlySpan<string> keys) =>
        keys.IsEmpty ? this : Entries?.GetValueOrDefault(keys[0])?.Find(keys[1..]);

    /// <summary>Stores a value below some keys of this map, and creates the maps between them.</summary>
    public void Set(WrittenNode value, params ReadOnlySpan<string> keys)
    {
        if (keys.Length == 1)
        {
            Entries![keys[0]] = value;
            return;
        }

        if (Find(keys[0])?.Entries is null)
        {
            Entries![keys[0]] = new WrittenNode(0, 0) { Entries = [] };
        }

        Entries![keys[0]].Set(value, keys[1..]);
    }

    /// <summary>Removes the value below some keys, and the maps that this leaves empty.</summary>
    public void Remove(params ReadOnlySpan<string> keys)
    {
        var child = Find(keys[0]);
        if (keys.Length > 1)
        {
            child?.Remove(keys[1..]);
        }

        if (keys.Length == 1 || child?.Entries is { Count: 0 })
        {
            Entries?.Remove(keys[0]);
        }
    }

    /// <summary>Returns true if another value has the same content, whatever the order of its keys.</summary>
    public bool Matches(WrittenNode? other) => (this, other) switch
    {
        ({ Entries: { } own }, { Entries: { } others }) =>
            own.Count == others.Count && own.All(entry => entry.Value.Matches(others.GetValueOrDefault(entry.Key))),
        ({ Items: { } own }, { Items: { } others }) =>
            own.Count == others.Count && own.Zip(others).All(pair => pair.First.Matches(pair.Second)),
        _ => Text is not null && Text == other?.Text,
    };

    /// <summary>Writes the value on one line.</summary>
    public string Format() => this switch
    {
        { Entries: { } entries } => $"{{{string.Join(", ", entries.Select(FormatEntry))}}}",
        { Items: { } items } => $"[{string.Join(", ", items.Select(item => item.Format()))}]",
        _ => Text!.Length == 0 || IsPlain(Text) ? Text : YamlText.QuoteAlways(Text),
    };

    /// <summary>Writes a key and its value on one line.</summary>
    public static string FormatEntry(KeyValuePair<string, WrittenNode> entry) =>
        $"{YamlText.Quote(entry.Key)}: {entry.Value.Format()}";

    private static bool IsPlain(string text) =>
        text is [not (' ' or '%' or '>' or '*'), ..] and not ([.., ' '] or ['-'] or ['-', ' ', ..])
        && text.All(c => char.IsAsciiLetterOrDigit(c) || " _-+./%<>=*".Contains(c));

    private static WrittenNode Read(Parser parser, string text)
    {
        var first = parser.Consume<NodeEvent>();
        var start = (int)first.Start.Index;
        if (first is Scalar scalar)
        {
            var length = text.AsSpan(start..(int)scalar.End.Index).TrimEnd().Length;
            return new WrittenNode(start, start + length) { Text = scalar.Value };
        }

        var isMap = first is MappingStart;
        var children = new List<WrittenNode>();
        while (parser.Current is NodeEvent)
        {
            var key = isMap ? Read(parser, text) : null;
            children.Add(Read(parser, text) with { Key = key });
        }

        // The parser ends a block at the next token, which follows any comments. The map in [a: b] has no braces.
        var last = (int)parser.Consume<ParsingEvent>().Start.Index;
        var isFlow = first is MappingStart { Style: MappingStyle.Flow } or SequenceStart { Style: SequenceStyle.Flow };
        var isEnclosed = isFlow && text[last] == (isMap ? '}' : ']');
        var end = isEnclosed ? last + 1 : children[^1].End;
        return new WrittenNode(isEnclosed || !isMap ? start : children[0].Key!.Start, end)
        {
            Items = isMap ? null : children,
            Entries = isMap ? new(children.Select(child => KeyValuePair.Create(child.Key!.Text!, child))) : null,
            IsFlow = isFlow,
        };
    }
}
