using System.Numerics;
using static ScenarioGrid.Tests.ModelChecking.ReferenceFormula;

namespace ScenarioGrid.Tests.ModelChecking;

/// <summary>The use of symmetry in a random model.</summary>
public enum SymmetryUse
{
    /// <summary>No symmetry is declared, and indexes are arbitrary formulas.</summary>
    None,

    /// <summary>Symmetry is declared and holds by construction.</summary>
    Valid,

    /// <summary>Symmetry is declared, but a few formulas single out an element.</summary>
    PossiblyBroken,
}

internal sealed record RandomVariable(
    string Name, int Length, long Low, long High, long Initial, bool IsBoolean = false)
{
    public IEnumerable<string> Keys => Length == 0 ? [Name] : Enumerable.Range(1, Length).Select(i => $"{Name}[{i}]");
}

internal sealed record RandomAssignment(string Variable, ReferenceFormula? Index, ReferenceFormula Value);

internal sealed record RandomAction(
    string Name, string[] Parameters, ReferenceFormula Guard, RandomAssignment[] Assignments);

/// <summary>A small random model, both as a file and as data for <see cref="ReferenceChecker"/>.</summary>
internal sealed class RandomModel
{
    private static readonly BigInteger[] LargeNumbers =
    [
        BigInteger.Pow(10, 18), long.MaxValue, long.MinValue, -long.MaxValue, ulong.MaxValue, 3_037_000_500,
        BigInteger.One << 32, BigInteger.One << 62, BigInteger.One << 127, (BigInteger.One << 256) - 1,
    ];

    private readonly PCG _random;

    public RandomModel(int seed, SymmetryUse symmetry)
    {
        _random = new PCG((uint)symmetry, (ulong)seed * 0x9E3779B97F4A7C15);
        Symmetry = symmetry;
        Length = 2 + Next(2);
        var offset = Pick(0, long.MaxValue - 1, -long.MaxValue, 1L << 32);

        // The variable "padding" is never used. Its size decides whether a state needs one 64-bit word or two.
        Variables =
        [
            new("x", Length: 0, Low: -2, High: 2, Initial: Next(5) - 2),
            new("a", Length, Low: 0, High: 2, Initial: Next(3)),
            new("padding", Length: 0, Low: 0, High: Pick(0, 1L << 52, long.MaxValue), Initial: 0),
            new("w", Length: 0, Low: offset, High: offset + 1, Initial: offset),
            new("b", Length, Low: 0, High: 1, Initial: Next(2), IsBoolean: true),
            new("f", Length: 0, Low: 0, High: 1, Initial: Next(2), IsBoolean: true),
        ];
        Actions = [.. Enumerable.Range(0, 2 + Next(3)).Select(CreateAction)];
        Invariant = Binary("!=", Integer(2, []), Integer(1, []));
        Implication = (Condition(1, []), Condition(2, []));
        Goal = Condition(2, []);
        LeadsTo = (Condition(1, []), Condition(1, []));
        var names = Actions.Select(action => action.Name).ToList();
        FairGroups = [.. Enumerable.Range(0, Next(4)).Select(_ => names.Where(_ => Next(2) == 0).ToArray())];
    }

    public SymmetryUse Symmetry { get; }

    /// <summary>The length of the arrays a and b.</summary>
    public int Length { get; }

    public RandomVariable[] Variables { get; }

    public RandomAction[] Actions { get; }

    public ReferenceFormula Invariant { get; }

    public (ReferenceFormula Premise, ReferenceFormula Conclusion) Implication { get; }

    public ReferenceFormula Goal { get; }

    public (ReferenceFormula Premise, ReferenceFormula Consequence) LeadsTo { get; }

    public string[][] FairGroups { get; }

    /// <summary>The entries of the variables section.</summary>
    public string VariablesText => string.Join('\n', Variables.Select(Declaration));

    public string Text => $"""
        variables:
        {VariablesText}
        actions:
        {string.Join('\n', Actions.Select(Declaration))}
        invariants:
          plain: "{Invariant.Text}"
          implication: "not {Implication.Premise.Text} or {Implication.Conclusion.Text}"
        goals:
          goal: "{Goal.Text}"
        leads-to:
          response: "{LeadsTo.Premise.Text} ~> {LeadsTo.Consequence.Text}"
        deadlock: fault
        fair: [{FairGroupsText}]
        symmetry: [{SymmetryText}]
        """;

    private string FairGroupsText => string.Join(", ", FairGroups.Select(group => $"[{string.Join(", ", group)}]"));

    private string SymmetryText => Symmetry == SymmetryUse.None ? "" : "[a, b]";

    /// <summary>Returns a random integer formula in which the given index names are bound.</summary>
    public ReferenceFormula Integer(int depth, string[] indexes)
    {
        if (depth == 0)
        {
            return Next(8) switch
            {
                0 or 1 => Name("x"),
                2 => Name("w"),
                3 => Number(Pick(LargeNumbers)),
                4 or 5 when Index(indexes) is { } index => Element("a", index),
                6 when indexes.Length > 0 && MayBreakSymmetry() => Name(Pick(indexes)),
                _ => Number(Next(5) - 1),
            };
        }

        var left = Integer(Next(depth), indexes);
        var right = Integer(depth - 1, indexes);
        return Next(10) switch
        {
            0 => Negate(right),
            1 => If(Condition(depth - 1, indexes), left, right),
            2 => Quantify("count", depth, indexes),
            3 => Binary(Pick("/", "%"), right, left),
            4 => Binary(Pick("/", "%"), right, Number(Pick([3, -2, -1, .. LargeNumbers]))),
            _ => Binary(Pick("+", "-", "*", "*", "min", "max"), left, right),
        };
    }

    private ReferenceFormula Condition(int depth, string[] indexes)
    {
        var comparison = Pick("=", "!=", "<", "<=", ">", ">=");
        if (depth == 0)
        {
            return Next(8) switch
            {
                0 => Name("f"),
                1 => Boolean(Next(2) == 0),
                2 when indexes.Length > 1 =>
                    Binary(MayBreakSymmetry() ? comparison : "!=", Name(indexes[0]), Name(indexes[1])),
                3 or 4 or 5 when Index(indexes) is { } index => Element("b", index),
                _ => Binary(comparison, Integer(0, indexes), Integer(0, indexes)),
            };
        }

        ReferenceFormula Operand() => Condition(depth - 1, indexes);
        return Next(8) switch
        {
            0 => Not(Operand()),
            1 or 2 => Chain(Pick("and", "or"), [.. Enumerable.Range(0, 2 + Next(3)).Select(_ => Operand())]),
            3 or 4 => Quantify(Pick("all", "any"), depth, indexes),
            5 => Next(2) == 0 ? If(Operand(), Operand(), Operand()) : Binary("=", Operand(), Operand()),
            _ => Binary(comparison, Integer(depth, indexes), Integer(depth - 1, indexes)),
        };
    }

    private ReferenceFormula Quantify(string kind, int depth, string[] indexes)
    {
        var name = Pick("i", "k");
        var last = MayBreakSymmetry() ? Next(Length + 1) : Length;
        return Quantifier(kind, name, last, Condition(depth - 1, [.. indexes.Union([name])]));
    }

    /// <summary>Returns an array index, or null if no index would preserve the symmetry.</summary>
    private ReferenceFormula? Index(string[] indexes)
    {
        if (MayBreakSymmetry() && (indexes.Length == 0 || Next(2) == 0))
        {
            return Next(6) switch
            {
                0 => Binary("+", Name("x"), Number(1)),
                1 or 2 => Binary("max", Name("x"), Number(1)),
                _ => Number(1 + Next(Length)),
            };
        }

        return indexes.Length > 0 ? Name(Pick(indexes)) : null;
    }

    private RandomAction CreateAction(int number)
    {
        var parameters = Pick<string[]>([], ["i"], ["i"], ["i", "j"]);
        var guard = Chain("or", Condition(1, parameters), Condition(0, parameters));
        var targets = Variables.Where(variable => variable.Name != "padding").ToArray();
        var assignments = new List<RandomAssignment>();
        for (var count = 1 + Next(2); assignments.Count < count;)
        {
            var target = Pick(targets);
            var index = target.Length > 0 ? Index(parameters) : null;
            var isRepeated = assignments.Exists(assignment => assignment.Variable == target.Name);
            if ((target.Length == 0 || index is not null) && (!isRepeated || Next(3) == 0))
            {
                assignments.Add(new RandomAssignment(target.Name, index, NewValue(target, index, parameters)));
            }
        }

        return new RandomAction($"action{number}", parameters, guard, [.. assignments]);
    }

    /// <summary>Returns a value for a variable that is usually, but not always, within its range.</summary>
    private ReferenceFormula NewValue(RandomVariable target, ReferenceFormula? index, string[] parameters)
    {
        var current = index is null ? Name(target.Name) : Element(target.Name, index);
        if (target.IsBoolean)
        {
            return Next(2) == 0 ? Not(current) : Condition(1, parameters);
        }

        var value = Next(3) == 0 ? Integer(2, parameters) : Binary(Pick("+", "-"), current, Number(1));
        return Next(12) == 0 ? value : Binary("max", Number(target.Low), Binary("min", Number(target.High), value));
    }

    private bool MayBreakSymmetry() => Symmetry switch
    {
        SymmetryUse.None => true,
        SymmetryUse.PossiblyBroken => Next(10) == 0,
        _ => false,
    };

    private static string Declaration(RandomVariable variable)
    {
        var head = variable.Length == 0 ? variable.Name : $"{variable.Name}[{variable.Length}]";
        var domain = variable.IsBoolean
            ? Boolean(variable.Initial == 1).Text
            : $"{variable.Low}..{variable.High} = {variable.Initial}";
        return $"  {head}: {domain}";
    }

    private string Declaration(RandomAction action)
    {
        var ranges = string.Join(", ", action.Parameters.Select(parameter => $"{parameter} in 1..{Length}"));
        var head = ranges.Length == 0 ? action.Name : $"{action.Name}({ranges})";
        var assignments = action.Assignments.Select(assignment => assignment.Index is null
            ? $"{assignment.Variable} = {assignment.Value.Text}"
            : $"{assignment.Variable}[{assignment.Index.Text}] = {assignment.Value.Text}");
        return $"  {head}: \"{action.Guard.Text} -> {string.Join(", ", assignments)}\"";
    }

    private int Next(int count) => (int)_random.Next((uint)count);

    private T Pick<T>(params T[] items) => items[Next(items.Length)];
}
