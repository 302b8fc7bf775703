namespace ScenarioGrid.Kernel.Components;

/// <summary>An external disturbance that changes one stress input of one instance over time.</summary>
public abstract class Shock
{
    /// <summary>
    /// Returns the value to apply to the stress input <paramref name="seconds"/> after the onset. The engine never
    /// calls this method before the onset.
    /// </summary>
    /// <param name="seconds">Seconds since the onset, at least 0.</param>
    /// <param name="severity">Scale of the shock. 1 applies the shock as specified, and 0 disables it.</param>
    /// <returns>A multiplier if the neutral value of the stress input is 1, or an increment if it is 0.</returns>
    public abstract double ValueAt(double seconds, double severity);

    /// <summary>
    /// The name of a second stress input of the target, or null. It receives the value at the onset from then on, even
    /// after the shock has ended. The target can then tell two adjacent shocks from one long shock.
    /// </summary>
    public virtual string? OnsetInput => null;

    /// <summary>
    /// The largest change of the stress input that one tick may span. For a multiplier, it applies to the logarithm.
    /// The engine also limits the change to 5 % of the shock's peak, which suffices for most inputs other than prices.
    /// </summary>
    public virtual double MaxChangePerTick => double.PositiveInfinity;

    /// <summary>
    /// Returns the times at which the value jumps, peaks or changes its slope abruptly, in seconds since the onset. The
    /// value must be continuous and monotone from each of them up to the next. The onset need not be listed.
    /// </summary>
    /// <param name="severity">Scale of the shock.</param>
    /// <returns>
    /// The times, or null if they are unknown. The engine then finds them by sampling, which can miss a short pulse.
    /// </returns>
    public virtual IReadOnlyList<double>? GetBreakpoints(double severity) => null;
}
