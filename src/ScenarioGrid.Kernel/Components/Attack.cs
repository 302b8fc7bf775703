using ScenarioGrid.Kernel.Units;

namespace ScenarioGrid.Kernel.Components;

/// <summary>A component that attacks the system, starting at a given onset time.</summary>
public abstract class Attack : Component
{
    /// <summary>
    /// True once the attack has been attempted. Its mean is the probability of an attempt.
    /// </summary>
    [DisplayName("an attempted attack", IsEvent = true)]
    public FlagLane Attempted { get; } = FlagLane.Output(false, Aggregation.Final);

    /// <summary>
    /// Reason why the attack was blocked when the attacker last evaluated it, as the numeric value of an
    /// <see cref="AttackBlocker"/>.
    /// </summary>
    [Bounds(0, (int)AttackBlocker.Horizon)]
    public Lane<Count> BlockedBy { get; } = Lane.Output<Count>(0, Aggregation.Final);

    /// <summary>
    /// True if the attack achieved its goal. Its mean is the probability of success. An attack
    /// that is unprofitable for the attacker can still cause a loss to the target.
    /// </summary>
    [DisplayName("a successful attack", IsEvent = true)]
    public FlagLane Success { get; } = FlagLane.Output(false, Aggregation.Final);

    /// <summary>
    /// Time from the start of the scenario to the first tick of the attack, in seconds. The engine sets it before it
    /// calls <see cref="Component.Start(in Tick)"/>.
    /// </summary>
    public double Onset { get; set; }

    /// <summary>
    /// Names of the tactics that the campaign pins. The attack may choose any other tactic itself on each path. The
    /// engine sets this property together with <see cref="Onset"/>.
    /// </summary>
    public IReadOnlyList<string> PinnedTactics { get; set; } = [];

    /// <summary>
    /// Returns the range of every parameter that has a <see cref="TacticAttribute"/> and has an effect in this
    /// configuration. A parameter may have several ranges, such as one on each side of 1.
    /// </summary>
    /// <param name="blockSeconds">The scenario's time between blocks, in seconds.</param>
    /// <remarks>
    /// The engine calls this method after <see cref="Component.Start(in Tick)"/>, so it may read the first path's
    /// inputs. The onset is always a tactic and needs no range.
    /// </remarks>
    public virtual IEnumerable<TacticRange> GetTacticRanges(double blockSeconds) => [];

    /// <summary>
    /// Returns the tactics that the ranges omit only because they outlast the horizon. Each maps the names of
    /// parameters to values in base units.
    /// </summary>
    /// <remarks>
    /// A pass requires that the limits also hold when the scenario is continued until each of these tactics has ended.
    /// The engine calls this method after <see cref="Component.Start(in Tick)"/>.
    /// </remarks>
    public virtual IEnumerable<IReadOnlyDictionary<string, double>> GetSlowTactics() => [];
}
