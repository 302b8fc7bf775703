namespace ScenarioGrid.Models.Staking.Parts;

/// <summary>
/// Expected loss of a value that can be stolen only once, either by random attacks at a given rate or by a simulated
/// theft.
/// </summary>
/// <remarks>
/// <code>
/// expected loss = survival * (stolen + value * (1 - exp(-rate * h)))
/// next survival = survival * exp(-rate * h)
/// </code>
/// <para>
/// Here h is the tick length, and survival is the probability that no random attack has taken the value yet. The path
/// lost the amount stolen in the tick, and value is the amount left afterwards. The total never exceeds the original
/// value, however many attacks occur.
/// </para>
/// </remarks>
public sealed class ExpectedTheft : Part
{
    /// <summary>Probability that no random attack has taken the value yet.</summary>
    public Lane<Fraction> SurvivalProbability { get; } = Lane.State<Fraction>(1);

    /// <summary>
    /// Expected value lost to attacks. Random attacks are counted at their rate, and thefts on the path as simulated.
    /// It already includes the stolen value, so do not add the two.
    /// </summary>
    [ExpectedLoss] [Bounds(0)] public Lane<Usd> ExpectedLoss { get; } = Lane.Output<Usd>(0, Aggregation.Total);

    /// <summary>Computes the expected loss of one tick.</summary>
    /// <param name="i">The vector of paths.</param>
    /// <param name="value">Value that can still be stolen, in USD.</param>
    /// <param name="rate">Random attacks per year, each of which takes the whole value.</param>
    /// <param name="years">Length of the tick, in years.</param>
    /// <param name="stolen">Value that the path lost in this tick, in USD.</param>
    public void Accumulate(int i, Vec value, Vec rate, double years, Vec stolen = default)
    {
        var theftProbability = SurvivalProbability[i] * -LaneMath.Expm1(rate * -years);
        ExpectedLoss[i] = theftProbability * value + SurvivalProbability[i] * stolen;
        SurvivalProbability[i] -= theftProbability;
    }
}
