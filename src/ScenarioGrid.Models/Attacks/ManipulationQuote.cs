using ScenarioGrid.Models.Attacks.Parts;
using ScenarioGrid.Models.Formulas.Security;

namespace ScenarioGrid.Models.Attacks;

/// <summary>The first round that a <see cref="TwapManipulation"/> with ample funds plans at the start.</summary>
/// <param name="Multiple">The multiple of the fair price that the oracle reaches.</param>
/// <param name="HoldSeconds">The time for which the spot price is held.</param>
/// <param name="Gain">The victims' loss in USD.</param>
/// <param name="Cost">The cost of the trades in USD.</param>
/// <param name="Capital">The funds for the trades plus the collateral posted, in USD.</param>
internal sealed record ManipulationQuote(double Multiple, double HoldSeconds, double Gain, double Cost, double Capital)
{
    /// <summary>The multiple of the spot price up to which venues publish their depth.</summary>
    private const double MaxQuotedMultiple = 10;

    /// <summary>True if the spot price leaves the range for which the venue publishes its depth.</summary>
    public bool IsExtrapolated { get; private init; }

    /// <summary>True if the oracle can be brought to the multiple.</summary>
    public bool IsReachable { get; private init; }

    /// <summary>True if an oracle limits its change per block or per hour.</summary>
    public bool IsRateLimited { get; private init; }

    /// <summary>True if the attacker must propose every block of the hold.</summary>
    public bool NeedsProposals { get; private init; }

    /// <summary>
    /// Returns the most profitable round or, if none pays, the one with the highest ratio of gain to cost. The result
    /// is null if the attack does not fit the instances in its slots.
    /// </summary>
    public static ManipulationQuote? Find(IWiredInstance attack, params (string, double)[] changes)
    {
        var parameters = (TwapManipulation.Parameters)attack.Parameters;
        (string, double)[] values =
            [EconomicRoutes.Maximise(attack, "budget"), EconomicRoutes.Maximise(attack, "collateral"), .. changes];
        if (attack.Start(values) is not TwapManipulation written)
        {
            return null;
        }

        var variants = ListOtherHolds(written).Select(hold => attack.Start([.. values, ("holdTime", hold)]));
        var quotes = variants.OfType<TwapManipulation>().Prepend(written)
            .Select(variant => Create(variant, parameters.TargetMultiple.Value));
        var byProfit = quotes.OrderByDescending(quote => quote.IsReachable)
            .ThenByDescending(quote => Math.Max(quote.Gain - quote.Cost, 0));
        return byProfit.ThenByDescending(quote => quote.Gain / quote.Cost).ThenBy(quote => quote.Cost).First();
    }

    /// <summary>Returns the cheapest push to the attack's target multiple, which waits out a rate limit.</summary>
    public static ManipulationQuote? FindWithoutVictim(IWiredInstance attack)
    {
        if (attack.Start() is not TwapManipulation written || written.OracleRateLimit[0][0] <= 0)
        {
            return Find(attack);
        }

        var target = ((TwapManipulation.Parameters)attack.Parameters).TargetMultiple.Value;
        var hours = LaneMath.Log(target) / written.OracleRateLimit[0][0];
        var hold = written.OracleWindow[0][0] + hours * TimeSpan.SecondsPerHour;
        var longestHold = EconomicRoutes.Maximise(attack, "holdTime").Value;
        var patient = attack.Start(("holdTime", Math.Min(hold, longestHold)));
        return patient is TwapManipulation slow ? Create(slow, target) : null;
    }

    private static double[] ListOtherHolds(TwapManipulation attack)
    {
        // A proposer cannot choose how many consecutive blocks it gets.
        var isProposer =
            attack.SpotManipulation.Regime is ArbitrageRegime.ProposerControl or ArbitrageRegime.SingleBlock;
        if (isProposer || attack.PinnedTactics.Contains("holdTime"))
        {
            return [];
        }

        // One block suits a venue whose liquidity ends, just over half the window suits a median, and three windows
        // suit an exponential or rate-limited average.
        var window = attack.OracleWindow[0][0];
        var block = attack.SpotManipulation.BlockSeconds(0)[0];
        return [block, window / 2 + block, window, 3 * window];
    }

    private static ManipulationQuote Create(TwapManipulation attack, double targetMultiple)
    {
        var estimator = new Estimator(attack);
        var push = estimator.Estimate(targetMultiple);
        if (!attack.IsSizeFixed)
        {
            var best = PushSizes.Find(estimator, targetMultiple > 1, PushGoal.Profit, acceptedLoss: 0);
            push = best.Gain[0] > 0 ? best : push;
        }

        var rateLimits = attack.OracleMoveLimit[0] + attack.OracleRateLimit[0] + attack.LenderRateLimit[0];
        var spotMove = Math.Max(push.SpotMultiple[0], 1 / push.SpotMultiple[0]);
        var capital = attack.EstimateAtStart(push.Multiple).Capital;
        return new(push.Multiple[0], attack.PlannedHold(0)[0], push.Gain[0], push.Cost[0], capital[0])
        {
            IsReachable = push.IsReachable.ToIndicator()[0] > 0,
            IsRateLimited = rateLimits[0] > 0,
            IsExtrapolated = spotMove > MaxQuotedMultiple && attack.SpotManipulation.Trader.Sales.HasLadder[0].Any,
            NeedsProposals = attack.SpotManipulation.Regime == ArbitrageRegime.ProposerControl,
        };
    }

    /// <summary>The attack's estimates without a limit on its budget.</summary>
    private readonly struct Estimator(TwapManipulation attack) : IPushEstimator
    {
        /// <summary>Spot multiple from which a plan may have been clamped, so that it misses its target.</summary>
        private const double MaxSpotMultiple = 1e17;

        public PushEstimate Estimate(Vec multiple)
        {
            var push = attack.EstimateAtStart(multiple).Push;
            var isInRange = Vec.Max(push.SpotMultiple, 1 / push.SpotMultiple) < MaxSpotMultiple;
            return push with { IsReachable = push.IsReachable & isInRange, IsAffordable = true };
        }
    }
}
