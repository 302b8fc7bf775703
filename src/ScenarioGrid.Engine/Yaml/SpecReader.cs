using System.Diagnostics.CodeAnalysis;
using System.Text.RegularExpressions;
using ScenarioGrid.Engine.Diagnostics;
using YamlDotNet.Core;
using YamlDotNet.Core.Events;

namespace ScenarioGrid.Engine.Yaml;

/// <summary>The parser that turns the bytes of a campaign file into a tree of nodes with locations.</summary>
/// <remarks>
/// Only a subset of YAML is accepted: maps, lists and scalars. Size and encoding are checked before the YAML
/// parser runs. Anchors, aliases, tags, merge keys, directives, additional documents and duplicate keys are rejected.
/// The parser's events are read one at a time, and no type named in the file is ever instantiated.
/// Reading must stop at the first event beyond the depth limit, because YamlDotNet is very slow on deep nesting.
/// </remarks>
public sealed partial class SpecReader
{
    /// <summary>Maximum number of nodes in a file, including lists and maps.</summary>
    public const int MaxNodes = 320_000;

    /// <summary>Maximum number of lists and maps that may enclose a value.</summary>
    private const int MaxDepth = 32;

    private readonly string _file;
    private readonly string _text;
    private readonly DiagnosticBag _problems;
    private readonly Scanner _scanner;
    private readonly Parser _parser;

    /// <summary>The lines that continue a quoted or block scalar, in which a leading tab is not indentation.</summary>
    private readonly HashSet<long> _scalarLines = [];
    private int _nodes;
    private int _depth;
    private bool _hasAlias;

    private SpecReader(string file, string text, DiagnosticBag problems)
    {
        _file = file;
        _text = text;
        _problems = problems;
        _scanner = new Scanner(new StringReader(text));
        _parser = new Parser(_scanner);
    }

    /// <summary>Parses a file in the supported subset of YAML.</summary>
    /// <param name="fileName">Name for messages.</param>
    /// <param name="bytes">UTF-8 text of at most <see cref="SpecText.MaxBytes"/> bytes.</param>
    /// <param name="problems">The collector of errors.</param>
    /// <returns>
    /// The root, or null if no usable tree could be built. A tree may be returned despite errors such as duplicate keys
    /// (the first value is kept) or tags, so that binding can report further errors.
    /// </returns>
    public static SpecNode? Read(string fileName, ReadOnlySpan<byte> bytes, DiagnosticBag problems)
    {
        var text = SpecText.Decode(fileName, bytes, problems);
        return text is null ? null : new SpecReader(fileName, text, problems).ReadStream();
    }

    [SuppressMessage("Design", "CA1031", Justification = "The parser throws more than YamlException on bad text.")]
    private SpecNode? ReadStream()
    {
        try
        {
            var root = ReadDocuments();
            var hasTabs = ReportIndentationTabs();
            return hasTabs || _hasAlias ? null : root;
        }
        catch (ParsingAbortedException)
        {
            return null;
        }
        catch (Exception e) when (e is not (OutOfMemoryException or WorkCancelledException))
        {
            // A tab after a quote that is never closed is part of the text, and not the cause of the error.
            var error = e as YamlException;
            var isInQuotes = error?.Message.Contains("quoted scalar, found unexpected", StringComparison.Ordinal);
            if (isInQuotes == true || !ReportIndentationTabs())
            {
                var (line, column) = GetLocation(error?.Start ?? _parser.Current?.End ?? Mark.Empty);
                var message = HasUnquotedColon(line, error)
                    ? "the value contains a colon, which YAML takes for the end of a key; put the value in quotes"
                    : ToDiagnosticStyle(error?.Message ?? "unreadable text");
                _problems.Add(_file, line, column, "YAML", message);
            }

            return null;
        }
    }

    /// <summary>Returns true if the parser met an unexpected map in a line such as "description: Aave: a crash".
    /// </summary>
    private bool HasUnquotedColon(int line, YamlException? error) =>
        error?.Message.Contains("mapping", StringComparison.OrdinalIgnoreCase) == true
        && PlainValueWithColon().IsMatch(_text.Split('\n').ElementAtOrDefault(line - 1) ?? "");

    [GeneratedRegex("""^[ -]*[^\s:'"{\[#]+: +[^\s'"{\[#][^#]*:( |$)""", RegexOptions.NonBacktracking)]
    private static partial Regex PlainValueWithColon();

    /// <summary>Reports the lines that are indented with a tab, provided that the parser has reached one.</summary>
    /// <remarks>The parser accepts some of these lines, and its errors for the others may not mention tabs.</remarks>
    /// <returns>True if an error was reported.</returns>
    private bool ReportIndentationTabs()
    {
        var lastLineRead = _scanner.CurrentPosition.Line;
        var hasTabs = false;
        var line = 0;
        foreach (var text in _text.AsSpan().EnumerateLines())
        {
            line++;
            var isIndentedWithTab = text.TrimStart(' ') is ['\t', ..] && text.TrimStart(" \t") is [not '#', ..];
            if (isIndentedWithTab && !_scalarLines.Contains(line) && (hasTabs || line <= lastLineRead))
            {
                _problems.Add(_file, line, text.IndexOf('\t') + 1, "YAML", "tab used for indentation; use spaces");
                hasTabs = true;
                if (_problems.Count >= DiagnosticBag.MaxErrors)
                {
                    break;
                }
            }
        }

        return hasTabs;
    }

    private SpecNode? ReadDocuments()
    {
        SpecNode? root = null;
        var documents = 0;
        while (_parser.MoveNext())
        {
            if (_parser.Current is DocumentStart start && ++documents > 1)
            {
                Add(start, "YAML_DOCUMENTS", "only one document per file is accepted");
                return root;
            }

            if (_parser.Current is DocumentStart { IsImplicit: false } marked && IsDirective(marked))
            {
                Add(marked, "YAML_DIRECTIVE", "directives are not accepted");
            }
            else if (_parser.Current is NodeEvent or AnchorAlias)
            {
                root = ReadNode(_parser.Current, null, "");
            }
        }

        if (root is null or SpecScalar { IsPlain: true, Text: "" })
        {
            _problems.Add(_file, 1, 1, "EMPTY", "the file contains no campaign");
            return null;
        }

        return root;
    }

    private bool IsDirective(DocumentStart start) =>
        start.Start.Index < _text.Length && _text[(int)start.Start.Index] == '%';

    private SpecNode ReadNode(ParsingEvent node, SpecNode? parent, string segment)
    {
        WorkBudget.Check();
        RejectAnchorsAndTags(node);
        var (line, column) = GetLocation(node.Start);
        if (++_nodes > MaxNodes)
        {
            Add(node, "SPEC_NODES", $"more than {MaxNodes} values; use fewer instances or settings");
            throw new ParsingAbortedException();
        }

        return node switch
        {
            Scalar scalar => ReadScalar(scalar, parent, segment),
            SequenceStart => ReadList(new SpecList(parent, segment, _file, line, column)),
            MappingStart => ReadMap(line, column, parent, segment),
            _ => new SpecScalar(parent, segment, _file, line, column, "", isPlain: true, textColumn: 0),
        };
    }

    private SpecScalar ReadScalar(Scalar scalar, SpecNode? parent, string segment)
    {
        var (line, column) = GetLocation(scalar.Start);
        var isPlain = scalar.Style == ScalarStyle.Plain;
        var quotes = isPlain ? 0 : 1;
        var written = scalar.End.Line == scalar.Start.Line ? scalar.End.Column - scalar.Start.Column : -1;
        var textColumn = written == scalar.Value.Length + (2 * quotes) ? column + quotes : 0;
        CheckControlCharacters(scalar);
        if (!isPlain)
        {
            AddScalarLines(scalar);
        }

        return new SpecScalar(parent, segment, _file, line, column, scalar.Value, isPlain, textColumn);
    }

    private void AddScalarLines(Scalar scalar)
    {
        // A block scalar ends at the start of the line after its text.
        var lastLine = scalar.End.Column == 1 ? scalar.End.Line - 1 : scalar.End.Line;
        for (var line = scalar.Start.Line + 1; line <= lastLine; line++)
        {
            _scalarLines.Add(line);
        }
    }

    private SpecList ReadList(SpecList list)
    {
        Descend();
        for (var index = 0; Next() is not SequenceEnd; index++)
        {
            list.Append(ReadNode(_parser.Current!, list, SpecList.Segment(index)));
        }

        _depth--;
        return list;
    }

    private SpecMap ReadMap(int line, int column, SpecNode? parent, string segment)
    {
        Descend();
        SpecMap? map = null;
        while (Next() is not MappingEnd)
        {
            // The parser locates the implicit map in [a: b] at 1:1, so the location of its key is used instead.
            var key = _parser.Current!;
            (line, column) = parent is not null && (line, column) == (1, 1) ? GetLocation(key.Start) : (line, column);
            map ??= new SpecMap(parent, segment, _file, line, column);
            RejectAnchorsAndTags(key);
            var name = ReadKey(key, map);
            Next();
            var value = ReadNode(_parser.Current!, map, name ?? "?");
            if (name is not null)
            {
                var (keyLine, keyColumn) = GetLocation(key.Start);
                Append(map, new SpecEntry(name, keyLine, keyColumn, value));
            }
        }

        _depth--;
        return map ?? new SpecMap(parent, segment, _file, line, column);
    }

    /// <summary>Returns the text of a key, or null to omit the entry. The caller must still read the value.</summary>
    private string? ReadKey(ParsingEvent key, SpecMap map)
    {
        if (key is not Scalar scalar)
        {
            if (key is not AnchorAlias)
            {
                // The key is read first, so that excessive nesting gives one error instead of one per level.
                ReadNode(key, map, "?");
                Add(key, "YAML_KEY", "a key must be a plain name");
            }

            return null;
        }

        CheckControlCharacters(scalar);
        if (scalar.Value.Length == 0)
        {
            Add(key, "YAML_KEY", "a key must be a plain name");
            return null;
        }

        if (scalar is { Value: "<<", Style: ScalarStyle.Plain })
        {
            Add(key, "YAML_MERGE", "merge keys are not accepted");
            return null;
        }

        // A key may contain any name from a book. Names that the file itself defines are checked when they are bound.
        if (scalar.Value.Any(char.IsControl) && IdText.Check(scalar.Value) is { } error)
        {
            Add(key, error.Code, error.Message);
        }

        return scalar.Value;
    }

    private void Append(SpecMap map, SpecEntry entry)
    {
        if (map.TryGetEntry(entry.Key, out var first))
        {
            var message = $"{Diagnostic.Quote(entry.Key)} is already set at line {first.Line}";
            _problems.AddRootCause(_file, entry.Line, entry.Column, "DUPLICATE_KEY", message);
        }
        else
        {
            map.Append(entry);
        }
    }

    private void RejectAnchorsAndTags(ParsingEvent node)
    {
        var hasAlias = node is AnchorAlias or NodeEvent { Anchor.IsEmpty: false };
        if (hasAlias && !_hasAlias)
        {
            Add(node, "YAML_ALIAS", "anchors and aliases are not accepted");
        }

        _hasAlias |= hasAlias;
        if (node is NodeEvent { Tag.IsEmpty: false })
        {
            Add(node, "YAML_TAG", "tags are not accepted");
        }
    }

    private void CheckControlCharacters(Scalar scalar)
    {
        if (SpecText.IndexOfControl(scalar.Value) is >= 0 and var index)
        {
            Add(scalar, "CONTROL_CHAR", SpecText.ControlMessage(scalar.Value[index]));
        }
    }

    private void Descend()
    {
        if (++_depth > MaxDepth)
        {
            Add(_parser.Current!, "YAML_DEPTH", $"lists and maps are nested more than {MaxDepth} levels deep");
            throw new ParsingAbortedException();
        }
    }

    private ParsingEvent Next() =>
        _parser.MoveNext() ? _parser.Current! : throw new YamlException("unexpected end of text");

    private void Add(ParsingEvent at, string code, string message)
    {
        var (line, column) = GetLocation(at.Start);
        _problems.AddRootCause(_file, line, column, code, message);
    }

    private static (int Line, int Column) GetLocation(Mark mark) =>
        ((int)Math.Max(1, mark.Line), (int)Math.Max(1, mark.Column));

    private static string ToDiagnosticStyle(string message)
    {
        message = message.TrimEnd('.');
        return message.Length == 0 ? "unreadable text" : char.ToLowerInvariant(message[0]) + message[1..];
    }

    /// <summary>An exception that unwinds the recursion after an error has been reported.</summary>
    private sealed class ParsingAbortedException : Exception;
}
