using ScenarioGrid.Models.Parts.Blocks;
using ScenarioGrid.Models.Parts.Credit;
using ScenarioGrid.Models.Parts.Services;
using ScenarioGrid.Models.Parts.Time;

namespace ScenarioGrid.Models.Parts.Custody;

/// <summary>Who bears what is missing after a theft.</summary>
public enum Hole
{
    /// <summary>Those who come last: everybody is paid in full until nothing is left.</summary>
    LastOnes,

    /// <summary>All alike: a claim is worth its backing, as far as it is known.</summary>
    Everybody,
}

/// <summary>Parameters of <see cref="Escrow"/>.</summary>
public sealed record EscrowParameters : PartParameters
{
    /// <summary>What limits the value that leaves.</summary>
    public OutflowLimitParameters Limits { get; init; } = new();

    /// <summary>How long the bridge stays paused after a theft (unverified).</summary>
    [Bounds(0, 315_360_000)] public Quantity<Second> PauseTime { get; init; } = new(604_800);

    /// <summary>Share of the outgoing value in transfers that the governor holds 24 h for their size
    /// (unverified).</summary>
    [Bounds(0, 1)] public Quantity<Fraction> LargeShare { get; init; } = new(0.2);

    /// <summary>Value locked at the start, fully minted on the other chain.</summary>
    [Bounds(0, 1e12)] public Quantity<Usd> Tvl { get; init; } = new(300_000_000);

    /// <summary>Mean value per second that comes in (unverified).</summary>
    [Bounds(0, 1e9), Chance("more traffic", Worse.Higher)]
    public Quantity<UsdPerSecond> Inflow { get; init; } = new(50);

    /// <summary>Mean value per second that asks to go out (unverified).</summary>
    [Bounds(0, 1e9), Chance("more traffic", Worse.Higher)]
    public Quantity<UsdPerSecond> Outflow { get; init; } = new(50);

    /// <summary>Multiple of the ordinary outflow that asks to leave besides it when nothing is known to be backed;
    /// in proportion to what is missing (own assumption).</summary>
    [Bounds(0, 1e4)] public Quantity<Number> Race { get; init; } = new(20);

    /// <summary>Who bears what is missing after a theft.</summary>
    public Hole Hole { get; init; }

    /// <summary>Mean size of a transfer (unverified).</summary>
    [Bounds(1, 1e12)] public Quantity<Usd> TransferSize { get; init; } = new(20_000);

    /// <summary>When a deposit on the source chain counts.</summary>
    public ConfirmationParameters Confirmations { get; init; } = new();

    /// <summary>Cost of capital per year of value that waits (unverified).</summary>
    [Bounds(0, 2)] public Quantity<PerYear> CapitalCost { get; init; } = new(0.05);
}

/// <summary>Value locked on one chain for claims on another, and the transfers between them, whoever vouches for
/// them.</summary>
/// <remarks>
/// <code>
/// transfers   Poisson numbers in and out, out at most what is minted and not asked for yet
///             out: queue -> min(queue, limiter, V) while up; large ones are held 24 h
/// undone      who deposits in blocks that the source undoes after they counted has his claims paid out of V
/// backing     V / minted;  the public knows that of before the theft until it is noticed
/// race        outflow (1 + race (1 - known backing - cover)), paid at par: a dollar takes (1 - backing)/minted off it
///             hole: everybody pays (known backing) for a dollar, and nobody races
/// run gain    race outflow delay (1 - backing)/minted
/// </code>
/// <para>Locked and minted are one asset, so its price moves both; transfers asked for keep their dollar value. The day
/// of the governor runs in whole hours, rounded to the strict side. Source: wormhole-foundation/wormhole at 640e184
/// (governor); own derivation.</para>
/// </remarks>
public sealed class Escrow(EscrowParameters p) : Part
{
    // Nobody runs where it brings him nothing.
    private readonly double _race = p.Hole == Hole.LastOnes ? p.Race : 0;

    /// <summary>Limits on what leaves.</summary>
    public OutflowLimit OutflowLimit { get; } = new(p.Limits);

    /// <summary>Ordinary transfers asked for in the last 24 hours.</summary>
    public DayWindow Asked { get; } = new();

    /// <summary>Transfers held for their size.</summary>
    public DayWindow Large { get; } = new();

    /// <summary>Through whose nodes it sees the chains.</summary>
    public Hosting Hosting { get; } = new();

    /// <summary>Deposits on the source chain.</summary>
    public Confirmations Confirmations { get; } = new(p.Confirmations);

    /// <summary>What holders of claims are short of, and who pays it.</summary>
    public Cover Cover { get; } = new();

    /// <summary>1 while the source chain makes blocks.</summary>
    public Lane<Fraction> ChainIsUp { get; } = Lane.Input<Fraction>("chain.isUp", 1);

    /// <summary>Price of what is locked; only its changes matter.</summary>
    public Lane<UsdPerToken> Price { get; } = Lane.Input<UsdPerToken>("market.price", 1);

    /// <summary>Time until the rollup, if the source is one, is final.</summary>
    public Lane<Second> RollupFinality { get; } = Lane.Input<Second>("rollup.finalityDelay", 0);

    /// <summary>From 0.5 on the bridge is paused from outside.</summary>
    public Lane<Fraction> Halted { get; } = Lane.Dial<Fraction>(0);

    /// <summary>Multiplies what asks to go out: a run on the bridge.</summary>
    public Lane<Number> OutflowMultiple { get; } = Lane.Dial<Number>(1);

    /// <summary>Time left of the pause.</summary>
    public Lane<Second> PauseLeft { get; } = Lane.State<Second>();

    /// <summary>Transfers asked for that wait for the limiter.</summary>
    public Lane<Usd> Line { get; } = Lane.State<Usd>();

    /// <summary>Transfers whose hold is over.</summary>
    public Lane<Usd> Ready { get; } = Lane.State<Usd>();

    /// <summary>Price of the last tick.</summary>
    public Lane<UsdPerToken> PriceLast { get; } = Lane.State<UsdPerToken>(1);

    /// <summary>Value lost in the tick that no rate accounts for: deposits undone, and thefts by the scenario's attacks
    /// and shocks. The bridge adds it to its expected loss.</summary>
    public Lane<Usd> ScenarioLoss { get; } = Lane.State<Usd>();

    /// <summary>Value that came in during the tick: deposits, and the change of value of what is locked.</summary>
    [Enters("usd")] public Lane<Usd> Entered { get; } = Lane.State<Usd>();

    /// <summary>Value that went out during the tick: transfers, loot and deposits undone.</summary>
    [Leaves("usd")] [Bounds(0)] public Lane<Usd> Outgoing { get; } = Lane.Output<Usd>();

    /// <summary>Value locked.</summary>
    [Holds("usd")]
    [Bounds(0)] public Lane<Usd> Locked { get; } = Lane.Output<Usd>(0, Over.Final);

    /// <summary>Value of the claims on it on the other chain.</summary>
    [Bounds(0)] public Lane<Usd> Minted { get; } = Lane.Output<Usd>(0, Over.Final);

    /// <summary>Locked by minted value: 1 while every claim is covered.</summary>
    [Reserve] [Bounds(0, 1)] public Lane<Fraction> Backing { get; } = Lane.Output<Fraction>(1, Over.Min);

    /// <summary>Backing as the public knows it: a theft shows when it is noticed.</summary>
    [Bounds(0, 1)] public Lane<Fraction> KnownBacking { get; } = Lane.Output<Fraction>(1, Over.Min);

    /// <summary>Share of a loss of backing that comes back while a transfer takes its way, because those who know of it
    /// leave at par.</summary>
    [Bounds(0)] public Lane<Number> RunGain { get; } = Lane.Output<Number>(0, Over.Max);

    /// <summary>Stolen value by the value locked at the start.</summary>
    [Bounds(0)] public Lane<Fraction> LossRate { get; } = Lane.Output<Fraction>(0, Over.Final);

    /// <summary>Time until a transfer asked for now arrives: finality, signing, and the queue before it.</summary>
    [Bounds(0)] public Lane<Second> Delay { get; } = Lane.Output<Second>(0, Over.Mean);

    /// <summary>The longest of those times over the path.</summary>
    [Bounds(0)] public Lane<Second> DelayMax { get; } = Lane.Output<Second>(0, Over.Max);

    /// <summary>Value of transfers that wait, those held for their size among them.</summary>
    [Bounds(0)] public Lane<Usd> Queue { get; } = Lane.Output<Usd>(0, Over.Max);

    /// <summary>Value of transfers held for their size.</summary>
    [Bounds(0)] public Lane<Usd> Held { get; } = Lane.Output<Usd>(0, Over.Max);

    /// <summary>Seconds of the tick in which no transfer could leave.</summary>
    [Bounds(0)] public Lane<Second> Downtime { get; } = Lane.Output<Second>(0, Over.Total);

    /// <summary>1 while the bridge is paused.</summary>
    [Called("share of time paused")]
    [Bounds(0, 1)] public Lane<Fraction> IsPaused { get; } = Lane.Output<Fraction>(0, Over.Mean);

    /// <summary>Capital cost of the transfers that waited so far.</summary>
    [Called("cost of waiting capital")]
    [Bounds(0)] public Lane<Usd> LivenessCost { get; } = Lane.Output<Usd>(0, Over.Final);

    /// <summary>What it costs to vouch for transfers: keys, headers, proofs.</summary>
    [Called("cost of running the bridge")]
    [Bounds(0)] public Lane<Usd> RunningCost { get; } = Lane.Output<Usd>(0, Over.Total);

    /// <summary>Locks the value.</summary>
    public void Start(int i)
    {
        Locked[i] = Minted[i] = p.Tvl;
        PriceLast[i] = Price[i];
    }

    /// <summary>Tells the time.</summary>
    public void Begin(in Tick tick)
    {
        Asked.Begin(tick);
        Large.Begin(tick);
        OutflowLimit.Begin(tick);
    }

    /// <summary>Opens a tick; paths on which the bridge is not paused.</summary>
    public Mask Open(in Tick tick, int i)
    {
        (Entered[i], Outgoing[i]) = (Cover.CoverPaid[i], 0);
        ScenarioLoss[i] = 0;
        Locked[i] += Cover.CoverPaid[i];
        Asked.Turn(i);
        Ready[i] += Large.Turn(i);
        Revalue(i);
        OutflowLimit.Refill(i);
        var isOpen = !(PauseLeft[i] > 0) & (Halted[i] < 0.5);
        PauseLeft[i] = Vec.Max(PauseLeft[i] - tick.Seconds, 0);
        return isOpen;
    }

    /// <summary>Books what was stolen.</summary>
    public void Lose(int i, Vec value)
    {
        Locked[i] -= value;
        Outgoing[i] += value;
    }

    /// <summary>Most that one false message can take, before the transfers of a tick.</summary>
    public Vec Reach(in Tick tick, int i)
    {
        var most = Vec.Min(OutflowLimit.Within(i, 0, tick.Seconds), OutflowLimit.Today(i));
        return Vec.Min(Locked[i], Vec.Max(most, 0));
    }

    /// <summary>Lets a false message take value, and pauses the bridge; returns what it took.</summary>
    public Vec Rob(in Tick tick, int i, Mask where, Vec value)
    {
        if (where.None)
        {
            return 0;
        }

        var taken = Vec.Where(where, Vec.Min(value, Reach(tick, i)));
        OutflowLimit.Tokens[i] -= taken;
        OutflowLimit.Count(i, taken);
        Lose(i, taken);
        Pause(i, where);
        return taken;
    }

    /// <summary>Those who vouch for transfers see some that never were, where all their nodes lie; returns what it
    /// cost.</summary>
    public Vec Deceive(in Tick tick, int i, Mask isOpen)
    {
        var stolen = Rob(tick, i, isOpen & (ChainIsUp[i] >= 0.5) & Hosting.IsDeceived(i), Locked[i]);
        ScenarioLoss[i] += Vec.Where(Hosting.IsOutsideRate(i), stolen);
        return stolen;
    }

    /// <summary>Pauses the bridge after a theft.</summary>
    public void Pause(int i, Mask where) => PauseLeft[i] = Vec.Select(where, p.PauseTime, PauseLeft[i]);

    /// <summary>Transfers of a tick, where somebody vouches for them; their arrivals take one draw.</summary>
    public void Transfer(in Tick tick, int i, int draw, Mask isServed)
    {
        var isPaused = (PauseLeft[i] > 0) | (Halted[i] >= 0.5);
        var up = !isPaused & (ChainIsUp[i] >= 0.5) & isServed;
        IsPaused[i] = isPaused.AsOne();
        Downtime[i] = Vec.Where(!up, tick.Seconds);
        var arrivals = tick.Words(draw, i);
        var mean = p.Inflow * tick.Seconds / p.TransferSize;
        var arrived = Vec.Where(up, Counts.Poisson(mean, arrivals.Uniform0) * p.TransferSize);
        Locked[i] += arrived;
        Minted[i] += arrived;
        Entered[i] += arrived;
        var race = 1 + _race * Vec.Max(1 - KnownBacking[i] - Cover.CoverLeft[i] / Vec.Max(Minted[i], 1e-300), 0);
        var asked = p.Outflow * tick.Seconds / p.TransferSize * race * Vec.Max(OutflowMultiple[i], 0);
        var unasked = Vec.Max(Minted[i] - Line[i] - Ready[i] - Large.Sum[i], 0);
        Enqueue(i, Vec.Min(Counts.Poisson(asked, arrivals.Uniform1) * p.TransferSize, unasked));
        Pay(i, up);
        var undone = Confirmations.Undo(i, up, Locked[i]);
        Lose(i, undone);
        ScenarioLoss[i] += undone;
    }

    /// <summary>Tells what became of the tick, from the time that it takes to vouch for a transfer and the value stolen
    /// so far. The public does not know of a theft that is hidden.</summary>
    public void Publish(in Tick tick, int i, Vec check, Vec stolen, Mask isHidden = default)
    {
        var minted = Vec.Max(Minted[i], 1e-300);
        Backing[i] = Vec.Select(Minted[i] > 0, Vec.Min(Locked[i] / minted, 1), 1);
        KnownBacking[i] = Vec.Select(isHidden, KnownBacking[i], Backing[i]);
        Cover.Shortfall[i] = Minted[i] * (1 - (tick.IsLast ? Backing[i] : KnownBacking[i]));
        Held[i] = Large.Sum[i];
        Queue[i] = Line[i] + Ready[i] + Held[i];
        var perDollar = p.Outflow > 0 ? 1 / p.Outflow : 0;
        var wait = Vec.Max((Line[i] + Ready[i]) * perDollar, PauseLeft[i]);
        Delay[i] = DelayMax[i] = Confirmations.Wait(i) + RollupFinality[i] + check + wait;
        RunGain[i] = Vec.Where(Minted[i] > 0, _race * p.Outflow * Delay[i] * (1 - Backing[i]) / minted);
        LossRate[i] = stolen * (p.Tvl > 0 ? 1 / p.Tvl : 0);
        RunningCost[i] = Hosting.Pay(i);
        LivenessCost[i] += Queue[i] * (p.CapitalCost * tick.Years);
    }

    private void Revalue(int i)
    {
        var gain = Price[i] / Vec.Max(PriceLast[i], 1e-300) - 1;
        var change = Locked[i] * gain;
        Locked[i] += change;
        Minted[i] += Minted[i] * gain;
        Entered[i] += change;
        PriceLast[i] = Price[i];
    }

    private void Enqueue(int i, Vec wanted)
    {
        if (!OutflowLimit.HasGovernor)
        {
            Line[i] += wanted;
            return;
        }

        var large = wanted * p.LargeShare;
        var small = wanted - large;
        Large.Add(i, large);
        Asked.Add(i, small);

        // First come, first served: what exceeds the demand of the last 24 hours has waited longer than that.
        var overdue = Vec.Max(Line[i] + small - Asked.Sum[i], 0);
        Line[i] += small - overdue;
        Ready[i] += overdue;
    }

    private void Pay(int i, Mask up)
    {
        var worth = p.Hole == Hole.Everybody ? Vec.Max(KnownBacking[i], 1e-9) : 1;
        var most = Vec.Where(up, Vec.Min(OutflowLimit.Tokens[i], Vec.Min(Locked[i] / worth, Minted[i])));
        var first = Vec.Min(Ready[i], most);
        var second = Vec.Min(Vec.Min(Line[i], most - first), OutflowLimit.Today(i));
        var paid = first + second;
        Ready[i] -= first;
        Line[i] = Vec.Max(Line[i] - second, 0);
        Locked[i] = Vec.Max(Locked[i] - paid * worth, 0);
        Minted[i] = Vec.Max(Minted[i] - paid, 0);
        Outgoing[i] += paid * worth;
        OutflowLimit.Count(i, second);
        OutflowLimit.Take(i, paid);
    }
}
