using ScenarioGrid.Models.Parts.Time;

namespace ScenarioGrid.Models.Parts.Custody;

/// <summary>Parameters of <see cref="KeyHolders"/>.</summary>
public sealed record KeyParameters : PartParameters, IChecked
{
    /// <summary>Number of keys n: 19 at Wormhole, 9 at Ronin, 5 at Harmony.</summary>
    [Bounds(1, 64, Whole = true)] public Quantity<Count> Signers { get; init; } = new(19);

    /// <summary>Signatures needed k: 13 at Wormhole, 5 at Ronin, 2 at Harmony.</summary>
    [Bounds(1, 64, Whole = true)] public Quantity<Count> Threshold { get; init; } = new(13);

    /// <summary>Keys held by the largest organisation: 4 of 9 at Ronin.</summary>
    [Bounds(1, 64, Whole = true)] public Quantity<Count> LargestOrganisation { get; init; } = new(1);

    /// <summary>Keys held by each other organisation.</summary>
    [Bounds(1, 64, Whole = true)] public Quantity<Count> KeysPerOrganisation { get; init; } = new(1);

    /// <summary>Probability that a breach of an organisation takes each further key it holds; 0.1 to 0.3
    /// (unverified).</summary>
    [Bounds(0, 1)] public Quantity<Fraction> Correlation { get; init; } = new(0.2);

    /// <summary>Breaches per year of each organisation (unverified).</summary>
    [Bounds(0, 1000), Chance("weaker keys", Worse.Higher)]
    public Quantity<PerYear> KeyCompromise { get; init; } = new(0.1);

    /// <summary>Renewals per year of the keys of a breached organisation; 1 to 4 (unverified).</summary>
    [Bounds(0, 1000), Chance("weaker keys", Worse.Lower)]
    public Quantity<PerYear> KeyRotation { get; init; } = new(2);

    /// <summary>What it costs an organisation to renew its keys (own assumption).</summary>
    [Bounds(0, 1e9)] public Quantity<Usd> RenewalCost { get; init; } = new(50_000);

    /// <summary>Faults per year that give every key away at once: verifier bug, shared build or custody
    /// (unverified).</summary>
    [Bounds(0, 1000)] public Quantity<PerYear> CommonCause { get; init; } = new(0.01);

    /// <summary>Organisations: the largest, and as many of the usual size as the other keys need.</summary>
    internal int Organisations =>
        1 + (int)Math.Ceiling(Math.Max(Signers - LargestOrganisation, 0) / KeysPerOrganisation);

    /// <summary>Keys that a breach takes in the mean over the organisations.</summary>
    internal double PerBreach => 1 + Math.Max(Signers / Organisations - 1, 0) * Correlation;

    /// <summary>Keys of an organisation; the last one holds what is left.</summary>
    internal double HeldBy(int organisation)
    {
        var largest = Math.Min(LargestOrganisation, Signers);
        return organisation == 0
            ? largest
            : Math.Min(KeysPerOrganisation, Signers - (largest + (organisation - 1) * KeysPerOrganisation));
    }

    /// <inheritdoc/>
    public IEnumerable<(string Parameter, string Message)> Check()
    {
        if (Threshold > Signers)
        {
            yield return ("threshold", $"threshold {Threshold.Value} exceeds signers {Signers.Value}");
        }

        if (LargestOrganisation > Signers)
        {
            yield return ("largestOrganisation",
                $"largest organisation {LargestOrganisation.Value} exceeds signers {Signers.Value}");
        }

        if (KeysPerOrganisation > LargestOrganisation)
        {
            yield return ("keysPerOrganisation",
                $"{KeysPerOrganisation.Value} keys exceed the largest organisation {LargestOrganisation.Value}");
        }
    }
}

/// <summary>k of n keys, held by organisations that are breached and renew them.</summary>
/// <remarks>
/// <code>
/// an organisation with a sound key is breached at rate keyCompromise + pushed: one key falls, each of its other sound
/// keys with probability correlation; one that lost keys renews them all at rate keyRotation; commonCause takes all
/// </code>
/// <para>Sources: post-mortems of Ronin and Harmony (keys of one organisation); birth-death chain, own
/// derivation.</para>
/// </remarks>
public sealed class KeyHolders(KeyParameters p) : Part
{
    private const int FirstDraw = 100;

    /// <summary>Extra breaches per year of each organisation, made by an attack.</summary>
    public Lane<PerYear> CompromiseRate { get; } = Lane.Inbox<PerYear>();

    /// <summary>Compromised keys of each organisation, the largest first.</summary>
    public Lane<Count> Keys { get; } = Lane.State<Count>(0, p.Organisations);

    /// <summary>Breaches and renewals.</summary>
    public HazardClock KeyClock { get; } = new();

    /// <summary>Organisations with a sound key.</summary>
    [Bounds(0, 64)] public Lane<Count> Sound { get; } = Lane.Output<Count>();

    /// <summary>Organisations with a compromised key.</summary>
    public Lane<Count> Breached { get; } = Lane.State<Count>();

    /// <summary>1 from a breach during an attack until all keys are sound again: a theft then counts as the attack's,
    /// and is not part of <see cref="KeyTheftRate"/>.</summary>
    public Lane<Fraction> IsAttacked { get; } = Lane.State<Fraction>();

    /// <summary>Keys in wrong hands.</summary>
    [Bounds(0, 64)] public Lane<Count> KeysCompromised { get; } = Lane.Output<Count>(0, Over.Max);

    /// <summary>1 from the first moment enough keys were compromised.</summary>
    [Called("enough keys in wrong hands", IsEvent = true)]
    [Bounds(0, 1)] public Lane<Fraction> IsCompromised { get; } = Lane.Output<Fraction>(0, Over.Final);

    /// <summary>Breaches of further organisations after which enough keys are in wrong hands, each with the keys that
    /// it takes in the mean.</summary>
    [Bounds(0, 64)] public Lane<Count> BreachesMissing { get; } = Lane.Output<Count>();

    /// <summary>Renewals per year of the keys of a breached organisation.</summary>
    public Lane<PerYear> Renewals { get; } = Lane.Output<PerYear>(p.KeyRotation);

    /// <summary>Times a year that enough keys get into wrong hands without an attack, in the long run.</summary>
    [Called("times a year that enough keys get into wrong hands")] [Bounds(0)]
    public Lane<PerYear> KeyTheftRate { get; } = Lane.Output<PerYear>(KeyOdds.TheftsPerYear(p), Over.Final);

    /// <summary>What all organisations spend on renewing their keys by plan, breached or not.</summary>
    [Called("cost of renewing keys")] [Bounds(0)]
    public Lane<Usd> KeyCost { get; } = Lane.Output<Usd>(0, Over.Total);

    /// <summary>Paths on which thieves can sign.</summary>
    public Mask CanSign(int i) => KeysCompromised[i] >= p.Threshold;

    /// <summary>Begins with sound keys.</summary>
    public void Start(in Tick tick, int i, int draw)
    {
        KeyClock.Start(tick, i, draw);
        Count(i);
    }

    /// <summary>Breaches and renewals of a tick.</summary>
    public void Step(in Tick tick, int i)
    {
        KeyCost[i] = p.Organisations * p.KeyRotation * p.RenewalCost * tick.Years;
        var breach = p.KeyCompromise + Vec.Max(CompromiseRate[i], 0);
        Vec left = tick.Years;
        for (var draw = FirstDraw; draw < FirstDraw + 2 * HazardClock.EventsMost; draw += 2)
        {
            Vec attacks = Sound[i] * breach, renewals = Breached[i] * p.KeyRotation;
            var hazard = attacks + renewals + p.CommonCause;
            var fires = KeyClock.Next(tick, i, draw, hazard, ref left, out var what);
            if (fires.None)
            {
                return;
            }

            var at = what * hazard;
            Change(i, fires & (at < attacks), fires & (at >= attacks) & (at < attacks + renewals),
                fires & (at >= attacks + renewals), at / Vec.Max(breach, 1e-300),
                (at - attacks) / Math.Max(p.KeyRotation, 1e-300), tick.Uniform(draw + 1, i));
        }
    }

    /// <summary>Gives new keys to everybody.</summary>
    public void RenewAll(int i, Mask where)
    {
        if (where.None)
        {
            return;
        }

        for (var organisation = 0; organisation < Keys.Rows; organisation++)
        {
            Keys[organisation, i] = Vec.Where(!where, Keys[organisation, i]);
        }

        Count(i);
    }

    /// <summary>One event: the organisation that is breached or renewed is the one whose turn the uniform points
    /// at.</summary>
    private void Change(int i, Mask breach, Mask renewal, Mask common, Vec soundTurn, Vec breachedTurn, Vec spread)
    {
        var isBelowThreshold = !CanSign(i);
        IsAttacked[i] = Vec.Select(breach & isBelowThreshold & (CompromiseRate[i] > 0), 1, IsAttacked[i]);
        IsAttacked[i] = Vec.Where(!(common & isBelowThreshold), IsAttacked[i]);

        Vec sound = 0, breached = 0;
        for (var organisation = 0; organisation < Keys.Rows; organisation++)
        {
            ref var lost = ref Keys[organisation, i];
            var held = p.HeldBy(organisation);
            Mask isSound = lost < held, isBreached = lost > 0;
            var hit = breach & isSound & (soundTurn >= sound) & (soundTurn < sound + 1);
            var renewed = renewal & isBreached & (breachedTurn >= breached) & (breachedTurn < breached + 1);
            sound += isSound.AsOne();
            breached += isBreached.AsOne();
            if (hit.Any)
            {
                var others = Vec.Max(held - lost - 1, 0);
                var more = Counts.Binomial(Vec.Where(hit, others), p.Correlation, spread);
                lost = Vec.Select(hit, lost + 1 + more, lost);
            }

            lost = Vec.Select(common, held, Vec.Where(!renewed, lost));
        }

        Count(i);
    }

    private void Count(int i)
    {
        Sound[i] = Breached[i] = KeysCompromised[i] = 0;
        for (var organisation = 0; organisation < Keys.Rows; organisation++)
        {
            var lost = Keys[organisation, i];
            Sound[i] += (lost < p.HeldBy(organisation)).AsOne();
            Breached[i] += (lost > 0).AsOne();
            KeysCompromised[i] += lost;
        }

        IsAttacked[i] = Vec.Where(KeysCompromised[i] > 0, IsAttacked[i]);
        IsCompromised[i] = Vec.Select(CanSign(i), 1, IsCompromised[i]);
        BreachesMissing[i] = -Vec.Floor(-Vec.Max(p.Threshold - KeysCompromised[i], 0) / p.PerBreach);
    }
}
