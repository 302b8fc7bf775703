namespace ScenarioGrid.Models.Bridges.Parts;

/// <summary>The expected number of random thefts from a system that starts open and pauses after each theft.</summary>
/// <remarks>
/// <para>
/// The thefts are a renewal process. With a constant rate r, their expected number until the time T is the sum over k
/// of P(k, r * (T - (k - 1) * pause)), where P is the regularised lower incomplete gamma function. The rate can change,
/// so this part follows the probability A that the system is open:
/// </para>
/// <code>
/// thefts per second = r * A(t)
/// dA / dt           = thefts per second at (t - pause) - thefts per second at t
/// </code>
/// <para>
/// The start of a pause is rounded down to a 64th of its length. If the horizon exceeds 16 pauses, their length is
/// exponentially distributed instead. With a constant rate, neither method understates the sum, and both are within 7 %
/// of it. The exception is a horizon that ends just after a multiple of the pause, if r * pause exceeds about 30.
/// The next theft is then counted up to a 64th of the pause too early.
/// </para>
/// <para>Source: Cox, "Renewal Theory" (1962), for a counter with a fixed dead time.</para>
/// </remarks>
/// <param name="pauseTime">Duration of the pause in seconds.</param>
public sealed class RepeatedThefts(double pauseTime) : Part
{
    private const int Bins = 64;

    /// <summary>Longest horizon, in pauses, for which pauses are followed in bins.</summary>
    private const double MaxBinnedPauses = 16;

    /// <summary>Probability that no random theft has paused the system.</summary>
    public Lane<Number> OpenProbability { get; } = Lane.State<Number>(1);

    /// <summary>Probability that the system is in a pause that began in each of the latest bins of time.</summary>
    public Lane<Number> PauseProbability { get; } = Lane.State<Number>(0, Bins);

    /// <summary>Advances by one tick, and returns its expected number of thefts.</summary>
    /// <param name="tick">The current tick.</param>
    /// <param name="i">The vector of paths.</param>
    /// <param name="rate">Thefts per second while the system is open.</param>
    public Vec Advance(in Tick tick, int i, Vec rate)
    {
        if (pauseTime <= 0)
        {
            return rate * tick.Seconds;
        }

        return tick.Horizon > MaxBinnedPauses * pauseTime
            ? AdvanceWithExponentialPauses(tick, i, rate)
            : AdvanceInBins(tick, i, rate);
    }

    private Vec AdvanceWithExponentialPauses(in Tick tick, int i, Vec rate)
    {
        var longRunProbability = 1 / (1 + rate * pauseTime);
        var relaxationTime = pauseTime * longRunProbability;
        var fall = (longRunProbability - OpenProbability[i]) * LaneMath.Expm1(-tick.Seconds / relaxationTime);
        OpenProbability[i] -= fall;
        return rate * Vec.Max(longRunProbability * tick.Seconds + fall * relaxationTime, 0);
    }

    private Vec AdvanceInBins(in Tick tick, int i, Vec rate)
    {
        var binSeconds = pauseTime / Bins;
        var total = Vec.Zero;
        for (var bin = (int)(tick.Start / binSeconds); bin * binSeconds < tick.End; bin++)
        {
            ref var paused = ref PauseProbability[bin % Bins, i];
            if (bin * binSeconds >= tick.Start)
            {
                OpenProbability[i] += paused;
                paused = 0;
            }

            var seconds = Math.Min((bin + 1) * binSeconds, tick.End) - Math.Max(bin * binSeconds, tick.Start);
            var thefts = OpenProbability[i] * -LaneMath.Expm1(-rate * Math.Max(seconds, 0));
            OpenProbability[i] -= thefts;
            paused += thefts;
            total += thefts;
        }

        return total;
    }
}
