using ScenarioGrid.Models.Formulas.Amm;
using ScenarioGrid.Models.Formulas.Routing;
using ScenarioGrid.Models.Parts.Trading;

namespace ScenarioGrid.Models.Attacks;

/// <summary>Method by which the attacker obtains votes.</summary>
public enum VoteSource
{
    /// <summary>Tokens are bought at the venue and sold after the vote.</summary>
    Bought,

    /// <summary>Tokens are borrowed and repaid in one transaction (a flash loan).</summary>
    Borrowed,

    /// <summary>Token holders are paid for their votes and keep their tokens.</summary>
    Bribed,
}

/// <summary>Governance attack that acquires enough votes to pass a proposal that drains the treasury.</summary>
/// <remarks>
/// <para>
/// The attacker needs n tokens, which is (1 + margin) times the votes that pass a proposal at median turnout. P is the
/// token price, phi the venue's fee, and sigma the daily volatility. The venue's pool holds X tokens and Y dollars.
/// </para>
/// <code>
/// gain         = passProbability * retainedShare * treasury
/// single order = Y * n / ((X - n) * (1 - phi))
/// gradual      = P * n * (1 + sigma * sqrt(n / dailyVolume)) * (1 + buyImpact) / (1 - phi)
/// resale       = P * n * (1 - fall) * (1 - phi) / (1 + buyImpact)
///
/// source       capital                        cost
/// bought       min(single order, gradual)     capital - resale
/// borrowed     0                              P * n * loanFee
/// bribed       P * n * bribe                  P * n * bribe
/// </code>
/// <para>
/// The attack starts if the gain exceeds the cost and the capital is within the budget. Borrowed votes are useless
/// unless votes count immediately. A gradual purchase must finish within maxWait. It is a steady flow that is limited
/// by volumeShare, and by buyImpact in each block. The market price rises with the square root of the attacker's
/// holding. The attacker makes the proposal once the votes are held. After it has failed, been vetoed or been executed,
/// the attacker sells as fast as buyImpact and the recovery of the venue allow.
/// </para>
/// <para>
/// The capital is not a cost, because the tokens are resold. They sell for less once the attack is public, and the
/// component applies that price fall to the token's market.
/// </para>
/// <para>
/// The attacker is assumed to know the median turnout, but not the turnout of the actual vote.
/// </para>
/// <para>Sources: Compound, July 2024 (682,191 bought votes for, 633,636 against, the token 6 % lower); Beanstalk,
/// April 2022 (1bn USD borrowed for a transaction); Tóth and others, "Anomalous price impact and the critical nature
/// of liquidity in financial markets" (2011), for the square root.</para>
/// </remarks>
[Component("vote-buying", Family.Attacks)]
public sealed class VoteBuying(VoteBuying.Parameters p) : Attack
{
    public sealed record Parameters
    {
        /// <summary>Initial cash.</summary>
        [Bounds(0, 1e11), AttackResource] public Quantity<Usd> Budget { get; init; } = new(50e6);

        /// <summary>Method by which the attacker obtains votes.</summary>
        public VoteSource Source { get; init; }

        /// <summary>Safety margin above the votes that pass a proposal at median turnout (Compound: 7.7 %).</summary>
        [Bounds(0, 10)] public Quantity<Fraction> Margin { get; init; } = new(0.1);

        /// <summary>Fall in the token price once the attack is public (Compound: 6 %).</summary>
        [Sourced("Compound, July 2024", IsEstimate = true)]
        [Bounds(0, 0.99)] public Quantity<Fraction> Fall { get; init; } = new(0.06);

        /// <summary>Maximum price impact accepted per block of buying or selling (assumed, not calibrated).</summary>
        [Bounds(0.0001, 0.5)] public Quantity<Fraction> BuyImpact { get; init; } = new(0.005);

        /// <summary>Daily trading volume of the whole market, in tokens (assumed, not calibrated).</summary>
        [Bounds(1, 1e15)] public Quantity<Token> DailyVolume { get; init; } = new(1e6);

        /// <summary>
        /// Share of the daily volume that the attacker can buy without being noticed (assumed, not calibrated).
        /// </summary>
        [Bounds(0.001, 1)] public Quantity<Fraction> VolumeShare { get; init; } = new(0.2);

        /// <summary>Maximum time that the attacker allows for acquiring the votes (assumed, not calibrated).</summary>
        [Bounds(0, 315_360_000)] public Quantity<Second> MaxWait { get; init; } = new(2_592_000);

        /// <summary>Flash loan fee (Aave: 0.05 %).</summary>
        [Sourced("Aave")]
        [Bounds(0, 0.1)] public Quantity<Fraction> LoanFee { get; init; } = new(0.0005);

        /// <summary>
        /// Bribe per vote as a share of the token price. It equals the price fall that holders expect (assumed, not
        /// calibrated).
        /// </summary>
        [Bounds(0, 1)] public Quantity<Fraction> Bribe { get; init; } = new(0.06);

        /// <summary>
        /// Share of the treasury's value that the attacker retains after selling it (assumed, not calibrated).
        /// </summary>
        [Bounds(0, 1)] public Quantity<Fraction> RetainedShare { get; init; } = new(0.8);
    }

    /// <summary>Cost assigned to a purchase that is not possible.</summary>
    public const double Unaffordable = 1e15;

    private const double Waiting = 0;
    private const double Acquiring = 1;
    private const double Proposing = 2;
    private const double Selling = 3;
    private const double SecondsPerDay = 86_400;

    /// <summary>Funds in USD below which the budget counts as spent.</summary>
    private const double MinFunds = 1;

    /// <summary>
    /// Index of the price range farthest from the spot price. The venue's liquidity up to this range is approximated by
    /// a constant product pool.
    /// </summary>
    private const int LastBin = LiquidityLadder.ExtendedBins - 1;

    private readonly double _logFall = LaneMath.Log1p(-p.Fall);

    /// <summary>Number of votes needed to pass a proposal.</summary>
    public Lane<Token> VotesNeeded { get; } = Lane.Input<Token>("governance.votesNeeded");

    /// <summary>True if tokens held only at the moment of the proposal can vote.</summary>
    public FlagLane CountsAtOnce { get; } = FlagLane.Input("governance.countsAtOnce");

    /// <summary>Probability that a malicious proposal is not stopped.</summary>
    public Lane<Fraction> PassProbability { get; } = Lane.Input<Fraction>("governance.passProbability");

    /// <summary>Time from a proposal to its execution.</summary>
    public Lane<Second> ExecutionDelay { get; } = Lane.Input<Second>("governance.executionDelay");

    /// <summary>Value that a malicious proposal can steal.</summary>
    public Lane<Usd> Prize { get; } = Lane.Input<Usd>("governance.prize");

    /// <summary>Value stolen through malicious proposals.</summary>
    [ExclusiveReader] public Lane<Usd> Stolen { get; } = Lane.Input<Usd>("governance.stolen");

    /// <summary>True while the proposal is open.</summary>
    public FlagLane IsPending { get; } = FlagLane.Input("governance.isPending");

    /// <summary>Market price of the token, or 0 without a market.</summary>
    public Lane<UsdPerToken> MarketPrice { get; } = Lane.Input<UsdPerToken>("market.price", fallback: 0);

    /// <summary>Volatility of the token, or 0 without a market.</summary>
    public Lane<Volatility> MarketVolatility { get; } = Lane.Input<Volatility>("market.volatility", fallback: 0);

    /// <summary>Attacker's balances and orders at the venue.</summary>
    public Trader Trader { get; } = new("venue");

    /// <summary>Tokens with which the attacker votes.</summary>
    public Lane<Token> AttackVotes { get; } = Lane.Push<Token>("governance.attackVotes");

    /// <summary>Log ratio of the token price to its price without the attack.</summary>
    public Lane<Number> Shift { get; } = Lane.Push<Number>("market.logShift");

    /// <summary>Phase of the attack: waiting, acquiring votes, proposing or selling.</summary>
    public Lane<Number> Phase { get; } = Lane.State<Number>();

    /// <summary>True where the proposal was made too late to be executed before the scenario ends.</summary>
    public FlagLane IsTooLate { get; } = FlagLane.State();

    /// <summary>True if the attacker buys all votes in one order.</summary>
    public FlagLane IsSingleOrder { get; } = FlagLane.State();

    /// <summary>Standard deviation of daily returns when the attack started.</summary>
    public Lane<Number> Deviation { get; } = Lane.State<Number>();

    /// <summary>Capital needed to obtain the votes. It is 0 for borrowed votes.</summary>
    [Bounds(0)] public Lane<Usd> Capital { get; } = Lane.Output<Usd>(0, Aggregation.Max);

    /// <summary>Expected cost when the attack was last evaluated.</summary>
    public Lane<Usd> ExpectedCost { get; } = Lane.Output<Usd>(0, Aggregation.Final);

    /// <summary>Expected gain when the attack was last evaluated.</summary>
    public Lane<Usd> PotentialGain { get; } = Lane.Output<Usd>(0, Aggregation.Final);

    /// <summary>Attacker's wealth at the market price, minus the budget.</summary>
    public Lane<Usd> Profit { get; } = Lane.Output<Usd>(0, Aggregation.Final);

    /// <inheritdoc/>
    public override IEnumerable<TickLimit> GetTickLimits(double blockSeconds) =>
        [AttackWindow.GetTickLimit(GetResponseTime(blockSeconds), blockSeconds)];

    /// <inheritdoc/>
    public override double GetResponseTime(double blockSeconds)
    {
        var buyingTime = VotesNeeded[0][0] * (1 + p.Margin) / (p.VolumeShare * p.DailyVolume) * SecondsPerDay;
        return ExecutionDelay[0][0] + (p.Source == VoteSource.Bought && buyingTime <= p.MaxWait ? buyingTime : 0);
    }

    protected override void Start(in Tick tick, int i) => Trader.Start(i, p.Budget, 0);

    protected override void Step(in Tick tick, int i)
    {
        Act(tick, i);
        if (tick.IsLast)
        {
            AttackHorizon.BlockIfUnfinished(this, i, IsUnfinished(i));
        }
    }

    private void Act(in Tick tick, int i)
    {
        Trader.Settle(i);
        var needed = VotesNeeded[i] * (1 + p.Margin);
        if (tick.Start >= Onset)
        {
            Decide(i, needed);
        }

        // The governance component has now processed the votes of the previous tick.
        var isDecided = Vec.Equal(Phase[i], Proposing) & !IsPending[i];
        var proceeds = Vec.Where(isDecided, Stolen[i]) * p.RetainedShare;
        Trader.Earn(i, proceeds);
        Success[i] |= proceeds > 0;
        Phase[i] = Vec.Select(isDecided, Selling, Phase[i]);

        var votes = p.Source == VoteSource.Bought ? Trader.Inventory[i] : needed;
        var proposes = Vec.Equal(Phase[i], Acquiring) & (votes >= needed);
        Phase[i] = Vec.Select(proposes, Proposing, Phase[i]);

        // The governance receives the proposal in the next tick, and must execute it by the last one.
        var timeLeft = tick.Horizon - tick.End - tick.NextSeconds;
        IsTooLate[i] |= proposes & (ExecutionDelay[i] > timeLeft);
        if (p.Source == VoteSource.Bribed)
        {
            Trader.Pay(i, Vec.Where(proposes, Capital[i]));
        }

        var holdsVotes = p.Source == VoteSource.Borrowed ? proposes : Vec.Equal(Phase[i], Proposing);
        AttackVotes[i] = Vec.Where(holdsVotes, votes);
        Shift[i] = Vec.Select(Phase[i] >= Proposing, _logFall, LogPriceImpact(i));
        Trade(tick, i, needed);
        Trader.Close(i);
        var tokenValue = Trader.TotalTokens[i] * Trader.Sales.ValuationPrice(i, MarketPrice[i]);
        Profit[i] = Trader.TotalCash[i] + tokenValue - p.Budget;
    }

    /// <summary>Returns the paths on which the proposal came too late, or the attacker is still buying votes and has
    /// money left.</summary>
    private Mask IsUnfinished(int i)
    {
        var isBuying = Vec.Equal(Phase[i], Acquiring) & (Trader.TotalCash[i] >= MinFunds);
        return isBuying | IsTooLate[i];
    }

    /// <summary>Starts the attack on the paths where it is profitable.</summary>
    private void Decide(int i, Vec needed)
    {
        var isWaiting = Vec.Equal(Phase[i], Waiting);
        if (isWaiting.None)
        {
            return;
        }

        var value = needed * Trader.Sales.Spot[i];
        var fee = Trader.Sales.Fee[i];
        var days = needed / p.DailyVolume;
        var deviation = MarketVolatility[i] / Math.Sqrt(365);
        Mask votesCount = true;
        var singleOrderCost = SingleOrderCost(i, needed);
        var isTooSlow = days * SecondsPerDay > p.MaxWait * p.VolumeShare;
        var costBeforeImpact = GradualCost(needed, Trader.Sales.Spot[i], days, deviation, 1 - fee);
        var gradualCost = Vec.Select(isTooSlow, Unaffordable, costBeforeImpact * (1 + p.BuyImpact));
        var capital = Vec.Min(singleOrderCost, gradualCost);
        var cost = capital - value * (1 - p.Fall) * (1 - fee) / (1 + p.BuyImpact);
        if (p.Source == VoteSource.Borrowed)
        {
            capital = 0;
            cost = value * p.LoanFee;
            votesCount = CountsAtOnce[i];
        }
        else if (p.Source == VoteSource.Bribed)
        {
            cost = value * p.Bribe;
            capital = cost;
        }

        var gain = PassProbability[i] * p.RetainedShare * Prize[i];
        var blocker = Vec.Where(capital > Trader.Cash[i], (int)AttackBlocker.InsufficientBudget);
        blocker = Vec.Select(gain > cost, blocker, (int)AttackBlocker.Cost);
        blocker = Vec.Select(votesCount, blocker, (int)AttackBlocker.Unreachable);
        BlockedBy[i] = Vec.Select(isWaiting, blocker, BlockedBy[i]);
        ExpectedCost[i] = Vec.Select(isWaiting, cost, ExpectedCost[i]);
        PotentialGain[i] = Vec.Select(isWaiting, gain, PotentialGain[i]);
        var starts = isWaiting & (blocker <= 0);
        Phase[i] = Vec.Select(starts, Acquiring, Phase[i]);
        Attempted[i] |= starts;
        Capital[i] = Vec.Select(starts, capital, Capital[i]);
        IsSingleOrder[i] = Mask.Select(starts, singleOrderCost < gradualCost, IsSingleOrder[i]);
        Deviation[i] = Vec.Select(starts, deviation, Deviation[i]);
    }

    /// <summary>Returns the cost of buying the tokens in one order.</summary>
    private Vec SingleOrderCost(int i, Vec tokens) => SingleOrderCost(
        tokens,
        reserveBase: Trader.Sales.EquivalentReserve(i, LastBin),
        reserveQuote: Trader.Purchases.EquivalentReserve(i, LastBin),
        gamma: 1 - Trader.Sales.Fee[i]);

    /// <summary>Returns the log price impact of the tokens bought gradually so far.</summary>
    private Vec LogPriceImpact(int i)
    {
        var isBuyingGradually = Vec.Equal(Phase[i], Acquiring) & !IsSingleOrder[i] & (Trader.Inventory[i] > 0);
        var days = Vec.Where(isBuyingGradually, Trader.Inventory[i] / p.DailyVolume);
        return isBuyingGradually.None ? 0 : LogPriceImpact(days, Deviation[i]);
    }

    /// <summary>Buys the votes still needed, or sells the remaining tokens, within the price impact limit.</summary>
    private void Trade(in Tick tick, int i, Vec needed)
    {
        var spot = Trader.Sales.Spot[i];
        var isUp = Trader.Sales.IsUp[i];
        var maxBuyPrice = spot * (1 + p.BuyImpact);
        var minSellPrice = spot / (1 + p.BuyImpact);
        var missing = Vec.Max(needed - Trader.Inventory[i], 0);
        var gradualTokens = Vec.Min(missing, p.VolumeShare * p.DailyVolume * tick.Seconds / SecondsPerDay);
        var gradualCost = Vec.Min(
            gradualTokens * maxBuyPrice / (1 - Trader.Sales.Fee[i]),
            Trader.Purchases.DepthWithinTick(tick, i, maxBuyPrice).Total);
        var singleOrderCost = SingleOrderCost(i, missing);
        var singleOrder = Vec.Where(singleOrderCost < Unaffordable, singleOrderCost);
        var spent = Vec.Select(IsSingleOrder[i], singleOrder, gradualCost) - Trader.Purchases.Open[i];
        var sellDepth = Trader.Sales.DepthWithinTick(tick, i, minSellPrice);
        var shareOfBlock = tick.Seconds / Vec.Max(Trader.Sales.BlockInterval[i], tick.Seconds);
        var sold = Vec.Min(Trader.Inventory[i], sellDepth.Total * shareOfBlock);
        var buyOrder = Vec.Where(isUp & Vec.Equal(Phase[i], Acquiring), Vec.Clamp(spent, 0, Trader.Cash[i]));
        var sellOrder = Vec.Where(isUp & Vec.Equal(Phase[i], Selling), sold);
        Trader.Send(i, buyOrder, sellOrder, 0);
        Trader.Purchases.SetSteady(tick, i, Vec.Where(!IsSingleOrder[i], buyOrder));
        Trader.Sales.SetLimit(tick, i, sellOrder, sellDepth);
    }

    /// <summary>Returns the cost of buying the tokens from a constant product pool with a fee of 1 - gamma.</summary>
    public static Vec SingleOrderCost(Vec tokens, Vec reserveBase, Vec reserveQuote, Vec gamma)
    {
        var cost = Vec.Min(ConstantProduct.AmountIn(tokens, reserveQuote, reserveBase, gamma), Unaffordable);
        return Vec.Select(tokens < reserveBase, cost, Unaffordable);
    }

    /// <summary>
    /// Returns the cost of buying the tokens gradually under the square-root impact law. <paramref name="days"/> is the
    /// order size in days of volume, <paramref name="deviation"/> the daily volatility, and <paramref name="gamma"/> is
    /// 1 minus the fee.
    /// </summary>
    public static Vec GradualCost(Vec tokens, Vec price, Vec days, Vec deviation, Vec gamma) =>
        tokens * price * (1 + deviation * Vec.Sqrt(days)) / gamma;

    /// <summary>
    /// Returns the log price impact at the end of a gradual purchase. The final impact is 3/2 of the average impact
    /// paid.
    /// </summary>
    public static Vec LogPriceImpact(Vec days, Vec deviation) => LaneMath.Log1p(1.5 * deviation * Vec.Sqrt(days));
}
