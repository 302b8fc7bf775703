using System.Diagnostics;
using System.Numerics;

namespace ScenarioGrid.ModelChecking;

/// <summary>The operation of a <see cref="Term"/>.</summary>
internal enum TermKind
{
    Constant,

    /// <summary>A scalar variable, or an array element with a constant and valid index.</summary>
    Variable,

    /// <summary>An array element whose index is the only operand.</summary>
    Element,
    Not,

    /// <summary>Conjunction that evaluates its right operand only if the left one is true.</summary>
    And,

    /// <summary>Disjunction that evaluates its right operand only if the left one is false.</summary>
    Or,

    /// <summary>Conjunction that is undefined if either operand is, so their order does not matter.</summary>
    All,

    /// <summary>Disjunction that is undefined if either operand is, so their order does not matter.</summary>
    Any,
    Equal,
    Less,
    LessOrEqual,
    Add,
    Subtract,
    Multiply,
    Divide,
    Remainder,
    Min,
    Max,
    If,
}

/// <summary>An expanded formula over the variables of a state, with bounds on its value.</summary>
/// <remarks>
/// The factory methods fold constants and apply interval arithmetic. Conditions have the values 0 and 1. Terms can
/// share operands, and <see cref="Size"/> counts every use.
/// </remarks>
internal sealed class Term
{
    private Term(TermKind kind, bool isBoolean, (BigInteger Min, BigInteger Max) range, params Term[] operands)
    {
        Kind = kind;
        IsBoolean = isBoolean;
        Min = range.Min;
        Max = range.Max;
        Operands = operands;
        foreach (var operand in operands)
        {
            Size += operand.Size;
            Depth = Math.Max(Depth, operand.Depth + 1);
            MayFail |= operand.MayFail;
            InvalidElement ??= operand.InvalidElement;
        }
    }

    public TermKind Kind { get; }

    public IReadOnlyList<Term> Operands { get; }

    /// <summary>True for a condition, false for an integer.</summary>
    public bool IsBoolean { get; }

    /// <summary>A lower bound on the value in every state in which the term is defined.</summary>
    public BigInteger Min { get; }

    /// <summary>An upper bound on the value in every state in which the term is defined.</summary>
    public BigInteger Max { get; }

    /// <summary>Number of nodes when the term is written out as a tree.</summary>
    public long Size { get; } = 1;

    /// <summary>Number of nodes on the longest path to a leaf.</summary>
    public int Depth { get; } = 1;

    /// <summary>True if the bounds do not rule out a division by zero or an invalid index.</summary>
    public bool MayFail { get; private init; }

    /// <summary>An element in this term whose index is invalid in every state, or null.</summary>
    public Term? InvalidElement { get; private set; }

    /// <summary>The variable that a <c>Variable</c> or <c>Element</c> term reads.</summary>
    public ModelVariable? Variable { get; private init; }

    /// <summary>The index, from 1, that a <c>Variable</c> term reads. It is 1 for a scalar.</summary>
    public int Index { get; private init; }

    /// <summary>The named values that the term can have, or null for a plain integer or a condition.</summary>
    public IReadOnlyList<string>? Names { get; private init; }

    public bool IsConstant => Kind == TermKind.Constant;

    /// <summary>True if every value and its negation fit a signed 64-bit integer.</summary>
    public bool FitsInt64 => Min >= -long.MaxValue && Max <= long.MaxValue;

    public static Term Number(BigInteger value) => new(TermKind.Constant, isBoolean: false, (value, value));

    public static Term Boolean(bool value) => new(TermKind.Constant, isBoolean: true, value ? (1, 1) : (0, 0));

    public static Term NamedValue(string name, int position) =>
        new(TermKind.Constant, isBoolean: false, (position, position)) { Names = [name] };

    /// <summary>Creates a term that reads a scalar, or an element that is known to exist.</summary>
    public static Term Read(ModelVariable variable, int index = 1) =>
        new(TermKind.Variable, variable.IsBoolean, (variable.Low, variable.High))
        {
            Variable = variable,
            Index = index,
            Names = variable.ValueNames,
        };

    /// <summary>Creates a term that reads an array element.</summary>
    public static Term Element(ModelVariable array, Term index)
    {
        var isAlwaysValid = index.Min >= 1 && index.Max <= array.Count;
        if (isAlwaysValid && index.IsConstant)
        {
            return Read(array, (int)index.Min);
        }

        var element = new Term(TermKind.Element, array.IsBoolean, (array.Low, array.High), index)
        {
            Variable = array,
            Names = array.ValueNames,
            MayFail = index.MayFail || !isAlwaysValid,
        };

        // The bounds of an index that can fail are meaningless. For example, 1 / 0 must be reported as a division by
        // zero.
        if (!index.MayFail && (index.Max < 1 || index.Min > array.Count))
        {
            element.InvalidElement = element;
        }

        return element;
    }

    public static Term Not(Term condition) => condition.IsConstant
        ? Boolean(condition.Min.IsZero)
        : new Term(TermKind.Not, true, (1 - condition.Max, 1 - condition.Min), condition);

    public static Term If(Term condition, Term whenTrue, Term whenFalse)
    {
        if (condition.IsConstant)
        {
            return condition.Min.IsOne ? whenTrue : whenFalse;
        }

        var range = RangeOf(whenTrue.Min, whenTrue.Max, whenFalse.Min, whenFalse.Max);
        var hasNames = whenTrue.Names is not null && whenFalse.Names is not null;
        return new Term(TermKind.If, whenTrue.IsBoolean, range, condition, whenTrue, whenFalse)
        {
            Names = hasNames ? [.. whenTrue.Names!.Union(whenFalse.Names!)] : null,
        };
    }

    /// <summary>Creates a logical operation, a comparison or an arithmetic operation.</summary>
    public static Term Binary(TermKind kind, Term left, Term right) => kind switch
    {
        TermKind.And or TermKind.Or or TermKind.All or TermKind.Any => Logical(kind, left, right),
        TermKind.Equal or TermKind.Less or TermKind.LessOrEqual => Comparison(kind, left, right),
        _ => Arithmetic(kind, left, right),
    };

    /// <summary>Joins one or more terms with an associative operation, as a balanced tree.</summary>
    public static Term Join(TermKind kind, ReadOnlySpan<Term> terms)
    {
        var half = terms.Length / 2;
        return half == 0 ? terms[0] : Binary(kind, Join(kind, terms[..half]), Join(kind, terms[half..]));
    }

    /// <summary>Creates the same operation on other operands. The term must have operands.</summary>
    public Term WithOperands(IReadOnlyList<Term> operands) => Kind switch
    {
        TermKind.Element => Element(Variable!, operands[0]),
        TermKind.Not => Not(operands[0]),
        TermKind.If => If(operands[0], operands[1], operands[2]),
        _ => Binary(Kind, operands[0], operands[1]),
    };

    private static Term Logical(TermKind kind, Term left, Term right)
    {
        // False decides a conjunction, and true decides a disjunction.
        var isConjunction = kind is TermKind.And or TermKind.All;
        bool Decides(Term term) => isConjunction ? term.Max.IsZero : term.Min.IsOne;

        var isShortCircuit = kind is TermKind.And or TermKind.Or;
        if (Decides(left) && (isShortCircuit || !right.MayFail))
        {
            return left;
        }

        var isAlwaysDefined = !left.MayFail && !right.MayFail;
        if ((Decides(right) && isAlwaysDefined) || (left.IsConstant && !Decides(left)))
        {
            return right;
        }

        if (right.IsConstant && !Decides(right))
        {
            return left;
        }

        var range = isConjunction
            ? (left.Min & right.Min, left.Max & right.Max)
            : (left.Min | right.Min, left.Max | right.Max);
        return new Term(kind, true, range, left, right);
    }

    private static Term Comparison(TermKind kind, Term left, Term right)
    {
        if (!left.IsConstant || !right.IsConstant)
        {
            return new Term(kind, true, (0, 1), left, right);
        }

        return Boolean(kind switch
        {
            TermKind.Equal => left.Min == right.Min,
            TermKind.Less => left.Min < right.Min,
            _ => left.Min <= right.Min,
        });
    }

    private static Term Arithmetic(TermKind kind, Term left, Term right)
    {
        var mayDivideByZero = kind is TermKind.Divide or TermKind.Remainder && right.Min <= 0 && right.Max >= 0;
        var isConstant = left.IsConstant && right.IsConstant && !mayDivideByZero;
        if (isConstant && kind == TermKind.Remainder)
        {
            return Number(left.Min % right.Min);
        }

        var range = kind switch
        {
            TermKind.Add => (left.Min + right.Min, left.Max + right.Max),
            TermKind.Subtract => (left.Min - right.Max, left.Max - right.Min),
            TermKind.Multiply =>
                RangeOf(left.Min * right.Min, left.Min * right.Max, left.Max * right.Min, left.Max * right.Max),
            TermKind.Divide => QuotientRange(left, right),
            TermKind.Remainder => RemainderRange(left, right),
            TermKind.Min => (BigInteger.Min(left.Min, right.Min), BigInteger.Min(left.Max, right.Max)),
            TermKind.Max => (BigInteger.Max(left.Min, right.Min), BigInteger.Max(left.Max, right.Max)),
            _ => throw new UnreachableException(),
        };
        return isConstant
            ? Number(range.Item1)
            : new Term(kind, false, range, left, right) { MayFail = left.MayFail || right.MayFail || mayDivideByZero };
    }

    /// <summary>Bounds a quotient, which is monotonic in each operand while the divisor keeps its sign.</summary>
    private static (BigInteger Min, BigInteger Max) QuotientRange(Term dividend, Term divisor)
    {
        BigInteger[] candidates = [divisor.Min, divisor.Max, -1, 1];
        BigInteger[] quotients = [.. candidates
            .Where(value => !value.IsZero && value >= divisor.Min && value <= divisor.Max)
            .SelectMany(value => new[] { dividend.Min / value, dividend.Max / value })
            .DefaultIfEmpty()];
        return RangeOf(quotients);
    }

    /// <summary>Bounds a remainder, which has the sign of the dividend and is smaller than the divisor.</summary>
    private static (BigInteger Min, BigInteger Max) RemainderRange(Term dividend, Term divisor)
    {
        var largestDivisor = BigInteger.Max(BigInteger.Abs(divisor.Min), BigInteger.Abs(divisor.Max));
        var limit = BigInteger.Max(0, largestDivisor - 1);
        return (BigInteger.Clamp(dividend.Min, -limit, 0), BigInteger.Clamp(dividend.Max, 0, limit));
    }

    private static (BigInteger Min, BigInteger Max) RangeOf(params BigInteger[] values) => (values.Min(), values.Max());
}

/// <summary>An action with one combination of parameter values.</summary>
/// <param name="Name">The name with the values, such as <c>leave(2)</c>.</param>
/// <param name="Action">Position of the action among those of the file.</param>
/// <param name="Guard">The condition under which the instance is enabled.</param>
/// <param name="Assignments">Simultaneous assignments. A target is a <c>Variable</c> or <c>Element</c> term.</param>
internal sealed record ActionInstance(
    string Name, int Action, Term Guard, IReadOnlyList<(Term Target, Term Value)> Assignments)
{
    /// <summary>The guard, the targets and the values.</summary>
    public IEnumerable<Term> Terms => Assignments.SelectMany(a => new[] { a.Target, a.Value }).Prepend(Guard);
}
