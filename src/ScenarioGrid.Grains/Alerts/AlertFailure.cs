namespace ScenarioGrid.Grains.Alerts;

/// <summary>A failed attempt to deliver an alert.</summary>
/// <param name="Reason">The cause, without the URL.</param>
/// <param name="RetryAfter">The wait that the target asked for, or zero.</param>
internal sealed record AlertFailure(string Reason, TimeSpan RetryAfter = default);
