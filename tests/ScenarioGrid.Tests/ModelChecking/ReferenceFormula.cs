using System.Numerics;
using Values = System.Collections.Immutable.ImmutableSortedDictionary<string, System.Numerics.BigInteger>;

namespace ScenarioGrid.Tests.ModelChecking;

/// <summary>A formula as text for the checker, with its meaning as a plain function.</summary>
/// <remarks>It shares no code with the checker. All values are big integers, and conditions are 0 or 1. An undefined
/// evaluation throws <see cref="ArithmeticException"/>.</remarks>
internal sealed record ReferenceFormula(string Text, Func<Values, BigInteger> Evaluate)
{
    public bool IsTrue(Values values) => Evaluate(values) == 1;

    public static ReferenceFormula Number(BigInteger value) => new($"{value}", _ => value);

    public static ReferenceFormula Boolean(bool value) => new(value ? "true" : "false", _ => Bit(value));

    public static ReferenceFormula Name(string name) => new(name, values => values[name]);

    public static ReferenceFormula Element(string array, ReferenceFormula index) =>
        new($"{array}[{index.Text}]", values => values[KeyOf(array, index, values)]);

    /// <summary>Returns the key of a scalar, or of an array element that exists.</summary>
    public static string KeyOf(string name, ReferenceFormula? index, Values values)
    {
        var key = index is null ? name : $"{name}[{index.Evaluate(values)}]";
        return values.ContainsKey(key) ? key : throw new ArithmeticException($"{key} does not exist");
    }

    public static ReferenceFormula Not(ReferenceFormula operand) =>
        new($"(not {operand.Text})", values => Bit(!operand.IsTrue(values)));

    public static ReferenceFormula Negate(ReferenceFormula operand) =>
        new($"(- {operand.Text})", values => -operand.Evaluate(values));

    public static ReferenceFormula If(ReferenceFormula test, ReferenceFormula first, ReferenceFormula second) => new(
        $"if({test.Text}, {first.Text}, {second.Text})",
        values => test.IsTrue(values) ? first.Evaluate(values) : second.Evaluate(values));

    public static ReferenceFormula Chain(string symbol, params ReferenceFormula[] operands) => new(
        $"({string.Join($" {symbol} ", operands.Select(operand => operand.Text))})",
        values => Bit(symbol == "and" ? operands.All(o => o.IsTrue(values)) : operands.Any(o => o.IsTrue(values))));

    public static ReferenceFormula Binary(string symbol, ReferenceFormula left, ReferenceFormula right) => new(
        symbol is "min" or "max" ? $"{symbol}({left.Text}, {right.Text})" : $"({left.Text} {symbol} {right.Text})",
        values => Apply(symbol, left.Evaluate(values), right.Evaluate(values)));

    /// <summary>Creates a quantifier over 1..last. It evaluates its body for every value.</summary>
    public static ReferenceFormula Quantifier(string kind, string name, int last, ReferenceFormula body) => new(
        $"{kind}({name} in 1..{last}: {body.Text})",
        values =>
        {
            var count = Enumerable.Range(1, last).Count(i => body.IsTrue(values.SetItem(name, i)));
            return kind switch
            {
                "all" => Bit(count == last),
                "any" => Bit(count > 0),
                _ => count,
            };
        });

    private static BigInteger Apply(string symbol, BigInteger left, BigInteger right) => symbol switch
    {
        "+" => left + right,
        "-" => left - right,
        "*" => left * right,
        "/" => left / right,
        "%" => left % right,
        "min" => BigInteger.Min(left, right),
        "max" => BigInteger.Max(left, right),
        "=" => Bit(left == right),
        "!=" => Bit(left != right),
        "<" => Bit(left < right),
        "<=" => Bit(left <= right),
        ">" => Bit(left > right),
        ">=" => Bit(left >= right),
        _ => throw new ArgumentException(symbol),
    };

    private static BigInteger Bit(bool value) => value ? 1 : 0;
}
