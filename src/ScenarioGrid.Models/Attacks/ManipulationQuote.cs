using ScenarioGrid.Models.Attacks.Parts;
using ScenarioGrid.Models.Formulas.Security;

namespace ScenarioGrid.Models.Attacks;

/// <summary>The first round that a <see cref="TwapManipulation"/> with ample funds plans at the start.</summary>
/// <param name="Multiple">The multiple of the fair price that the oracle reaches.</param>
/// <param name="HoldSeconds">The time for which the spot price is held.</param>
/// <param name="Gain">The victims' loss in USD.</param>
/// <param name="Cost">The cost of the trades in USD.</param>
/// <param name="Capital">
/// The funds for the trades plus the collateral of the largest loan, in USD. That loan can fund the others.
/// </param>
internal sealed record ManipulationQuote(double Multiple, double HoldSeconds, double Gain, double Cost, double Capital)
{
    /// <summary>The multiple of the spot price up to which venues publish their depth.</summary>
    private const double MaxQuotedMultiple = 10;

    /// <summary>A target multiple that selects the downward direction.</summary>
    private const double DownwardMultiple = 0.5;

    /// <summary>True if a venue without a known curve is pushed beyond the depth that it publishes.</summary>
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
    public static ManipulationQuote? Find(IWiredInstance attack, PushVictims others) => Find(attack, others, []);

    /// <summary>Returns the same for a downward push.</summary>
    public static ManipulationQuote? FindDownward(IWiredInstance attack, PushVictims others) =>
        Find(attack, others, [("targetMultiple", DownwardMultiple)]);

    /// <summary>Returns the cheapest push to the attack's target multiple, which waits out a rate limit.</summary>
    public static ManipulationQuote? FindWithoutVictim(IWiredInstance attack, PushVictims others)
    {
        (string, double)[] fixedSize = [("sizing", (int)PushSizing.Fixed)];
        if (attack.Start() is not TwapManipulation written || written.OracleRateLimit[0][0] <= 0)
        {
            return Find(attack, others, fixedSize);
        }

        var hours = LaneMath.Log(written.TargetMultiple) / written.OracleRateLimit[0][0];
        var hold = written.OracleWindow[0][0] + hours * TimeSpan.SecondsPerHour;
        var longestHold = EconomicRoutes.Maximise(attack, "holdTime").Value;
        var patient = attack.Start([.. fixedSize, ("holdTime", Math.Min(hold, longestHold))]);
        return patient is TwapManipulation slow ? Create(slow, others) : null;
    }

    private static TwapManipulation? StartFunded(IWiredInstance attack, params (string, double)[] changes) =>
        (TwapManipulation?)attack.Start(
            [EconomicRoutes.Maximise(attack, "budget"), EconomicRoutes.Maximise(attack, "collateral"), .. changes]);

    private static ManipulationQuote? Find(IWiredInstance attack, PushVictims others, (string, double)[] changes)
    {
        if (StartFunded(attack, changes) is not { } written)
        {
            return null;
        }

        var variants = ListOtherHolds(written).Select(hold => StartFunded(attack, [.. changes, ("holdTime", hold)]));
        var quotes = variants.OfType<TwapManipulation>().Prepend(written).Select(variant => Create(variant, others));
        var byProfit = quotes.OrderByDescending(quote => quote.IsReachable)
            .ThenByDescending(quote => Math.Max(quote.Gain - quote.Cost, 0));
        return byProfit.ThenByDescending(quote => quote.Gain / quote.Cost).ThenBy(quote => quote.Cost).First();
    }

    private static List<double> ListOtherHolds(TwapManipulation attack)
    {
        // A proposer cannot choose how many consecutive blocks it gets.
        var isProposer =
            attack.SpotManipulation.Regime is ArbitrageRegime.ProposerControl or ArbitrageRegime.SingleBlock;
        if (isProposer || attack.PinnedTactics.Contains("holdTime"))
        {
            return [];
        }

        // Just over half the window suits a median, and three windows suit an exponential or rate-limited average.
        var window = attack.OracleWindow[0][0];
        var block = attack.SpotManipulation.BlockSeconds(0)[0];
        List<double> holds = [block, window / 2 + block, window, 3 * window];

        // If depth ends or thins out, the cheapest hold is the shortest one that reaches the target.
        var hasLadder = attack.SpotManipulation.Trader.Sales.HasLadder[0].Any;
        for (var hold = 2 * block; hasLadder && hold < window / 2; hold *= 2)
        {
            holds.Add(hold);
        }

        return holds;
    }

    private static ManipulationQuote Create(TwapManipulation attack, PushVictims victims)
    {
        var hold = attack.PlannedHold(0)[0];
        (string, double)[] samePush = [("targetMultiple", attack.TargetMultiple), ("holdTime", hold)];
        var others = victims.Attacks.Select(
            other => StartFunded(other.Attack, [.. samePush, ("passThrough", other.PassThrough)]));
        var estimator = new Estimator(attack, [.. others.OfType<TwapManipulation>()], victims.Loans);
        var push = estimator.Estimate(attack.TargetMultiple);
        if (!attack.IsSizeFixed)
        {
            var best = PushSizes.Find(estimator, attack.TargetMultiple > 1, PushGoal.Profit, acceptedLoss: 0);
            push = best.Gain[0] > 0 ? best : push;
        }

        var rateLimits = attack.OracleMoveLimit[0] + attack.OracleRateLimit[0]
            + estimator.Others.Append(attack).Max(other => other.LenderRateLimit[0][0]);
        var spotMove = Math.Max(push.SpotMultiple[0], 1 / push.SpotMultiple[0]);
        var collateral = estimator.Others.Append(attack).Select(other => other.EstimateAtStart(push.Multiple).Pledge[0])
            .Concat(victims.Loans.Select(loan => loan.Evaluate(push.Multiple).Collateral[0])).Max();
        var capital = attack.EstimateAtStart(push.Multiple).Trades[0] + collateral;
        var trading = attack.SpotManipulation;
        var usesLadder = trading.Trader.Sales.HasLadder[0].Any && trading.TargetPool.Shape is null;
        return new(push.Multiple[0], hold, push.Gain[0], push.Cost[0], capital)
        {
            IsReachable = push.IsReachable.ToIndicator()[0] > 0,
            IsRateLimited = rateLimits[0] > 0,
            IsExtrapolated = spotMove > MaxQuotedMultiple && usesLadder,
            NeedsProposals = trading.Regime == ArbitrageRegime.ProposerControl,
        };
    }

    /// <summary>An attack's estimates without a limit on its budget, plus the gains at further victims.</summary>
    private sealed record Estimator(
        TwapManipulation Attack, List<TwapManipulation> Others, IReadOnlyList<UnderpricedLoan> Loans) : IPushEstimator
    {
        public PushEstimate Estimate(Vec multiple)
        {
            var push = Attack.EstimateAtStart(multiple).Push;
            var gains = Others.Select(other => other.EstimateAtStart(push.Multiple).Push.Gain)
                .Concat(Loans.Select(loan => loan.Evaluate(push.Multiple).Gain));
            return push with { Gain = gains.Aggregate(push.Gain, (sum, gain) => sum + gain), IsAffordable = true };
        }
    }
}
