using ScenarioGrid.Engine.Diagnostics;

namespace ScenarioGrid.Engine.Yaml;

/// <summary>
/// A single-pass scan that limits the nesting depth of a text before the YAML parser runs. It also reports tabs in
/// indentation.
/// </summary>
/// <remarks>
/// The scan tracks where comments and quoted, block and plain scalars end, because brackets and dashes inside them do
/// not nest. Its purpose is to keep hostile files away from the parser, and it may miscount in unusual text.
/// <see cref="SpecReader"/> enforces the exact limit on the parser's events.
/// </remarks>
internal sealed class NestingScan(string file, string text, DiagnosticBag problems)
{
    /// <summary>Maximum number of lists and maps that may enclose a value.</summary>
    public const int MaxDepth = 32;

    /// <summary>The message of code <c>YAML_DEPTH</c>.</summary>
    public const string DepthMessage = "lists and maps are nested more than 32 levels deep";

    // In YAML's terms, block style nests by indentation, flow style nests by brackets, and a plain scalar has no
    // quotes.
    // The open block lists and maps, innermost last. A list may start in the same column as its enclosing map.
    private readonly List<(int Column, bool IsList)> _blocks = [];
    private int _flowDepth;
    private int _position;
    private int _line = 1;
    private int _lineStart;
    private bool _isNodeStart = true;
    private bool _isPlain;
    private int _nodeColumn = -1;
    private int? _blockTextParent;
    private bool _isTooDeep;
    private bool _hasTabs;

    private int Column => _position - _lineStart;

    private int ParentColumn => _blocks.Count > 0 ? _blocks[^1].Column : -1;

    /// <summary>Scans the whole text. Returns false if an error was reported.</summary>
    public bool Scan()
    {
        while (_position < text.Length && !_isTooDeep)
        {
            ScanLine();
        }

        return !_isTooDeep && !_hasTabs;
    }

    private void ScanLine()
    {
        _position = IndexAfter(_position, " ");
        var indent = Column;
        var content = IndexAfter(_position, " \t");
        var first = Peek(content);
        var isText = _blockTextParent is { } parent && (indent > parent || first == '\n');
        _blockTextParent = isText ? _blockTextParent : null;
        if (isText || first is '\n' or '#')
        {
            _isPlain &= first != '#';
            NextLine();
            return;
        }

        if (content > _position)
        {
            problems.Add(file, _line, Column + 1, "YAML", "tab used for indentation; use spaces");
            _hasTabs = true;
            _position = content;
        }

        if (indent == 0 && (first == '%' || IsDocumentMarker()))
        {
            SkipDocumentMarker(first);
        }
        else if (_flowDepth == 0 && !(_isPlain && indent > ParentColumn))
        {
            _isNodeStart = true;
            _isPlain = false;
            _nodeColumn = -1;
            Leave(indent);
        }

        ScanContent();
    }

    private void SkipDocumentMarker(char first)
    {
        _blocks.Clear();
        _flowDepth = 0;
        _isNodeStart = true;
        _isPlain = false;
        _nodeColumn = -1;
        _position = first == '%' ? EndOfLine() : _position + 3;
    }

    private void ScanContent()
    {
        while (_position < text.Length && text[_position] != '\n' && !_isTooDeep)
        {
            var c = text[_position];
            if (c is ' ' or '\t')
            {
                _position++;
            }
            else if (c == '#' && (!_isPlain || Column == 0 || text[_position - 1] is ' ' or '\t'))
            {
                _isPlain = false;
                _position = EndOfLine();
            }
            else if (_isNodeStart)
            {
                ScanNodeStart(c);
            }
            else
            {
                ScanInsideNode(c);
            }
        }

        NextLine();
    }

    private void ScanNodeStart(char c)
    {
        _nodeColumn = _nodeColumn < 0 ? Column : _nodeColumn;
        if (c is '-' or '?' or ':' && IsBlank(_position + 1))
        {
            if (_flowDepth == 0)
            {
                Enter(Column, isList: c == '-');
                _nodeColumn = -1;
            }

            _position++;
        }
        else if (c is '"' or '\'')
        {
            SkipQuotedScalar(c);
            _isNodeStart = false;
        }
        else if (c is '|' or '>' && _flowDepth == 0)
        {
            _blockTextParent = ParentColumn;
            _position = EndOfLine();
        }
        else if (c is '&' or '!' or '*')
        {
            // Anchors and tags precede their node, so the scan is still at the start of the node afterwards.
            _position++;
            while (!IsBlank(_position) && !(_flowDepth > 0 && text[_position] is ',' or '[' or ']' or '{' or '}'))
            {
                _position++;
            }
        }
        else if (!TryScanBracket(c))
        {
            _isNodeStart = _flowDepth > 0 && c == ',';
            _isPlain = !_isNodeStart;
            _position++;
        }
    }

    private void ScanInsideNode(char c)
    {
        if (_flowDepth > 0)
        {
            if (TryScanBracket(c))
            {
                return;
            }

            var endsKey = c == ':' && (IsBlank(_position + 1) || text[_position + 1] is ',' or '[' or ']' or '{' or '}'
                || text[_position - 1] is '"' or '\'' or ']' or '}');
            if (c == ',' || endsKey)
            {
                _isNodeStart = true;
                _isPlain = false;
            }
        }
        else if (c == ':' && IsBlank(_position + 1))
        {
            Enter(_nodeColumn < 0 ? Column : _nodeColumn, isList: false);
            _isNodeStart = true;
            _isPlain = false;
            _nodeColumn = -1;
        }

        _position++;
    }

    private bool TryScanBracket(char c)
    {
        if (c is '[' or '{')
        {
            _flowDepth++;
            _isNodeStart = true;
            CheckDepth(Column);
        }
        else if (c is ']' or '}' && _flowDepth > 0)
        {
            _flowDepth--;
            _isNodeStart = false;
        }
        else
        {
            return false;
        }

        _isPlain = false;
        _position++;
        return true;
    }

    private void SkipQuotedScalar(char quote)
    {
        _position++;
        while (_position < text.Length)
        {
            // A doubled single quote, or a backslash inside double quotes, is a two-character escape.
            var isPair = quote == '"'
                ? text[_position] == '\\'
                : text[_position] == quote && Peek(_position + 1) == quote;
            if (text[_position] == quote && !isPair)
            {
                break;
            }

            _position += isPair && _position + 1 < text.Length ? 1 : 0;
            if (text[_position] == '\n')
            {
                _line++;
                _lineStart = _position + 1;
            }

            _position++;
        }

        _position = Math.Min(_position + 1, text.Length);
    }

    private void Enter(int column, bool isList)
    {
        Leave(column);
        if (!isList && _blocks.Count > 0 && _blocks[^1] == (column, true))
        {
            _blocks.RemoveAt(_blocks.Count - 1);
        }

        var isOpen = _blocks.Count > 0 && _blocks[^1] == (column, isList);
        if (!isOpen)
        {
            _blocks.Add((column, isList));
            CheckDepth(column);
        }
    }

    private void Leave(int column)
    {
        while (ParentColumn > column)
        {
            _blocks.RemoveAt(_blocks.Count - 1);
        }
    }

    private void CheckDepth(int column)
    {
        if (_blocks.Count + _flowDepth > MaxDepth)
        {
            problems.Add(file, _line, column + 1, "YAML_DEPTH", DepthMessage);
            _isTooDeep = true;
        }
    }

    private bool IsDocumentMarker() =>
        text.AsSpan(_position) is ['-', '-', '-', ..] or ['.', '.', '.', ..] && IsBlank(_position + 3);

    private char Peek(int index) => index < text.Length ? text[index] : '\n';

    private bool IsBlank(int index) => Peek(index) is ' ' or '\t' or '\n';

    private int IndexAfter(int start, string skipped)
    {
        var length = text.AsSpan(start).IndexOfAnyExcept(skipped);
        return length < 0 ? text.Length : start + length;
    }

    private int EndOfLine()
    {
        var length = text.AsSpan(_position).IndexOf('\n');
        return length < 0 ? text.Length : _position + length;
    }

    private void NextLine()
    {
        _position = Math.Min(EndOfLine() + 1, text.Length);
        _line++;
        _lineStart = _position;
    }
}
