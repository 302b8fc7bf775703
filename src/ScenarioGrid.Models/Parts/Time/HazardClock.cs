namespace ScenarioGrid.Models.Parts.Time;

/// <summary>Events at a rate that may change, in continuous time: a quiet tick needs no random number.</summary>
/// <remarks>
/// <code>
/// the next event comes when the integral of the hazard has used up an exponential draw
/// </code>
/// </remarks>
public sealed class HazardClock : Part
{
    /// <summary>Events of one path in one tick; beyond it the rest of the tick passes without one.</summary>
    public const int EventsMost = 1000;

    /// <summary>Hazard left until the next event.</summary>
    [Memoryless] public Lane<Number> Left { get; } = Lane.State<Number>();

    /// <summary>Draws the first event.</summary>
    public void Start(in Tick tick, int i, int draw) => Left[i] = -LaneMath.Log(tick.PathUniform(draw, i));

    /// <summary>Paths on which an event comes in the time that is left, which is then less.</summary>
    /// <param name="tick">The tick.</param>
    /// <param name="i">Vector of paths.</param>
    /// <param name="draw">Number of the draw, another for each event of a tick.</param>
    /// <param name="hazard">Events per unit of time.</param>
    /// <param name="time">Time left of the tick.</param>
    /// <param name="what">A uniform that may choose between events.</param>
    public Mask Next(in Tick tick, int i, int draw, Vec hazard, ref Vec time, out Vec what)
    {
        var spent = hazard * time;
        var fires = spent > Left[i];
        what = 0;
        if (fires.None)
        {
            Left[i] -= spent;
            return fires;
        }

        var words = tick.Words(draw, i);
        what = words.Uniform0;
        time = Vec.Where(fires, time - Left[i] / Vec.Max(hazard, 1e-300));
        Left[i] = Vec.Select(fires, -LaneMath.Log(words.Uniform1), Left[i] - spent);
        return fires;
    }
}
