namespace ScenarioGrid.Models.Shocks;

/// <summary>An event to which a rule reacts. The rule's formulas read it as <c>signal</c>.</summary>
/// <remarks>
/// <para>t is the time since the onset, and the parameter <c>for</c> is the duration:</para>
/// <code>
/// signal(t) = severity while t &lt; for, then 0
/// </code>
/// <para>Several signals to one rule add up. Those that begin and end between two steps are added to the
/// next step.</para>
/// <para>Source: the author of the rule, whose formulas give the signal its meaning.</para>
/// </remarks>
/// <example><code>
/// instances:
///   fund:
///     kind: rule
///     every: 1h
///     exposure: 50M USD
///     start: {paid: 0 USD}
///     step: {paid: "min(paid + signal * 1M USD/d * dt, 50M USD)"}
///     losses: {claims: paid}
/// stress:
///   - {at: 1h, shock: signal, rule: fund, for: 2d}
/// </code></example>
[Shock("signal", "rule", "signal")]
[ShockPhrase("a signal reaches {target}")]
[MainParameters("for")]
public sealed class Signal(Signal.Parameters p) : Shock
{
    public sealed record Parameters
    {
        /// <summary>Duration of the signal. With none, it never ends.</summary>
        [Bounds(1, 31_536_000, AllowsNone = true)] public Quantity<Second> For { get; init; } = new(Quantity.None);
    }

    public override string OnsetInput => "signalsBegun";

    public override double ValueAt(double seconds, double severity) => seconds < p.For ? severity : 0;

    public override IReadOnlyList<double> GetBreakpoints(double severity) => p.For.IsNone ? [] : [p.For];
}
