using System.Numerics;
using System.Runtime.CompilerServices;

namespace ScenarioGrid.ModelChecking;

/// <summary>An undefined evaluation in a reachable state. It is reported with the trace to that state.</summary>
internal sealed class EvaluationException(string code, string message) : Exception(message)
{
    /// <summary>One of <c>range</c>, <c>index</c>, <c>division</c> and <c>assignment</c>.</summary>
    public string Code { get; } = code;

    /// <summary>Creates the finding for this error.</summary>
    /// <param name="source">The property or action that was being evaluated.</param>
    /// <param name="trace">An execution that ends in the state in which it is undefined.</param>
    public RuleOutcome ToOutcome(string source, IReadOnlyList<TraceStep> trace) =>
        new(RuleKind.Error, Code, $"in {source}: {Message}", false, trace);
}

/// <summary>Run-time checks that compiled formulas call where range analysis cannot rule out an error.</summary>
/// <remarks>The methods that start with "Wide" are for values that may not fit in 64 bits.</remarks>
internal static class CheckedOperations
{
    [MethodImpl(MethodImplOptions.AggressiveInlining)]
    public static long Divisor(long value) => value != 0 ? value : throw DivisionByZero();

    public static BigInteger WideDivisor(BigInteger value) => !value.IsZero ? value : throw DivisionByZero();

    [MethodImpl(MethodImplOptions.AggressiveInlining)]
    public static long Index(long index, long min, long max, string array) =>
        index >= min && index <= max ? index : throw InvalidIndex(index, min, max, array);

    public static long WideIndex(BigInteger index, long min, long max, string array) =>
        index >= min && index <= max ? (long)index : throw InvalidIndex(index, min, max, array);

    [MethodImpl(MethodImplOptions.AggressiveInlining)]
    public static long Value(long value, long min, long max, string variable) =>
        value >= min && value <= max ? value : throw InvalidValue(value, min, max, variable);

    public static long WideValue(BigInteger value, long min, long max, string variable) =>
        value >= min && value <= max ? (long)value : throw InvalidValue(value, min, max, variable);

    /// <summary>Returns a word of the state with one field replaced.</summary>
    [MethodImpl(MethodImplOptions.AggressiveInlining)]
    public static ulong Store(ulong word, int shift, ulong mask, ulong bits) =>
        (word & ~(mask << shift)) | (bits << shift);

    /// <summary>Replaces a field that the same action may have assigned already. The values must agree.</summary>
    public static ulong StoreOnce(ulong word, int shift, ulong mask, ulong bits, ref ulong assigned, string variable)
    {
        var result = Store(word, shift, mask, bits);
        if (((result ^ word) & assigned) != 0)
        {
            throw new EvaluationException("assignment", $"{variable} is assigned two different values at once");
        }

        assigned |= mask << shift;
        return result;
    }

    private static EvaluationException DivisionByZero() => new("division", "division by zero");

    private static EvaluationException InvalidIndex(BigInteger index, long min, long max, string array) => new(
        "index", FormattableString.Invariant($"{array}[{index}] does not exist; the index must be in {min}..{max}"));

    private static EvaluationException InvalidValue(BigInteger value, long min, long max, string variable) => new(
        "range", FormattableString.Invariant($"{variable} is assigned {value}, outside its range {min}..{max}"));
}
