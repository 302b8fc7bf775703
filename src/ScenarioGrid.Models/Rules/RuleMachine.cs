using System.Collections.Immutable;
using System.Runtime.CompilerServices;

namespace ScenarioGrid.Models.Rules;

/// <summary>The registers of a rule for one block of paths, and the interpreter of its instructions.</summary>
/// <remarks>Each instruction runs on all paths before the next, which spreads the cost of decoding it.</remarks>
internal sealed class RuleMachine
{
    private readonly RuleProgram _program;
    private readonly Vec[] _registers;

    /// <param name="program">The compiled formulas.</param>
    /// <param name="parameters">The values of the parameters, followed by the length of a step.</param>
    /// <param name="tick">Any tick of the block.</param>
    public RuleMachine(RuleProgram program, double[] parameters, in Tick tick)
    {
        _program = program;
        Vectors = tick.Vectors;
        _registers = new Vec[program.Registers * Vectors];
        foreach (var (register, value) in parameters.Index().Concat(program.Numbers))
        {
            this[register].Fill(value);
        }

        Run(program.Setup, tick, step: 0);
    }

    public int Vectors { get; }

    public Span<Vec> this[int register] => _registers.AsSpan(register * Vectors, Vectors);

    /// <summary>Executes some instructions.</summary>
    /// <param name="code">The instructions.</param>
    /// <param name="tick">The current tick.</param>
    /// <param name="step">The number of the step, from 1. It selects the random numbers, whatever the tick.</param>
    [MethodImpl(MethodImplOptions.AggressiveOptimization)]
    public void Run(ImmutableArray<RuleInstruction> code, in Tick tick, long step)
    {
        foreach (var instruction in code)
        {
            var result = this[instruction.Result];
            if (instruction.Operation == RuleOperation.Uniform)
            {
                Draw(result, tick, unchecked((int)(step * _program.Draws + instruction.A)));
                continue;
            }

            var a = this[instruction.A];
            var b = this[instruction.B];
            var c = this[instruction.C];
            for (var i = 0; i < result.Length; i++)
            {
                result[i] = Apply(instruction.Operation, a[i], b[i], c[i]);
            }
        }
    }

    [MethodImpl(MethodImplOptions.NoInlining)]
    private static void Draw(Span<Vec> result, in Tick tick, int draw)
    {
        for (var i = 0; i < result.Length; i++)
        {
            result[i] = tick.PathUniform(draw, i);
        }
    }

    [MethodImpl(MethodImplOptions.AggressiveInlining)]
    private static Vec Apply(RuleOperation operation, Vec a, Vec b, Vec c) => operation switch
    {
        RuleOperation.Add => a + b,
        RuleOperation.Subtract => a - b,
        RuleOperation.Multiply => a * b,
        RuleOperation.Divide => a / b,
        RuleOperation.Less => KeepNaN(a, b, (a < b).ToIndicator()),
        RuleOperation.LessOrEqual => KeepNaN(a, b, (a <= b).ToIndicator()),
        RuleOperation.Equal => KeepNaN(a, b, Vec.Equal(a, b).ToIndicator()),
        RuleOperation.And => Choose(a, Choose(b, 1, 0), 0),
        RuleOperation.Or => Choose(a, 1, Choose(b, 1, 0)),
        RuleOperation.Not => Choose(a, 0, 1),
        RuleOperation.If => Choose(a, b, c),
        RuleOperation.Min => KeepNaN(a, b, Vec.Min(a, b)),
        RuleOperation.Max => KeepNaN(a, b, Vec.Max(a, b)),
        RuleOperation.Abs => Vec.Abs(a),
        RuleOperation.Sqrt => Vec.Sqrt(a),
        _ => ApplyFunction(operation, a, b),
    };

    [MethodImpl(MethodImplOptions.NoInlining)]
    private static Vec ApplyFunction(RuleOperation operation, Vec a, Vec b) => operation switch
    {
        RuleOperation.Exp => LaneMath.Exp(a),
        RuleOperation.Log => LaneMath.Log(a),
        RuleOperation.Pow => KeepNaN(a, b, Raise(a, b)),
        RuleOperation.Quantile => Gaussian.Inverse(a),
        _ => Vec.Select(a >= 0, -LaneMath.Expm1(-a), double.NaN),
    };

    /// <summary>Returns a power. A negative base needs a whole exponent.</summary>
    private static Vec Raise(Vec value, Vec exponent)
    {
        var isWhole = Vec.Equal(Vec.Floor(exponent), exponent);
        var isOdd = !Vec.Equal(2 * Vec.Floor(exponent / 2), exponent);
        var power = LaneMath.Pow(Vec.Select(isWhole, Vec.Abs(value), value), exponent);
        return Vec.Select((value < 0) & isWhole & isOdd, -power, power);
    }

    [MethodImpl(MethodImplOptions.AggressiveInlining)]
    private static Vec Choose(Vec condition, Vec ifTrue, Vec ifFalse) =>
        Vec.Select(condition > 0, ifTrue, Vec.Select(condition <= 0, ifFalse, double.NaN));

    /// <summary>Returns NaN where an operand is NaN, so that no test can turn it into "no loss".</summary>
    [MethodImpl(MethodImplOptions.AggressiveInlining)]
    private static Vec KeepNaN(Vec a, Vec b, Vec result) =>
        Vec.Select(Vec.Equal(a, a) & Vec.Equal(b, b), result, double.NaN);
}
