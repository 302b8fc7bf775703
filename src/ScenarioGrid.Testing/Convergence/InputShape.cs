namespace ScenarioGrid.Testing.Convergence;

/// <summary>The course of the stress in a scenario.</summary>
internal enum InputShape
{
    /// <summary>Levels stay calm, and flows have a constant rate.</summary>
    Constant,

    /// <summary>The stress and the rates of flows rise steadily.</summary>
    Ramp,

    /// <summary>The stress starts and ends abruptly, and outages interrupt it.</summary>
    Pulse,
}
