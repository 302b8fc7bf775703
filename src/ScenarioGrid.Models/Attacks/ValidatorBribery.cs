using ScenarioGrid.Models.Attacks.Parts;

namespace ScenarioGrid.Models.Attacks;

/// <summary>Method by which the attacker obtains the stake that it does not own.</summary>
public enum StakeSource
{
    /// <summary>Validators are paid for their slashing loss and keep their stake.</summary>
    Bribed,

    /// <summary>Tokens are bought and staked.</summary>
    Bought,
}

/// <summary>
/// Attack that bribes or buys a third of a chain's stake to finalise two conflicting histories, and steals the value
/// that the chain secures.
/// </summary>
/// <remarks>
/// <para>
/// S tokens are staked at the price P. The attacker uses u of its own staked tokens, at most ownStake. The share L of
/// the attacking stake is expected to be slashed. Bought tokens add to S, so a third of the total takes n of them.
/// <see cref="TokenPurchase"/> gives the cost of the purchase.
/// </para>
/// <code>
/// gain      = retainedShare * value secured by the chain
/// remainder = (1 - L) * (1 - fall)                            share of a token's value left after the attack
/// n         = 3 / 2 * (S / 3 - u)
///
/// source    cash                                  cost
/// bribed    (1 + margin) * L * P * (S / 3 - u)    cash + P * u * (1 - remainder)
/// bought    cost of buying n tokens               cash + P * u - P * (n + u) * remainder
/// </code>
/// <para>
/// The attack starts as soon as gain - cost exceeds -maxLoss and the budget covers the cash. Every cost is proportional
/// to P, so a fall of the token makes the attack cheaper. Where a bribe costs less than the loss on an own token, the
/// attacker uses only as much of its own stake as the budget requires. Bribes are pledged in advance and paid on
/// success. There is one attack, because it takes all the secured value.
/// </para>
/// <para>
/// Validators are assumed to sell their votes for their loss plus a margin, and the pledge is assumed to be binding.
/// Bought tokens are assumed to vote immediately. An activation queue would delay the attack.
/// </para>
/// <para>
/// Source: Buterin, "The p + epsilon attack" (2015), for pledged bribes; Budish, Lewis-Pye and Roughgarden, "The
/// economic limits of permissionless consensus" (2024), for the cost of own stake. The equations are derived for this
/// model.
/// </para>
/// </remarks>
/// <example><code>
/// instances:
///   eth: {kind: merton-jump-market}
///   stake: {kind: validator-stake, market: eth}
/// stress:
///   - {at: 1h, attack: validator-bribery, target: stake, budget: 10B USD,
///      source: bribed}
/// </code></example>
[Component("validator-bribery", Family.Attacks)]
[ShockPhrase("an attacker bribes validators")]
[SameInstance("target/market", "venue/market")]
[Slot(
    "target",
    "Validators that the attacker corrupts. Their stake and slashing set the cost, and the value that they secure "
    + "is the prize. The theft is recorded by the target.")]
[Slot(
    "venue",
    "Venue or router at which the attacker buys stake. It must trade the staked token. The attacker pays its fee "
    + "and price impact, and waits while it is closed. Without it, stake is bought gradually in the market. Bribes "
    + "do not use it.")]
[MainParameters(
    "budget", "source", "margin", "ownStake", "retainedShare", "fall", "dailyVolume", "maxWait", "rational", "maxLoss")]
[MainMeasures("success", "profit", "victimLoss", "capital")]
public sealed class ValidatorBribery(ValidatorBribery.Parameters p) : Attack
{
    /// <summary>Lower bound on divisors, which keeps the results finite.</summary>
    private const double Tiny = 1e-30;

    /// <summary>Tokens ordered per token needed. The stake can grow while an order is being filled.</summary>
    private const double PurchaseBuffer = 1.001;

    private double _horizon;

    public sealed record Parameters
    {
        /// <summary>Conditions under which the attacker acts.</summary>
        public AttackerParameters Attacker { get; init; } = new();

        /// <summary>Maximum amount that the attacker can pledge as bribes or spend on tokens.</summary>
        [Bounds(0, 1e13), AttackResource] public Quantity<Usd> Budget { get; init; } = new(10e9);

        /// <summary>Part of the target's staked tokens that the attacker already owns.</summary>
        [Bounds(0, 1e15), AttackResource] public Quantity<Token> OwnStake { get; init; } = new(0);

        /// <summary>Method by which the attacker obtains the rest of the stake.</summary>
        [Tactic] public StakeSource Source { get; init; }

        /// <summary>Purchase of the tokens, if they are bought.</summary>
        public TokenPurchaseParameters Purchase { get; init; } = new();

        /// <summary>
        /// Premium that validators demand, as a share of their slashing loss (assumed, not calibrated).
        /// </summary>
        [Bounds(0, 100), AttackFact] public Quantity<Fraction> Margin { get; init; } = new(0.1);

        /// <summary>
        /// Loss of value of the attacker's tokens that are not slashed, once the attack is public (assumed, not
        /// calibrated).
        /// </summary>
        [DisplayName("price fall after the attack")]
        [Bounds(0, 1), AttackFact] public Quantity<Fraction> Fall { get; init; } = new(0.1);

        /// <summary>
        /// Share of the stolen value that the attacker retains after freezes and sale discounts (assumed, not
        /// calibrated).
        /// </summary>
        [Bounds(0, 1), AttackFact] public Quantity<Fraction> RetainedShare { get; init; } = new(0.5);
    }

    /// <summary>Slashing loss of a third of the stake.</summary>
    public Lane<Usd> TargetCost { get; } = Lane.Input<Usd>("target.cost");

    /// <summary>Tokens staked at the target.</summary>
    public Lane<Token> TargetStaked { get; } = Lane.Input<Token>("target.staked");

    /// <summary>Value secured by the chain.</summary>
    public Lane<Usd> Prize { get; } = Lane.Input<Usd>("target.atStake");

    /// <summary>Value stolen through corrupt validators.</summary>
    [ExclusiveReader] public Lane<Usd> Stolen { get; } = Lane.Input<Usd>("target.stolen");

    /// <summary>Attacker's balances and trades.</summary>
    public TokenPurchase TokenPurchase { get; } = new(p.Purchase, "target/market", isVenueOptional: true);

    /// <summary>True in the tick in which a third of the stake attacks.</summary>
    public FlagLane Bribed { get; } = FlagLane.Push("target.bribed");

    /// <summary>True once a third of the stake has attacked.</summary>
    public FlagLane HasStruck { get; } = FlagLane.State();

    /// <summary>Net cost of the bribes or tokens, as of the tick in which the stake attacked.</summary>
    public Lane<Usd> FinalCost { get; } = Lane.State<Usd>();

    /// <summary>Expected cost when the attack was last evaluated.</summary>
    [Bounds(0)] public Lane<Usd> ExpectedCost { get; } = Lane.Output<Usd>(0, Aggregation.Final);

    /// <summary>Expected gain when the attack was last evaluated.</summary>
    [Bounds(0)] public Lane<Usd> PotentialGain { get; } = Lane.Output<Usd>(0, Aggregation.Final);

    /// <summary>Attacker's net profit.</summary>
    public Lane<Usd> Profit { get; } = Lane.Output<Usd>(0, Aggregation.Final);

    /// <summary>Cash pledged or spent, plus the value of the attacker's own stake that takes part.</summary>
    [Bounds(0)] public Lane<Usd> Capital { get; } = Lane.Output<Usd>(0, Aggregation.Max);

    /// <summary>Value that the attack stole from the chain's users.</summary>
    [Peak]
    [HasExposure] [Bounds(0)] public Lane<Usd> VictimLoss { get; } = Lane.Output<Usd>(0, Aggregation.Final);

    private bool IsBought => p.Source == StakeSource.Bought;

    private Trader Trader => TokenPurchase.Trader;

    /// <inheritdoc/>
    public override IEnumerable<TickLimit> GetTickLimits(double blockSeconds) =>
        GetResponseTime(blockSeconds) is > 0 and var seconds ? [AttackWindow.GetTickLimit(seconds, blockSeconds)] : [];

    /// <inheritdoc/>
    public override double GetResponseTime(double blockSeconds) =>
        IsBought ? TokenPurchase.GetBuyingTime(TokensToBuy(0)[0]) : 0;

    /// <inheritdoc/>
    public override IEnumerable<TacticRange> GetTacticRanges(double blockSeconds) =>
        [new("source", (int)StakeSource.Bribed, (int)StakeSource.Bought), .. TokenPurchase.GetTacticRanges(_horizon)];

    /// <inheritdoc/>
    public override IEnumerable<IReadOnlyDictionary<string, double>> GetSlowTactics() =>
        TokenPurchase.GetSlowTactics(TokensToBuy(0)[0], _horizon, (int)StakeSource.Bought);

    /// <summary>Estimates the attack before the first tick, for an attacker without stake of its own.</summary>
    internal AcquisitionEstimate EstimateAtStart()
    {
        var tokens = IsBought ? TokensToBuy(0)[0] : CorruptingStake(0)[0];
        var (cash, cost) = Estimate(0, ownTokens: 0);
        return new(tokens, cash[0], cost[0], IsBought ? TokenPurchase.EstimateTime(tokens) : 0);
    }

    protected override void Start(in Tick tick, int i)
    {
        _horizon = tick.Horizon;
        Trader.Start(i, p.Budget, 0);
    }

    protected override void Step(in Tick tick, int i)
    {
        // The target has now processed an attack of the previous tick.
        VictimLoss[i] = Vec.Where(HasStruck[i], Vec.Max(Stolen[i], 0));
        Success[i] = VictimLoss[i] > 0;
        if (tick.Start >= Onset && (!Attempted[i]).Any)
        {
            Decide(i);
        }

        var isPreparing = Attempted[i] & !HasStruck[i];
        if (IsBought)
        {
            Buy(tick, i, isPreparing);
        }
        else
        {
            Bribed[i] = isPreparing;
            Profit[i] = Vec.Where(Success[i], p.RetainedShare * VictimLoss[i] - ExpectedCost[i]);
        }

        HasStruck[i] |= Bribed[i];
        if (tick.IsLast)
        {
            // Validators act one tick after the attack.
            var isBuying = Attempted[i] & !HasStruck[i] & TokenPurchase.HasFunds(i);
            AttackHorizon.BlockIfUnfinished(this, i, Bribed[i] | isBuying);
        }
    }

    /// <summary>Starts the attack on the paths where it is affordable and its expected profit is acceptable.</summary>
    private void Decide(int i)
    {
        var isWaiting = !Attempted[i];
        var price = TokenPurchase.MarketPrice[i];
        var ownTokens = IsBought ? UsableOwnStake(i) : ChooseOwnStakeBesideBribes(i);
        var (cash, cost) = Estimate(i, ownTokens);
        var gain = Prize[i] * p.RetainedShare;
        var blocker = Vec.Where(cash > p.Budget, (int)AttackBlocker.InsufficientBudget);
        blocker = Vec.Select(p.Attacker.Accepts(gain - cost), blocker, (int)AttackBlocker.Cost);
        BlockedBy[i] = Vec.Select(isWaiting, blocker, BlockedBy[i]);
        ExpectedCost[i] = Vec.Select(isWaiting, cost, ExpectedCost[i]);
        PotentialGain[i] = Vec.Select(isWaiting, gain, PotentialGain[i]);

        var starts = isWaiting & (blocker <= 0);
        Attempted[i] |= starts;
        Capital[i] = Vec.Select(starts, Vec.Max(cash + price * ownTokens, 0), Capital[i]);
        if (IsBought)
        {
            TokenPurchase.Begin(i, starts, TokensToBuy(i));
        }
    }

    private (Vec Cash, Vec Cost) Estimate(int i, Vec ownTokens)
    {
        var price = TokenPurchase.MarketPrice[i];
        var cash = IsBought ? GetPurchaseCost(i) : GetBribe(i, ownTokens);
        var boughtTokens = IsBought ? TokensToBuy(i) : 0;
        return (cash, Vec.Max(cash + price * (ownTokens - (boughtTokens + ownTokens) * Remainder(i)), 0));
    }

    /// <summary>Buys tokens, and attacks where they complete a third of the stake.</summary>
    private void Buy(in Tick tick, int i, Mask isPreparing)
    {
        TokenPurchase.Settle(i);
        var needed = TokensToBuy(i);
        Bribed[i] = isPreparing & (Trader.Inventory[i] >= needed);
        var isBuying = isPreparing & !Bribed[i];
        var price = TokenPurchase.ValuationPrice(i);
        TokenPurchase.Trade(tick, i, needed * PurchaseBuffer, isBuying, isSelling: false);
        TokenPurchase.Shift[i] = TokenPurchase.LogPriceImpact(i, isBuying);

        var tradingProfit = Trader.TotalCash[i] + Trader.TotalTokens[i] * price - p.Budget;
        var stakeLoss = (Trader.TotalTokens[i] + UsableOwnStake(i)) * price * (1 - Remainder(i));
        FinalCost[i] = Vec.Select(Bribed[i], stakeLoss - tradingProfit, FinalCost[i]);
        Profit[i] = Vec.Select(HasStruck[i] | Bribed[i], p.RetainedShare * VictimLoss[i] - FinalCost[i], tradingProfit);
    }

    /// <summary>Returns the tokens that can finalise two conflicting histories.</summary>
    private Vec CorruptingStake(int i) => Vec.Max(TargetStaked[i] / 3, Tiny);

    private Vec UsableOwnStake(int i) => Vec.Min(p.OwnStake, CorruptingStake(i));

    private Vec TokensToBuy(int i) => 1.5 * (CorruptingStake(i) - UsableOwnStake(i));

    private Vec GetPurchaseCost(int i) => TokenPurchase.EstimateCost(i, TokensToBuy(i));

    private Vec GetBribe(int i, Vec ownTokens) => TargetCost[i] * (1 + p.Margin) * (1 - ownTokens / CorruptingStake(i));

    /// <summary>Returns the share of a token's value that slashing and the fall of the price leave.</summary>
    private Vec Remainder(int i)
    {
        var slashedShare = TargetCost[i] / Vec.Max(CorruptingStake(i) * TokenPurchase.MarketPrice[i], Tiny);
        return (1 - Vec.Clamp(slashedShare, 0, 1)) * (1 - p.Fall);
    }

    /// <summary>Returns the own tokens that give the cheapest attack within the budget.</summary>
    private Vec ChooseOwnStakeBesideBribes(int i)
    {
        // The bribes stay slightly below the budget, so that rounding does not exceed it.
        const double BudgetShare = 1 - 1e-9;
        var fullBribe = GetBribe(i, 0);
        var unfundedShare = Vec.Where(fullBribe > p.Budget, 1 - BudgetShare * p.Budget / Vec.Max(fullBribe, Tiny));
        var isOwnCheaper = CorruptingStake(i) * TokenPurchase.MarketPrice[i] * (1 - Remainder(i)) <= fullBribe;
        return Vec.Min(UsableOwnStake(i), CorruptingStake(i) * Vec.Select(isOwnCheaper, 1, unfundedShare));
    }
}
