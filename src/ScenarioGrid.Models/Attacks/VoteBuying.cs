using ScenarioGrid.Models.Attacks.Parts;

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
/// token price and phi the venue's fee. <see cref="TokenPurchase"/> gives the cost of the purchase.
/// </para>
/// <code>
/// gain         = passProbability * retainedShare * treasury
/// resale       = P * n * (1 - fall) * (1 - phi) / (1 + buyImpact)
///
/// source       capital                        cost
/// bought       cost of the purchase           capital - resale
/// borrowed     0                              P * n * loanFee
/// bribed       P * n * bribe                  P * n * bribe
/// </code>
/// <para>
/// The attack starts if gain - cost exceeds -maxLoss and the capital is within the budget. If only a smaller margin
/// meets these conditions, the attacker takes the largest one that does. Borrowed votes are useless unless votes count
/// immediately. The attacker makes the proposal once the votes are held, or once the money has run out and the votes
/// suffice without a margin. After it has failed, been vetoed or been executed, the attacker sells as fast as buyImpact
/// and the recovery of the venue allow. There is one proposal, because a successful one takes the whole treasury.
/// </para>
/// <para>
/// The capital is not a cost, because the tokens are resold. They sell for less once the attack is public, and the
/// component applies that price fall to the token's market.
/// </para>
/// <para>
/// The attacker is assumed to know the median turnout, but not the turnout of the actual vote.
/// </para>
/// <para>Sources: Compound, July 2024 (682,191 bought votes for, 633,636 against, the token 6 % lower); Beanstalk,
/// April 2022 (1bn USD borrowed for a transaction).</para>
/// </remarks>
/// <example><code>
/// instances:
///   dao: {kind: token-governance}
///   token: {kind: gbm-market, spot: 50 USD}
///   token-pool: {kind: constant-product-venue, market: token}
/// stress:
///   - {at: 1h, attack: vote-buying, governance: dao, market: token,
///      venue: token-pool, budget: 50M USD, source: bought}
/// </code></example>
[Component("vote-buying", Family.Attacks)]
[ShockPhrase("an attacker acquires votes to pass a harmful proposal")]
[SameInstance("market", "venue/market")]
[Slot(
    "governance",
    "Governance to which the attacker submits a malicious proposal. Its quorum, delays and veto decide the "
    + "outcome, and its treasury is the prize. A capture takes nothing from the protocols that it guards.")]
[Slot(
    "market",
    "Market of the voting token. Its volume and volatility set the cost of gradual purchases. These raise its "
    + "price, and the proposal lowers it by fall.")]
[Slot(
    "venue",
    "Venue or router at which the attacker trades the voting token. It must trade the token of market. The "
    + "attacker pays its fee and price impact, and waits while it is closed. Borrowed and bribed votes use only its "
    + "price.")]
[MainParameters(
    "budget", "source", "bribe", "loanFee", "dailyVolume", "volumeShare", "fall", "retainedShare", "maxWait",
    "rational")]
[MainMeasures("success", "profit", "victimLoss", "capital")]
public sealed class VoteBuying(VoteBuying.Parameters p) : Attack
{
    public sealed record Parameters
    {
        /// <summary>Conditions under which the attacker acts.</summary>
        public AttackerParameters Attacker { get; init; } = new();

        /// <summary>Initial cash.</summary>
        [Bounds(0, 1e11), AttackResource] public Quantity<Usd> Budget { get; init; } = new(50e6);

        /// <summary>Method by which the attacker obtains votes.</summary>
        [Tactic] public VoteSource Source { get; init; }

        /// <summary>
        /// Largest safety margin above the votes that pass a proposal at median turnout (Compound: 7.7 %).
        /// </summary>
        [Bounds(0, 10), Tactic] public Quantity<Fraction> Margin { get; init; } = new(0.1);

        /// <summary>Fall in the token price once the attack is public (Compound: 6 %).</summary>
        [DisplayName("price fall after the attack")]
        [Sourced("Compound, July 2024", IsEstimate = true)]
        [Bounds(0, 0.99), AttackFact] public Quantity<Fraction> Fall { get; init; } = new(0.06);

        /// <summary>Purchase of the tokens, if they are bought.</summary>
        public TokenPurchaseParameters Purchase { get; init; } = new();

        /// <summary>Flash loan fee (Aave: 0.05 %).</summary>
        [Sourced("Aave")]
        [Bounds(0, 0.1), AttackFact] public Quantity<Fraction> LoanFee { get; init; } = new(0.0005);

        /// <summary>
        /// Bribe per vote as a share of the token price. It equals the price fall that holders expect (assumed, not
        /// calibrated).
        /// </summary>
        [Bounds(0, 1), AttackFact] public Quantity<Fraction> Bribe { get; init; } = new(0.06);

        /// <summary>
        /// Share of the treasury's value that the attacker retains after selling it (assumed, not calibrated).
        /// </summary>
        [Bounds(0, 1), AttackFact] public Quantity<Fraction> RetainedShare { get; init; } = new(0.8);
    }

    private const double Waiting = 0;
    private const double Acquiring = 1;
    private const double Proposing = 2;
    private const double Selling = 3;

    /// <summary>Number of bisections that size the margin, which leave an error of 0.1 % of its range.</summary>
    private const int Bisections = 10;

    /// <summary>Largest margin worth searching. It covers 99 % of turnouts at the default turnoutSpread.</summary>
    private const double MaxSearchedMargin = 2;

    private readonly double _logFall = LaneMath.Log1p(-p.Fall);

    private double _horizon;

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

    /// <summary>Attacker's balances and trades.</summary>
    public TokenPurchase TokenPurchase { get; } = new(p.Purchase, "market", isVenueOptional: false);

    /// <summary>Tokens with which the attacker votes.</summary>
    public Lane<Token> AttackVotes { get; } = Lane.Push<Token>("governance.attackVotes");

    /// <summary>Phase of the attack: waiting, acquiring votes, proposing or selling.</summary>
    public Lane<Number> Phase { get; } = Lane.State<Number>();

    /// <summary>True where the proposal was made too late to be executed before the scenario ends.</summary>
    public FlagLane IsTooLate { get; } = FlagLane.State();

    /// <summary>Safety margin that the attacker chose.</summary>
    public Lane<Fraction> ChosenMargin { get; } = Lane.State<Fraction>();

    /// <summary>Capital needed to obtain the votes. It is 0 for borrowed votes.</summary>
    [Bounds(0)] public Lane<Usd> Capital { get; } = Lane.Output<Usd>(0, Aggregation.Max);

    /// <summary>Expected cost when the attack was last evaluated.</summary>
    public Lane<Usd> ExpectedCost { get; } = Lane.Output<Usd>(0, Aggregation.Final);

    /// <summary>Expected gain when the attack was last evaluated.</summary>
    [Bounds(0)] public Lane<Usd> PotentialGain { get; } = Lane.Output<Usd>(0, Aggregation.Final);

    /// <summary>Attacker's wealth at the market price, minus the budget.</summary>
    public Lane<Usd> Profit { get; } = Lane.Output<Usd>(0, Aggregation.Final);

    /// <summary>Value that the attacker's proposal took from the treasury.</summary>
    [Cumulative]
    [HasExposure] [Bounds(0)] public Lane<Usd> VictimLoss { get; } = Lane.Output<Usd>(0, Aggregation.Final);

    private Trader Trader => TokenPurchase.Trader;

    /// <inheritdoc/>
    public override IEnumerable<TickLimit> GetTickLimits(double blockSeconds) =>
        [AttackWindow.GetTickLimit(GetResponseTime(blockSeconds), blockSeconds)];

    /// <inheritdoc/>
    public override double GetResponseTime(double blockSeconds) => ExecutionDelay[0][0]
        + (p.Source == VoteSource.Bought ? TokenPurchase.GetBuyingTime(VotesNeeded[0][0] * (1 + p.Margin)) : 0);

    /// <inheritdoc/>
    public override IEnumerable<TacticRange> GetTacticRanges(double blockSeconds) =>
    [
        new("source", (int)VoteSource.Bought, (int)VoteSource.Bribed),
        new("margin", 0, MaxSearchedMargin),
        .. TokenPurchase.GetTacticRanges(_horizon),
    ];

    /// <inheritdoc/>
    public override IEnumerable<IReadOnlyDictionary<string, double>> GetSlowTactics() =>
        TokenPurchase.GetSlowTactics(VotesNeeded[0][0] * (1 + p.Margin), _horizon, (int)VoteSource.Bought);

    /// <summary>Estimates the smallest attack, which has no margin, before the first tick.</summary>
    internal AcquisitionEstimate EstimateAtStart()
    {
        var tokens = VotesNeeded[0][0];
        var (capital, cost) = Estimate(0, margin: 0);
        return new(tokens, capital[0], cost[0], p.Source == VoteSource.Bought ? TokenPurchase.EstimateTime(tokens) : 0);
    }

    protected override void Start(in Tick tick, int i)
    {
        _horizon = tick.Horizon;
        Trader.Start(i, p.Budget, 0);
    }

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
        TokenPurchase.Settle(i);
        if (tick.Start >= Onset)
        {
            Decide(i);
        }

        // The governance component has now processed the votes of the previous tick.
        var isDecided = Vec.Equal(Phase[i], Proposing) & !IsPending[i];
        var stolen = Vec.Where(isDecided, Vec.Max(Stolen[i], 0));
        Trader.Earn(i, stolen * p.RetainedShare);
        VictimLoss[i] += stolen;
        Success[i] |= stolen > 0;
        Phase[i] = Vec.Select(isDecided, Selling, Phase[i]);

        var needed = VotesNeeded[i] * (1 + ChosenMargin[i]);
        Propose(tick, i, needed);

        var price = TokenPurchase.ValuationPrice(i);
        var isBuying = Vec.Equal(Phase[i], Acquiring);
        TokenPurchase.Shift[i] = Vec.Select(Phase[i] >= Proposing, _logFall, TokenPurchase.LogPriceImpact(i, isBuying));
        TokenPurchase.Trade(tick, i, needed, isBuying, isSelling: Vec.Equal(Phase[i], Selling));
        Profit[i] = Trader.TotalCash[i] + Trader.TotalTokens[i] * price - p.Budget;
    }

    /// <summary>Makes the proposal where the votes are held, and votes while it is open.</summary>
    private void Propose(in Tick tick, int i, Vec needed)
    {
        var votes = p.Source == VoteSource.Bought ? Trader.Inventory[i] : needed;
        var enough = Vec.Select(TokenPurchase.HasFunds(i), needed, VotesNeeded[i]);
        var proposes = Vec.Equal(Phase[i], Acquiring) & (votes >= enough);
        Phase[i] = Vec.Select(proposes, Proposing, Phase[i]);

        // The governance receives the proposal in the next tick, and must execute it by the last one.
        var timeLeft = tick.Horizon - tick.End - tick.NextSeconds;
        IsTooLate[i] |= proposes & (ExecutionDelay[i] > timeLeft);
        if (p.Source != VoteSource.Bought)
        {
            Trader.Pay(i, Vec.Where(proposes, ExpectedCost[i]));
        }

        var holdsVotes = p.Source == VoteSource.Borrowed ? proposes : Vec.Equal(Phase[i], Proposing);
        AttackVotes[i] = Vec.Where(holdsVotes, votes);
    }

    /// <summary>Returns the paths on which the proposal came too late, or the attacker is still buying votes and has
    /// money left.</summary>
    private Mask IsUnfinished(int i) => (Vec.Equal(Phase[i], Acquiring) & TokenPurchase.HasFunds(i)) | IsTooLate[i];

    /// <summary>Starts the attack on the paths where it is affordable and its expected profit is acceptable.</summary>
    private void Decide(int i)
    {
        var isWaiting = Vec.Equal(Phase[i], Waiting);
        if (isWaiting.None)
        {
            return;
        }

        var gain = PassProbability[i] * p.RetainedShare * Prize[i];
        var margin = ChooseMargin(i, gain, isWaiting);
        var (capital, cost) = Estimate(i, margin);
        var blocker = Vec.Where(capital > Trader.Cash[i], (int)AttackBlocker.InsufficientBudget);
        blocker = Vec.Select(p.Attacker.Accepts(gain - cost), blocker, (int)AttackBlocker.Cost);
        if (p.Source == VoteSource.Borrowed)
        {
            blocker = Vec.Select(CountsAtOnce[i], blocker, (int)AttackBlocker.Unreachable);
        }

        BlockedBy[i] = Vec.Select(isWaiting, blocker, BlockedBy[i]);
        ExpectedCost[i] = Vec.Select(isWaiting, cost, ExpectedCost[i]);
        PotentialGain[i] = Vec.Select(isWaiting, gain, PotentialGain[i]);
        var starts = isWaiting & (blocker <= 0);
        Phase[i] = Vec.Select(starts, Acquiring, Phase[i]);
        Attempted[i] |= starts;
        Capital[i] = Vec.Select(starts, capital, Capital[i]);
        ChosenMargin[i] = Vec.Select(starts, margin, ChosenMargin[i]);
        TokenPurchase.Begin(i, starts, VotesNeeded[i] * (1 + margin));
    }

    /// <summary>Returns the largest feasible margin up to the parameter, or the parameter if there is none.</summary>
    private Vec ChooseMargin(int i, Vec gain, Mask isWaiting)
    {
        var needsLess = isWaiting & IsFeasible(i, gain, 0) & !IsFeasible(i, gain, p.Margin.Value);
        Vec low = 0;
        Vec high = p.Margin.Value;
        for (var step = 0; step < Bisections && needsLess.Any; step++)
        {
            var middle = (low + high) * 0.5;
            var isFeasible = IsFeasible(i, gain, middle);
            low = Vec.Select(isFeasible, middle, low);
            high = Vec.Select(isFeasible, high, middle);
        }

        return Vec.Select(needsLess, low, p.Margin.Value);
    }

    private Mask IsFeasible(int i, Vec gain, Vec margin)
    {
        var (capital, cost) = Estimate(i, margin);
        return (capital <= Trader.Cash[i]) & p.Attacker.Accepts(gain - cost);
    }

    private (Vec Capital, Vec Cost) Estimate(int i, Vec margin)
    {
        var tokens = VotesNeeded[i] * (1 + margin);
        var value = tokens * Trader.Sales.Spot[i];
        if (p.Source != VoteSource.Bought)
        {
            return p.Source == VoteSource.Borrowed ? (0, value * p.LoanFee) : (value * p.Bribe, value * p.Bribe);
        }

        var capital = TokenPurchase.EstimateCost(i, tokens);
        return (capital, capital - value * (1 - p.Fall) * (1 - Trader.Sales.Fee[i]) / (1 + p.Purchase.BuyImpact));
    }
}
