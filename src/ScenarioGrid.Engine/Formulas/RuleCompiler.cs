using System.Collections.Immutable;
using ScenarioGrid.Engine.Diagnostics;
using ScenarioGrid.Kernel.Components;
using ScenarioGrid.Kernel.Units;
using static ScenarioGrid.Kernel.Components.RuleOperation;

namespace ScenarioGrid.Engine.Formulas;

/// <summary>The translator of the formulas of one rule into instructions. It checks their units.</summary>
/// <param name="resolve">Returns the value of a name.</param>
/// <remarks>Every method throws <see cref="FormulaException"/> for a wrong formula.</remarks>
internal sealed class RuleCompiler(Func<Syntax, RuleTerm> resolve)
{
    /// <summary>The arguments of each function, as a message shows them.</summary>
    private static readonly Dictionary<string, string> Signatures = new(StringComparer.Ordinal)
    {
        ["if"] = "condition, a, b", ["min"] = "a, b", ["max"] = "a, b", ["clamp"] = "x, low, high", ["abs"] = "x",
        ["exp"] = "x", ["ln"] = "x", ["sqrt"] = "x", ["pow"] = "x, exponent", ["uniform"] = "", ["normal"] = "",
        ["event"] = "rate",
    };

    private readonly List<(int Register, double Value)> _numbers = [];
    private readonly List<RuleInstruction> _setup = [];
    private readonly List<RuleInstruction> _code = [];
    private int _registers;
    private int _draws;
    private bool _hasRandomEvents;

    /// <summary>True if the next formulas may draw random numbers.</summary>
    public bool MayDraw { get; set; }

    /// <summary>Returns an unused register.</summary>
    public int AddRegister() => _registers++;

    /// <summary>Returns the instructions since the last call, without those that depend only on parameters.</summary>
    public ImmutableArray<RuleInstruction> TakeCode()
    {
        ImmutableArray<RuleInstruction> code = [.. _code];
        _code.Clear();
        return code;
    }

    /// <summary>Adds to a program what all its formulas share.</summary>
    public RuleProgram Complete(RuleProgram program) => program with
    {
        Registers = _registers, Numbers = _numbers, Setup = [.. _setup], Draws = _draws,
        HasRandomEvents = _hasRandomEvents,
    };

    /// <summary>Returns the value of a register in USD and seconds, given the unit that it holds.</summary>
    public RuleTerm Convert(int register, UnitInfo unit, bool isConstant)
    {
        var term = new RuleTerm(register, FormulaUnit.Find(unit), isConstant) { Written = unit };
        var scale = RuleProgram.GetScale(unit);
        return scale == 1 ? term : Emit(Multiply, term.Unit, term, AddNumber(scale)) with { Written = unit };
    }

    /// <summary>Compiles a formula.</summary>
    public RuleTerm Compile(Syntax syntax)
    {
        var operands = syntax.Operands.Select(Compile).ToArray();
        return syntax.Kind switch
        {
            SyntaxKind.Literal => CompileLiteral(syntax),
            SyntaxKind.Name => resolve(syntax),
            SyntaxKind.Call => CompileCall(syntax, operands),
            _ => CompileOperator(syntax, operands),
        };
    }

    /// <summary>Throws unless a value has a unit.</summary>
    public static void Require(RuleTerm term, FormulaUnit unit, string subject, int offset)
    {
        if (term.Unit is { } actual && actual != unit)
        {
            throw new FormulaException($"{subject} must be {unit}, but is {actual}{Advise(unit, actual)}", offset);
        }
    }

    private static string Advise(FormulaUnit one, FormulaUnit other) => one.Combine(other, -1) switch
    {
        { Usd: 0, Time: 1 or -1 } => "; multiply a rate or a flow by dt to get its amount in one step",
        { Usd: 1 or -1, Time: 0 } => "; add USD to a number, or divide by a price or by 1 USD to get a plain number",
        _ => "; check the units of its parts",
    };

    /// <summary>Returns the unit that some operands share.</summary>
    private static FormulaUnit? Unify(Syntax syntax, RuleTerm[] operands, int first = 0)
    {
        FormulaUnit? common = null;
        foreach (var (operand, term) in syntax.Operands.Zip(operands).Skip(first))
        {
            if (common is { } left && term.Unit is { } right && left != right)
            {
                throw new FormulaException(
                    $"the units in '{syntax.Text}' differ: {left} and {right}{Advise(left, right)}", operand.Start);
            }

            common ??= term.Unit;
        }

        return common;
    }

    private static FormulaUnit RequirePlain(Syntax syntax, params RuleTerm[] operands)
    {
        foreach (var (operand, term) in syntax.Operands.Zip(operands))
        {
            Require(term, FormulaUnit.Plain, $"the operand of '{syntax.Text}'", operand.Start);
        }

        return FormulaUnit.Plain;
    }

    private static FormulaUnit? GetRoot(Syntax syntax, FormulaUnit? unit) => unit switch
    {
        null => null,
        var (usd, time) when usd % 2 == 0 && time % 2 == 0 => new(usd / 2, time / 2),
        _ => throw new FormulaException(
            $"the square root of {unit} has no unit; divide first, as in sqrt(dt / 365d)", syntax.Start),
    };

    private RuleTerm AddNumber(double value)
    {
        _numbers.Add((AddRegister(), value));
        return new RuleTerm(_numbers[^1].Register, FormulaUnit.Plain, IsConstant: true);
    }

    private RuleTerm CompileLiteral(Syntax syntax)
    {
        var (value, unit) = syntax.Text switch
        {
            "true" => (1, Number.Info),
            "false" => (0, Number.Info),
            var quantity => FormulaUnit.Read(quantity, syntax.Start),
        };
        var powers = value == 0 && unit == Number.Info ? null : FormulaUnit.Find(unit);
        return AddNumber(value * RuleProgram.GetScale(unit)) with { Unit = powers, Written = unit };
    }

    private RuleTerm CompileOperator(Syntax syntax, RuleTerm[] x) => syntax.Text switch
    {
        "+" => Emit(Add, Unify(syntax, x), x),
        "-" => Emit(Subtract, Unify(syntax, x), x.Length == 1 ? [AddNumber(0), x[0]] : x),
        "*" => Emit(Multiply, x[1].Unit is { } factor ? x[0].Unit?.Combine(factor, 1) : null, x),
        "/" => CompileQuotient(x[0], x[1]),
        "and" => Fold(And, RequirePlain(syntax, x), x) with { Written = Number.Info },
        "or" => Fold(Or, RequirePlain(syntax, x), x) with { Written = Number.Info },
        "not" => Test(Not, x) with { Unit = RequirePlain(syntax, x) },
        _ => CompileComparison(syntax, x),
    };

    private RuleTerm CompileQuotient(RuleTerm dividend, RuleTerm divisor)
    {
        var quotient = Emit(Divide, dividend.Unit?.Combine(divisor.Unit ?? FormulaUnit.Plain, -1), dividend, divisor);
        return divisor switch
        {
            _ when divisor.Written == UsdPerToken.Info && dividend.Written != UsdPerToken.Info =>
                quotient with { Written = Token.Info },
            _ when divisor.Unit != FormulaUnit.Plain || divisor.Written == Token.Info =>
                quotient with { Written = Fraction.Info },
            _ => quotient,
        };
    }

    private RuleTerm CompileComparison(Syntax syntax, RuleTerm[] x)
    {
        Unify(syntax, x);
        return syntax.Text switch
        {
            "<" => Test(Less, x),
            ">" => Test(Less, x[1], x[0]),
            "<=" => Test(LessOrEqual, x),
            ">=" => Test(LessOrEqual, x[1], x[0]),
            "=" => Test(Equal, x),
            _ => Test(Not, Test(Equal, x)),
        };
    }

    private RuleTerm CompileCall(Syntax syntax, RuleTerm[] x)
    {
        if (!Signatures.TryGetValue(syntax.Text, out var signature))
        {
            throw new FormulaException(
                $"there is no function {Diagnostic.Quote(syntax.Text)}; use {string.Join(", ", Signatures.Keys)}",
                syntax.Start);
        }

        var count = signature.Split(',', StringSplitOptions.RemoveEmptyEntries).Length;
        if (x.Length < count || (x.Length > count && syntax.Text is not ("min" or "max")))
        {
            throw new FormulaException($"write {syntax.Text}({signature})", syntax.Start);
        }

        return syntax.Text switch
        {
            "if" => CompileChoice(syntax, x),
            "min" => Fold(Min, Unify(syntax, x), x),
            "max" => Fold(Max, Unify(syntax, x), x),
            "clamp" => Emit(Min, Unify(syntax, x), Emit(Max, null, x[0], x[1]), x[2]),
            "abs" => Emit(Abs, x[0].Unit, x),
            "sqrt" => Emit(Sqrt, GetRoot(syntax, x[0].Unit), x),
            "exp" => Emit(Exp, RequirePlain(syntax, x), x),
            "ln" => Emit(Log, RequirePlain(syntax, x), x),
            "pow" => Emit(Pow, RequirePlain(syntax, x), x),
            _ => CompileDraw(syntax, x),
        };
    }

    private RuleTerm CompileChoice(Syntax syntax, RuleTerm[] x)
    {
        RequirePlain(syntax, x[0]);
        return Emit(If, Unify(syntax, x, first: 1), x[0] with { Written = Number.Info }, x[1], x[2]);
    }

    private RuleTerm CompileDraw(Syntax syntax, RuleTerm[] x)
    {
        if (!MayDraw)
        {
            throw new FormulaException(
                $"{syntax.Text}() may occur only under start and step; give its result a name there", syntax.Start);
        }

        var uniform = new RuleTerm(AddRegister(), FormulaUnit.Plain, IsConstant: false);
        _code.Add(new RuleInstruction(Uniform, uniform.Register, _draws++, 0, 0));
        _hasRandomEvents |= syntax.Text != "normal";
        if (x is not [var rate])
        {
            return syntax.Text == "normal" ? Emit(Quantile, FormulaUnit.Plain, uniform) : uniform;
        }

        Require(rate, FormulaUnit.Rate, "the operand of 'event', such as 2 /yr,", syntax.Operands[0].Start);
        var expected = Emit(Multiply, null, rate, resolve(syntax with { Text = "dt" }));
        return Test(Less, uniform, Emit(Chance, null, expected));
    }

    private RuleTerm Fold(RuleOperation operation, FormulaUnit? unit, RuleTerm[] operands) =>
        operands.Aggregate((left, right) => Emit(operation, unit, left, right));

    private RuleTerm Test(RuleOperation operation, params RuleTerm[] operands) =>
        Emit(operation, FormulaUnit.Plain, operands) with { Written = Number.Info };

    private RuleTerm Emit(RuleOperation operation, FormulaUnit? unit, params RuleTerm[] operands)
    {
        int GetRegister(int operand) => operands[Math.Min(operand, operands.Length - 1)].Register;
        var result = new RuleTerm(AddRegister(), unit, Array.TrueForAll(operands, operand => operand.IsConstant));
        var instruction =
            new RuleInstruction(operation, result.Register, GetRegister(0), GetRegister(1), GetRegister(2));
        (result.IsConstant ? _setup : _code).Add(instruction);

        // A share of some tokens is a number of tokens.
        UnitInfo[] precedence = [Token.Info, UsdPerToken.Info, Fraction.Info];
        var written = Array.Find(precedence, known => Array.Exists(operands, operand => operand.Written == known)
            && FormulaUnit.Find(known) == (unit ?? FormulaUnit.Plain));
        return result with { Written = written ?? Number.Info };
    }
}
