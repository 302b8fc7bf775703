using ScenarioGrid.Models.Parts.Time;

namespace ScenarioGrid.Models.Parts.Custody;

/// <summary>Parameters of <see cref="KeyHolders"/>.</summary>
public record KeyParameters : PartParameters, IConstrainedParameters
{
    internal const int MaxSigners = 64;

    /// <summary>Number of keys n: 19 at Wormhole, 9 at Ronin, 5 at Harmony.</summary>
    [Sourced("Wormhole")]
    [Bounds(1, MaxSigners, IsInteger = true)] public Quantity<Count> Signers { get; init; } = new(19);

    /// <summary>Signatures needed k: 13 at Wormhole, 5 at Ronin, 2 at Harmony.</summary>
    [Sourced("Wormhole")] [RiskTerm(Looser.Neither)]
    [Bounds(1, MaxSigners, IsInteger = true)] public Quantity<Count> Threshold { get; init; } = new(13);

    /// <summary>Keys held by the largest organisation: 4 of 9 at Ronin.</summary>
    [Bounds(1, MaxSigners, IsInteger = true)] public Quantity<Count> LargestOrganisation { get; init; } = new(1);

    /// <summary>Keys held by each other organisation.</summary>
    [Bounds(1, MaxSigners, IsInteger = true)] public Quantity<Count> KeysPerOrganisation { get; init; } = new(1);

    /// <summary>
    /// Probability that a breach of an organisation also compromises each further key that it holds. Typically 0.1 to
    /// 0.3 (unverified).
    /// </summary>
    [DisplayName("correlation of key compromises")]
    [Bounds(0, 1)] public Quantity<Fraction> Correlation { get; init; } = new(0.2);

    /// <summary>Breaches per year of each organisation (unverified).</summary>
    [DisplayName("key compromise rate")]
    [Bounds(0, 1000), Uncertain("weaker keys", AdverseDirection.Higher)]
    public Quantity<PerYear> KeyCompromise { get; init; } = new(0.1);

    /// <summary>Key rotations per year of a breached organisation. Typically 1 to 4 (unverified).</summary>
    [Bounds(0, 1000), Uncertain("weaker keys", AdverseDirection.Lower)]
    public Quantity<PerYear> KeyRotation { get; init; } = new(2);

    /// <summary>Cost of one key rotation for one organisation (assumed, not calibrated).</summary>
    [Bounds(0, 1e9)] public Quantity<Usd> RenewalCost { get; init; } = new(50_000);

    /// <summary>
    /// Common-cause failures per year that compromise all keys at once, such as a shared signing interface or custodian
    /// (assumed; no rollup listed on L2BEAT lost its upgrade keys in 198 years, which allows up to 1.9 %).
    /// </summary>
    [DisplayName("rate of common-cause failures")]
    [Bounds(0, 1000)] public virtual Quantity<PerYear> CommonCause { get; init; } = new(0.01);

    /// <summary>
    /// Number of organisations: the largest one, plus enough of the standard size to hold the other keys.
    /// </summary>
    internal int Organisations =>
        1 + (int)Math.Ceiling(Math.Max(Signers - LargestOrganisation, 0) / KeysPerOrganisation);

    /// <summary>Fewest organisations that make a quorum.</summary>
    internal int MinOperators =>
        1 + (int)Math.Ceiling(Math.Max(Threshold - LargestOrganisation, 0) / KeysPerOrganisation);

    /// <summary>Describes the quorum, with the fewest operators that make it if some hold several keys.</summary>
    internal string DescribeQuorum()
    {
        var keys = $"{Threshold.Value} of {Signers.Value} keys";
        var noun = MinOperators == 1 ? "operator" : "operators";
        return MinOperators < Threshold ? $"{keys} ({MinOperators} {noun})" : keys;
    }

    /// <summary>Returns the number of keys that an organisation holds. The last one holds the remainder.</summary>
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
            yield return ("threshold",
                $"threshold {Threshold.Value} exceeds signers {Signers.Value}; lower threshold or raise signers");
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

/// <summary>
/// A k-of-n multisig whose keys are held by organisations that suffer breaches and rotate their keys.
/// </summary>
/// <remarks>
/// <code>
/// breach        Occurs at rate keyCompromise for each organisation with an uncompromised key.
///               One key is compromised, and each of its other keys with probability correlation.
/// rotation      A breached organisation replaces all its keys at rate keyRotation.
/// common cause  Compromises all keys at rate commonCause.
/// shock         Compromises all keys of the largest organisations that have an uncompromised key.
/// </code>
/// <para>
/// Sources: post-mortems of Ronin and Harmony (keys of one organisation). The birth-death chain is derived for this
/// model.
/// </para>
/// </remarks>
public sealed class KeyHolders(KeyParameters p) : Part
{
    /// <summary>Name of the port <see cref="StolenKeys"/>.</summary>
    internal const string StressInput = "stolenKeys";

    private const int FirstDraw = 100;

    /// <summary>Number of organisations whose keys the shocks have stolen so far. Each rise is one theft.</summary>
    [StartsLoss] public Lane<Count> StolenKeys { get; } = Lane.StressInput<Count>(0);

    /// <summary>Value of <see cref="StolenKeys"/> in the previous tick.</summary>
    public Lane<Count> PreviousStolenKeys { get; } = Lane.State<Count>();

    /// <summary>Compromised keys of each organisation, the largest first.</summary>
    public Lane<Count> Keys { get; } = Lane.State<Count>(0, p.Organisations);

    /// <summary>Clock of breaches and key rotations.</summary>
    public HazardClock KeyClock { get; } = new();

    /// <summary>Number of organisations with at least one uncompromised key.</summary>
    public Lane<Count> IntactOrganisations { get; } = Lane.State<Count>();

    /// <summary>Organisations with a compromised key.</summary>
    public Lane<Count> Breached { get; } = Lane.State<Count>();

    /// <summary>
    /// True from a shock until no key is compromised. A theft in this period is attributed to the shock and is not part
    /// of <see cref="KeyTheftRate"/>.
    /// </summary>
    public FlagLane AreKeysShocked { get; } = FlagLane.State();

    /// <summary>Number of compromised keys.</summary>
    [Bounds(0, 64)] public Lane<Count> KeysCompromised { get; } = Lane.Output<Count>(0, Aggregation.Max);

    /// <summary>True once the number of compromised keys has reached the signature threshold.</summary>
    [DisplayName("a compromised signing quorum", IsEvent = true)]
    public FlagLane IsCompromised { get; } = FlagLane.Output(false, Aggregation.Final);

    /// <summary>Long-run annual rate at which a signing quorum is compromised, excluding shocks.</summary>
    [DisplayName("annual rate of quorum compromise")] [Bounds(0)]
    public Lane<PerYear> KeyTheftRate { get; } = Lane.Output<PerYear>(
        KeyCompromiseRate.TheftsPerYear(p), Aggregation.Final);

    /// <summary>Cost of scheduled key rotation for all organisations, whether breached or not.</summary>
    [DisplayName("cost of renewing keys")] [Bounds(0)]
    public Lane<Usd> KeyCost { get; } = Lane.Output<Usd>(0, Aggregation.Total);

    /// <summary>Returns the paths on which the attacker holds enough keys to sign.</summary>
    public Mask CanSign(int i) => KeysCompromised[i] >= p.Threshold;

    /// <summary>Initialises the state with no compromised keys.</summary>
    public void Start(in Tick tick, int i, int draw)
    {
        KeyClock.Start(tick, i, draw);
        UpdateCounts(i);
    }

    /// <summary>Simulates the breaches and key rotations of one tick.</summary>
    public void Step(in Tick tick, int i)
    {
        KeyCost[i] = p.Organisations * p.KeyRotation * p.RenewalCost * tick.Years;
        SimulateRandomEvents(tick, i);

        // The shock comes last, so that no rotation within a long tick can undo it before the keys are used.
        ApplyShock(i);
    }

    private void ApplyShock(int i)
    {
        var remaining = StolenKeys[i] - PreviousStolenKeys[i];
        PreviousStolenKeys[i] = StolenKeys[i];
        if ((remaining > 0).None)
        {
            return;
        }

        AreKeysShocked[i] |= remaining > 0;
        for (var organisation = 0; organisation < Keys.Rows; organisation++)
        {
            var held = p.HeldBy(organisation);
            var isHit = (remaining > 0) & (Keys[organisation, i] < held);
            Keys[organisation, i] = Vec.Select(isHit, held, Keys[organisation, i]);
            remaining -= isHit.ToIndicator();
        }

        UpdateCounts(i);
    }

    private void SimulateRandomEvents(in Tick tick, int i)
    {
        Vec breachRate = p.KeyCompromise;
        Vec remainingYears = tick.Years;
        for (var draw = FirstDraw; draw < FirstDraw + 2 * HazardClock.MaxEvents; draw += 2)
        {
            var breachHazard = IntactOrganisations[i] * breachRate;
            var rotationHazard = Breached[i] * p.KeyRotation;
            var hazard = breachHazard + rotationHazard + p.CommonCause;
            var fires = KeyClock.NextEvent(tick, i, draw, hazard, ref remainingYears, out var eventDraw);
            if (fires.None)
            {
                return;
            }

            var position = eventDraw * hazard;
            var isBreach = fires & (position < breachHazard);
            var isRotation = fires & (position >= breachHazard) & (position < breachHazard + rotationHazard);
            var isCommonCause = fires & (position >= breachHazard + rotationHazard);
            var intactIndex = position / Vec.Max(breachRate, 1e-300);
            var breachedIndex = (position - breachHazard) / Math.Max(p.KeyRotation, 1e-300);
            var uniform = tick.Uniform(draw + 1, i);
            ApplyEvent(i, isBreach, isRotation, isCommonCause, intactIndex, breachedIndex, uniform);
        }
    }

    /// <summary>Replaces all keys on the given paths.</summary>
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

        UpdateCounts(i);
    }

    /// <summary>
    /// Applies one event. The integer part of each index selects the organisation that is breached or that rotates its
    /// keys.
    /// </summary>
    private void ApplyEvent(
        int i, Mask isBreach, Mask isRotation, Mask isCommonCause, Vec intactIndex, Vec breachedIndex, Vec uniform)
    {
        AreKeysShocked[i] &= !isCommonCause | CanSign(i);

        Vec intact = 0;
        Vec breached = 0;
        for (var organisation = 0; organisation < Keys.Rows; organisation++)
        {
            ref var compromised = ref Keys[organisation, i];
            var held = p.HeldBy(organisation);
            var hasIntactKey = compromised < held;
            var isBreached = compromised > 0;
            var hit = isBreach & hasIntactKey & (intactIndex >= intact) & (intactIndex < intact + 1);
            var renewed = isRotation & isBreached & (breachedIndex >= breached) & (breachedIndex < breached + 1);
            intact += hasIntactKey.ToIndicator();
            breached += isBreached.ToIndicator();
            if (hit.Any)
            {
                var others = Vec.Max(held - compromised - 1, 0);
                var furtherKeys = Counts.Binomial(Vec.Where(hit, others), p.Correlation, uniform);
                compromised = Vec.Select(hit, compromised + 1 + furtherKeys, compromised);
            }

            compromised = Vec.Select(isCommonCause, held, Vec.Where(!renewed, compromised));
        }

        UpdateCounts(i);
    }

    private void UpdateCounts(int i)
    {
        IntactOrganisations[i] = 0;
        Breached[i] = 0;
        KeysCompromised[i] = 0;
        for (var organisation = 0; organisation < Keys.Rows; organisation++)
        {
            var compromised = Keys[organisation, i];
            IntactOrganisations[i] += (compromised < p.HeldBy(organisation)).ToIndicator();
            Breached[i] += (compromised > 0).ToIndicator();
            KeysCompromised[i] += compromised;
        }

        AreKeysShocked[i] &= KeysCompromised[i] > 0;
        IsCompromised[i] |= CanSign(i);
    }
}
