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
    /// Returns the value to apply in the first tick that starts at or after the onset. Override this method if the
    /// shock must take effect even when it ends before that tick starts.
    /// </summary>
    /// <param name="seconds">Seconds from the onset to the start of the tick, at least 0.</param>
    /// <param name="severity">Scale of the shock.</param>
    public virtual double ValueInFirstTick(double seconds, double severity) => ValueAt(seconds, severity);
}
