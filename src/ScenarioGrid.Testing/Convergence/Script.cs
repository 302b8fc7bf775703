namespace ScenarioGrid.Testing.Convergence;

/// <summary>The events of a scenario as functions of continuous time, which every grid samples.</summary>
/// <remarks>
/// Times are shares of the horizon. Levels jump only at multiples of 5 %, which are boundaries of ticks in every grid,
/// because the engine also aligns ticks with shocks. Flows are integrated exactly, and their pulse lies off the grid.
/// </remarks>
internal sealed class Script(InputShape shape, double horizon)
{
    private const double RampStart = 0.1;
    private const double RampEnd = 0.7;
    private const double PulseStart = 0.2;
    private const double PulseEnd = 0.6;
    private const double FlowPulseStart = 0.213;
    private const double FlowPulseEnd = 0.587;
    private const double ShareOfFlowInPulse = 0.8;

    /// <summary>Fall of prices at full stress.</summary>
    private const double PriceFall = 0.35;

    /// <summary>Time by which oracles follow the pulse.</summary>
    private const double OracleDelay = 0.1;

    /// <summary>Length of the scenario in seconds.</summary>
    public double Horizon => horizon;

    /// <summary>Start of an attack in seconds.</summary>
    public double Onset => Math.Round(PulseStart * horizon, 6);

    /// <summary>Returns the stress, from 0 for calm to 1.</summary>
    public double GetStress(in TickTime time) => GetStress(time, delay: 0);

    /// <summary>Returns the market price divided by its initial value.</summary>
    public double GetPriceRatio(in TickTime time) => 1 - PriceFall * GetStress(time);

    /// <summary>Returns the price of an oracle divided by its initial value.</summary>
    public double GetOraclePriceRatio(in TickTime time) => 1 - PriceFall * GetStress(time, OracleDelay);

    /// <summary>Returns the share of a cumulative loss that has occurred by the end of a tick.</summary>
    public double GetLossShare(in TickTime time) =>
        shape == InputShape.Constant ? 0 : Interpolate(time.End / horizon, PulseStart, PulseEnd);

    /// <summary>Returns true while an incident, such as a theft or a false claim, is in progress.</summary>
    public bool HasIncident(in TickTime time) => shape != InputShape.Constant && IsWithin(time, PulseStart, PulseEnd);

    /// <summary>Returns true in the tick in which the incident starts.</summary>
    public bool StartsIncident(in TickTime time) =>
        shape != InputShape.Constant && Math.Abs(time.Start - Onset) < time.Seconds / 2;

    /// <summary>Returns true while the instances that the component depends on are down.</summary>
    public bool HasOutage(in TickTime time) => shape == InputShape.Pulse && IsWithin(time, 0.45, 0.55);

    /// <summary>Returns true while the component itself is halted.</summary>
    public bool IsHalted(in TickTime time) => shape == InputShape.Pulse && IsWithin(time, 0.7, 0.8);

    /// <summary>Returns the share of a flow's total that falls between two times in seconds.</summary>
    public double GetFlowShare(double start, double end) => GetFlowUntil(end) - GetFlowUntil(start);

    private static double Interpolate(double time, double start, double end) =>
        Math.Clamp((time - start) / (end - start), 0, 1);

    private double GetStress(in TickTime time, double delay) => shape switch
    {
        InputShape.Ramp => Interpolate(time.End / horizon, RampStart, RampEnd),
        InputShape.Pulse when IsWithin(time, PulseStart + delay, PulseEnd + delay) => 1,
        _ => 0,
    };

    private double GetFlowUntil(double seconds)
    {
        var time = Math.Max(seconds, 0) / horizon;
        return shape switch
        {
            InputShape.Ramp => time * time,
            InputShape.Pulse => (1 - ShareOfFlowInPulse) * time
                + ShareOfFlowInPulse * Interpolate(time, FlowPulseStart, FlowPulseEnd),
            _ => time,
        };
    }

    private bool IsWithin(in TickTime time, double start, double end)
    {
        var middle = (time.Start + time.End) / 2 / horizon;
        return middle >= start && middle < end;
    }
}
