namespace ScenarioGrid.Engine.Simulation;

/// <summary>
/// A violated invariant, which makes the cell's result an error. The message gives the location and the offending
/// values.
/// </summary>
/// <param name="code">
/// The error code: "numeric-fault" for a value that is not finite, "conservation" for a balance that does not match its
/// flows, or "rule" for a violated constraint between parameters or initial inputs.
/// </param>
/// <param name="instance">The name of the instance.</param>
/// <param name="subject">The port, asset or parameter.</param>
/// <param name="path">The path index within the cell.</param>
/// <param name="tick">The tick index, or -1 if only the time slice is known.</param>
/// <param name="details">A description of the offending values.</param>
public sealed class ScenarioFaultException(
    string code, string instance, string subject, int path, int tick, string details)
    : Exception($"{code}: {instance}.{subject} at path {path}, tick {tick}: {details}")
{
    public string Code { get; } = code;

    public string Instance { get; } = instance;

    public string Subject { get; } = subject;

    public int Path { get; } = path;

    public int TickIndex { get; } = tick;

    /// <summary>The description of the offending values, without their location.</summary>
    public string Details { get; } = details;
}
