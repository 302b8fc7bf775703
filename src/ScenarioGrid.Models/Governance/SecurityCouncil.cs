using ScenarioGrid.Models.Parts.Claims;
using ScenarioGrid.Models.Parts.Custody;

namespace ScenarioGrid.Models.Governance;

/// <summary>Council whose keys change the contracts of rollups after a delay, and who freezes what looks
/// wrong.</summary>
/// <remarks>
/// <para>Per path and tick of h seconds; U = upgrade delay, m = reaction time, o = blindness:</para>
/// <code>
/// hostile upgrade   made as soon as thieves hold k of n keys; takes effect after U, unless it is noticed and stopped
/// captures          each takes all that hangs on the council; after it, or once it is stopped, all keys are new
/// captureRate     = keyTheftRate (o + (1 - o) exp(-U / m))
/// </code>
/// <para>Whatever helps waits as long: a mended verifier, too. One council of several rollups and bridges loses them
/// together; each that names it tells it what it holds.</para>
/// <para>Shapes: every lane is [paths]. Assumes that whoever notices can freeze without the keys, as guardians
/// do.</para>
/// <para>Sources: 9 of 12 keys on Arbitrum One and ZKsync; five hours on a holiday at ZKsync (December 2023); own
/// derivation.</para>
/// </remarks>
[Component("security-council", Family.Governance)]
public sealed class SecurityCouncil(SecurityCouncil.Parameters p) : Component
{
    private const int KeyDraw = 0, NoticeDraw = 1;

    private readonly double _passes = Reprieve.Chance(p.UpgradeDelay, p.ReactionTime, p.Blindness)[0];

    public sealed record Parameters
    {
        /// <summary>Who holds the keys, and how they are lost.</summary>
        public KeyParameters Keys { get; init; } = new() { Signers = new(12), Threshold = new(9) };

        /// <summary>Time from an upgrade to its effect; with 0 the keys act at once.</summary>
        [Bounds(0, 31_536_000)] public Quantity<Second> UpgradeDelay { get; init; } = new(259_200);

        /// <summary>Mean time until somebody notices what is wrong and has it frozen (ZKsync: 5 h on a
        /// holiday).</summary>
        [Bounds(1, 31_536_000), Chance("slower guardians", Worse.Higher)]
        public Quantity<Second> ReactionTime { get; init; } = new(18_000);

        /// <summary>Share of what is wrong that nobody notices in time, however long it takes (own
        /// assumption).</summary>
        [Bounds(0, 1)] public Quantity<Fraction> Blindness { get; init; } = new(0.01);
    }

    /// <summary>k of n keys.</summary>
    public KeyHolders KeyHolders { get; } = new(p.Keys);

    /// <summary>What all rollups and bridges hold that trust the council.</summary>
    public Lane<Usd> Secured { get; } = Lane.Inbox<Usd>();

    /// <summary>An upgrade by thieves.</summary>
    public Reprieve Hostile { get; } = new();

    /// <summary>1 when the latest hostile upgrade was made with keys that an attack of the scenario stole.</summary>
    public Lane<Fraction> IsAttackUpgrade { get; } = Lane.State<Fraction>();

    /// <summary>1 in the tick in which such an upgrade takes effect; it is not part of captureRate.</summary>
    [Bounds(0, 1)] public Lane<Fraction> IsAttackCapture { get; } = Lane.Output<Fraction>();

    /// <summary>Time from an upgrade to its effect.</summary>
    public Lane<Second> UpgradeWait { get; } = Lane.Output<Second>(p.UpgradeDelay);

    /// <summary>Mean time until somebody notices and freezes.</summary>
    public Lane<Second> Reaction { get; } = Lane.Output<Second>(p.ReactionTime);

    /// <summary>Time that it takes to pause something, for guards who leave that to it.</summary>
    public Lane<Second> DecisionTime { get; } = Lane.Output<Second>(p.ReactionTime);

    /// <summary>Share of what is wrong that nobody notices.</summary>
    public Lane<Fraction> Overlooks { get; } = Lane.Output<Fraction>(p.Blindness);

    /// <summary>Hostile upgrades per year that nobody stops, without an attack; captures includes attacks.</summary>
    [Called("hostile upgrades a year without an attack")] [Bounds(0)]
    public Lane<PerYear> CaptureRate { get; } = Lane.Output<PerYear>(0, Over.Mean);

    /// <summary>Hostile upgrades that took effect.</summary>
    [Called("hostile upgrades")] [Bounds(0)]
    public Lane<Count> Captures { get; } = Lane.Output<Count>(0, Over.Total);

    /// <summary>What keys that are stolen now are worth: all that hangs on them, as often as nobody
    /// stops it.</summary>
    [Bounds(0)] public Lane<Usd> Prize { get; } = Lane.Output<Usd>();

    /// <summary>What hung on the council when hostile upgrades took effect.</summary>
    [Called("value taken by hostile upgrades")] [Bounds(0)]
    public Lane<Usd> Stolen { get; } = Lane.Output<Usd>(0, Over.Final);

    /// <summary>Hostile upgrades that were stopped.</summary>
    [Bounds(0)] public Lane<Count> Stops { get; } = Lane.Output<Count>(0, Over.Total);

    protected override void Start(in Tick tick, int i)
    {
        KeyHolders.Start(tick, i, KeyDraw);
        CaptureRate[i] = KeyHolders.KeyTheftRate[i] * _passes;
    }

    protected override void Step(in Tick tick, int i)
    {
        KeyHolders.Step(tick, i);
        var starts = KeyHolders.CanSign(i) & (Hostile.IsPending[i] <= 0);
        if (starts.Any)
        {
            Hostile.Begin(i, starts, p.UpgradeDelay, p.ReactionTime, p.Blindness, tick.Uniform(NoticeDraw, i));
            IsAttackUpgrade[i] = Vec.Select(starts, KeyHolders.IsAttacked[i], IsAttackUpgrade[i]);
        }

        var lands = Hostile.Step(i, tick.Seconds, tick.Seconds, out var stopped);
        (Captures[i], Stops[i]) = (lands.AsOne(), stopped.AsOne());
        IsAttackCapture[i] = Vec.Where(lands, IsAttackUpgrade[i]);
        KeyHolders.RenewAll(i, lands | stopped);
        Prize[i] = _passes * Secured[i];
        Stolen[i] += Vec.Where(lands, Secured[i]);
    }
}
