using System.Diagnostics;
using System.Linq.Expressions;
using System.Numerics;

namespace ScenarioGrid.ModelChecking;

/// <summary>Compiles terms to delegates over the two words of a state.</summary>
/// <remarks>
/// An operation uses 64-bit integers if range analysis shows that its operands and its result fit. Otherwise it uses
/// <see cref="BigInteger"/>. Large formulas are split into several methods, because the time and memory of the JIT
/// compiler grow faster than the size of a method.
/// </remarks>
internal sealed class TermCompiler(StateLayout layout)
{
    /// <summary>Number of terms after which a new method starts.</summary>
    private const int MethodTerms = 512;

    private readonly ParameterExpression[] _state = [Word("low"), Word("high")];
    private readonly ParameterExpression[] _successor = [Word("nextLow"), Word("nextHigh")];
    private readonly ParameterExpression[] _assigned = [Word("assignedLow"), Word("assignedHigh")];
    private readonly ParameterExpression _successors = Expression.Parameter(typeof(Successors), "successors");

    // Terms emitted so far, without those that were moved to methods of their own.
    private int _inlineTerms;

    /// <summary>Compiles a condition. The delegate throws <see cref="EvaluationException"/>.</summary>
    public Func<ulong, ulong, bool> CompileCondition(Term condition) =>
        Expression.Lambda<Func<ulong, ulong, bool>>(Emit(condition), _state).Compile();

    /// <summary>Compiles the transition relation. The delegate throws <see cref="EvaluationException"/>.</summary>
    public Action<ulong, ulong, Successors> CompileActions(IReadOnlyList<ActionInstance> instances)
    {
        Action<ulong, ulong, Successors>? methods = null;
        var next = 0;
        do
        {
            List<Expression> steps = [Expression.Empty()];
            _inlineTerms = 0;
            for (; next < instances.Count && _inlineTerms < MethodTerms; next++)
            {
                steps.Add(EmitAction(instances[next], next));
            }

            var body = Expression.Block([.. _successor, .. _assigned], steps);
            methods += Expression.Lambda<Action<ulong, ulong, Successors>>(body, [.. _state, _successors]).Compile();
        }
        while (next < instances.Count);

        return methods;
    }

    private Expression EmitAction(ActionInstance instance, int number)
    {
        var markCurrent = Expression.Assign(
            Expression.Property(_successors, nameof(Successors.CurrentAction)), Expression.Constant(number));
        List<Expression> body = [markCurrent];
        for (var word = 0; word < _state.Length; word++)
        {
            body.Add(Expression.Assign(_successor[word], _state[word]));
            body.Add(Expression.Assign(_assigned[word], Expression.Constant(0UL)));
        }

        var byVariable = instance.Assignments.ToLookup(assignment => assignment.Target.Variable!.Name);
        foreach (var (target, value) in instance.Assignments)
        {
            var mayConflict = byVariable[target.Variable!.Name].Count() > 1;
            body.Add(EmitAssignment(target, value, mayConflict));
        }

        body.Add(Expression.Call(
            _successors, nameof(Successors.Add), null, _successor[0], _successor[1], Expression.Constant(number)));
        var step = Expression.IfThen(Emit(instance.Guard), Expression.Block(body));
        return instance.Guard.MayFail ? Expression.Block(markCurrent, step) : step;
    }

    private BinaryExpression EmitAssignment(Term target, Term value, bool mayConflict)
    {
        var variable = target.Variable!;
        var field = layout.GetField(variable.Name);
        var number = value.IsBoolean
            ? Expression.Condition(Emit(value), Expression.Constant(1L), Expression.Constant(0L))
            : EmitInRange(value, variable.Low, variable.High, variable.Name, isIndex: false);
        var bits = Expression.Convert(Expression.Subtract(number, Expression.Constant(variable.Low)), typeof(ulong));
        var word = _successor[field.Word];
        Expression[] arguments = [word, EmitShift(target), Expression.Constant(field.Mask), bits];
        var stored = mayConflict
            ? Call(nameof(CheckedOperations.StoreOnce),
                [.. arguments, _assigned[field.Word], Expression.Constant(variable.Name)])
            : Call(nameof(CheckedOperations.Store), arguments);
        return Expression.Assign(word, stored);
    }

    /// <summary>Emits a term as a bool, as a long if its range allows, and otherwise as a BigInteger.</summary>
    private Expression Emit(Term term)
    {
        var before = _inlineTerms;
        _inlineTerms++;
        var expression = ConvertTo(TypeOf(term), EmitOperation(term));
        if (_inlineTerms - before <= MethodTerms)
        {
            return expression;
        }

        _inlineTerms = before + 1;
        return Expression.Invoke(Expression.Constant(Expression.Lambda(expression, _state).Compile()), _state);
    }

    private Expression EmitOperation(Term term)
    {
        var operands = term.Operands;
        return term.Kind switch
        {
            TermKind.Constant when term.IsBoolean => Expression.Constant(term.Min.IsOne),
            TermKind.Constant when term.FitsInt64 => Expression.Constant((long)term.Min),
            TermKind.Constant => Expression.Constant(term.Min),
            TermKind.Variable or TermKind.Element => EmitRead(term),
            TermKind.Not => Expression.Not(Emit(operands[0])),
            TermKind.If => Expression.Condition(
                Emit(operands[0]),
                ConvertTo(TypeOf(term), Emit(operands[1])),
                ConvertTo(TypeOf(term), Emit(operands[2]))),
            _ => EmitBinary(term, operands[0], operands[1]),
        };
    }

    private Expression EmitBinary(Term term, Term leftTerm, Term rightTerm)
    {
        var isWide = !(term.FitsInt64 && leftTerm.FitsInt64 && rightTerm.FitsInt64);
        var type = isWide ? typeof(BigInteger) : TypeOf(leftTerm);
        var left = ConvertTo(type, Emit(leftTerm));
        var right = ConvertTo(type, Emit(rightTerm));
        if (term.Kind is TermKind.Divide or TermKind.Remainder && rightTerm.Min <= 0 && rightTerm.Max >= 0)
        {
            right = Call(isWide ? nameof(CheckedOperations.WideDivisor) : nameof(CheckedOperations.Divisor), right);
        }

        return term.Kind switch
        {
            TermKind.All when rightTerm.MayFail => Expression.And(left, right),
            TermKind.Any when rightTerm.MayFail => Expression.Or(left, right),
            TermKind.And or TermKind.All => Expression.AndAlso(left, right),
            TermKind.Or or TermKind.Any => Expression.OrElse(left, right),
            TermKind.Equal => Expression.Equal(left, right),
            TermKind.Less => Expression.LessThan(left, right),
            TermKind.LessOrEqual => Expression.LessThanOrEqual(left, right),
            TermKind.Add => Expression.Add(left, right),
            TermKind.Subtract => Expression.Subtract(left, right),
            TermKind.Multiply => Expression.Multiply(left, right),
            TermKind.Divide => Expression.Divide(left, right),
            TermKind.Remainder => Expression.Modulo(left, right),
            TermKind.Min => Expression.Call(type.GetMethod(nameof(long.Min), [type, type])!, left, right),
            TermKind.Max => Expression.Call(type.GetMethod(nameof(long.Max), [type, type])!, left, right),
            _ => throw new UnreachableException(),
        };
    }

    private BinaryExpression EmitRead(Term term)
    {
        var variable = term.Variable!;
        var field = layout.GetField(variable.Name);
        var shifted = Expression.RightShift(_state[field.Word], EmitShift(term));
        var bits = Expression.And(shifted, Expression.Constant(field.Mask));
        return variable.IsBoolean
            ? Expression.NotEqual(bits, Expression.Constant(0UL))
            : Expression.Add(Expression.Convert(bits, typeof(long)), Expression.Constant(variable.Low));
    }

    /// <summary>Emits the position of a variable or element in its word.</summary>
    private Expression EmitShift(Term term)
    {
        var variable = term.Variable!;
        var field = layout.GetField(variable.Name);
        if (term.Kind == TermKind.Variable)
        {
            return Expression.Constant(field.GetShift(term.Index));
        }

        var index = EmitInRange(term.Operands[0], 1, variable.Count, variable.Name, isIndex: true);
        var distance = Expression.Multiply(Expression.Convert(index, typeof(int)), Expression.Constant(field.Bits));
        return Expression.Add(Expression.Constant(field.GetShift(0)), distance);
    }

    /// <summary>Emits an integer as a long, with a check unless it is known to lie between two bounds.</summary>
    private Expression EmitInRange(Term term, long min, long max, string variable, bool isIndex)
    {
        if (term.Min >= min && term.Max <= max)
        {
            return Emit(term);
        }

        var check = (isIndex, term.FitsInt64) switch
        {
            (true, true) => nameof(CheckedOperations.Index),
            (true, false) => nameof(CheckedOperations.WideIndex),
            (false, true) => nameof(CheckedOperations.Value),
            (false, false) => nameof(CheckedOperations.WideValue),
        };
        return Call(
            check, Emit(term), Expression.Constant(min), Expression.Constant(max), Expression.Constant(variable));
    }

    private static Type TypeOf(Term term) => term switch
    {
        { IsBoolean: true } => typeof(bool),
        { FitsInt64: true } => typeof(long),
        _ => typeof(BigInteger),
    };

    private static Expression ConvertTo(Type type, Expression value) =>
        value.Type == type ? value : Expression.Convert(value, type);

    private static MethodCallExpression Call(string operation, params Expression[] arguments) =>
        Expression.Call(typeof(CheckedOperations).GetMethod(operation)!, arguments);

    private static ParameterExpression Word(string name) => Expression.Parameter(typeof(ulong), name);
}
