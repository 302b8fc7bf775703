using ScenarioGrid.Models.Parts.Custody;

namespace ScenarioGrid.Models.Shocks;

/// <summary>A theft of the signing keys of a bridge, a treasury or a council.</summary>
/// <remarks>
/// <code>
/// stolen keys = all keys of the largest organisations that still have an uncompromised key
/// </code>
/// <para>
/// The keys are stolen once, at the onset. If they make a quorum, the theft or the hostile upgrade starts at once,
/// regardless of the target's launchRate and theftCost. A thief that cannot lift a pause waits for its end. Any
/// severity above 0 applies the whole shock, and one above 1 multiplies the number of organisations.
/// </para>
/// <para>Sources: post-mortems of Ronin, Harmony and Bybit, whose quorums fell together.</para>
/// </remarks>
/// <example><code>
/// instances:
///   bridge: {kind: multisig-bridge}
/// stress:
///   - {at: 1h, shock: key-compromise, target: bridge}
/// </code></example>
[Shock("key-compromise", "target", KeyHolders.StressInput)]
[ShockPhrase("signing keys of {target} are stolen")]
[MainParameters("organisations")]
public sealed class KeyCompromise(KeyCompromise.Parameters p) : Shock
{
    public sealed record Parameters
    {
        /// <summary>Organisations whose keys are stolen, the largest first. The default covers all of them.</summary>
        [DisplayName("organisations robbed (64 means all)")]
        [Plausible(KeyParameters.MaxSigners, KeyParameters.MaxSigners)]
        [Bounds(1, KeyParameters.MaxSigners, IsInteger = true)]
        public Quantity<Count> Organisations { get; init; } = new(KeyParameters.MaxSigners);
    }

    public override double ValueAt(double seconds, double severity) =>
        severity > 0 ? Math.Ceiling(Math.Max(severity, 1) * p.Organisations) : 0;

    public override IReadOnlyList<double> GetBreakpoints(double severity) => [];
}
