using System.Text.RegularExpressions;

namespace ScenarioGrid.Engine.Formulas;

/// <summary>Recursive-descent parser for the formulas of rules, and for those of model files.</summary>
/// <remarks>
/// Operators, from the lowest precedence to the highest, and the other forms:
/// <code>
/// or   and   not   = != &lt; &lt;= &gt; &gt;=   + -   * / %   unary -
/// name   name[index]   name(a, b)   all(i in 1..N: f)   any(i in 1..N: f)   count(i in 1..N: f)
/// </code>
/// A rule has quantities such as <c>2.5M USD</c> and names such as <c>pool.tvl</c>, but no arrays, ranges or
/// remainders. Every method throws <see cref="FormulaException"/> for a syntax error.
/// </remarks>
public sealed partial class FormulaParser
{
    /// <summary>The nesting depth of a formula.</summary>
    public const int MaxDepth = 200;

    private const string Number = @"\$?[0-9]+(?:\.[0-9]+)?(?:[eE][-+]?[0-9]+)?[kMB]?";

    /// <summary>Any word after a number is taken as its unit, so that an unknown one gets a clear message.</summary>
    private const string Unit =
        @"(?: *(?:%|(?!(?:and|or)\b)[A-Za-z]+))?(?: */(?:yr|token|[smhd])(?![A-Za-z0-9_.]))?";

    /// <summary>Only the name of an instance, which a dot follows, can contain a hyphen.</summary>
    private const string Reference = @"[A-Za-z][A-Za-z0-9_]*(?:(?:-[A-Za-z0-9_]+)*(?:\.[A-Za-z0-9_]+)+)?";

    private readonly bool _isRule;
    private readonly List<(string Text, int Start)> _tokens = [];
    private readonly int _length;
    private int _next;
    private int _nesting;

    private FormulaParser(string text, bool isRule)
    {
        _isRule = isRule;
        _length = text.Length;
        foreach (Match match in (isRule ? RuleTokens() : ModelTokens()).Matches(text))
        {
            if (match.Groups["wrong"].Success)
            {
                var hint = isRule && match.Value == "^" ? "; write pow(x, exponent)" : "";
                throw new FormulaException($"unexpected character '{match.Value}'{hint}", match.Index);
            }

            _tokens.Add((match.Value, match.Index));
        }
    }

    private string Token => _next < _tokens.Count ? _tokens[_next].Text : "";

    private bool IsAtComparison => Token is "=" or "!=" or "<" or "<=" or ">" or ">=";

    private int Offset => _next < _tokens.Count ? _tokens[_next].Start : Math.Max(0, _length - 1);

    /// <summary>Parses a formula of a rule.</summary>
    public static Syntax ParseRuleFormula(string text) => Parse(text, parser => parser.Or(), isRule: true);

    /// <summary>Parses a formula of a model.</summary>
    public static Syntax ParseFormula(string text) => Parse(text, parser => parser.Or());

    /// <summary>Parses <c>premise ~> consequence</c>.</summary>
    public static (Syntax Premise, Syntax Consequence) ParseLeadsTo(string text) => Parse(text, parser =>
    {
        var premise = parser.Or();
        parser.Expect("~>", "write 'condition ~> what must follow'");
        return (premise, parser.Or());
    });

    /// <summary>Parses <c>guard -> target = value, ...</c>.</summary>
    public static ActionSyntax ParseAction(string text) => Parse(text, parser =>
    {
        const string Usage = "write an action as 'guard -> variable = value, ...'";
        var guard = parser.Or();
        parser.Expect("->", Usage);
        return new ActionSyntax(guard, parser.CommaSeparated(() =>
        {
            var target = parser.NameOrElement();
            parser.Expect("=", Usage);
            return (target, parser.Or());
        }));
    });

    /// <summary>Parses <c>name</c> or <c>name(i in 1..n, ...)</c>. The operands are the ranges.</summary>
    public static Syntax ParseActionHead(string text) => Parse(text, parser => parser.Head(parser.Range));

    /// <summary>Parses <c>name</c> or <c>name(a, b)</c>. The operands are the parameter names.</summary>
    public static Syntax ParseDefinitionHead(string text) => Parse(text, parser => parser.Head(parser.Name));

    /// <summary>Parses <c>name</c> or <c>name[length]</c>.</summary>
    public static Syntax ParseVariableHead(string text) => Parse(text, parser => parser.NameOrElement());

    /// <summary>Parses <c>low..high</c> or <c>low..high = initial</c>.</summary>
    public static BoundsSyntax ParseBounds(string text) => Parse(text, parser =>
    {
        var low = parser.Sum();
        parser.Expect("..");
        var high = parser.Sum();
        return new BoundsSyntax(low, high, parser.Accept("=") ? parser.Sum() : low);
    });

    private static T Parse<T>(string text, Func<FormulaParser, T> parse, bool isRule = false)
    {
        var parser = new FormulaParser(text, isRule);
        var result = parse(parser);
        return parser.Token.Length == 0
            ? result
            : throw new FormulaException($"unexpected '{parser.Token}'", parser.Offset);
    }

    private Syntax Head(Func<Syntax> parameter)
    {
        var name = Name();
        if (!Accept("("))
        {
            return name;
        }

        var parameters = CommaSeparated(parameter);
        Expect(")");
        var seen = new HashSet<string>(StringComparer.Ordinal);
        if (parameters.Find(p => !seen.Add(p.Text)) is { } duplicate)
        {
            throw new FormulaException($"the parameter '{duplicate.Text}' is declared twice", duplicate.Start);
        }

        return Node(SyntaxKind.Call, name.Text, name.Start, parameters);
    }

    private Syntax Range()
    {
        var name = Name();
        Expect("in", "write a range as 'i in 1..n'");
        var first = Sum();
        Expect("..");
        return Node(SyntaxKind.Range, name.Text, name.Start, [first, Sum()]);
    }

    private Syntax Or() => Chain("or", And);

    private Syntax And() => Chain("and", Not);

    private Syntax Chain(string symbol, Func<Syntax> operand)
    {
        var start = Offset;
        List<Syntax> operands = [operand()];
        while (Accept(symbol))
        {
            operands.Add(operand());
        }

        return operands.Count == 1 ? operands[0] : Node(SyntaxKind.Operator, symbol, start, operands);
    }

    private Syntax Not()
    {
        var start = Offset;
        return Accept("not") ? Node(SyntaxKind.Operator, "not", start, [Nested(Not)]) : Comparison();
    }

    private Syntax Comparison()
    {
        var start = Offset;
        var left = Sum();
        var comparison = IsAtComparison ? Binary(start, left, Sum) : left;
        return IsAtComparison
            ? throw new FormulaException($"unexpected '{Token}'; write a < b < c as 'a < b and b < c'", Offset)
            : comparison;
    }

    private Syntax Sum()
    {
        var start = Offset;
        var value = Product();
        while (Token is "+" or "-")
        {
            value = Binary(start, value, Product);
        }

        return value;
    }

    private Syntax Product()
    {
        var start = Offset;
        var value = Unary();
        while (Token is "*" or "/" or "%")
        {
            value = Binary(start, value, Unary);
        }

        return value;
    }

    private Syntax Binary(int start, Syntax left, Func<Syntax> right)
    {
        var symbol = Token;
        _next++;
        return Node(SyntaxKind.Operator, symbol, start, [left, right()]);
    }

    private Syntax Unary()
    {
        var start = Offset;
        return Accept("-") ? Node(SyntaxKind.Operator, "-", start, [Nested(Unary)]) : Nested(Primary);
    }

    private Syntax Primary()
    {
        var token = Token;
        var start = Offset;
        if (Accept("("))
        {
            var inner = Or();
            Expect(")");
            return inner;
        }

        if (token is "true" or "false" || token is [(>= '0' and <= '9') or '$', ..])
        {
            _next++;
            return Node(SyntaxKind.Literal, token, start, []);
        }

        var name = NameOrElement();
        if (name.Operands.Count > 0 || !Accept("("))
        {
            return name;
        }

        if (!_isRule && token is "all" or "any" or "count")
        {
            var range = Range();
            Expect(":");
            var condition = Or();
            Expect(")");
            return Node(SyntaxKind.Quantifier, token, start, [range, condition]);
        }

        var arguments = _isRule && Token == ")" ? [] : CommaSeparated(Or);
        Expect(")");
        return Node(SyntaxKind.Call, token, start, arguments);
    }

    private Syntax NameOrElement()
    {
        var name = Name();
        if (!Accept("["))
        {
            return name;
        }

        var index = Or();
        Expect("]");
        return Node(SyntaxKind.Name, name.Text, name.Start, [index]);
    }

    private Syntax Name()
    {
        var token = Token;
        var start = Offset;
        if (token.Length == 0)
        {
            throw new FormulaException("something is missing at the end", start);
        }

        if (!char.IsAsciiLetter(token[0]) || token is "true" or "false" or "and" or "or" or "not")
        {
            throw new FormulaException($"a name or value is missing before '{token}'", start);
        }

        _next++;
        return Node(SyntaxKind.Name, token, start, []);
    }

    private List<T> CommaSeparated<T>(Func<T> item)
    {
        List<T> items = [item()];
        while (Accept(","))
        {
            items.Add(item());
        }

        return items;
    }

    private Syntax Nested(Func<Syntax> parse)
    {
        _nesting++;
        CheckDepth(_nesting, Offset);
        var node = parse();
        _nesting--;
        return node;
    }

    /// <summary>Creates a node that ends with the last accepted token.</summary>
    private Syntax Node(SyntaxKind kind, string text, int start, IReadOnlyList<Syntax> operands)
    {
        var last = _tokens[_next - 1];
        var node = new Syntax(kind, text, operands, start, last.Start + last.Text.Length);
        CheckDepth(node.Depth, start);
        return node;
    }

    private static void CheckDepth(int depth, int offset)
    {
        if (depth > MaxDepth)
        {
            throw new FormulaException(
                $"the formula is too large: it nests more than {MaxDepth} levels; simplify it", offset);
        }
    }

    private bool Accept(string token)
    {
        if (Token != token)
        {
            return false;
        }

        _next++;
        return true;
    }

    private void Expect(string token, string? usage = null)
    {
        if (!Accept(token))
        {
            var place = Token.Length > 0 ? $" before '{Token}'" : "";
            var hint = usage is null ? "" : $"; {usage}";
            throw new FormulaException($"'{token}' is missing{place}{hint}", Offset);
        }
    }

    [GeneratedRegex(@"[0-9]+|[A-Za-z](?:[A-Za-z0-9_]|-(?!>))*|\.\.|->|~>|!=|<=|>=|[-+*/%()\[\],:=<>]|(?<wrong>\S)")]
    private static partial Regex ModelTokens();

    [GeneratedRegex($@"{Number}{Unit}|{Reference}|!=|<=|>=|[-+*/(),=<>]|(?<wrong>\S)")]
    private static partial Regex RuleTokens();
}
