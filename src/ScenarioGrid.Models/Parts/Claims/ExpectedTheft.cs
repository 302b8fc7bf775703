namespace ScenarioGrid.Models.Parts.Claims;

/// <summary>Thefts by the odds: what has been taken once is gone.</summary>
/// <remarks>
/// <code>
/// expected = value left (1 - exp(-rate h)),     left' = left exp(-rate h)
/// </code>
/// <para>So no more is lost than there was, however many attack.</para>
/// </remarks>
public sealed class ExpectedTheft : Part
{
    /// <summary>Chance that nobody has taken it yet.</summary>
    public Lane<Fraction> Untaken { get; } = Lane.State<Fraction>(1);

    /// <summary>Value lost to attacks on average, by the odds, whether any happens on a path or not.</summary>
    [Bounds(0)] public Lane<Usd> ExpectedLoss { get; } = Lane.Output<Usd>(0, Over.Total);

    /// <summary>Counts a time in which all of a value is taken at a rate per year.</summary>
    public void Count(int i, Vec value, Vec rate, double years)
    {
        var gone = Untaken[i] * -LaneMath.Expm1(rate * -years);
        ExpectedLoss[i] = gone * value;
        Untaken[i] -= gone;
    }
}
