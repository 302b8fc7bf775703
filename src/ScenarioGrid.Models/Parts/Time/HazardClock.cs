namespace ScenarioGrid.Models.Parts.Time;

/// <summary>
/// A continuous-time clock for events with a time-varying hazard rate. A tick without events needs no random number.
/// </summary>
/// <remarks>
/// <code>
/// the next event occurs when the integrated hazard reaches an exponential variate with mean 1
/// </code>
/// </remarks>
public sealed class HazardClock : Part
{
    /// <summary>Maximum number of events per path and tick. No further events occur in the rest of that tick.</summary>
    public const int MaxEvents = 1000;

    /// <summary>Integrated hazard that remains until the next event.</summary>
    public Lane<Number> RemainingHazard { get; } = Lane.State<Number>();

    /// <summary>Draws the exponential variate for the first event.</summary>
    public void Start(in Tick tick, int i, int draw) => RemainingHazard[i] = -LaneMath.Log(tick.PathUniform(draw, i));

    /// <summary>
    /// Advances the clock to the next event, and returns the paths on which it occurs within the remaining time.
    /// </summary>
    /// <param name="tick">The current tick.</param>
    /// <param name="i">Index of the vector of paths.</param>
    /// <param name="draw">Draw number. It must differ for each event of a tick.</param>
    /// <param name="hazard">Hazard rate, in events per unit of <paramref name="time"/>.</param>
    /// <param name="time">
    /// Time remaining in the tick. If an event occurs on any path, it becomes the time remaining after the event, or 0
    /// on paths without one.
    /// </param>
    /// <param name="selector">Uniform variate with which the caller can choose the type of the event.</param>
    public Mask NextEvent(in Tick tick, int i, int draw, Vec hazard, ref Vec time, out Vec selector)
    {
        var integratedHazard = hazard * time;
        var fires = integratedHazard > RemainingHazard[i];
        selector = 0;
        if (fires.None)
        {
            RemainingHazard[i] -= integratedHazard;
            return fires;
        }

        var draws = tick.Words(draw, i);
        selector = draws.Uniform0;
        time = Vec.Where(fires, time - RemainingHazard[i] / Vec.Max(hazard, 1e-300));
        RemainingHazard[i] = Vec.Select(fires, -LaneMath.Log(draws.Uniform1), RemainingHazard[i] - integratedHazard);
        return fires;
    }
}
