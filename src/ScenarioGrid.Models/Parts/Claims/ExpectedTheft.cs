namespace ScenarioGrid.Models.Parts.Claims;

/// <summary>The expected loss of a value that can be stolen once: by random attacks at a rate, or by a simulated
/// theft.</summary>
/// <remarks>
/// <code>
/// expected = untaken (stolen + value (1 - exp(-rate h))),     untaken' = untaken exp(-rate h)
/// </code>
/// <para>Stolen is what the path lost in the tick, and value is what is left after that. The total never exceeds what
/// there was, however many attacks occur.</para>
/// </remarks>
public sealed class ExpectedTheft : Part
{
    /// <summary>Probability that no random attack has taken the value yet.</summary>
    public Lane<Fraction> Untaken { get; } = Lane.State<Fraction>(1);

    /// <summary>Value lost to attacks. Random ones count at their rate, and thefts on the path as simulated. Do not add
    /// stolen to it.</summary>
    [Bounds(0)] public Lane<Usd> ExpectedLoss { get; } = Lane.Output<Usd>(0, Over.Total);

    /// <summary>Computes the expected loss of one tick.</summary>
    /// <param name="i">The vector of paths.</param>
    /// <param name="value">Value that is still at risk, in USD.</param>
    /// <param name="rate">Random attacks per year, each of which takes all of it.</param>
    /// <param name="years">Length of the tick.</param>
    /// <param name="stolen">Value that the path lost in this tick, in USD.</param>
    public void Count(int i, Vec value, Vec rate, double years, Vec stolen = default)
    {
        var gone = Untaken[i] * -LaneMath.Expm1(rate * -years);
        ExpectedLoss[i] = gone * value + Untaken[i] * stolen;
        Untaken[i] -= gone;
    }
}
