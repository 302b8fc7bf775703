namespace ScenarioGrid.Grains.Execution;

/// <summary>The options of the audit with which a grid completes a campaign.</summary>
/// <param name="ChecksTimeStep">
/// True if the status of a campaign includes the check of its time step. A local run omits it here, because it
/// makes the check when it writes its report.
/// </param>
public sealed record AuditOptions(bool ChecksTimeStep);
