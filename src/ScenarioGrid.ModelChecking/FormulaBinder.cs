using System.Collections.Immutable;
using System.Numerics;
using ScenarioGrid.Engine.Diagnostics;
using ScenarioGrid.Engine.Formulas;
using Scope = System.Collections.Immutable.ImmutableDictionary<string, ScenarioGrid.ModelChecking.Term>;

namespace ScenarioGrid.ModelChecking;

/// <summary>Resolves names, checks types, and expands definitions and quantifiers into terms.</summary>
/// <remarks>One binder serves a whole model and enforces <see cref="ModelLimits"/>. Its methods throw
/// <see cref="FormulaException"/>.</remarks>
internal sealed class FormulaBinder
{
    private const string SizeHint = "use smaller ranges or fewer nested definitions";

    private int _steps;
    private long _modelTerms;
    private int _depth;
    private int _definitionDepth;

    /// <summary>The scope without parameters.</summary>
    public static Scope GlobalScope { get; } = ImmutableDictionary.Create<string, Term>(StringComparer.Ordinal);

    /// <summary>Constants and named values.</summary>
    public Dictionary<string, Term> Values { get; } = new(StringComparer.Ordinal);

    public Dictionary<string, ModelVariable> Variables { get; } = new(StringComparer.Ordinal);

    public Dictionary<string, (Syntax Head, Syntax Body)> Definitions { get; } = new(StringComparer.Ordinal);

    /// <summary>True once the model has exceeded a limit for the whole model. Further errors add nothing.</summary>
    public bool IsExhausted => _steps > ModelLimits.MaxExpansionSteps || _modelTerms > ModelLimits.MaxModelTerms;

    /// <summary>Binds a formula that must be true or false.</summary>
    public Term BindCondition(Syntax syntax, Scope scope)
    {
        var term = Bind(syntax, scope);
        return term.IsBoolean
            ? term
            : throw new FormulaException("this must be true or false, not a number", syntax.Start);
    }

    /// <summary>Evaluates an integer formula that does not depend on the state.</summary>
    public BigInteger BindConstant(Syntax syntax, Scope scope)
    {
        var term = BindNumber(syntax, scope);
        return term.IsConstant
            ? term.Min
            : throw new FormulaException("this must be a constant: use no variable and no zero divisor", syntax.Start);
    }

    /// <summary>Binds an assignment and checks that the value has the type of the variable.</summary>
    public (Term Target, Term Value) BindAssignment(Syntax targetSyntax, Syntax valueSyntax, Scope scope)
    {
        var name = targetSyntax.Text;
        if (!Variables.ContainsKey(name) || (targetSyntax.Operands.Count == 0 && scope.ContainsKey(name)))
        {
            throw new FormulaException(
                $"'{name}' is not a variable{Suggestion.Text(name, Variables.Keys)}", targetSyntax.Start);
        }

        var target = Bind(targetSyntax, scope);
        var value = target.IsBoolean ? BindCondition(valueSyntax, scope) : BindNumber(valueSyntax, scope);
        CheckNames(target, value, valueSyntax.Start);
        return (target, value);
    }

    /// <summary>Enumerates the scopes in which the name of a range has each of its values.</summary>
    public IEnumerable<Scope> Expand(Syntax range, Scope scope)
    {
        var first = BindConstant(range.Operands[0], scope);
        var last = BindConstant(range.Operands[1], scope);
        for (var value = first; value <= last; value++)
        {
            CountSteps(1, range.Start);
            yield return scope.SetItem(range.Text, Term.Number(value));
        }
    }

    /// <summary>Adds the terms of one formula or action instance to the model.</summary>
    /// <remarks>
    /// Indexes are checked here, after constant folding, so that <c>i &lt; n and a[i + 1]</c> is valid.
    /// </remarks>
    public void Admit(IEnumerable<Term> terms, int offset)
    {
        var size = 0L;
        foreach (var term in terms)
        {
            size += term.Size;
            if (term.InvalidElement is { Variable: { } array, Operands: [var index] })
            {
                var values = index.Min == index.Max ? $"{index.Min}" : $"{index.Min}..{index.Max}";
                throw new FormulaException(
                    $"{array.Name}[{values}] does not exist; the index must be in 1..{array.Count}", offset);
            }
        }

        CheckSize(size, offset);
        _modelTerms += size;
        if (_modelTerms > ModelLimits.MaxModelTerms)
        {
            throw new FormulaException(
                $"the model is too large: it expands to more than {ModelLimits.MaxModelTerms} terms; {SizeHint}",
                offset);
        }
    }

    private Term BindNumber(Syntax syntax, Scope scope)
    {
        var term = Bind(syntax, scope);
        return term.IsBoolean
            ? throw new FormulaException("this must be a number, not true or false", syntax.Start)
            : term;
    }

    private Term Bind(Syntax syntax, Scope scope)
    {
        CountSteps(1, syntax.Start);
        _depth++;
        try
        {
            CheckDepth(_depth, syntax.Start);
            var term = syntax.Kind switch
            {
                SyntaxKind.Literal => BindLiteral(syntax),
                SyntaxKind.Name => BindName(syntax, scope),
                SyntaxKind.Call => BindCall(syntax, scope),
                SyntaxKind.Quantifier => BindQuantifier(syntax, scope),
                _ => BindOperator(syntax, scope),
            };
            CheckSize(term.Size, syntax.Start);
            CheckDepth(term.Depth, syntax.Start);
            return CheckConstants.IsInRange(term.Min) && CheckConstants.IsInRange(term.Max)
                ? term
                : throw ValueTooLarge(syntax);
        }
        finally
        {
            _depth--;
        }
    }

    private static Term BindLiteral(Syntax syntax) => syntax.Text is "true" or "false"
        ? Term.Boolean(syntax.Text == "true")
        : Term.Number(CheckConstants.ParseInteger(syntax.Text) ?? throw ValueTooLarge(syntax));

    private Term BindName(Syntax syntax, Scope scope)
    {
        var name = syntax.Text;
        var variable = Variables.GetValueOrDefault(name);
        if (syntax.Operands is [var index])
        {
            return variable is { Count: > 0 }
                ? Term.Element(variable, BindNumber(index, scope))
                : throw new FormulaException($"'{name}' is not an array", syntax.Start);
        }

        if (scope.TryGetValue(name, out var value) || Values.TryGetValue(name, out value))
        {
            return value;
        }

        if (variable is not null)
        {
            return variable.Count == 0
                ? Term.Read(variable)
                : throw new FormulaException($"'{name}' is an array; write {name}[index]", syntax.Start);
        }

        return Definitions.ContainsKey(name)
            ? BindDefinition(syntax, scope)
            : throw new FormulaException($"'{name}' is not a variable, constant or definition", syntax.Start);
    }

    private Term BindCall(Syntax syntax, Scope scope)
    {
        switch (syntax.Text, syntax.Operands)
        {
            case ("if", [var conditionSyntax, var first, var second]):
                var condition = BindCondition(conditionSyntax, scope);
                var whenTrue = Bind(first, scope);
                var whenFalse = whenTrue.IsBoolean ? BindCondition(second, scope) : BindNumber(second, scope);
                CheckPositions(whenTrue, whenFalse, syntax.Start);
                return Term.If(condition, whenTrue, whenFalse);
            case ("min" or "max", [var left, var right]):
                var kind = syntax.Text == "min" ? TermKind.Min : TermKind.Max;
                return Term.Binary(kind, BindNumber(left, scope), BindNumber(right, scope));
            default:
                return BindDefinition(syntax, scope);
        }
    }

    private Term BindDefinition(Syntax call, Scope scope)
    {
        if (!Definitions.TryGetValue(call.Text, out var definition)
            || definition.Head.Operands.Count != call.Operands.Count)
        {
            throw new FormulaException($"there is no '{call.Text}' with {call.Operands.Count} arguments", call.Start);
        }

        var arguments = GlobalScope;
        foreach (var (parameter, argument) in definition.Head.Operands.Zip(call.Operands))
        {
            arguments = arguments.SetItem(parameter.Text, Bind(argument, scope));
        }

        _definitionDepth++;
        var isOutermost = _definitionDepth == 1;
        try
        {
            return Bind(definition.Body, arguments);
        }
        catch (FormulaException inner) when (isOutermost)
        {
            throw new FormulaException($"in '{call.Text}': {inner.Message}", call.Start);
        }
        finally
        {
            _definitionDepth--;
        }
    }

    private Term BindQuantifier(Syntax syntax, Scope scope)
    {
        var range = syntax.Operands[0];
        var body = syntax.Operands[1];
        var (kind, neutral) = syntax.Text switch
        {
            "all" => (TermKind.All, Term.Boolean(true)),
            "any" => (TermKind.Any, Term.Boolean(false)),
            _ => (TermKind.Add, Term.Number(0)),
        };

        // Constant items are combined first, so that the shape of the result does not depend on their positions.
        var constantPart = neutral;
        var items = new List<Term>();
        var size = 0L;
        var isEmpty = true;
        foreach (var inner in Expand(range, scope))
        {
            isEmpty = false;
            var condition = BindCondition(body, inner);
            var item = kind == TermKind.Add ? Term.If(condition, Term.Number(1), Term.Number(0)) : condition;
            if (item.IsConstant)
            {
                constantPart = Term.Binary(kind, constantPart, item);
                continue;
            }

            items.Add(item);
            size += item.Size;
            CheckSize(size, syntax.Start);
        }

        if (isEmpty)
        {
            // The body of an empty range must still have valid names and types.
            BindCondition(body, scope.SetItem(range.Text, BindNumber(range.Operands[0], scope)));
        }

        return items.Count == 0 ? constantPart : Term.Binary(kind, constantPart, Term.Join(kind, [.. items]));
    }

    private Term BindOperator(Syntax syntax, Scope scope)
    {
        var operands = syntax.Operands;
        return syntax.Text switch
        {
            "and" => Term.Join(TermKind.And, [.. operands.Select(operand => BindCondition(operand, scope))]),
            "or" => Term.Join(TermKind.Or, [.. operands.Select(operand => BindCondition(operand, scope))]),
            "not" => Term.Not(BindCondition(operands[0], scope)),
            "-" when operands.Count == 1 =>
                Term.Binary(TermKind.Subtract, Term.Number(0), BindNumber(operands[0], scope)),
            "+" => Arithmetic(TermKind.Add),
            "-" => Arithmetic(TermKind.Subtract),
            "*" => Arithmetic(TermKind.Multiply),
            "/" => Arithmetic(TermKind.Divide),
            "%" => Arithmetic(TermKind.Remainder),
            _ => BindComparison(syntax, scope),
        };

        Term Arithmetic(TermKind kind) =>
            Term.Binary(kind, BindNumber(operands[0], scope), BindNumber(operands[1], scope));
    }

    private Term BindComparison(Syntax syntax, Scope scope)
    {
        var isEquality = syntax.Text is "=" or "!=";
        var left = isEquality ? Bind(syntax.Operands[0], scope) : BindNumber(syntax.Operands[0], scope);
        var right = Bind(syntax.Operands[1], scope);
        if (left.IsBoolean != right.IsBoolean)
        {
            throw new FormulaException("a number and a truth value cannot be compared", syntax.Start);
        }

        CheckNames(left, right, syntax.Start);
        return syntax.Text switch
        {
            "=" => Term.Binary(TermKind.Equal, left, right),
            "!=" => Term.Not(Term.Binary(TermKind.Equal, left, right)),
            "<" => Term.Binary(TermKind.Less, left, right),
            "<=" => Term.Binary(TermKind.LessOrEqual, left, right),
            ">" => Term.Binary(TermKind.Less, right, left),
            _ => Term.Binary(TermKind.LessOrEqual, right, left),
        };
    }

    /// <summary>Rejects a comparison or assignment between the named values of unrelated variables.</summary>
    private void CheckNames(Term left, Term right, int offset)
    {
        if (left.Names is null || right.Names is null)
        {
            return;
        }

        if ((left.Variable ?? right.Variable) is { } variable && !left.Names.Intersect(right.Names).Any())
        {
            var foreign = left.Variable is null ? left.Names[0] : right.Names[0];
            throw new FormulaException(
                $"'{foreign}' is not a value of {variable.Name}; use {string.Join(" | ", variable.ValueNames!)}",
                offset);
        }

        CheckPositions(left, right, offset);
    }

    /// <summary>Rejects two different names that are stored as the same integer and would compare as equal.</summary>
    private void CheckPositions(Term left, Term right, int offset)
    {
        if (left.Names is null || right.Names is null)
        {
            return;
        }

        CountSteps(left.Names.Count + right.Names.Count, offset);
        var byPosition = left.Names.ToDictionary(name => Values[name].Min);
        foreach (var name in right.Names)
        {
            if (byPosition.TryGetValue(Values[name].Min, out var other) && other != name)
            {
                throw new FormulaException(
                    $"'{other}' and '{name}' belong to different lists of values and cannot be mixed", offset);
            }
        }
    }

    private void CountSteps(int steps, int offset)
    {
        _steps += steps;
        if (_steps > ModelLimits.MaxExpansionSteps)
        {
            throw new FormulaException(
                $"the model is too large: it takes more than {ModelLimits.MaxExpansionSteps} steps to expand; "
                + SizeHint, offset);
        }
    }

    private static void CheckSize(long size, int offset)
    {
        if (size > ModelLimits.MaxFormulaTerms)
        {
            throw new FormulaException(
                $"the formula is too large: it expands to more than {ModelLimits.MaxFormulaTerms} terms; {SizeHint}",
                offset);
        }
    }

    private static void CheckDepth(int depth, int offset)
    {
        if (depth > ModelLimits.MaxDepth)
        {
            throw new FormulaException(
                $"the formula is too large: it expands to more than {ModelLimits.MaxDepth} levels; simplify it, and "
                + "check that no definition refers to itself", offset);
        }
    }

    private static FormulaException ValueTooLarge(Syntax syntax) => new(
        $"the value is too large: it can exceed {ModelLimits.MaxValueBits} bits; use smaller numbers", syntax.Start);
}
