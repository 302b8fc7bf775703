using ScenarioGrid.Models.Formulas.Probability;
using ScenarioGrid.Models.Parts.Claims;

namespace ScenarioGrid.Models.Bridges;

/// <summary>Desk of a venue or lender that credits deposits from a chain after some confirmations, and so much in a
/// day.</summary>
/// <remarks>
/// <para>Per path and tick of h seconds; z confirmations, L the limit, q the share of the blocks that an attacker can
/// make, R what a block pays, d the interval between blocks:</para>
/// <code>
/// credited    = min(those that wait + deposits, room),       room' = min(L, room + L h/day) - credited
/// odds        = odds(q, z)                                   1 for what he undoes without luck, 0 for final blocks
/// effort      = z R q/(1 - q) (1 - odds)                     hash power for z blocks; who wins is paid for his
/// thefts      = doubleSpends odds / (1 + (effort / (odds L))^4)
/// expected    = h L thefts / (1 + thefts pauseTime)        after each the desk is closed
///             + h accidents exp(-z/m) unseen respent L       m blocks undone by an accident, on average
///             + stolen + undone without an accident           what the scenario's attacks and shocks take on the path
/// unseen      = exp(-z d/noticeTime)                         chance that the desk is open when such a deposit counts
/// stolen      what attackers have spent twice, when the chain undoes z blocks; the desk then closes for a while
/// undone      respent L, when an accident undoes z blocks unseen: all see both branches, and some spend on both
/// secured     = 1.5 t(1.5, z) R                              what an attack with one and a half times the honest
///                                                            hash power costs
/// </code>
/// <para>Shapes: every lane is [paths]. Assumes that a double spender gets all of the limit, that what is credited can
/// be withdrawn at once, and that honest deposits which are undone are made again. Odds and effort make him look
/// stronger than he is: he is taken to go on for as long as it takes, and not to pay for it.</para>
/// <para>Sources: <see cref="BlockRace"/>; the weighing of effort against gain as in thefts of keys.</para>
/// </remarks>
[Component("deposit-desk", Family.Bridges)]
public sealed class DepositDesk(DepositDesk.Parameters p) : Component
{
    private const int DepositDraw = 0, NoticeDraw = 1;

    private const double DaySeconds = 86_400, Majority = 1.5;

    private readonly int _depth = (int)p.Confirmations;

    private readonly double _work = Majority * BlockRace.MajorityTime(Majority, (int)p.Confirmations);

    public sealed record Parameters
    {
        /// <summary>Blocks, that of the deposit included, after which it is credited.</summary>
        [Bounds(1, 1000, Whole = true)] public Quantity<Block> Confirmations { get; init; } = new(6);

        /// <summary>Most value credited at once; it comes back within a day.</summary>
        [Bounds(1, 1e12)] public Quantity<Usd> DepositLimit { get; init; } = new(10e6);

        /// <summary>Mean value deposited per second; 100 USD are 8.6M a day (own assumption).</summary>
        [Bounds(0, 1e9), Chance("more traffic", Worse.Higher)]
        public Quantity<UsdPerSecond> Inflow { get; init; } = new(100);

        /// <summary>Value of a deposit (own assumption).</summary>
        [Bounds(1, 1e12)] public Quantity<Usd> DepositSize { get; init; } = new(100_000);

        /// <summary>Double spends per year that are tried where they surely pay: who fails tries again (own
        /// assumption).</summary>
        [Bounds(0, 1e6), Chance("more double spenders", Worse.Higher)]
        public Quantity<PerYear> DoubleSpends { get; init; } = new(365);

        /// <summary>Share of the limit that is spent twice when an accident splits the chain and nobody notices (own
        /// assumption; in March 2013 one did it, to show that he could).</summary>
        [Bounds(0, 1)] public Quantity<Fraction> Respent { get; init; } = new(0.1);

        /// <summary>Mean time until the desk notices a split and closes (own assumption; BIP 50 calls it very
        /// quick).</summary>
        [Bounds(1, 31_536_000)] public Quantity<Second> NoticeTime { get; init; } = new(3600);

        /// <summary>How long the desk is closed after a theft (own assumption).</summary>
        [Bounds(0, 315_360_000)] public Quantity<Second> PauseTime { get; init; } = new(604_800);

        /// <summary>Cost per year of capital that waits (own assumption).</summary>
        [Bounds(0, 10)] public Quantity<PerYear> CapitalCost { get; init; } = new(0.1);
    }

    /// <summary>Time from block to block.</summary>
    public Lane<Second> BlockInterval { get; } = Lane.Input<Second>("chain.blockInterval");

    /// <summary>Time until a transaction is in a block.</summary>
    public Lane<Second> ChainDelay { get; } = Lane.Input<Second>("chain.delay");

    /// <summary>Blocks undone in the tick.</summary>
    public Lane<Block> ReorgDepth { get; } = Lane.Input<Block>("chain.reorgDepth");

    /// <summary>Blocks that are not final.</summary>
    public Lane<Block> Undoable { get; } = Lane.Input<Block>("chain.undoable");

    /// <summary>Share of all blocks that an attacker can make.</summary>
    public Lane<Fraction> RivalShare { get; } = Lane.Input<Fraction>("chain.rivalShare");

    /// <summary>Blocks that he undoes without luck.</summary>
    public Lane<Block> SureDepth { get; } = Lane.Input<Block>("chain.sureDepth");

    /// <summary>What a block pays who makes it.</summary>
    public Lane<Usd> BlockReward { get; } = Lane.Input<Usd>("chain.blockReward");

    /// <summary>Accidents of the chain per year.</summary>
    public Lane<PerYear> Accidents { get; } = Lane.Input<PerYear>("chain.accidents");

    /// <summary>Blocks that one undoes, the mean.</summary>
    public Lane<Block> AccidentBlocks { get; } = Lane.Input<Block>("chain.accidentBlocks");

    /// <summary>1 in a tick in which only an accident undoes blocks.</summary>
    public Lane<Fraction> IsAccident { get; } = Lane.Input<Fraction>("chain.isAccident");

    /// <summary>Value of deposits whose makers have spent it elsewhere in the blocks that the chain takes
    /// instead.</summary>
    public Lane<Usd> DoubleSpent { get; } = Lane.Inbox<Usd>();

    /// <summary>From 0.5 on nothing is credited.</summary>
    public Lane<Fraction> Halted { get; } = Lane.Dial<Fraction>(0);

    /// <summary>Value that can be credited now.</summary>
    public Lane<Usd> Room { get; } = Lane.State<Usd>(p.DepositLimit);

    /// <summary>Time left until the desk opens again.</summary>
    public Lane<Second> PauseLeft { get; } = Lane.State<Second>();

    /// <summary>Deposits made in the tick.</summary>
    public Lane<Count> Deposits { get; } = Lane.State<Count>();

    /// <summary>Blocks after which a deposit is credited.</summary>
    public Lane<Block> Depth { get; } = Lane.Output<Block>(p.Confirmations);

    /// <summary>What a double spend can take.</summary>
    [Bounds(0)] public Lane<Usd> Prize { get; } = Lane.Output<Usd>(p.DepositLimit);

    /// <summary>Chance that a double spend succeeds.</summary>
    [Called("chance that a double spend succeeds")]
    [Bounds(0, 1)] public Lane<Fraction> Odds { get; } = Lane.Output<Fraction>(0, Over.Max);

    /// <summary>Value lost to double spends and reorganisations. Random ones count at their rates, and the scenario's
    /// attacks and shocks as simulated. Do not add stolen or undone to it.</summary>
    [Bounds(0)] public Lane<Usd> ExpectedLoss { get; } = Lane.Output<Usd>(0, Over.Total);

    /// <summary>Value that the cost of a majority attack protects.</summary>
    [Bounds(0)] public Lane<Usd> SecuredValue { get; } = Lane.Output<Usd>(0, Over.Min);

    /// <summary>Value that waits to be credited for the limit.</summary>
    [Bounds(0)] public Lane<Usd> Queue { get; } = Lane.Output<Usd>(0, Over.Max);

    /// <summary>Time until a deposit is credited.</summary>
    [Called("time until a deposit is credited")] [MeanOver(nameof(Deposits))]
    [Bounds(0)] public Lane<Second> Delay { get; } = Lane.Output<Second>(0, Over.Mean);

    /// <summary>Cost of the capital that waits.</summary>
    [Bounds(0)] public Lane<Usd> WaitingCost { get; } = Lane.Output<Usd>(0, Over.Total);

    /// <summary>Value taken by double spends.</summary>
    [Harm] [Called("value lost to double spends")] [Bounds(0)]
    public Lane<Usd> Stolen { get; } = Lane.Output<Usd>(0, Over.Final);

    /// <summary>1 in the tick of a double spend.</summary>
    [Bounds(0, 1)] public Lane<Fraction> IsDraining { get; } = Lane.Output<Fraction>();

    /// <summary>1 where there was one.</summary>
    [Called("a double spend", IsEvent = true)]
    [Bounds(0, 1)] public Lane<Fraction> IsRobbed { get; } = Lane.Output<Fraction>(0, Over.Final);

    /// <summary>Value of deposits that were spent twice when the chain split by accident.</summary>
    [Harm] [Called("deposits undone by accident")] [Bounds(0)]
    public Lane<Usd> Undone { get; } = Lane.Output<Usd>(0, Over.Final);

    protected override void Step(in Tick tick, int i)
    {
        var scenarioLoss = Lose(tick, i);
        var isOpen = (PauseLeft[i] <= 0) & (Halted[i] < 0.5);
        PauseLeft[i] = Vec.Max(PauseLeft[i] - tick.Seconds, 0);
        Prize[i] = Vec.Where(isOpen, p.DepositLimit);
        Reckon(tick, i, isOpen);
        ExpectedLoss[i] += scenarioLoss;

        Deposits[i] = Counts.Poisson(p.Inflow * tick.Seconds / p.DepositSize, tick.Uniform(DepositDraw, i));
        Queue[i] += Deposits[i] * p.DepositSize;
        Room[i] = Vec.Min(Room[i] + p.DepositLimit * (tick.Seconds / DaySeconds), p.DepositLimit);
        var credited = Vec.Where(isOpen, Vec.Min(Queue[i], Room[i]));
        Queue[i] -= credited;
        Room[i] -= credited;
        var waits = ChainDelay[i] + (_depth - 1) * BlockInterval[i];
        Delay[i] = waits + PauseLeft[i] + Queue[i] * (DaySeconds / p.DepositLimit);
        WaitingCost[i] = (Queue[i] + waits * p.Inflow) * (p.CapitalCost * tick.Years);
    }

    /// <summary>Blocks are undone, and with them deposits that counted.</summary>
    /// <returns>The part of the loss that the scenario's attacks and shocks caused.</returns>
    private Vec Lose(in Tick tick, int i)
    {
        IsDraining[i] = 0;
        var isDeep = ReorgDepth[i] >= _depth;
        if (isDeep.None)
        {
            return 0;
        }

        var loot = Vec.Where(isDeep, Vec.Min(DoubleSpent[i], Prize[i]));
        IsDraining[i] = (loot > 0).AsOne();
        IsRobbed[i] = Vec.Max(IsRobbed[i], IsDraining[i]);
        Stolen[i] += loot;
        PauseLeft[i] = Vec.Select(loot > 0, p.PauseTime, PauseLeft[i]);

        var isUnseen = isDeep & (Prize[i] > 0) & (DoubleSpent[i] <= 0) & (tick.Uniform(NoticeDraw, i) < Unseen(i));
        var undone = Vec.Where(isUnseen, p.Respent * p.DepositLimit);
        Undone[i] += undone;
        return loot + Vec.Where(IsAccident[i] <= 0, undone);
    }

    /// <summary>Chance that nobody notices a split until deposits count.</summary>
    private Vec Unseen(int i) => LaneMath.Exp(BlockInterval[i] * (-_depth / p.NoticeTime));

    /// <summary>What is lost on average, and what holds attackers off.</summary>
    private void Reckon(in Tick tick, int i, Mask isOpen)
    {
        var isLoose = Undoable[i] > _depth;
        Vec q = Vec.Min(RivalShare[i], Majority / (1 + Majority)), reward = BlockReward[i];
        var odds = Odds[i] = Vec.Where(isLoose, Vec.Select(SureDepth[i] >= _depth, 1, BlockRace.Odds(q, _depth)));
        var gain = odds * p.DepositLimit;
        var effort = q / (1 - q) * reward * (1 - odds) * _depth;
        var thefts = p.DoubleSpends * Temptation.Share(effort, gain) * odds;
        var taken = thefts / (1 + thefts * (p.PauseTime / Tick.YearSeconds)) * p.DepositLimit;
        var undone = Accidents[i] * LaneMath.Exp(-_depth / AccidentBlocks[i]) * Unseen(i)
            * (p.Respent * p.DepositLimit);
        ExpectedLoss[i] = Vec.Where(isOpen & isLoose, taken + undone) * tick.Years;
        SecuredValue[i] = reward * _work;
    }
}
