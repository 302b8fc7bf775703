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
/// <param name="at">The path and the tick in which the fault was found.</param>
/// <param name="details">A description of the offending values.</param>
public sealed class ScenarioFaultException(
    string code, string instance, string subject, FaultLocation at, string details)
    : Exception(FormattableString.Invariant(
        $"{code}: {instance}.{subject} at path {at.Path}, time {at.Seconds:0.######}s: {details}"))
{
    public string Code { get; } = code;

    public string Instance { get; } = instance;

    public string Subject { get; } = subject;

    public FaultLocation At { get; } = at;

    /// <summary>The description of the offending values, without their location.</summary>
    public string Details { get; } = details;
}

/// <summary>The place at which a fault was found.</summary>
/// <param name="Path">The path index within the cell.</param>
/// <param name="Tick">The tick index.</param>
/// <param name="Seconds">The start of the tick.</param>
public readonly record struct FaultLocation(int Path, int Tick, double Seconds);
