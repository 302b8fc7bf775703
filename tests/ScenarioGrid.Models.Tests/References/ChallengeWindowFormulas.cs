namespace ScenarioGrid.Models.Tests.References;

/// <summary>
/// Closed forms for the window of W blocks in which a rollup's claim can be challenged: the probability that the honest
/// side's transactions (moves) are not included in time, and the cost of the window.
/// </summary>
/// <remarks>
/// <para>
/// Sources: the binomial and Markov chain formulas were evaluated for this project. The base fee of full blocks follows
/// EIP-1559.
/// </para>
/// </remarks>
public static class ChallengeWindowFormulas
{
    /// <summary>Returns the probability (1 - p)^W that one transaction is not included within the window.</summary>
    /// <param name="p">Probability of inclusion per block, in [0, 1].</param>
    /// <param name="blocks">Length of the window W in blocks, at least 0.</param>
    public static double Miss(double p, double blocks) => LaneMath.Pow(1 - p, blocks);

    /// <summary>
    /// Returns the shortest window in which one transaction is missed with a probability of at most epsilon, which is
    /// ceil(ln epsilon / ln(1 - p)) blocks.
    /// </summary>
    /// <param name="p">Probability of inclusion per block, in (0, 1).</param>
    /// <param name="epsilon">Accepted probability of a miss, in (0, 1).</param>
    /// <exception cref="ArgumentOutOfRangeException">A value is outside its range.</exception>
    public static double Shortest(double p, double epsilon)
    {
        RequireInside(p, nameof(p));
        RequireInside(epsilon, nameof(epsilon));
        return Math.Ceiling(LaneMath.Log(epsilon) / LaneMath.Log1p(-p));
    }

    /// <summary>
    /// Returns the probability that fewer than <paramref name="moves"/> moves are included within the window, at no
    /// more than one move per block.
    /// </summary>
    /// <param name="moves">Number of moves that the honest side must make, at least 1.</param>
    /// <param name="blocks">Length of the window in blocks, at least 0.</param>
    /// <param name="p">Probability of inclusion per block, in [0, 1].</param>
    /// <remarks>
    /// The result is the lower tail of a binomial distribution, summed from 0 upwards.
    /// </remarks>
    public static double MissMoves(int moves, long blocks, double p)
    {
        ArgumentOutOfRangeException.ThrowIfLessThan(moves, 1);
        ArgumentOutOfRangeException.ThrowIfNegative(blocks);
        if (moves > blocks || p <= 0)
        {
            return 1;
        }

        if (p >= 1)
        {
            return 0;
        }

        var log = blocks * LaneMath.Log1p(-p);
        var logOdds = LaneMath.Log(p) - LaneMath.Log1p(-p);
        var miss = LaneMath.Exp(log);
        for (var i = 0; i < moves - 1; i++)
        {
            log += LaneMath.Log((blocks - i) / (i + 1.0)) + logOdds;
            miss += LaneMath.Exp(log);
        }

        return Math.Min(miss, 1);
    }

    /// <summary>
    /// Returns the probability of a miss if the chain switches between an open and a censored regime.
    /// </summary>
    /// <param name="regimes">Inclusion and transition probabilities of the two regimes.</param>
    /// <param name="blocks">Length of the window in blocks.</param>
    /// <param name="startsCensored">Regime of the first block.</param>
    public static double Miss(CensorshipRegimes regimes, long blocks, bool startsCensored)
    {
        ArgumentNullException.ThrowIfNull(regimes);
        var (open, censored) = startsCensored ? (0.0, 1.0) : (1.0, 0.0);
        for (var block = 0L; block < blocks; block++)
        {
            open *= 1 - regimes.OpenInclusion;
            censored *= 1 - regimes.CensoredInclusion;
            var next = open * (1 - regimes.Onset) + censored * regimes.End;
            censored = open * regimes.Onset + censored * (1 - regimes.End);
            open = next;
        }

        return open + censored;
    }

    /// <summary>
    /// Returns the base fee burned by n consecutive full blocks, in ETH. This is the cost of block stuffing.
    /// </summary>
    /// <param name="gasLimit">Gas per block.</param>
    /// <param name="baseFeeGwei">Base fee of the first block.</param>
    /// <param name="blocks">Number of full blocks.</param>
    public static double StuffingCost(double gasLimit, double baseFeeGwei, double blocks) =>
        gasLimit * baseFeeGwei * 1e-9 * (LaneMath.Pow(1.125, blocks) - 1) / 0.125;

    /// <summary>
    /// Returns the break-even fee of a fast withdrawal as a share of its value: the cost of capital, plus the fraud
    /// risk, plus the margin.
    /// </summary>
    /// <param name="ratePerYear">Cost of capital per year.</param>
    /// <param name="seconds">Time until the exit is final.</param>
    /// <param name="fraud">Probability that the exit never becomes final.</param>
    /// <param name="margin">Margin of the liquidity provider.</param>
    public static double FastExitFee(double ratePerYear, double seconds, double fraud, double margin) =>
        ratePerYear * seconds / Tick.SecondsPerYear + fraud + margin;

    /// <summary>Returns the expected cost of a window, L * exp(-k * W) + c * W.</summary>
    /// <param name="loss">Expected loss L with no window.</param>
    /// <param name="hazard">Rate k at which the probability of a miss decays, per unit of time.</param>
    /// <param name="cost">Cost c of a unit of time.</param>
    /// <param name="window">Window W.</param>
    public static double Cost(double loss, double hazard, double cost, double window) =>
        loss * LaneMath.Exp(-hazard * window) + cost * window;

    /// <summary>Returns the window with the lowest cost, max(0, ln(L * k / c) / k).</summary>
    /// <inheritdoc cref="Cost"/>
    public static double Cheapest(double loss, double hazard, double cost) =>
        Math.Max(0, LaneMath.Log(loss * hazard / cost) / hazard);

    private static void RequireInside(double value, string name)
    {
        if (!(value > 0 && value < 1))
        {
            throw new ArgumentOutOfRangeException(name, value, "must lie between 0 and 1");
        }
    }
}

/// <summary>
/// An open and a censored regime of transaction inclusion. In each block, inclusion is drawn first, and then the regime
/// of the next block.
/// </summary>
/// <param name="OpenInclusion">Probability of inclusion per block while open.</param>
/// <param name="CensoredInclusion">Probability of inclusion per block while censored.</param>
/// <param name="Onset">Probability per block that an open chain becomes censored.</param>
/// <param name="End">Probability per block that a censored chain opens.</param>
public sealed record CensorshipRegimes(double OpenInclusion, double CensoredInclusion, double Onset, double End)
{
    /// <summary>Share of blocks in the censored regime in the long run.</summary>
    public double CensoredShare => Onset + End > 0 ? Onset / (Onset + End) : 0;
}
