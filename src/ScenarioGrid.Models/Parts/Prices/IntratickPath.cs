namespace ScenarioGrid.Models.Parts.Prices;

/// <summary>The path of a market's log price within a tick, for oracles that react within it.</summary>
/// <remarks>
/// <para>
/// The path is a straight line plus at most one jump. The jump happens at a uniformly distributed time, which all
/// oracles share. Relative to the price at the end of the tick, the log price at an earlier time is:
/// </para>
/// <code>
/// offset(age) = -rate * age - (jump, if age exceeds the age of the jump)
/// </code>
/// <para>
/// The market reports its jumps. Any other move also counts as a jump if it is more than four standard deviations
/// beyond what the move in the previous tick explains, so a jump is never spread over the tick.
/// </para>
/// <para>Source of the threshold: C. Mancini, "Non-parametric threshold estimation for models with stochastic diffusion
/// coefficient and jumps", Scandinavian Journal of Statistics 36 (2009).</para>
/// </remarks>
/// <param name="slot">Route to the market.</param>
public sealed class IntratickPath(string slot) : Part
{
    // The markets use the shared random streams 8001 to 8009.
    private const int JumpTimeDraw = 8010;
    private const double MaxDeviations = 4;

    /// <summary>Factor by which a gradual move can accelerate from one tick to the next.</summary>
    private const double MaxAcceleration = 2;

    /// <summary>Jump of the market's log price in this tick, or 0 if the market does not report its jumps.</summary>
    public Lane<Number> MarketJump { get; } = Lane.Input<Number>(slot + ".logJump?", fallback: 0);

    /// <summary>Annualised variance of the market price, excluding jumps.</summary>
    public Lane<PerYear> MarketVariance { get; } = Lane.Input<PerYear>(slot + ".diffusionVariance?", fallback: 0);

    /// <summary>Log price at the end of the previous tick.</summary>
    public Lane<Number> PreviousLogPrice { get; } = Lane.State<Number>();

    /// <summary>Change of the log price per second in the previous tick, including jumps.</summary>
    public Lane<Number> PreviousRate { get; } = Lane.State<Number>();

    /// <summary>Returns the paths on which a move is gradual, given the move that the earlier trend implies.</summary>
    public static Mask ContinuesTrend(Vec move, Vec trend, Vec tolerance) =>
        (move <= MaxAcceleration * Vec.Max(trend, 0) + tolerance)
        & (move >= MaxAcceleration * Vec.Min(trend, 0) - tolerance);

    /// <summary>Returns the path that ends at the given log price. Call it once per tick.</summary>
    public TickPath Advance(in Tick tick, int i, Vec logPrice)
    {
        var move = logPrice - PreviousLogPrice[i];
        var volatility = Vec.Sqrt(Vec.Max(MarketVariance[i], 0) * (1 / Tick.SecondsPerYear));
        var tolerance = MaxDeviations * Math.Sqrt(tick.Seconds) * volatility;
        var isGradual = ContinuesTrend(move - MarketJump[i], PreviousRate[i] * tick.Seconds, tolerance);

        // A price that did not move has no jump, whatever the market reports.
        var jump = Vec.Select(isGradual & !Vec.Equal(move, 0), MarketJump[i], move);
        var jumpAge = Vec.Equal(jump, 0).All ? 0 : tick.Seconds * tick.SharedUniform(JumpTimeDraw, i);
        PreviousLogPrice[i] = logPrice;
        PreviousRate[i] = move * (1 / tick.Seconds);
        return new TickPath((move - jump) * (1 / tick.Seconds), jump, jumpAge, volatility);
    }
}

/// <summary>The path of a log price within one tick. Ages are in seconds before the end of the tick.</summary>
/// <param name="Rate">Gradual change per second.</param>
/// <param name="Jump">Size of the jump, or 0.</param>
/// <param name="JumpAge">Age of the jump. It has no meaning without a jump.</param>
/// <param name="Volatility">Standard deviation of the diffusion over one second.</param>
public readonly record struct TickPath(Vec Rate, Vec Jump, Vec JumpAge, Vec Volatility)
{
    /// <summary>Returns the expected log price at an age, minus the log price at the end of the tick.</summary>
    public Vec OffsetAt(Vec age) => -(Rate * age + Vec.Where(age > JumpAge, Jump));

    /// <summary>Returns the mean of <see cref="OffsetAt"/> from an age back over the given number of seconds.</summary>
    public Vec MeanOffset(Vec age, double seconds) =>
        -(Rate * (age + 0.5 * seconds) + Jump * Vec.Clamp((age + seconds - JumpAge) * (1 / seconds), 0, 1));
}
