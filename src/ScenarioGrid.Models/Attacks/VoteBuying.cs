using ScenarioGrid.Models.Formulas.Amm;
using ScenarioGrid.Models.Formulas.Routing;
using ScenarioGrid.Models.Parts.Trading;

namespace ScenarioGrid.Models.Attacks;

/// <summary>Where the votes come from.</summary>
public enum VoteSource
{
    /// <summary>Bought at the venue, and sold again when all is over.</summary>
    Bought,

    /// <summary>Borrowed and given back in one transaction.</summary>
    Borrowed,

    /// <summary>Given by owners who are paid for it and keep their tokens.</summary>
    Bribed,
}

/// <summary>Gets the votes that pass a proposal to take the treasury, and makes it.</summary>
/// <remarks>
/// <para>With needed = (1 + margin) votes that pass a proposal in the median, P the price of the token, phi the fee of
/// the venue and c = passChance of the governance:</para>
/// <code>
/// gain      = c kept treasury                          borrowed: 0 unless votes count at once
/// capital   = needed in one order to the pool, or slowly in the market, whichever is cheaper and ready in time
///                                                      borrowed: none                 bribed: needed P bribe
/// in one order = Y q / ((X - q) (1 - phi))             q tokens from a pool of X tokens and Y dollars
/// slowly    = P q (1 + sigma sqrt(q / V)) / (1 - phi)  sigma of a day, V the volume of one
/// cost      = capital - needed P (1 - fall) (1 - phi) / (1 + buyImpact)          what the votes bring when sold again
///                                                      borrowed: needed P loanFee     bribed: needed P bribe
/// engages   where gain above cost, and capital within the budget
/// bought    all at once, or a tick what lifts the spot by buyImpact and is volumeShare of the volume at most; the
///           market follows by the square root of what he has;      proposes once he has what is needed
/// sells     once the vote has failed, was vetoed or is carried out, as fast as buyImpact allows
/// </code>
/// <para>Capital is not cost: votes are sold again, for less once all see what happens. He pushes that fall on the
/// market of the token.</para>
/// <para>Shapes: every lane is [paths]. Assumes that he knows the median turnout and not that of the vote to
/// come.</para>
/// <para>Sources: Compound, July 2024 (682,191 bought votes for, 633,636 against, the token 6 % lower); Beanstalk,
/// April 2022 (1bn USD borrowed for a transaction); Tóth and others, "Anomalous price impact and the critical nature
/// of liquidity in financial markets" (2011), for the square root.</para>
/// </remarks>
[Component("vote-buying", Family.Attacks)]
public sealed class VoteBuying(VoteBuying.Parameters p) : Attack
{
    public sealed record Parameters
    {
        /// <summary>Money at the start.</summary>
        [Bounds(0, 1e11), Means] public Quantity<Usd> Budget { get; init; } = new(50e6);

        /// <summary>Where the votes come from.</summary>
        public VoteSource Source { get; init; }

        /// <summary>Votes above those that pass a proposal in the median (Compound 7.7 %).</summary>
        [Bounds(0, 10)] public Quantity<Fraction> Margin { get; init; } = new(0.1);

        /// <summary>Fall of the token when all see what happens (Compound 6 %).</summary>
        [Bounds(0, 0.99)] public Quantity<Fraction> Fall { get; init; } = new(0.06);

        /// <summary>Move of the spot that a tick of buying or selling accepts (own assumption).</summary>
        [Bounds(0.0001, 0.5)] public Quantity<Fraction> BuyImpact { get; init; } = new(0.005);

        /// <summary>Tokens traded a day in the whole market (own assumption).</summary>
        [Bounds(1, 1e15)] public Quantity<Token> DailyVolume { get; init; } = new(1e6);

        /// <summary>Share of them that he can buy unnoticed (own assumption).</summary>
        [Bounds(0.001, 1)] public Quantity<Fraction> VolumeShare { get; init; } = new(0.2);

        /// <summary>Time in which he must have the votes (own assumption).</summary>
        [Bounds(0, 315_360_000)] public Quantity<Second> Patience { get; init; } = new(2_592_000);

        /// <summary>Fee of a loan within one transaction (Aave 0.05 %).</summary>
        [Bounds(0, 0.1)] public Quantity<Fraction> LoanFee { get; init; } = new(0.0005);

        /// <summary>What owners ask for a vote, over the price of the token: the fall that they expect of it (own
        /// assumption).</summary>
        [Bounds(0, 1)] public Quantity<Fraction> Bribe { get; init; } = new(0.06);

        /// <summary>Share of the treasury that he can sell and keep (own assumption).</summary>
        [Bounds(0, 1)] public Quantity<Fraction> Kept { get; init; } = new(0.8);
    }

    /// <summary>Price of what cannot be had.</summary>
    public const double Never = 1e15;

    private const double Waits = 0, Gathers = 1, Proposes = 2, Sells = 3, Day = 86_400;

    /// <summary>Funds in USD below which the budget counts as spent.</summary>
    private const double MinFunds = 1;

    /// <summary>Point of a ladder at which it is taken for a pool: the deepest.</summary>
    private const int Deepest = LiquidityLadder.Points - 1;

    private readonly double _fallen = LaneMath.Log1p(-p.Fall);

    /// <summary>Tokens that pass a proposal.</summary>
    public Lane<Token> VotesNeeded { get; } = Lane.Input<Token>("governance.votesNeeded");

    /// <summary>1 where tokens count that are held in the moment of the proposal only.</summary>
    public Lane<Fraction> CountsAtOnce { get; } = Lane.Input<Fraction>("governance.countsAtOnce");

    /// <summary>Chance that nobody stops a proposal.</summary>
    public Lane<Fraction> PassChance { get; } = Lane.Input<Fraction>("governance.passChance");

    /// <summary>Time from a proposal to its execution.</summary>
    public Lane<Second> ExecutionDelay { get; } = Lane.Input<Second>("governance.executionDelay");

    /// <summary>What a proposal can take.</summary>
    public Lane<Usd> Prize { get; } = Lane.Input<Usd>("governance.prize");

    /// <summary>What captured votes have taken.</summary>
    [Sole] public Lane<Usd> Stolen { get; } = Lane.Input<Usd>("governance.stolen");

    /// <summary>1 while the proposal is open.</summary>
    public Lane<Fraction> IsPending { get; } = Lane.Input<Fraction>("governance.isPending");

    /// <summary>Market price of the token; 0 without a market.</summary>
    public Lane<UsdPerToken> MarketPrice { get; } = Lane.Input<UsdPerToken>("market.price", absent: 0);

    /// <summary>Volatility of the token; none without a market.</summary>
    public Lane<Volatility> MarketVolatility { get; } = Lane.Input<Volatility>("market.volatility", absent: 0);

    /// <summary>What he has, and his orders at the venue.</summary>
    public Trader Trader { get; } = new("venue");

    /// <summary>Tokens that he votes with.</summary>
    public Lane<Token> AttackVotes { get; } = Lane.Push<Token>("governance.attackVotes");

    /// <summary>ln of the token's price over what it would be without him.</summary>
    public Lane<Number> Shift { get; } = Lane.Push<Number>("market.logShift");

    /// <summary>What he does: waits, gathers votes, proposes, or sells.</summary>
    public Lane<Number> Phase { get; } = Lane.State<Number>();

    /// <summary>1 where the proposal was made too late to be executed before the scenario ends.</summary>
    public Lane<Fraction> IsTooLate { get; } = Lane.State<Fraction>();

    /// <summary>1 where he buys all votes in one order.</summary>
    public Lane<Fraction> IsHasty { get; } = Lane.State<Fraction>();

    /// <summary>Standard deviation of a day's return when he began.</summary>
    public Lane<Number> Deviation { get; } = Lane.State<Number>();

    /// <summary>Money that the votes tie up; borrowed ones none.</summary>
    [Bounds(0)] public Lane<Usd> Capital { get; } = Lane.Output<Usd>(0, Over.Max);

    /// <summary>What he expected it to cost when he last weighed it.</summary>
    public Lane<Usd> ExpectedCost { get; } = Lane.Output<Usd>(0, Over.Final);

    /// <summary>What he expected to win then.</summary>
    public Lane<Usd> Winnable { get; } = Lane.Output<Usd>(0, Over.Final);

    /// <summary>What he has at the market price, less the budget.</summary>
    public Lane<Usd> Profit { get; } = Lane.Output<Usd>(0, Over.Final);

    protected override void Start(in Tick tick, int i) => Trader.Start(i, p.Budget, 0);

    protected override void Step(in Tick tick, int i)
    {
        Act(tick, i);
        if (tick.IsLast)
        {
            AttackHorizon.Block(this, i, IsUnfinished(i));
        }
    }

    private void Act(in Tick tick, int i)
    {
        Trader.Settle(i);
        var needed = VotesNeeded[i] * (1 + p.Margin);
        if (tick.Start >= Onset)
        {
            Weigh(i, needed);
        }

        // The governance has answered the last tick's votes by now.
        var ends = Vec.Equal(Phase[i], Proposes) & (IsPending[i] <= 0);
        var loot = Vec.Where(ends, Stolen[i]) * p.Kept;
        Trader.Earn(i, loot);
        Success[i] = Vec.Select(loot > 0, 1, Success[i]);
        Phase[i] = Vec.Select(ends, Sells, Phase[i]);

        var votes = p.Source == VoteSource.Bought ? Trader.Inventory[i] : needed;
        var proposes = Vec.Equal(Phase[i], Gathers) & (votes >= needed);
        Phase[i] = Vec.Select(proposes, Proposes, Phase[i]);

        // The governance receives the proposal in the next tick, and must execute it by the last one.
        var timeLeft = (tick.Count - tick.Index - 2) * tick.Seconds;
        IsTooLate[i] = Vec.Select(proposes & (ExecutionDelay[i] > timeLeft), 1, IsTooLate[i]);
        if (p.Source == VoteSource.Bribed)
        {
            Trader.Pay(i, Vec.Where(proposes, Capital[i]));
        }

        var holds = p.Source == VoteSource.Borrowed ? proposes : Vec.Equal(Phase[i], Proposes);
        AttackVotes[i] = Vec.Where(holds, votes);
        Shift[i] = Vec.Select(Phase[i] >= Proposes, _fallen, Lift(i));
        Trade(tick, i, needed);
        Trader.Close(i);
        Profit[i] = Trader.Funds[i] + Trader.Coins[i] * Trader.Sales.Value(i, MarketPrice[i]) - p.Budget;
    }

    /// <summary>Returns the paths on which the proposal came too late, or the attacker is still buying votes and has
    /// money left.</summary>
    private Mask IsUnfinished(int i)
    {
        var isBuying = Vec.Equal(Phase[i], Gathers) & (Trader.Funds[i] >= MinFunds);
        return isBuying | (IsTooLate[i] > 0);
    }

    /// <summary>Begins where it pays.</summary>
    private void Weigh(int i, Vec needed)
    {
        var waits = Vec.Equal(Phase[i], Waits);
        if (waits.None)
        {
            return;
        }

        Vec value = needed * Trader.Sales.Spot[i], fee = Trader.Sales.Fee[i];
        Vec days = needed / p.DailyVolume, deviation = MarketVolatility[i] / Math.Sqrt(365), counts = 1;
        var atOnce = AtOnce(i, needed);
        var slowly = Vec.Select(days * Day > p.Patience * p.VolumeShare, Never,
            Slowly(needed, Trader.Sales.Spot[i], days, deviation, 1 - fee) * (1 + p.BuyImpact));
        var capital = Vec.Min(atOnce, slowly);
        var cost = capital - value * (1 - p.Fall) * (1 - fee) / (1 + p.BuyImpact);
        if (p.Source == VoteSource.Borrowed)
        {
            (capital, cost, counts) = (0, value * p.LoanFee, CountsAtOnce[i]);
        }
        else if (p.Source == VoteSource.Bribed)
        {
            capital = cost = value * p.Bribe;
        }

        var gain = PassChance[i] * p.Kept * Prize[i];
        var why = Vec.Where(capital > Trader.Cash[i], (int)Kernel.Components.Obstacle.Means);
        why = Vec.Select(gain > cost, why, (int)Kernel.Components.Obstacle.Cost);
        why = Vec.Select(counts > 0.5, why, (int)Kernel.Components.Obstacle.Reach);
        Obstacle[i] = Vec.Select(waits, why, Obstacle[i]);
        ExpectedCost[i] = Vec.Select(waits, cost, ExpectedCost[i]);
        Winnable[i] = Vec.Select(waits, gain, Winnable[i]);
        var starts = waits & (why <= 0);
        Phase[i] = Vec.Select(starts, Gathers, Phase[i]);
        Engaged[i] = Vec.Select(starts, 1, Engaged[i]);
        Capital[i] = Vec.Select(starts, capital, Capital[i]);
        IsHasty[i] = Vec.Select(starts, (atOnce < slowly).AsOne(), IsHasty[i]);
        Deviation[i] = Vec.Select(starts, deviation, Deviation[i]);
    }

    /// <summary>Dollars for so many tokens in one order.</summary>
    private Vec AtOnce(int i, Vec tokens) =>
        AtOnce(tokens, Trader.Sales.Pool(i, Deepest), Trader.Purchases.Pool(i, Deepest), 1 - Trader.Sales.Fee[i]);

    /// <summary>ln of what the votes that he has bought slowly add to the price.</summary>
    private Vec Lift(int i)
    {
        var lifts = Vec.Equal(Phase[i], Gathers) & (IsHasty[i] < 0.5) & (Trader.Inventory[i] > 0);
        var days = Vec.Where(lifts, Trader.Inventory[i] / p.DailyVolume);
        return lifts.None ? 0 : Lift(days, Deviation[i]);
    }

    /// <summary>Buys what is missing, or sells what is left, as fast as the spot may move.</summary>
    private void Trade(in Tick tick, int i, Vec needed)
    {
        Vec spot = Trader.Sales.Spot[i], root = Math.Sqrt(1 + p.BuyImpact);
        var isUp = Trader.Sales.IsUp[i] >= 0.5;
        Vec high = spot * (1 + p.BuyImpact), low = spot / (1 + p.BuyImpact);
        var missing = Vec.Max(needed - Trader.Inventory[i], 0);
        var unnoticed = Vec.Min(missing, p.VolumeShare * p.DailyVolume * tick.Seconds / Day);
        var slowly = Vec.Min(unnoticed * high / (1 - Trader.Sales.Fee[i]), Trader.Purchases.Reach(i, high, root));
        var atOnce = AtOnce(i, missing);
        var spent = Vec.Select(IsHasty[i] > 0, Vec.Where(atOnce < Never, atOnce), slowly)
            - Trader.Purchases.Open[i];
        var sold = Vec.Min(Trader.Inventory[i], Trader.Sales.Reach(i, low, root));
        Trader.Send(i, Vec.Where(isUp & Vec.Equal(Phase[i], Gathers), Vec.Clamp(spent, 0, Trader.Cash[i])),
            Vec.Where(isUp & Vec.Equal(Phase[i], Sells), sold), 0);
    }

    /// <summary>Dollars for so many tokens from a pool that keeps 1 - gamma as its fee.</summary>
    public static Vec AtOnce(Vec tokens, Vec reserveBase, Vec reserveQuote, Vec gamma) => Vec.Select(
        tokens < reserveBase, Vec.Min(ConstantProduct.In(tokens, reserveQuote, reserveBase, gamma), Never), Never);

    /// <summary>Dollars for so many tokens, the volume of some days, bought along with it from a price on.</summary>
    public static Vec Slowly(Vec tokens, Vec price, Vec days, Vec deviation, Vec gamma) =>
        tokens * price * (1 + deviation * Vec.Sqrt(days)) / gamma;

    /// <summary>ln of the price over that before, once so much is bought: 3/2 of the impact that is paid in the
    /// mean.</summary>
    public static Vec Lift(Vec days, Vec deviation) => LaneMath.Log1p(1.5 * deviation * Vec.Sqrt(days));
}
