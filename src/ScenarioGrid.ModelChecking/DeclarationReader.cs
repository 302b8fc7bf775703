using System.Numerics;
using ScenarioGrid.Engine.Formulas;
using ScenarioGrid.Engine.Yaml;

namespace ScenarioGrid.ModelChecking;

/// <summary>Reads the constants, definitions and variables of a model file into a binder.</summary>
/// <remarks>They share one namespace with the names of enumerated values, so that no name can hide another.</remarks>
internal sealed class DeclarationReader(KeyReader keys, FormulaBinder binder)
{
    private static readonly string[] Keywords = ["true", "false", "and", "or", "not"];
    private static readonly string[] Functions = ["if", "min", "max", "all", "any", "count"];

    private readonly Dictionary<string, string> _declared = new(StringComparer.Ordinal);

    /// <summary>The constants with their effective values.</summary>
    public Dictionary<string, BigInteger> Constants { get; } = new(StringComparer.Ordinal);

    /// <summary>The variables in the order of the file.</summary>
    public List<ModelVariable> Variables { get; } = [];

    /// <summary>Reads the declarations and reports their errors.</summary>
    public void Read(SpecMap root, IReadOnlyDictionary<string, BigInteger> overrides)
    {
        foreach (var entry in keys.OptionalMap(root, "constants")?.Entries ?? [])
        {
            var value = CheckConstants.ReadInteger(entry.Value, entry.Key, keys);
            Constants[entry.Key] = overrides.GetValueOrDefault(entry.Key, value);
            if (Declare(entry, entry.Key, "constant"))
            {
                binder.Values[entry.Key] = Term.Number(Constants[entry.Key]);
            }
        }

        foreach (var entry in keys.OptionalMap(root, "define")?.Entries ?? [])
        {
            ReadDefinition(entry);
        }

        foreach (var entry in keys.Map(root, "variables")?.Entries ?? [])
        {
            if (ReadVariable(entry) is { } variable && Declare(entry, variable.Name, "variable"))
            {
                Variables.Add(variable);
                binder.Variables[variable.Name] = variable;
            }
        }
    }

    /// <summary>Applies a function to the key of an entry. Returns null after reporting a formula error.</summary>
    public T? ReadKey<T>(SpecEntry entry, Func<string, T> read)
        where T : class
    {
        try
        {
            return binder.IsExhausted ? null : read(entry.Key);
        }
        catch (FormulaException e)
        {
            keys.Problems.Add(entry.Value.File, entry.Line, entry.Column + e.Offset, e.Code, e.Message);
            return null;
        }
    }

    /// <summary>Applies a function to the value of an entry. Returns null after reporting a formula error.</summary>
    public T? ReadValue<T>(SpecEntry entry, Func<string, T> read)
        where T : class
    {
        if (binder.IsExhausted || keys.As<SpecScalar>(entry.Value, entry.Key, "a formula") is not { } scalar)
        {
            return null;
        }

        try
        {
            return read(scalar.Text);
        }
        catch (FormulaException e)
        {
            keys.Problems.Add(scalar.File, scalar.Line, scalar.ColumnOf(e.Offset), e.Code, e.Message);
            return null;
        }
    }

    private void ReadDefinition(SpecEntry entry)
    {
        var head = ReadKey(entry, FormulaParser.ParseDefinitionHead);
        var body = ReadValue(entry, FormulaParser.ParseFormula);
        if (head is null || body is null)
        {
            return;
        }

        if (head.Operands.Count > 0 && Functions.Contains(head.Text))
        {
            Report(entry, "DUPLICATE_NAME", $"'{head.Text}' is a built-in function; choose another name");
        }
        else if (Declare(entry, head.Text, "definition"))
        {
            binder.Definitions[head.Text] = (head, body);
        }
    }

    private ModelVariable? ReadVariable(SpecEntry entry)
    {
        var shape = ReadKey(entry, ReadShape);
        if (shape is null
            || keys.As<SpecScalar>(entry.Value, entry.Key, "a range, names or a truth value") is not { Text: var text })
        {
            return null;
        }

        if (text is "true" or "false")
        {
            return shape with { High = 1, Initial = text == "true" ? 1 : 0, IsBoolean = true };
        }

        if (text.Contains("..", StringComparison.Ordinal))
        {
            return ReadValue(entry, bounds => ReadBounds(shape, bounds));
        }

        var names = text.Split('|', StringSplitOptions.TrimEntries);
        foreach (var (position, name) in names.Index())
        {
            DeclareNamedValue(entry, name, position);
        }

        return shape with { High = names.Length - 1, ValueNames = names };
    }

    /// <summary>Reads the name and the length of a variable.</summary>
    private ModelVariable ReadShape(string key)
    {
        var head = FormulaParser.ParseVariableHead(key);
        if (head.Operands is not [var lengthSyntax])
        {
            return new ModelVariable(head.Text, Count: 0, Low: 0, High: 0, Initial: 0);
        }

        var length = binder.BindConstant(lengthSyntax, FormulaBinder.GlobalScope);
        if (length < 1 || length > ModelLimits.MaxElements)
        {
            throw new FormulaException(
                $"{head.Text} has {length} elements; an array has at least 1 and at most {ModelLimits.MaxElements}",
                lengthSyntax.Start, "RANGE");
        }

        return new ModelVariable(head.Text, (int)length, Low: 0, High: 0, Initial: 0);
    }

    private ModelVariable ReadBounds(ModelVariable shape, string text)
    {
        var syntax = FormulaParser.ParseBounds(text);
        var low = binder.BindConstant(syntax.Low, FormulaBinder.GlobalScope);
        var high = binder.BindConstant(syntax.High, FormulaBinder.GlobalScope);
        var initial = binder.BindConstant(syntax.Initial, FormulaBinder.GlobalScope);
        if (initial < low || initial > high)
        {
            throw new FormulaException(
                $"{shape.Name} starts at {initial}, outside its range {low}..{high}", offset: 0, "RANGE");
        }

        if (low < -long.MaxValue || high > long.MaxValue)
        {
            throw new FormulaException(
                $"the bounds of {shape.Name} must lie between -(2^63 - 1) and 2^63 - 1; store a smaller number and "
                + "scale it in a definition",
                offset: 0, "RANGE");
        }

        return shape with { Low = (long)low, High = (long)high, Initial = (long)initial };
    }

    /// <summary>Declares a named value. Several variables can share it if they list it at the same position.</summary>
    private void DeclareNamedValue(SpecEntry entry, string name, int position)
    {
        if (binder.Values.TryGetValue(name, out var known) && known.Names is not null)
        {
            if (known.Min != position)
            {
                Report(entry, "DUPLICATE_NAME", $"'{name}' is already listed at another position; choose another name");
            }
        }
        else if (Declare(entry, name, "named value"))
        {
            binder.Values[name] = Term.NamedValue(name, position);
        }
    }

    private bool Declare(SpecEntry entry, string name, string kind)
    {
        if (!keys.ValidateName(entry.Value.File, entry.Line, entry.Column, name))
        {
            return false;
        }

        if (Keywords.Contains(name) || !_declared.TryAdd(name, kind))
        {
            var meaning = _declared.GetValueOrDefault(name, "keyword");
            Report(entry, "DUPLICATE_NAME", $"'{name}' is already a {meaning}; choose another name");
            return false;
        }

        return true;
    }

    private void Report(SpecEntry entry, string code, string message) =>
        keys.Problems.Add(entry.Value.File, entry.Line, entry.Column, code, message);
}
