using ScenarioGrid.Models.Parts.Blocks;
using ScenarioGrid.Models.Parts.Custody;

namespace ScenarioGrid.Models.Bridges;

/// <summary>Bridge that pays transfers out of a pool of liquidity once their deposits count, and is paid back when they
/// have settled.</summary>
/// <remarks>
/// <para>Per path and tick of h seconds, Z standard normal; s = settlement time + finality delay of the source:</para>
/// <code>
/// due      = queue + outflow h exp(burst Z - burst^2 / 2)    nothing new while the source chain is down
/// paid     = min(due, liquid / (1 - fee))                    0 while closed
/// settled  = in transit (1 - exp(-h / s))                    0 while the source chain is down
/// lost     = in transit, with probability 1 - exp(-failureRate h), and the bridge pauses
/// queue'   = due - paid,   in transit' = in transit + paid - settled - lost
/// liquid'  = liquid + settled - paid (1 - fee) - undone      paid for deposits that the source chain undid
/// </code>
/// <para>Shapes: every lane is [paths]. Nothing is locked: who crosses gets tokens that are at home there. Assumes that
/// providers neither add nor withdraw, and move the pool back at no cost.</para>
/// <para>Sources: Across (two hours until providers are paid back); own derivation.</para>
/// </remarks>
[Component("liquidity-network-bridge", Family.Bridges)]
public sealed class LiquidityNetworkBridge(LiquidityNetworkBridge.Parameters p) : Component
{
    private const int DemandDraw = 0, FailureDraw = 1;

    private double _failure;

    public sealed record Parameters
    {
        /// <summary>When a deposit on the source chain counts.</summary>
        public ConfirmationParameters Confirmations { get; init; } = new();

        /// <summary>Money of the providers on the other chain at the start.</summary>
        [Bounds(1e3, 1e12)] public Quantity<Usd> Liquidity { get; init; } = new(20e6);

        /// <summary>Mean value per second that asks to cross (own assumption).</summary>
        [Bounds(0, 1e9), Chance("more traffic", Worse.Higher)]
        public Quantity<UsdPerSecond> Outflow { get; init; } = new(50);

        /// <summary>Standard deviation of the log of what asks to cross in a tick (own assumption).</summary>
        [Bounds(0, 3)] public Quantity<Number> Burst { get; init; } = new(0.5);

        /// <summary>Mean time until a provider is paid back, besides the finality of the source chain.</summary>
        [Bounds(1, 5_184_000)] public Quantity<Second> SettlementTime { get; init; } = new(7200);

        /// <summary>Share of a transfer that the providers keep.</summary>
        [Bounds(0, 0.1)] public Quantity<Fraction> Fee { get; init; } = new(0.0005);

        /// <summary>Failures of the settlement per year, each of which loses all in transit (own assumption).</summary>
        [Bounds(0, 1000)] public Quantity<PerYear> FailureRate { get; init; } = new(0.01);

        /// <summary>How long the bridge is paused after a failure.</summary>
        [Bounds(0, 31_536_000)] public Quantity<Second> PauseTime { get; init; } = new(259_200);

        /// <summary>Cost of capital per year, of the pool and of what waits (own assumption).</summary>
        [Bounds(0, 2)] public Quantity<PerYear> CapitalCost { get; init; } = new(0.05);
    }

    /// <summary>Deposits on the source chain.</summary>
    public Confirmations Confirmations { get; } = new(p.Confirmations);

    /// <summary>What failures of the settlement took.</summary>
    public Loot Loot { get; } = new();

    /// <summary>1 while the source chain makes blocks.</summary>
    public Lane<Fraction> ChainIsUp { get; } = Lane.Input<Fraction>("chain.isUp", absent: 1);

    /// <summary>From 0.5 on the bridge is paused from outside.</summary>
    public Lane<Fraction> Halted { get; } = Lane.Dial<Fraction>(0);

    /// <summary>Multiplies what asks to cross: a run on the bridge.</summary>
    public Lane<Number> OutflowMultiple { get; } = Lane.Dial<Number>(1);

    /// <summary>Money on the other chain that can be paid out.</summary>
    [Reserve] [Holds("usd")] [Bounds(0)] public Lane<Usd> Liquid { get; } = Lane.Output<Usd>(0, Over.Min);

    /// <summary>Transfers paid out for which the providers are not paid back yet.</summary>
    [Holds("usd")] [Bounds(0)] public Lane<Usd> InTransit { get; } = Lane.Output<Usd>(0, Over.Max);

    /// <summary>Deposits on the source chain for the transfers paid out in the tick.</summary>
    [Enters("usd")] public Lane<Usd> Deposited { get; } = Lane.State<Usd>();

    /// <summary>Money paid out or lost in the tick.</summary>
    [Leaves("usd")] public Lane<Usd> Gone { get; } = Lane.State<Usd>();

    /// <summary>Time left of the pause.</summary>
    public Lane<Second> PauseLeft { get; } = Lane.State<Second>();

    /// <summary>Value that waits for liquidity.</summary>
    [Bounds(0)] public Lane<Usd> Queue { get; } = Lane.Output<Usd>(0, Over.Max);

    /// <summary>Time until a transfer is paid out: confirmations, queue over mean outflow, and the pause.</summary>
    [Bounds(0)] public Lane<Second> Delay { get; } = Lane.Output<Second>(0, Over.Mean);

    /// <summary>The longest of those times over the path.</summary>
    [Bounds(0)] public Lane<Second> DelayMax { get; } = Lane.Output<Second>(0, Over.Max);

    /// <summary>Backing of what has crossed: tokens that are at home there need none.</summary>
    [Bounds(0, 1)] public Lane<Fraction> KnownBacking { get; } = Lane.Output<Fraction>(1);

    /// <summary>Value lost to failures, counted at their rate, and to undone deposits, counted as simulated. Do not add
    /// stolen or undone to it.</summary>
    [Bounds(0)] public Lane<Usd> ExpectedLoss { get; } = Lane.Output<Usd>(0, Over.Total);

    /// <summary>Capital cost of the pool.</summary>
    [Bounds(0)] public Lane<Usd> RunningCost { get; } = Lane.Output<Usd>(0, Over.Total);

    /// <summary>Capital cost of the transfers that waited so far.</summary>
    [Bounds(0)] public Lane<Usd> LivenessCost { get; } = Lane.Output<Usd>(0, Over.Final);

    protected override void Start(in Tick tick, int i) => Liquid[i] = p.Liquidity;

    protected override void Begin(in Tick tick) => _failure = -LaneMath.Expm1(-p.FailureRate * tick.Years);

    protected override void Step(in Tick tick, int i)
    {
        var (isUp, isOpen) = (ChainIsUp[i] >= 0.5, (PauseLeft[i] <= 0) & (Halted[i] < 0.5));
        var due = Queue[i] + Vec.Where(isUp, p.Outflow * tick.Seconds * Vec.Max(OutflowMultiple[i], 0)
            * LaneMath.Exp(p.Burst * tick.Normal(DemandDraw, i) - 0.5 * p.Burst * p.Burst));
        var paid = Vec.Where(isOpen, Vec.Min(due, Liquid[i] / (1 - p.Fee)));
        Queue[i] = due - paid;

        var share = -LaneMath.Expm1(-tick.Seconds / (p.SettlementTime + Confirmations.ChainFinality[i]));
        var settled = Vec.Where(isUp, InTransit[i] * share);
        var fails = tick.Uniform(FailureDraw, i) < _failure;
        var lost = Vec.Where(fails, InTransit[i] - settled);
        InTransit[i] = InTransit[i] - settled - lost + paid;
        Loot.Add(i, lost);
        var left = Vec.Max(Liquid[i] + settled - paid * (1 - p.Fee), 0);
        var undone = Confirmations.Undo(i, isOpen, left);
        Liquid[i] = left - undone;

        Deposited[i] = paid;
        Gone[i] = paid * (1 - p.Fee) + lost + undone;
        PauseLeft[i] = Vec.Select(fails, p.PauseTime, Vec.Max(PauseLeft[i] - tick.Seconds, 0));
        Delay[i] = DelayMax[i] = Confirmations.Wait(i) + PauseLeft[i] + Queue[i] / Math.Max(p.Outflow, 1e-9);
        ExpectedLoss[i] = InTransit[i] * _failure + undone;
        RunningCost[i] = (Liquid[i] + InTransit[i]) * (p.CapitalCost * tick.Years);
        LivenessCost[i] += Queue[i] * (p.CapitalCost * tick.Years);
    }
}
