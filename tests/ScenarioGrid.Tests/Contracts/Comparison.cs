using System.Text.Json;
using static System.FormattableString;

namespace ScenarioGrid.Tests.Contracts;

/// <summary>The differences between ScenarioGrid and the contracts in one group of recorded cases.</summary>
/// <param name="bound">The largest relative difference that is accepted.</param>
internal sealed class Comparison(double bound)
{
    private readonly List<string> _failures = [];
    private readonly HashSet<object> _cases = new(ReferenceEqualityComparer.Instance);

    public double Bound => bound;

    public int Cases => _cases.Count;

    public double LargestDifference { get; private set; }

    /// <summary>One line for each value that is outside the bound.</summary>
    public IReadOnlyList<string> Failures => _failures;

    /// <summary>Compares a value.</summary>
    /// <param name="recordedCase">The case, which a failure prints.</param>
    /// <param name="quantity">The name of the value.</param>
    /// <param name="expected">The contracts' value.</param>
    /// <param name="actual">ScenarioGrid's value.</param>
    /// <param name="scale">The amount to which the difference is related. By default it is the expected value.</param>
    /// <param name="rounding">An absolute difference that the contracts' integers explain.</param>
    public void Add(
        object recordedCase, string quantity, double expected, double actual, double? scale = null, double rounding = 0)
    {
        _cases.Add(recordedCase);
        var excess = Math.Max(Math.Abs(actual - expected) - rounding, 0);
        var difference = excess == 0 ? 0 : excess / Math.Abs(scale ?? expected);
        LargestDifference = Math.Max(LargestDifference, difference);
        if (!(difference <= bound))
        {
            var input = JsonSerializer.Serialize(recordedCase);
            _failures.Add(Invariant($"{quantity} is {actual} instead of {expected}, which differs by {difference:G2} ")
                + Invariant($"with a bound of {bound}, in {input}"));
        }
    }

    /// <summary>Compares which actions are possible.</summary>
    public void Add(object recordedCase, string subject, Availability expected, Availability actual)
    {
        static double ToNumber(bool value) => value ? 1 : 0;
        Add(recordedCase, $"{subject}: can borrow", ToNumber(expected.CanBorrow), ToNumber(actual.CanBorrow), 1);
        Add(recordedCase, $"{subject}: can liquidate", ToNumber(expected.CanLiquidate), ToNumber(actual.CanLiquidate),
            scale: 1);
    }
}
